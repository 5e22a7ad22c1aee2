//! Where the files of a Python package are, and the logins that uv and Poetry would use there.

use std::path::PathBuf;
use std::{env, fs};

use crate::lock::Hash;
use crate::lock::python::location;
use crate::lock::python::plan::{File, Origin, Release};
use crate::lock::python::requirements::{PipOptions, is_archive};
use cairn_core::digest::Digest;
use cairn_core::plan::Registry;
use cairn_core::text::redact;
use cairn_core::url::is_http;
use cairn_fetch::fetch::pypi::{Link, linked_file, normal_name, project_page};
use serde::Deserialize;

use crate::download::{Place, Wanted};
use crate::{Attempt, Context, Downloader, LockFile};

pub(super) struct Indexes<'a> {
    lock: &'a LockFile<'a>,
    pub downloader: Downloader<'a>,
    pub options: PipOptions,
    /// The indexes in the settings of uv and Poetry. Their packages are never looked for in pip's index.
    declared: Vec<String>,
}

/// uv.toml, or pyproject.toml with its sections for uv and Poetry.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
struct Settings {
    tool: Option<Box<Settings>>,
    uv: Option<Box<Settings>>,
    poetry: Option<Box<Settings>>,
    #[serde(alias = "source")]
    index: Vec<Declared>,
    index_url: Option<String>,
    extra_index_url: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Declared {
    name: String,
    url: String,
}

impl Settings {
    fn parse(text: &str) -> Settings {
        toml::from_str(text).unwrap_or_default()
    }

    fn indexes(self) -> Vec<Declared> {
        let nested =
            [self.tool, self.uv, self.poetry].into_iter().flatten().flat_map(|inner| inner.indexes());
        let unnamed = self.index_url.into_iter().chain(self.extra_index_url);
        let all = nested.chain(self.index).chain(unnamed.map(|url| Declared { name: String::new(), url }));
        all.filter(|index| is_http(&index.url)).collect()
    }
}

impl<'a> Indexes<'a> {
    pub fn new(
        lock: &'a LockFile<'a>,
        mut downloader: Downloader<'a>,
        mut options: PipOptions,
    ) -> Attempt<Self> {
        downloader.logins = downloader.context.fetcher.pip_logins().clone();
        let mut all = users_indexes();
        all.iter().for_each(|index| downloader.logins.trust(&index.url));
        for file in ["pyproject.toml", "uv.toml"] {
            all.extend(Settings::parse(&lock.settings(file)).indexes());
        }
        for Declared { name, url } in &all {
            downloader.logins.add_from_url(url);
            if downloader.logins.trusts(url)
                && let Some([user, password]) = login(name)
            {
                downloader.logins.add_password(url, &user, &password);
            }
        }
        for url in options.index.iter_mut().chain(&mut options.extra_indexes).chain(&mut options.find_links) {
            *url = downloader.index(url)?;
        }
        Ok(Indexes {
            lock,
            downloader,
            options,
            declared: all.iter().map(|index| plain(&index.url)).collect(),
        })
    }

    /// The files of a release, each with its name.
    pub fn named(&self, release: &Release) -> Attempt<Vec<File>> {
        if let Origin::Archive { place, .. } = &release.origin {
            let name = linked_file(place);
            let name = if is_archive(&name) { name } else { "source.tar.gz".to_owned() };
            let own = release.files.iter().min_by_key(|file| file.name != name);
            return Ok(vec![File { name, place: Some(place.clone()), hash: own.and_then(|file| file.hash) }]);
        } else if release.files.is_empty() {
            return Err(format!("{} has no hashes: lock the project again", release.name).into());
        } else if release.files.iter().all(|file| !file.name.is_empty()) {
            return Ok(release.files.clone());
        }
        self.look_up(release)
    }

    pub fn download(&self, release: &Release, file: &File) -> Attempt<Digest> {
        let no_hash = || format!("{} has no SHA-256: use a requirements.txt with hashes instead", file.name);
        let hash = Hash::Sha256(file.hash.ok_or_else(no_hash)?);
        self.downloader.file(&Wanted { name: file.name.clone(), places: self.places(release, file)? }, &hash)
    }

    fn places(&self, release: &Release, file: &File) -> Attempt<Vec<Place<'_>>> {
        let index = if let Origin::Index(index) = &release.origin { index.as_deref() } else { None };
        if let Some(path) = file.place.as_ref().filter(|place| !is_http(place)) {
            let in_index = index.and_then(|directory| self.lock.local(&format!("{directory}/{path}")).ok());
            return Ok(vec![match in_index.map_or_else(|| self.lock.local(path), Ok) {
                Err(_) if index.is_some() => Place::Registry(location(&release.name, &file.name)),
                found => Place::File(found?),
            }]);
        }
        let mut places = Vec::from_iter(file.place.clone().map(Place::Url));
        if !matches!(release.origin, Origin::Index(_)) {
            return Ok(places);
        }
        let own_page = index.filter(|index| is_http(index)).map(|index| project_page(index, &release.name));
        places.extend(own_page.into_iter().chain(self.pages(&release.name)).map(Place::Page));
        // Poetry records no URLs of files, and an index only if it is not the default one.
        let is_declared =
            index.is_some_and(|index| file.place.is_none() || self.declared.contains(&plain(index)));
        let is_trusted =
            |url: &String| index.into_iter().chain([&**url]).any(|url| self.downloader.logins.trusts(url));
        let registry = Place::Registry(location(&release.name, &file.name));
        if self.downloader.context.fetcher.registries.contains_key(&Registry::Pypi) {
            places.insert(0, registry);
        } else if !is_declared && self.uses_pips_index() {
            // A public URL comes last, because pip may have been given a mirror of it.
            places
                .insert(if file.place.as_ref().is_none_or(is_trusted) { places.len() } else { 0 }, registry);
        }
        Ok(places)
    }

    fn uses_pips_index(&self) -> bool {
        self.options.index.is_none() && !self.options.no_index
    }

    /// The pages for a project that a requirements file names.
    fn pages(&self, name: &str) -> Vec<String> {
        let PipOptions { index, extra_indexes, find_links, no_index, .. } = &self.options;
        let links = find_links.iter().filter(|place| is_http(place)).cloned();
        if *no_index {
            return links.collect();
        }
        index.iter().chain(extra_indexes).map(|url| project_page(url, name)).chain(links).collect()
    }

    /// Finds the name for every hash. If one could be missing, an index could choose what is installed by omission.
    fn look_up(&self, release: &Release) -> Attempt<Vec<File>> {
        let (name, Context { store, fetcher, .. }) = (&release.name, self.downloader.context);
        let (mut files, mut tried) = (release.files.clone(), String::new());
        self.look_in_directories(release, &mut files)?;
        let scratch = store.tmp_dir()?;
        let page = scratch.path().join("page");
        let mut search = |place: &str, links: &dyn Fn() -> Attempt<Vec<Link>>| -> Attempt<()> {
            if files.iter().any(|file| file.name.is_empty()) {
                self.downloader.require_network(name)?;
                let result = links().and_then(|links| self.look_in_links(release, &links, &mut files));
                tried +=
                    &format!("\n  {place}: {}", result.err().unwrap_or_else(|| "it has no such file".into()));
            }
            Ok(())
        };
        if fetcher.registries.contains_key(&Registry::Pypi) {
            search("your mirror", &|| Ok(fetcher.mirrored_files(name, &page)))?;
        }
        for url in self.pages(name) {
            search(url.split('?').next().unwrap_or(&url), &|| self.downloader.links(&url))?;
        }
        if self.uses_pips_index() {
            search("pip's index", &|| Ok(fetcher.pypi_files(&normal_name(name), &page)?))?;
        }
        let mut not_found = files.iter().filter(|file| file.name.is_empty());
        match not_found.find_map(|file| file.hash) {
            Some(hash) => Err(format!("no index has a file of {name} with {hash}{tried}").into()),
            None => Ok(files),
        }
    }

    fn look_in_links(&self, release: &Release, links: &[Link], files: &mut [File]) -> Attempt<()> {
        for link in links {
            match link.hash {
                Some(hash) => give_name(files, hash, &link.file),
                // A plain web server states no hashes.
                None if belongs_to(&link.file, release) => {
                    give_name(files, self.downloader.follow(link)?, &link.file)
                }
                None => {}
            }
        }
        Ok(())
    }

    fn look_in_directories(&self, release: &Release, files: &mut [File]) -> Attempt<()> {
        for directory in self.options.find_links.iter().filter(|place| !is_http(place)) {
            for entry in fs::read_dir(self.lock.local(directory)?)? {
                let name = entry?.file_name().to_string_lossy().into_owned();
                if belongs_to(&name, release) {
                    give_name(
                        files,
                        self.downloader.import(&self.lock.local(&format!("{directory}/{name}"))?)?,
                        &name,
                    );
                }
            }
        }
        Ok(())
    }
}

fn give_name(files: &mut [File], hash: Digest, name: &str) {
    for file in files.iter_mut().filter(|file| file.hash == Some(hash) && file.name.is_empty()) {
        file.name = name.to_owned();
    }
}

/// Whether the name of a file begins with that of the release.
fn belongs_to(file: &str, release: &Release) -> bool {
    let start = normal_name(&format!("{}-{}", release.name, release.specifier.trim_matches(['=', ' '])));
    normal_name(file).strip_prefix(&start).is_some_and(|rest| rest.starts_with(['-', '+']))
}

fn plain(url: &str) -> String {
    redact(url.trim_end_matches('/'))
}

/// The indexes that the user has given uv.
fn users_indexes() -> Vec<Declared> {
    let file =
        env::var_os("UV_CONFIG_FILE").map(PathBuf::from).or_else(|| Some(config_home()?.join("uv/uv.toml")));
    let mut indexes =
        Settings::parse(&file.and_then(|file| fs::read_to_string(file).ok()).unwrap_or_default()).indexes();
    for variable in ["UV_INDEX_URL", "UV_EXTRA_INDEX_URL", "UV_DEFAULT_INDEX", "UV_INDEX"] {
        for word in env::var(variable).unwrap_or_default().split_whitespace() {
            let (name, url) = match word.split_once('=') {
                Some(named) if !is_http(word) => named,
                _ => ("", word),
            };
            indexes.push(Declared { name: name.to_owned(), url: url.to_owned() });
        }
    }
    indexes
}

/// The user name and password that uv or Poetry has for the index with this name.
fn login(name: &str) -> Option<[String; 2]> {
    let upper = name.to_uppercase().replace(|c: char| !c.is_ascii_alphanumeric(), "_");
    let in_variables = ["UV_INDEX", "POETRY_HTTP_BASIC"].into_iter().find_map(|prefix| {
        match ["USERNAME", "PASSWORD"].map(|part| env::var(format!("{prefix}_{upper}_{part}")).ok()) {
            [None, None] => None,
            login => Some(login.map(Option::unwrap_or_default)),
        }
    });
    in_variables.or_else(|| {
        let given = env::var_os("POETRY_CONFIG_DIR").map(PathBuf::from);
        let file = given.or_else(|| Some(config_home()?.join("pypoetry")))?.join("auth.toml");
        let settings: toml::Table = fs::read_to_string(file).ok()?.parse().ok()?;
        let part = |key| Some(settings.get("http-basic")?.get(name)?.get(key)?.as_str()?.to_owned());
        Some([part("username")?, part("password")?])
    })
}

fn config_home() -> Option<PathBuf> {
    env::var_os("XDG_CONFIG_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".config")))
}

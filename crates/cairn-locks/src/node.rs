//! What npm, pnpm and Yarn have in common: their archives and registries.

use std::collections::BTreeMap;
use std::env;

use crate::lock::Hash;
use crate::lock::npm::archive_path;
use cairn_core::digest::Digest;
use cairn_core::plan::Registry;
use cairn_core::platform::Platform;
use cairn_core::url::{is_http, split_scheme};
use cairn_fetch::fetch::npmrc::{Npmrc, expand};
use serde::Deserialize;

use super::download::{Place, Wanted};
use super::{Attempt, Downloader, Format, LockFile};

pub(super) struct Archive {
    pub name: String,
    /// `None` unless it is from a registry.
    pub version: Option<String>,
    /// It is empty if the lock file records none.
    pub url: String,
    pub hash: Hash,
}

impl Archive {
    pub fn new(name: &str, version: Option<&str>, url: &str, hash: Option<Hash>) -> Attempt<Archive> {
        let is_file = is_http(url) && !url.ends_with(".git") || url.is_empty();
        match hash {
            Some(hash) if is_file => {
                Ok(Archive { name: name.into(), version: version.map(Into::into), url: url.into(), hash })
            }
            None if is_file && version.is_some() => Err(format!("{name} has no hash: lock the project again").into()),
            _ => Err(format!(
                "{name} ({}) is not an archive with a hash: commit the output of npm pack, and depend on that file",
                url.split('?').next().unwrap_or(url)
            )
            .into()),
        }
    }

    /// The package manager with this name, if `packageManager` in package.json pins it by its hash.
    pub fn package_manager(lock: &LockFile<'_>, name: &str) -> Option<Archive> {
        let manifest: serde_json::Value = serde_json::from_str(lock.companion("package.json")?).ok()?;
        let release = manifest.get("packageManager")?.as_str()?.strip_prefix(name)?.strip_prefix('@')?;
        let (version, hash) = release.split_once('+')?;
        let (algorithm, hex) = hash.split_once('.')?;
        Archive::new(name, Some(version), "", Hash::from_hex(algorithm, hex)).ok()
    }
}

/// Splits `NAME@REST`, where the name may begin with a scope.
pub(super) fn split_name(text: &str) -> (&str, &str) {
    let at = text.match_indices('@').find(|(at, _)| *at > 0);
    at.map_or((text, ""), |(at, _)| (&text[..at], &text[at + 1..]))
}

/// Whether a package's `os` or `cpu` may include one of ours.
pub(super) fn allows(names: &Option<Vec<String>>, ours: &[&str]) -> bool {
    let fits = |name: &String| name.starts_with('!') || name == "any" || ours.contains(&name.as_str());
    names.as_ref().is_none_or(|names| names.iter().any(fits))
}

pub(super) struct Registries<'a> {
    pub downloader: Downloader<'a>,
    /// The registries in force in the project.
    settings: Npmrc,
}

impl<'a> Registries<'a> {
    pub fn new(lock: &LockFile<'_>, mut downloader: Downloader<'a>) -> Attempt<Registries<'a>> {
        let (mut settings, logins) = downloader.context.fetcher.npm_settings().clone();
        downloader.logins = logins;
        let mut project = Npmrc::parse(&lock.settings(".npmrc"));
        if lock.format == Format::Yarn {
            let text = env::home_dir().and_then(|home| cairn_core::text::read(home.join(".yarnrc.yml")).ok());
            let user = Yarnrc::translate(&text.unwrap_or_default(), true);
            user.trust(&mut downloader.logins);
            settings.0.extend(user.0);
            project.0.extend(Yarnrc::translate(&lock.settings(".yarnrc.yml"), false).0);
        }
        project.0.extend(Npmrc::of_environment().0);
        project.log_in(&mut downloader.logins);
        settings.0.values_mut().for_each(|value| *value = expand(value));
        for (key, url) in
            project.0.into_iter().filter(|(key, _)| key == "registry" || key.ends_with(":registry"))
        {
            settings.0.insert(key, downloader.index(&url)?);
        }
        Ok(Registries { downloader, settings })
    }

    /// Node's name for the processor.
    pub fn cpu(&self) -> &'static str {
        if self.downloader.context.platform == Platform::Arm64 { "arm64" } else { "x64" }
    }

    pub fn download(&self, archives: &[Archive]) -> Attempt<Vec<Digest>> {
        self.downloader.each(archives, |archive| self.download_one(archive))
    }

    pub fn download_one(&self, archive: &Archive) -> Attempt<Digest> {
        self.downloader.file(&self.wanted(archive), &archive.hash)
    }

    pub fn wanted(&self, Archive { name, version, url, .. }: &Archive) -> Wanted<'_> {
        let Some(version) = version else {
            return Wanted { name: name.clone(), places: vec![Place::Url(url.clone())] };
        };
        let (fetcher, path) = (self.downloader.context.fetcher, archive_path(name, version));
        let (registry, default) =
            (self.settings.registry(name), Place::Registry(format!("{}/{path}", Registry::Npm)));
        // A public URL comes last, because the registry may be a mirror of it.
        let is_own = self.downloader.logins.trusts(url) || registry.is_some_and(|base| url.starts_with(base));
        let (own, public) = if is_own { (url.as_str(), "") } else { ("", url.as_str()) };
        let usual = registry.map(|base| format!("{base}/{path}")).filter(|usual| usual != url);
        let place = |url: &str| if is_http(url) { Some(Place::Url(url.to_owned())) } else { None };
        let mut places = Vec::from_iter(place(own).into_iter().chain(usual.as_deref().and_then(place)));
        if fetcher.registries.contains_key(&Registry::Npm) {
            places.insert(0, default);
        } else if registry == fetcher.npm_settings().0.registry(name) && !is_own {
            places.push(default);
        }
        places.extend(place(public));
        Wanted { name: format!("{name}@{version}"), places }
    }
}

/// `.yarnrc.yml`, or its section for a scope or a registry.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Yarnrc {
    npm_registry_server: Option<String>,
    npm_auth_token: Option<String>,
    npm_auth_ident: Option<String>,
    npm_scopes: BTreeMap<String, Yarnrc>,
    npm_registries: BTreeMap<String, Yarnrc>,
}

impl Yarnrc {
    /// The same settings with npm's keys. The user's own include Yarn's environment variables.
    fn translate(text: &str, is_users: bool) -> Npmrc {
        let mut top: Yarnrc = crate::yaml::documents(text).unwrap_or_default().pop().unwrap_or_default();
        if is_users {
            top.npm_registry_server = env::var("YARN_NPM_REGISTRY_SERVER").ok().or(top.npm_registry_server);
            top.npm_auth_token = env::var("YARN_NPM_AUTH_TOKEN").ok().or(top.npm_auth_token);
        }
        let mut settings = Npmrc::default();
        let scopes = top.npm_scopes.iter().map(|(scope, section)| (format!("@{scope}:registry"), section));
        for (key, section) in [("registry".to_owned(), &top)].into_iter().chain(scopes) {
            if let Some(url) = section.npm_registry_server.as_ref().or(top.npm_registry_server.as_ref()) {
                settings.0.insert(key, url.clone());
                settings.0.extend(section.login(url));
            }
        }
        settings.0.extend(top.npm_registries.iter().filter_map(|(url, section)| section.login(url)));
        settings
    }

    fn login(&self, url: &str) -> Option<(String, String)> {
        let key = |field: &str| format!("//{}/:{field}", split_scheme(url).1.trim_matches('/'));
        let token = self.npm_auth_token.clone().map(|token| (key("_authToken"), token));
        token.or_else(|| Some((key("_auth"), self.npm_auth_ident.clone()?)))
    }
}

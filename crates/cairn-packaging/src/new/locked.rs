//! A package of sources that a lock file names: `cairn new crates/ripgrep Cargo.lock`.
//!
//! A program of 250 crates keeps a definition that people read, because the list is another package, which
//! `cairn update --lock` writes again:
//!
//! ```text
//! FROM scratch AS fetch
//! ARG CRATES_MIRROR
//! ADD --checksum=sha256:… ${CRATES_MIRROR}/bstr/bstr-1.12.1.crate /crates/
//! …
//! FROM meta AS package
//! COPY --from=fetch . /
//! ```

use crate::Packager;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::parallel;
use cairn_core::plan::{Registry, SourceUrl};
use cairn_core::text::{redact, visible_line};
use cairn_core::tree::{Name, Package};
use cairn_fetch::fetch::MAX_DOWNLOADS;
use cairn_locks::lock::{self, Hash, Lock, Locked, Options};
use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;

/// A definition, and how many files it names.
pub struct List {
    pub recipe: String,
    pub test: String,
    pub count: usize,
    /// The directory of the image that has them all.
    pub directory: &'static str,
}

/// What the first line of a list says.
const MARK: &str = "writes this list again";

/// Whether this is a list of dependencies rather than an archive.
pub fn is_lock(file: &Path) -> bool {
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    (lock::is_lock(&name) || lock::conversion(&name).is_some()) && file.is_file()
}

/// The first line of a package that was made from a lock file.
pub fn heading(package: &Package) -> Option<&str> {
    package.recipe.text.lines().next().filter(|line| line.contains(MARK))
}

/// Makes the definition of `name` from a lock file.
pub fn list(packager: &Packager<'_>, name: &Name, file: &Path, omit_dev: bool) -> Result<List> {
    let kind = file.file_name().unwrap_or_default().to_string_lossy();
    if let Some(command) = lock::conversion(&kind) {
        return Err(Failure::usage(format!("{kind} is not a lock file that cairn reads")).hint(command));
    }
    let text = cairn_core::text::read(file).map_err(doing(format!("read {}", file.display())))?;
    from_text(packager, name, &visible_line(&*kind), &text, omit_dev)
}

/// The same from the text of a file called `kind`. Where that has no SHA-256, files are downloaded.
pub fn from_text(
    packager: &Packager<'_>,
    name: &Name,
    kind: &str,
    text: &str,
    omit_dev: bool,
) -> Result<List> {
    let lock =
        lock::read(text, Options { project: name.base(), omit_dev }).map_err(doing(format!("use {kind}")))?;
    lock.remarks.iter().for_each(|remark| packager.report.note(&format!("{name}: {}", visible_line(remark))));
    let in_tree = packager.tree.packages.values().flat_map(|package| &package.needs.sources);
    let in_tree: BTreeMap<&SourceUrl, Digest> =
        in_tree.map(|(digest, source)| (&source.url, *digest)).collect();
    let sources = parallel::map(&lock.files, MAX_DOWNLOADS, |locked| {
        let url: SourceUrl = locked.location.parse().map_err(|expected| {
            Failure::failed(format!("{:?} is not a source: expected {expected}", locked.location))
        })?;
        let digest = sha256(packager, locked, in_tree.get(&url).copied())?;
        Ok((locked.location.clone(), (url, digest)))
    });
    let sources = sources.into_iter().collect::<Result<BTreeMap<_, _>>>()?;
    let directory = sources.values().next().map_or("/", |(url, _)| top_directory(url));
    Ok(List {
        recipe: recipe(name, kind, omit_dev, &lock, &sources),
        test: test(name),
        count: sources.len(),
        directory,
    })
}

/// The SHA-256 of the file that the lock file means. `likely` is what a definition has for the same location.
fn sha256(packager: &Packager<'_>, locked: &Locked, likely: Option<Digest>) -> Result<Digest> {
    let (store, location) = (packager.store, &locked.location);
    if let Hash::Sha256(digest) = locked.hash {
        return Ok(digest);
    }
    let key = locked.hash.key();
    let checked = |digest: Digest| locked.hash.digest(store.open_source(&digest).ok()?).ok()?;
    let earlier = || String::from_utf8(store.get_step(&key).ok()??).ok()?.parse().ok();
    if let Some(digest) = likely.into_iter().chain(earlier()).find_map(checked) {
        return Ok(digest);
    }
    packager.report.note(location);
    let digest = checked(packager.download_unhashed(location)?)
        .ok_or_else(|| Failure::failed(format!("{location} is not the file that the lock file names")))?;
    store.put_step(&key, digest.to_string().as_bytes()).map_err(doing("write to the store"))?;
    Ok(digest)
}

fn recipe(
    name: &Name,
    file: &str,
    omit_dev: bool,
    lock: &Lock,
    sources: &BTreeMap<String, (SourceUrl, Digest)>,
) -> String {
    let version = lock.version.as_deref().unwrap_or("1");
    let mut text = format!(
        "# {base}: the {count} packages that {file} names. `cairn update --lock {file}{option} {name}` {MARK}.\n\
         {remarks}FROM scratch AS meta\n\
         ARG VERSION={version}\n\
         LABEL org.opencontainers.image.version=${{VERSION}} org.opencontainers.image.licenses=NOASSERTION\n\
         FROM scratch AS fetch\n",
        option = if omit_dev { " --omit-dev" } else { "" },
        remarks = lock
            .remarks
            .iter()
            .map(|remark| format!("# {}.\n", visible_line(redact(remark))))
            .collect::<String>(),
        base = name.base(),
        count = sources.len(),
    );
    for registry in Registry::ALL {
        if sources.keys().any(|location| location.starts_with(registry.symbol())) {
            let _ = writeln!(text, "ARG {}", registry.argument());
        }
    }
    for (location, (url, digest)) in sources {
        let _ = writeln!(text, "ADD --checksum={digest} {location} {}", directory(url));
    }
    text + "FROM meta AS package\nCOPY --from=fetch . /\n"
}

fn top_directory(url: &SourceUrl) -> &'static str {
    match url {
        SourceUrl::Registry { registry: Registry::Crates, .. } => "/crates",
        SourceUrl::Registry { registry: Registry::Npm, .. } => "/npm",
        _ => "/python",
    }
}

/// Where a file lies in the image. npm's packages may have one name in two scopes.
fn directory(url: &SourceUrl) -> String {
    let top = top_directory(url);
    if let SourceUrl::Registry { registry: Registry::Npm, path } = url
        && let Some((scope, _)) = path.split_once('/')
        && scope.starts_with('@')
    {
        return format!("{top}/{scope}/");
    }
    format!("{top}/")
}

fn test(name: &Name) -> String {
    format!(
        "# Every file arrived.\n\
         FROM core/busybox\n\
         COPY --from={name} . /sources\n\
         RUN find /sources -type f | grep -q . && ! find /sources -type f -size 0 | grep .\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use cairn_core::containerfile::parse;
    use cairn_core::plan::needs;

    #[test]
    fn the_list_is_a_definition_that_names_every_file() {
        let location =
            |text: &str| (text.to_owned(), (text.parse().expect(text), Digest::of(text.as_bytes())));
        let sources = BTreeMap::from([
            location("${CRATES_MIRROR}/a/a-1.0.0.crate"),
            location("${NPM_MIRROR}/@s/a/-/a-1.0.0.tgz"),
            location("${PYPI_MIRROR}/source/a/a/a-1.0.0.tar.gz"),
        ]);
        let name = "crates/x".parse().expect("a name");
        let text = recipe(&name, "Cargo.lock", false, &Lock::default(), &sources);
        let parsed = parse("Containerfile", &text).unwrap_or_else(|error| panic!("{error}"));
        let needs = needs(&parsed, &BTreeMap::new()).unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(needs.sources.len(), 3, "{text}");
        assert!(text.contains(" /npm/@s/\n"), "{text}");
        parse("test", &test(&name)).unwrap_or_else(|error| panic!("{error}"));
    }
}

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

use crate::lock::{self, Hash, Lock, Locked};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::plan::{Registry, SourceUrl};
use cairn_core::store::Store;
use cairn_core::tree::Name;
use cairn_fetch::fetch::unhashed;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs::{self, File};
use std::io;
use std::path::Path;

/// A definition, and how many files it names.
pub struct List {
    pub recipe: String,
    pub test: String,
    pub count: usize,
    /// The folder of the image that has them all.
    pub folder: &'static str,
}

/// Whether this is a lock file, and no archive.
pub fn is_lock(file: &Path) -> bool {
    file.file_name().and_then(|name| name.to_str()).is_some_and(lock::is_lock) && file.is_file()
}

/// Writes the definition of `name` from a lock file. Where that knows no SHA-256, files are downloaded.
pub fn list(name: &Name, file: &Path, store: &Store, told: &mut dyn FnMut(&str)) -> Result<List> {
    let text = fs::read_to_string(file).map_err(doing(format!("read {}", file.display())))?;
    let lock = lock::read(&text);
    let lock = lock.map_err(|e| Failure::failed(format!("cannot use {}", file.display())).because(&e))?;
    let mut sources = BTreeMap::new();
    for locked in &lock.files {
        let url: SourceUrl = locked.location.parse().map_err(|expected| {
            Failure::failed(format!("{} is not a source: expected {expected}", locked.location))
        })?;
        let digest = match &locked.hash {
            Hash::Sha256(digest) => *digest,
            Hash::Sha512(_) => {
                told(&locked.location);
                downloaded(locked, store)?
            }
        };
        sources.insert(locked.location.clone(), (url, digest));
    }
    let kind = file.file_name().unwrap_or_default().to_string_lossy();
    let folder = sources.values().next().map_or("/", |(url, _)| top_folder(url));
    Ok(List { recipe: recipe(name, &kind, &lock, &sources), test: test(name), count: sources.len(), folder })
}

/// The SHA-256 of a file that the registry has, once it is what the lock file says. It stays in the store.
fn downloaded(locked: &Locked, store: &Store) -> Result<Digest> {
    let what = || format!("download {}", locked.location);
    let folder = store.tmp_dir().map_err(doing("use the store"))?;
    let part = folder.path().join("file");
    unhashed(&locked.location, &part)
        .map_err(|e| Failure::failed(format!("cannot {}", what())).because(&e))?;
    let open = || File::open(&part).map_err(doing(what()));
    let digest = locked.hash.digest(open()?).map_err(doing(what()))?;
    let digest = digest.ok_or_else(|| {
        Failure::failed(format!("{} is not the file that the lock file names", locked.location))
    })?;
    let mut writer = store.source_writer().map_err(doing(what()))?;
    io::copy(&mut open()?, &mut writer).map_err(doing(what()))?;
    writer.commit(Some(digest)).map_err(doing(what()))?;
    Ok(digest)
}

fn recipe(name: &Name, file: &str, lock: &Lock, sources: &BTreeMap<String, (SourceUrl, Digest)>) -> String {
    let version = lock.version.as_deref().filter(|version| !version.is_empty()).unwrap_or("1");
    let mut text = format!(
        "# {base}: the {count} packages that {file} names. `cairn update --lock {file} {name}` writes this list again.\n\
         FROM scratch AS meta\n\
         ARG VERSION={version}\n\
         LABEL org.opencontainers.image.version=${{VERSION}} org.opencontainers.image.licenses=NOASSERTION\n\
         FROM scratch AS fetch\n",
        base = name.base(),
        count = sources.len(),
    );
    for registry in Registry::ALL {
        if sources.keys().any(|location| location.starts_with(registry.symbol())) {
            let _ = writeln!(text, "ARG {}", registry.argument());
        }
    }
    for (location, (url, digest)) in sources {
        let _ = writeln!(text, "ADD --checksum={digest} {location} {}", folder(url));
    }
    text + "FROM meta AS package\nCOPY --from=fetch . /\n"
}

fn top_folder(url: &SourceUrl) -> &'static str {
    match url {
        SourceUrl::Registry { registry: Registry::Crates, .. } => "/crates",
        SourceUrl::Registry { registry: Registry::Npm, .. } => "/npm",
        _ => "/python",
    }
}

/// Where a file lies in the image. npm's packages may have one name in two scopes.
fn folder(url: &SourceUrl) -> String {
    let top = top_folder(url);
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
        let text = recipe(&name, "Cargo.lock", &Lock::default(), &sources);
        let parsed = parse("Containerfile", &text).unwrap_or_else(|error| panic!("{error}"));
        let needs = needs(&parsed, &BTreeMap::new()).unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(needs.sources.len(), 3, "{text}");
        assert!(text.contains(" /npm/@s/\n"), "{text}");
        parse("test", &test(&name)).unwrap_or_else(|error| panic!("{error}"));
    }
}

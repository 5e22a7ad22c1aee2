//! `Cargo.lock`, as a directory to mount at `/.cargo`, where cargo finds it from any project.
//!
//! ```text
//! config.toml                 replaces each source with a directory
//! registry/NAME-VERSION/      an unpacked crate
//! registry-N/NAME-VERSION/    the same from another registry
//! git-N/.repository/          the files of a commit
//! git-N/NAME-VERSION          a link to a crate in there, so that paths out of the crate still work
//! ```

mod registry;

use std::collections::BTreeMap;
use std::io;
use std::path::Path;

use crate::lock::cargo::{CargoLock, Crate};
use cairn_build::drivers::normal::Builder;
use cairn_core::tar::{Kind, Reader};
use cairn_fetch::fetch::DEFAULT_SOURCE;
use cairn_packed::Packing;
use percent_encoding::percent_decode_str;
use toml_edit::{DocumentMut, Item, value};

use super::download::{Place, Wanted};
use super::{Attempt, Downloader, LockFile, Mount, git};

pub(super) fn add(file: &LockFile<'_>, downloader: Downloader<'_>, mount: &mut Mount<'_>) -> Attempt<()> {
    let (lock, layer) = (CargoLock::parse(&file.text)?, &mut mount.layer);
    let mut sources: BTreeMap<&str, Vec<&Crate>> = BTreeMap::new();
    for package in &lock.crates {
        if let Some(source) = &package.source {
            sources.entry(source).or_default().push(package);
        }
    }
    let mut config = "[net]\noffline = true\n".to_owned();
    for (number, (source, packages)) in sources.into_iter().enumerate() {
        let (directory, original) = if source == DEFAULT_SOURCE {
            add_crates(&downloader, &packages, None, "registry", layer)?;
            ("registry".to_owned(), "[source.crates-io]\n".to_owned())
        } else if source.starts_with("registry+") || source.starts_with("sparse+") {
            let (index, directory) = (source.trim_start_matches("registry+"), format!("registry-{number}"));
            add_crates(&downloader, &packages, Some(&registry::Other::find(file, index)), &directory, layer)?;
            (directory, format!("[source.original-{number}]\nregistry = {index:?}\n"))
        } else {
            let unknown = || format!("{} has an unknown kind of source, {source}", packages[0].name);
            let (address, commit) =
                source.strip_prefix("git+").and_then(|rest| rest.split_once('#')).ok_or_else(unknown)?;
            let (url, query) = address.split_once('?').unwrap_or((address, ""));
            let directory = format!("git-{number}");
            add_repository(git::files(&downloader, url, commit)?, &packages, &directory, layer)?;
            // Since its version 4, a lock file percent-encodes the names of branches and tags.
            let reference = query.split_once('=').map(|(kind, name)| {
                format!("{kind:?} = {:?}\n", percent_decode_str(name).decode_utf8_lossy())
            });
            (
                directory,
                format!("[source.original-{number}]\ngit = {url:?}\n{}", reference.unwrap_or_default()),
            )
        };
        config += &format!("\n{original}replace-with = \"locked-{directory}\"\n");
        config += &format!("\n[source.locked-{directory}]\ndirectory = \".cargo/{directory}\"\n");
    }
    Ok(layer.add_text("config.toml", &config)?)
}

fn add_crates(
    downloader: &Downloader<'_>,
    packages: &[&Crate],
    other: Option<&registry::Other<'_>>,
    directory: &str,
    layer: &mut Builder<'_>,
) -> Attempt<()> {
    let hashes = downloader.each(packages, |package| {
        let release = package.release();
        let locked =
            package.archive().ok_or(format!("{release} has no checksum: run cargo generate-lockfile"))?;
        let place = match other {
            Some(other) => Place::Program(Box::new(|| other.download(package, &locked.hash))),
            None => Place::Registry(locked.location),
        };
        downloader.file(&Wanted { name: format!("{release}.crate"), places: vec![place] }, &locked.hash)
    })?;
    for (release, hash) in packages.iter().map(|package| package.release()).zip(hashes) {
        let mut archive = Reader::foreign(Packing::Gzip.unpack(downloader.context.store.open_source(&hash)?));
        while let Some(entry) = archive.next_entry()? {
            if entry.path.split(|byte| *byte == b'/').next() != Some(release.as_bytes()) {
                return Err(format!("the crate {release} has a file outside its directory").into());
            }
            if matches!(entry.kind, Kind::File { .. } | Kind::Symlink { .. }) {
                let mode = if entry.mode & 0o100 == 0 { 0o644 } else { 0o755 };
                layer.add_own(
                    [directory.as_bytes(), b"/", &entry.path[..]].concat(),
                    entry.kind,
                    mode,
                    &mut archive,
                )?;
            }
        }
        let checksum = format!(r#"{{"files":{{}},"package":"{}"}}"#, hash.hex());
        layer.add_text(&format!("{directory}/{release}/.cargo-checksum.json"), &checksum)?;
    }
    Ok(())
}

fn add_repository(
    files: Vec<git::File>,
    packages: &[&Crate],
    directory: &str,
    layer: &mut Builder<'_>,
) -> Attempt<()> {
    let root = format!("{directory}/.repository");
    // By directory, which is empty or ends with a slash.
    let mut manifests: BTreeMap<&str, DocumentMut> = BTreeMap::new();
    for file in &files {
        layer.add_own(format!("{root}/{}", file.path), file.kind.clone(), file.mode, &file.data[..])?;
        if Path::new(&file.path).ends_with("Cargo.toml")
            && let Ok(text) = std::str::from_utf8(&file.data)
            && let Ok(manifest) = text.parse()
        {
            manifests.insert(file.path.trim_end_matches("Cargo.toml"), manifest);
        }
    }
    for package in packages {
        let says = |manifest: &DocumentMut, key: &str, wanted: &str| {
            manifest.get("package").and_then(|own| own.get(key)?.as_str()) == Some(wanted)
        };
        let named = manifests.iter().filter(|(_, manifest)| says(manifest, "name", &package.name));
        let best =
            named.min_by_key(|(place, manifest)| (!says(manifest, "version", &package.version), place.len()));
        let (place, manifest) = best.ok_or(format!("its repository has no crate {}", package.release()))?;
        // cargo looks for a workspace above the link, so the manifest must point at the real one.
        let workspace = manifests
            .iter()
            .rfind(|(above, manifest)| place.starts_with(*above) && manifest.get("workspace").is_some());
        if let Some((above, _)) = workspace.filter(|(above, _)| *above != place) {
            layer.add_text(
                &format!("{root}/{place}Cargo.toml"),
                &with_workspace(manifest.clone(), &format!("../.repository/{above}")),
            )?;
        }
        layer.add_text(&format!("{root}/{place}.cargo-checksum.json"), r#"{"files":{},"package":null}"#)?;
        let link = Kind::Symlink { target: format!(".repository/{place}").trim_end_matches('/').into() };
        layer.add_own(format!("{directory}/{}", package.release()), link, 0o777, io::empty())?;
    }
    Ok(())
}

/// A manifest whose `package.workspace` is `path`.
fn with_workspace(mut manifest: DocumentMut, path: &str) -> String {
    manifest["package"]["workspace"] = value(path);
    // The file can end up in an image, so the key stays where released versions wrote it: first.
    if let Item::Table(package) = &mut manifest["package"] {
        package.sort_values_by(|a, _, b, _| (a.get() != "workspace").cmp(&(b.get() != "workspace")));
    }
    manifest.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_crate_from_git_is_pointed_at_its_workspace_and_keeps_its_other_lines() {
        let rest = "name = 'a' # ours\nversion.workspace = true\n\n[lints]\nworkspace = true\n";
        for before in ["", "workspace = '..'\n"] {
            let manifest = format!("[package]\n{before}{rest}").parse().expect("TOML");
            assert_eq!(with_workspace(manifest, "../w"), format!("[package]\nworkspace = \"../w\"\n{rest}"));
        }
    }
}

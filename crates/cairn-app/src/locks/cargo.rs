//! `Cargo.lock`, as a directory to mount at `/.cargo`, where cargo finds it from any project.
//!
//! ```text
//! config.toml                 replaces each source with a directory
//! registry/NAME-VERSION/      an unpacked crate
//! git-N/.repository/          the files of a commit
//! git-N/NAME-VERSION          a link to a crate in there, so that paths out of the crate still work
//! ```

use std::collections::BTreeMap;
use std::io;
use std::path::Path;

use cairn_build::drivers::normal::Builder;
use cairn_core::plan::Registry;
use cairn_core::tar::{Kind, Reader};
use cairn_core::text;
use cairn_fetch::fetch::DEFAULT_SOURCE;
use cairn_packaging::Context;
use cairn_packaging::lock::{Hash, Locked};
use cairn_packed::Packing;
use toml::Value;

use super::{Attempt, download, field, git, list};

pub(super) fn add(context: &Context<'_>, text: &str, layer: &mut Builder<'_>) -> Attempt<()> {
    let lock = Value::Table(text.parse()?);
    let mut sources: BTreeMap<&str, Vec<&Value>> = BTreeMap::new();
    for package in list(&lock, "package").iter().filter(|package| package.get("source").is_some()) {
        sources.entry(field(package, "source")).or_default().push(package);
    }
    let mut config = "[net]\noffline = true\n".to_owned();
    for (number, (source, packages)) in sources.into_iter().enumerate() {
        let (directory, original) = if source == DEFAULT_SOURCE {
            add_crates(context, &packages, layer)?;
            ("registry".to_owned(), "[source.crates-io]\n".to_owned())
        } else {
            let unknown = || format!("{} is from another registry, {source}", field(packages[0], "name"));
            let (address, commit) =
                source.strip_prefix("git+").and_then(|rest| rest.split_once('#')).ok_or_else(unknown)?;
            let (url, query) = address.split_once('?').unwrap_or((address, ""));
            let directory = format!("git-{number}");
            add_repository(git::files(context, url, commit)?, &packages, &directory, layer)?;
            let reference =
                query.split_once('=').map(|(kind, name)| format!("{kind:?} = {:?}\n", decoded(name)));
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

fn release(package: &Value) -> String {
    format!("{}-{}", field(package, "name"), field(package, "version"))
}

fn add_crates(context: &Context<'_>, packages: &[&Value], layer: &mut Builder<'_>) -> Attempt<()> {
    let locked = |package: &&Value| -> Attempt<Locked> {
        let (name, release) = (field(package, "name"), release(package));
        let hash = text::hash(field(package, "checksum"))
            .ok_or(format!("{release} has no checksum: run cargo generate-lockfile"))?;
        Ok(Locked {
            location: format!("{}/{name}/{release}.crate", Registry::Crates),
            hash: Hash::Sha256(hash),
        })
    };
    let files: Vec<Locked> = packages.iter().map(locked).collect::<Attempt<_>>()?;
    for (release, hash) in packages.iter().copied().map(release).zip(download(context, &files)?) {
        let mut archive = Reader::foreign(Packing::Gzip.unpack(context.store.open_source(&hash)?));
        while let Some(entry) = archive.next_entry()? {
            if entry.path.split(|byte| *byte == b'/').next() != Some(release.as_bytes()) {
                return Err(format!("the crate {release} has a file outside its directory").into());
            }
            if matches!(entry.kind, Kind::File { .. } | Kind::Symlink { .. }) {
                let mode = if entry.mode & 0o100 == 0 { 0o644 } else { 0o755 };
                layer.add_own([b"registry/", &entry.path[..]].concat(), entry.kind, mode, &mut archive)?;
            }
        }
        let checksum = format!(r#"{{"files":{{}},"package":"{}"}}"#, hash.hex());
        layer.add_text(&format!("registry/{release}/.cargo-checksum.json"), &checksum)?;
    }
    Ok(())
}

fn add_repository(
    files: Vec<git::File>,
    packages: &[&Value],
    directory: &str,
    layer: &mut Builder<'_>,
) -> Attempt<()> {
    let root = format!("{directory}/.repository");
    // By directory, which is empty or ends with a slash.
    let mut manifests: BTreeMap<&str, (&str, Value)> = BTreeMap::new();
    for file in &files {
        layer.add_own(format!("{root}/{}", file.path), file.kind.clone(), file.mode, &file.data[..])?;
        if Path::new(&file.path).ends_with("Cargo.toml")
            && let Ok(text) = std::str::from_utf8(&file.data)
            && let Ok(table) = text.parse()
        {
            manifests.insert(file.path.trim_end_matches("Cargo.toml"), (text, Value::Table(table)));
        }
    }
    for package in packages {
        let agrees = |manifest: &Value, key| {
            manifest.get("package").is_some_and(|own| field(own, key) == field(package, key))
        };
        let named = manifests.iter().filter(|(_, (_, manifest))| agrees(manifest, "name"));
        let best = named.min_by_key(|(place, (_, manifest))| (!agrees(manifest, "version"), place.len()));
        let (place, (text, _)) = best.ok_or(format!("its repository has no crate {}", release(package)))?;
        // cargo looks for a workspace above the link, so the manifest must point at the real one.
        let workspace = manifests
            .iter()
            .rfind(|(above, (_, manifest))| place.starts_with(*above) && manifest.get("workspace").is_some());
        if let Some((above, _)) = workspace.filter(|(above, _)| *above != place) {
            layer.add_text(
                &format!("{root}/{place}Cargo.toml"),
                &with_workspace(text, &format!("../.repository/{above}")),
            )?;
        }
        layer.add_text(&format!("{root}/{place}.cargo-checksum.json"), r#"{"files":{},"package":null}"#)?;
        let link = Kind::Symlink { target: format!(".repository/{place}").trim_end_matches('/').into() };
        layer.add_own(format!("{directory}/{}", release(package)), link, 0o777, io::empty())?;
    }
    Ok(())
}

/// A manifest whose `package.workspace` is `path`.
fn with_workspace(manifest: &str, path: &str) -> String {
    let (mut text, mut in_package) = (String::new(), false);
    for line in manifest.lines() {
        let bare: String = line.split('#').next().unwrap_or_default().split_whitespace().collect();
        in_package = bare == "[package]" || in_package && !bare.starts_with('[');
        match bare.as_str() {
            "[package]" => text += &format!("{line}\nworkspace = {path:?}\n"),
            _ if in_package && bare.starts_with("workspace=") => {}
            _ => text += &format!("{line}\n"),
        }
    }
    text
}

/// Since its version 4, a lock file percent-encodes the names of branches and tags.
fn decoded(name: &str) -> String {
    let mut parts = name.split('%');
    let mut bytes = parts.next().unwrap_or_default().as_bytes().to_vec();
    for part in parts {
        let escape =
            part.split_at_checked(2).and_then(|(hex, rest)| Some((u8::from_str_radix(hex, 16).ok()?, rest)));
        let (byte, rest) = escape.unwrap_or((b'%', part));
        bytes.push(byte);
        bytes.extend(rest.bytes());
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

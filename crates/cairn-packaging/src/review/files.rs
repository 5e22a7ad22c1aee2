//! A package's files beside those of a definition that the reviewer has signed. That definition's hashes decide
//! what has changed; git only supplies the old texts.

use super::ReviewWriter;
use super::history::{earlier, sources_of};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::plan::Source;
use cairn_core::store::Store;
use cairn_core::text::is_text;
use cairn_core::tree::{FileKind, Package, RECIPE};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// Shows each file that differs from `old`, the text of an earlier definition digest: as a diff if git has the
/// old version, otherwise whole. With an empty `old` that is every file. Gives the sources of `old`.
pub fn show(
    out: ReviewWriter<'_>,
    store: &Store,
    root: &Path,
    package: &Package,
    old: &str,
) -> Result<BTreeMap<Digest, Source>> {
    let mut before: BTreeMap<&str, (&str, Option<Digest>)> = old.lines().filter_map(entry).collect();
    let mut sources = package.needs.sources.clone();
    sources.retain(|hash, _| old.lines().any(|line| line == format!("source {hash}")));
    let others = package.files.iter().filter(|file| file.path != package.containerfile.path);
    if let Some(recipe) = before.remove(RECIPE) {
        before.entry(&package.containerfile.path).or_insert(recipe);
    }
    for setting in &package.settings {
        out.text(&format!("setting: {setting}\n"));
    }
    for line in old
        .lines()
        .filter(|line| line.starts_with("publisher ") && !package.settings.iter().any(|now| now == line))
    {
        out.text(&format!("removed setting: {line}\n"));
    }
    for (name, value) in package.args.iter() {
        out.text(&format!("build argument: {name}={value}\n"));
    }
    for file in std::iter::once(&package.containerfile).chain(others) {
        let (path, was) = (package.path_of(&file.path), before.remove(file.path.as_str()));
        match &file.kind {
            FileKind::EmptyDir if was != Some(("dir", None)) => {
                out.text(&format!("empty directory {path}\n"))
            }
            FileKind::Link { target } if was != Some(("link", Some(Digest::of(target.as_bytes())))) => {
                out.text(&format!("link {path} to {target}\n"))
            }
            FileKind::File { digest, executable } => {
                let was = was.filter(|(kind, _)| *kind != "link");
                if *executable != was.is_some_and(|(kind, _)| kind == "755") {
                    out.text(&format!(
                        "{path} is {} executable\n",
                        if *executable { "now" } else { "no longer" }
                    ));
                }
                let hash = was.and_then(|(_, hash)| hash);
                if hash != Some(*digest) {
                    let old = hash.and_then(|hash| earlier(root, &path, hash));
                    if let Some(old) =
                        old.as_ref().filter(|_| file.path == RECIPE && package.application.is_none())
                    {
                        sources = sources_of(&path, &String::from_utf8_lossy(old))?;
                    }
                    compare(out, store, &path, old.as_deref(), &read(root, &path, *digest)?)?;
                }
            }
            _ => {}
        }
    }
    before.keys().for_each(|path| out.text(&format!("removed {}\n", package.path_of(path))));
    Ok(sources)
}

/// The path, the kind or mode, and the hash in a line of a definition's text.
fn entry(line: &str) -> Option<(&str, (&str, Option<Digest>))> {
    match line.strip_prefix("file ").unwrap_or(line).split_once(' ')? {
        ("dir", path) => Some((path, ("dir", None))),
        (kind @ ("recipe" | "link" | "644" | "755"), rest) => {
            rest.split_once(' ').map(|(hash, path)| (path, (kind, hash.parse().ok())))
        }
        _ => None,
    }
}

/// What is shown must be what will be signed.
fn read(root: &Path, path: &str, hash: Digest) -> Result<Vec<u8>> {
    let bytes = fs::read(root.join(path)).map_err(doing(format!("read {path}")))?;
    match Digest::of(&bytes) == hash {
        true => Ok(bytes),
        false => Err(Failure::failed(format!("{path} changed during the review"))),
    }
}

fn compare(out: ReviewWriter<'_>, store: &Store, path: &str, old: Option<&[u8]>, new: &[u8]) -> Result<()> {
    if !is_text(new) {
        out.text(&format!("BINARY {path}, {} bytes, {}\n", new.len(), Digest::of(new)));
        // One control character must not hide a script. It is shown escaped.
        if new.contains(&0) && !path.ends_with(RECIPE) {
            return Ok(());
        }
    }
    let Some(old) = old.filter(|old| is_text(old)) else {
        let lines: String = String::from_utf8_lossy(new).lines().flat_map(|line| ["+", line, "\n"]).collect();
        out.text(&format!("+++ b/{path} (whole)\n{lines}"));
        return Ok(());
    };
    let directory = store.tmp_dir().map_err(doing("make a directory"))?;
    let [a, b] = ["a", "b"].map(|side| directory.path().join(side));
    fs::write(&a, old).and_then(|()| fs::write(&b, new)).map_err(doing("write to the store"))?;
    out.diff(path, [&a, &b])
}

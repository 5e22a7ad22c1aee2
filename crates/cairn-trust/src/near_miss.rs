//! Why nobody has signed the definition that lies here, although the package is signed.
//!
//! A definition is every file beside the Containerfile, with its run bit. An editor's file, or
//! a stick that knows no run bits, makes another one of it, and then nobody's vote counts.

use crate::{Subject, Trust, inputs};
use cairn_core::Package;
use std::collections::BTreeSet;

/// The difference from a definition that somebody signed, if that is all; `None` if this one
/// is signed, or none is.
pub fn why(trust: &Trust, package: &Package, subject: &Subject) -> Option<String> {
    let own = trust.definitions.keys().filter(|(_, name)| *name == subject.name);
    let signed = Vec::from_iter(own.map(|(definition, _)| *definition));
    if signed.is_empty() || signed.contains(&subject.definition) {
        return None;
    }
    let texts = || signed.iter().filter_map(|definition| trust.texts.get(definition));
    if let Some(changed) =
        texts().filter_map(|old| inputs::only_changed(old, &subject.text)).min_by_key(Vec::len)
    {
        let changed: Vec<String> = changed.iter().map(ToString::to_string).collect();
        return Some(format!("only its inputs changed since it was signed: {}", changed.join(", ")));
    }
    let name = &subject.name;
    Some(match texts().filter_map(|old| way_back(package, old, &subject.text)).min_by_key(Vec::len) {
        Some(steps) => format!("the signed definition is this one {}", steps.join(", ")),
        None => format!(
            "{name} has changed since it was signed, so nobody signed this definition \
             (to find changed files and run bits: git status --ignored packages/{name})"
        ),
    })
}

/// The files to remove and the run bits to restore, if the two texts differ in nothing else.
fn way_back(package: &Package, old: &str, new: &str) -> Option<Vec<String>> {
    let (mut old, mut steps) = (BTreeSet::from_iter(old.lines()), Vec::new());
    for line in new.lines() {
        if old.remove(line) {
            continue;
        }
        let (mode, rest) = line.strip_prefix("file ")?.split_once(' ')?;
        let path = package.path_of(rest.split_once(' ')?.1);
        let (other, word) = if mode == "644" { ("755", "executable") } else { ("644", "not executable") };
        let was_signed = old.remove(format!("file {other} {rest}").as_str());
        steps.push(if was_signed { format!("with {path} {word}") } else { format!("without {path}") });
    }
    old.is_empty().then_some(steps)
}

/// Files of a package that an editor or a file manager probably left there.
pub fn stray_files(package: &Package) -> impl Iterator<Item = &str> {
    package.files.iter().map(|file| file.path.as_str()).filter(|path| {
        let name = path.rsplit('/').next().unwrap_or_default();
        let endings =
            ["~", "#", ".swp", ".swo", ".kate-swp", ".orig", ".rej", ".bak", ".DS_Store", "Thumbs.db"];
        endings.iter().any(|ending| name.ends_with(ending))
            || name.starts_with(".#")
            || name.starts_with("._")
    })
}

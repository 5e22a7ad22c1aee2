//! `watched.tsv`: names in a source that somebody must judge when a release adds one, such as Rust's intrinsics.
//!
//! ```text
//! PACKAGE <tab> kind of name <tab> pattern of paths <tab> pattern whose first group is a name
//! ```

use super::plan::Plan;
use crate::Packager;
use cairn_build::seeds::generated::rows;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::tree::read_or_empty;
use cairn_packed::archive::{self, Limits};
use itertools::Itertools;
use regex_lite::Regex;
use std::collections::BTreeSet;
use std::io;

const FILE: &str = "watched.tsv";

struct Watch<'a> {
    package: &'a str,
    kind: &'a str,
    paths: Regex,
    name: Regex,
}

/// Adds a remark for each watched name that the plan's sources have, and those that they replace do not.
pub(super) fn remark(packager: &Packager<'_>, plan: &mut Plan) -> Result<()> {
    let table = read_or_empty(packager.root, FILE)?;
    let mut watches = rows(FILE, &table, |fields| {
        let &[package, kind, paths, name] = fields else { return None };
        Some(Watch { package, kind, paths: Regex::new(paths).ok()?, name: Regex::new(name).ok()? })
    })?;
    watches.retain(|watch| plan.edits.iter().any(|edit| edit.package.as_str() == watch.package));
    if watches.is_empty() {
        return Ok(());
    }
    let sources = plan.edits.iter().flat_map(|edit| &packager.tree.packages[&edit.package].needs.sources);
    let (mut old, mut new) = (BTreeSet::new(), BTreeSet::new());
    for (checksum, source) in sources.unique_by(|(checksum, _)| *checksum) {
        if let Some(successor) = plan.successor(checksum) {
            old.extend(names(packager, &watches, &source.url.to_string(), checksum)?);
            new.extend(names(packager, &watches, &successor.url, &successor.checksum)?);
        }
    }
    // An empty list would look like good news when upstream has only moved a file.
    for Watch { kind, .. } in &watches {
        let has_kind = |names: &BTreeSet<(&str, String)>| names.iter().any(|one| one.0 == *kind);
        if has_kind(&old) && !has_kind(&new) {
            plan.remarks.push(format!("NOT CHECKED: no {kind} was found; correct {FILE}"));
        }
    }
    plan.remarks.extend(new.difference(&old).map(|(kind, name)| format!("new {kind}: {name}")));
    Ok(())
}

/// The watched names in an archive, each with its kind.
fn names<'a>(
    packager: &Packager<'_>,
    watches: &[Watch<'a>],
    location: &str,
    checksum: &Digest,
) -> Result<Vec<(&'a str, String)>> {
    let mut found = Vec::new();
    archive::walk(packager.download(location, &[], checksum)?, Limits::default(), &mut |path, content| {
        let watches = watches.iter().filter(|watch| watch.paths.is_match(path)).collect_vec();
        let text = if watches.is_empty() { String::new() } else { io::read_to_string(content)? };
        for watch in watches {
            let names = watch.name.captures_iter(&text).filter_map(|groups| groups.get(1));
            found.extend(names.map(|name| (watch.kind, name.as_str().split_whitespace().join(" "))));
        }
        Ok(())
    })
    .map_err(doing(format!("read {location}")))?;
    Ok(found)
}

//! Each new source beside the earlier one whose contents are most like it. The archives' names play no part.

use super::archive::Archive;
use super::{Review, compare};
use cairn_core::plan::Source;
use cairn_core::text::count;
use cairn_core::{Digest, Failure, Result, doing};
use std::collections::{BTreeMap, BTreeSet};

/// The sources of an earlier definition, with their addresses where those are known.
pub type Earlier = BTreeMap<Digest, Option<Source>>;

/// How many bytes are printed of a package's sources that resemble no earlier one.
const BUDGET_OF_AN_UPDATE: u64 = 16 << 20;
const BUDGET_OF_A_NEW_PACKAGE: u64 = 256 << 10;

/// `old` is `None` if the package has no earlier definition. Fails if a new source cannot be read.
pub fn show(out: &Review<'_>, old: Option<&Earlier>, new: &BTreeMap<Digest, Source>) -> Result<()> {
    let mut budget = if old.is_some() { BUDGET_OF_AN_UPDATE } else { BUDGET_OF_A_NEW_PACKAGE };
    let mut gone = Vec::new();
    for (hash, source) in old.into_iter().flatten().filter(|(hash, _)| !new.contains_key(*hash)) {
        let name = source.as_ref().map_or(hash.to_string(), |source| source.url.to_string());
        match fetch(out, hash, source.as_ref()).and_then(|_| read(out, hash, &name)) {
            Ok(archive) => gone.push((name, archive)),
            Err(why) => out.omit(&format!("the earlier source {name}: {}", why.line())),
        }
    }
    let mut unpaired: BTreeSet<&String> = gone.iter().map(|(name, _)| name).collect();
    for (hash, source) in new.iter().filter(|(hash, _)| old.is_none_or(|old| !old.contains_key(*hash))) {
        let (url, size) = (source.url.to_string(), fetch(out, hash, Some(source))?);
        if gone.is_empty() && size > budget && !out.searches_large_sources {
            out.omit(&format!("the new source {url}, {size} bytes"));
            continue;
        }
        let archive = read(out, hash, &url)?;
        let scored = gone.iter().map(|before| (archive.likeness(&before.1), before));
        if let Some((1.., (name, before))) = scored.max_by_key(|(likeness, _)| *likeness) {
            out.heading(&format!("source {url}"));
            out.line(&format!("     after {name}"));
            unpaired.remove(name);
            compare::archives(out, "", before, &archive, 0)?;
        } else {
            out.heading(&format!("new source {url}"));
            show_whole(out, hash, &archive, &mut budget)?;
        }
    }
    unpaired.iter().for_each(|name| out.heading(&format!("no longer a source {name}")));
    Ok(())
}

fn show_whole(out: &Review<'_>, hash: &Digest, archive: &Archive, budget: &mut u64) -> Result<()> {
    let bytes: u64 = archive.items.values().map(|item| item.bytes).sum();
    if bytes <= *budget {
        *budget -= bytes;
        return compare::archives(out, "", &Archive::default(), archive, 0);
    }
    let (files, place) = (count(archive.items.len(), "file"), out.store.source_path(hash));
    out.omit(&format!("{files} with {bytes} bytes and no earlier version, in {}", place.display()));
    for (key, item) in &archive.items {
        if let (true, Some(hash)) = (item.is_binary, item.content) {
            out.line(&compare::binary_label(&compare::name(key), item.bytes, hash));
        }
    }
    Ok(())
}

/// Makes sure that the store has the source with this hash, and returns its size.
fn fetch(out: &Review<'_>, hash: &Digest, source: Option<&Source>) -> Result<u64> {
    if let Some(Source { url, .. }) = source {
        let failed = |why| Failure::failed(format!("{url} could not be downloaded")).cause(why);
        out.fetch.fetch(url, hash, &mut |_, _| {}).map_err(failed)?;
    } else {
        out.store.open_source(hash).map_err(doing("open a source"))?;
    }
    Ok(out.store.source_path(hash).metadata().map_err(doing("open a source"))?.len())
}

fn read(out: &Review<'_>, hash: &Digest, name: &str) -> Result<Archive> {
    Archive::read(&out.store.source_path(hash)).map_err(doing(format!("read {name}")))
}

//! The records of a package's sources, for its reviewer.

use super::Review;
use crate::provenance::changes::{self, Release};
use crate::provenance::diff_path;
use crate::provenance::origins::{self, Kind, Origin, Origins, stem};
use crate::provenance::signature::{Keyring, key_path};
use cairn_build::seeds::generated::{self, Records};
use cairn_core::plan::{Source, SourceUrl};
use cairn_core::tree::read_or_empty;
use cairn_core::{Digest, Failure, Package, Result};
use cairn_fetch::git::Git;
use std::fs;

/// `old` are the sources of the version that the package is compared with.
pub fn show(out: &Review<'_>, package: &Package, old: &[Digest]) -> Result<()> {
    let new = &package.needs.sources;
    let Some(records) = Records::open(out.root)?.filter(|_| !new.is_empty() && package.application.is_none())
    else {
        return Ok(());
    };
    let known = origins::read(out.root)?;
    let (history, mut alarms) = (history(out, &known), Vec::new());
    out.heading(&format!("origins and generated files of {}", package.name));
    for (checksum, source) in new {
        let (file, evidence) = (source.url.file_name(), "no record".to_owned());
        let origin = match known.get(checksum) {
            Some(origin) => Origin { file, ..origin.clone() },
            None => Origin { kind: Kind::Unknown, file, evidence },
        };
        out.line(&format!("{}: {origin}", origin.file));
        if let Err(why) = verify(out, checksum, source, &origin) {
            alarms.push(format!("SIGNATURE NOT CONFIRMED: {}: {}", origin.file, why.line()));
        }
        let before =
            if old.contains(checksum) { Vec::new() } else { predecessors(package, source, old, &history) };
        let mut earlier = history.iter().filter(|(hash, _)| hash == checksum || before.contains(hash));
        alarms.extend(earlier.find_map(|(_, old)| origin.alarm(old)));
        if generated::applies(&package.name, &source.url) {
            generated_files(out, &records, package, checksum, &before)?;
        }
    }
    // These come last, where no long diff can push them off the screen.
    alarms.iter().for_each(|alarm| out.heading(alarm));
    Ok(())
}

/// Every line that the table has ever had, since a change could also rewrite its predecessor's line.
fn history(out: &Review<'_>, known: &Origins) -> Vec<(Digest, Origin)> {
    let log = ["log", "--format=", "-U0", "--text", "--no-color", "--no-textconv", "--", origins::FILE];
    let log = Git::Clone(out.root).text(&log).unwrap_or_default();
    let added =
        log.lines().filter_map(|line| Origin::parse(&Vec::from_iter(line.strip_prefix('+')?.split('\t'))));
    added.chain(known.clone()).collect()
}

/// Anybody can write "signed" into the table, so the signature is checked again, with the pinned key alone.
fn verify(out: &Review<'_>, checksum: &Digest, source: &Source, origin: &Origin) -> Result<()> {
    let Kind::Signed { key, signature } = &origin.kind else { return Ok(()) };
    let pool = &origin.evidence;
    if !pool.starts_with("pool/") || pool.contains("..") {
        return Err(Failure::failed(format!("{pool} is not a path in Debian's pool")));
    }
    let archive = if pool.starts_with("pool/updates/") { "-security/" } else { "" };
    let place = SourceUrl::Debian { path: format!("{archive}{pool}") };
    for (url, hash) in [(&place, signature), (&source.url, checksum)] {
        let fetched = out.fetch.fetch(url, hash, &mut |_, _| {});
        fetched.map_err(|_| Failure::failed(format!("{url} could not be downloaded")))?;
    }
    let keyring = Keyring::new(out.store)?;
    keyring.import(read_or_empty(out.root, &key_path(key))?.as_bytes())?;
    if !keyring.signers(signature, checksum)?.unwrap_or_default().contains(key) {
        return Err(Failure::failed(format!("it does not verify with {}", key_path(key))));
    }
    out.text("  the signature verifies with the pinned key\n");
    Ok(())
}

/// `before` are the sources that this one replaces.
fn generated_files(
    out: &Review<'_>,
    records: &Records,
    package: &Package,
    source: &Digest,
    before: &[Digest],
) -> Result<()> {
    let line = |text: &str| out.line(&format!("  {text}"));
    let Some(record) = records.get(source)? else {
        line(&format!("generated files NOT CHECKED: cairn update --records {}", package.name));
        return Ok(());
    };
    let new = Release { source: *source, record };
    let old =
        before.iter().map(|old| Release::earlier(records, old)).max_by_key(|old| old.record.examined.len());
    line(&new.record.summary());
    changes::to_read(out.store, old.as_ref(), &new)?.iter().for_each(|text| line(text));
    if !new.record.own.is_empty() {
        line(&format!("no known original, so read as source: {}", new.record.own.join(" ")));
    }
    // Whoever changes a package can also accept a difference, so the reviewer sees who did and why.
    for group in &new.record.accepted {
        line(&format!("accepted {}: {}", group.paths.join(" "), group.reason));
    }
    let mut unread = Vec::from_iter(new.record.unread.iter().filter(|group| group.difference.is_some()));
    if !out.searches_large_sources || unread.is_empty() {
        return Ok(());
    }
    let path = diff_path(out.store, source);
    let Ok(diffs) = fs::read(&path) else {
        line(&format!("to see the differences: cairn update --records --again {}", package.name));
        return Ok(());
    };
    // A long difference would bury the few lines in which it has changed, which were shown above.
    if old.is_some() && unread.extract_if(.., |group| group.is_too_long).count() > 0 {
        line(&format!("the differences that are too long to accept are in {}", path.display()));
    }
    unread.sort_by_key(|group| group.is_too_long);
    unread.iter().flat_map(|group| &group.difference).for_each(|hash| out.text(section(&diffs, hash)));
    Ok(())
}

/// One difference in the output of the check. Each begins with `difference HASH:`, as no line of a diff can.
fn section(diffs: &[u8], hash: &str) -> Vec<u8> {
    let lines = Vec::from_iter(diffs.split_inclusive(|byte| *byte == b'\n'));
    let mut sections = lines.chunk_by(|_, next| !next.starts_with(b"difference "));
    let heading = format!("difference {hash}:");
    sections.find(|lines| lines[0].starts_with(heading.as_bytes())).unwrap_or_default().concat()
}

/// The sources that a new one replaces: those with a similar name, or else all that went without a successor.
fn predecessors(
    package: &Package,
    source: &Source,
    old: &[Digest],
    history: &[(Digest, Origin)],
) -> Vec<Digest> {
    let new = &package.needs.sources;
    let gone = |fits: &dyn Fn(String) -> bool| {
        let gone = history.iter().filter(|(hash, _)| old.contains(hash) && !new.contains_key(hash));
        Vec::from_iter(gone.filter(|(_, origin)| fits(stem(&origin.file))).map(|(hash, _)| *hash))
    };
    let similar = gone(&|name| name == stem(&source.url.file_name()));
    let has_no_successor = |name| new.values().all(|other| stem(&other.url.file_name()) != name);
    if similar.is_empty() { gone(&has_no_successor) } else { similar }
}

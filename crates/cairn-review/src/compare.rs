//! Two files or two archives side by side. Files of packages and of sources are shown by the same rules.

use super::Review;
use super::archive::{Archive, Item, Key, escaped};
use cairn_core::text::count;
use cairn_core::{Digest, Result, Store, doing};
use cairn_fetch::program;
use cairn_packed::archive::is_archive;
use std::fs;
use std::path::Path;
use std::process::Command;

/// The largest file that is compared, and the largest content of an archive inside a package or a source.
const MAX_BYTES: u64 = 64 << 20;
/// Archives inside archives are opened to this depth.
const MAX_DEPTH: usize = 2;
/// The longest diff of the text inside a binary file that is printed, in bytes.
const MAX_STRINGS_DIFF: usize = 4096;
/// Shorter runs of printable bytes occur by chance.
const MIN_STRING: usize = 8;
/// A file with this many control characters is still shown, however short it is.
const STRAY_BYTES: usize = 16;

/// Shows a new or changed file that lies inside `depth` archives.
pub fn files(out: &Review<'_>, path: &str, old: Option<&[u8]>, new: &[u8], depth: usize) -> Result<()> {
    // A payload can hide in an archive among the test data. The limit stops an archive that contains itself.
    if depth < MAX_DEPTH && is_archive(new) && inner_archive(out, path, old, new, depth)? {
        return Ok(());
    }
    let label = || binary_label(path, new.len() as u64, Digest::of(new));
    if is_readable(new) {
        if new.contains(&0) {
            out.line(&label());
        }
        out.text(diff(out, path, old.filter(|old| is_readable(old)), new)?);
        return Ok(());
    }
    out.omit(&label());
    // A shell runs a script whatever follows its last command.
    let text = strings(new);
    if !text.is_empty() {
        let changes = diff(out, &format!("{path} (only its text)"), old.map(strings).as_deref(), &text)?;
        if changes.len() <= MAX_STRINGS_DIFF {
            out.text(changes);
        }
    }
    Ok(())
}

pub fn binary_label(path: &str, bytes: u64, hash: Digest) -> String {
    format!("BINARY {path}, {bytes} bytes, {hash}")
}

/// Text in any encoding has few control characters. In compressed data, one byte in ten is one.
fn is_readable(bytes: &[u8]) -> bool {
    let controls = bytes.iter().filter(|byte| byte.is_ascii_control() && !byte.is_ascii_whitespace()).count();
    controls <= STRAY_BYTES.max(bytes.len() / 20)
}

/// The runs of printable bytes, one on a line.
fn strings(bytes: &[u8]) -> Vec<u8> {
    let runs = bytes.split(|byte| !matches!(byte, b' '..=b'~' | b'\t')).filter(|run| run.len() >= MIN_STRING);
    runs.flat_map(|run| [run, b"\n"]).collect::<Vec<_>>().concat()
}

fn diff(out: &Review<'_>, path: &str, old: Option<&[u8]>, new: &[u8]) -> Result<Vec<u8>> {
    let Some(old) = old else {
        let mut text = format!("+++ b/{path} (whole)\n").into_bytes();
        for line in new.split_inclusive(|byte| *byte == b'\n') {
            text.push(b'+');
            text.extend(line.strip_suffix(b"\n").unwrap_or(line));
            text.push(b'\n');
        }
        return Ok(text);
    };
    unified(out.store, path, old, new)
}

pub fn unified(store: &Store, path: &str, old: &[u8], new: &[u8]) -> Result<Vec<u8>> {
    on_disk(store, [old, new], |files| {
        let mut diff = Command::new("diff");
        // Without -a, one zero byte would reduce the whole change to "Binary files differ".
        diff.args(["-au", "--label", &format!("a/{path}"), "--label", &format!("b/{path}")]);
        Ok(program::differences(diff.args(files))?.unwrap_or_default())
    })
}

fn on_disk<T>(
    store: &Store,
    [old, new]: [&[u8]; 2],
    work: impl FnOnce([&Path; 2]) -> Result<T>,
) -> Result<T> {
    let directory = store.tmp_dir().map_err(doing("make a directory"))?;
    let [a, b] = ["a", "b"].map(|side| directory.path().join(side));
    fs::write(&a, old).and_then(|()| fs::write(&b, new)).map_err(doing("write to the store"))?;
    work([&a, &b])
}

/// Returns false if the archive is damaged, as test data often is, or too large.
fn inner_archive(out: &Review<'_>, path: &str, old: Option<&[u8]>, new: &[u8], depth: usize) -> Result<bool> {
    on_disk(out.store, [old.unwrap_or_default(), new], |[old_file, new_file]| {
        let Ok(archive) = Archive::read(new_file) else { return Ok(false) };
        if archive.items.values().map(|item| item.bytes).sum::<u64>() > MAX_BYTES {
            return Ok(false);
        }
        let before =
            if old.is_some() { Archive::read(old_file).unwrap_or_default() } else { Archive::default() };
        out.line(&format!("{}, an archive:", binary_label(path, new.len() as u64, Digest::of(new))));
        archives(out, &format!("{path}!"), &before, &archive, depth)?;
        Ok(true)
    })
}

/// Shows every entry that differs. `prefix` is printed before each path.
pub fn archives(out: &Review<'_>, prefix: &str, old: &Archive, new: &Archive, depth: usize) -> Result<()> {
    let differs = |(key, item): &(&Key, &Item)| {
        old.items
            .get(*key)
            .is_none_or(|was| (&was.attributes, was.content) != (&item.attributes, item.content))
    };
    let changed: Vec<(&Key, &Item)> = new.items.iter().filter(differs).collect();
    let removed: Vec<&Key> = old.items.keys().filter(|key| !new.items.contains_key(*key)).collect();
    let total = count(new.items.len(), "file");
    out.line(&format!("{total}, {} new or changed, {} removed", changed.len(), removed.len()));
    if new.has_framing {
        out.line("The archive's timestamps, owners, order, extended headers and padding are not shown.");
    }
    if old.top != new.top {
        out.line(&format!("paths are relative to ./{}", escaped(&new.top)));
    }
    removed.iter().for_each(|key| out.line(&format!("removed {prefix}{}", name(key))));

    let directory = out.store.tmp_dir().map_err(doing("make a directory"))?;
    let comparable = |item: &Item| if item.bytes <= MAX_BYTES { item.content } else { None };
    for side in [old, new] {
        let wanted = changed.iter().filter_map(|(key, _)| comparable(side.items.get(*key)?)).collect();
        side.extract(&wanted, directory.path()).map_err(doing("read a source"))?;
    }
    let read = |hash: Digest| fs::read(directory.path().join(hash.hex())).map_err(doing("read a source"));
    for (key, item) in changed {
        let (path, was) = (format!("{prefix}{}", name(key)), old.items.get(key));
        match was {
            None => out.line(&format!("new {path}: {}", item.attributes)),
            Some(was) if was.attributes == item.attributes => {}
            Some(was) => out.line(&format!("{path}: {} (before: {})", item.attributes, was.attributes)),
        }
        match item.content {
            None => {}
            Some(_) if was.is_some_and(|was| was.content == item.content) => {}
            Some(hash) if item.bytes > MAX_BYTES => {
                out.omit(&format!("{path}, {} bytes, {hash}", item.bytes))
            }
            Some(hash) => {
                let before = was.and_then(comparable).map(read).transpose()?;
                files(out, &path, before.as_deref(), &read(hash)?, depth + 1)?;
            }
        }
    }
    Ok(())
}

/// An archive can have one name twice. The last entry wins when it is unpacked, so each is shown.
pub fn name((path, earlier): &Key) -> String {
    let path = if path.is_empty() { ".".to_owned() } else { escaped(path) };
    if *earlier == 0 { path } else { format!("{path} (entry {} of that name)", earlier + 1) }
}

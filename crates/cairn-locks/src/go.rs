//! `go.sum` or `go.work`, as a module proxy in a directory: `MODULE/@v/VERSION.mod`, `.zip` and `.info`.
//!
//! Go's hashes cover the files in an archive, and proxies pack them differently. So each archive is written again.

mod proxies;

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use crate::lock::Hash;
use cairn_core::digest::{self, Digest};
use cairn_core::store::Store;
use flate2::read::DeflateDecoder;
use rawzip::{CompressionMethod, RECOMMENDED_BUFFER_SIZE, ZipArchive};

use super::zip::{FILE, Zip};
use super::{Attempt, Downloader, LockFile, Mount};
use proxies::Proxies;

/// A line of go.sum, without its hash.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Part<'a> {
    module: &'a str,
    version: &'a str,
    /// `mod` or `zip`.
    extension: &'a str,
}

impl Part<'_> {
    /// Its place in a proxy, where a capital letter is written as `!` and the small one.
    fn path(&self) -> String {
        let mut path = String::new();
        for c in format!("{}/@v/{}.{}", self.module, self.version, self.extension).chars() {
            if c.is_ascii_uppercase() {
                path.push('!');
            }
            path.extend(c.to_lowercase());
        }
        path
    }
}

/// The files that are read with the one at `path`.
pub(super) fn companions(path: &str, text: &str) -> Vec<String> {
    if path.ends_with("go.sum") {
        return vec!["go.mod".to_owned()];
    }
    let used = directives(text).into_iter().filter(|words| words[0] == "use");
    let files =
        used.flat_map(|words| ["go.mod", "go.sum"].map(|file| format!("{}/{file}", words[1..].join(" "))));
    files.chain(["go.work.sum".to_owned()]).collect()
}

pub(super) fn add(lock: &LockFile<'_>, mut downloader: Downloader<'_>, mount: &mut Mount<'_>) -> Attempt<()> {
    let companions = lock.companions.iter().map(|(path, text)| (path.as_str(), text));
    let mut sums = BTreeMap::new();
    for (path, text) in companions.chain([(lock.path, &lock.text)]).filter(|(path, _)| path.ends_with(".sum"))
    {
        read_sums(text, &mut sums).map_err(|why| format!("{path}: {why}"))?;
    }
    let is_single_module = lock.path.ends_with(".sum");
    if is_single_module && let Some(named) = lock.companion("go.mod").and_then(all_required) {
        sums.retain(|part, _| part.extension == "mod" || named.contains(&(part.module, part.version)));
    }
    let (proxies, store) = (Proxies::of_user(&mut downloader.logins), downloader.context.store);
    let (sums, scratch) = (Vec::from_iter(sums), store.tmp_dir()?);
    let files = downloader.each(&sums, |(part, hash)| {
        downloader.checked(&proxies.wanted(part, scratch.path()), hash, |file| {
            let (listing, path) = if part.extension == "zip" {
                repack(store, file, scratch.path())?
            } else {
                let content = digest::read(file)?;
                (format!("{}  go.mod\n", content.hex()), store.source_path(&content))
            };
            let found = Hash::Sha256(Digest::of(listing.as_bytes()));
            Ok(if found == *hash { Some(path) } else { None })
        })
    })?;
    for ((part, _), file) in sums.iter().zip(files) {
        mount.add_file(&part.path(), File::open(file)?)?;
        mount.add_text(
            &Part { extension: "info", ..*part }.path(),
            &format!(r#"{{"Version":"{}"}}"#, part.version),
        )?;
    }
    Ok(())
}

fn read_sums<'a>(text: &'a str, sums: &mut BTreeMap<Part<'a>, Hash>) -> Result<(), String> {
    let is_name = |name: &str| {
        !matches!(name, "" | "." | "..")
            && name.chars().all(|c| c.is_ascii_alphanumeric() || "-._~+".contains(c))
    };
    for (line, number) in text.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty()) {
        let invalid = || format!("line {number} is not MODULE VERSION h1:HASH");
        let [module, version, hash] = line.split_whitespace().collect::<Vec<_>>()[..] else {
            return Err(invalid());
        };
        let (version, extension) = version.strip_suffix("/go.mod").map_or((version, "zip"), |it| (it, "mod"));
        let hash = hash.strip_prefix("h1:").and_then(|hash| Hash::from_integrity(&format!("sha256-{hash}")));
        let hash = hash.ok_or_else(invalid)?;
        // Both become parts of a path.
        if !module.split('/').chain([version]).all(is_name) {
            return Err(invalid());
        }
        if sums.insert(Part { module, version, extension }, hash.clone()).is_some_and(|other| other != hash) {
            return Err(format!("{module} {version} has two different hashes"));
        }
    }
    Ok(())
}

/// Since Go 1.17, go.mod names every module that a build needs. go.sum also has those for the tests of dependencies.
fn all_required(manifest: &str) -> Option<BTreeSet<(&str, &str)>> {
    let directives = directives(manifest);
    let go = directives.iter().find(|words| words[0] == "go")?.get(1)?;
    let minor: u32 = go.split(|c: char| !c.is_ascii_digit()).nth(1)?.parse().ok()?;
    if minor < 17 {
        return None;
    }
    let pairs = directives.iter().filter(|words| matches!(words[0], "require" | "replace"));
    Some(pairs.filter_map(|words| words.last_chunk()).map(|[path, at]| (*path, *at)).collect())
}

/// The words of each directive in go.mod or go.work. Those in a block get its keyword.
fn directives(text: &str) -> Vec<Vec<&str>> {
    let (mut directives, mut block) = (Vec::new(), None);
    for line in text.lines().map(|line| line.split("//").next().unwrap_or(line).trim()) {
        if line.ends_with(['(', ')']) {
            block = line.strip_suffix('(').map(str::trim);
        } else if !line.is_empty() {
            let words = line.split_whitespace().map(|word| word.trim_matches(['"', '`']));
            directives.push(block.into_iter().chain(words).collect());
        }
    }
    directives
}

/// Writes an archive again, in the order of its names. Also returns the listing that Go hashes.
fn repack(store: &Store, file: File, directory: &Path) -> Attempt<(String, PathBuf)> {
    let mut buffer = vec![0; RECOMMENDED_BUFFER_SIZE];
    let archive = ZipArchive::from_file(file, &mut buffer)?;
    let (mut entries, mut sorted) = (archive.entries(&mut buffer), BTreeMap::new());
    while let Some(entry) = entries.next_entry()? {
        let name = String::from_utf8(entry.file_path().as_ref().to_vec())?;
        // With a line feed, one name could pass for several lines of the listing.
        if name.contains('\n') {
            return Err("it has a file with a line feed in its name".into());
        }
        sorted.insert(name, (entry.wayfinder(), entry.compression_method()));
    }
    let (mut zip, mut listing) = (Zip::new(store)?, String::new());
    for (name, (position, method)) in sorted {
        let packed = archive.get_entry(position)?.reader();
        let content: Box<dyn Read> = if method == CompressionMethod::DEFLATE {
            Box::new(DeflateDecoder::new(packed))
        } else {
            Box::new(packed)
        };
        listing += &format!("{}  {name}\n", zip.add(&name, FILE, content)?.hex());
    }
    Ok((listing, zip.finish(directory)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_of_go_sum_cannot_lead_out_of_the_proxy() {
        let hash = format!("h1:{}=", "A".repeat(43));
        let (text, mut sums) = (format!("\r\nm.example/A v1.0.0-RC/go.mod {hash}\r\n"), BTreeMap::new());
        read_sums(&text, &mut sums).expect("a valid line");
        assert_eq!(sums.keys().map(Part::path).collect::<Vec<_>>(), ["m.example/!a/@v/v1.0.0-!r!c.mod"]);
        for start in ["../a v1", "/a v1", "a v1/../b", "a?b v1", "a"] {
            assert!(read_sums(&format!("{start} {hash}"), &mut BTreeMap::new()).is_err(), "{start}");
        }
    }

    #[test]
    fn only_a_complete_go_mod_limits_the_downloads() {
        let manifest = "go 1.21rc1\nrequire(\n\t\"a\" v1 // indirect\n)\nreplace a v1 => b v2\nexclude c v3";
        assert_eq!(all_required(manifest), Some([("a", "v1"), ("b", "v2")].into()));
        assert_eq!(all_required(&manifest.replace("21rc1", "16")), None);
    }
}

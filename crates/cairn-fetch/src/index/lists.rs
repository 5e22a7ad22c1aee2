//! Debian's indexes, downloaded into a directory of ours.
//!
//! apt does all of it, with its keys and proxies. The machine's configuration and lists stay as they are.

use super::suites::{self, Suite};
use super::{Query, field};
use crate::apt;
use crate::limits::{MAX_BYTES, watch};
use cairn_core::date;
use cairn_core::report::Report;
use cairn_core::text::lossy;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::UNIX_EPOCH;
use std::{fs, io};

/// One downloaded index.
pub(super) struct List {
    pub file: PathBuf,
    pub is_binary: bool,
    pub date: u64,
    suite: String,
    has_expired: bool,
}

/// Downloads what has changed. Returns the indexes, and the suites that are not up to date.
pub(super) fn refresh(
    directory: &Path,
    query: &Query,
    report: &dyn Report,
) -> io::Result<(Vec<List>, BTreeSet<String>)> {
    let mut suites = suites::wanted(&query.releases)?;
    report.note("Refreshing Debian's indexes");
    let (mut lists, mut errors) = update(directory, &suites, query)?;
    let lacks = |lists: &[List], name: &str| !lists.iter().any(|list| list.suite == name && !list.is_binary);
    let is_absent = |error: &String| {
        ["404", "File not found", "Failed to stat"].iter().any(|start| error.starts_with(start))
    };
    let mut renamed = Vec::new();
    for suite in suites.iter_mut().filter(|suite| errors.get(&suite.name).is_some_and(is_absent)) {
        if let Some(alias) = suite.alias.filter(|_| lacks(&lists, &suite.name)) {
            alias.clone_into(&mut suite.name);
            renamed.push(suite.clone());
        }
    }
    if !renamed.is_empty() {
        let (more_lists, more_errors) = update(directory, &renamed, query)?;
        lists.extend(more_lists);
        errors.extend(more_errors);
    }
    if lists.iter().all(|list| list.is_binary) {
        return Err(io::Error::other(
            errors.into_values().next().unwrap_or_else(|| "its archives have none".to_owned()),
        ));
    }
    let (mut outdated, mut absent) = (BTreeSet::new(), Vec::new());
    for Suite { name, is_configured, .. } in &suites {
        let expired = lists.iter().find(|list| list.suite == *name && list.has_expired);
        let problem = match (errors.get(name), expired) {
            (Some(error), _) if is_absent(error) && !is_configured && lacks(&lists, name) => {
                absent.push(name.as_str());
                continue;
            }
            (Some(error), _) => format!("could not be refreshed: {error}"),
            (None, Some(list)) => {
                format!("has expired: your mirror's copy is from {}", &date::hour_stamp(list.date)[..8])
            }
            (None, None) => continue,
        };
        report.note(&format!("The index of {name} {problem}"));
        outdated.insert(name.clone());
    }
    if !absent.is_empty() {
        report.note(&format!("apt's archives do not have {}", absent.join(", ")));
    }
    Ok((lists, outdated))
}

/// One `apt-get update`. Returns the indexes, and apt's errors by suite.
fn update(
    directory: &Path,
    suites: &[Suite],
    query: &Query,
) -> io::Result<(Vec<List>, BTreeMap<String, String>)> {
    for name in ["suites", "lists/partial", "cache/archives/partial"] {
        fs::create_dir_all(directory.join(name))?;
    }
    let stanzas: String = suites.iter().map(|suite| suite.stanza(!query.binaries.is_empty())).collect();
    fs::write(directory.join("suites/debian.sources"), stanzas)?;
    // The machine's hooks are for its own lists.
    fs::write(directory.join("apt.conf"), "#clear APT::Update;\n")?;
    let at = |option: &str, name: &str| format!("{option}={}", directory.join(name).display());
    let places = [
        at("-c", "apt.conf"),
        at("-oDir::Etc::sourceparts", "suites"),
        at("-oDir::State::lists", "lists"),
        at("-oDir::Cache", "cache"),
    ];
    let mut options = vec![
        "-oDir::Etc::sourcelist=/dev/null",
        "-oDir::State::status=/dev/null",
        "-oAPT::Get::List-Cleanup=false",
        "-oAcquire::GzipIndexes=true",
        "-oquiet=1",
    ];
    options.extend(places.iter().map(String::as_str));
    // A suite that fails must not hide the others, so the exit status says nothing.
    let mut update = Command::new("apt-get");
    update.args(&options).args(["-opkgCacheFile::Generate=false", "update"]).env("LC_ALL", "C");
    let mut output = watch(&mut update, MAX_BYTES, &mut || {})?;
    if output.status.code().is_none() {
        output.stderr.splice(..0, *b"E: ");
    }
    let mut errors = errors(&lossy(&output.stdout));
    // An expired or altered Release file is reported only here.
    for error in lossy(&output.stderr).lines().filter_map(|line| line.strip_prefix("E: ")) {
        let is_meant = |suite: &&Suite| {
            error.split([' ', '/']).any(|word| word == suite.name) || output.stdout.is_empty()
        };
        for suite in suites.iter().filter(is_meant) {
            errors.entry(suite.name.clone()).or_insert_with(|| error.to_owned());
        }
    }
    // Only the names are wanted, and apt would first parse every list that it finds.
    let no_lists = at("-oDir::State::lists", "suites");
    options.push(&no_lists);
    options.extend(["indextargets", "--no-release-info", "--format", "$(RELEASE)\t$(METAKEY)\t$(FILENAME)"]);
    // Without a network, the machine's own lists are better than none.
    let directories = [directory.join("lists"), apt::path("Dir::State::lists/d")?];
    let find = |target: &str| directories.iter().find_map(|directory| list(directory, target));
    Ok((apt::apt(&options)?.lines().filter_map(find).collect(), errors))
}

/// ```text
/// Err:3 http://deb.example/debian sid/main Sources
///   404  Not Found [IP: 192.0.2.1 80]
/// ```
fn errors(output: &str) -> BTreeMap<String, String> {
    let error = |(line, reason): (&str, &str)| {
        let suite = line.strip_prefix("Err:")?.split(' ').nth(2)?;
        let suite = if suite.ends_with('/') { suite } else { suite.split('/').next()? };
        Some((suite.to_owned(), reason.split(" [IP: ").next()?.trim().to_owned()))
    };
    output.lines().zip(output.lines().skip(1)).filter_map(error).collect()
}

/// The index that a line of `apt-get indextargets` describes, if `directory` has it and it is Debian's.
fn list(directory: &Path, target: &str) -> Option<List> {
    let mut fields = target.split('\t');
    let (suite, key) = (fields.next()?, fields.next()?.replace('/', "_"));
    let (prefix, _) = fields.next()?.rsplit('/').next()?.rsplit_once(&key)?;
    let existing = |name: &str| Some(directory.join(format!("{prefix}{name}"))).filter(|file| file.is_file());
    let file = ["", ".lz4", ".zst", ".gz", ".xz", ".bz2"]
        .iter()
        .find_map(|ending| existing(&format!("{key}{ending}")))?;
    let release = fs::read_to_string(existing("InRelease").or_else(|| existing("Release"))?).ok()?;
    let now = UNIX_EPOCH.elapsed().ok()?.as_secs();
    let time = |name| field(&release, name).and_then(date::parse_release).unwrap_or(now);
    field(&release, "Origin")?.starts_with("Debian").then(|| List {
        file,
        is_binary: key.ends_with("Packages"),
        date: time("Date"),
        suite: suite.to_owned(),
        has_expired: time("Valid-Until") < now,
    })
}

//! Brings a store of an earlier release up to date, once. No other code knows what such a store looks like.
//!
//! Images, sources, records and logs all stay. So do the steps of unfinished builds, except those of cairn 0.1.0.
//! Every part can be repeated, so a process that is killed here leaves the rest to the next one.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use super::identity::Identity;
use super::{Error, Lock, Result, at, lock, step, tree};
use super::{list, remove, write_through};
use crate::disk::file_name;
use crate::json::Value;

/// What the file `version` says. Stores without that file are older.
const VERSION: u32 = 1;

pub(super) fn upgrade(home: &Path) -> Result<()> {
    if is_current(home)? {
        return Ok(());
    }
    match migrate(home) {
        // `gc` must work on a full disk. The next command tries again.
        Err(Error::Io { source, .. }) if source.kind() == ErrorKind::StorageFull => Ok(()),
        result => result,
    }
}

fn is_current(home: &Path) -> Result<bool> {
    match fs::read_to_string(home.join("version")).unwrap_or_default().trim().parse::<u32>() {
        Ok(version) if version > VERSION => Err(Error::Newer { path: home.to_owned() }),
        found => Ok(found == Ok(VERSION)),
    }
}

fn migrate(home: &Path) -> Result<()> {
    let _turn = lock::acquire(&home.join("locks/upgrade"), Lock::Exclusive)?;
    if is_current(home)? {
        return Ok(());
    }
    // Whoever is in the store now is an earlier release, which would not see our claims, nor we its.
    let _alone = lock::alone(&home.join("locks/store"))?.ok_or(Error::Older { path: home.to_owned() })?;
    // Scratch space had no owner. What `reproduce` left there is for a person to read.
    let is_scratch =
        |path: &PathBuf| !file_name(path).starts_with("reproduce-") && !file_name(path).starts_with("mode-");
    list(&home.join("tmp"))?.into_iter().filter(is_scratch).try_for_each(|path| remove(&path))?;
    drop_trees_without_sums(home)?;
    list(&home.join("logs"))?.iter().try_for_each(|package| move_logs(package))?;
    let identity = Identity::of(home);
    list(&home.join("steps"))?.iter().try_for_each(|record| rewrite_record(home, record, identity))?;
    fs::write(home.join("version"), format!("{VERSION}\n")).map_err(at("write", home))
}

/// cairn 0.1.0 kept no sums and let every local user into its trees, so nothing shows that they are whole.
fn drop_trees_without_sums(home: &Path) -> Result<()> {
    for path in list(&home.join("trees"))? {
        if !home.join("sums").join(file_name(&path).trim_end_matches(tree::OWNERS)).exists() {
            remove(&path)?;
        }
    }
    Ok(())
}

/// Logs were kept by name alone. They become those of the oldest build of that name.
fn move_logs(package: &Path) -> Result<()> {
    if !package.join("index").is_file() {
        return Ok(());
    }
    let build = package.join("0");
    fs::create_dir_all(&build).map_err(at("make", &build))?;
    // The index sorts last, and so moves last.
    for file in list(package)?.iter().filter(|path| path.is_file()) {
        fs::rename(file, build.join(file_name(file))).map_err(at("move", file))?;
    }
    Ok(())
}

/// Says in a build record what earlier releases left open.
fn rewrite_record(home: &Path, path: &Path, identity: Identity) -> Result<()> {
    let Some(old) = step::peek(path).and_then(|record| Value::parse(&record).ok()) else { return Ok(()) };
    let (Some(_), Some(members)) = (old.get("cairnBuildRecord"), old.as_object()) else { return Ok(()) };
    let finished = old.number("finished").and_then(|time| u64::try_from(time).ok());
    let mut members = members.to_vec();
    for (key, value) in &mut members {
        match (key.as_str(), value) {
            // There was one word for all that was built elsewhere.
            ("origin", Value::String(origin)) if origin == "imported" => {
                *origin = if old.text("engine") == Some("remote") { "remote" } else { "pulled-unvouched" }
                    .to_owned();
            }
            // A record did not name its store. One that is older than the store came with a copy, and an emulated
            // build may have used any twins.
            ("host", Value::Object(facts))
                if finished > Some(identity.created.as_secs())
                    && facts.iter().all(|(fact, _)| fact != "provenance" && fact != "emulator") =>
            {
                facts.push(("provenance".to_owned(), identity.id.hex().into()));
            }
            _ => {}
        }
    }
    let new = Value::Object(members);
    if new == old {
        return Ok(());
    }
    write_through(
        &home.join("tmp/upgraded-record"),
        path,
        &step::seal(format!("{}\n", new.compact()).as_bytes()),
    )
}

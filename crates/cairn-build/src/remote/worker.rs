//! `cairn worker NAME CPUS DEFINITION`: builds one package out of the directory it is in, for `cairn build --remote`.
//!
//! ```text
//! packages/GROUP/NAME/    its definition; of what it needs only the names
//! rest                    its links and empty directories
//! needs                   records of the images that it needs
//! blobs/sha256/HEX        the blobs of those
//! sources/HEX             its source archives
//! out/record              what this makes, and the image's new blobs beside it
//! ```

use crate::record::BuildRecord;
use crate::sources::{SourceError, Sources};
use crate::{Engine, Options};
use cairn_core::digest::{self, Digest};
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::graph::definition_digest;
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::plan::SourceUrl;
use cairn_core::store::Store;
use cairn_core::tree::{Name, Tree};
use std::collections::BTreeMap;
use std::fs::{self};
use std::io;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::sync::Arc;

pub const PACKAGES: &str = "packages";
pub const REST: &str = "rest";
pub const NEEDS: &str = "needs";
pub const SOURCES: &str = "sources";
pub const OUT: &str = "out";
pub const RECORD: &str = "record";
/// Servers give damaged files without a word. Whoever reads this must not ask the same server again.
pub const DAMAGED: &str = "the server gave other files than it got";

/// The arguments of `cairn worker`.
pub struct Job<'a> {
    pub name: &'a str,
    /// 0 means all that the machine has.
    pub cpus: u32,
    pub definition: &'a str,
}

pub fn run(args: &Job<'_>) -> Result<()> {
    let here = std::env::current_dir().map_err(doing("find this directory"))?;
    let work = place(&here)?;
    let built = build(args, &here, &work);
    // Servers look for outputs only, but not all of them clean up soon.
    let _ = cairn_core::store::remove_all(&work);
    built
}

fn build(args: &Job<'_>, here: &Path, work: &Path) -> Result<()> {
    let name: Name =
        args.name.parse().map_err(|_| Failure::usage(format!("{} is not a package", args.name)))?;
    let packages = work.join(PACKAGES);
    // What the server laid out may be a view that nobody can write to.
    copy(&here.join(PACKAGES), &packages).map_err(doing("copy the definition"))?;
    rest(&here.join(REST), &packages.join(name.as_str())).map_err(doing("copy the definition"))?;
    let store = Arc::new(Store::open(&work.join("store")).map_err(doing("make a store"))?);
    let tree = Tree::load(&packages).map_err(doing("read the definition"))?;
    let mut engine = Engine::new(store.clone(), Arc::new(tree), Options::default());
    engine.options.circumstances.cpus = args.cpus.max(1);
    engine.options.idle_cpus = args.cpus == 0;
    engine.sources = Arc::new(Directory(here.join(SOURCES)));
    let needs = fs::read_to_string(here.join(NEEDS)).map_err(doing("read what is needed"))?;
    let mut images = BTreeMap::new();
    for line in needs.lines() {
        let record = BuildRecord::decode(line.as_bytes()).ok_or_else(|| Failure::failed(DAMAGED))?;
        layout::import(&store, here, &record.image).map_err(|e| Failure::failed(DAMAGED).because(&e))?;
        images.insert(record.name.clone(), record.image);
        engine.imported.insert(record.name.clone(), record);
    }
    let package = engine.tree.packages.get(&name).ok_or_else(|| Failure::failed(DAMAGED))?;
    if definition_digest(package, &images).to_string() != args.definition {
        return Err(Failure::failed(DAMAGED));
    }
    let built = engine.build(std::slice::from_ref(&name))?;
    let record = &built.iter().find(|built| built.record.name == name).expect("it was asked for").record;
    let out = here.join(OUT);
    let blobs = out.join("blobs/sha256");
    let failed = || doing::<io::Error>(format!("write {}", out.display()));
    fs::create_dir_all(&blobs).map_err(failed())?;
    for blob in [record.image, record.config].iter().chain(&record.layers) {
        // Whoever asked has the others.
        if !here.join("blobs/sha256").join(blob.hex()).exists() {
            fs::copy(store.blob_path(blob), blobs.join(blob.hex())).map_err(failed())?;
        }
    }
    fs::write(out.join(RECORD), record.encode()).map_err(failed())?;
    Ok(())
}

/// A directory on a disk that builds can be made on. Some servers lay the inputs out in a view that keeps no
/// attributes; the machine may have another disk, or memory.
fn place(here: &Path) -> Result<PathBuf> {
    let mut failure = Failure::failed("this machine cannot build: none of its file systems is suitable");
    for directory in [here, Path::new("/var/tmp"), Path::new("/tmp"), Path::new("/dev/shm")] {
        let own = directory.join(format!("cairn-{}", std::process::id()));
        if fs::create_dir_all(&own).is_err() {
            continue;
        }
        let lacking =
            cairn_sandbox::probe(&own).into_iter().find(|check| check.name == "sandbox" && !check.ok);
        let Some(check) = lacking else { return Ok(own) };
        let _ = fs::remove_dir_all(&own);
        failure = failure.cause(format!("{}: {}", directory.display(), check.found));
        if let Some(fix) = check.fix {
            failure = failure.hint(fix);
        }
    }
    Err(failure)
}

/// Links and empty directories.
fn rest(list: &Path, package: &Path) -> io::Result<()> {
    let list = Value::parse(&fs::read(list)?).map_err(io::Error::other)?;
    for entry in list.as_array().unwrap_or_default() {
        let words: Vec<&str> =
            entry.as_array().unwrap_or_default().iter().filter_map(Value::as_str).collect();
        let Some(path) = words.first().map(|path| package.join(path)) else { continue };
        fs::create_dir_all(path.parent().unwrap_or(package))?;
        match words.get(1) {
            Some(target) => symlink(target, path)?,
            None => fs::create_dir_all(path)?,
        }
    }
    Ok(())
}

/// Archives by their hashes.
struct Directory(PathBuf);

impl Sources for Directory {
    fn fetch(
        &self,
        source: &SourceUrl,
        checksum: &Digest,
        _: &mut dyn FnMut(u64, Option<u64>),
    ) -> Result<PathBuf, SourceError> {
        let path = self.0.join(checksum.hex());
        match digest::file(&path) {
            Ok(got) if got == *checksum => Ok(path),
            Ok(_) => Err(failure(format!("{source}: {DAMAGED}"), true)),
            Err(error) => Err(failure(format!("{source}: {error}"), false)),
        }
    }
}

fn failure(message: String, wrong_hash: bool) -> SourceError {
    SourceError { message, wrong_hash, offline: true }
}

/// A directory with files and directories only.
fn copy(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let to = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy(&entry.path(), &to)?
        } else {
            fs::copy(entry.path(), to).map(drop)?
        }
    }
    Ok(())
}

//! Writing into a directory that others read at the same time.

use cairn_core::digest::{self, Digest};
use cairn_core::json;
use rustix::fs::{FlockOperation, flock};
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::os::unix::fs::{MetadataExt, symlink};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard};
use walkdir::{DirEntry, WalkDir};

/// Why something cannot be published.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("cannot write {path}: {source}", path = path.display())]
    Write { path: PathBuf, source: io::Error },
    #[error("layer {layer}: {source}")]
    Layer { layer: Digest, source: cairn_core::tar::ReadError },
    #[error("cannot read a published file: {0}")]
    Read(io::Error),
    #[error("{0} is damaged or missing, and this store has no good copy")]
    Lost(Digest),
    #[error(transparent)]
    Image(#[from] cairn_core::image::Error),
}

/// The published directory. One process at a time writes to it.
#[derive(Debug)]
pub struct Directory {
    root: PathBuf,
    _lock: File,
    /// Directories whose entries changed since the last [`Directory::sync`].
    changed: Mutex<BTreeSet<PathBuf>>,
}

impl Directory {
    /// The directory at `root`, made if it is not there. Waits for another writer to finish.
    pub fn open(root: &Path) -> Result<Directory, Error> {
        fs::create_dir_all(root).map_err(at(root))?;
        let lock = File::open(root).map_err(at(root))?;
        flock(&lock, FlockOperation::LockExclusive).map_err(|errno| at(root)(errno.into()))?;
        Ok(Directory { root: root.to_owned(), _lock: lock, changed: Mutex::default() })
    }

    pub fn path(&self, path: &str) -> PathBuf {
        self.root.join(path)
    }

    /// A JSON file, unless it is missing or damaged.
    pub fn json(&self, path: &str) -> Option<serde_json::Value> {
        json::from_slice(&fs::read(self.path(path)).ok()?).ok()
    }

    pub fn holds(&self, path: &str, bytes: &[u8]) -> bool {
        fs::read(self.path(path)).is_ok_and(|old| old == bytes)
    }

    /// Makes `path` hold `bytes`. A file that does so already is not touched.
    pub fn put(&self, path: &str, bytes: impl AsRef<[u8]>) -> Result<(), Error> {
        if self.holds(path, bytes.as_ref()) {
            Ok(())
        } else {
            self.write(path, |file| file.write_all(bytes.as_ref()))
        }
    }

    /// Replaces a file. Its content is on the disk before it has its name.
    pub fn write(
        &self,
        path: &str,
        write: impl FnOnce(&mut BufWriter<File>) -> io::Result<()>,
    ) -> Result<(), Error> {
        self.replace(path, |part| {
            let mut file = BufWriter::with_capacity(1 << 20, File::create_new(part)?);
            write(&mut file)?;
            file.into_inner()?.sync_all()
        })
    }

    /// Removes a file, if it is there.
    pub fn remove(&self, path: &str) -> Result<(), Error> {
        let path = self.path(path);
        match fs::remove_file(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => removed.map_err(at(&path)),
        }
    }

    /// Makes `link` another name of `file`, both relative to the directory.
    pub fn link(&self, file: &str, link: &str) -> Result<(), Error> {
        let file = self.path(file);
        if is_same(&file, &self.path(link)).unwrap_or(false) {
            return Ok(());
        }
        // Some file systems have no hard links.
        self.replace(link, |part| fs::hard_link(&file, part))
            .or_else(|_| self.write(link, |out| io::copy(&mut File::open(&file)?, out).map(drop)))
    }

    /// Makes `link` a symbolic link, if the file system has them.
    pub fn symlink(&self, target: &str, link: &str) -> Result<(), Error> {
        let old = fs::read_link(self.path(link)).ok();
        if old.as_deref() == Some(Path::new(target)) {
            return Ok(());
        }
        match self.replace(link, |part| symlink(target, part)) {
            Err(Error::Write { source, .. })
                if old.is_none()
                    && matches!(
                        source.kind(),
                        io::ErrorKind::PermissionDenied | io::ErrorKind::Unsupported
                    ) =>
            {
                Ok(())
            }
            made => made,
        }
    }

    /// Waits until every name written so far is on the disk.
    pub fn sync(&self) -> Result<(), Error> {
        let changed = std::mem::take(&mut *self.changed());
        changed.iter().try_for_each(|dir| File::open(dir).and_then(|dir| dir.sync_all()).map_err(at(dir)))
    }

    /// Removes what interrupted runs left behind, and lists all other files, sorted.
    pub fn sweep(&self) -> Result<BTreeSet<String>, Error> {
        // A hidden directory, such as .git, is not ours.
        let is_foreign = |entry: &DirEntry| {
            let name = entry.file_name().to_string_lossy();
            entry.file_type().is_dir() && (name.starts_with('.') || name == "lost+found")
        };
        let mut files = BTreeSet::new();
        for entry in
            WalkDir::new(&self.root).min_depth(1).into_iter().filter_entry(|entry| !is_foreign(entry))
        {
            let entry = entry.map_err(|error| Error::Read(error.into()))?;
            let path = entry.path().strip_prefix(&self.root).expect("the walk began there").to_string_lossy();
            match entry.file_type().is_dir() {
                true => {}
                false if is_temporary(&path, &entry.file_name().to_string_lossy()) => self.remove(&path)?,
                false => drop(files.insert(path.into_owned())),
            }
        }
        Ok(files)
    }

    fn changed(&self) -> MutexGuard<'_, BTreeSet<PathBuf>> {
        self.changed.lock().expect("no panic while it is held")
    }

    /// Makes a file beside its place and renames it.
    fn replace(&self, path: &str, make: impl FnOnce(&Path) -> io::Result<()>) -> Result<(), Error> {
        let parents = Path::new(path).ancestors().skip(1).map(|dir| self.root.join(dir));
        self.changed().extend(parents);
        let path = self.path(path);
        fs::create_dir_all(path.parent().unwrap_or(&self.root)).map_err(at(&path))?;
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let part = path.with_file_name(format!(".{name}.{}", std::process::id()));
        make(&part).and_then(|()| fs::rename(&part, &path)).map_err(|source| {
            // The next run removes it otherwise.
            let _ = fs::remove_file(&part);
            at(&path)(source)
        })
    }
}

/// `blobs/sha256/HEX`
pub fn blob_path(digest: &Digest) -> String {
    format!("blobs/sha256/{}", digest.hex())
}

/// `sources/HEX`
pub fn source_path(hash: &Digest) -> String {
    format!("sources/{}", hash.hex())
}

/// `.NAME.PID`, where NAME is of a kind that cairn writes.
fn is_temporary(path: &str, name: &str) -> bool {
    let Some((stem, pid)) = name.strip_prefix('.').and_then(|name| name.rsplit_once('.')) else {
        return false;
    };
    let is_ours = ["blobs/", "sources/", "v2/", "extensions/", "trust/", "signatures/", "snapshots/"]
        .iter()
        .any(|top| path.starts_with(top))
        || [
            ".json",
            ".html",
            "style.css",
            ".js",
            "package-names.tsv",
            "oci-layout",
            "Containerfile.txt",
            "evidence.gz",
            "evidence.sha256",
        ]
        .iter()
        .any(|end| stem.ends_with(end));
    is_ours && pid.parse::<u32>().is_ok()
}

/// One file under two names, or two with the same content.
fn is_same(one: &Path, other: &Path) -> io::Result<bool> {
    let identity = |path: &Path| fs::metadata(path).map(|meta| (meta.dev(), meta.ino()));
    let hash = |path: &Path| digest::copy(File::open(path)?, io::sink());
    Ok(identity(one)? == identity(other)? || hash(one)? == hash(other)?)
}

fn at(path: &Path) -> impl FnOnce(io::Error) -> Error + '_ {
    move |source| Error::Write { path: path.to_owned(), source }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_cairns_own_leftovers_are_swept_away() {
        for (dir, name, is_swept) in [
            ("blobs/sha256/", ".ab.12", true),
            ("", ".index.html.12", true),
            ("", ".htaccess.1", false),
            ("v2/", ".index.json.swp", false),
            ("v2/", "tag.12", false),
        ] {
            assert_eq!(is_temporary(dir, name), is_swept, "{dir}{name}");
        }
    }
}

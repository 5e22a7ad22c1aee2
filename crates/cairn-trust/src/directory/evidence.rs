//! Where `trust/`, `signatures/` and `snapshots/` are read from.

use super::{DirectoryError, Result};
use crate::bundle::Bundle;
use crate::envelope::MAX_FILE;
use crate::people::is_file as is_trusted_name;
use cairn_core::digest::Digest;
use cairn_core::tree::Name;
use rustix::fs::{Mode, OFlags};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The files that verdicts are based on. Nothing in them is verified yet. Paths are relative to the tree.
#[derive(Debug, Clone)]
pub enum Evidence {
    Tree(PathBuf),
    Bundle(Arc<Bundle>),
    /// Other evidence, and the remembered signature files that it lacks.
    Completed(Box<Evidence>, Arc<Bundle>),
}

impl Evidence {
    pub fn tree(root: &Path) -> Evidence {
        Evidence::Tree(root.to_owned())
    }

    pub(crate) fn with(&self, lost: Bundle) -> Evidence {
        Evidence::Completed(Box::new(self.clone()), Arc::new(lost))
    }

    /// Those of the signature files that are not in their directories here, under any name.
    pub(crate) fn lacking(&self, mut wanted: Bundle) -> Bundle {
        let hashes = |directory: &String| -> BTreeSet<Digest> {
            let names = self.signature_names(directory).unwrap_or_default();
            let files = names.iter().flat_map(|name| self.read(&format!("{directory}/{name}"), MAX_FILE));
            files.map(|bytes| Digest::of(&bytes)).collect()
        };
        let mut here = BTreeMap::new();
        wanted.files.retain(|path, bytes| {
            let (directory, _) = path.rsplit_once('/').unwrap_or_default();
            !here.entry(directory.to_owned()).or_insert_with_key(hashes).contains(&Digest::of(bytes))
        });
        wanted
    }

    /// A path as messages show it.
    pub fn path(&self, path: &str) -> PathBuf {
        match self {
            Evidence::Tree(root) => root.join(path),
            Evidence::Bundle(_) => path.into(),
            Evidence::Completed(base, _) => base.path(path),
        }
    }

    /// The names in a directory, sorted. A missing directory is empty.
    pub fn names(&self, directory: &str) -> Result<Vec<String>> {
        match self {
            Evidence::Tree(root) => names(&root.join(directory)),
            Evidence::Bundle(bundle) => Ok(bundle.names(directory)),
            Evidence::Completed(base, lost) => {
                let names: BTreeSet<String> =
                    base.names(directory)?.into_iter().chain(lost.names(directory)).collect();
                Ok(names.into_iter().collect())
            }
        }
    }

    /// A file of at most `limit` bytes.
    pub fn read(&self, path: &str, limit: usize) -> Result<Vec<u8>> {
        match self {
            Evidence::Tree(root) => read(&root.join(path), limit),
            Evidence::Completed(base, lost) => {
                lost.files.get(path).cloned().map_or_else(|| base.read(path, limit), Ok)
            }
            Evidence::Bundle(bundle) => match bundle.files.get(path) {
                Some(bytes) if bytes.len() <= limit => Ok(bytes.clone()),
                Some(_) => Err(DirectoryError::TooLong { path: path.into(), limit }),
                None => Err(DirectoryError::Io { path: path.into(), source: io::ErrorKind::NotFound.into() }),
            },
        }
    }

    /// Names without those that editors and file managers leave (`.policy.toml.swp`, `policy.toml~`).
    pub fn trusted_names(&self, directory: &str) -> Result<Vec<String>> {
        Ok(self.names(directory)?.into_iter().filter(|name| is_trusted_name(name)).collect())
    }

    /// `*.sig` in a directory, sorted.
    pub fn signature_names(&self, directory: &str) -> Result<Vec<String>> {
        Ok(self.names(directory)?.into_iter().filter(|name| name.ends_with(".sig")).collect())
    }

    /// The entries of a directory as numbers, ascending. Any other name is refused: some clients would
    /// read it and others would not.
    pub fn numbered(&self, directory: &str) -> Result<Vec<i64>> {
        let mut numbers = Vec::new();
        for name in self.trusted_names(directory)? {
            let number = name.parse::<i64>().ok().filter(|n| *n > 0 && n.to_string() == name);
            let path = self.path(directory).join(&name);
            numbers.push(
                number
                    .ok_or(DirectoryError::BadRoot { path, problem: "must be a whole number".to_owned() })?,
            );
        }
        numbers.sort_unstable();
        Ok(numbers)
    }

    /// The path of every signature file in `signatures/` and `snapshots/`.
    pub fn signature_paths(&self) -> Result<Vec<String>> {
        let mut directories = vec![super::SETS.to_owned(), super::WITHDRAWALS.to_owned()];
        directories.extend(self.numbered("snapshots")?.iter().map(|number| format!("snapshots/{number}")));
        for name in self.signed_packages()? {
            let definitions = self.signed_definitions(&name)?;
            directories
                .extend(definitions.iter().map(|definition| super::signature_directory(&name, definition)));
        }
        let mut paths = Vec::new();
        for directory in directories {
            paths.extend(self.signature_names(&directory)?.iter().map(|name| format!("{directory}/{name}")));
        }
        Ok(paths)
    }

    pub(crate) fn signed_packages(&self) -> Result<Vec<Name>> {
        Ok(self.names("signatures")?.iter().filter_map(|flat| Name::from_flat(flat).ok()).collect())
    }

    pub(super) fn signed_definitions(&self, name: &Name) -> Result<Vec<Digest>> {
        let names = self.names(&format!("signatures/{}", name.flat()))?;
        Ok(names.iter().filter_map(|hex| Digest::from_hex(hex).ok()).collect())
    }
}

/// Names in a directory, sorted; a directory that is not there is empty.
fn names(directory: &Path) -> Result<Vec<String>> {
    let failed = |source| DirectoryError::Io { path: directory.to_owned(), source };
    let listing = match fs::read_dir(directory) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        listing => listing.map_err(failed)?,
    };
    let mut names = Vec::new();
    for entry in listing {
        let name = entry.map_err(failed)?.file_name();
        names.push(name.into_string().map_err(|n| DirectoryError::Name(n.to_string_lossy().into_owned()))?);
    }
    names.sort();
    Ok(names)
}

/// A regular file of at most `limit` bytes, opened once: nobody can swap it between a
/// check and the reading. Symbolic links are not followed out of the tree.
fn read(path: &Path, limit: usize) -> Result<Vec<u8>> {
    let failed = |source| DirectoryError::Io { path: path.to_owned(), source };
    // A link at the end of the path is an error; a pipe must not make the opening wait.
    let flags = OFlags::RDONLY | OFlags::CLOEXEC | OFlags::NOFOLLOW | OFlags::NONBLOCK;
    let file = rustix::fs::open(path, flags, Mode::empty()).map_err(|e| failed(e.into()))?;
    let file = fs::File::from(file);
    let metadata = file.metadata().map_err(failed)?;
    if !metadata.is_file() {
        return Err(failed(io::Error::other("is not a regular file")));
    }
    let mut bytes = Vec::with_capacity(metadata.len().min(limit as u64) as usize);
    file.take(limit as u64 + 1).read_to_end(&mut bytes).map_err(failed)?;
    if bytes.len() > limit {
        return Err(DirectoryError::TooLong { path: path.to_owned(), limit });
    }
    Ok(bytes)
}

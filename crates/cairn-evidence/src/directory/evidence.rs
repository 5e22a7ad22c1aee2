//! Where `trust/`, `signatures/` and `snapshots/` are read from.

use super::{DirectoryError, Result, unreadable};
use crate::{Bundle, MAX_FILE};
use cairn_format::{Digest, Name};
use cairn_rules::inputs;
use cairn_rules::people::is_file as is_trusted_name;
use rustix::fs::{Mode, OFlags};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;

const MAX_TEXT: usize = 16 << 20;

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

    pub fn with(&self, lost: Bundle) -> Evidence {
        Evidence::Completed(Box::new(self.clone()), Arc::new(lost))
    }

    /// Those of the signature files that are not in their directories here, under any name.
    pub fn lacking(&self, mut wanted: Bundle) -> Bundle {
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
                Some(_) => Err(too_long(Path::new(path), limit)),
                None => Err(cannot_read(Path::new(path), io::ErrorKind::NotFound.into())),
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
                number.ok_or_else(|| unreadable(format!("{}: must be a whole number", path.display())))?,
            );
        }
        numbers.sort_unstable();
        Ok(numbers)
    }

    /// The path of every signature file in `signatures/` and `snapshots/`.
    pub fn signature_paths(&self) -> Result<Vec<String>> {
        let mut directories = vec![super::SETS.to_owned(), super::WITHDRAWALS.to_owned()];
        directories.extend(self.numbered("snapshots")?.iter().map(|number| format!("snapshots/{number}")));
        let definitions = self.signed_definitions()?;
        directories.extend(
            definitions.iter().map(|(definition, name)| super::signature_directory(name, definition)),
        );
        let mut paths = Vec::new();
        for directory in directories {
            paths.extend(self.signature_names(&directory)?.iter().map(|name| format!("{directory}/{name}")));
        }
        Ok(paths)
    }

    /// Each definition that has a directory, and the package that it is filed under.
    pub(super) fn signed_definitions(&self) -> Result<Vec<(Digest, Name)>> {
        let mut all = Vec::new();
        for name in self.names("signatures")?.iter().filter_map(|flat| Name::from_flat(flat).ok()) {
            let names = self.names(&format!("signatures/{}", name.flat()))?;
            all.extend(names.iter().filter_map(|hex| Some((Digest::from_hex(hex).ok()?, name.clone()))));
        }
        Ok(all)
    }

    /// The text of a definition, if it is there and has this hash.
    pub fn text(&self, definition: &Digest) -> Option<String> {
        let bytes = self.read(&inputs::path(definition), MAX_TEXT).ok()?;
        String::from_utf8(bytes).ok().filter(|text| Digest::of(text.as_bytes()) == *definition)
    }
}

fn cannot_read(path: &Path, error: io::Error) -> DirectoryError {
    unreadable(format!("cannot read {}: {error}", path.display()))
}

fn too_long(path: &Path, limit: usize) -> DirectoryError {
    unreadable(format!("{} is longer than {limit} bytes", path.display()))
}

/// Names in a directory, sorted; a directory that is not there is empty.
fn names(directory: &Path) -> Result<Vec<String>> {
    let failed = |source| cannot_read(directory, source);
    let listing = match fs::read_dir(directory) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        listing => listing.map_err(failed)?,
    };
    let mut names = Vec::new();
    for entry in listing {
        let name = entry.map_err(failed)?.file_name();
        names.push(
            name.into_string()
                .map_err(|n| unreadable(format!("the name of {} is not UTF-8", n.display())))?,
        );
    }
    names.sort();
    Ok(names)
}

/// A regular file of at most `limit` bytes, opened once: nobody can swap it between a
/// check and the reading. Symbolic links are not followed out of the tree.
fn read(path: &Path, limit: usize) -> Result<Vec<u8>> {
    let failed = |source| cannot_read(path, source);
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
        return Err(too_long(path, limit));
    }
    Ok(bytes)
}

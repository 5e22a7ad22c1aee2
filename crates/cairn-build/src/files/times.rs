//! Whether a file that a step wrote is the one that was there before.
//!
//! BuildKit leaves a file out of a layer if the one below has the same kind, permissions,
//! owner, size and *time*. Not every time is the same for everybody: a checkout, a download
//! and a here-document give a file the time at which they are made. Of such a file is known
//! where it came from ([`Origins`]), which decides as well:
//!
//! ```text
//! new file              old file             BuildKit
//! COPY a                COPY a               leaves it out: one file has one time
//! COPY a                COPY b               hangs on the checkout      -> refused
//! COPY a                of an image, made    writes it
//! COPY --from=image x   COPY --from=image y  compares the content
//! ```

use std::collections::{BTreeMap, HashMap};
use std::io;
use std::sync::Arc;

use cairn_core::digest;
use cairn_core::digest::Digest;
use cairn_core::store::Store;
use cairn_core::text::lossy;

use super::Error;
use crate::steps::Key;
use crate::view::{Inner, Node, View};

/// Files of one tree whose time only the machine of a build knows, by path, and what names
/// the file that each is a copy of.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Origins(BTreeMap<Inner, Digest>);

/// A tree whose files have no time that is the same for everybody.
#[derive(Clone, Debug)]
pub struct Undated {
    pub tree: Digest,
    /// What its files are copies of, as far as that is known. A copy keeps the time of the original.
    pub origins: Origins,
}

impl Undated {
    /// What names the file at `path`.
    pub fn origin(&self, path: &[u8]) -> Digest {
        self.origins
            .get(path)
            .unwrap_or_else(|| Key::new("file of a tree").digest(&self.tree).bytes(path).finish())
    }
}

/// When a file was changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Time {
    /// Seconds and nanoseconds, the same for everybody.
    At((i64, i64)),
    /// As the file that has this name.
    Of(Digest),
    /// A command moved or copied the file from somewhere.
    Unclear,
}

impl Origins {
    /// Notes what the new file at `path` is a copy of, if its time is not known.
    pub fn set(&mut self, path: &[u8], origin: Option<Digest>) {
        match origin {
            Some(origin) => self.0.insert(path.to_vec(), origin),
            None => self.0.remove(path),
        };
    }

    /// What the file at `path` is a copy of.
    pub fn get(&self, path: &[u8]) -> Option<Digest> {
        self.0.get(path).copied()
    }

    /// The key under which the store keeps them for the tree `id`.
    pub fn key(id: &Digest) -> Digest {
        Key::of("origins of a tree", id)
    }

    /// As they are stored: 32 bytes, the path, NUL.
    pub fn encode(&self) -> Vec<u8> {
        let line = |(path, origin): (&Inner, &Digest)| [origin.as_bytes(), path.as_slice(), b"\0"].concat();
        self.0.iter().flat_map(line).collect()
    }

    /// Reads them back.
    pub fn load(store: &Store, id: &Digest) -> Result<Option<Self>, Error> {
        Ok(store.get_step(&Self::key(id))?.and_then(|bytes| Self::decode(&bytes)))
    }

    fn decode(mut bytes: &[u8]) -> Option<Self> {
        let mut origins = BTreeMap::new();
        while let Some((origin, rest)) = bytes.split_first_chunk::<32>() {
            let end = rest.iter().position(|byte| *byte == 0)?;
            origins.insert(rest[..end].to_vec(), Digest::from_bytes(*origin));
            bytes = &rest[end + 1..];
        }
        bytes.is_empty().then_some(Self(origins))
    }
}

/// The files that were there before a step, and what the step wrote.
pub struct Comparison<'a> {
    store: &'a Store,
    /// The trees below, lowest first.
    below: &'a [Digest],
    /// Of a command nothing is known.
    new: Option<&'a Origins>,
    known: HashMap<Digest, Option<Arc<Origins>>>,
}

impl<'a> Comparison<'a> {
    /// Compares with the files of the trees `below` what a command wrote, or a copy with its `origins`.
    pub fn new(store: &'a Store, below: &'a [Digest], origins: Option<&'a Origins>) -> Self {
        Self { store, below, new: origins, known: HashMap::new() }
    }

    /// Whether BuildKit takes `two`, of the view `below`, for `one`, of the view `above`. Both have
    /// the same kind, permissions, owner and size, and are no directories.
    pub fn is_same(&mut self, above: &View, one: &Node, below: &View, two: &Node) -> Result<bool, Error> {
        let path = || lossy(&one.path);
        let time = above.mtime(one);
        let new = match self.new.map(|origins| origins.get(&one.path)) {
            Some(Some(origin)) => Time::Of(origin),
            Some(None) => Time::At(time),
            None if time != below.mtime(two) => return Ok(false),
            // What a command touches without changing it keeps its time.
            None => self.of(below, 0, two)?,
        };
        let old = if self.new.is_some() { self.of(below, 0, two)? } else { new };
        match (new, old) {
            (Time::Of(new), Time::Of(old)) if new != old => Err(Error::Undecided(path())),
            (Time::Unclear, _) | (_, Time::Unclear) if self.new.is_some() => Err(Error::Undecided(path())),
            (Time::At(new), Time::At(old)) if new != old => Ok(false),
            (Time::At(_), Time::Of(_)) | (Time::Of(_), Time::At(_)) => Ok(false),
            _ if equal(above, one, below, two)? => Ok(true),
            (Time::At((_, 0)), _) => Ok(false),
            _ => Err(Error::Lost(path())),
        }
    }

    /// When `node` was changed, of the view `below` without the `above` topmost trees.
    fn of(&mut self, below: &View, above: usize, node: &Node) -> Result<Time, Error> {
        let above = above + node.tree() + 1;
        let id = self.below[self.below.len() - above];
        let time = Time::At(below.mtime(node));
        if let Some(origins) = self.origins(&id)? {
            return Ok(origins.get(&node.path).map_or(time, Time::Of));
        }
        // All files of an image are as old as 1970. What else has no time of its own, a command left as it was.
        if time != Time::At(below.date) || self.store.has_blob(&id) {
            return Ok(time);
        }
        let lower = below.without(node.tree() + 1);
        match lower.lookup(&node.path, false)?.filter(|old| old.path == node.path && !old.meta.is_dir()) {
            Some(old) => self.of(&lower, above, &old),
            None => Ok(Time::Unclear),
        }
    }

    fn origins(&mut self, id: &Digest) -> Result<Option<Arc<Origins>>, Error> {
        if let Some(known) = self.known.get(id) {
            return Ok(known.clone());
        }
        let origins = Origins::load(self.store, id)?.map(Arc::new);
        self.known.insert(*id, origins.clone());
        Ok(origins)
    }
}

/// Whether two files or links of one size have the same content.
fn equal(a: &View, one: &Node, b: &View, two: &Node) -> io::Result<bool> {
    if one.meta.is_symlink() {
        return Ok(a.read_link(one)? == b.read_link(two)?);
    }
    if !one.meta.is_file() {
        return Ok(true);
    }
    Ok(digest::read(a.open(one)?)? == digest::read(b.open(two)?)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn origins_come_back_whole_or_not_at_all() {
        let mut origins = Origins::default();
        for path in [&b"a"[..], b"b/c\nd", b"gone"] {
            origins.set(path, Some(Digest::of(path)));
        }
        origins.set(b"gone", None);
        let bytes = origins.encode();
        assert_eq!(Origins::decode(&bytes), Some(origins));
        assert_eq!(Origins::decode(&bytes[..bytes.len() - 1]), None);
        assert_eq!(Origins::decode(b""), Some(Origins::default()));
    }
}

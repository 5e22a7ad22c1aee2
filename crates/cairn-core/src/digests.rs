//! `digests/GROUP.txt`: what every build is checked against.
//!
//! One line a package, sorted by name, nothing else:
//!
//! ```text
//! 2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae stage0 1.0
//! ```
//!
//! The digest is the manifest digest without `sha256:`, the version what the image's
//! label `org.opencontainers.image.version` says, `-` if it has none. The first
//! field is in the place where `sha256sum` writes it, so that plain tools read it.
//!
//! A file that somebody saved with other blanks or line ends, a byte order mark or hashes in
//! capitals is read all the same, and written in the form above. Names that begin with a dot
//! are those of editors.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self};
use std::io::{self};
use std::path::{Path, PathBuf};

use crate::atomic;
use crate::digest::Digest;
use crate::disk;
use crate::disk::file_name;
use crate::disk::if_present;
use crate::text;
use crate::tree::{self, Name};

/// What one line says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The image's manifest digest.
    pub image: Digest,
    /// Its version.
    pub version: String,
}

/// The directory `digests/`, as read.
#[derive(Clone, Debug, Default)]
pub struct Digests {
    directory: PathBuf,
    entries: BTreeMap<Name, Entry>,
    /// What the directory had when it was first read.
    at_first: BTreeSet<Name>,
}

/// Why the directory could not be read or written.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("{path}:{line}: {why}; expected `SHA256 NAME VERSION`, sorted by name")]
    Line { path: PathBuf, line: usize, why: &'static str },
    #[error(transparent)]
    Text(#[from] tree::Error),
    #[error("{path}: {source}")]
    Io { path: PathBuf, source: io::Error },
}

impl Digests {
    /// Reads every `GROUP.txt` of `directory`. No directory is an empty one.
    pub fn load(directory: &Path) -> Result<Self, Error> {
        let mut digests = Self { directory: directory.to_owned(), ..Self::default() };
        let failed = |source| Error::Io { path: directory.to_owned(), source };
        for path in if_present(disk::list(directory)).map_err(failed)?.unwrap_or_default() {
            let name = file_name(&path);
            if let Some(group) = name.strip_suffix(".txt").filter(|_| !name.starts_with('.'))
                && let Some(text) = tree::read_text(directory, name)?
            {
                digests.parse(group, &text).map_err(|(line, why)| Error::Line { path, line, why })?;
            }
        }
        digests.at_first = digests.entries.keys().cloned().collect();
        Ok(digests)
    }

    /// Reads the directory again: another build may have recorded something meanwhile.
    pub fn reload(&mut self) -> Result<(), Error> {
        self.entries = Self::load(&self.directory)?.entries;
        Ok(())
    }

    /// Adds the lines of one file; an error is the number of the bad line, and why.
    fn parse(&mut self, group: &str, text: &str) -> Result<(), (usize, &'static str)> {
        let mut last = String::new();
        for (line, number) in text.lines().zip(1..) {
            let fields: Vec<&str> = line.split_whitespace().collect();
            let (image, base, version) = match fields.as_slice() {
                [] => continue,
                [image, base, version] => (image, *base, (*version).to_owned()),
                _ => return Err((number, "not three fields")),
            };
            let image = text::hash(image).ok_or((number, "the first field is not a SHA-256"))?;
            let name: Result<Name, _> = format!("{group}/{base}").parse();
            let name = name.map_err(|_| (number, "the second field is not a valid package name"))?;
            match last.as_str().cmp(base) {
                Ordering::Less => base.clone_into(&mut last),
                Ordering::Equal => return Err((number, "a second line for the same package")),
                Ordering::Greater => return Err((number, "not in order")),
            }
            self.entries.insert(name, Entry { image, version });
        }
        Ok(())
    }

    /// What is recorded for `name`.
    pub fn get(&self, name: &Name) -> Option<&Entry> {
        self.entries.get(name)
    }

    /// Every package with its image.
    pub fn images(&self) -> impl Iterator<Item = (&Name, Digest)> {
        self.entries.iter().map(|(name, entry)| (name, entry.image))
    }

    /// Records `entry`; nothing is written before [`Digests::save`].
    pub fn set(&mut self, name: Name, entry: Entry) {
        self.entries.insert(name, entry);
    }

    /// Expects of `name` what is recorded for `other`.
    pub fn stand_in(&mut self, name: &Name, other: &Name) {
        match self.entries.get(other).cloned() {
            Some(entry) => self.entries.insert(name.clone(), entry),
            None => self.entries.remove(name),
        };
    }

    /// Takes out packages that `exists` does not know, but none that another build added to
    /// the directory since it was first read: that build may know a newer tree.
    pub fn retain(&mut self, exists: impl Fn(&Name) -> bool) {
        let Self { entries, at_first, .. } = self;
        entries.retain(|name, _| exists(name) || !at_first.contains(name));
    }

    /// Writes the file of `group`, whole or not at all.
    pub fn save(&self, group: &str) -> Result<(), Error> {
        let path = self.directory.join(format!("{group}.txt"));
        let failed = |source| Error::Io { path: path.clone(), source };
        let mut text = String::new();
        for (name, entry) in self.entries.iter().filter(|(name, _)| name.group() == group) {
            text += &format!("{} {} {}\n", entry.image.hex(), name.base(), entry.version);
        }
        if fs::read_to_string(&path).is_ok_and(|old| old == text) {
            return Ok(());
        }
        fs::create_dir_all(&self.directory).map_err(failed)?;
        atomic::replace(&path, text.as_bytes()).map_err(failed)
    }
}

/// A version as it stands in a line: no blanks, never empty.
pub fn version_field(version: Option<&str>) -> String {
    let version = version.unwrap_or_default().trim();
    if version.is_empty() {
        return "-".to_owned();
    }
    version.chars().map(|c| if c.is_whitespace() || c.is_control() { '_' } else { c }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: &str = "2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae";

    fn parse(text: &str) -> Result<Digests, usize> {
        let mut digests = Digests::default();
        digests.parse("core", text).map(|()| digests).map_err(|(line, _)| line)
    }

    #[test]
    fn a_file_is_read_as_people_save_it() {
        let directory = std::env::temp_dir().join(format!("cairn-digests-saved-{}", std::process::id()));
        fs::create_dir_all(&directory).expect("a temporary directory can be made");
        let saved = format!("\u{feff}{}  a\t1 \r\n\r\nsha256:{A} b -\r\n\r\n", A.to_uppercase());
        fs::write(directory.join("core.txt"), saved).expect("ours");
        // Emacs' lock, and what a Mac leaves on other disks.
        std::os::unix::fs::symlink("ada@host.1234:1700000000", directory.join(".#core.txt")).expect("ours");
        fs::write(directory.join("._core.txt"), b"\0\x05\x16\x07\xff").expect("ours");
        let digests = Digests::load(&directory).map_err(|error| error.to_string());
        std::os::unix::fs::symlink("/dev/zero", directory.join("pallet.txt")).expect("ours");
        let endless = Digests::load(&directory).map(|_| ()).map_err(|error| error.to_string());
        fs::remove_dir_all(&directory).expect("ours");
        let digests = digests.expect("every line says the usual");
        for name in ["core/a", "core/b"] {
            let entry = digests.get(&name.parse().expect("a good name"));
            assert_eq!(entry.map(|entry| entry.image.hex()).as_deref(), Some(A), "{name}");
        }
        assert!(endless.is_err_and(|error| error.contains("a link out of its directory")));
    }

    #[test]
    fn a_line_that_can_mean_two_things_is_refused() {
        assert!(parse("").is_ok());
        assert!(parse(&format!("{A} a 1\n{A} b -\n")).is_ok());
        let bad = [
            (format!("{A} a\n"), 1),
            (format!("{A} a 1 2\n"), 1),
            (format!("{} a 1\n", &A[1..]), 1),
            (format!("{A} b 1\n{A} a 1\n"), 2),
            (format!("{A} a 1\n{A} a 2\n"), 2),
            (format!("{A} ../x 1\n"), 1),
        ];
        for (text, line) in bad {
            assert_eq!(parse(&text).map(|_| ()), Err(line), "{text:?}");
        }
    }

    #[test]
    fn what_is_saved_is_loaded_again() {
        let directory = std::env::temp_dir().join(format!("cairn-digests-{}", std::process::id()));
        let mut digests = Digests::load(&directory).expect("no directory is an empty one");
        let entry = Entry { image: Digest::of(b"x"), version: version_field(Some("1 2")) };
        let name: Name = "core/zlib".parse().expect("a good name");
        digests.set(name.clone(), entry.clone());
        digests.save("core").expect("the temporary directory is writable");
        let again = Digests::load(&directory).expect("just written");
        fs::remove_dir_all(&directory).expect("just written");
        assert_eq!(again.get(&name), Some(&entry));
        assert_eq!(entry.version, "1_2");
    }

    #[test]
    fn what_another_build_recorded_meanwhile_stays() {
        let directory = std::env::temp_dir().join(format!("cairn-digests-two-{}", std::process::id()));
        let entry = Entry { image: Digest::of(b"x"), version: "1".to_owned() };
        let name = |name: &str| -> Name { name.parse().expect("a good name") };
        let (gone, one, other) = (name("core/gone"), name("core/one"), name("core/other"));
        let mut before = Digests::load(&directory).expect("no directory is an empty one");
        before.set(gone.clone(), entry.clone());
        before.save("core").expect("the temporary directory is writable");
        let mut slow = Digests::load(&directory).expect("just written");
        let mut quick = slow.clone();
        quick.set(one.clone(), entry.clone());
        quick.save("core").expect("the temporary directory is writable");
        slow.reload().expect("just written");
        slow.set(other.clone(), entry.clone());
        slow.retain(|name| *name == other);
        slow.save("core").expect("the temporary directory is writable");
        let both = Digests::load(&directory).expect("just written");
        fs::remove_dir_all(&directory).expect("just written");
        assert_eq!((both.get(&one), both.get(&other)), (Some(&entry), Some(&entry)));
        assert_eq!(both.get(&gone), None);
    }
}

//! `mirrors.tsv`: more places for a source.
//!
//! ```text
//! SHA256            TAB  LOCATION     another place of the source with this hash
//! ${DEBIAN_MIRROR}  TAB  BASE         whatever is in Debian's archive is also below BASE
//! *                 TAB  BASE         any source is at BASE/SHA256
//! *                 TAB  registry+URL  any source is in that registry, from `cairn push --sources`
//! SHA256            TAB  repacked:pool/…   not a place: Debian has this release with other bytes
//! ```
//!
//! A location is anything that a definition's `ADD` may name. The second kind is for an
//! archive that keeps what Debian's mirrors delete, at the state of some day; the third for
//! a directory that `cairn fetch --all` made. `#` starts a comment line; empty lines are
//! allowed. Snapshot archives are tried last, other places in the file's order.
//! Hashes are sorted so that a change is one
//! line. Mirrors are configuration: they never enter a definition digest.

use super::debian::VARIABLE;
use cairn_core::digest::Digest;
use cairn_core::text;
use std::collections::BTreeMap;

pub const REPACKED: &str = "repacked:";

/// Places by what they are for.
#[derive(Debug, Default, Clone, PartialEq, Eq)]
pub struct Mirrors {
    by_hash: BTreeMap<Digest, Vec<String>>,
    /// Paths in Debian's pool by which `cairn update` follows a source.
    pub repacked: BTreeMap<Digest, String>,
    /// Bases of archives with Debian's files.
    pub debian: Vec<String>,
    /// Bases of directories with sources by hash.
    pub directories: Vec<String>,
}

/// A line that is none of the three.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: expected `SHA256<TAB>LOCATION`, found `{text}`")]
pub struct MirrorsError {
    /// Counted from one.
    pub line: usize,
    /// The line.
    pub text: String,
}

impl Mirrors {
    /// Reads the table's text, as editors and spreadsheets save it.
    pub fn parse(text: &str) -> Result<Mirrors, MirrorsError> {
        let mut mirrors = Mirrors::default();
        for (line, number) in text::table_lines(text) {
            mirrors.line(line).ok_or_else(|| MirrorsError { line: number, text: line.to_owned() })?;
        }
        Ok(mirrors)
    }

    fn line(&mut self, line: &str) -> Option<()> {
        let mut words = line.split_whitespace();
        let (what, location) = (words.next()?, words.next()?.to_owned());
        if let Some(pool) = location.strip_prefix(REPACKED) {
            self.repacked.insert(text::hash(what)?, pool.to_owned());
            return Some(());
        }
        let list = match what {
            VARIABLE => &mut self.debian,
            "*" => &mut self.directories,
            hash => self.by_hash.entry(text::hash(hash)?).or_default(),
        };
        list.push(location);
        words.next().is_none().then_some(())
    }

    /// The base of the snapshot archive that the table uses, if any.
    pub fn snapshot_base(&self) -> Option<&str> {
        let mut all = self.debian.iter().chain(self.by_hash.values().flatten());
        all.find_map(|url| Some(crate::snapshot::split(url)?.0))
    }

    /// The places for one hash, in order.
    pub fn locations<'a>(&'a self, digest: &Digest) -> impl Iterator<Item = &'a str> + use<'a> {
        self.by_hash.get(digest).into_iter().flatten().map(String::as_str)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_source_is_found_by_its_hash_in_file_order() {
        let digest = Digest::of(b"x");
        let hex = digest.hex();
        let text = format!("# places\n\n{hex}\thttps://a.example/x\n{hex}\tfile:/srv/x\n");
        let mirrors = Mirrors::parse(&text).expect("a good table");
        let found: Vec<_> = mirrors.locations(&digest).collect();
        assert_eq!(found, ["https://a.example/x", "file:/srv/x"]);
        assert_eq!(mirrors.locations(&Digest::of(b"y")).count(), 0);
    }

    #[test]
    fn a_table_is_read_as_editors_and_spreadsheets_save_it() {
        let hex = Digest::of(b"x").hex();
        let text = format!(
            "# places\r\n{}  https://a.example/x \r\n \r\n*\thttps://b.example\r\n",
            hex.to_uppercase()
        );
        let mirrors = Mirrors::parse(&text).expect("a good table");
        assert_eq!(mirrors.locations(&Digest::of(b"x")).collect::<Vec<_>>(), ["https://a.example/x"]);
        assert_eq!(mirrors.directories, ["https://b.example"]);
    }

    #[test]
    fn a_malformed_line_is_named_and_not_skipped() {
        for bad in ["abc\thttps://a.example", "no tab here", "zz", "*", "$DEBIAN_MIRROR\thttps://a.example"] {
            let error = Mirrors::parse(&format!("# ok\n{bad}\n")).expect_err(bad);
            assert_eq!((error.line, error.text.as_str()), (2, bad));
        }
    }
}

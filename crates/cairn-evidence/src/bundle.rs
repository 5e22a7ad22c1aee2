//! A tree's evidence in one file, so that a client gets a consistent copy with one request.
//!
//! ```text
//! cairn evidence 1
//! LENGTH PATH        for each file, sorted by path; then that many bytes
//! ```
//!
//! The bundle is not signed. What it holds is checked exactly as in a tree, and a client never unpacks it.

use cairn_format::Digest;
use std::collections::{BTreeMap, BTreeSet};

const HEAD: &[u8] = b"cairn evidence 1\n";

const MAX_FILES: usize = 1 << 20;

/// The definitions with a withdrawn or disputed pin, one on a line. The list needs no signature, because it can only
/// make verdicts worse.
pub const DROPPED: &str = "signatures/dropped.txt";

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Bundle {
    /// By path.
    pub files: BTreeMap<String, Vec<u8>>,
}

impl Bundle {
    /// `None` for anything that [`Bundle::to_bytes`] does not write.
    pub fn parse(bytes: &[u8]) -> Option<Bundle> {
        let mut rest = bytes.strip_prefix(HEAD)?;
        let mut files = BTreeMap::new();
        let mut previous = "";
        while !rest.is_empty() {
            let end = rest.iter().position(|byte| *byte == b'\n')?;
            let (digits, path) = std::str::from_utf8(&rest[..end]).ok()?.split_once(' ')?;
            let length = digits.parse::<usize>().ok().filter(|length| length.to_string() == digits)?;
            if path <= previous || !is_path(path) || files.len() == MAX_FILES {
                return None;
            }
            let (content, after) = rest[end + 1..].split_at_checked(length)?;
            files.insert(path.to_owned(), content.to_vec());
            (previous, rest) = (path, after);
        }
        Some(Bundle { files })
    }

    pub fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = HEAD.to_vec();
        for (path, content) in &self.files {
            bytes.extend(format!("{} {path}\n", content.len()).bytes());
            bytes.extend(content);
        }
        bytes
    }

    /// Adds a signature file to the directory of `path`, under a name that no other file has.
    pub fn insert_by_hash(&mut self, path: &str, bytes: Vec<u8>) {
        let (directory, _) = path.rsplit_once('/').unwrap_or_default();
        self.files.insert(format!("{directory}/{}.sig", Digest::of(&bytes).hex()), bytes);
    }

    /// The names in a directory, sorted.
    pub(crate) fn names(&self, directory: &str) -> Vec<String> {
        let prefix = format!("{directory}/");
        let below = self.files.range(prefix.clone()..).map_while(|(path, _)| path.strip_prefix(&prefix));
        let names: BTreeSet<&str> = below.filter_map(|path| path.split('/').next()).collect();
        names.into_iter().map(str::to_owned).collect()
    }
}

/// Whether a bundle may hold this path.
pub fn is_path(path: &str) -> bool {
    let is_plain = |part: &str| {
        !part.is_empty() && !part.starts_with('.') && part.bytes().all(|byte| byte.is_ascii_graphic())
    };
    ["trust/", "signatures/", "snapshots/"].iter().any(|top| path.starts_with(top))
        && path.split('/').all(is_plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bundle_has_one_spelling_and_no_path_that_leads_out() {
        let parse = |body: &str| Bundle::parse(&[HEAD, body.as_bytes()].concat());
        let body = "2 trust/a/b\nx\n0 trust/a/c\n1 trust/d\ny";
        let bundle = parse(body).expect("a bundle");
        assert_eq!(bundle.names("trust"), ["a", "d"]);
        assert_eq!(&bundle.to_bytes()[HEAD.len()..], body.as_bytes());
        for bad in [
            "0 trust/../a\n",
            "0 /trust/a\n",
            "0 index.html\n",
            "0 trust/a\n0 trust/a\n",
            "2 trust/a\nx",
            "00 trust/a\n",
            "0 trust/a",
        ] {
            assert_eq!(parse(bad), None, "{bad}");
        }
    }
}

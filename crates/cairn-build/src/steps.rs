//! Keys and results of steps: what makes a build resumable.
//!
//! A step's *key* is the digest of all that decides its result: the trees below it
//! and what is done ([`Key`]). Its *record* says which tree came out.
//!
//! ```text
//! tree sha256:9a1b… plain
//! layer sha256:77aa… 1024
//! by 5c0e…
//! cpu 0.5
//! seconds 0.3
//! ```
//!
//! The store seals records with a checksum and forgets them, with the trees, if the
//! machine went down before they were on the disk: so nothing is synced here.

use cairn_core::digest::Digest;
pub use cairn_core::store::Key;

use crate::lineage::Lineage;

/// What a step gave.
#[derive(Clone, Debug, PartialEq)]
pub struct Record {
    /// The new tree.
    pub tree: Digest,
    /// The tree removes nothing from those below it.
    pub plain: bool,
    /// In a final stage: the tree as a layer, its digest and size.
    pub layer: Option<(Digest, u64)>,
    /// How long it took.
    pub seconds: f64,
    /// Its CPU time, if that could be measured.
    pub cpu_seconds: Option<f64>,
    pub lineage: Lineage,
}

impl Record {
    /// The record as it is stored.
    pub fn encode(&self) -> Vec<u8> {
        let kind = if self.plain { "plain" } else { "removes" };
        let mut text = format!("tree {} {kind}\n", self.tree);
        if let Some((digest, size)) = &self.layer {
            text += &format!("layer {digest} {size}\n");
        }
        if self.lineage != Lineage::Unknown {
            text += &format!("by {}\n", self.lineage);
        }
        if let Some(seconds) = self.cpu_seconds {
            text += &format!("cpu {seconds:.6}\n");
        }
        text += &format!("seconds {:.6}\n", self.seconds);
        text.into_bytes()
    }

    /// Reads it back; anything unexpected is as good as no record.
    pub fn decode(bytes: &[u8]) -> Option<Self> {
        let text = std::str::from_utf8(bytes).ok()?.strip_suffix('\n')?;
        let mut lines = text.split('\n').peekable();
        let mut next = |start| lines.next_if(|line| line.starts_with(start))?.strip_prefix(start);
        let (tree, kind) = next("tree ")?.split_once(' ')?;
        let layer = match next("layer ") {
            None => None,
            Some(line) => {
                let (digest, size) = line.split_once(' ')?;
                Some((digest.parse().ok()?, size.parse().ok()?))
            }
        };
        let lineage = next("by ").map_or(Lineage::Unknown, Lineage::parse);
        let cpu_seconds = next("cpu ").map(str::parse).transpose().ok()?;
        let seconds = next("seconds ")?.parse().ok()?;
        let plain = match kind {
            "plain" => true,
            "removes" => false,
            _ => return None,
        };
        let record = Self { tree: tree.parse().ok()?, plain, layer, seconds, cpu_seconds, lineage };
        lines.next().is_none().then_some(record)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_comes_back_whole_or_not_at_all() {
        let whole = Record {
            tree: Digest::of(b"tree"),
            plain: false,
            layer: Some((Digest::of(b"layer"), 1024)),
            seconds: 0.25,
            cpu_seconds: Some(0.5),
            lineage: Lineage::Made { builder: Digest::of(b"builder"), twins: None },
        };
        let bytes = whole.encode();
        assert_eq!(Record::decode(&bytes), Some(whole.clone()));
        for length in 0..bytes.len() {
            assert_eq!(Record::decode(&bytes[..length]), None, "cut at {length}");
        }
        let bare = Record { layer: None, plain: true, cpu_seconds: None, lineage: Lineage::Unknown, ..whole };
        assert_eq!(Record::decode(&bare.encode()), Some(bare));
    }
}

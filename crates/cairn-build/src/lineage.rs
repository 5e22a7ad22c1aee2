//! Where a result was made, and with which twins.
//!
//! Neither is part of a key, so a build reuses every result. But a vote says that the signer's machine built the
//! image, so each step records both, and an image inherits them from all of its steps, cached ones included.

use std::fmt;

use cairn_core::digest::Digest;

/// The name of the fact in stored build records.
pub(crate) const FACT: &str = "provenance";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lineage {
    /// It was not recorded, or its parts come from different places.
    Unknown,
    /// `twins` is the image whose programs stood in for emulated ones.
    Made { builder: Digest, twins: Option<Digest> },
}

impl Lineage {
    /// That of a result which has both parts.
    pub(crate) fn and(self, other: Lineage) -> Lineage {
        match (self, other) {
            (Self::Made { builder, twins }, Self::Made { builder: second, twins: more })
                if builder == second && twins.zip(more).is_none_or(|(a, b)| a == b) =>
            {
                Self::Made { builder, twins: twins.or(more) }
            }
            _ => Self::Unknown,
        }
    }

    pub(crate) fn parse(text: &str) -> Lineage {
        match text.split(' ').map(Digest::from_hex).collect::<Vec<_>>()[..] {
            [Ok(builder)] => Self::Made { builder, twins: None },
            [Ok(builder), Ok(twins)] => Self::Made { builder, twins: Some(twins) },
            _ => Self::Unknown,
        }
    }
}

impl fmt::Display for Lineage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown => f.write_str("unknown"),
            Self::Made { builder, twins: None } => f.write_str(&builder.hex()),
            Self::Made { builder, twins: Some(twins) } => write!(f, "{} {}", builder.hex(), twins.hex()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Lineage::Unknown;

    fn made(builder: &str, twins: Option<&str>) -> Lineage {
        let digest = |text: &str| Digest::of(text.as_bytes());
        Lineage::Made { builder: digest(builder), twins: twins.map(digest) }
    }

    #[test]
    fn one_borrowed_step_or_one_twin_marks_the_whole_image() {
        let [plain, old, new] = [None, Some("old"), Some("new")].map(|twins| made("ada", twins));
        for (first, second, whole) in [
            (plain, plain, plain),
            (plain, new, new),
            (new, new, new),
            (old, new, Unknown),
            (plain, made("bob", None), Unknown),
            (plain, Unknown, Unknown),
        ] {
            assert_eq!(
                [first.and(second), second.and(first), Lineage::parse(&whole.to_string())],
                [whole; 3]
            );
        }
    }
}

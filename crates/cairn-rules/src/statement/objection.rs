//! The bad news that a snapshot repeats, so that it outlives the files in which people signed it.
//!
//! All kinds are written with the same four members. All but the first put a text into `person` that can be nobody's
//! name:
//!
//! | ground | `person` | `statement` |
//! |---|---|---|
//! | [`Ground::Dissent`] | who objected | the digest of the bytes that were signed |
//! | [`Ground::DisputedImage`] | `disputed image` | the image |
//! | [`Ground::Withdrawal`] | `withdrawn: REASON` | the image |
//! | [`Ground::Removal`] | `removed package` | its last released image |

use super::Entry;
use crate::prelude::*;

const DISPUTED: &str = "disputed image";
const REMOVED: &str = "removed package";
const WITHDRAWN: &str = "withdrawn: ";

/// What stands against the result of a definition on one platform. A snapshot sorts them by these fields.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Objection {
    pub definition: Digest,
    pub platform: String,
    pub(super) person: String,
    pub statement: Digest,
}

/// What an [`Objection`] means.
#[derive(Debug, PartialEq, Eq)]
pub enum Ground<'a> {
    /// This person signed a dispute, or a vote for another image.
    Dissent(&'a str),
    /// The dissent about this definition is about this image, and follows it to other definitions.
    DisputedImage,
    /// A maintainer withdrew the image for this reason, whichever definition gives it.
    Withdrawal(&'a str),
    /// The snapshot has no current image of this package, and says nothing against the older ones.
    Removal,
}

impl Objection {
    /// Its `statement` is the entry's image, which the caller replaces for a dissent.
    pub fn new(entry: &Entry, ground: Ground<'_>) -> Objection {
        let person = match ground {
            Ground::Dissent(person) => person.to_owned(),
            Ground::DisputedImage => DISPUTED.to_owned(),
            Ground::Withdrawal(reason) => format!("{WITHDRAWN}{reason}"),
            Ground::Removal => REMOVED.to_owned(),
        };
        Objection {
            definition: entry.definition,
            platform: entry.platform.clone(),
            person,
            statement: entry.image,
        }
    }

    pub fn dissent(entry: &Entry, person: &str, statement: Digest) -> Objection {
        Objection { statement, ..Objection::new(entry, Ground::Dissent(person)) }
    }

    pub fn ground(&self) -> Ground<'_> {
        match self.person.as_str() {
            DISPUTED => Ground::DisputedImage,
            REMOVED => Ground::Removal,
            text => text.strip_prefix(WITHDRAWN).map_or(Ground::Dissent(text), Ground::Withdrawal),
        }
    }

    pub fn withdrawn_image(&self) -> Option<Digest> {
        matches!(self.ground(), Ground::Withdrawal(_)).then_some(self.statement)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signed_snapshots_keep_their_meaning_their_bytes_and_their_order() {
        let (definition, image) = (Digest::of(b"definition"), Digest::of(b"image"));
        let (name, platform) = ("core/a".parse().expect("a name"), "linux/amd64".into());
        let entry = Entry { name, version: String::new(), definition, platform, image };
        let mut all = Vec::new();
        for (person, ground) in [
            ("ada", Ground::Dissent("ada")),
            ("disputed image", Ground::DisputedImage),
            ("removed package", Ground::Removal),
            ("withdrawn", Ground::Dissent("withdrawn")),
            ("withdrawn: a leak", Ground::Withdrawal("a leak")),
            ("zoe", Ground::Dissent("zoe")),
        ] {
            let text = format!(
                r#"{{"definition":"{definition}","platform":"linux/amd64","person":"{person}","statement":"{image}"}}"#
            );
            let read: Objection = serde_json::from_str(&text).expect("an objection");
            assert_eq!(read.ground(), ground);
            assert_eq!(serde_json::to_string(&Objection::new(&entry, ground)).expect("JSON"), text);
            all.push(read);
        }
        assert!(all.is_sorted());
    }
}

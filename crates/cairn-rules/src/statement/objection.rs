//! The bad news that a snapshot repeats, so that it outlives the files in which people signed it.
//!
//! All kinds are written with the same four members, so that verifiers which know only the first still read
//! the snapshot. The others put a text into `person` that can be nobody's name:
//!
//! | kind | `person` | `statement` |
//! |---|---|---|
//! | [`Objection::Dissent`] | who objected | the digest of the bytes that were signed |
//! | [`Objection::DisputedImage`] | `disputed image` | the image |
//! | [`Objection::Withdrawal`] | `withdrawn: REASON` | the image |
//! | [`Objection::Removal`] | `removed package` | its last released image |

use super::Entry;
use crate::prelude::*;
use core::cmp::Ordering;

const DISPUTED: &str = "disputed image";
const REMOVED: &str = "removed package";
const WITHDRAWN: &str = "withdrawn: ";

/// What stands against the result of a definition on one platform.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "ObjectionRef", into = "ObjectionRef")]
pub enum Objection {
    /// Somebody signed a dispute, or a vote for another image. `statement` is the digest of the signed bytes.
    Dissent { definition: Digest, platform: String, person: String, statement: Digest },
    /// The dissent about this definition is about this image, and follows it to other definitions.
    DisputedImage { definition: Digest, platform: String, image: Digest },
    /// A maintainer withdrew the image, whichever definition gives it.
    Withdrawal { definition: Digest, platform: String, image: Digest, reason: String },
    /// The snapshot has no current image of this package, and says nothing against the older ones.
    Removal { definition: Digest, platform: String, image: Digest },
}

/// An [`Objection`] as it is written. Nothing is decided from this form.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ObjectionRef {
    pub(super) definition: Digest,
    pub(super) platform: String,
    pub(super) person: String,
    pub(super) statement: Digest,
}

impl Objection {
    pub fn withdrawal(entry: &Entry, reason: &str) -> Objection {
        let Entry { definition, platform, image, .. } = entry.clone();
        Objection::Withdrawal { definition, platform, image, reason: reason.to_owned() }
    }

    pub fn removal(entry: &Entry) -> Objection {
        Objection::Removal {
            definition: entry.definition,
            platform: entry.platform.clone(),
            image: entry.image,
        }
    }

    pub fn is_removal(&self) -> bool {
        matches!(self, Objection::Removal { .. })
    }

    pub fn definition(&self) -> Digest {
        let (Objection::Dissent { definition, .. }
        | Objection::DisputedImage { definition, .. }
        | Objection::Removal { definition, .. }
        | Objection::Withdrawal { definition, .. }) = self;
        *definition
    }

    pub fn disputed_image(&self) -> Option<Digest> {
        if let Objection::DisputedImage { image, .. } = self { Some(*image) } else { None }
    }

    pub fn withdrawn_image(&self) -> Option<Digest> {
        if let Objection::Withdrawal { image, .. } = self { Some(*image) } else { None }
    }

    /// The maintainer's reason, if this withdraws that image.
    pub fn reason_to_withdraw(&self, wanted: Digest) -> Option<&str> {
        match self {
            Objection::Withdrawal { image, reason, .. } if *image == wanted => Some(reason),
            _ => None,
        }
    }

    pub fn written(&self) -> ObjectionRef {
        let (platform, person, statement) = match self {
            Objection::Dissent { platform, person, statement, .. } => (platform, person.clone(), statement),
            Objection::DisputedImage { platform, image, .. } => (platform, DISPUTED.to_owned(), image),
            Objection::Removal { platform, image, .. } => (platform, REMOVED.to_owned(), image),
            Objection::Withdrawal { platform, image, reason, .. } => {
                (platform, format!("{WITHDRAWN}{reason}"), image)
            }
        };
        ObjectionRef {
            definition: self.definition(),
            platform: platform.clone(),
            person,
            statement: *statement,
        }
    }
}

impl From<Objection> for ObjectionRef {
    fn from(objection: Objection) -> ObjectionRef {
        objection.written()
    }
}

impl From<ObjectionRef> for Objection {
    fn from(ObjectionRef { definition, platform, person, statement }: ObjectionRef) -> Objection {
        match person.strip_prefix(WITHDRAWN) {
            Some(reason) => {
                Objection::Withdrawal { definition, platform, image: statement, reason: reason.to_owned() }
            }
            None if person == DISPUTED => Objection::DisputedImage { definition, platform, image: statement },
            None if person == REMOVED => Objection::Removal { definition, platform, image: statement },
            None => Objection::Dissent { definition, platform, person, statement },
        }
    }
}

/// The order of the written form, because every reader refuses a snapshot that is sorted in another way.
impl Ord for Objection {
    fn cmp(&self, other: &Objection) -> Ordering {
        self.written().cmp(&other.written())
    }
}

impl PartialOrd for Objection {
    fn partial_cmp(&self, other: &Objection) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signed_snapshots_keep_their_meaning_their_bytes_and_their_order() {
        let digest = Digest::of(b"");
        let written = |person: &str| ObjectionRef {
            definition: digest,
            platform: "linux/amd64".into(),
            person: person.into(),
            statement: digest,
        };
        let people = ["ada", "disputed image", "eve", "withdrawn", "withdrawn: a leak", "zoe"];
        let read = people.map(|person| Objection::from(written(person)));
        assert!(read.is_sorted());
        assert_eq!(read.each_ref().map(Objection::written), people.map(written));
        let dissent = read.each_ref().map(|one| matches!(one, Objection::Dissent { .. }));
        assert_eq!(dissent, [true, false, true, true, false, true]);
        assert_eq!(read[1].disputed_image(), Some(digest));
        assert_eq!(read[4].reason_to_withdraw(digest), Some("a leak"));
    }
}

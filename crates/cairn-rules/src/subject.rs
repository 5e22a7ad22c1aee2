//! The images that are said to be current: by a tree, or by a publisher's last release.

use crate::judge::Judge;
use crate::prelude::*;
use crate::{Entry, Input, inputs};

/// One package of the tree, with the image that `digests/` records for it.
#[derive(Debug, Clone)]
pub struct Subject {
    pub name: Name,
    pub version: String,
    pub definition: Digest,
    /// `None`: nobody has recorded one.
    pub image: Option<Digest>,
    /// The images that its definition digest names.
    pub needs: BTreeMap<Name, Digest>,
    pub platform: Platform,
    /// What the definition digest is the hash of.
    pub text: Arc<str>,
}

impl Subject {
    /// The claim that this definition gives `image`.
    pub fn entry(&self, image: Digest) -> Entry {
        let (name, version, platform) = (self.name.clone(), self.version.clone(), self.platform.to_string());
        Entry { name, version, definition: self.definition, platform, image }
    }

    /// The same for the recorded image.
    pub fn recorded(&self) -> Option<Entry> {
        Some(self.entry(self.image?))
    }
}

/// The packages of one platform.
#[derive(Debug, Clone, Default)]
pub struct Packages {
    /// What `digests/` records, or the snapshot lists.
    pub recorded: BTreeMap<Name, Digest>,
    /// For a package of a tree that is not a subject, an input that has no line in `digests/`.
    pub unrecorded_input: BTreeMap<Name, Name>,
    /// What the packages of a tree pin of other publishers.
    pub pins: BTreeMap<Name, Vec<Input>>,
    pub(crate) is_published: bool,
    subjects: Vec<Subject>,
    places: BTreeMap<Name, usize>,
}

impl Packages {
    pub fn new(subjects: Vec<Subject>, recorded: BTreeMap<Name, Digest>) -> Packages {
        let places = subjects.iter().map(|subject| subject.name.clone()).zip(0..).collect();
        Packages { places, subjects, recorded, ..Packages::default() }
    }

    /// Without a tree, the last release stands in for `digests/`, and the texts of its definitions for the
    /// Containerfiles. A package whose text is missing has no subject, and is refused.
    pub fn published(judge: &Judge, platform: Platform) -> Packages {
        let (mut subjects, mut recorded) = (Vec::new(), BTreeMap::new());
        for entry in judge.last_complete().into_iter().flat_map(|snapshot| snapshot.on(platform)) {
            let Entry { name, version, definition, image, .. } = entry.clone();
            recorded.insert(name.clone(), image);
            if let Some(text) = judge.ledger.texts.get(&definition).cloned() {
                let needs = inputs::packages(&text);
                subjects.push(Subject {
                    name,
                    version,
                    definition,
                    image: Some(image),
                    needs,
                    platform,
                    text,
                });
            }
        }
        Packages { is_published: true, ..Packages::new(subjects, recorded) }
    }

    /// Every package whose definition is known: a tree's in build order, a publisher's by name.
    pub fn subjects(&self) -> &[Subject] {
        &self.subjects
    }

    pub fn subject(&self, name: &Name) -> Option<&Subject> {
        self.places.get(name).map(|place| &self.subjects[*place])
    }
}

//! The one gate: an image is trusted only if every image that it was built from is.
//!
//! `cairn verify`, the catalogue and the exported policy show a [`Verdict`]. `pull`,
//! `--from-layout`, `publish`, `push` and a build on a pinned image need a [`Permit`].
//!
//! ```text
//! a tree, or a publisher's bundle ──> Opened ──follow_pins──> Gate ──permit──> Permit
//! ```

mod indexes;
mod older;
mod opened;
mod permit;
mod pinned;
mod platforms;
mod published;

pub use opened::{Opened, Side};
pub use permit::{Accept, Permit};
pub use pinned::Bases;

use crate::history::listed;
use crate::judge::Judge;
use crate::pins::Pin;
use crate::quorum::Question;
use crate::subject::Subject;
use crate::verdict::{Status, Verdict};
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::platform::Platform;
use cairn_core::tree::Name;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// What every verdict says in a tree without signers.
pub const NO_SIGNERS: &str = "nobody has signed anything in this tree";

/// Judges the images of one tree or publisher, each at most once. It comes from [`Opened::follow_pins`].
#[derive(Clone)]
pub struct Gate {
    platform: Platform,
    /// The gate of the other platform.
    other: Option<Box<Gate>>,
    /// An error: the tree has no signers.
    judge: Result<Rc<Judge>>,
    /// In build order.
    subjects: Vec<Subject>,
    places: BTreeMap<Name, usize>,
    /// What `digests/` records for the packages of the tree.
    recorded: BTreeMap<Name, Digest>,
    source: Source,
    /// By released definition: a pin that is withdrawn or disputed, or could not be checked.
    rejected_pins: BTreeMap<Digest, Pin>,
    cache: Cache,
}

/// What only one of the two sources of definitions can tell.
#[derive(Clone)]
enum Source {
    Tree {
        /// For each package that is not a subject, an input that has no line in `digests/`.
        unrecorded_input: BTreeMap<Name, Name>,
        /// What each package pins of other publishers.
        pins: BTreeMap<Name, Vec<Pin>>,
    },
    Publisher {
        /// The definitions that, by the publisher's word, pin a withdrawn or disputed image.
        dropped_definitions: BTreeSet<Digest>,
    },
}

/// What has been worked out already.
#[derive(Clone, Default)]
struct Cache {
    current: RefCell<BTreeMap<Name, Rc<Verdict>>>,
    older: RefCell<BTreeMap<(Name, Digest), Rc<Verdict>>>,
    versions: RefCell<BTreeMap<Name, Rc<[Question]>>>,
}

impl Gate {
    fn new(
        platform: Platform,
        judge: Result<Rc<Judge>>,
        subjects: Vec<Subject>,
        recorded: BTreeMap<Name, Digest>,
        source: Source,
    ) -> Gate {
        Gate {
            platform,
            other: None,
            judge,
            places: subjects.iter().map(|subject| subject.name.clone()).zip(0..).collect(),
            subjects,
            recorded,
            source,
            rejected_pins: BTreeMap::new(),
            cache: Cache::default(),
        }
    }

    /// The same definitions and pins, under other signatures.
    pub(crate) fn judged_by(&self, judge: &Rc<Judge>) -> Gate {
        let other = self.other.as_ref().map(|other| Box::new(other.judged_by(judge)));
        Gate { other, judge: Ok(judge.clone()), cache: Cache::default(), ..self.clone() }
    }

    fn unrecorded_input(&self, name: &Name) -> Option<&Name> {
        match &self.source {
            Source::Tree { unrecorded_input, .. } => unrecorded_input.get(name),
            Source::Publisher { .. } => None,
        }
    }

    /// A recorded package whose definition cannot be read.
    pub fn unreadable(&self) -> Option<&Name> {
        self.recorded
            .keys()
            .find(|name| self.subject(name).is_none() && self.unrecorded_input(name).is_none())
    }

    pub fn pins(&self, name: &Name) -> &[Pin] {
        match &self.source {
            Source::Tree { pins, .. } => pins.get(name).map_or(&[], Vec::as_slice),
            Source::Publisher { .. } => &[],
        }
    }

    /// `definition` is the text of an older definition; without it, the current one is meant.
    fn inherit_from_pins(&self, verdict: &mut Verdict, name: &Name, definition: Option<&str>) {
        let is_used = |pin: &&Pin| definition.is_none_or(|text| text.contains(&pin.digest().to_string()));
        for pin in self.pins(name).iter().filter(is_used).filter(|pin| !pin.verdict().status().keeps_votes())
        {
            verdict.inherit(&pin.name(), pin.digest(), pin.verdict());
            // "Unsigned" would let a tree with signers publish it.
            if self.judge.is_ok() && verdict.status() == Status::Unsigned {
                verdict.lower(Status::Unvouched, "an image is trusted only if every image below it is");
            }
        }
    }

    /// Judges every package now, which is faster than asking for one after the other.
    pub fn judge_all(&self) {
        if let Ok(judge) = &self.judge {
            judge.trust.preload(&self.subjects.iter().map(|s| (&s.name, &s.definition)).collect::<Vec<_>>());
        }
        self.subjects.iter().for_each(|subject| drop(self.verdict(&subject.name)));
    }

    /// The verdicts on current images that have been reached so far.
    pub(crate) fn judged(&self) -> BTreeMap<Name, Rc<Verdict>> {
        self.cache.current.borrow().clone()
    }

    /// The trusted files. Fails in a tree without signers.
    pub fn judge(&self) -> Result<&Judge> {
        self.judge.as_deref().map_err(Failure::clone)
    }

    /// Every package whose inputs are all recorded, in build order.
    pub fn subjects(&self) -> &[Subject] {
        &self.subjects
    }

    pub fn subject(&self, name: &Name) -> Option<&Subject> {
        self.places.get(name).map(|place| &self.subjects[*place])
    }

    /// What `digests/` records for the packages of the tree.
    pub fn recorded(&self) -> &BTreeMap<Name, Digest> {
        &self.recorded
    }

    /// The verdict on the recorded image of a package, as the tree defines it now.
    pub fn verdict(&self, name: &Name) -> Rc<Verdict> {
        cached(&self.cache.current, name.clone(), || self.judge_current(name))
    }

    /// The verdict on any image under a package's name, recorded or not.
    pub fn verdict_on(&self, name: &Name, image: Digest) -> Rc<Verdict> {
        let current = (self.recorded.get(name) == Some(&image)).then(|| self.verdict(name));
        if let Some(current) = &current
            && (current.is_trusted() || self.is_final_rejection(name, current) || self.lacks_definition(name))
        {
            return current.clone();
        }
        // The same image may have been trusted under an earlier definition.
        let older = cached(&self.cache.older, (name.clone(), image), || self.judge_older(name, image));
        current.filter(|_| !older.status().keeps_votes() && !older.status().is_rejected()).unwrap_or(older)
    }

    /// An unreleased definition can give the released image again. An objection to one of its new inputs says nothing
    /// against that image, which was also built without them.
    fn is_final_rejection(&self, name: &Name, current: &Verdict) -> bool {
        let released = self
            .judge
            .as_ref()
            .ok()
            .and_then(|judge| listed(judge.last_complete()?, name, self.platform.as_str()));
        let is_redefined = released.zip(self.subject(name)).is_some_and(|(released, subject)| {
            subject.image == Some(released.image) && subject.definition != released.definition
        });
        current.status().is_rejected() && !(current.is_inherited() && is_redefined)
    }

    fn judge_current(&self, name: &Name) -> Verdict {
        if self.lacks_definition(name) {
            return self.judge_unlisted(name);
        }
        let Some(image) = self.recorded.get(name) else {
            return Verdict::new(
                Status::Refused,
                [format!("{}/ records no image for it", self.platform.digests())],
            );
        };
        let Some(subject) = self.subject(name) else {
            let why = match self.unrecorded_input(name) {
                Some(input) => format!("it is built from {input}, for which digests/ records no image"),
                None => "its definition cannot be read".to_owned(),
            };
            return Verdict::new(Status::Refused, [why]);
        };
        let Ok(judge) = &self.judge else {
            let mut verdict = Verdict::new(Status::Unsigned, [NO_SIGNERS.to_owned()]);
            self.inherit_from_pins(&mut verdict, name, None);
            return verdict;
        };
        let question = subject.question(*image, judge.now);
        let mut verdict = judge.judge(&question);
        // `--unvouched` accepts this status, so it must not cover a rollback or a withdrawal.
        if verdict.status() == Status::Unvouched {
            self.check_past(judge, &question, &mut verdict);
        }
        self.inherit_from_pins(&mut verdict, name, None);
        self.inherit_from_released_pins(&mut verdict, subject.definition);
        self.inherit_from_amd64(&mut verdict, &subject.text);
        inherit_worst(&mut verdict, &subject.needs, |name, _| self.verdict(name));
        // A tree's definitions name the recorded images by construction. A publisher's need not.
        let is_other = |(name, image): &(&Name, &Digest)| {
            self.recorded.get(*name).is_some_and(|current| current != *image)
        };
        if let Some((input, image)) = subject.needs.iter().find(is_other) {
            verdict.lower(
                Status::Refused,
                format!("it is built from {input} {image}, which the snapshot does not list"),
            );
        }
        verdict
    }
}

/// Makes a verdict no better than the worst of its inputs.
fn inherit_worst(
    verdict: &mut Verdict,
    inputs: &BTreeMap<Name, Digest>,
    judge: impl Fn(&Name, Digest) -> Rc<Verdict>,
) {
    let judged = inputs.iter().map(|(name, image)| (name, *image, judge(name, *image)));
    if let Some((name, image, worst)) = judged.max_by_key(|(_, _, input)| input.status())
        && !worst.status().keeps_votes()
    {
        verdict.inherit(name, image, &worst);
    }
}

/// Judges once. Meanwhile the answer is the default, so images that name each other are refused.
fn cached<K: Ord + Clone>(
    cache: &RefCell<BTreeMap<K, Rc<Verdict>>>,
    key: K,
    judge: impl FnOnce() -> Verdict,
) -> Rc<Verdict> {
    if let Some(known) = cache.borrow().get(&key) {
        return known.clone();
    }
    cache.borrow_mut().insert(key.clone(), Rc::default());
    let verdict = Rc::new(judge());
    cache.borrow_mut().insert(key, verdict.clone());
    verdict
}

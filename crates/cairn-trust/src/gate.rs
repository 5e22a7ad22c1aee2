//! The one gate: an image is trusted only if every image that it was built from is.
//!
//! `cairn verify`, the catalogue and the exported policy show a [`Verdict`]. `pull`,
//! `--from-layout`, `publish`, `push` and a build on a pinned image need a [`Permit`].

mod indexes;
mod older;
mod permit;
mod pinned;
mod platforms;
mod published;

pub use permit::{Accept, Permit};
pub use pinned::ReleasedPin;

use crate::directory::{DirectoryError, Evidence};
use crate::judge::Judge;
use crate::pins::Pin;
use crate::quorum::Question;
use crate::roots::Unaccepted;
use crate::subject::{self, Subject};
use crate::trust_state::{StateFile, TrustState};
use crate::verdict::{Status, Verdict};
use cairn_core::digest::Digest;
use cairn_core::digests::Digests;
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::platform::Platform;
use cairn_core::tree::{Name, Tree};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::rc::Rc;

/// What every verdict says in a tree without signers.
pub const NO_SIGNERS: &str = "nobody has signed: this tree has no signers";

/// Judges the images of one tree, each at most once.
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
    /// For each package that is not a subject, an input that has no line in `digests/`.
    unrecorded_input: BTreeMap<Name, Name>,
    /// Only in a gate without a tree: the packages that the publisher no longer records.
    dropped: Option<BTreeSet<Name>>,
    /// What each package pins of other publishers.
    pins: BTreeMap<Name, Vec<Pin>>,
    /// By released definition: a pin that is withdrawn or disputed.
    rejected_pins: BTreeMap<Digest, Pin>,
    /// The definitions that have such a pin according to their publisher.
    dropped_definitions: BTreeSet<Digest>,
    current: RefCell<BTreeMap<Name, Rc<Verdict>>>,
    older: RefCell<BTreeMap<(Name, Digest), Rc<Verdict>>>,
    versions: RefCell<BTreeMap<Name, Rc<[Question]>>>,
    whole_snapshots: RefCell<BTreeMap<i64, bool>>,
}

/// A tree as one platform sees it.
pub struct Side<'a> {
    pub tree: &'a Tree,
    pub digests: &'a Digests,
    /// A package inherits the worst verdict of the images that it pins.
    pub pins: BTreeMap<Name, Vec<Pin>>,
}

impl Gate {
    /// Reads the trusted files below `root`, and remembers in `state` what was accepted. `sides` are amd64 and arm64.
    pub fn open(root: &Path, sides: [Side<'_>; 2], state: &StateFile, now: i64) -> Result<Gate> {
        let known = state.read()?;
        let evidence = state.memory().complete(&Evidence::tree(root))?;
        let judge = match Judge::open(&evidence, known.root, known.snapshot, now) {
            Ok(mut judge) => {
                state.remember(&mut judge, known)?;
                Ok(Rc::new(judge))
            }
            Err(error) if known == TrustState::default() && has_no_signers(root, &error) => {
                Err(Failure::from(&error))
            }
            Err(DirectoryError::NoRoot) => {
                return Err(Failure::new(
                    Kind::Untrusted,
                    "trust/ has no root document, but one was seen here before",
                )
                .cause(format!("{} remembers it", state.file.display()))
                .hint("git checkout -- trust"));
            }
            Err(error) => return Err(Failure::from(&error)),
        };
        let [amd64, arm64] = sides;
        // A fault in the definitions for arm64 leaves those images without a subject, and amd64's as they are.
        let (first, second) = (
            subject::all(amd64.tree, amd64.digests)?,
            subject::all(arm64.tree, arm64.digests).unwrap_or_default(),
        );
        Ok(Gate::pair(Gate::of_tree(judge.clone(), amd64, first), Gate::of_tree(judge, arm64, second)))
    }

    fn of_tree(
        judge: Result<Rc<Judge>>,
        Side { tree, digests, pins }: Side<'_>,
        subjects: Vec<Subject>,
    ) -> Gate {
        let names = tree.packages.keys().chain(tree.broken.keys());
        let unrecorded = tree.packages.values().filter_map(|package| {
            let input = package.dependencies().into_iter().find(|input| digests.get(input).is_none())?;
            Some((package.name.clone(), input.clone()))
        });
        let recorded = names.filter_map(|name| Some((name.clone(), digests.get(name)?.image))).collect();
        Gate {
            unrecorded_input: unrecorded.collect(),
            pins,
            ..Gate::new(tree.platform, judge, subjects, recorded)
        }
    }

    fn new(
        platform: Platform,
        judge: Result<Rc<Judge>>,
        subjects: Vec<Subject>,
        recorded: BTreeMap<Name, Digest>,
    ) -> Gate {
        Gate {
            judge,
            places: subjects.iter().map(|subject| subject.name.clone()).zip(0..).collect(),
            subjects,
            recorded,
            unrecorded_input: BTreeMap::new(),
            dropped: None,
            platform,
            other: None,
            pins: BTreeMap::new(),
            rejected_pins: BTreeMap::new(),
            dropped_definitions: BTreeSet::new(),
            current: RefCell::default(),
            older: RefCell::default(),
            versions: RefCell::default(),
            whole_snapshots: RefCell::default(),
        }
    }

    /// A recorded package whose definition cannot be read.
    pub fn unreadable(&self) -> Option<&Name> {
        self.recorded
            .keys()
            .find(|name| self.subject(name).is_none() && !self.unrecorded_input.contains_key(name))
    }

    pub fn pins(&self, name: &Name) -> &[Pin] {
        self.pins.get(name).map_or(&[], Vec::as_slice)
    }

    /// `definition` is the text of an older definition; without it, the current one is meant.
    fn inherit_from_pins(&self, verdict: &mut Verdict, name: &Name, definition: Option<&str>) {
        let is_used = |pin: &&Pin| definition.is_none_or(|text| text.contains(&pin.digest.to_string()));
        for pin in self.pins(name).iter().filter(is_used).filter(|pin| !pin.verdict.status().keeps_votes()) {
            verdict.inherit(&pin.name, pin.digest, &pin.verdict);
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
        self.current.borrow().clone()
    }

    /// Whether the package was taken out of `digests/`.
    fn is_dropped(&self, name: &Name) -> bool {
        self.dropped.as_ref().map_or(!self.recorded.contains_key(name), |dropped| dropped.contains(name))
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
        cached(&self.current, name.clone(), || self.judge_current(name))
    }

    /// The verdict on any image under a package's name, recorded or not.
    pub fn verdict_on(&self, name: &Name, image: Digest) -> Rc<Verdict> {
        let current = (self.recorded.get(name) == Some(&image)).then(|| self.verdict(name));
        if let Some(current) = &current
            && (current.is_trusted() || current.status().is_rejected() || self.lacks_definition(name))
        {
            return current.clone();
        }
        // The same image may have been trusted under an earlier definition.
        let older = cached(&self.older, (name.clone(), image), || self.judge_older(name, image));
        current.filter(|_| !older.status().keeps_votes() && !older.status().is_rejected()).unwrap_or(older)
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
            let why = match self.unrecorded_input.get(name) {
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

/// There is no root document, or the first one is still being signed and nothing else has been.
fn has_no_signers(root: &Path, error: &DirectoryError) -> bool {
    match error {
        DirectoryError::NoRoot => true,
        DirectoryError::Root { version: 1, source: Unaccepted::TooFew { .. } } => {
            !root.join("signatures").exists() && !root.join("snapshots").exists()
        }
        _ => false,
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

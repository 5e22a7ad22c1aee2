//! Evidence that has been read, but cannot give a verdict yet.

use super::{Bases, Gate, Source};
use crate::directory::{DirectoryError, Evidence};
use crate::judge::Judge;
use crate::pins::Pin;
use crate::roots::Unaccepted;
use crate::subject::{self, Subject};
use crate::trust_state::{StateFile, TrustState};
use cairn_core::digests::Digests;
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::tree::{Name, Tree};
use std::collections::BTreeMap;
use std::path::Path;
use std::rc::Rc;

/// How many applications deep the pins of published images are followed.
const MAX_DEPTH: usize = 6;

/// The signatures of a tree or a publisher. Without the news about the base images that they pin, these would call
/// an image trusted whose base has been withdrawn. So all that one can do with them is [`Opened::follow_pins`].
///
/// ```compile_fail,E0616
/// fn skip_the_pins(opened: cairn_trust::gate::Opened) -> cairn_trust::gate::Gate {
///     opened.0
/// }
/// ```
pub struct Opened(pub(super) Gate);

/// A tree as one platform sees it.
pub struct Side<'a> {
    pub tree: &'a Tree,
    pub digests: &'a Digests,
    /// A package inherits the worst verdict of the images that it pins.
    pub pins: BTreeMap<Name, Vec<Pin>>,
}

impl Opened {
    /// Reads the trusted files below `root`, and remembers in `state` what was accepted. `sides` are amd64 and arm64.
    pub fn tree(root: &Path, sides: [Side<'_>; 2], state: &StateFile, now: i64) -> Result<Opened> {
        let judge = open_judge(root, state, now)?;
        let [amd64, arm64] = sides;
        let amd64_subjects = subject::all(amd64.tree, amd64.digests)?;
        // A fault in the definitions for arm64 leaves those images without a subject, and amd64's as they are.
        let arm64_subjects = subject::all(arm64.tree, arm64.digests).unwrap_or_default();
        Ok(Opened(Gate::pair(amd64.gate(judge.clone(), amd64_subjects), arm64.gate(judge, arm64_subjects))))
    }

    /// A [`Judge`] has public fields, so one that another crate has held must never become a gate.
    pub(crate) fn published(judge: Judge) -> Opened {
        Opened(Gate::published(judge))
    }

    /// Whether a snapshot is in force.
    pub fn is_fresh(&self) -> bool {
        self.0.judge().is_ok_and(|judge| judge.snapshot().is_ok())
    }

    /// Asks the publishers that released definitions name, so that their disputes and withdrawals count.
    pub fn follow_pins(self, bases: &dyn Bases) -> Gate {
        self.0.following(bases, MAX_DEPTH)
    }
}

/// The inner error says that the tree has no signers. Any other fault is the outer one, and gives no gate at all.
fn open_judge(root: &Path, state: &StateFile, now: i64) -> Result<Result<Rc<Judge>>> {
    let known = state.read()?;
    let evidence = state.memory().complete(&Evidence::tree(root))?;
    match Judge::open(&evidence, known.root, known.snapshot, now) {
        Ok(mut judge) => {
            state.remember(&mut judge, known)?;
            Ok(Ok(Rc::new(judge)))
        }
        // Unsigned images may be published, so deleting trust/ must not turn a signed tree into an unsigned one.
        Err(error) if known == TrustState::default() && has_no_signers(root, &error) => {
            Ok(Err(Failure::from(&error)))
        }
        Err(DirectoryError::NoRoot) => {
            Err(Failure::new(Kind::Untrusted, "trust/ has no root document, but one was seen here before")
                .cause(format!("{} remembers it", state.file.display()))
                .hint("git checkout -- trust"))
        }
        Err(error) => Err(Failure::from(&error)),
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

impl Side<'_> {
    fn gate(self, judge: Result<Rc<Judge>>, subjects: Vec<Subject>) -> Gate {
        let Side { tree, digests, pins } = self;
        let names = tree.packages.keys().chain(tree.broken.keys());
        let recorded = names.filter_map(|name| Some((name.clone(), digests.get(name)?.image))).collect();
        let unrecorded = tree.packages.values().filter_map(|package| {
            let input = package.dependencies().into_iter().find(|input| digests.get(input).is_none())?;
            Some((package.name.clone(), input.clone()))
        });
        let source = Source::Tree { unrecorded_input: unrecorded.collect(), pins };
        Gate::new(tree.platform, judge, subjects, recorded, source)
    }
}

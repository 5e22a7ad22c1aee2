//! The one door: may this image be used?
//!
//! People, votes, diversity, disagreements ([`crate::quorum`]) and the newest snapshot
//! ([`crate::freshness`]) together. `cairn verify` shows the answer, `cairn build
//! --from-layout` acts on it, `cairn policy export` tells it to other people's tools.

use crate::folder::{FolderError, Found, KnownRoot, Trust};
use crate::freshness::{self, Stale};
use crate::quorum::{self, Question, Tally, Verified};
use crate::roots::Seen;
use crate::statement::{Entry, Snapshot};
use crate::subject::Subject;
use crate::trust_state::{StateFile, TrustState};
use cairn_core::failure::{Failure, Kind};
use std::path::{Path, PathBuf};

/// The trusted files and the newest snapshot, read once.
#[derive(Debug)]
pub struct Judge {
    /// Who is believed.
    pub trust: Trust,
    /// The newest snapshot, and what to remember of it; or why there is none.
    pub fresh: Result<(Snapshot, Seen), Stale>,
    /// The directory with `trust/`, `signatures/` and `snapshots/`.
    pub tree: PathBuf,
    /// Seconds since 1970.
    pub now: i64,
}

/// Why an image must not be used.
#[derive(Debug, Default)]
pub struct Refused {
    /// What is missing or in the way. Never empty.
    pub reasons: Vec<String>,
    /// Signature files that do not count: the file, and why.
    pub ignored: Vec<(String, String)>,
}

impl Judge {
    /// Reads `trust/` and the newest snapshot. `root` and `seen` are what this client has
    /// accepted before.
    pub fn open(
        tree: &Path,
        root: Option<KnownRoot>,
        seen: Option<Seen>,
        now: i64,
    ) -> Result<Judge, FolderError> {
        let trust = Trust::load(tree, root, now)?;
        let fresh = freshness::newest(&trust, tree, seen, now);
        Ok(Judge { trust, fresh, tree: tree.to_owned(), now })
    }

    /// As [`Judge::open`], with what `state` remembers; what was accepted is remembered in turn.
    pub fn open_with(tree: &Path, state: &StateFile, now: i64) -> Result<Judge, Failure> {
        let known = state.read()?;
        let judge = Judge::open(tree, known.root, known.snapshot, now).map_err(|e| Failure::from(&e))?;
        let snapshot = judge.fresh.as_ref().ok().map(|(_, seen)| *seen).or(known.snapshot);
        let accepted = TrustState { root: Some(judge.trust.known), snapshot };
        if accepted != known {
            state.keep(accepted)?;
        }
        Ok(judge)
    }

    /// The newest snapshot, or why there is none.
    pub fn snapshot(&self) -> Result<&Snapshot, &Stale> {
        self.fresh.as_ref().map(|(snapshot, _)| snapshot)
    }

    /// Whether the subject's image may be used; a failure holds every reason.
    pub fn subject(&self, subject: &Subject) -> Result<Verified, Failure> {
        let failure = Failure::new(Kind::Untrusted, subject.name.to_string());
        let Some(image) = subject.image else {
            return Err(failure.cause("digests/ records no image for it"));
        };
        self.judge(subject.question(image, self.now)).map_err(|refused| {
            let ignored = refused.ignored.iter().map(|(file, why)| format!("{file}: {why}"));
            refused.reasons.iter().cloned().chain(ignored).fold(failure, Failure::cause)
        })
    }

    /// Answers the question. The objections that the snapshot names are added to it.
    pub fn judge(&self, question: Question) -> Result<Verified, Refused> {
        let snapshot = self.fresh.as_ref().map(|(snapshot, _)| snapshot);
        let named = snapshot.map(|s| s.objections.clone()).unwrap_or_default();
        let question = Question { named, ..question };
        let found = match self.trust.signatures(&self.tree, &question.name, &question.definition) {
            Ok(found) => found,
            Err(error) => return Err(Refused { reasons: vec![error.to_string()], ..Refused::default() }),
        };
        let not_listed = match snapshot {
            Err(stale) => Some(stale.to_string()),
            Ok(snapshot) if snapshot.entries.contains(&entry(&question)) => None,
            Ok(snapshot) => Some(format!("snapshot {} does not list this image", snapshot.number)),
        };
        match (quorum::decide(&question, &found.signed, self.trust.rules()), not_listed) {
            (Ok(verified), None) => Ok(verified),
            (Ok(verified), Some(why)) => Err(refused(vec![why], verified.tally(), &found)),
            (Err(refusal), why) => {
                let reasons = refusal.reasons.iter().map(ToString::to_string).chain(why);
                Err(refused(reasons.collect(), &refusal.tally, &found))
            }
        }
    }
}

/// What a snapshot must list for this question.
pub fn entry(question: &Question) -> Entry {
    Entry {
        name: question.name.to_string(),
        version: question.version.clone(),
        definition: question.definition,
        platform: question.platform.clone(),
        image: question.image,
    }
}

fn refused(reasons: Vec<String>, tally: &Tally, found: &Found) -> Refused {
    let ignored = tally.ignored.iter().map(|(file, why)| (file.clone(), why.to_string()));
    let bad = found.bad.iter().map(|(file, why)| (file.clone(), why.to_string()));
    Refused { reasons, ignored: ignored.chain(bad).collect() }
}

//! `trust/past.txt`: what a quorum has decided, where the keys and thresholds of the root in force no longer show it.
//!
//! ```text
//! reinstated IMAGE WITHDRAWAL
//! released NUMBER SNAPSHOT
//! settled DEFINITION IMAGE PERSON OBJECTION
//! ```
//!
//! The root lists this file, so its signers vouch for it. Counting old signatures by an old root would not do: a
//! thief could go on signing with a revoked key, and choose the date. No line here makes a snapshot current or
//! counts as a vote.

use crate::directory::{DirectoryError, Evidence, Trust, TrustFiles, WITHDRAWALS, signature_directory};
use crate::envelope::{self, MAX_FILE};
use crate::freshness::Stale;
use crate::history::History;
use crate::quorum::{self, Question};
use crate::roots::SeenSnapshot;
use crate::statement::{Root, Statement};
use crate::withdrawals;
use cairn_core::digest::Digest;
use std::collections::BTreeSet;

/// Its name below `trust/`.
pub const FILE: &str = "past.txt";

/// The lines of the file. One of an unknown form decides nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Past(pub BTreeSet<String>);

impl Past {
    pub fn read(files: &TrustFiles) -> Past {
        let text = files.0.get(FILE).map(|bytes| String::from_utf8_lossy(bytes)).unwrap_or_default();
        Past(text.split_terminator('\n').map(str::to_owned).collect())
    }

    /// Everything that a quorum has decided, counted by this root and its files, whoever has signed them.
    pub fn under(evidence: &Evidence, root: &Root, files: TrustFiles, now: i64) -> Result<Past, Stale> {
        let trust = Trust::unchecked(evidence, (root.clone(), Digest::of(b"")), files)?;
        let mut lines = trust.past.0.clone();
        lines.extend(
            History::read(&trust)?.seen().map(|one| format!("released {} {}", one.number, one.digest)),
        );
        let ended = withdrawals::ended(&trust.open_all(WITHDRAWALS)?.signed, trust.rules());
        lines.extend(ended.into_iter().map(|(withdrawal, image)| reinstated(withdrawal, image)));
        lines.extend(settlements(&trust, now)?);
        Ok(Past(lines))
    }

    pub(crate) fn releases(&self) -> impl Iterator<Item = SeenSnapshot> {
        self.0.iter().filter_map(|line| {
            let (number, digest) = line.strip_prefix("released ")?.split_once(' ')?;
            Some(SeenSnapshot { number: number.parse().ok()?, digest: digest.parse().ok()? })
        })
    }

    pub(crate) fn last_release(&self) -> Option<SeenSnapshot> {
        self.releases().max_by_key(|one| one.number)
    }

    pub(crate) fn has_reinstated(&self, withdrawal: Digest, image: Digest) -> bool {
        self.0.contains(&reinstated(withdrawal, image))
    }

    /// `objection` is named as in a settlement.
    pub(crate) fn has_settled(&self, question: &Question, objection: &str) -> bool {
        self.0.contains(&settled(question, objection))
    }
}

fn reinstated(withdrawal: Digest, image: Digest) -> String {
    format!("reinstated {image} {withdrawal}")
}

fn settled(Question { definition, image, .. }: &Question, objection: &str) -> String {
    format!("settled {definition} {image} {objection}")
}

/// Verifies only the directories that have a settlement.
fn settlements(trust: &Trust, now: i64) -> Result<Vec<String>, DirectoryError> {
    let (packages, mut lines) = (trust.evidence.signed_packages()?, Vec::new());
    for path in trust.evidence.signature_paths()? {
        let bytes = trust.evidence.read(&path, MAX_FILE).unwrap_or_default();
        let Some(Statement::Settlement(said)) = envelope::peek(&bytes) else { continue };
        let (directory, _) = path.rsplit_once('/').unwrap_or_default();
        let Some(name) =
            packages.iter().find(|name| signature_directory(name, &said.definition) == directory)
        else {
            continue;
        };
        let question = Question {
            name: name.clone(),
            version: String::new(),
            definition: said.definition,
            image: said.image,
            platform: said.platform,
            now,
            named: Vec::new(),
        };
        let ended =
            quorum::settled(&question, &trust.open_all(directory)?.signed, trust.rules(), said.settles);
        // A line feed in a name would add a line of the settler's choice.
        lines.extend(ended.iter().filter(|name| !name.contains('\n')).map(|name| settled(&question, name)));
    }
    Ok(lines)
}

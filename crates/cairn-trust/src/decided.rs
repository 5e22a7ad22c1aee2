//! What quorums have released or ended, as the lines that a later root keeps in [`crate::past`].

use crate::directory::{DirectoryError, Evidence, Trust, TrustFiles, WITHDRAWALS, signature_directory};
use crate::envelope::{self, MAX_FILE};
use crate::freshness::Stale;
use crate::history::History;
use crate::past::{self, Past};
use crate::quorum::{self, Question};
use crate::statement::{Root, Statement};
use crate::withdrawals;
use cairn_core::digest::Digest;

/// Every decision, counted by this root and its files, whoever has signed them.
pub fn under(evidence: &Evidence, root: &Root, files: TrustFiles, now: i64) -> Result<Past, Stale> {
    let trust = Trust::unchecked(evidence, (root.clone(), Digest::of(b"")), files)?;
    let mut lines = trust.past.0.clone();
    lines.extend(History::read(&trust)?.seen().map(past::released));
    let ended = withdrawals::ended(&trust.open_all(WITHDRAWALS)?.signed, trust.rules());
    lines.extend(ended.into_iter().map(|(withdrawal, image)| past::reinstated(withdrawal, image)));
    lines.extend(settlements(&trust, now)?);
    Ok(Past(lines))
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
        let names = ended.iter().filter(|name| !name.contains('\n'));
        lines.extend(names.map(|name| past::settled(said.definition, said.image, name)));
    }
    Ok(lines)
}

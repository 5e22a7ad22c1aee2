//! What quorums have released or ended, as the lines that a later root keeps in [`crate::past`].

use crate::{
    Entry, Evidence, Fault, Past, Root, Settlement, Stale, Statement, Trust, TrustFiles, freshness, past,
    quorum, withdrawals,
};
use cairn_core::Digest;

/// Every decision, counted by this root and its files, whoever has signed them.
pub fn under(evidence: &Evidence, root: &Root, files: TrustFiles, now: i64) -> Result<Past, Stale> {
    let trust = Trust::unchecked(evidence, (root.clone(), Digest::of(b"")), files);
    let trust = trust.and_then(Trust::with_signatures).map_err(Fault::new)?;
    let mut lines = trust.past.0.clone();
    lines.extend(freshness::releases(&trust)?.iter().map(|one| past::released(one.seen)));
    let ended = withdrawals::ended(&trust);
    lines.extend(ended.into_iter().map(|(withdrawal, image)| past::reinstated(withdrawal, image)));
    for (definition, name) in trust.definitions.keys() {
        let all = &trust.about(name, *definition)?.signed;
        for signed in all {
            let Statement::Settlement(said) = &signed.statement else { continue };
            let Settlement { platform, image, .. } = said.clone();
            let question = Entry {
                name: name.clone(),
                version: String::new(),
                definition: *definition,
                platform,
                image,
            };
            let ended = quorum::count(&question, all, trust.rules(now)).settled;
            // A line feed in a name would add a line of the settler's choice.
            let names = ended.iter().filter(|name| !name.contains('\n'));
            lines.extend(names.map(|name| past::settled(*definition, said.image, name)));
        }
    }
    Ok(Past(lines))
}

//! What people say of each image, for whoever shows it or hands it on.

use cairn_core::failure::{Result, doing};
use cairn_core::tree::Name;
use cairn_trust::date;
use cairn_trust::folder::Found;
use cairn_trust::judge::Judge;
use cairn_trust::people::KeyKind;
use cairn_trust::quorum::{Reason, Tally, decide};
use cairn_trust::statement::Statement;
use cairn_trust::subject::Subject;
use std::collections::BTreeMap;

/// The voices about the recorded image of one package.
#[derive(Debug, Default)]
pub struct Vouched {
    /// Why the rule refuses it; `None` if it is trusted.
    pub refused: Option<String>,
    pub rebuilt: Vec<Rebuilder>,
    /// Who got another image.
    pub objections: Vec<String>,
    /// Binary OpenPGP messages, as podman and skopeo count them.
    pub votes: Vec<Vec<u8>>,
}

/// Somebody who got the same image.
#[derive(Debug)]
pub struct Rebuilder {
    pub person: String,
    pub organisation: String,
    /// Processor, distribution and engine.
    pub machine: String,
    pub day: String,
}

/// For every package with a recorded image. A tree that trusts nobody yet has only refusals.
pub fn vouched(judge: &Result<Judge>, subjects: &[Subject]) -> Result<BTreeMap<Name, Vouched>> {
    let mut all = BTreeMap::new();
    for subject in subjects.iter().filter(|subject| subject.image.is_some()) {
        let said = match &judge {
            Ok(judge) => said(judge, subject)?,
            Err(failure) => Vouched { refused: Some(failure.what.clone()), ..Vouched::default() },
        };
        all.insert(subject.name.clone(), said);
    }
    Ok(all)
}

fn said(judge: &Judge, subject: &Subject) -> Result<Vouched> {
    let image = subject.image.expect("packages without an image were left out");
    let found = signatures(judge, subject)?;
    let decided = decide(&subject.question(image, judge.now), &found.signed, judge.trust.rules());
    let (tally, reasons) = match &decided {
        Ok(verified) => (verified.tally(), &[][..]),
        Err(refusal) => (&*refusal.tally, refusal.reasons.as_slice()),
    };
    let objections = reasons.iter().filter(|reason| matches!(reason, Reason::Disagreement(_)));
    Ok(Vouched {
        refused: judge.subject(subject).err().map(|failure| failure.causes.join("; ")),
        rebuilt: rebuilders(tally),
        objections: objections.map(ToString::to_string).collect(),
        votes: votes(judge, subject)?,
    })
}

fn rebuilders(tally: &Tally) -> Vec<Rebuilder> {
    let one = |vote: &cairn_trust::quorum::Vote| Rebuilder {
        person: vote.person.clone(),
        organisation: vote.organisation.clone(),
        machine: [&vote.said.host.cpu, &vote.said.host.distribution, &vote.said.host.engine]
            .map(String::as_str)
            .join(", "),
        day: date::show(vote.said.timestamp).to_string(),
    };
    tally.votes.iter().map(one).collect()
}

/// The newest OpenPGP vote of each person for the recorded image: a vote is what the rule, given
/// it alone, counts as one.
pub(super) fn votes(judge: &Judge, subject: &Subject) -> Result<Vec<Vec<u8>>> {
    let Some(image) = subject.image else { return Ok(Vec::new()) };
    let found = signatures(judge, subject)?;
    let question = subject.question(image, judge.now);
    let mut newest: BTreeMap<&str, (i64, &str)> = BTreeMap::new();
    for signed in &found.signed {
        let Statement::Reproduction(said) = &signed.statement else { continue };
        let Some((person, key)) = judge.trust.people.owner(&signed.fingerprint) else { continue };
        let alone = decide(&question, std::slice::from_ref(signed), judge.trust.rules());
        let counts = match &alone {
            Ok(verified) => !verified.tally().votes.is_empty(),
            Err(refusal) => !refusal.tally.votes.is_empty(),
        };
        let newer = newest.get(person.id.as_str()).is_none_or(|(at, _)| *at < said.timestamp);
        if counts && key.kind == KeyKind::Openpgp && newer {
            newest.insert(&person.id, (said.timestamp, &signed.source));
        }
    }
    Ok(newest.values().map(|(_, file)| found.files[*file].clone()).collect())
}

fn signatures(judge: &Judge, subject: &Subject) -> Result<Found> {
    judge
        .trust
        .signatures(&judge.tree, &subject.name, &subject.definition)
        .map_err(doing(format!("read the signatures of {}", subject.name)))
}

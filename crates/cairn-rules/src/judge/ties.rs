//! A dispute follows the image's digest. Editing a comment or renaming the package gives a new definition, but
//! the objections to the old one still count against the same bytes.

use super::Judge;
use crate::prelude::*;
use crate::{Candidate, Entry, Ground, Ledger, Objection, Reproduction, Statement};

/// By image and platform, then by definition and its package, if that is known. It holds only definitions that
/// somebody may have objected to.
pub type Ties = BTreeMap<(Digest, String), BTreeMap<(Digest, Option<Name>), Tie>>;

/// What ties an image to a definition.
#[derive(Debug, Default, Clone, Copy)]
pub struct Tie {
    /// A complete snapshot lists the two together.
    is_listed: bool,
    /// A dispute or a snapshot objects, and not merely a vote for another image.
    is_accused: bool,
}

impl Tie {
    /// Whether the definition's objections count against the image elsewhere. `is_released` is about the definition
    /// in question. A line in `digests/` that was merely out of date must not condemn the release that it is from.
    fn carries(self, has_vote: bool, is_released: bool) -> bool {
        has_vote || self.is_accused && (self.is_listed || !is_released)
    }
}

pub fn find(ledger: &Ledger, named: &[Objection], releases: &[Candidate]) -> Ties {
    let (mut ties, mut accused, mut voted) = (Ties::new(), BTreeSet::new(), BTreeMap::new());
    let mut tie = |image, platform: &String, definition, is_listed, is_accused| {
        let tie = ties.entry((image, platform.clone())).or_default().entry(definition).or_default();
        tie.is_listed |= is_listed;
        tie.is_accused |= is_accused;
    };
    let unreadable = ledger.definitions.iter().filter(|(_, found)| found.is_err());
    let mut doubted: BTreeSet<Digest> = unreadable.map(|((definition, _), _)| *definition).collect();
    for ((definition, name), signed) in ledger.statements() {
        match &signed.statement {
            Statement::Dispute(said) if said.definition == *definition && ledger.people.stands(signed) => {
                accused.insert(*definition);
                tie(said.expected, &said.platform, (*definition, Some(name.clone())), false, true);
            }
            Statement::Reproduction(Reproduction { entry, .. })
                if *voted.entry(definition).or_insert(entry.image) != entry.image =>
            {
                doubted.insert(*definition);
            }
            Statement::Settlement(_) => drop(doubted.insert(*definition)),
            _ => {}
        }
    }
    for one in named.iter().filter(|one| one.withdrawn_image().is_none()) {
        accused.insert(one.definition);
        if one.ground() == Ground::DisputedImage {
            // The name is not taken from the definition's text, which a site could leave out.
            let name = ledger.definitions.keys().find(|key| key.0 == one.definition).map(|key| key.1.clone());
            tie(one.statement, &one.platform, (one.definition, name), false, true);
        }
    }
    for entry in releases.iter().flat_map(|one| &one.snapshot.entries) {
        let is_accused = accused.contains(&entry.definition);
        if is_accused || doubted.contains(&entry.definition) {
            tie(entry.image, &entry.platform, (entry.definition, Some(entry.name.clone())), true, is_accused);
        }
    }
    ties
}

impl Judge {
    /// Each definition under which the image is disputed, with the reason. The one in question comes first.
    pub fn disputed(&self, question: &Entry) -> Result<Vec<(Entry, String)>, Fault> {
        self.only_disputed([vec![question.clone()], self.related(question)?].concat())
    }

    /// The same without the definition in question.
    pub fn disputed_elsewhere(&self, question: &Entry) -> Result<Vec<(Entry, String)>, Fault> {
        self.only_disputed(self.related(question)?)
    }

    /// The same image under each other definition whose objections count against it, whether settled or not.
    pub fn related(&self, question: &Entry) -> Result<Vec<Entry>, Fault> {
        let Entry { image, platform, .. } = question;
        let Some(ties) = self.ties.get(&(*image, platform.clone())) else { return Ok(Vec::new()) };
        let is_released = self.releases().any(|one| one.lists(question));
        let mut related = Vec::new();
        for ((definition, name), tie) in ties.iter().filter(|((other, _), _)| *other != question.definition) {
            let name = name.as_ref().unwrap_or(&question.name).clone();
            let has_vote = self.ledger.about(&name, *definition)?.signed.iter().any(|signed| {
                matches!(&signed.statement, Statement::Reproduction(vote) if (vote.entry.definition, vote.entry.image) == (*definition, *image))
            });
            if tie.carries(has_vote, is_released) {
                related.push(Entry { name, definition: *definition, ..question.clone() });
            }
        }
        related.dedup();
        Ok(related)
    }

    fn only_disputed(&self, questions: Vec<Entry>) -> Result<Vec<(Entry, String)>, Fault> {
        let mut disputed = Vec::new();
        for question in questions {
            disputed.extend(self.tally(&question)?.dispute.map(|why| (question, why)));
        }
        Ok(disputed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_dispute_follows_the_image_unless_digests_were_only_out_of_date() {
        for (facts, carries) in [
            ("accused", true),
            ("accused voted released", true),
            ("accused listed released", true),
            ("listed voted", true),
            // Somebody built a changed definition before its new digest was recorded.
            ("accused released", false),
            // A snapshot paired the old digest with a new definition, and the votes are for the new digest.
            ("listed", false),
        ] {
            let has = |fact| facts.contains(fact);
            let tie = Tie { is_listed: has("listed"), is_accused: has("accused") };
            assert_eq!(tie.carries(has("voted"), has("released")), carries, "{facts}");
        }
    }
}

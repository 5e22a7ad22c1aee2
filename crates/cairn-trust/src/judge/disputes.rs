//! A dispute follows the image's digest. Editing a comment or renaming the package gives a new definition, but
//! the objections to the old one still count against the same bytes.

use super::bad_news::votes;
use super::{Judge, entry};
use crate::directory::{DirectoryError, signature_directory};
use crate::history::{History, listed};
use crate::inputs;
use crate::quorum::{self, Question};
use crate::statement::{Objection, Snapshot, Statement};
use cairn_core::digest::Digest;
use cairn_core::tree::Name;
use std::collections::{BTreeMap, BTreeSet};

type Result<T> = std::result::Result<T, DirectoryError>;

/// By image and platform, then by definition and its package, if that is known. It holds only definitions that
/// somebody may have objected to.
pub(crate) type Links = BTreeMap<(Digest, String), BTreeMap<(Digest, Option<Name>), Link>>;

/// What ties an image to a definition.
#[derive(Debug, Default, Clone, Copy)]
pub(crate) struct Link {
    /// A complete snapshot lists the two together.
    is_listed: bool,
    /// A dispute or a snapshot objects, and not merely a vote for another image.
    is_accused: bool,
}

impl Link {
    /// Whether the definition's objections count against the image elsewhere. `is_released` is about the definition
    /// in question. A line in `digests/` that was merely out of date must not condemn the release that it is from.
    fn carries(self, has_vote: bool, is_released: bool) -> bool {
        has_vote || self.is_accused && (self.is_listed || !is_released)
    }
}

impl Judge {
    /// Each definition under which the image is disputed, with the reason. The one in question comes first.
    pub fn disputed(&self, question: &Question) -> Result<Vec<(Question, String)>> {
        let own = Question { named: self.named.clone(), ..question.clone() };
        self.only_disputed([vec![own], self.related(question)?].concat())
    }

    /// The same without the definition in question.
    pub fn disputed_elsewhere(&self, question: &Question) -> Result<Vec<(Question, String)>> {
        self.only_disputed(self.related(question)?)
    }

    /// The same image under each other definition whose objections count against it, whether settled or not.
    pub fn related(&self, question: &Question) -> Result<Vec<Question>> {
        let Question { image, platform, .. } = question;
        let Some(links) = self.links()?.get(&(*image, platform.clone())) else { return Ok(Vec::new()) };
        let is_released =
            self.releases().any(|one| listed(one, &question.name, platform) == Some(&entry(question)));
        let mut related = Vec::new();
        for ((definition, name), link) in links.iter().filter(|((other, _), _)| *other != question.definition)
        {
            let name = name.as_ref().unwrap_or(&question.name).clone();
            // A link only says where to look. Whether the dispute stands is decided from verified signatures.
            let found = self.trust.signatures(&name, definition)?;
            let mut votes = found.signed.iter().flat_map(|signed| votes(&signed.statement));
            if link.carries(
                votes.any(|vote| (vote.definition, vote.image) == (*definition, *image)),
                is_released,
            ) {
                related.push(Question {
                    name,
                    definition: *definition,
                    named: self.named.clone(),
                    ..question.clone()
                });
            }
        }
        related.dedup();
        Ok(related)
    }

    fn only_disputed(&self, questions: Vec<Question>) -> Result<Vec<(Question, String)>> {
        let mut disputed = Vec::new();
        for question in questions {
            let found = self.trust.signatures(&question.name, &question.definition)?;
            disputed.extend(
                quorum::disputed(&question, &found.signed, self.trust.rules()).map(|why| (question, why)),
            );
        }
        Ok(disputed)
    }

    fn releases(&self) -> impl Iterator<Item = &Snapshot> {
        self.history().into_iter().flat_map(History::snapshots)
    }

    fn links(&self) -> Result<&Links> {
        if let Some(links) = self.links.get() {
            return Ok(links);
        }
        let (news, mut links) = (self.bad_news()?, Links::new());
        let (mut accused, mut doubted) = (BTreeSet::new(), news.split.clone());
        let mut add = |image, platform: &str, definition, new: Link| {
            let link = links.entry((image, platform.to_owned())).or_default().entry(definition).or_default();
            link.is_listed |= new.is_listed;
            link.is_accused |= new.is_accused;
        };
        let accusation = Link { is_listed: false, is_accused: true };
        for signed in &news.signed {
            if let Statement::Settlement(said) = &signed.statement {
                doubted.insert(said.definition);
            } else if let Statement::Dispute(said) = &signed.statement
                && let Ok(name) = said.name.parse()
                && signed.source == signature_directory(&name, &said.definition)
            {
                accused.insert(said.definition);
                add(said.expected, &said.platform, (said.definition, Some(name)), accusation);
            }
        }
        for named in &self.named {
            match named {
                Objection::Dissent { definition, .. } => {
                    accused.insert(*definition);
                }
                Objection::DisputedImage { definition, platform, image } => {
                    accused.insert(*definition);
                    let name = inputs::package_of(&self.trust.evidence, definition);
                    add(*image, platform, (*definition, name), accusation);
                }
                Objection::Withdrawal { .. } | Objection::Removal { .. } => {}
            }
        }
        doubted.extend(&accused);
        // Most trees have no objection, and then need not read their history.
        if !doubted.is_empty() {
            for entry in
                self.releases().flat_map(|one| &one.entries).filter(|one| doubted.contains(&one.definition))
            {
                let link = Link { is_listed: true, is_accused: accused.contains(&entry.definition) };
                add(entry.image, &entry.platform, (entry.definition, entry.name.parse().ok()), link);
            }
        }
        Ok(self.links.get_or_init(|| links))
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
            let link = Link { is_listed: has("listed"), is_accused: has("accused") };
            assert_eq!(link.carries(has("voted"), has("released")), carries, "{facts}");
        }
    }
}

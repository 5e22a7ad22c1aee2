//! Taking statements in one by one, then counting what was taken.

use super::objections::{Dissent, Said, Settlements};
use super::{CLOCK_SLACK, Rules, Signed, Tally, Vote};
use crate::prelude::*;
use crate::quorum::TooFew;
use crate::{
    Entry, FoundSignatures, Ground, Group, Key, KeyKind, Opinion, People, Person, Reproducer, Reproduction,
    Role, Statement,
};
use cairn_format::name::tag;
use core::cmp::Reverse;

/// Rules 1 to 5. What does not count is in [`Tally::ignored`]. [`Tally::too_few`] then applies the thresholds.
pub fn count(question: &Entry, signed: &[Signed], rules: Rules<'_>) -> Tally {
    let mut count = Count {
        question,
        rules,
        tally: Tally::default(),
        settlements: Settlements::default(),
        reviews: Vec::new(),
    };
    for one in signed {
        if let Err(why) = count.take(one) {
            count.tally.ignored.push((one.source.clone(), why));
        }
    }
    count.lost(signed);
    count.finish()
}

/// Why a statement does not count.
type Ignored = String;

struct Count<'a> {
    question: &'a Entry,
    rules: Rules<'a>,
    tally: Tally,
    settlements: Settlements,
    /// Where found, and by whom: judged when every author is known.
    reviews: Vec<(String, String)>,
}

impl Count<'_> {
    /// Takes one statement in, or says why it does not count.
    fn take(&mut self, one: &Signed) -> Result<(), Ignored> {
        let (person, key) =
            self.rules.people.owner(&one.fingerprint).ok_or("nobody in trust/keys has this key")?;
        let valid = |at| self.valid(one, person, key, at);
        match &one.statement {
            Statement::Reproduction(said) if said.role == Reproducer::Witness => {
                return about("a witness, who belongs in signatures/witnesses");
            }
            Statement::Reproduction(said) => {
                valid(said.timestamp).and(self.is_heard(
                    person,
                    said.entry.definition,
                    &said.entry.platform,
                ))?;
                self.reproduction(one, person, said)?;
            }
            Statement::Dispute(said) => {
                valid(said.timestamp).and(self.is_heard(person, said.definition, &said.platform))?;
                self.object(one, person, Said { got: said.got, disputes: true, timestamp: said.timestamp });
            }
            Statement::Settlement(said) => {
                valid(said.timestamp).and(self.same(said.definition, &said.platform))?;
                needs(person, Role::Root)?;
                self.settlements.add(&person.id, said);
            }
            Statement::Maintainer(said) => {
                valid(said.timestamp).and(self.opinion(said)).and(needs(person, Role::Maintainer))?;
                self.tally.maintainers.insert(person.id.clone());
            }
            Statement::Review(said) => {
                valid(said.timestamp).and(self.opinion(said)).and(needs(person, Role::Reviewer))?;
                self.reviews.push((one.source.clone(), person.id.clone()));
            }
            Statement::Snapshot(_) => return about("the whole set"),
            Statement::Set(_) => return about("a set, which belongs in signatures/sets"),
            Statement::Withdrawal(_) | Statement::Reinstatement(_) => {
                return about("a withdrawal, which belongs in signatures/withdrawals");
            }
            Statement::Root(_) => return about("the policy"),
        }
        Ok(())
    }

    /// Objections that the newest snapshot names and whose files are gone. Where the file is
    /// there, it says itself whether it counts.
    fn lost(&mut self, signed: &[Signed]) {
        let people = self.rules.people;
        for named in self.rules.named {
            let (Ground::Dissent(person), statement) = (named.ground(), named.statement) else { continue };
            let is_it = |one: &Signed| one.digest == statement && people.is_by(one, person);
            if self.same(named.definition, &named.platform).is_ok()
                && people.may_object(person, &statement)
                && !signed.iter().any(is_it)
            {
                self.tally.objections.insert(Dissent { person: person.to_owned(), statement, said: None });
            }
        }
    }

    /// Rule 1: the key counts, and did when it signed.
    fn valid(&self, one: &Signed, person: &Person, key: &Key, at: i64) -> Result<(), Ignored> {
        // The date in a statement is the signer's word, and a thief can backdate. So a revocation ignores it.
        if let Some(revoked) = key.revoked.filter(|_| !key.covers(&one.digest)) {
            return Err(format!("{}'s key was revoked on {}", person.id, date::show(revoked.0)));
        }
        // A vote that is dated ahead would outlast the maximum age.
        if at > self.rules.now.saturating_add(CLOCK_SLACK) {
            return Err(format!("signed in the future ({})", date::show(at)));
        }
        if !key.has_day(at) {
            return Err(format!("signed on {}, outside the days of {}'s key", date::show(at), person.id));
        }
        Ok(())
    }

    fn same(&self, definition: Digest, platform: &str) -> Result<(), Ignored> {
        if definition != self.question.definition {
            return about(&format!("definition {definition}"));
        }
        if platform != self.question.platform {
            return about(&format!("platform {platform}"));
        }
        Ok(())
    }

    fn opinion(&self, said: &Opinion) -> Result<(), Ignored> {
        if said.name != self.question.name {
            return about(said.name.as_str());
        }
        self.same(said.definition, &self.question.platform)
    }

    /// Rule 2: whose result is heard.
    fn is_heard(&self, person: &Person, definition: Digest, platform: &str) -> Result<(), Ignored> {
        self.same(definition, platform)?;
        needs(person, Role::Machine).or(needs(person, Role::Reproducer))
    }

    fn object(&mut self, one: &Signed, person: &Person, said: Said) {
        self.tally.objections.insert(Dissent {
            person: person.id.clone(),
            statement: one.digest,
            said: Some(said),
        });
    }

    fn reproduction(&mut self, one: &Signed, person: &Person, said: &Reproduction) -> Result<(), Ignored> {
        let question = self.question;
        if said.entry.image != question.image {
            // An alarm has no age: whoever got something else once has got it.
            self.object(
                one,
                person,
                Said { got: said.entry.image, disputes: false, timestamp: said.timestamp },
            );
            return about(&format!("image {}", said.entry.image));
        }
        // Older votes have the version itself after the colon, even if that is not a valid tag.
        let version = if question.version.is_empty() { "latest" } else { question.version.as_str() };
        let references = [tag(version).as_str(), version]
            .map(|tag| format!("{}/{}:{tag}", self.rules.policy.repository, question.name));
        if said.entry != *question || !references.contains(&said.reference) {
            return about(&format!("{} {}", said.reference, said.entry.version));
        }
        if said.timestamp < self.rules.oldest_vote {
            return Err(format!("signed on {}: older than the policy allows", date::show(said.timestamp)));
        }
        // A machine's key lies unattended, so it may raise an alarm but never stand in for a person.
        if person.is_machine() || said.role == Reproducer::Machine {
            self.tally.machines.push(person.id.clone());
            return Ok(());
        }
        let (fingerprint, organisation) = (one.fingerprint.clone(), person.organisation.clone());
        let vote = Vote { person: person.id.clone(), organisation, fingerprint, said: said.clone() };
        self.tally.all_votes.push((one.source.clone(), vote));
        Ok(())
    }

    /// Rules 2, 3 and 5 over what was taken in.
    fn finish(self) -> Tally {
        let Count { question, rules, mut tally, settlements, reviews } = self;
        // Of two at one second, the lower fingerprint and engine win, so that the order of files decides nothing.
        tally.all_votes.sort_by_cached_key(|(_, vote)| {
            (
                vote.person.clone(),
                Reverse(vote.said.timestamp),
                vote.fingerprint.clone(),
                vote.said.host.engine.clone(),
            )
        });
        for (source, vote) in &tally.all_votes {
            match tally.votes.last().filter(|newest| newest.person == vote.person) {
                None => tally.votes.push(vote.clone()),
                // The same vote, signed singly and in a set.
                Some(newest) if newest == vote => {}
                Some(_) => {
                    tally.ignored.push((source.clone(), format!("{} has a newer statement", vote.person)))
                }
            }
        }
        for (source, person) in reviews {
            if tally.maintainers.contains(&person) {
                tally
                    .ignored
                    .push((source, format!("{person} proposed this definition and cannot review it")));
            } else {
                tally.reviewers.insert(person);
            }
        }
        settlements.apply(question, rules, &mut tally);
        tally
    }
}

impl Tally {
    /// The key and the file of each person's newest vote among those that podman can read: single OpenPGP signatures.
    pub(crate) fn for_podman(&self, found: &FoundSignatures, people: &People) -> (Vec<String>, Vec<Vec<u8>>) {
        let is_openpgp = |vote: &Vote| {
            people.owner(&vote.fingerprint).is_some_and(|(_, key)| key.kind == KeyKind::Openpgp)
        };
        let readable = self.all_votes.iter().filter(|(_, vote)| is_openpgp(vote));
        let mut files: Vec<_> =
            readable.filter_map(|(source, vote)| Some((vote, found.files.get(source)?))).collect();
        files.dedup_by_key(|(vote, _)| vote.person.clone());
        files.into_iter().map(|(vote, file)| (vote.fingerprint.clone(), file.clone())).unzip()
    }

    /// Whether the person has proposed or reviewed the definition.
    pub fn has_opinion(&self, person: &str) -> bool {
        self.maintainers.contains(person) || self.reviewers.contains(person)
    }

    /// Rules 4 and 6: every number that does not reach the group's threshold.
    pub fn too_few(&self, group: &Group) -> Vec<TooFew> {
        let votes = &self.votes;
        let distinct = |fact: fn(&Vote) -> &str| {
            let values: BTreeSet<&str> = votes.iter().map(fact).filter(|value| !value.is_empty()).collect();
            values.len()
        };

        let rules = [
            ("reproducers", votes.len(), group.reproducers),
            ("organisations", distinct(|v| &v.organisation), group.organisations),
            ("CPU vendors", distinct(|v| &v.said.host.cpu), group.cpu_vendors),
            ("engines", distinct(|v| &v.said.host.engine), group.engines),
            ("distributions", distinct(|v| &v.said.host.distribution), group.distributions),
            ("maintainers", self.maintainers.len(), group.maintainers),
            ("reviewers", self.reviewers.len(), group.reviewers),
        ];
        let counted = rules.into_iter().map(|(what, have, need)| TooFew { what, have, need });
        counted.filter(|one| one.have < one.need).collect()
    }
}

fn about(something_else: &str) -> Result<(), Ignored> {
    Err(format!("is about {something_else}"))
}

fn needs(person: &Person, role: Role) -> Result<(), Ignored> {
    if person.roles.contains(&role) {
        return Ok(());
    }
    Err(format!("{} does not have the role {}", person.id, format!("{role:?}").to_lowercase()))
}

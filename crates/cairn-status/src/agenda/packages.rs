//! What each package lacks.

use super::recorded::Recorded;
use super::{Duty, Task, active};
use crate::impact::built_here;
use cairn_core::{Digest, Name, Result, Store, doing};
use cairn_sign::reviews::{Comparison, Release};
use cairn_trust::{
    Accept, Entry, FoundSignatures, Gate, Group, Judge, KeyKind, Role, Rules, Signed, Statement, Status,
    Subject, Tally, expiry, quorum,
};
use std::collections::BTreeSet;

/// A task, and how many people must do it.
struct Need {
    duty: Duty,
    text: String,
    people: Vec<String>,
    missing: usize,
}

fn need(duty: Duty, text: impl Into<String>, people: Vec<String>, missing: usize) -> Need {
    Need { duty, text: text.into(), people, missing }
}

/// The tasks on the gate's platform. Keeps those `finishers` who can each supply all that the images outside the
/// snapshot still lack. `is_asked_for` says whether this is the platform on the command line.
pub fn tasks(
    gate: &Gate,
    is_asked_for: bool,
    store: &Store,
    me: Option<&str>,
    finishers: &mut BTreeSet<String>,
) -> Result<Vec<Task>> {
    let judge = gate.judge()?;
    let (mut tasks, mut outdated) = (Vec::new(), BTreeSet::<&Name>::new());
    let mut differing = BTreeSet::<&Name>::new();
    for subject in gate.subjects().iter().filter(|subject| is_asked_for || is_wanted(gate, judge, subject)) {
        let found = judge
            .trust
            .about(&subject.name, subject.definition)
            .map_err(doing(format!("read the signatures of {}", subject.name)))?;
        let (built, built_at) =
            built_here(store, subject).map(|record| (record.image, record.finished)).unzip();
        let package = Package { judge, subject, found, built, built_at };
        let is_outdated = package.is_outdated() || subject.needs.keys().any(|input| outdated.contains(input));
        let needs = match (package.step_back(is_outdated), subject.image) {
            (Some(number), _) => {
                let text = format!("undoing a step back to snapshot {number}");
                vec![need(Duty::StepBack, text, Vec::new(), 1)]
            }
            // It can be neither built nor voted for until it is pinned again.
            _ if gate.pins(&subject.name).iter().any(|pin| pin.permit(Accept::Unvouched).is_err()) => {
                Vec::new()
            }
            (None, Some(image)) if !is_outdated => package.needs(gate, image, me),
            _ => {
                outdated.insert(&subject.name);
                vec![need(Duty::Record, "new digests", package.active(Role::Maintainer), usize::MAX)]
            }
        };
        let is_new = subject.image.is_some() && !package.is_listed();
        if package.built.is_some_and(|built| Some(built) != subject.image)
            || subject.needs.keys().any(|input| differing.contains(input))
        {
            differing.insert(&subject.name);
        }
        for Need { duty, text, mut people, missing } in needs {
            // This machine cannot vote for an image that it did not get, or for one that is built from it.
            if duty == Duty::Vote && differing.contains(&subject.name) {
                people.retain(|person| Some(person.as_str()) != me);
            }
            if is_new && matches!(duty, Duty::Record | Duty::Propose | Duty::Review | Duty::Vote) {
                finishers.retain(|person| missing == 1 && people.contains(person));
            }
            tasks.push(Task { people, ..Task::about(subject, duty, text) });
        }
    }
    Ok(tasks)
}

/// A package that has only ever been released for the other platform is left out on purpose, unless an image needs it.
fn is_wanted(gate: &Gate, judge: &Judge, subject: &Subject) -> bool {
    let was_released = |platform| !Release::all(judge, &Subject { platform, ..subject.clone() }).is_empty();
    subject.image.is_some()
        || was_released(subject.platform)
        || !was_released(subject.platform.other())
        || gate.recorded().keys().any(|name| gate.subject(name).is_none())
}

struct Package<'a> {
    judge: &'a Judge,
    subject: &'a Subject,
    found: &'a FoundSignatures,
    /// What this machine got.
    built: Option<Digest>,
    /// When it got that.
    built_at: Option<i64>,
}

impl Package<'_> {
    fn active(&self, role: Role) -> Vec<String> {
        active(&self.judge.trust.people, role, self.judge.now)
    }

    fn is_listed(&self) -> bool {
        self.subject.recorded().as_ref() == self.judge.released(&self.subject.name, self.subject.platform)
    }

    fn group(&self) -> &Group {
        self.judge.trust.policy.of(&self.subject.name)
    }

    fn is_outdated(&self) -> bool {
        let Subject { image: Some(image), definition, .. } = *self.subject else { return true };
        if self.is_listed() && self.built.is_none_or(|built| built == image) {
            return false;
        }
        let released =
            Release::all(self.judge, self.subject).into_iter().map(|one| (one.definition, one.image));
        let withdrawn =
            self.judge.named.iter().filter_map(|one| Some((one.definition, one.withdrawn_image()?)));
        let pairs: Vec<(Digest, Digest)> = released.chain(withdrawn).collect();
        let disputes = self.judge.disputed(&self.subject.entry(image)).unwrap_or_default();
        let is_disputed_elsewhere = disputes.iter().any(|(question, _)| question.definition != definition);

        let recorded = Recorded {
            built_equal: self.built.map(|built| built == image),
            is_claimed: pairs.contains(&(definition, image)) || self.voters(image) > 0,
            is_mismatched: is_disputed_elsewhere
                || pairs.iter().any(|pair| (pair.0 == definition) != (pair.1 == image)),
            is_outvoted: self.built.is_some_and(|built| {
                self.voters(built) >= self.group().reproducers.max(self.voters(image) + 1)
            }),
        };
        recorded.is_outdated()
    }

    /// How many people say that the definition gave them this image.
    fn voters(&self, image: Digest) -> usize {
        self.judge.tally(&self.subject.entry(image)).unwrap_or_default().votes.len()
    }

    /// The snapshot that it returns to. An outdated digest says nothing about that.
    fn step_back(&self, is_outdated: bool) -> Option<i64> {
        if self.is_listed() {
            return None;
        }
        let image = if is_outdated { None } else { self.subject.image };
        Comparison::of(self.judge, &Subject { image, ..self.subject.clone() }).step_back
    }

    fn needs(&self, gate: &Gate, image: Digest, me: Option<&str>) -> Vec<Need> {
        let trust = &self.judge.trust;
        let verdict = gate.verdict(&self.subject.name);
        if self.judge.names_withdrawn(image) {
            return vec![need(
                Duty::Replace,
                "a fix for the withdrawn image, or its removal",
                self.active(Role::Maintainer),
                1,
            )];
        }
        if verdict.status() == Status::Withdrawn && verdict.is_inherited() {
            return Vec::new();
        }
        let question = self.subject.entry(image);
        let mut needs = Vec::new();
        if let Some(me) = me
            && self.built.is_some_and(|built| built != image)
        {
            needs.extend(self.own_difference(&question, me));
        }
        // A dispute follows the image to later definitions.
        if verdict.status() == Status::Disputed
            && let Some((disputed, _)) = self.judge.disputed(&question).unwrap_or_default().first()
        {
            needs.push(self.settlement(disputed));
        }
        // No signature helps an image that is built from a disputed one.
        if verdict.status() == Status::Disputed {
            return needs;
        }
        // Asked for a later day, so that votes are renewed before they expire.
        let soon = trust.rules(self.judge.now + expiry::notice(trust.policy.maximum_age.signature_days));
        let mut tally = quorum::count(&question, &self.found.signed, soon);
        tally.votes.retain(|vote| gate.accepts_twins(vote.said.twins));

        needs.extend(self.opinions(&verdict.tally));
        needs.extend(self.surplus_proposals(&verdict.tally));
        needs.extend(self.votes(&tally));
        needs.extend(self.podman_votes(&question, soon, &tally));
        needs
    }

    fn own_difference(&self, question: &Entry, me: &str) -> Option<Need> {
        let Tally { objections: mut own, open, .. } = self.judge.tally(question).ok()?;
        own.retain(|one| one.person == me);
        let objected_at = own.iter().filter_map(|one| Some(one.said.as_ref()?.timestamp)).max();
        let (duty, text) = if own.is_empty() {
            (Duty::Dispute, "a dispute, because your build differs")
        } else if open.iter().any(|one| one.person == me) {
            return None;
        } else if objected_at.is_some() && self.built_at > objected_at {
            (Duty::Replace, "a fix, because your new build also differs from the settled image")
        } else {
            (Duty::Rebuild, "another build, because your dispute was settled")
        };
        Some(need(duty, text, vec![me.to_owned()], 1))
    }

    fn settlement(&self, question: &Entry) -> Need {
        let trust = &self.judge.trust;
        let open = self.judge.tally(question).unwrap_or_default().open;
        let mut roots = self.active(Role::Root);
        if open.is_empty() {
            return need(Duty::Replace, "the digest that the root signers chose", roots, 1);
        }
        for signed in trust.about(&question.name, question.definition).iter().flat_map(|found| &found.signed)
        {
            if let Statement::Settlement(said) = &signed.statement
                && let Some((person, key)) = trust.people.owner(&signed.fingerprint)
                && key.covers(&signed.digest)
                && said.image == question.image
                && open.iter().all(|objection| said.settles.contains(&objection.name()))
            {
                roots.retain(|root| *root != person.id);
            }
        }
        let objectors: Vec<&str> =
            open.iter().map(|one| one.person.as_str()).collect::<BTreeSet<_>>().into_iter().collect();
        // One signer can tie an image to another definition, whose honest votes then count against it. Settling that
        // would overrule a whole quorum.

        if question.definition != self.subject.definition
            && objectors.len() >= self.group().reproducers.max(2)
        {
            let text = "a fix that changes the image, which is disputed under another definition";
            return need(Duty::Replace, text, self.active(Role::Maintainer), 1);
        }
        if roots.iter().any(|root| !objectors.contains(&root.as_str())) {
            roots.retain(|root| !objectors.contains(&root.as_str()));
        }
        need(
            Duty::Settle,
            format!("a fix or a settlement of the dispute by {}", objectors.join(", ")),
            roots,
            1,
        )
    }

    /// Reviews wait for the proposals, because whoever proposes cannot review.
    fn opinions(&self, tally: &Tally) -> Vec<Need> {
        let group = self.group();
        let proposals = group.maintainers.saturating_sub(tally.maintainers.len());
        let reviews = group.reviewers.saturating_sub(tally.reviewers.len());
        let [maintainers, reviewers] = [Role::Maintainer, Role::Reviewer].map(|role| {
            let mut people = self.active(role);
            people.retain(|person| !tally.has_opinion(person));
            people
        });
        let [maintainers, reviewers] = divide(maintainers, proposals, reviewers, reviews);
        let needs = [
            need(Duty::Propose, "proposals", maintainers, proposals),
            need(Duty::Review, "reviews", reviewers, reviews),
        ];
        needs.into_iter().filter(|need| need.missing > 0).collect()
    }

    /// People who propose the same definition in separate clones can leave nobody to review it.
    fn surplus_proposals(&self, tally: &Tally) -> Option<Need> {
        let group = self.group();
        let has_surplus = tally.maintainers.len() > group.maintainers;
        let lacks_review = tally.reviewers.len() < group.reviewers;
        let mut barred = self.active(Role::Reviewer);
        barred.retain(|person| tally.maintainers.contains(person));
        if !has_surplus || !lacks_review || barred.is_empty() {
            return None;
        }
        let text = "a new comment in the definition, if all available reviewers have proposed it";
        Some(need(Duty::Replace, text, barred, 1))
    }

    fn votes(&self, tally: &Tally) -> Option<Need> {
        let mut short = tally.too_few(self.group());
        short.retain(|one| !matches!(one.what, "maintainers" | "reviewers"));
        let missing = short.iter().map(|one| one.need - one.have).max()?;
        let needs_others =
            short.iter().any(|one| one.what == "organisations" && one.need - one.have == missing);
        let people = self.judge.trust.people.active(Role::Reproducer, self.judge.now).filter(|person| {
            !tally.votes.iter().any(|vote| {
                vote.person == person.id || needs_others && vote.organisation == person.organisation
            })
        });
        let text = match short[0].what {
            "reproducers" => "votes".to_owned(),
            what => format!("votes with other {what}"),
        };
        Some(need(Duty::Vote, text, people.map(|person| person.id.clone()).collect(), missing))
    }

    /// podman counts only single signatures by current OpenPGP keys. `None` if it has enough, or never can.
    fn podman_votes(&self, question: &Entry, rules: Rules<'_>, all: &Tally) -> Option<Need> {
        let (trust, group) = (&self.judge.trust, self.subject.name.group());
        let wanted = self.group().reproducers;
        let able = || {
            trust
                .people
                .active(Role::Reproducer, self.judge.now)
                .filter(|person| person.has_openpgp_key(self.judge.now))
        };
        if !trust.policy.signs_per_image(group) || able().count() < wanted {
            return None;
        }
        let is_readable = |signed: &&Signed| {
            let owner = trust.people.owner(&signed.fingerprint);
            self.found.files.contains_key(&signed.source)
                && owner.is_some_and(|(_, key)| key.kind == KeyKind::Openpgp && key.revoked.is_none())
        };
        let readable: Vec<Signed> = self.found.signed.iter().filter(is_readable).cloned().collect();
        let tally = quorum::count(question, &readable, rules);
        let missing = wanted.checked_sub(tally.votes.len()).filter(|missing| *missing > 0)?;
        let people = able().filter(|person| !tally.votes.iter().any(|vote| vote.person == person.id));
        let text = if all.votes.len() < wanted { "votes" } else { "votes that podman can check" };
        Some(need(Duty::Vote, text, people.map(|person| person.id.clone()).collect(), missing))
    }
}

/// Whom to ask now for the missing proposals, and whom for the missing reviews. Nobody can give both.
fn divide(
    mut maintainers: Vec<String>,
    proposals: usize,
    mut reviewers: Vec<String>,
    reviews: usize,
) -> [Vec<String>; 2] {
    let needs_every_reviewer = reviewers.len() <= reviews;
    if needs_every_reviewer {
        maintainers.retain(|person| !reviewers.contains(person));
    }
    if proposals > 0 {
        reviewers.retain(|person| !maintainers.contains(person));
    }
    [maintainers, reviewers]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_only_reviewer_is_never_asked_to_propose() {
        let people = |names: &str| names.split_whitespace().map(str::to_owned).collect::<Vec<_>>();
        for (proposals, reviewers, asked) in [
            (1, "bob", ["ada", "bob"]),
            (1, "ada bob", ["ada bob", ""]),
            (1, "bob eve", ["ada bob", "eve"]),
            (0, "bob eve", ["ada bob", "bob eve"]),
        ] {
            assert_eq!(divide(people("ada bob"), proposals, people(reviewers), 1), asked.map(people));
        }
    }
}

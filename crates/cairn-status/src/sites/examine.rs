//! What one site lacks: first its signatures are compared with the clone's, and then its tags are read.

use super::{Finding, Site};
use cairn_core::text::redact;
use cairn_core::{Platform, Result, Store};
use cairn_fetch::skopeo::is_absent;
use cairn_publish::release;
use cairn_publish::tags::{self, BadTag, Fault};
use cairn_trust::{Bundle, Evidence, Gate, Snapshot, Status, destination, expiry};
use std::sync::Arc;

/// Registries limit requests, so a site that nobody named is asked for the tags of only so many packages.
const SAMPLE: usize = 10;

impl Site {
    /// `own` is what the clone would publish.
    pub(super) fn examine_signatures(&self, gate: &Gate, own: &Arc<Bundle>) -> Result<Finding> {
        let judge = gate.judge()?;
        let bundle = match &self.bundle {
            Ok(bundle) if bundle == own => return Ok(Finding::Current(judge.snapshot().ok().cloned())),
            Ok(bundle) => bundle,
            Err(why) if is_absent(why) => return Ok(Finding::Stale("it has no signatures yet".to_owned())),
            Err(why) if self.must_answer => return Ok(Finding::Stale(redact(why))),
            Err(why) => return Ok(Finding::Note(format!("was not checked: {}", redact(why)))),
        };
        let published = Evidence::Bundle(bundle.clone());
        let has_other_files = bundle.files.iter().any(|(path, bytes)| own.files.get(path) != Some(bytes));
        if has_other_files && let Err(why) = destination::check(&published, gate) {
            return Ok(Finding::Diverged(why));
        }
        if let Some(why) = destination::reason_to_wait(&published, gate) {
            return Ok(Finding::Waiting(why));
        }
        let Ok(theirs) = destination::client_view(&published, judge) else {
            return Ok(Finding::Stale(format!("root {} is not in force there", judge.trust.known.version)));
        };
        let own = Evidence::Bundle(own.clone());
        Ok(match harm(&destination::client_view(&own, judge)?, &theirs)? {
            Some(why) => Finding::Stale(why),
            None if destination::lacks_bad_news(&published, judge) => Finding::Behind,
            None => Finding::Current(theirs.judge()?.snapshot().ok().cloned()),
        })
    }

    /// Whether the site lacks bad news, or a renewal of the very images that it lists.
    pub(super) fn needs_signatures_now(&self, gate: &Gate) -> bool {
        let (Ok(judge), Ok(bundle)) = (gate.judge(), &self.bundle) else { return false };
        let published = Evidence::Bundle(bundle.clone());
        let lacks_snapshot = judge.snapshot().is_ok_and(|ours| {
            !bundle.files.keys().any(|path| path.starts_with(&format!("snapshots/{}/", ours.number)))
        });
        let is_renewal = || {
            let images = release::targets(gate).into_iter().map(|one| ((one.name, one.platform), one.image));
            destination::trusted_images(&published, gate) == images.collect()
        };
        destination::lacks_bad_news(&published, judge) || lacks_snapshot && is_renewal()
    }

    /// `snapshot` is the one in force at the site. Returns nothing if the tags serve its images.
    pub(super) fn examine_tags(&self, store: &Store, gate: &Gate, snapshot: &Snapshot) -> Option<Finding> {
        let mut packages = tags::expected(gate, snapshot);
        if !self.must_answer {
            packages.truncate(SAMPLE);
        }
        let bad = tags::check(store, &self.place, &packages);
        // A package that has changed since its release cannot be published from this tree.
        let is_repairable = |one: &BadTag| {
            one.fault == Fault::Wrong
                && one.platforms.iter().all(|on| gate.on(*on).verdict(&one.name).is_trusted())
        };
        let first = bad.iter().min_by_key(|one| (!is_repairable(one), one.fault == Fault::Absent))?;
        let tag = format!("{}:{}", first.name, first.tag);
        let wrong = format!("the tag {tag} does not serve what was released");
        Some(match first.fault {
            Fault::Wrong if is_repairable(first) => Finding::Stale(wrong),
            Fault::Wrong => {
                Finding::Damaged(format!("{wrong}; publish the next release, or the commit of the last"))
            }
            Fault::Foreign => {
                Finding::Damaged(format!("the index of {tag} has an entry that was never released"))
            }
            Fault::Absent => Finding::Note(format!(
                "serves no tag for {} of the {} packages checked, such as {}",
                bad.len(),
                packages.len(),
                first.name
            )),
        })
    }
}

/// What users of `theirs` suffer and users of `ours` would not.
fn harm(ours: &Gate, theirs: &Gate) -> Result<Option<String>> {
    let (own, site) = (ours.judge()?, theirs.judge()?);
    if let (Ok(new), Some(old)) = (own.snapshot(), site.last_complete()) {
        let deadline = expiry::of_snapshot(old, &site.trust.policy, site.now);
        if deadline.is_due && old.number < new.number {
            return Ok(Some(format!("its {deadline}")));
        }
    }
    let mut withdrawn = own.named.iter().filter_map(|named| named.withdrawn_image());
    if let Some(image) = withdrawn.find(|image| !site.names_withdrawn(*image)) {
        return Ok(Some(format!("it lacks the withdrawal of {image}")));
    }
    for platform in Platform::ALL {
        let (ours, theirs) = (ours.on(platform), theirs.on(platform));
        for (name, image) in theirs.recorded().iter().chain(ours.recorded()) {
            let [here, there] = [ours, theirs].map(|view| view.verdict_on(name, *image).status());
            if is_harmful(here, there) {
                return Ok(Some(format!(
                    "{name} for {platform} is {} there, and {} here",
                    there.name(),
                    here.name()
                )));
            }
        }
    }
    Ok(None)
}

/// For one image's verdicts in the clone and at the site.
fn is_harmful(here: Status, there: Status) -> bool {
    matches!(
        (here, there),
        (Status::Replaced | Status::Withdrawn | Status::Disputed, Status::Trusted)
            | (Status::Trusted, Status::Unvouched | Status::Refused | Status::Disputed | Status::Withdrawn)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_site_is_due_when_its_users_lose_something_but_not_when_the_clone_does() {
        for (here, there, is_due) in [
            (Status::Withdrawn, Status::Trusted, true),
            (Status::Replaced, Status::Trusted, true),
            (Status::Trusted, Status::Refused, true),
            (Status::Trusted, Status::Withdrawn, true),
            (Status::Unvouched, Status::Trusted, false),
            (Status::Refused, Status::Refused, false),
        ] {
            assert_eq!(is_harmful(here, there), is_due, "{here:?} {there:?}");
        }
    }
}

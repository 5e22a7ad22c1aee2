//! Which released definitions a definition is compared with, and whether it is a step back.

use cairn_core::Digest;
use cairn_trust::{Entry, Judge, Stale, Subject, Unaccepted, inputs};

/// A package as a complete snapshot lists it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Release {
    pub snapshot: i64,
    pub definition: Digest,
    pub image: Digest,
    /// What `definition` is the hash of, unless the tree has lost that.
    pub text: Option<String>,
}

impl Release {
    /// The releases of a package on its platform, newest first. There are none in a tree that lacks the snapshot
    /// that this machine verified last: a comparison with an older one would hide that a fix is undone.
    pub fn all(judge: &Judge, subject: &Subject) -> Vec<Release> {
        if let Err(Stale::Unaccepted {
            source: Unaccepted::Rollback { .. } | Unaccepted::Replaced(_), ..
        }) = judge.snapshot()
        {
            return Vec::new();
        }

        let mut releases: Vec<Release> = Vec::new();
        for snapshot in judge.last_complete().into_iter().chain(judge.releases().rev()) {
            let Some(entry) = snapshot.listed(&subject.name, subject.platform.as_str()) else {
                continue;
            };
            let (definition, image) = (entry.definition, entry.image);
            if releases.last().is_none_or(|newer| (newer.definition, newer.image) != (definition, image)) {
                let text = judge.trust.evidence.text(&definition);
                releases.push(Release { snapshot: snapshot.number, definition, image, text });
            }
        }
        releases
    }

    /// Whether it has all its proposals and reviews. A snapshot can list a definition that lacks them.
    pub fn was_read(&self, judge: &Judge, subject: &Subject) -> bool {
        let tally = judge
            .tally(&Entry { definition: self.definition, ..subject.entry(self.image) })
            .unwrap_or_default();
        let group = judge.trust.policy.of(&subject.name);
        tally.maintainers.len() >= group.maintainers && tally.reviewers.len() >= group.reviewers
    }

    /// Whether the two definitions differ at most in the images of their inputs.
    fn has_files_of(&self, other: &Release) -> bool {
        match (&self.text, &other.text) {
            (Some(own), Some(other)) => inputs::only_changed(own, other).is_some(),
            _ => self.definition == other.definition,
        }
    }
}

/// How a definition is shown.
#[derive(Debug, Default)]
pub struct Comparison {
    /// The last release of another definition. If that lacks readers, the last one that has them follows.
    pub bases: Vec<Release>,
    /// Whether the team has read one of the bases. Otherwise the definition is also shown whole.
    pub has_read_base: bool,
    /// Whether the last release has this very definition.
    pub is_released: bool,
    /// The snapshot whose files or image it returns to.
    pub step_back: Option<i64>,
}

impl Comparison {
    pub fn of(judge: &Judge, subject: &Subject) -> Comparison {
        // No release has a definition's digest as its image.
        let (definition, image) = (subject.definition, subject.image.unwrap_or(subject.definition));
        let new = Release { snapshot: 0, definition, image, text: Some(subject.text.to_string()) };
        Comparison::choose(&new, &Release::all(judge, subject), |release| release.was_read(judge, subject))
    }

    fn choose(new: &Release, releases: &[Release], was_read: impl Fn(&Release) -> bool) -> Comparison {
        let others = || releases.iter().filter(|release| release.definition != new.definition);
        let last = others().next();
        let last_read = match last {
            // Skipping a release whose text is lost would hide that its changes are undone.
            Some(Release { text: None, .. }) => None,
            _ => others().find(|release| release.text.is_some() && was_read(release)),
        };
        let mut bases: Vec<Release> = last.into_iter().chain(last_read).cloned().collect();
        bases.dedup();
        Comparison {
            bases,
            has_read_base: last_read.is_some(),
            is_released: releases.first().is_some_and(|last| last.definition == new.definition),
            step_back: step_back(new, releases),
        }
    }
}

/// Age goes by the first release, so an update is not old just because another branch renewed the snapshot after it.
fn step_back(new: &Release, releases: &[Release]) -> Option<i64> {
    let last = releases.first().filter(|last| !last.has_files_of(new))?;
    let introduced = releases.iter().rposition(|release| release.has_files_of(last))?;
    let comes_back =
        |old: &&Release| old.has_files_of(new) || (old.image == new.image && old.image != last.image);
    releases[introduced + 1..].iter().find(comes_back).map(|old| old.snapshot)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `a1x` has the files `a`, the input `1` and the image `x`. With `?` it lacks readers, and with `!` its text.
    fn release(word: &str, snapshot: i64) -> Release {
        let hash = |at: usize| Digest::of(&word.as_bytes()[at..=at]);
        let text = format!("recipe {} Containerfile\nimage core/input {}\n", hash(0), hash(1));
        let definition = Digest::of(text.as_bytes());
        Release {
            snapshot,
            definition,
            image: hash(2),
            text: if word.ends_with('!') { None } else { Some(text) },
        }
    }

    #[test]
    fn nothing_that_a_committer_deletes_or_reverts_hides_a_change() {
        for (case, history, new, bases, whole, step_back) in [
            ("a first release", "", "a1x", &[][..], true, None),
            ("an update", "a1x b1y", "c1z", &[2], false, None),
            ("a late review", "a1x b1y", "b1y", &[1], false, None),
            ("a release that nobody read", "a1x b1y?", "c1z", &[2, 1], false, None),
            ("no release was read", "a1x?", "b1y", &[1], true, None),
            ("the text was deleted", "a1x b1y!", "c1z", &[2], true, None),
            ("a revert", "a1x b1y", "a1x", &[2], false, Some(1)),
            ("a revert on a newer input", "a1x b1y b2z", "a2w", &[3], false, Some(1)),
            ("a revert with a new comment", "a1x b1y", "c1x", &[2], false, Some(1)),
            ("a revert and deleted reviews", "a1x b1y?", "a1x", &[2], true, Some(1)),
            ("a revert and deleted texts", "a1x! b1y!", "a1x", &[2], true, Some(1)),
            ("two new comments", "a1x b1x", "c1x", &[2], false, None),
            ("a new input gives an old image", "a1x a2y", "a3x", &[2], false, None),
            ("a branch that a renewal overtook", "a1x b1y a1x", "b1y", &[3], false, None),
        ] {
            let words: Vec<&str> = history.split_whitespace().collect();
            let mut releases: Vec<Release> =
                words.iter().zip(1..).map(|(word, at)| release(word, at)).collect();
            releases.reverse();
            let was_read = |one: &Release| !words[one.snapshot as usize - 1].ends_with('?');
            let chosen = Comparison::choose(&release(new, 0), &releases, was_read);
            let numbers: Vec<i64> = chosen.bases.iter().map(|base| base.snapshot).collect();
            assert_eq!(
                (&numbers[..], !chosen.has_read_base, chosen.step_back),
                (bases, whole, step_back),
                "{case}"
            );
        }
    }
}

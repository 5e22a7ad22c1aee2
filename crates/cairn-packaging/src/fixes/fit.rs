//! Whether a source lacks a fix that was written for another release. Nothing is applied: the lines of each hunk are
//! looked for in the file that it changes.

use std::collections::{BTreeMap, BTreeSet};

/// Like GNU patch, this ignores up to two lines of context at each end of a hunk.
const MAX_FUZZ: usize = 2;

/// The texts of a source's files, by path.
pub type Files = BTreeMap<String, String>;

/// How sure it is that a source lacks a fix, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fit {
    /// The source has the code that the fix changes, in another form.
    NeedsPorting,
    AppliesWithFuzz,
    Applies,
}

#[derive(Clone, Copy, PartialEq)]
enum State {
    Applies,
    AppliesWithFuzz,
    AlreadyApplied,
    /// Most of the lines that it expects are in the file, but not together.
    Similar,
    Unrelated,
}

impl State {
    fn applies(&self) -> bool {
        matches!(self, State::Applies | State::AppliesWithFuzz)
    }
}

struct Hunk<'a> {
    path: &'a str,
    /// Each line with its sign.
    lines: Vec<(char, &'a str)>,
}

/// The files that a patch changes.
pub fn paths(patch: &str) -> impl Iterator<Item = &str> {
    hunks(patch).into_iter().map(|hunk| hunk.path)
}

/// Whether `taken` makes every change that `patches` make, whatever either is called and whichever CVE it names.
pub fn is_within(patches: &[&str], taken: &[String]) -> bool {
    fn changes(patch: &str) -> impl Iterator<Item = (char, &str)> {
        hunks(patch).into_iter().flat_map(|hunk| hunk.lines).filter(|(sign, _)| *sign != ' ')
    }
    let made = BTreeSet::from_iter(taken.iter().flat_map(|patch| changes(patch)));
    !made.is_empty() && patches.iter().flat_map(|patch| changes(patch)).all(|change| made.contains(&change))
}

/// How the patches for one CVE fit. `None` if the source has the fix, or lacks the code.
pub fn of(patches: &[&str], files: &Files) -> Option<Fit> {
    // A missing file says nothing: it is usually a test that the patch adds, or that Debian has removed.
    let states = |patch: &&str| {
        Vec::from_iter(hunks(patch).iter().filter_map(|hunk| Some(hunk.state(files.get(hunk.path)?))))
    };
    let patches = Vec::from_iter(patches.iter().map(states));
    let all = patches.concat();
    let applies = |states: &[State]| !states.is_empty() && states.iter().all(State::applies);
    if applies(&all) {
        return Some(if all.contains(&State::AppliesWithFuzz) { Fit::AppliesWithFuzz } else { Fit::Applies });
    }
    let is_missing = match all.iter().filter(|one| **one == State::AlreadyApplied).count() {
        0 => all.iter().any(|one| *one != State::Unrelated),
        // The source may have the beginning of a fix, and lack most of it or the patch that completes it.
        applied => {
            all.iter().filter(|one| one.applies()).count() > applied
                || patches.last().is_some_and(|last| applies(last))
        }
    };
    is_missing.then_some(Fit::NeedsPorting)
}

fn hunks(patch: &str) -> Vec<Hunk<'_>> {
    let (mut hunks, mut path, mut lines) = (Vec::new(), "", patch.lines());
    while let Some(line) = lines.next() {
        path = super::hunks::changed_file(line).unwrap_or(path);
        // Only the counts tell a hunk's last line from the `-- ` or `--- a/file` that follows it.
        let Some((mut old, mut new)) = lengths(line) else { continue };
        let mut hunk = Hunk { path, lines: Vec::new() };
        while (old > 0 || new > 0)
            && let Some(line) = lines.next()
        {
            let mut characters = line.chars();
            // Editors remove the blank from an empty line of context.
            let sign = characters.next().unwrap_or(' ');
            if sign != '\\' {
                old = old.saturating_sub(usize::from(sign != '+'));
                new = new.saturating_sub(usize::from(sign != '-'));
                hunk.lines.push((sign, characters.as_str()));
            }
        }
        hunks.push(hunk);
    }
    hunks
}

/// 8 and 11 for `@@ -241,8 +241,11 @@`.
fn lengths(line: &str) -> Option<(usize, usize)> {
    let mut ranges = line.strip_prefix("@@ -")?.split(' ');
    let mut length = || ranges.next()?.split_once(',').map_or(Some(1), |(_, length)| length.parse().ok());
    length().zip(length())
}

impl Hunk<'_> {
    fn state(&self, file: &str) -> State {
        let file = Vec::from_iter(file.lines());
        if self.lines.iter().all(|(sign, _)| *sign == '+') && !file.is_empty() {
            return State::AlreadyApplied;
        }
        let has = |lines: &[&str]| !lines.is_empty() && file.windows(lines.len()).any(|found| found == lines);
        let mut lines = &self.lines[..];
        for fuzz in 0..=MAX_FUZZ {
            let without = |other| Vec::from_iter(lines.iter().filter(|one| one.0 != other).map(|one| one.1));
            let (old, new) = (without('+'), without('-'));
            // One side can be a part of the other, and then only the longer one is evidence.
            match (has(&old), has(&new)) {
                (true, true) if new.len() > old.len() => return State::AlreadyApplied,
                (true, _) if fuzz == 0 => return State::Applies,
                (true, _) => return State::AppliesWithFuzz,
                (false, true) => return State::AlreadyApplied,
                (false, false) => {}
            }
            if let [(' ', _), rest @ ..] = lines {
                lines = rest;
            }
            if let [rest @ .., (' ', _)] = lines {
                lines = rest;
            }
        }
        if self.has_most(&file, &['+']) {
            State::AlreadyApplied
        } else if self.has_most(&file, &[' ', '-']) {
            State::Similar
        } else {
            State::Unrelated
        }
    }

    /// Whether the file has more than half of the lines with these signs, anywhere. Lines such as `}` do not count.
    fn has_most(&self, file: &[&str], signs: &[char]) -> bool {
        let lines = self
            .lines
            .iter()
            .filter(|(sign, text)| signs.contains(sign) && text.contains(char::is_alphanumeric));
        let (found, missing): (Vec<&(char, &str)>, Vec<_>) =
            lines.partition(|(_, text)| file.iter().any(|line| line.trim() == text.trim()));
        found.len() > missing.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FIX: &str = "Subject: a fix\n--- a/x.c\n+++ b/x.c\n@@ -1,5 +1,6 @@ f()\n one\n two\n-flaw\n+check\n+fixed\n\n three\n\
                       --- /dev/null\n+++ b/test.c\n@@ -0,0 +1 @@\n+test\n-- \n2.47\n";

    fn fit(patches: &[&str], file: &str) -> Option<Fit> {
        of(patches, &[("x.c".to_owned(), file.to_owned())].into())
    }

    #[test]
    fn a_missing_fix_is_found_even_if_the_code_around_it_has_changed() {
        for (file, expected) in [
            ("zero\none\ntwo\nflaw\n\nthree\n", Some(Fit::Applies)),
            ("one\r\ntwo\r\nflaw\r\n\r\nthree\r\n", Some(Fit::Applies)),
            ("other\ntwo\nflaw\n\nother\n", Some(Fit::AppliesWithFuzz)),
            ("one\ntwo\nrenamed flaw\n\nthree\n", Some(Fit::NeedsPorting)),
            ("one\ntwo\ncheck\nfixed\n\nthree\n", None),
            ("one\ntwo\n  check\nlog\n  fixed\n\nthree\n", None),
            ("all\nrewritten\n", None),
        ] {
            assert_eq!(fit(&[FIX], file), expected, "{file}");
        }
        assert_eq!(of(&[FIX], &Files::new()), None);
    }

    #[test]
    fn a_patch_that_is_taken_under_another_name_is_recognised_but_half_of_it_is_not() {
        let taken = |text: &str| is_within(&[FIX], &[text.to_owned()]);
        assert!(taken(&FIX.replace("a fix", "CVE-2030-1111").replace(" one", " other")));
        assert!(!taken(&FIX.replace("+fixed", "+flawed")));
    }

    #[test]
    fn added_lines_are_not_asked_for_twice() {
        let fix = "+++ b/x.c\n@@ -1 +1,2 @@\n one\n+check\n";
        assert_eq!([fit(&[fix], "one\n"), fit(&[fix], "one\ncheck\n")], [Some(Fit::Applies), None]);
    }

    #[test]
    fn half_of_a_fix_does_not_count_as_the_whole() {
        let rest = "+++ b/x.c\n@@ -1 +1 @@\n-second flaw\n+gone\n";
        assert_eq!(
            fit(&[FIX, rest], "one\ntwo\ncheck\nfixed\n\nthree\nsecond flaw\n"),
            Some(Fit::NeedsPorting)
        );
    }
}

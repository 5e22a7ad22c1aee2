//! Changes to ranges of a text, and the result as a new text or as a diff.

use std::ops::Range;

/// The number of unchanged lines on each side of a change in a diff.
const CONTEXT: usize = 2;

pub struct Edits<'a> {
    text: &'a str,
    /// Sorted and disjoint. Insertions at one place stay in the order in which they were made.
    list: Vec<(Range<usize>, String)>,
}

impl<'a> Edits<'a> {
    pub fn new(text: &'a str) -> Edits<'a> {
        Edits { text, list: Vec::new() }
    }

    pub fn iter(&self) -> impl Iterator<Item = &(Range<usize>, String)> {
        self.list.iter()
    }

    /// The new text of an edit that overlaps `range`.
    pub fn overlapping(&self, range: &Range<usize>) -> Option<&str> {
        let found = self.iter().find(|(old, _)| old.start < range.end && range.start < old.end);
        found.map(|(_, new)| new.as_str())
    }

    /// Whether one edit replaces or removes all of `range`.
    pub fn covers(&self, range: &Range<usize>) -> bool {
        self.iter().any(|(old, _)| old.start <= range.start && range.end <= old.end)
    }

    /// Does nothing where an earlier edit has changed the text already.
    pub fn replace(&mut self, range: Range<usize>, new: impl Into<String>) {
        let new = new.into();
        if self.overlapping(&range).is_none() && self.text[range.clone()] != new {
            let index =
                self.list.partition_point(|(old, _)| (old.start, old.end) <= (range.start, range.end));
            self.list.insert(index, (range, new));
        }
    }

    pub fn insert_line_before(&mut self, range: &Range<usize>, line: &str) {
        let start = self.whole_lines(range).start;
        self.replace(start..start, format!("{line}{}", self.newline()));
    }

    pub fn insert_line_after(&mut self, range: &Range<usize>, line: &str) {
        let end = self.text[..self.whole_lines(range).end].trim_end_matches(['\r', '\n']).len();
        self.replace(end..end, format!("{}{line}", self.newline()));
    }

    /// This supersedes earlier edits inside the range.
    pub fn remove_lines(&mut self, range: &Range<usize>) {
        self.list.retain(|(old, _)| old.end <= range.start || range.end <= old.start);
        self.replace(self.whole_lines(range), "");
    }

    fn newline(&self) -> &'static str {
        if self.text.contains("\r\n") { "\r\n" } else { "\n" }
    }

    fn whole_lines(&self, range: &Range<usize>) -> Range<usize> {
        let start = self.text[..range.start].rfind('\n').map_or(0, |index| index + 1);
        start..self.text[range.end..].find('\n').map_or(self.text.len(), |index| range.end + index + 1)
    }

    pub fn apply(&self) -> String {
        self.apply_within(0..self.text.len())
    }

    fn apply_within(&self, part: Range<usize>) -> String {
        let (mut result, mut done) = (String::new(), part.start);
        let is_inside = |old: &Range<usize>| part.contains(&old.start) || part.end == self.text.len();
        for (old, new) in self.iter().filter(|(old, _)| old.start >= part.start && is_inside(old)) {
            result.extend([&self.text[done..old.start], new]);
            done = old.end;
        }
        result + &self.text[done..part.end]
    }

    /// The number of the line that an offset of the old text is on after the edits.
    pub fn new_line_number(&self, offset: usize) -> usize {
        let lines = |text: &str| text.matches('\n').count();
        let mut number = lines(&self.text[..offset]) + 1;
        for (old, new) in self.iter().filter(|(old, _)| old.start <= offset) {
            number += if old.end <= offset { lines(new) } else { 0 };
            number -= lines(&self.text[old.start..old.end.min(offset)]);
        }
        number
    }

    /// Every line of both texts, with a space, `-` or `+` in front.
    fn marked_lines(&self) -> Vec<String> {
        let mut parts: Vec<Range<usize>> = Vec::new();
        for part in self.iter().map(|(old, _)| self.whole_lines(old)) {
            match parts.last_mut() {
                Some(last) if part.start <= last.end => last.end = part.end,
                _ => parts.push(part),
            }
        }
        let (mut lines, mut done) = (Vec::new(), 0);
        for part in parts {
            lines.extend(marked(' ', self.text[done..part.start].lines()));
            done = part.end;
            lines.extend(compare(&self.text[part.clone()], &self.apply_within(part)));
        }
        lines.extend(marked(' ', self.text[done..].lines()));
        lines
    }

    /// The edits as a unified diff, for people to read.
    pub fn diff(&self, path: &str) -> String {
        let lines = self.marked_lines();
        let mut hunks: Vec<Range<usize>> = Vec::new();
        for index in (0..lines.len()).filter(|index| !lines[*index].starts_with(' ')) {
            let hunk = index.saturating_sub(CONTEXT)..lines.len().min(index + CONTEXT + 1);
            match hunks.last_mut() {
                Some(last) if hunk.start <= last.end => last.end = hunk.end,
                _ => hunks.push(hunk),
            }
        }
        let mut diff = format!("--- {path}\n+++ {path}\n");
        for hunk in hunks {
            let side = |other: char| {
                let count = |lines: &[String]| lines.iter().filter(|line| !line.starts_with(other)).count();
                format!("{},{}", count(&lines[..hunk.start]) + 1, count(&lines[hunk.clone()]))
            };
            diff += &format!("@@ -{} +{} @@\n{}\n", side('+'), side('-'), lines[hunk.clone()].join("\n"));
        }
        diff
    }
}

fn marked<'a>(mark: char, lines: impl Iterator<Item = &'a str>) -> impl Iterator<Item = String> {
    lines.map(move |line| format!("{mark}{line}"))
}

/// Marks the lines of two short texts. An old line counts as kept if it is among the remaining new ones.
fn compare(old: &str, new: &str) -> Vec<String> {
    let (mut lines, mut new) = (Vec::new(), new.lines());
    for line in old.lines() {
        match new.clone().position(|other| other == line) {
            Some(added) => {
                lines.extend(marked('+', new.by_ref().take(added)));
                lines.extend(marked(' ', new.by_ref().take(1)));
            }
            None => lines.push(format!("-{line}")),
        }
    }
    lines.extend(marked('+', new));
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_diff_and_the_line_numbers_describe_the_new_file() {
        let mut edits = Edits::new("a\nb\nc\nd\ne\nf\ng\nh");
        edits.remove_lines(&(0..1));
        edits.insert_line_after(&(14..15), "i");
        assert_eq!(edits.apply(), "b\nc\nd\ne\nf\ng\nh\ni");
        assert_eq!(
            edits.diff("F"),
            "--- F\n+++ F\n@@ -1,3 +1,2 @@\n-a\n b\n c\n@@ -7,2 +6,3 @@\n g\n h\n+i\n"
        );
        assert_eq!(edits.new_line_number(4), 2);
    }
}

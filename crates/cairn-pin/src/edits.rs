//! Changes to ranges of a text, and the result as a new text or as a diff.

use std::ops::Range;

use similar::TextDiff;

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
        let (mut result, mut done) = (String::new(), 0);
        for (old, new) in self.iter() {
            result.extend([&self.text[done..old.start], new]);
            done = old.end;
        }
        result + &self.text[done..]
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

    /// The edits as a unified diff, for people to read.
    pub fn diff(&self, path: &str) -> String {
        let new = self.apply();
        let (old, new): (Vec<_>, Vec<_>) = (self.text.lines().collect(), new.lines().collect());
        let diff = TextDiff::from_slices(&old, &new);
        diff.unified_diff().context_radius(2).missing_newline_hint(false).header(path, path).to_string()
    }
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

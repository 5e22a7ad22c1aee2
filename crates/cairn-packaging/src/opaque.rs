//! Whether everything that nobody can read is deleted before use or has its reason.

use std::collections::{BTreeMap, BTreeSet};

use cairn_build::seeds::list::Line;
use cairn_core::containerfile::ignore::{BadPattern, Patterns};

use crate::deletions::Deletions;
use crate::file_type::Kind;
use crate::scan::BinaryFile;

/// Files of one directory that are neither deleted nor listed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unexplained {
    /// The directory, empty for that of the archive; or the file, if it is one.
    pub path: String,
    /// What they are, in one line.
    pub what: String,
}

/// What a person has to look at.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Review {
    /// By directory.
    pub unexplained: Vec<Unexplained>,
    /// Numbers of the lines of `opaque` that fit nothing.
    pub idle: Vec<usize>,
    /// How many images, fonts and the like there are; nobody has to explain those.
    pub data: usize,
}

/// Holds what was `found` against what is deleted before use and the list.
///
/// # Errors
///
/// A pattern of a deletion that means nothing.
pub fn review(found: &[BinaryFile], deletions: &Deletions, listed: &[Line]) -> Result<Review, BadPattern> {
    let removed = Patterns::new(&deletions.removed)?;
    let mut review = Review::default();
    let mut used = BTreeSet::new();
    let mut open: BTreeMap<&str, Vec<&BinaryFile>> = BTreeMap::new();
    for one in found {
        if !one.kind.is_opaque() {
            review.data += 1;
            continue;
        }
        let mut explained = one.names().any(|path| removed.fit(path))
            || deletions.excluded.iter().any(|exclusion| exclusion.covers(one));
        for line in listed.iter().filter(|line| one.names().any(|path| line.fits(path))) {
            used.insert(line.number);
            explained = true;
        }
        if !explained {
            open.entry(directory(&one.path)).or_default().push(one);
        }
    }
    review.unexplained = open.into_iter().map(|(directory, files)| unexplained(directory, &files)).collect();
    review.idle = listed.iter().map(|line| line.number).filter(|number| !used.contains(number)).collect();
    Ok(review)
}

fn directory(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(directory, _)| directory)
}

fn unexplained(directory: &str, files: &[&BinaryFile]) -> Unexplained {
    if let [one] = files {
        let what = format!("{}, {} bytes", one.kind.describe(), one.bytes);
        return Unexplained { path: one.path.clone(), what };
    }
    let mut kinds: BTreeMap<Kind, usize> = BTreeMap::new();
    files.iter().for_each(|one| *kinds.entry(one.kind).or_default() += 1);
    let kinds: Vec<String> =
        kinds.iter().map(|(kind, count)| format!("{count} × {}", kind.describe())).collect();
    let first = files.first().map_or("", |one| one.path.as_str());
    let first = first.rsplit('/').next().unwrap_or_default();
    Unexplained { path: directory.to_owned(), what: format!("{}, as {first}", kinds.join(", ")) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use cairn_build::seeds::list;

    #[test]
    fn everything_is_deleted_or_listed_or_said() {
        let file = |path: &str, kind| BinaryFile::new(path, kind, 7);
        let found = [
            file("a.o", Kind::Program("ELF")),
            file("doc/logo.png", Kind::Data("PNG")),
            file("tests/1.xz", Kind::Packed("xz")),
            file("tests/2.xz", Kind::Packed("xz")),
            file("tests/2.tar!bin/x", Kind::Program("ELF")),
            file("tests/b", Kind::Unknown),
        ];
        let look = |removed: &[&str], listed: &str| {
            let removed = removed.iter().map(ToString::to_string).collect();
            let deletions = Deletions { removed, ..Deletions::default() };
            let listed = list::parse(listed).expect("a good list");
            let review = review(&found, &deletions, &listed).expect("good patterns");
            let open = review.unexplained.iter().map(|one| format!("{}: {}", one.path, one.what));
            (open.collect::<Vec<_>>(), review.idle, review.data)
        };
        let program = "a.o: a program (ELF), 7 bytes".to_owned();
        let archives = "tests: 2 × an archive (xz), 1 × bytes of no known kind, as 1.xz".to_owned();
        let inner = "tests/2.tar!bin/x: a program (ELF), 7 bytes".to_owned();
        assert_eq!(look(&[], ""), (vec![program.clone(), archives, inner.clone()], vec![], 1));
        assert_eq!(look(&["tests"], ""), (vec![program], vec![], 1));
        assert_eq!(look(&["*.o"], "tests  data\n*.dll  old\n").1, [2]);
        let bytes = "tests/b: bytes of no known kind, 7 bytes".to_owned();
        assert_eq!(look(&["*.o", "tests/*.xz"], "").0, [bytes.clone(), inner]);
        assert_eq!(look(&["*.o", "tests/*.xz"], "bin/x  in the archive inside\n").0, [bytes]);
        assert_eq!(look(&["*.o", "tests/*.xz", "tests/b"], "tests/2.tar!bin/x  as suggested\n").0.len(), 0);
        assert_eq!(look(&["*.o"], "tests  data\n").0, Vec::<String>::new());
    }
}

//! What a build takes out of its sources before it uses them, read off the RUN lines.
//!
//! ```text
//! RUN tar xf x.tar.xz --strip-components=1 --exclude='*/tests/files' \
//!  && rm -r contrib/win32 && find . -name '*.o' -delete \
//!  && ./configure && make
//! ```
//!
//! excludes `*/tests/files`, and removes `contrib/win32` and `**/*.o`. Only commands in front of the
//! first one that does more than unpack, patch, move and delete count: what is removed
//! later may have been used. Nothing is guessed: a deletion that is written in another
//! way is not seen, and the file wants its line in `opaque`.

use cairn_core::containerfile::expand::{Meter, Rules, expand};
use cairn_core::containerfile::wildcard::glob;
use cairn_core::containerfile::{Kind, Recipe};

use crate::scan::BinaryFile;
use crate::shell::{self, Command, is_in};

/// Programs that only prepare.
const PREPARE: &str = "tar rm find cd mkdir mv cp ln patch sed echo printf chmod touch set gzip gunzip bzip2 xz unzip grep read exit";

/// What a definition deletes.
#[derive(Debug, Default)]
pub struct Deletions {
    /// The patterns of `rm` and `find`, as an ignore file would have them.
    pub removed: Vec<String>,
    /// The patterns of `tar --exclude`.
    pub excluded: Vec<Exclusion>,
}

/// A pattern of `tar --exclude`, read as busybox's `tar` reads it.
///
/// It begins at the top of the archive, before `--strip-components`, and each of its parts matches one part of a name.
/// So `*/test` matches `llvm-22/test`, but not `llvm-22/lld/test`, as it would with GNU tar.
#[derive(Debug)]
pub struct Exclusion(pub String);

impl Exclusion {
    pub fn covers(&self, file: &BinaryFile) -> bool {
        file.members().any(|name| self.matches(name.split('/')))
    }

    /// If this covers none of the files, the pattern that would: the same at a greater depth.
    pub fn probably_meant(&self, files: &[BinaryFile]) -> Option<String> {
        if files.iter().any(|file| self.covers(file)) {
            return None;
        }
        let depth = |name: &str| {
            (1..name.split('/').count()).find(|&depth| self.matches(name.split('/').skip(depth)))
        };
        let depth = files.iter().flat_map(BinaryFile::members).filter_map(depth).min()?;
        Some(format!("{}{}", "*/".repeat(depth), self.0))
    }

    fn matches<'a>(&self, mut parts: impl Iterator<Item = &'a str>) -> bool {
        self.0.split('/').all(|pattern| parts.next().is_some_and(|part| glob(pattern, part)))
    }
}

/// Reads the RUN lines.
pub fn deletions(recipe: &Recipe) -> Deletions {
    let (mut removed, mut excluded) = (Vec::new(), Vec::new());
    let lines = recipe.stages.iter().flat_map(|stage| &stage.instructions);
    let commands = lines.flat_map(|line| match &line.kind {
        Kind::Run(run) => shell::commands(recipe, run, line.span.start as usize..line.span.end as usize),
        _ => Vec::new(),
    });
    for command in commands.map(unquoted).take_while(only_prepares) {
        let arguments = &Vec::from_iter(command.arguments());
        match command.program() {
            "rm" => {
                removed.extend(arguments.iter().filter(|word| !word.starts_with('-')).map(|word| tidy(word)))
            }
            "tar" => excluded.extend(exclusions(arguments)),
            "find" => removed.extend(deleted(arguments)),
            _ => {}
        }
    }
    let is_known = |pattern: &String| !pattern.is_empty() && !pattern.contains('$');
    Deletions {
        removed: removed.into_iter().filter(is_known).collect(),
        excluded: excluded.into_iter().filter(is_known).map(Exclusion).collect(),
    }
}

/// Variables stay as they are written.
fn unquoted(mut command: Command) -> Command {
    let rules = Rules { keep_unset: true, ..Rules::word('\\') };
    for word in &mut command.words {
        word.value = expand(&word.raw, rules, &Meter::default(), &mut |_| None).unwrap_or(word.raw.clone());
    }
    command
}

fn only_prepares(command: &Command) -> bool {
    // The head of a `for` loop, and the redirection after a loop, start no program.
    let is_loop = command.is_nested && (command.words.is_empty() || command.arguments().next() == Some("in"));
    let mut substituted = command.words.iter().flat_map(|word| word.raw.split("$(").skip(1));
    (is_loop || is_in(PREPARE, command.program()))
        && command.assignments.is_empty()
        && substituted.all(|script| {
            script
                .split(['|', ';', '&'])
                .all(|part| is_in(PREPARE, part.split_whitespace().next().unwrap_or_default()))
        })
}

/// `--exclude=PATTERN` and `--exclude PATTERN`: names in the archive, with its directory.
fn exclusions(arguments: &[&str]) -> Vec<String> {
    let mut found = Vec::new();
    for (place, word) in arguments.iter().enumerate() {
        let pattern = match word.strip_prefix("--exclude") {
            Some("") => arguments.get(place + 1).copied(),
            Some(rest) => rest.strip_prefix('='),
            None => None,
        };
        found.extend(pattern.map(tidy));
    }
    found
}

/// `find DIR -name PATTERN -delete`.
fn deleted(arguments: &[&str]) -> Vec<String> {
    if arguments.last() != Some(&"-delete") {
        return Vec::new();
    }
    let dirs: Vec<&str> = arguments.iter().copied().take_while(|word| !word.starts_with('-')).collect();
    let names = arguments.windows(2).filter(|pair| pair[0] == "-name").map(|pair| pair[1]);
    let inside =
        |name: &str| -> Vec<String> { dirs.iter().map(|dir| tidy(&format!("{dir}/**/{name}"))).collect() };
    names.flat_map(inside).collect()
}

/// Without `./` in front and a slash at the end, and with an ignore file's word for "not".
fn tidy(path: &str) -> String {
    let mut path = path;
    while let Some(rest) = path.strip_prefix("./") {
        path = rest.trim_start_matches('/');
    }
    path.trim_end_matches('/').replace("[!", "[^")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(run: &str) -> Vec<String> {
        let text = format!("FROM scratch\nRUN {run}\n");
        let found =
            deletions(&cairn_core::containerfile::parse("Containerfile", &text).expect("a good recipe"));
        found.excluded.into_iter().map(|exclusion| exclusion.0).chain(found.removed).collect()
    }

    fn program(full_path: &str) -> BinaryFile {
        BinaryFile::new(full_path, crate::file_type::Kind::Program("ELF"), 1)
    }

    #[test]
    fn a_program_that_busybox_unpacks_does_not_count_as_excluded() {
        let table = [
            ("*/test", "llvm/test/a.o", true),
            ("*/test", "llvm/lld/test/a.o", false),
            ("*/test", "test/a.o", false),
            ("test", "test/a.o", true),
            ("test", "llvm/test/a.o", false),
            ("*/*.o", "llvm/a.o", true),
            ("*/*.o", "llvm/test/a.o", false),
            ("*/test/a.o/more", "llvm/test/a.o", false),
            ("*/libgo", "debian/gcc.tar!gcc/libgo/a.o", true),
            ("*/gcc.tar", "debian/gcc.tar!gcc/libgo/a.o", true),
        ];
        for (pattern, name, want) in table {
            assert_eq!(Exclusion(pattern.to_owned()).covers(&program(name)), want, "{pattern} {name}");
        }
    }

    #[test]
    fn a_pattern_that_only_gnu_tar_would_match_gets_a_correction() {
        let meant = |names: &[&str]| {
            let files: Vec<_> = names.iter().map(|name| program(name)).collect();
            Exclusion("*/test".to_owned()).probably_meant(&files)
        };
        assert_eq!(meant(&["llvm/a/b/test/a.o", "llvm/lld/test/a.o"]).as_deref(), Some("*/*/test"));
        assert_eq!(meant(&["llvm/test/a.o", "llvm/lld/test/a.o"]), None);
        assert_eq!(meant(&["llvm/a.o"]), None);
    }

    #[test]
    fn what_is_removed_before_anything_runs_counts() {
        let table: &[(&str, &[&str])] = &[
            ("tar xf a.tar && rm -rf ./contrib/win32/ 'a b' x/*.o", &["contrib/win32", "a b", "x/*.o"]),
            ("tar xf a --exclude='*/tests/files' --exclude docs; ./configure", &["*/tests/files", "docs"]),
            ("tar xf a --exclude='*/tools/[!i]*'", &["*/tools/[^i]*"]),
            ("tar xf a; find . lib -name '*.o' -delete", &["**/*.o", "lib/**/*.o"]),
            ("tar xf a; find . -name '*.o'", &[]),
            ("./configure && rm -r tests", &[]),
            ("rm $FILES ok", &["ok"]),
            ("<<EOF\ntar xf a\nrm a \\\n  b\nmake\nrm c\nEOF", &["a", "b"]),
            ("[\"/bin/rm\", \"a\"]", &["a"]),
            ("grep CVE s | while read -r x; do patch -i $x || exit 1; done; rm a", &["a"]),
            ("for x in a b; do make $x; done; rm a", &[]),
            ("for x in a b; do patch -i $x; done; rm a # and b", &["a"]),
            ("X=$(make); rm a", &[]),
            ("echo \"$(grep a b | make)\"; rm a", &[]),
        ];
        for (run, want) in table {
            assert_eq!(found(run), *want, "{run}");
        }
        let two = "tar xf a\nRUN rm b && make\nRUN rm c";
        assert_eq!(found(two), ["b"]);
    }
}

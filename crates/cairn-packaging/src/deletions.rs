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

use cairn_core::containerfile::wildcard::glob;
use cairn_core::containerfile::{Command, Kind, Recipe, Run};

use crate::scan::BinaryFile;

/// Programs that only prepare, and words of the shell that start none.
const PREPARE: [&str; 26] = [
    "tar", "rm", "find", "cd", "mkdir", "mv", "cp", "ln", "patch", "sed", "echo", "printf", "chmod", "touch",
    "set", "gzip", "gunzip", "bzip2", "xz", "unzip", "grep", "read", "for", "done", "fi", "exit",
];

/// Words of the shell that another command follows.
const BEFORE: [&str; 6] = ["while", "do", "if", "then", "else", "!"];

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
    let runs = lines.filter_map(|line| match &line.kind {
        Kind::Run(run) => Some(run),
        _ => None,
    });
    for command in runs.flat_map(commands) {
        let words: Vec<&str> =
            command.iter().map(String::as_str).skip_while(|word| BEFORE.contains(word)).collect();
        let Some((program, arguments)) = words.split_first() else { continue };
        match program.rsplit('/').next().unwrap_or_default() {
            "rm" => {
                removed.extend(arguments.iter().filter(|word| !word.starts_with('-')).map(|word| tidy(word)))
            }
            "tar" => excluded.extend(exclusions(arguments)),
            "find" => removed.extend(deleted(arguments)),
            other if PREPARE.contains(&other) => {}
            _ => break,
        }
    }
    let is_known = |pattern: &String| !pattern.is_empty() && !pattern.contains('$');
    Deletions {
        removed: removed.into_iter().filter(is_known).collect(),
        excluded: excluded.into_iter().filter(is_known).map(Exclusion).collect(),
    }
}

/// The commands of a RUN as words without their quotes.
fn commands(run: &Run) -> Vec<Vec<String>> {
    let mut scripts: Vec<&str> = run.heredocs.iter().map(|doc| doc.content.text.as_str()).collect();
    match &run.command {
        Command::Exec(argv) => return vec![argv.clone()],
        Command::Shell(text) if scripts.is_empty() => scripts.push(text),
        Command::Shell(_) => {}
    }
    scripts.into_iter().flat_map(split).collect()
}

/// Splits a script at what parts commands; quoted characters part nothing.
fn split(script: &str) -> Vec<Vec<String>> {
    let mut commands = vec![vec![]];
    let mut word: Option<String> = None;
    let mut quote: Option<char> = None;
    let mut chars = script.chars().peekable();
    while let Some(c) = chars.next() {
        let ends = quote.is_none() && matches!(c, '\n' | ';' | '&' | '|' | '(' | ')' | ' ' | '\t');
        if ends {
            let last = commands.last_mut().expect("there is always one");
            last.extend(word.take());
            if !matches!(c, ' ' | '\t') && !last.is_empty() {
                commands.push(vec![]);
            }
            continue;
        }
        match (c, quote) {
            ('\\', None) if chars.peek() == Some(&'\n') => drop(chars.next()),
            ('\\', None | Some('"')) => word.get_or_insert_default().extend(chars.next()),
            ('"' | '\'', None) => {
                quote = Some(c);
                word.get_or_insert_default();
            }
            (c, Some(open)) if c == open => quote = None,
            _ => word.get_or_insert_default().push(c),
        }
    }
    commands.last_mut().expect("there is always one").extend(word);
    commands.retain(|command| !command.is_empty());
    commands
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
        ];
        for (run, want) in table {
            assert_eq!(found(run), *want, "{run}");
        }
        let two = "tar xf a\nRUN rm b && make\nRUN rm c";
        assert_eq!(found(two), ["b"]);
    }
}

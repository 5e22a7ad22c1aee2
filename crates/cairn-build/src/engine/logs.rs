//! What the steps of a build printed, one file a step.
//!
//! ```text
//! logs/core-zlib/TIME-PLACE/index      one line a step: FILE TAB STATE TAB LINE TAB TEXT; locked during the build
//! logs/core-zlib/TIME-PLACE/003.log
//! ```
//!
//! Each build that really runs something has a directory. `PLACE` stands for the package's directory, since clones
//! can share a store. `STATE` is `running`, `done` or `failed`; the last line of a step counts.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

use cairn_core::digest::Digest;
use cairn_core::disk::entries;
use cairn_core::disk::file_name;
use cairn_core::disk::if_present;
use cairn_core::store::{Guard, Lock, Store, lock};
use cairn_core::text::lossy;
use cairn_core::tree::{Name, Package};

/// How many earlier builds of a name keep their logs, if they were made in other places.
const OTHER_BUILDS: usize = 8;

/// How many lines of a log an error shows.
pub const TAIL_LINES: usize = 20;

/// How much of the end of a log is read for that.
const TAIL_BYTES: u64 = 256 * 1024;

/// How many of the compilers' errors above the last lines are shown with them.
const ERRORS_ABOVE: usize = 3;

/// The logs of one build.
#[derive(Debug)]
pub struct Logs<'a> {
    store: &'a Store,
    name: Name,
    place: String,
    /// Its directory and the lock on its index, from the first step that runs.
    open: Option<(PathBuf, Guard)>,
    /// The log of each step.
    paths: Vec<PathBuf>,
}

/// One step in the index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Its output.
    pub path: PathBuf,
    /// `running`, `interrupted`, `done` or `failed`.
    pub state: String,
    /// Where it stands in the recipe, as `path:line`.
    pub place: String,
    /// The instruction in one line.
    pub text: String,
}

impl<'a> Logs<'a> {
    pub fn new(store: &'a Store, package: &Package) -> Self {
        Self { store, name: package.log_name(), place: place(&package.dir), open: None, paths: Vec::new() }
    }

    /// Makes the directory, in place of those of earlier builds.
    fn begin(&self) -> io::Result<(PathBuf, Guard)> {
        for (age, earlier) in builds(self.store, &self.name).iter().enumerate() {
            if (is_from(earlier, &self.place) || age >= OTHER_BUILDS) && !is_running(earlier) {
                // Another build may be removing it too.
                let _ = fs::remove_dir_all(earlier);
            }
        }
        // It gets its name once it is locked, so that no other build takes it for an earlier one.
        let tmp = self.store.tmp_dir().map_err(io::Error::other)?;
        let index = lock::acquire(&tmp.path().join("index"), Lock::Exclusive).map_err(io::Error::other)?;
        let now = UNIX_EPOCH.elapsed().unwrap_or_default().as_nanos();
        let all = self.store.logs().join(self.name.flat());
        let directory = all.join(format!("{now:016x}-{}", self.place));
        fs::create_dir_all(all)?;
        fs::rename(tmp.path(), &directory)?;
        Ok((directory, index))
    }

    /// The log of the step that was started last.
    pub fn latest(&self) -> Option<PathBuf> {
        self.paths.last().cloned()
    }

    /// Starts the log of a step.
    pub fn start(&mut self, place: &str, text: &str) -> io::Result<(Entry, File)> {
        let open = self.open.take().map_or_else(|| self.begin(), Ok)?;
        let path = self.open.insert(open).0.join(format!("{:03}.log", self.paths.len() + 1));
        self.paths.push(path.clone());
        let file = OpenOptions::new().create(true).append(true).open(&path)?;
        let entry = Entry {
            path,
            state: "running".to_owned(),
            place: place.to_owned(),
            text: text.replace(['\n', '\t'], " "),
        };
        self.note(&entry)?;
        Ok((entry, file))
    }

    /// Records how the step ended.
    pub fn end(&self, entry: &mut Entry, succeeded: bool) -> io::Result<()> {
        entry.state = if succeeded { "done" } else { "failed" }.to_owned();
        self.note(entry)
    }

    fn note(&self, entry: &Entry) -> io::Result<()> {
        let file = file_name(&entry.path);
        let line = format!("{file}\t{}\t{}\t{}\n", entry.state, entry.place, entry.text);
        OpenOptions::new().append(true).open(entry.path.with_file_name("index"))?.write_all(line.as_bytes())
    }
}

fn place(dir: &Path) -> String {
    Digest::of(dir.as_os_str().as_encoded_bytes()).hex()[..8].to_owned()
}

fn is_from(build: &Path, place: &str) -> bool {
    build.to_string_lossy().ends_with(place)
}

/// The directories of the builds of `name`, newest first.
fn builds(store: &Store, name: &Name) -> Vec<PathBuf> {
    entries(store.logs().join(name.flat())).into_iter().rev().filter(|path| path.is_dir()).collect()
}

/// The directory of the last build of `name` that ran something: of the package in `dir`, or else of any.
pub fn last_build(store: &Store, name: &Name, dir: Option<&Path>) -> Option<PathBuf> {
    let builds = builds(store, name);
    let own = dir.map(place).and_then(|place| builds.iter().find(|build| is_from(build, &place)));
    own.or(builds.first()).cloned()
}

/// Whether the build with this directory is still going on.
pub fn is_running(build: &Path) -> bool {
    lock::is_held(&build.join("index"))
}

/// The steps of the build with this directory, in order.
pub fn list(directory: &Path) -> io::Result<Vec<Entry>> {
    let is_over = !is_running(directory);
    let index = if_present(fs::read_to_string(directory.join("index")))?.unwrap_or_default();
    let mut entries: Vec<Entry> = Vec::new();
    for line in index.lines() {
        let mut fields = line.splitn(4, '\t');
        let mut field = || fields.next().unwrap_or_default().to_owned();
        let entry = Entry { path: directory.join(field()), state: field(), place: field(), text: field() };
        match entries.iter_mut().find(|known| known.path == entry.path) {
            Some(known) => *known = entry,
            None => entries.push(entry),
        }
    }
    for entry in entries.iter_mut().filter(|entry| is_over && entry.state == "running") {
        entry.state = "interrupted".to_owned();
    }
    Ok(entries)
}

/// The last lines of a log, with the first errors that stand above them: parallel compilers go on after one,
/// and `make` stops with a line that does not name it.
pub fn tail(path: &Path) -> Vec<String> {
    let read = || -> io::Result<Vec<u8>> {
        let mut file = File::open(path)?;
        let length = file.metadata()?.len();
        file.seek(SeekFrom::Start(length.saturating_sub(TAIL_BYTES)))?;
        let mut end = Vec::new();
        file.read_to_end(&mut end)?;
        Ok(end)
    };
    // A log that cannot be read must not hide the error it belongs to.
    let end = read().unwrap_or_default();
    let text = lossy(&end);
    let lines: Vec<&str> = text.lines().collect();
    let (above, last) = lines.split_at(lines.len().saturating_sub(TAIL_LINES));
    let errors = above.iter().filter(|line| is_compilers_error(line)).take(ERRORS_ABOVE);
    errors.chain(last).map(|line| (*line).to_owned()).collect()
}

/// As gcc, clang, Go's and Rust's compilers and their linkers write it.
fn is_compilers_error(line: &str) -> bool {
    line.starts_with("error[")
        || line.split_once("error: ").is_some_and(|(at, _)| at.is_empty() || at.ends_with([' ', ':']))
        || line.contains(": undefined reference to ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with_store(name: &str, test: impl FnOnce(&Store) -> io::Result<()>) {
        let home = std::env::temp_dir().join(format!("cairn-logs-{name}-{}", std::process::id()));
        let result = test(&Store::open(&home).expect("it opens"));
        fs::remove_dir_all(&home).expect("just written");
        result.expect("the temporary directory is writable");
    }

    fn logs<'a>(store: &'a Store, dir: &str) -> Logs<'a> {
        let name = "core/zlib".parse().expect("a good name");
        Logs { store, name, place: place(Path::new(dir)), open: None, paths: Vec::new() }
    }

    #[test]
    fn each_clone_finds_its_own_last_build() {
        with_store("clones", |store| {
            let steps = |dir: &str| -> io::Result<Vec<String>> {
                let build = last_build(store, &logs(store, dir).name, Some(Path::new(dir))).expect("one ran");
                Ok(list(&build)?.iter().map(|entry| format!("{} {}", entry.text, entry.state)).collect())
            };
            let mut first = logs(store, "/one");
            let (mut entry, _) = first.start("Containerfile:3", "RUN\tone\ntwo")?;
            logs(store, "/other").start("Containerfile:3", "RUN other")?;
            assert_eq!(
                [steps("/one")?, steps("/other")?],
                [["RUN one two running"], ["RUN other interrupted"]]
            );
            assert_eq!(steps("/third")?, steps("/other")?);

            logs(store, "/one").start("Containerfile:3", "RUN beside")?;
            first.end(&mut entry, false)?;
            assert!(entry.path.exists(), "a running build keeps its logs");
            drop(first);
            logs(store, "/one").start("Containerfile:3", "RUN again")?;
            assert!(!entry.path.exists() && steps("/other")? == ["RUN other interrupted"]);
            Ok(())
        });
    }

    #[test]
    fn the_tail_has_the_error_that_scrolled_away() {
        with_store("tail", |store| {
            let (entry, mut out) = logs(store, "/one").start("Containerfile:5", "RUN make")?;
            writeln!(out, "a.c:3:1: error: unknown type name 'x'")?;
            for line in 0..100 {
                writeln!(out, "b.c:{line}: warning: unused")?;
            }
            let tail = tail(&entry.path);
            assert_eq!(tail[0], "a.c:3:1: error: unknown type name 'x'");
            assert_eq!(tail[TAIL_LINES..], ["b.c:99: warning: unused"]);
            Ok(())
        });
    }
}

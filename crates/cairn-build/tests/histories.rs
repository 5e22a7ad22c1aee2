//! One definition gives one digest, whatever happened in the store before.
//!
//! Each history is a seeded series of builds, killed builds, edits, edits during builds and collections on a toy
//! tree. Every image is compared with that of a build in an empty store. `HISTORIES=1000` runs more of them, and
//! `FIRST_HISTORY=N` begins with the one that failed.

mod common;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use cairn_build::gc::{self, Retention};
use cairn_build::{Engine, Event, Options, Progress};
use cairn_core::digest::Digest;
use cairn_core::tree::Name;
use common::Area;
use rustix::process::{Signal, getpid, kill_process};

const ACTIONS: usize = 8;
const TARGETS: [&str; 4] = ["core/small", "core/large", "core/on-small", "core/on-large"];
/// Each holds one of [`TEXTS`]. The first two can be hard links.
const FILES: [&str; 3] = ["large/files/a", "large/files/b", "small/note"];
const TEXTS: [&str; 2] = ["old", "new"];
/// About as many events as a build of the longest chain has.
const EVENTS: usize = 36;

/// The text in each of [`FILES`].
type Texts = [usize; 3];

/// Two packages begin with the same step, which leaves something else each time, as `mktemp` does. The larger one
/// fails if its second step ran on another first step than the one that is there now.
fn write_tree(area: &Area, texts: Texts) {
    area.package("core/tool", "TOOL\nFROM scratch AS package\nCOPY --from=base / /");
    let begin = "FROM core/tool AS build\nRUN [\"/tool\", \"time\", \"/stamp\"]";
    let end = "FROM scratch AS package\nCOPY --from=build /out /";
    area.package("core/small", &format!("{begin}\nCOPY note /out/\n{end}"));
    let large = r#"RUN ["/tool", "copy", "/stamp", "/seen"]
COPY files /out/
RUN --mount=source=files/a,target=/a ["/tool", "same", "/stamp", "/seen", ",", "copy", "/a", "/out/mounted"]"#;
    let dir = area.package("core/large", &format!("{begin}\n{large}\n{end}"));
    fs::create_dir(dir.join("files")).expect("writable");
    for name in ["small", "large"] {
        area.package(
            &format!("core/on-{name}"),
            &format!("FROM scratch AS package\nCOPY --from=core/{name} / /in/"),
        );
    }
    (0..FILES.len()).for_each(|file| edit(&path(area, file), TEXTS[texts[file]]));
}

fn path(area: &Area, file: usize) -> PathBuf {
    area.0.join("packages/core").join(FILES[file])
}

/// As git does it, so that a hard link keeps its text.
fn edit(path: &Path, text: &str) {
    let _ = fs::remove_file(path);
    fs::write(path, text).expect("writable");
}

fn name(target: usize) -> Name {
    TARGETS[target].parse().expect("a good name")
}

/// What an empty store gives: the file `digests/core.txt`, and the image of each package.
struct Expected {
    recorded: Vec<u8>,
    images: BTreeMap<Name, Digest>,
}

impl Expected {
    fn of(texts: Texts) -> Expected {
        let area = Area::new();
        write_tree(&area, texts);
        let (engine, _) = area.engine_with(Options { update: true, ..Options::default() });
        let built = engine.build(&[0, 1, 2, 3].map(name)).expect("an undisturbed build succeeds");
        let images = built.iter().map(|built| (built.record.name.clone(), built.record.image)).collect();
        Expected { recorded: fs::read(area.0.join("digests/core.txt")).expect("it is recorded"), images }
    }
}

/// Calls `act` at the event with this number.
struct At<F>(usize, AtomicUsize, F);

impl<F: Fn() + Send + Sync> Progress for At<F> {
    fn event(&self, _: &Event) {
        if self.1.fetch_add(1, Ordering::Relaxed) == self.0 {
            self.2();
        }
    }
}

/// Not a test: a build that is killed at one of its events.
#[test]
#[ignore = "run by the other test"]
fn killed_build() {
    let Some(area) = std::env::var_os("AREA") else { return };
    let area = std::mem::ManuallyDrop::new(Area(area.into()));
    let (mut engine, _) = area.engine();
    let kill = || kill_process(getpid(), Signal::KILL).expect("it is ours");
    engine.progress = Arc::new(At(number("EVENT", 0), AtomicUsize::new(0), kill));
    engine.build(&[name(number("TARGET", 0))]).expect("it succeeds unless it is killed");
}

fn number(variable: &str, default: usize) -> usize {
    std::env::var(variable).map_or(default, |text| text.parse().expect("a number"))
}

struct History<'a> {
    area: Area,
    seed: Digest,
    texts: Texts,
    expected: &'a mut BTreeMap<Texts, Expected>,
    /// How often each thing happened, in all histories.
    counts: &'a mut BTreeMap<&'static str, usize>,
}

impl History<'_> {
    fn pick(&mut self, among: usize) -> usize {
        self.seed = Digest::of(self.seed.as_bytes());
        usize::from(self.seed.as_bytes()[0]) % among
    }

    fn count(&mut self, what: &'static str) {
        println!("  {what}");
        *self.counts.entry(what).or_default() += 1;
    }

    /// Only packages with the recorded digest lose their steps, so the tree is always recorded.
    fn record(&mut self) {
        let expected = self.expected.entry(self.texts).or_insert_with(|| Expected::of(self.texts));
        fs::create_dir_all(self.area.0.join("digests")).expect("writable");
        fs::write(self.area.0.join("digests/core.txt"), &expected.recorded).expect("writable");
    }

    fn build(&mut self, engine: &Engine, targets: &[Name], may_notice_edit: bool) {
        match engine.build(targets) {
            Ok(built) => {
                for record in built.iter().map(|built| &built.record) {
                    assert_eq!(
                        record.image, self.expected[&self.texts].images[&record.name],
                        "{}",
                        record.name
                    );
                }
                self.count("builds compared");
            }
            Err(error) if may_notice_edit && error.to_string().contains("changed during the build") => {
                self.count("builds stopped by an edit");
            }
            Err(error) => panic!("{error}"),
        }
    }

    fn kill_a_build(&mut self) {
        let (target, event) = (self.pick(TARGETS.len()), self.pick(EVENTS));
        let mut child = Command::new(std::env::current_exe().expect("a test is a program"));
        child.args(["--exact", "killed_build", "--ignored"]).env("AREA", &self.area.0);
        child.env("TARGET", target.to_string()).env("EVENT", event.to_string());
        let output = child.stdin(Stdio::null()).output().expect("it starts");
        match output.status.code() {
            None => self.count("builds killed"),
            Some(code) => assert_eq!(code, 0, "{}", String::from_utf8_lossy(&output.stdout)),
        }
    }

    fn act(&mut self) {
        let (target, file) = (name(self.pick(TARGETS.len())), self.pick(FILES.len()));
        let (place, text) = (path(&self.area, file), self.texts[file]);
        match self.pick(10) {
            0..=2 => self.kill_a_build(),
            3..=5 => {
                let (rebuild, discard_steps, jobs) = (self.pick(4) == 0, self.pick(4) == 0, 1 + self.pick(2));
                let (mut engine, _) =
                    self.area.engine_with(Options { rebuild, discard_steps, jobs, ..Options::default() });
                engine.targets.insert(target.clone());
                engine.named.extend((self.pick(4) == 0).then(|| target.clone()));
                let targets = [target, name(self.pick(TARGETS.len()))];
                self.build(&engine, &targets, false);
            }
            6 => {
                let ((mut engine, _), edited) = (self.area.engine(), place.clone());
                let act = move || edit(&edited, TEXTS[1 - text]);
                engine.progress = Arc::new(At(self.pick(EVENTS / 3), AtomicUsize::new(0), act));
                self.build(&engine, &[target], true);
                edit(&place, TEXTS[text]);
            }
            7 => {
                self.texts[file] = 1 - text;
                edit(&place, TEXTS[1 - text]);
                self.record();
                self.count("edits");
            }
            8 => {
                self.texts[1] = self.texts[0];
                let [a, b] = [0, 1].map(|file| path(&self.area, file));
                fs::remove_file(&b).and_then(|()| fs::hard_link(a, b)).expect("writable");
                self.record();
                self.count("hard links");
            }
            _ => {
                let policy = Retention { dry_run: false, keep_days: None, forget_missing: false };
                gc::collect(self.area.engine().0, &self.area.0, &policy, &|_: &str| {}).expect("gc succeeds");
                self.count("collections");
            }
        }
    }
}

#[test]
fn every_history_gives_the_images_of_an_empty_store() {
    let (first, histories) = (number("FIRST_HISTORY", 0), number("HISTORIES", 20));
    let (mut expected, mut counts) = (BTreeMap::new(), BTreeMap::new());
    for seed in first..first + histories {
        println!("history {seed}");
        let (area, seed, texts) = (Area::new(), Digest::of(seed.to_string().as_bytes()), [0; 3]);
        write_tree(&area, texts);
        let mut history = History { area, seed, texts, expected: &mut expected, counts: &mut counts };
        history.record();
        (0..ACTIONS).for_each(|_| history.act());
        history.build(&history.area.engine().0, &[0, 1, 2, 3].map(name), false);
        assert_eq!(history.area.store().examine().expect("readable").problems, []);
        assert_eq!(fs::read_dir(history.area.home().join("tmp")).expect("it is there").count(), 0);
    }
    println!("{histories} histories: {counts:?}");
}

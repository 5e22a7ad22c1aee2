//! Runs the cases in `cases/`. Each begins with `== NAME`, and its other lines begin with one of these:
//!
//! | start | meaning |
//! |---|---|
//! | a space, `-`, `+` | a line that stays, goes or is added; pins are shortened to the package's name |
//! | `file NAME: ` | a line of another file in the project |
//! | `left: ` | the beginning of an obstacle, from its line number on; all of them are listed |
//! | `asks: ` | a part of some question |
//! | `says: `, `never: ` | a part of some warning or suggestion, or of none |

use std::fs;
use std::path::{Path, PathBuf};

use cairn_core::digest::Digest;
use cairn_core::store::Store;
use cairn_core::tree::Name;

use super::*;
use cairn_client::publishers::Download;

const VERSIONS: [(&str, &str); 8] = [
    ("python python-dev", "3.13.2"),
    ("node node-dev", "24.1.0"),
    ("java java-dev jre", "25.0.1"),
    ("java-21", "21.0.1"),
    ("postgresql", "15.1"),
    ("postgresql-17", "17.1"),
    ("postgresql-18", "18.1"),
    ("redis", "7.0.1"),
];

pub fn tree() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../packages")
}

pub fn packages_in(group: &str) -> Vec<String> {
    let entries = fs::read_dir(tree().join(group)).expect("a group").flatten();
    entries.map(|entry| format!("{group}/{}", entry.file_name().display())).collect()
}

/// This tree's packages, with versions that do not change.
pub fn catalogue() -> Catalogue {
    let image = |name: Name| {
        let version =
            VERSIONS.iter().find(|(names, _)| is_in(names, name.base())).map_or("1", |found| found.1);
        (name, (Digest::of(b""), version.to_owned()))
    };
    let names = ["core", "pallet", "user"].into_iter().flat_map(packages_in);
    let images = names.filter_map(|name| name.parse().ok()).map(image).collect();
    Catalogue { address: "localhost".to_owned(), images, ..Catalogue::default() }
}

pub fn offline(store: &Store) -> Publishers<'_> {
    Publishers {
        store,
        state: store.home().with_file_name("state"),
        mirrors: Vec::new(),
        download: Download::Never,
        now: 0,
        platform: Default::default(),
        report: &|_: &str| {},
    }
}

/// Pins a Dockerfile with this text in `dir`.
fn pin(dir: &Path, text: &str) -> (String, Remarks) {
    let store = Store::open(&dir.join("store")).expect("a store");
    let from = offline(&store);
    fs::write(dir.join("Dockerfile"), text).expect("a file");
    let (settings, catalogues) = (Settings::default(), [catalogue()]);
    let document = Document::read(&dir.join("Dockerfile"), &settings).expect(text);
    let pinner =
        Pinner { from: &from, catalogues: &catalogues, contexts: &[], unvouched: true, check: false };
    let outcome = pinner.plan(&document, &settings);
    (outcome.edits.apply(), outcome.remarks())
}

fn abbreviated(text: &str) -> String {
    let pin = format!("@{}", Digest::of(b""));
    let versions = VERSIONS.iter().map(|(_, version)| *version).chain(["1"]);
    let text = versions.fold(text.to_owned(), |text, version| text.replace(&format!(":{version}{pin}"), ""));
    text.replace(&pin, "").replace("localhost/", "")
}

/// Returns what is wrong.
fn check(case: &str, newline: &str) -> Option<String> {
    let marked = |mark: &'static str| case.lines().filter_map(move |line| line.strip_prefix(mark));
    let side = |mark: char| -> String {
        case.lines()
            .filter_map(|line| line.strip_prefix([' ', mark]))
            .flat_map(|line| [line, newline])
            .collect()
    };
    let dir = tempfile::tempdir().expect("a directory");
    for (name, line) in marked("file ").filter_map(|line| line.split_once(": ")) {
        let path = dir.path().join(name);
        fs::create_dir_all(path.with_file_name("")).expect("a directory");
        fs::write(&path, fs::read_to_string(&path).unwrap_or_default() + line + "\n").expect("a file");
    }
    let (text, Remarks { warnings, questions, suggestions, mut obstacles }) = pin(dir.path(), &side('-'));
    // No image of these cases exists.
    obstacles.retain(|obstacle| !obstacle.contains(UNCHECKED));
    let asked = questions.join("\n");
    let said = [warnings, suggestions].concat().join("\n");
    let is_right = abbreviated(&text) == side('+')
        && marked("says: ").all(|part| said.contains(part))
        && marked("asks: ").all(|part| asked.contains(part))
        && !marked("never: ").any(|part| said.contains(part) || asked.contains(part))
        && marked("left: ").count() == obstacles.len()
        && marked("left: ")
            .zip(&obstacles)
            .all(|(start, found)| found.contains(&format!("Dockerfile:{start}")));
    if !is_right {
        return Some(format!("{case}got:\n{}{said}\n{asked}\n{obstacles:#?}", abbreviated(&text)));
    }
    let (again, _) = pin(dir.path(), &text);
    (again != text).then(|| format!("{case}a second run gave:\n{}", abbreviated(&again)))
}

fn check_all(file: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/cases").join(file);
    let text = fs::read_to_string(path).expect("the cases");
    let cases = text.split("== ").skip(1);
    let wrong: Vec<_> = cases.filter_map(|case| check(case, "\n").or_else(|| check(case, "\r\n"))).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn install_commands_become_copies_and_the_rest_of_the_line_still_runs() {
    check_all("installs.txt");
}

#[test]
fn a_moved_image_keeps_its_settings_and_its_tools() {
    check_all("images.txt");
}

#[test]
fn users_and_groups_keep_their_names_and_ids() {
    check_all("accounts.txt");
}

#[test]
fn commands_keep_their_effect() {
    check_all("commands.txt");
}

#[test]
fn whatever_will_break_is_named_with_its_line() {
    check_all("obstacles.txt");
}

const UNCHECKED: &str = "cannot check these paths";

#[test]
fn a_path_that_cannot_be_checked_is_left_for_the_user() {
    let dir = tempfile::tempdir().expect("a directory");
    let (_, Remarks { obstacles, .. }) = pin(dir.path(), "FROM scratch\nCOPY --from=alpine /bin/sh /\n");
    assert!(obstacles.concat().contains(UNCHECKED), "{obstacles:?}");
}

#[test]
fn warnings_and_hints_fit_the_project() {
    check_all("remarks.txt");
}

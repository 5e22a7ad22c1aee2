//! The trusted code is the list of crates in Cargo.toml. An auditor who has read those has read all that they use.

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const TOOLS: &str = "tools";

#[derive(Clone, Debug, PartialEq)]
struct Crate {
    side: String,
    /// Our crates that its manifest names, for any purpose, feature or target.
    uses: BTreeSet<String>,
}

/// By name, without `cairn-`. The command line is not among them.
type Crates = BTreeMap<String, Crate>;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn metadata(manifest: &str) -> Value {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["metadata", "--format-version=1", "--no-deps", "--offline", "--manifest-path", manifest]);
    let output = cargo.current_dir(root()).output().expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).expect("cargo prints JSON")
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

fn short_name(package: &Value) -> String {
    package["name"].as_str().expect("a name").trim_start_matches("cairn-").to_owned()
}

fn crates() -> Crates {
    let (workspace, remote) = (metadata("Cargo.toml"), metadata("crates/cairn-remote/Cargo.toml"));
    let sides = workspace["metadata"]["boundary"].as_object().expect("Cargo.toml has the boundary");
    let mut crates = Crates::new();
    for package in list(&workspace["packages"]).iter().chain(list(&remote["packages"])) {
        let name = short_name(package);
        if name == "cairn" {
            continue;
        }
        let side = sides.keys().find(|side| list(&sides[*side]).contains(&name.as_str().into()));
        let side =
            side.unwrap_or_else(|| panic!("add {name} to [workspace.metadata.boundary] in Cargo.toml"));
        let ours = list(&package["dependencies"]).iter().filter(|dependency| dependency["path"].is_string());
        crates.insert(name, Crate { side: side.clone(), uses: ours.map(short_name).collect() });
    }
    crates
}

/// The dependencies that lead out of the trusted crates and their inputs.
fn crossings(crates: &Crates) -> Vec<String> {
    let is_inside = |name: &String| crates.get(name).is_some_and(|one| one.side != TOOLS);
    let mut crossings = Vec::new();
    for (name, one) in crates.iter().filter(|(name, _)| is_inside(name)) {
        let outside = one.uses.iter().filter(|used| !is_inside(used));
        crossings.extend(outside.map(|used| format!("{name} depends on {used}")));
    }
    crossings
}

#[test]
fn no_trusted_crate_depends_on_a_tool() {
    assert_eq!(crossings(&crates()), [""; 0]);
}

#[test]
fn a_dependency_on_a_tool_or_on_unlisted_code_would_be_found() {
    let today = crates();
    for (name, used) in [("workspace", "pin"), ("fetch", "packaging"), ("trust", "unlisted")] {
        let mut crates = today.clone();
        crates.get_mut(name).expect(name).uses.insert(used.to_owned());
        assert!(crossings(&crates).contains(&format!("{name} depends on {used}")));
    }
}

#[test]
fn no_trusted_crate_compiles_a_file_from_elsewhere() {
    let page = fs::read_to_string(root().join("docs/reference/audit.md")).expect("the page");
    let top = root().canonicalize().expect("it exists");
    let inside = crates().into_iter().filter(|(_, one)| one.side != TOOLS);
    let mut paths: Vec<_> = inside.map(|(name, _)| root().join(format!("crates/cairn-{name}/src"))).collect();
    while let Some(path) = paths.pop() {
        assert!(!path.is_symlink(), "{} is a link", path.display());
        if path.is_dir() {
            paths.extend(path.read_dir().expect("a directory").map(|entry| entry.expect("an entry").path()));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let text = fs::read_to_string(&path).expect("source code");
            assert!(!text.contains("#[path") && !text.contains("include!("), "{}", path.display());
            for rest in
                ["include_str!(\"", "include_bytes!(\""].iter().flat_map(|start| text.split(start).skip(1))
            {
                let file = path
                    .with_file_name(rest.split('"').next().expect("a path"))
                    .canonicalize()
                    .expect("it exists");
                let file = file.strip_prefix(&top).expect("it is in the tree").display().to_string();
                assert!(file.starts_with("crates/") || page.contains(&file), "audit.md must name {file}");
            }
        }
    }
}

#[test]
fn the_table_in_architecture_md_is_true() {
    let page = fs::read_to_string(root().join("ARCHITECTURE.md")).expect("the page");
    let mut table = Crates::new();
    for row in page.lines().filter_map(|line| line.strip_prefix("| `cairn-")) {
        let cells: Vec<&str> = row.split('|').map(|cell| cell.trim_matches([' ', '`'])).collect();
        let uses = cells[2].split_terminator(", ").map(str::to_owned).collect();
        table.insert(cells[0].to_owned(), Crate { side: cells[1].to_owned(), uses });
    }
    let crates = crates();
    for name in crates.keys().chain(table.keys()) {
        assert_eq!(table.get(name), crates.get(name), "the row of cairn-{name}, and its manifest");
    }
}

//! Because this crate has an integration test, `cargo test` also builds the program, which tests/tool/gate runs.

use std::collections::BTreeSet;
use std::process::Command;

#[test]
fn the_small_verifier_links_no_engine_and_no_containerfile_parser() {
    let mut cargo = Command::new(env!("CARGO"));
    let tree = cargo.args("tree --locked -p cairn-verify -e normal,build --prefix none".split(' ')).output();
    let tree = String::from_utf8(tree.expect("cargo runs").stdout).expect("text");
    let ours =
        BTreeSet::from_iter(tree.lines().filter_map(|line| line.strip_prefix("cairn")?.split(' ').next()));
    assert_eq!(ours, ["-evidence", "-format", "-rules", "-verify"].into());
}

//! `cairn seeds NAME…`: the opaque bytes that images rest on.

use crate::args::Seeds;
use crate::output::{Output, count, print_json};
use cairn_build::seeds::generated::Records;
use cairn_build::seeds::{Ancestry, Opaque, below, sum};
use cairn_core::failure::{Failure, Result};
use cairn_core::json::Value;
use cairn_core::platform::Platform;
use cairn_core::text::visible_line;
use cairn_workspace::Workspace;
use std::collections::BTreeSet;

pub fn run(workspace: &Workspace, args: &Seeds, output: Output) -> Result<()> {
    let tree = workspace.tree()?;
    let targets = workspace.lookup()?.find_all(&args.names)?;
    let mut below = below(tree, &targets)?;
    if workspace.platform() == Platform::Arm64 {
        below.add_cross(tree, &workspace.on(Platform::Amd64).tree().cloned().unwrap_or_default())?;
    }
    let Ancestry { mut found, definitions } = workspace.seeds_through_pins(below)?;
    let records = if workspace.application().is_none() { Records::open(workspace.root()?)? } else { None };
    let packages = definitions.keys().filter_map(|name| tree.packages.get(name));
    let unchecked = records.map(|records| records.unchecked(packages)).transpose()?;
    if args.generated {
        let no_records =
            || Failure::usage("--generated is for packages in a tree with the directory provenance");
        let unchecked = unchecked.ok_or_else(no_records)?;
        if unchecked.is_empty() {
            output.note("The records in provenance/ leave no build file to read.");
        }
        unchecked.iter().for_each(|(archive, line)| show_unchecked(archive, line, output));
        return Ok(());
    }
    found.sort_by_key(Opaque::rank);
    found.iter().for_each(|opaque| show(opaque, output));
    if !output.json {
        println!("{}", sum(&found));
    }
    let sources = count(definitions.values().sum(), "source archive");
    output.note(&format!(
        "(from {} and {sources}; pictures and fonts are not counted)",
        count(definitions.len(), "definition")
    ));
    if let Some(unchecked) = unchecked.filter(|unchecked| !unchecked.is_empty()) {
        let archives =
            count(BTreeSet::from_iter(unchecked.iter().map(|(archive, _)| archive)).len(), "archive");
        output.note(&format!("Some build files of {archives} remain unchecked; --generated lists them."));
    }
    Ok(())
}

fn show_unchecked(archive: &str, line: &str, output: Output) {
    if output.json {
        print_json(&Value::object([("archive", Value::from(archive)), ("text", line.into())]));
    } else {
        println!("{}", visible_line(format!("{archive}: {line}")));
    }
}

fn show(opaque: &Opaque, output: Output) {
    if output.json {
        let text = |text: String| if text.is_empty() { Value::Null } else { text.into() };
        print_json(&Value::object([
            ("opaque", Value::from(opaque.place.as_str())),
            ("bytes", opaque.bytes.map_or(Value::Null, |bytes| Value::Number(bytes as i64))),
            ("sha256", opaque.digest.map_or(Value::Null, |digest| digest.to_string().into())),
            ("seed", Value::Bool(opaque.is_seed())),
            ("text", text(opaque.what.clone())),
        ]));
        return;
    }
    println!("{}", opaque.line());
}

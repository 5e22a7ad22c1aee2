//! `cairn seeds NAME…`: the opaque bytes that images rest on.

use crate::args::Seeds;
use crate::output::{Output, count, visible_line};
use cairn_build::seeds::generated::Records;
use cairn_build::seeds::{Ancestry, Opaque, below, sum};
use cairn_core::failure::{Failure, Result};

use cairn_core::platform::Platform;

use cairn_workspace::Workspace;
use serde_json::json;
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
        for (archive, line) in unchecked {
            output.result(
                &visible_line(format!("{archive}: {line}")),
                json!({"archive": archive, "text": line}),
            );
        }
        return Ok(());
    }
    found.sort_by_key(Opaque::rank);
    for opaque in &found {
        let event = json!({
            "opaque": opaque.place,
            "bytes": opaque.bytes.map(u64::cast_signed),
            "sha256": opaque.digest,
            "seed": opaque.is_seed(),
            "text": Some(&opaque.what).filter(|text| !text.is_empty()),
        });
        output.result(&opaque.line(), event);
    }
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

//! `cairn list`: which packages there are.

use crate::args::List;
use crate::output::{Output, count, print_json, visible};
use cairn_build::Sizes;
use cairn_core::failure::{Result, doing};
use cairn_core::layout;
use cairn_core::tree::{Name, summary};
use cairn_workspace::{BuildOptions, Workspace, names};
use serde_json::json;

/// Every package, or those with all of the words in name or description.
pub fn run(workspace: &Workspace, args: &List, output: Output) -> Result<()> {
    let engine = workspace.engine(&BuildOptions::OFFLINE)?;
    let names: Vec<Name> = engine.tree.packages.keys().cloned().collect();
    if args.names {
        for name in &names {
            output.result(name.as_str(), json!({"event": "name", "package": name}));
        }
        return Ok(());
    }
    let (finished, digests) = (engine.finished_all(&names)?, workspace.digests()?);
    let version = |name| digests.get(name).map_or("-", |entry| &entry.version);
    let mut found = Vec::new();
    for (name, package) in &engine.tree.packages {
        let about = summary(package)?;
        if args.words.iter().all(|word| fits(&word.to_lowercase(), name, &about)) {
            found.push((name, about));
        }
    }
    if output.json {
        let sizes = cairn_workspace::space::sizes(workspace, &engine);
        for (name, about) in found {
            let (record, image) = (finished.get(name).map(|built| &built.record), engine.recorded(name));
            let witnesses = record
                .filter(|record| image == Some(record.image))
                .map(|record| cairn_build::reproduced::reproduced(&engine.store, record));
            let sizes = sizes.get(name).map(|&Sizes { steps, image, sources, memory }| {
                // sizes.tsv can have any number, and cairn's JSON has only signed ones.
                let [steps, image, sources, memory] =
                    [steps, image, sources, memory].map(|bytes| bytes.min(u64::MAX / 2));
                json!({"steps": steps, "image": image, "sources": sources, "memory": memory})
            });
            print_json(json!({
                "event": "package",
                "package": name,
                "version": version(name),
                "image": image,
                "built": record.is_some_and(|record| record.origin.is_local()),
                "text": about,
                "cpu_ms": record.and_then(|record| record.cpu_milliseconds),
                "reproduced": witnesses.transpose().map_err(doing("read the store"))?.flatten().is_some(),
                "sizes": sizes,
            }));
        }
        return Ok(());
    }
    found.sort_by_key(|(name, _)| rank(name.group()));
    let names = found.iter().map(|(name, _)| name.as_str().len()).max().unwrap_or(0);
    let versions = found.iter().map(|(name, _)| version(name).len()).max().unwrap_or(0);
    for (name, about) in &found {
        let mark = match finished.get(name) {
            Some(built) if built.record.origin.is_local() => "built",
            Some(_) => "here",
            None => "",
        };
        let line =
            format!("{:names$}  {:versions$}  {mark:5}  {}", name.as_str(), version(name), visible(about));
        println!("{}", line.trim_end());
    }
    output.left_out(&engine.tree);
    output.note(&match found.len() {
        0 => "no package has these words in its name or description".to_owned(),
        number => format!("{}; cairn show NAME describes one", count(number, "package")),
    });
    Ok(())
}

fn fits(word: &str, name: &Name, about: &str) -> bool {
    let mut others = names::other_names(name).flat_map(|others| others.split(' '));
    format!("{name} {about}").to_lowercase().contains(word.trim_start_matches(layout::LOCAL))
        || others.any(|other| other == word)
}

/// What is ready to run comes first, and what only leads to other packages last.
fn rank(group: &str) -> u8 {
    match group {
        "pallet" => 0,
        "core" => 2,
        "bootstrap" | "crates" | "modules" => 3,
        _ => 1,
    }
}

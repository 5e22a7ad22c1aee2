//! `cairn lint`: what a package does not do as the others do.

use crate::args::{Lint, Names};
use crate::output::{Meter, Output, count, visible};
use cairn_core::branches::Branches;
use cairn_core::failure::{Failure, Result};
use cairn_core::parallel;

use cairn_core::tree::{Name, Package};
use cairn_packaging::lint::names::NameTable;
use cairn_packaging::lint::records::Recorded;
use cairn_packaging::lint::shared_archives::SharedArchives;
use cairn_packaging::lint::{Finding, assembly, definition, image, second_places, sources, unneeded};
use cairn_workspace::{BuildOptions, Workspace};
use serde_json::json;

pub fn run(workspace: &Workspace, args: &Lint, output: Output) -> Result<()> {
    if args.unneeded {
        return run_unneeded(workspace, &args.packages, output);
    }
    if let Some(chosen) = workspace.application() {
        return run_application(workspace, &chosen.name, output);
    }
    let engine = workspace.engine(&BuildOptions::OFFLINE)?;
    let tree = &engine.tree;
    let names = workspace.lookup()?.targets(&args.packages.names)?;
    let built = engine.finished_all(&names)?;
    let (mut problems, mut warnings, mut unseen, mut unbuilt) = (0, 0, Vec::new(), Vec::new());
    let archives = SharedArchives::new(tree);
    let branches = Branches::load(workspace.root()?)?;
    let mirrors = workspace.mirrors()?;
    let recorded = Recorded::read(workspace.root()?)?;
    let name_table = NameTable::read(workspace.root()?)?;
    let packages: Vec<&Package> = names.iter().map(|name| &tree.packages[name]).collect();
    sources::scan_all(&packages, &engine.store, |total| {
        let meter = Meter::new(output, "Scanned", total);
        move |bytes| meter.advance(1, 0, bytes)
    });
    let results = parallel::map(&packages, parallel::cpus(), |package| {
        let image = built.get(&package.name).map(|built| {
            let mut found = image::lint(&engine, package, &built.record.image)?;
            found.extend(assembly::lint(&engine, package, &built.record.image)?);
            Result::<_>::Ok(found)
        });
        (definition(tree, package), sources::lint(package, &engine.store), image.transpose())
    });
    for (package, (definition, sources, image)) in packages.into_iter().zip(results) {
        let (name, sources, image) = (&package.name, sources?, image?);
        unseen.extend(sources.unseen.iter().map(|url| format!("{name}: {url}")));
        if image.is_none() {
            unbuilt.push(name.as_str());
        }
        let found = definition
            .into_iter()
            .chain(archives.lint(package, &branches))
            .chain(second_places(package, &mirrors))
            .chain(recorded.lint(package)?)
            .chain(name_table.lint(name))
            .chain(sources.findings);
        for finding in found.chain(image.unwrap_or_default()) {
            if finding.is_warning {
                warnings += 1;
            } else {
                problems += 1;
            }
            report(package, &finding, finding.is_warning, output);
        }
        if !args.packages.names.is_empty() && sources.data > 0 {
            output.note(&format!(
                "{name}: {} in its sources (images, fonts)",
                count(sources.data, "data file")
            ));
        }
    }
    if !unseen.is_empty() {
        output.note(&format!(
            "Skipped {}, not downloaded yet:\n  {}\n  To download: cairn fetch",
            count(unseen.len(), "source"),
            unseen.join("\n  ")
        ));
    }
    if !unbuilt.is_empty() {
        output.note(&format!("Skipped the image checks for {}: not built yet", unbuilt.join(", ")));
    }
    conclude(problems, warnings, &count(names.len(), "package"), output)
}

/// Builds the application if need be, since only its image is checked.
fn run_application(workspace: &Workspace, name: &Name, output: Output) -> Result<()> {
    let untracked = usize::from(workspace.warn_of_untracked_files());
    let engine = workspace.engine(&BuildOptions::ONLINE)?;
    let (package, targets) = (&engine.tree.packages[name], std::slice::from_ref(name));
    workspace.supplier(false).fetch(&engine, targets)?;
    let found = assembly::lint(&engine, package, &engine.build(targets)?[0].record.image)?;
    found.iter().for_each(|finding| report(package, finding, finding.is_warning_in_application(), output));
    let warnings = found.iter().filter(|finding| finding.is_warning_in_application()).count();
    conclude(found.len() - warnings, warnings + untracked, name.as_str(), output)
}

fn conclude(problems: usize, warnings: usize, checked: &str, output: Output) -> Result<()> {
    match (problems, warnings) {
        (0, 0) => output.note(&format!("Checked {checked}: no problems")),
        (0, _) => output.note(&format!("Checked {checked}: {}", count(warnings, "warning"))),
        _ => return Err(Failure::failed(format!("{} in {checked}", count(problems, "problem")))),
    }
    Ok(())
}

fn report(package: &Package, finding: &Finding, is_warning: bool, output: Output) {
    let event = json!({
        "event": "finding",
        "package": package.name,
        "rule": finding.rule,
        "place": finding.place,
        "message": finding.message,
        "hint": finding.hint,
        "severity": if is_warning { "warning" } else { "error" },
    });
    output
        .result(&format!("{}{}", if is_warning { "Warning: " } else { "" }, visible(&finding.shown)), event);
}

fn run_unneeded(workspace: &Workspace, names: &Names, output: Output) -> Result<()> {
    let mut engine = workspace.engine(&BuildOptions::ONLINE)?;
    let mut removable = 0;
    for name in workspace.lookup()?.targets(&names.names)? {
        engine.named.insert(name.clone());
        let built = engine.build(std::slice::from_ref(&name))?;
        let image = built.iter().find(|built| built.record.name == name).map(|built| built.record.image);
        let package = engine.tree.packages[&name].clone();
        for (span, dependency) in unneeded::dependencies(&package.recipe) {
            let needed = unneeded::is_needed(&engine, &package, span, image)?;
            let text = match needed {
                true => format!("needed      {name}: {dependency}"),
                false => format!("NOT NEEDED  {name}: {dependency}: without it the same image comes out"),
            };
            output.result(
                &text,
                json!({"event": "dependency", "package": name, "dependency": dependency, "needed": needed}),
            );
            removable += usize::from(!needed);
        }
    }
    match removable {
        0 => Ok(()),
        n => Err(Failure::failed(format!("{} can be removed", count(n, "line")))),
    }
}

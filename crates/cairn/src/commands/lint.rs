//! `cairn lint`: what a package does not do as the others do.

use crate::args::{Global, How, Lint, Names};
use crate::error::{Failure, Result};
use crate::output::{Meter, Output, count, print_json};
use crate::project::Project;
use crate::session;
use cairn_core::json::Value;
use cairn_core::parallel;
use cairn_core::text::visible;
use cairn_core::tree::{Name, Package};
use cairn_packaging::lint::shared_archives::SharedArchives;
use cairn_packaging::lint::{Finding, assembly, definition, image, second_places, sources, unneeded};

pub fn run(global: &Global, args: &Lint, output: Output) -> Result<()> {
    if args.unneeded {
        return run_unneeded(global, &args.packages, output);
    }
    if let Some(chosen) = &global.application {
        return run_application(global, &chosen.name, output);
    }
    let engine = session::engine(global, &How::default(), false, output)?;
    let tree = &engine.tree;
    let names = session::targets(tree, &args.packages)?;
    let built = engine.finished_all(&names)?;
    let (mut problems, mut unseen, mut unbuilt) = (0, Vec::new(), Vec::new());
    let archives = SharedArchives::new(tree);
    let mirrors = crate::sources::mirrors(&Project::find(global)?)?;
    let packages: Vec<&Package> = names.iter().map(|name| &tree.packages[name]).collect();
    sources::scan_all(&packages, &engine.store, |total| {
        let meter = Meter::new(output, "Scanned", total);
        move |bytes| meter.advance(1, bytes)
    });
    let results = parallel::map(&packages, parallel::cpus(), |package| {
        let image = built.get(&package.name).map(|built| {
            let mut found = image::lint(&engine, package, &built.record.image)?;
            found.extend(assembly::lint(&engine, package, &built.record.image)?);
            Result::Ok(found)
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
            .chain(archives.lint(package))
            .chain(second_places(package, &mirrors))
            .chain(sources.findings);
        for finding in found.chain(image.unwrap_or_default()) {
            problems += 1;
            report(package, &finding, output);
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
    conclude(problems, &count(names.len(), "package"), output)
}

/// Builds the application if need be, since only its image is checked.
fn run_application(global: &Global, name: &Name, output: Output) -> Result<()> {
    let engine = session::engine(global, &How { offline: false, ..How::default() }, false, output)?;
    let (package, targets) = (&engine.tree.packages[name], std::slice::from_ref(name));
    session::fetch(global, &engine, targets, false, output)?;
    let found = assembly::lint(&engine, package, &session::run(&engine, targets)?[0].record.image)?;
    found.iter().for_each(|finding| report(package, finding, output));
    conclude(found.len(), name.as_str(), output)
}

fn conclude(problems: usize, checked: &str, output: Output) -> Result<()> {
    match problems {
        0 => {
            output.note(&format!("Checked {checked}: no problems"));
            Ok(())
        }
        n => Err(Failure::failed(format!("{} in {checked}", count(n, "problem")))),
    }
}

fn report(package: &Package, finding: &Finding, output: Output) {
    if !output.json {
        println!("{}", visible(&finding.shown));
        return;
    }
    let value = Value::object([
        ("event", Value::from("finding")),
        ("package", package.name.as_str().into()),
        ("rule", finding.rule.into()),
        ("place", finding.place.as_str().into()),
        ("message", finding.message.as_str().into()),
        ("hint", finding.hint.as_str().into()),
    ]);
    print_json(&value);
}

fn run_unneeded(global: &Global, names: &Names, output: Output) -> Result<()> {
    let engine = session::engine(global, &How { offline: false, ..How::default() }, false, output)?;
    let mut count = 0;
    for name in session::targets(&engine.tree, names)? {
        let built = session::run(&engine, std::slice::from_ref(&name))?;
        let image = built.iter().find(|built| built.record.name == name).map(|built| built.record.image);
        let package = engine.tree.packages[&name].clone();
        for (span, dependency) in unneeded::dependencies(&package.recipe) {
            let needed = unneeded::is_needed(&engine, &package, span, image)?;
            report_dependency(&name, &dependency, needed, output);
            count += usize::from(!needed);
        }
    }
    match count {
        0 => Ok(()),
        n => Err(Failure::failed(format!("{n} dependencies that are not needed"))),
    }
}

fn report_dependency(name: &Name, dependency: &str, needed: bool, output: Output) {
    if output.json {
        let value = Value::object([
            ("event", Value::from("dependency")),
            ("package", name.as_str().into()),
            ("dependency", dependency.into()),
            ("needed", Value::Bool(needed)),
        ]);
        print_json(&value);
    } else if needed {
        println!("needed      {name}: {dependency}");
    } else {
        println!("NOT NEEDED  {name}: {dependency}: without it the same image comes out");
    }
}

//! `cairn update`: fixes and newer versions, from a list of them to tested commits.

use crate::args::Update;
use crate::output::{Output, count, join, print_json, visible_line};
use cairn_build::Engine;
use cairn_core::branches::Branches;
use cairn_core::failure::{Failure, Result};

use cairn_core::tree::{Name, Package};
use cairn_packaging::provenance::record;
use cairn_packaging::update::apply::{Mode, Updater};
use cairn_packaging::update::check::{self, Options, Survey, abridged};
use cairn_packaging::update::commit::{Builder, require_clean};
use cairn_packaging::update::edit::{Change, changes};
use cairn_packaging::update::plan::Edit;
use cairn_packaging::update::relock;
use cairn_packaging::update::settled::Settled;
use cairn_packaging::{Packager, mirror_table};
use cairn_workspace::trust::now;
use cairn_workspace::{BuildOptions, Workspace};
use serde_json::json;
use std::collections::BTreeSet;

pub fn run(workspace: &Workspace, args: &Update, output: Output) -> Result<()> {
    let packager = Packager::of(workspace)?;
    let tree = packager.tree;
    let named = !args.packages.names.is_empty();
    let names: Vec<Name> = if named {
        workspace.lookup()?.targets(&args.packages.names)?
    } else {
        tree.packages.keys().chain(tree.broken.keys()).cloned().collect()
    };
    let packages: Vec<&Package> = names.iter().filter_map(|name| tree.packages.get(name)).collect();
    if let Some(file) = &args.lock {
        for package in packages {
            let (files, changed) = relock(&packager, package, file, args.omit_dev)?;
            let event =
                json!({"event": "relocked", "package": package.name, "files": files, "changed": changed});
            output.result(&format!("{} {files} files, {changed} lines changed", package.name), event);
        }
        return Ok(());
    }
    if args.mirrors {
        return complete_mirrors(&packager, &packages, output);
    }
    if args.records.is_some() {
        return complete_records(workspace, &packages, args, output);
    }
    update(workspace, packager, &names, args, output)
}

fn update(
    workspace: &Workspace,
    packager: Packager<'_>,
    names: &[Name],
    args: &Update,
    output: Output,
) -> Result<()> {
    let branches = &Branches::load(packager.root)?;
    let (settled, named) = (&Settled::read(packager.root)?, !args.packages.names.is_empty());
    let options = Options { branches, settled, now: now()?, only_fixes: args.fixes, named };
    let watch = |engine: &mut Engine| workspace.watch(engine);
    let mode = if args.commit {
        require_clean(workspace.root()?)?;
        let Engine { store, sources, options, .. } = workspace.engine(&BuildOptions::ONLINE)?;
        Mode::Commit(Box::new(Builder { store, sources, options, watch: &watch }))
    } else if args.write {
        Mode::Write
    } else {
        Mode::Show
    };
    let survey = match (&args.to, names) {
        (None, _) => check::survey(&packager, names, options),
        (Some(version), [name]) if packager.tree.packages.contains_key(name) => {
            check::named(&packager, &packager.tree.packages[name], args.source.as_deref(), version)?
        }
        (Some(_), _) => return Err(Failure::usage("--to is for one package")),
    };
    let engine = &|| workspace.engine(&BuildOptions::ONLINE);
    let (done, failed) = carry_out(&Updater { packager, branches, mode: &mode, engine }, &survey, output)?;
    for (name, why) in &survey.unchecked {
        // The daily list of fixes only counts the packages that no run can check.
        if args.fixes && !named && !why.is_temporary() && !output.json {
            continue;
        }
        remark("unchecked", name, &format!("not checked: {} ({})", why.reason, why.detail), output);
    }
    let outcome = format!(
        "{}{}",
        count(done, "update"),
        if failed > 0 { format!(", {failed} failed") } else { String::new() }
    );
    let summary = survey.summary(&outcome);
    // The summary is the last line in any case.
    if let Some(failure) = survey.failure {
        return Err(failure.hint(summary));
    }
    if failed > 0 && (args.write || args.commit || args.to.is_some()) {
        return Err(Failure::failed(summary));
    }
    output.note(&summary);
    Ok(())
}

/// Prints all results. Returns the numbers of changed definitions and of failures.
fn carry_out(updater: &Updater<'_>, survey: &Survey, output: Output) -> Result<(usize, usize)> {
    let (mut shown, mut failed) = (BTreeSet::new(), 0);
    let (mut missing, mut unread) = (Vec::new(), survey.unread.clone());
    updater.apply(&survey.proposals, &mut |proposal, result| match result {
        Ok(_) if proposal.is_unread() => {
            unread.push((proposal.package.clone(), proposal.version().to_owned()))
        }
        Ok(plan) if plan.is_missing => missing.extend(plan.edits.into_iter().take(1)),
        Ok(plan) => {
            for edit in plan.edits.iter().filter(|edit| shown.insert((edit.package.clone(), edit.to.clone())))
            {
                show(edit, proposal.is_fix, output);
            }
            plan.remarks.iter().for_each(|text| remark("remark", &proposal.package, text, output));
        }
        Err(failure) => {
            failed += 1;
            let why = [vec![failure.what], failure.causes].concat().join(": ");
            remark(
                "update-failed",
                &proposal.package,
                &format!("{} is out, but {why}", proposal.version()),
                output,
            );
        }
    })?;
    survey.remarks.iter().for_each(|(name, text)| remark("remark", name, text, output));
    show_missing(missing, unread, output);
    output.note(match updater.mode {
        _ if shown.is_empty() => "",
        Mode::Show => {
            "To change the definitions, add --write. To build, test and commit them too, add --commit."
        }
        Mode::Write => "Next: git diff, then cairn build --update, cairn test and cairn lint",
        Mode::Commit(_) => "Next: git log, then cairn lint",
    });
    Ok((shown.len(), failed))
}

/// All that does not download takes one line, because nobody can act on it.
fn show_missing(fixes: Vec<Edit>, mut unread: Vec<(Name, String)>, output: Output) {
    unread.sort();
    if output.json {
        for Edit { package, from, to, .. } in &fixes {
            print_json(json!({"event": "missing", "package": package, "from": from, "version": to}));
        }
        for (package, revision) in &unread {
            print_json(json!({"event": "unread", "package": package, "version": revision}));
        }
        return;
    }
    let mut parts = Vec::new();
    if !fixes.is_empty() {
        let fixes = fixes.iter().map(|edit| format!("{} {} → {}", edit.package, edit.from, edit.to));
        parts.push(join(fixes, ", ") + " (fixes)");
    }
    if !unread.is_empty() {
        let revisions = Vec::from_iter(unread.iter().map(|(name, revision)| format!("{name} {revision}")));
        parts.push(format!("Debian's changes to {}", abridged(revisions, 4)));
    }
    if !parts.is_empty() {
        println!("{}: not on the mirror", visible_line(parts.join("; ")));
    }
}

fn complete_records(
    workspace: &Workspace,
    packages: &[&Package],
    args: &Update,
    output: Output,
) -> Result<()> {
    let wants = |kind| args.records.as_deref().is_some_and(|given| given == "all" || given == kind);
    let options = record::Options {
        origins: wants("origins"),
        generated: wants("generated"),
        again: args.again,
        rebuild: args.rebuild,
    };
    let engine = workspace.engine(&BuildOptions::ONLINE)?;
    record::complete(&Packager::of(workspace)?, &engine, packages, options, &|package, message| {
        let event = json!({"event": "record", "package": package, "message": message});
        output.result(&format!("{package}: {}", visible_line(message)), event);
    })
}

fn complete_mirrors(packager: &Packager<'_>, packages: &[&Package], output: Output) -> Result<()> {
    let (added, unlisted) = mirror_table::complete(packager, packages)?;
    output.note(&format!("Added {} to mirrors.tsv", count(added, "line")));
    if unlisted.is_empty() {
        return Ok(());
    }
    let failure =
        Failure::failed(format!("no current index of Debian lists {}", count(unlisted.len(), "file")));
    Err(unlisted
        .iter()
        .fold(failure, Failure::cause)
        .hint("find each in Debian's snapshot archive, and add SHA256<tab>URL to mirrors.tsv"))
}

fn remark(event: &str, package: &Name, message: &str, output: Output) {
    if output.json {
        print_json(json!({"event": event, "package": package, "message": message}));
    }
    output.note(&format!("{package}: {message}"));
}

fn show(Edit { package, from, to, old_text, text, .. }: &Edit, is_fix: bool, output: Output) {
    let mark = if is_fix { " (fixes)" } else { "" };
    let moves = from
        .split(',')
        .zip(to.split(','))
        .map(|(from, to)| visible_line(format!("{package} {from} → {to}{mark}")));
    let line = |line: &Change<'_>| json!({"line": line.number, "old": line.old, "new": line.new});
    let lines = Vec::from_iter(changes(old_text, text).iter().map(line));
    let event = json!({"event": "update", "package": package, "from": from, "version": to, "fixes": is_fix, "lines": lines});
    output.result(&join(moves, "\n"), event);
}

//! `cairn pin` and `cairn compose`: the commands that write a Dockerfile.

use super::trust::Context;
use crate::args::{Compose, Global, Pin, Site};
use crate::error::{Failure, Kind, Result, doing};
use crate::output::{Output, count, print_json, visible};
use crate::{application, client, names, project};
use cairn_app::catalogue::{Catalogue, Search};
use cairn_app::pin::{Document, Outcome, Pinner};
use cairn_app::publishers::{Download, Publishers};
use cairn_app::settings::Settings;
use cairn_app::{compose, load};
use cairn_core::atomic::write_whole;
use cairn_core::json::Value;
use cairn_core::tree::application::{SETTINGS, is_tree};
use std::path::{Path, PathBuf};

pub fn run(global: &Global, args: &Pin, output: Output) -> Result<()> {
    let file = if args.file.is_dir() {
        load::dockerfile(&args.file, &Settings::read(&args.file)?)?
    } else {
        args.file.clone()
    };
    let document = Document::read(file.strip_prefix(".").unwrap_or(&file))?;
    let (store, mut settings) = (project::store(global)?, settings_for(&file)?);
    let from = application::publishers(global, &store, &args.site, Download::Required, &output)?;
    let catalogues = catalogues(global, &from, &args.site, &settings, &|address| document.mentions(address))?;
    let pinner =
        Pinner { from: &from, catalogues: &catalogues, unvouched: args.unvouched, check: args.check };
    let outcome = pinner.plan(&document, &settings);
    if !args.check {
        outcome.apply(&document, &mut settings)?;
    }
    report(&outcome, args.check, output)
}

fn report(outcome: &Outcome<'_>, check: bool, output: Output) -> Result<()> {
    if output.json {
        let [changes, warnings] = [&outcome.changes, &outcome.warnings].map(Value::strings);
        print_json(&Value::object([("event", "pins".into()), ("changes", changes), ("warnings", warnings)]));
    } else {
        outcome.changes.iter().for_each(|change| println!("{}", visible(change)));
        outcome.warnings.iter().for_each(|warning| output.warn(warning));
    }
    if let Some(worst) = outcome.problems.iter().max_by_key(|problem| problem.kind.status()) {
        let what = format!("{} without an acceptable pin", count(outcome.problems.len(), "image"));
        return Err(Failure {
            what,
            causes: outcome.problems.iter().map(Failure::line).collect(),
            ..worst.clone()
        });
    }
    match outcome.changes.len() {
        0 => output.note("The pins are current"),
        stale if check => {
            return Err(Failure::new(Kind::Differs, count(stale, "stale pin")).suggest("pin"));
        }
        changes => output
            .note(&format!("Made {}. Commit the file together with {SETTINGS}", count(changes, "change"))),
    }
    Ok(())
}

pub fn compose(global: &Global, args: &Compose, output: Output) -> Result<()> {
    if args.output.symlink_metadata().is_ok() {
        return Err(Failure::usage(format!("{} already exists", args.output.display()))
            .hint("name another file with -o"));
    }
    let (store, mut settings) = (project::store(global)?, settings_for(&args.output)?);
    let from = application::publishers(global, &store, &args.site, Download::Required, &output)?;
    let catalogue = catalogues(global, &from, &args.site, &settings, &|_| false)?.swap_remove(0);
    let find = |text: &String| {
        let missing =
            || Failure::usage(format!("{} has no package {text}", catalogue.address)).suggest("list");
        names::among(catalogue.images.keys(), text)?.ok_or_else(missing)
    };
    let names: Vec<_> = args.names.iter().map(find).collect::<Result<_>>()?;
    let (text, used) = compose::containerfile(&from, &catalogue, &names, args.unvouched)?;
    used.iter().try_for_each(|name| catalogue.record(&mut settings, name))?;
    write_whole(&args.output, text.as_bytes())?;
    output.note(&format!(
        "Wrote {}. Next, in its directory: cairn lint . && cairn build -o image.tar .",
        args.output.display()
    ));
    Ok(())
}

/// The settings beside a Dockerfile, which a build reads whatever its context is, or those of its tree or of the
/// current directory's application.
fn settings_for(file: &Path) -> Result<Settings> {
    let file = std::path::absolute(file).map_err(doing("find the file"))?;
    let dir = file.parent().unwrap_or(&file);
    let tree = dir.ancestors().nth(3).filter(|root| dir.starts_with(root.join("packages")) && is_tree(root));
    let is_its_file = |here: &PathBuf| {
        Settings::read(here).is_ok_and(|settings| settings.file.is_some_and(|own| here.join(own) == file))
    };
    let here = std::env::current_dir().ok().filter(is_its_file);
    Settings::read(tree.or(here.as_deref()).unwrap_or(dir))
}

fn catalogues(
    global: &Global,
    from: &Publishers<'_>,
    site: &Site,
    settings: &Settings,
    is_used: &dyn Fn(&str) -> bool,
) -> Result<Vec<Catalogue>> {
    let at_hand = || Some(Catalogue::of_tree(Context::open(global).ok()?.gate().ok()?));
    Search {
        from,
        settings,
        root: client::fingerprint(site)?,
        is_explicit: !site.from.is_empty(),
        at_hand: &at_hand,
    }
    .all(is_used)
}

//! `cairn pin` and `cairn compose`: the commands that write a Dockerfile.

use crate::args::{Compose, Pin};
use crate::output::{Output, count, print_json, visible};
use cairn_app::load;
use cairn_client::publishers::{Download, Publishers};
use cairn_client::settings::Settings;
use cairn_core::atomic::write_whole;
use cairn_core::failure::{Failure, Kind, Result};

use cairn_core::tree::application::SETTINGS;
use cairn_pin::{Document, Outcome, Pinner, Remarks, catalogue, compose};
use cairn_workspace::{Workspace, names};
use serde_json::json;

pub fn run(workspace: &Workspace, args: &Pin, output: Output) -> Result<()> {
    let file = if args.file.is_dir() {
        load::dockerfile(&args.file, &Settings::read(&args.file)?)?
    } else {
        args.file.clone()
    };
    let (site, mut settings) = (args.site.options(), Settings::for_dockerfile(&file)?);
    let document = Document::read(file.strip_prefix(".").unwrap_or(&file), &settings)?;
    let from = Publishers { mirrors: site.places(&[]), ..workspace.publishers(Download::Required)? };
    let catalogues =
        catalogue::search(workspace, &from, &site, &settings, &|address| document.mentions(address))?;
    let contexts: Vec<_> = args.build_context.iter().filter_map(|given| given.split('=').next()).collect();
    let pinner = Pinner {
        from: &from,
        catalogues: &catalogues,
        contexts: &contexts,
        unvouched: args.unvouched,
        check: args.check,
    };
    let outcome = pinner.plan(&document, &settings);
    let remarks = outcome.remarks();
    if !args.check {
        if !remarks.questions.is_empty() {
            // The answer rests on these lines, so --quiet does not hide them.
            eprintln!("The result would differ:\n  {}", visible(remarks.questions.join("\n  ")));
            args.consent.agree("Accept these differences?", Failure::failed("nothing was pinned"))?;
        }
        let before = settings.publishers.clone();
        outcome.apply(&mut settings)?;
        cairn_build::gc::pins::remember(workspace.store()?, &file)?;
        for (address, _) in before.iter().filter(|(address, root)| settings.publishers[*address] != **root) {
            output.note(&format!("{SETTINGS} now names the root in force at {address}; commit it"));
        }
    }
    report(&outcome, remarks, args.check, output)
}

fn report(outcome: &Outcome<'_>, remarks: Remarks, check: bool, output: Output) -> Result<()> {
    let (changes, problems) = (outcome.changes(), outcome.problems());
    let Remarks { warnings, questions, suggestions, obstacles } = remarks;
    if output.json {
        let warnings = [&questions[..], &warnings, &obstacles].concat();
        print_json(json!({
            "event": "pins", "changes": changes, "warnings": warnings, "left": obstacles, "suggestions": suggestions
        }));
    } else {
        match outcome.is_translation {
            true => print!("{}", visible(outcome.diff())),
            false => changes.iter().for_each(|change| println!("{}", visible(change))),
        }
        questions.iter().filter(|_| check).chain(&warnings).for_each(|warning| output.warn(warning));
        suggestions.iter().for_each(|suggestion| output.note(&format!("Hint: {suggestion}")));
        if changes.is_empty() && problems.is_empty() {
            output.note("The pins are current");
        } else if !check && problems.is_empty() {
            output.note(&format!(
                "Made {}. Commit the file together with {SETTINGS}",
                count(changes.len(), "change")
            ));
        }
    }
    if let Some(worst) = problems.iter().max_by_key(|problem| problem.kind.status()) {
        let what = format!("{} without an acceptable pin", count(problems.len(), "image"));
        let causes = problems.iter().map(Failure::line).chain(obstacles).collect();
        return Err(Failure { what, causes, ..worst.clone() });
    }
    if !obstacles.is_empty() {
        let what = format!("{} left for you", count(obstacles.len(), "problem"));
        return Err(Failure { causes: obstacles, ..Failure::new(Kind::Differs, what) });
    }
    if check && !changes.is_empty() {
        return Err(Failure::new(Kind::Differs, count(changes.len(), "stale pin")).suggest("pin"));
    }
    Ok(())
}

pub fn compose(workspace: &Workspace, args: &Compose, output: Output) -> Result<()> {
    if args.output.symlink_metadata().is_ok() {
        return Err(Failure::usage(format!("{} already exists", args.output.display()))
            .hint("name another file with -o"));
    }
    let (site, mut settings) = (args.site.options(), Settings::for_dockerfile(&args.output)?);
    let from = Publishers { mirrors: site.places(&[]), ..workspace.publishers(Download::Required)? };
    let catalogue = catalogue::search(workspace, &from, &site, &settings, &|_| false)?.swap_remove(0);
    let find = |text: &String| names::among_published(&catalogue.address, &catalogue.images, text);
    let names: Vec<_> = args.names.iter().map(find).collect::<Result<_>>()?;
    let (text, used, lacking) = compose::containerfile(workspace, &from, &catalogue, &names, args.unvouched)?;
    used.iter().try_for_each(|name| catalogue.record(&mut settings, name))?;
    write_whole(&args.output, text.as_bytes())?;
    cairn_build::gc::pins::remember(workspace.store()?, &args.output)?;
    if !lacking.is_empty() {
        let failure = Failure::new(
            Kind::Differs,
            format!("{} was written, but its image lacks files", args.output.display()),
        );
        return Err(Failure { causes: lacking, ..failure }
            .hint("delete it, and name the packages that have those files too"));
    }
    output.note(&format!(
        "Wrote {}. Next, in its directory: cairn lint . && cairn build -o image.tar .",
        args.output.display()
    ));
    Ok(())
}

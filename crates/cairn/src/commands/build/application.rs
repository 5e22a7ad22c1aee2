//! `cairn build` for a whole application, with Docker's options for the result.

use crate::args::Build;
use crate::output::image_file::{self, is_stdout};
use crate::output::{Output, print_json};
use cairn_app::output::{Destination, Format, date_directory, new_paths, write_archive, write_directory};
use cairn_app::{date, unused};
use cairn_build::contents::Contents;
use cairn_build::progress::Silent;
use cairn_build::record::BuildRecord;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::layout;
use cairn_workspace::Workspace;
use std::sync::Arc;

/// `may_redate` lets it record a new date and begin again.
pub fn build(workspace: &Workspace, args: &Build, output: Output, may_redate: bool) -> Result<()> {
    let destinations: Vec<_> =
        args.outputs.output.iter().map(|text| Destination::parse(text)).collect::<Result<_>>()?;
    for name in args.outputs.tag.iter().chain(destinations.iter().flat_map(|to| &to.name)) {
        layout::check_name(name).map_err(|error| Failure::usage(error.to_string()))?;
    }
    let to_pipe = destinations.iter().any(|to| is_stdout(&to.path));
    if to_pipe {
        output.require_pipe("build -o type=docker . | docker load")?;
    }
    let whole = destinations.iter().filter(|to| to.format != Format::Directory);
    workspace.note_outputs(whole.map(|to| image_file::real_path(&to.path)))?;
    for package in workspace.tree()?.packages.values() {
        unused::check(package, workspace.settings()?)?;
    }
    if may_redate && workspace.settings()?.date.is_none() {
        return build(&workspace.with_new_date()?, args, output, false);
    }
    let mut engine = super::engine(workspace, args)?;
    let targets = &workspace.lookup()?.targets(&args.names)?[..1];
    engine.targets.extend(targets.iter().cloned());
    workspace.supplier(args.engine_args.offline).fetch(&engine, targets)?;
    // An attempt neither compares nor records, so a refused image leaves no trace in digests/.
    let attempt = engine.attempt(targets)?;
    if let Some((_, error)) = attempt.failed.into_iter().next() {
        return Err(error.into());
    }
    let built = &attempt.built[0];
    workspace.refuse_private_data(&built.record.image)?;
    if may_redate && workspace.is_new_release(&targets[0], built.record.image)? {
        return build(&workspace.with_new_date()?, args, output, false);
    }
    if args.update {
        workspace.warn_of_untracked_files();
    }
    // The image is already built. This pass only compares or records it, so it reports no progress.
    (engine.options.no_cache, engine.options.rebuild) = (false, false);
    engine.progress = Arc::new(Silent);
    engine.build(targets)?;
    for to in &destinations {
        write(workspace, &built.record, &args.outputs.tag, to)?;
    }
    if output.json {
        let is_recorded = engine.digests.lock().is_ok_and(|digests| digests.get(&targets[0]).is_some());
        print_json(super::result(built, is_recorded));
    } else if !to_pipe {
        println!("{} {}", built.record.image, built.record.name);
    }
    if destinations.is_empty() {
        output.note("To run it, repeat this command with -o type=docker | docker load");
    }
    Ok(())
}

fn write(workspace: &Workspace, record: &BuildRecord, tags: &[String], to: &Destination) -> Result<()> {
    let store = workspace.store()?;
    let mut names: Vec<_> = tags.iter().chain(&to.name).map(|name| (name.clone(), record.image)).collect();
    let tags = if names.is_empty() { layout::Tags::WithAliases } else { layout::Tags::Exact };
    if names.is_empty() {
        names.push((image_file::local_name(&record.name, &record.version), record.image));
    }
    let writing = format!("write {}", to.path.display());
    let image = layout::image(store, &record.image).map_err(doing("read the image"))?;
    let contents = || Contents::read(store, &image).map_err(doing("read the image"));
    let date = workspace.tree()?.packages[&record.name].date();
    match to.format {
        Format::Image => {
            image_file::write(store, &names, tags, &to.path, image_file::is_gzip(&to.path) == Some(true))
                .map(drop)
        }
        Format::Layout => layout::directory(store, &names, &to.path).map_err(doing(&writing)),
        Format::Directory => {
            let contents = contents()?;
            workspace.note_outputs(new_paths(&contents, &to.path))?;
            write_directory(&contents, &to.path)?;
            // With a date that never moves, make and rsync would miss changes.
            if date > date::DEFAULT {
                date_directory(&contents, &to.path, date).map_err(doing(&writing))?;
            }
            Ok(())
        }
        Format::Archive => {
            let contents = contents()?;
            image_file::write_with(&to.path, |out| write_archive(&contents, date, out)).map(drop)
        }
    }
}

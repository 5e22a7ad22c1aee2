//! What `build`, `fetch` and `seeds` do differently for an application.

use super::{build, export};
use crate::application;
use crate::args::{Build, Global, Names};
use crate::error::{Failure, Result, doing};
use crate::output::{Output, print_json};
use crate::project::Project;
use crate::session;
use cairn_app::output::{Destination, Format, write_archive, write_directory};
use cairn_build::contents::Contents;
use cairn_build::pinned;
use cairn_build::record::BuildRecord;
use cairn_build::seeds::{self, Below};
use cairn_core::digests::Digests;
use cairn_core::layout;
use cairn_core::store::Store;
use cairn_core::tree::Tree;
use cairn_trust::pins;
use std::io::{self, BufWriter, Write};
use std::path::Path;

pub fn build(global: &Global, args: &Build, output: Output) -> Result<()> {
    if args.remote.is_some() || !args.finished.from_layout.is_empty() {
        return Err(Failure::usage("--remote and --from-layout are for packages")
            .hint("CAIRN_IMAGES names places for pinned images"));
    }
    if args.dry_run || args.uncompared || args.names.iter().any(|name| name.contains(':')) {
        return build::build(global, args, output);
    }
    let destinations: Vec<_> =
        args.outputs.output.iter().map(|text| Destination::parse(text)).collect::<Result<_>>()?;
    for name in args.outputs.tag.iter().chain(destinations.iter().flat_map(|to| &to.name)) {
        layout::check_name(name).map_err(|error| Failure::usage(error.to_string()))?;
    }
    let to_pipe = destinations.iter().any(is_stdout);
    if to_pipe {
        output.require_pipe("cairn build -o type=docker . | docker load")?;
    }
    let engine = session::engine(global, &args.how, args.update, output)?;
    let targets = &session::targets(&engine.tree, &Names { names: args.names.clone() })?[..1];
    session::fetch(global, &engine, targets, args.how.offline, output)?;
    let built = &session::run(&engine, targets)?[0];
    for to in &destinations {
        write(&engine.store, &built.record, &args.outputs.tag, to)?;
    }
    if output.json {
        let is_recorded = engine.digests.lock().is_ok_and(|digests| digests.get(&targets[0]).is_some());
        print_json(&build::result(built, is_recorded));
    } else if !to_pipe {
        println!("{} {}", built.record.image, built.record.name);
    }
    if destinations.is_empty() {
        output.note("To run it, repeat this command with -o type=docker | docker load");
    }
    Ok(())
}

fn is_stdout(to: &Destination) -> bool {
    to.path == Path::new("-") || export::links_to_stdout(&to.path)
}

fn write(store: &Store, record: &BuildRecord, tags: &[String], to: &Destination) -> Result<()> {
    let mut names: Vec<_> = tags.iter().chain(&to.name).map(|name| (name.clone(), record.image)).collect();
    if names.is_empty() {
        names.push((
            format!("{}{}:{}", layout::LOCAL, record.name, layout::tag(&record.version)),
            record.image,
        ));
    }
    let writing = format!("write {}", to.path.display());
    let image = layout::image(store, &record.image).map_err(doing("read the image"))?;
    let contents = || Contents::read(store, &image).map_err(doing("read the image"));
    let stream = |out: &mut dyn Write| match to.format {
        Format::Archive => write_archive(&contents()?, out).map_err(doing(&writing)),
        _ if to.path.to_string_lossy().ends_with("gz") => {
            layout::export(store, &names, out).map_err(doing(&writing))
        }
        _ => layout::export_tar(store, &names, out).map_err(doing(&writing)),
    };
    match to.format {
        Format::Directory => write_directory(&contents()?, &to.path),
        Format::Layout => layout::folder(store, &names, &to.path).map_err(doing(&writing)),
        _ if is_stdout(to) => stream(&mut BufWriter::with_capacity(1 << 20, io::stdout().lock())),
        _ => export::write_file(&to.path, stream).map(drop),
    }
}

/// Writes the dependencies of each lock file, and prints Docker's option for them.
pub fn write_locks(store: &Store, tree: &Tree, dir: &Path) -> Result<()> {
    for (name, pin) in
        tree.packages.values().flat_map(|package| package.pins().filter(|(name, _)| package.is_lock(name)))
    {
        let image = pinned::find(store, &pin, tree.platform)
            .ok_or_else(|| Failure::failed(format!("the file behind {name} has changed")))?;
        // Files of an earlier lock file must not stay among them.
        let place = dir.join(format!("{name}-{}", &pin.hex()[..12]));
        write_directory(&Contents::read(store, &image).map_err(doing("read the store"))?, &place)?;
        println!("--build-context={name}={}", place.display());
    }
    Ok(())
}

/// Replaces each pin that the package tree at hand records with what lies below it there.
pub fn through_pins(global: &Global, mut below: Below) -> Result<Below> {
    let settings = application::settings(&Project::find(global)?)?;
    let at_hand = Global { application: None, ..global.clone() };
    let recorded = |path: &str, image| {
        let (name, digests) =
            (pins::package(path)?, Digests::load(&Project::find(&at_hand).ok()?.digests()).ok()?);
        digests.get(&name).filter(|entry| Some(entry.image) == image)?;
        seeds::below(&session::read_tree(&at_hand).ok()?, &name).ok()
    };
    for mut one in std::mem::take(&mut below.found) {
        if let Some((address, path)) = settings.publisher_of(&one.place).filter(|_| one.bytes.is_none()) {
            if let Some(inner) = recorded(&path, one.digest) {
                below.add(inner);
                continue;
            }
            one.what = format!("built by {address}, whose catalogue lists its seeds");
        }
        below.found.push(one);
    }
    Ok(below)
}

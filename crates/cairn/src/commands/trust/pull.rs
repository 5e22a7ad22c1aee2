//! `cairn pull NAME`: a finished image from a published folder, near or far. Nothing is built instead.

use super::authority::{Authority, Purpose};
use super::receive::receive;
use super::{Context, warn_of_expiry};
use crate::args::{Global, Pull};
use crate::error::{Failure, Kind, Result, doing, printing};
use crate::output::{Output, count, print_json, size};
use crate::project;
use cairn_build::engine::pulled::stand_alone;
use cairn_build::record::{BuildRecord, Origin};
use cairn_core::digest::Digest;
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::reference::Reference;
use cairn_core::store::Store;
use cairn_core::tree::{Name, Tree};
use cairn_trust::gate::{Accept, Permit};
use std::fs::{self, File};
use std::io::{self, BufWriter};
use std::path::Path;
use std::time::Instant;

pub fn run(global: &Global, args: &Pull, output: Output) -> Result<()> {
    let to_pipe = args.output.as_deref() == Some(Path::new("-"));
    if to_pipe {
        output.require_pipe("cairn pull NAME -o - | docker load")?;
    }
    let (mut pulled, mut has_tree) = (Vec::new(), true);
    Authority::for_each(global, &args.site, &args.names, Purpose::Pull, output, |authority, images| {
        // Builds in a tree at hand can use a publisher's image, too, if the tree records it.
        let at_hand = authority.tree.is_none().then(|| Context::open(global).ok()).flatten();
        let names: Vec<Name> = images.iter().map(|image| authority.name(image)).collect::<Result<_>>()?;
        for (image, name) in images.iter().zip(&names) {
            let places = authority.sources(image, name);
            if places.is_empty() {
                return Err(Failure::usage("there is no place to pull from")
                    .hint("add --from URL, or set CAIRN_IMAGES"));
            }
            let permit = permit(authority, image, name, args.unvouched)?;
            let records_it = |context: &&Context| {
                context.tree.packages.contains_key(name)
                    && context.digests.get(name).is_some_and(|entry| entry.image == permit.image())
            };
            let tree =
                authority.tree.as_ref().or(at_hand.as_ref().filter(records_it).map(|context| &context.tree));
            has_tree &= tree.is_some();
            take(&authority.store, &permit, &places, tree, output)?;
            if !to_pipe {
                show(&permit, output);
            }
            pulled.push((
                format!("{}{name}:{}", layout::LOCAL, layout::tag(&permit.subject().version)),
                permit.image(),
            ));
        }
        warn_of_expiry(&authority.gate, output);
        Ok(())
    })?;
    if let Some(file) = &args.output {
        return write(&project::store(global)?, &pulled, file);
    }
    let next = match has_tree && !args.names[0].contains([':', '@', '.']) {
        true => format!("cairn export --local {} - | docker load", args.names[0]),
        false => "repeat this command with -o - | docker load".to_owned(),
    };
    output.note(&format!("{} here now. To run: {next}", count(pulled.len(), "image")));
    Ok(())
}

fn take(
    store: &Store,
    permit: &Permit<'_>,
    places: &[String],
    tree: Option<&Tree>,
    output: Output,
) -> Result<()> {
    let (name, verdict, started) = (&permit.subject().name, permit.verdict(), Instant::now());
    let (record, bytes) = receive(store, permit, places, output)?;
    if let Some(tree) = tree {
        stand_alone(store, tree, &[&record])?;
    }
    store.sync().map_err(doing("write to the store"))?;
    let own = BuildRecord::load(store, Origin::Built, &record.definition).map_err(doing("read the store"))?;
    if let Some(own) = own.filter(|own| own.image != record.image) {
        output.warn(&format!(
            "your own build of {name} differs, and is kept: cairn diff {} {}",
            record.image, own.image
        ));
    }
    let transfer = format!("{} in {:.1} s", size(bytes), started.elapsed().as_secs_f64());
    if verdict.is_trusted() {
        output.note(&format!("{name}: {}; {transfer}", verdict.summary()));
    } else {
        output.warn(&format!("{name} is unvouched: {}", verdict.summary()));
        output.note(&format!("{name}: {transfer}"));
    }
    Ok(())
}

/// A plain tar file. A regular file is replaced only once the new one is whole.
fn write(store: &Store, images: &[(String, Digest)], file: &Path) -> Result<()> {
    let writing = format!("write {}", file.display());
    if file == Path::new("-") {
        return layout::export_tar(store, images, BufWriter::new(io::stdout().lock())).map_err(printing);
    }
    let is_special = fs::symlink_metadata(file).is_ok_and(|found| !found.is_file());
    let part = if is_special { file.to_owned() } else { format!("{}.part", file.display()).into() };
    let out = File::create(&part).map_err(doing(&writing))?;
    layout::export_tar(store, images, BufWriter::new(out)).map_err(doing(&writing))?;
    if is_special { Ok(()) } else { fs::rename(part, file).map_err(doing(writing)) }
}

fn permit<'a>(
    authority: &'a Authority,
    image: &Reference,
    name: &Name,
    unvouched: bool,
) -> Result<Permit<'a>> {
    let gate = &authority.gate;
    if let Some(pinned) = image.digest.filter(|pinned| gate.recorded().get(name) != Some(pinned)) {
        return Err(Failure::new(Kind::Untrusted, format!("{pinned} is not the current image of {name}"))
            .cause(gate.verdict_on(name, pinned).summary()));
    }
    if authority.tree.is_none() {
        return gate.permit(name, if unvouched { Accept::Unvouched } else { Accept::Trusted });
    }
    if gate.subject(name).is_none_or(|subject| subject.image.is_none()) {
        return Err(Failure::failed(format!(
            "{name} cannot be pulled: digests/ does not say which image is right"
        ))
        .cause(gate.verdict(name).summary())
        .suggest(format!("build {name}")));
    }
    let permit = gate
        .permit(name, Accept::Unvouched)
        .map_err(|why| why.hint(format!("git pull && cairn verify {name}")))?;
    if unvouched {
        return Ok(permit);
    }
    let hint = "--unvouched accepts the image in this tree's digests/ without signatures";
    gate.permit(name, Accept::Trusted).map_err(|why| why.hint(hint))
}

fn show(permit: &Permit<'_>, output: Output) {
    let (name, image, verdict) = (&permit.subject().name, permit.image(), permit.verdict());
    if output.json {
        print_json(&Value::object([
            ("event", Value::from("pulled")),
            ("package", name.as_str().into()),
            ("image", image.to_string().into()),
            ("trusted", Value::Bool(verdict.is_trusted())),
            ("reasons", Value::strings(&verdict.reasons)),
        ]));
    } else {
        println!("{image} {name}");
    }
}

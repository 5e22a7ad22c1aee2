//! `cairn pull NAME`: a finished image from a published folder, near or far. Nothing is built instead.

use super::Context;
use super::receive::receive;
use crate::args::{Global, Pull};
use crate::error::{Failure, Result, doing};
use crate::output::{Output, count, print_json, size};
use crate::session;
use cairn_build::engine::pulled::stand_alone;
use cairn_build::record::{BuildRecord, Origin};
use cairn_core::json::Value;
use cairn_core::tree::Name;
use cairn_trust::gate::{Accept, Gate, Permit};
use std::path::Path;
use std::time::Instant;

pub fn run(global: &Global, args: &Pull, output: Output) -> Result<()> {
    let context = Context::open(global)?;
    let (names, gate, store) = (context.names(&args.names)?, context.gate()?, &context.store);
    let places: Vec<String> = args.from.iter().flat_map(|text| places(text)).collect();
    for name in &names {
        let permit = permit(&gate, name, args.unvouched)?;
        let started = Instant::now();
        let (record, bytes) = receive(store, &permit, &places, output)?;
        stand_alone(store, &context.tree, &[&record]).map_err(|e| session::failure(&e))?;
        store.sync().map_err(doing("write to the store"))?;
        let own =
            BuildRecord::load(store, Origin::Built, &record.definition).map_err(doing("read the store"))?;
        if let Some(own) = own.filter(|own| own.image != record.image) {
            output.warn(&format!(
                "your own build of {name} differs, and is kept: cairn diff {} {}",
                record.image, own.image
            ));
        }
        show(&permit, &format!("{} in {:.1} s", size(bytes), started.elapsed().as_secs_f64()), output);
    }
    let name = args.names.first().map_or("NAME", String::as_str);
    output.note(&format!(
        "{} here now. To run: cairn export --local {name} - | docker load",
        count(names.len(), "image")
    ));
    Ok(())
}

/// Places are separated by spaces, unless the whole text names a directory.
fn places(text: &str) -> Vec<String> {
    if Path::new(text).is_dir() {
        vec![text.to_owned()]
    } else {
        text.split_whitespace().map(str::to_owned).collect()
    }
}

fn permit<'a>(gate: &'a Gate, name: &Name, unvouched: bool) -> Result<Permit<'a>> {
    if gate.subject(name).is_none_or(|subject| subject.image.is_none()) {
        return Err(Failure::failed(format!(
            "{name} cannot be pulled: digests/ does not say which image is right"
        ))
        .cause(gate.verdict(name).summary())
        .hint(format!("cairn build {name}")));
    }
    let permit = gate
        .permit(name, Accept::Unvouched)
        .map_err(|why| why.hint(format!("git pull && cairn verify {name}")))?;
    if unvouched {
        return Ok(permit);
    }
    let hint = "--unvouched takes the image that this tree's digests/ names, on the word of the tree alone";
    gate.permit(name, Accept::Trusted).map_err(|why| why.hint(hint))
}

fn show(permit: &Permit<'_>, transfer: &str, output: Output) {
    let (name, image, verdict) = (&permit.subject().name, permit.image(), permit.verdict());
    if verdict.is_trusted() {
        output.note(&format!("{name}: {}; {transfer}", verdict.summary()));
    } else {
        output.warn(&format!("{name} is unvouched: {}", verdict.summary()));
        output.note(&format!("{name}: {transfer}"));
    }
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

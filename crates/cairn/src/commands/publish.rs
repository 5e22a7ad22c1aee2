//! `cairn publish DIR`: finished images for others, as files that any web server can serve.

use crate::args::{Global, How, Names, Publish};
use crate::commands::fetch::needed;
use crate::commands::seeds;
use crate::commands::trust::{Context, warn_of_expiry};
use crate::error::{Failure, Result};
use crate::output::{Output, count, size};
use crate::session;
use cairn_build::Engine;
use cairn_core::tree::Name;
use cairn_publish::outgoing::{self, Selection};
use cairn_publish::publish::{self, Request};
use cairn_publish::receipt::Receipt;
use cairn_publish::repository::Repository;
use cairn_trust::gate::{Gate, NO_SIGNERS};

pub fn run(global: &Global, args: &Publish, output: Output) -> Result<()> {
    let repository =
        args.repository.as_deref().filter(|text| !text.is_empty()).map(Repository::parse).transpose()?;
    let engine = session::engine(global, &How::default(), false, output)?;
    let context = Context::open(global)?;
    let gate = context.gate()?;
    gate.judge_all();
    let selection = select(&engine, &gate, &args.packages, output)?;
    // An existing directory is brought up to date even if nothing new goes into it.
    if selection.outgoing.is_empty() && !args.dir.join("blobs").exists() {
        selection.require_all()?;
    }
    let names: Vec<Name> = selection.outgoing.iter().map(|one| one.record().name.clone()).collect();
    let described: Vec<Name> = gate.subjects().iter().map(|subject| subject.name.clone()).collect();
    let request = Request {
        root: &context.project.root,
        tree: &context.tree,
        store: &engine.store,
        gate: &gate,
        outgoing: &selection.outgoing,
        sources: needed(&engine.tree, &names)?.into_iter().map(|(_, hash, _)| *hash).collect(),
        opaque: seeds::lines(&context.tree, &described)?,
        repository,
        check_all: args.packages.names.is_empty(),
        report: &output,
    };
    let summary = publish::run(&args.dir, &request)?;
    if let Ok(judge) = gate.judge() {
        Receipt::write(&context.store, request.root, &gate, &args.dir, summary.is_complete)?;
        let signed = &judge.trust.policy.repository;
        match summary.repository.as_str() {
"" => output.warn(&format!("the pages name no address; the votes are for --repository {signed}")),
place if place != signed => output.warn(&format!("the votes are for {signed}, not {place}: podman accepts the images by version or digest, but not as latest")),
_ => {}
}
        warn_of_expiry(&gate, output);
    }
    let dir = args.dir.display();
    output.note(&format!("{dir}: {}, {} to fetch", count(summary.images, "image"), size(summary.packed)));
    if summary.absent_sources > 0 {
        let absent = count(summary.absent_sources, "source");
        output.note(&format!(
            "not published, because this store lacks them: {absent}; cairn fetch brings them"
        ));
    }
    if !summary.damaged.is_empty() {
        let failure = Failure::failed(format!("{dir} has images that cannot be repaired from here"));
        return Err(summary
            .damaged
            .iter()
            .fold(failure, Failure::cause)
            .hint("publish from a store that has them"));
    }
    if args.packages.names.is_empty() { Ok(()) } else { selection.require_all() }
}

/// What of `packages` may leave this machine. Says what is held back, and why.
pub fn select<'a>(
    engine: &Engine,
    gate: &'a Gate,
    packages: &Names,
    output: Output,
) -> Result<Selection<'a>> {
    let selection = outgoing::select(engine, gate, &session::targets(&engine.tree, packages)?)?;
    if gate.judge().is_err() {
        output.warn(NO_SIGNERS);
    }
    for (_, why) in &selection.held_back {
        output.warn(&format!("held back: {}", why.line()));
    }
    if !selection.missing.is_empty() {
        output.note(&format!("not built here: {}", selection.missing.len()));
    }
    Ok(selection)
}

//! `cairn publish DIR`: finished images for others, as files that any web server can serve.

use crate::args::Publish;
use crate::output::prompt::{confirm_advice, confirm_lockout};
use crate::output::{Output, count, size};
use cairn_build::seeds;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::tree::Name;
use cairn_publish::advice::Advice;
use cairn_publish::evidence;
use cairn_publish::outgoing::Selection;
use cairn_publish::publish::{self, Publication};
use cairn_publish::receipt::{Receipt, Route};
use cairn_publish::repository::Repository;
use cairn_trust::destination;
use cairn_trust::gate::Accept;
use cairn_workspace::Workspace;
use cairn_workspace::sources::needed;

pub fn run(workspace: &Workspace, args: &Publish, output: Output) -> Result<()> {
    let repository =
        args.repository.as_deref().filter(|text| !text.is_empty()).map(Repository::parse).transpose()?;
    let published = evidence::published(&args.dir);
    let gate = workspace.catch_up(workspace.gate()?, &published)?;
    if let Some(why) = destination::reason_to_wait(&published, &gate) {
        confirm_lockout(&why, args.consent, output)?;
    }
    // Without signers, a committer can change the images themselves.
    if gate.judge().is_ok() {
        publish::team(workspace.root()?, &gate)?;
        confirm_advice(&Advice::read(workspace.store()?, workspace.root()?)?, args.consent)?;
    }
    let selection = Selection::of(workspace, &gate, &args.packages.names, Accept::Unsigned)?;
    // An existing directory is brought up to date even if nothing new goes into it.
    if selection.outgoing.is_empty() && !args.dir.join("blobs").exists() {
        selection.require_all()?;
    }
    let names: Vec<Name> = selection.outgoing.iter().map(|one| one.record().name.clone()).collect();
    let described: Vec<Name> = gate.subjects().iter().map(|subject| subject.name.clone()).collect();
    let sources = if args.no_layers { Vec::new() } else { needed(workspace.tree()?, &names)? };
    let request = Publication {
        root: workspace.root()?,
        tree: workspace.tree()?,
        store: workspace.store()?,
        gate: &gate,
        outgoing: &selection.outgoing,
        sources: sources.into_iter().map(|(_, hash, _)| *hash).collect(),
        has_layers: !args.no_layers,
        opaque: seeds::lines(workspace.tree()?, &described)?,
        repository,
        check_all: args.packages.names.is_empty(),
        report: &output,
    };
    let summary = publish::run(&args.dir, &request)?;
    // Nobody pulls from a catalogue alone, so it is not one of the places that `status` watches.
    if let (Ok(judge), false) = (gate.judge(), args.no_layers) {
        let place = args.dir.canonicalize().map_err(doing("find the directory"))?.display().to_string();
        Receipt::write(Route::Publish, request.store, request.root, &gate, &place, summary.is_complete)?;
        warn_of_address(&summary.repository, &judge.trust.policy.repository, output);
        workspace.warn_of_expiry(&gate);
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

/// `place` is the name that images are pulled under, and `signed` the one in their votes.
fn warn_of_address(place: &str, signed: &str, output: Output) {
    if place.is_empty() {
        output.warn(&format!("the pages name no address; the votes are for --repository {signed}"));
    } else if place != signed {
        output.warn(&format!(
            "the votes are for {signed}, not {place}: podman needs a policy that was exported for both names"
        ));
    }
}

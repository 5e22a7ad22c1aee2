//! `cairn push REGISTRY`: finished images to any registry.

use crate::args::Push;
use crate::output::Output;
use crate::output::prompt::confirm_lockout;
use cairn_core::failure::{Failure, Result};
use cairn_core::store::Store;
use cairn_publish::outgoing::Selection;
use cairn_publish::receipt::{Receipt, Route};
use cairn_publish::repository::Repository;
use cairn_trust::destination;
use cairn_trust::directory::Evidence;
use cairn_trust::gate::Accept;
use cairn_workspace::Workspace;
use serde_json::json;

pub fn run(workspace: &Workspace, args: &Push, output: Output) -> Result<()> {
    let registry = Repository::parse(&args.registry)?.lowercase();
    if args.unvouched {
        return push_unvouched(workspace, &registry.unsigned(), args, output);
    }
    let (mut gate, store) = (workspace.gate()?, workspace.store()?);
    let published = registry.evidence(store);
    if let Ok(bundle) = &published {
        let published = Evidence::Bundle(bundle.clone());
        gate = workspace.catch_up(gate, &published)?;
        if let Some(why) = destination::reason_to_wait(&published, &gate) {
            confirm_lockout(&why, args.consent, output)?;
        }
    }
    let selection = Selection::of(workspace, &gate, &args.packages.names, Accept::Unsigned)?;
    // Without names, whatever passes the gate is pushed, provided that something does.
    let needs_all = !args.packages.names.is_empty() || selection.outgoing.is_empty();
    let conclude = |is_complete: bool| {
        registry.update_evidence(store, &gate, &output)?;
        // Status repeats only a push of the whole tree.
        if gate.judge().is_err() || !args.packages.names.is_empty() {
            return Ok(());
        }
        let route = if args.flat { Route::PushFlat } else { Route::Push };
        Receipt::write_for(route, store, workspace.root()?, &gate, &registry.text(), is_complete)
    };
    // Even if no image goes out, users of this registry must hear of a dispute or a withdrawal.
    let tell_users = |why: Failure| match conclude(false) {
        Ok(()) => why,
        Err(other) => why.cause(other.line()),
    };
    if needs_all && let Err(why) = selection.require_all() {
        return Err(match published {
            Ok(bundle) if bundle.files.is_empty() => why,
            _ => tell_users(why),
        });
    }
    let published = Evidence::Bundle(published?);
    if let Err(why) = push_images(&registry, store, &selection, args, output) {
        let is_urgent = gate.judge().is_ok_and(|judge| destination::lacks_bad_news(&published, judge));
        return Err(if is_urgent { tell_users(why) } else { why });
    }
    conclude(!selection.missing.iter().any(|name| gate.verdict(name).is_trusted()))?;
    workspace.warn_of_expiry(&gate);
    Ok(())
}

/// No signatures go with these images, so nothing here passes for a release of the team.
fn push_unvouched(workspace: &Workspace, registry: &Repository, args: &Push, output: Output) -> Result<()> {
    let gate = workspace.gate()?;
    let selection = Selection::of(workspace, &gate, &args.packages.names, Accept::Unvouched)?;
    if !args.packages.names.is_empty() || selection.outgoing.is_empty() {
        selection.require_all()?;
    }
    push_images(registry, workspace.store()?, &selection, args, output)
}

fn push_images(
    registry: &Repository,
    store: &Store,
    selection: &Selection<'_>,
    args: &Push,
    output: Output,
) -> Result<()> {
    for outgoing in &selection.outgoing {
        let record = outgoing.record();
        let name = if args.flat { record.name.flat() } else { record.name.to_string() };
        let repository = format!("{}/{name}", registry.place);
        for tag in outgoing.tags() {
            let reference = format!("{repository}:{tag}");
            output.note(&format!("{reference} …"));
            registry.push(store, outgoing, &repository, &tag)?;
            let event = json!({
                "event": "pushed",
                "package": record.name,
                "image": record.image,
                "reference": reference,
            });
            output.result(&format!("{} {reference}", record.image), event);
        }
    }
    Ok(())
}

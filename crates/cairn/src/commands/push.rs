//! `cairn push REGISTRY`: finished images to any registry.

use crate::args::Push;
use crate::output::prompt::confirm_lockout;
use crate::output::{Output, count};
use cairn_build::Sources as _;
use cairn_core::failure::{Failure, Result};
use cairn_core::parallel;
use cairn_core::tree::Name;
use cairn_publish::outgoing::{self, Outgoing, Selection};
use cairn_publish::push::{REQUESTS_AT_ONCE, Registry};
use cairn_publish::receipt::{Receipt, Route};
use cairn_publish::release::{self, Target};
use cairn_publish::repository::Repository;
use cairn_trust::destination;
use cairn_trust::directory::Evidence;
use cairn_trust::gate::Accept;
use cairn_workspace::Workspace;
use cairn_workspace::sources::needed;
use serde_json::json;

pub fn run(workspace: &Workspace, args: &Push, output: Output) -> Result<()> {
    let address = Repository::parse(&args.registry)?.lowercase();
    let address = if args.unvouched { address.unsigned() } else { address };
    let registry = Registry { address, is_flat: args.flat, store: workspace.store()? };
    if args.sources {
        push_sources(workspace, &registry, &args.packages.names, output)
    } else if args.unvouched {
        push_unvouched(workspace, &registry, &args.packages.names, output)
    } else {
        push_release(workspace, &registry, args, output)
    }
}

fn push_release(workspace: &Workspace, registry: &Registry<'_>, args: &Push, output: Output) -> Result<()> {
    let (names, mut gate, bundle) = (&args.packages.names, workspace.gate()?, registry.evidence());
    let published = Evidence::Bundle(bundle.clone().unwrap_or_default());
    if bundle.is_ok() {
        gate = workspace.catch_up(gate, &published)?;
        if let Some(why) = destination::reason_to_wait(&published, &gate) {
            confirm_lockout(&why, args.consent, output)?;
        }
    }
    let selection = Selection::of(workspace, &gate, names, Accept::Unsigned)?;
    let has_evidence = match bundle {
        Ok(bundle) => !bundle.files.is_empty(),
        Err(why) if names.is_empty() => return Err(why),
        Err(why) => return selection.require_all().and(Err(why)),
    };
    let others = match names.is_empty() {
        true => release::targets(&gate),
        false => release::replacements(&published, &gate).into_iter().map(|(new, _)| new).collect(),
    };
    let sent = send(registry, &selection, names, others, Registry::send, output);
    let is_urgent = || gate.judge().is_ok_and(|judge| destination::lacks_bad_news(&published, judge));
    let targets = match sent {
        Ok(targets) => targets,
        // Even if no image goes out, users of this registry must hear of a dispute, a withdrawal or a renewal.
        Err(why) if has_evidence || !selection.outgoing.is_empty() && is_urgent() => {
            let told = registry.release(&published, &gate, &output);
            return Err(told.err().iter().map(Failure::line).fold(why, Failure::cause));
        }
        Err(why) => return Err(why),
    };
    let is_there =
        |name: &Name| targets.iter().any(|one| one.name == *name && one.platform == gate.platform());
    let is_complete = selection.missing.iter().all(|name| is_there(name) || !gate.verdict(name).is_trusted());
    if registry.release(&published, &gate, &output)? {
        tag(registry, &selection, targets, output)?;
    }
    // Status repeats only a push of the whole tree.
    if gate.judge().is_ok() && names.is_empty() {
        let (route, place) = (if args.flat { Route::PushFlat } else { Route::Push }, registry.address.text());
        Receipt::write(route, registry.store, workspace.root()?, &gate, &place, is_complete)?;
    }
    workspace.warn_of_expiry(&gate);
    Ok(())
}

/// No signatures go with these images, so nothing here passes for a release of the team.
fn push_unvouched(
    workspace: &Workspace,
    registry: &Registry<'_>,
    names: &[String],
    output: Output,
) -> Result<()> {
    let gate = workspace.gate()?;
    let selection = Selection::of(workspace, &gate, names, Accept::Unvouched)?;
    let others = if names.is_empty() { outgoing::unvouched_targets(&gate) } else { Vec::new() };
    let targets = send(registry, &selection, names, others, Registry::send_with_definition, output)?;
    tag(registry, &selection, targets, output)
}

/// Sends the outgoing images by digest. Returns their targets, and those of `others` that the registry has already.
fn send<'a>(
    registry: &Registry<'a>,
    selection: &Selection<'_>,
    names: &[String],
    mut others: Vec<Target>,
    send_one: fn(&Registry<'a>, &Outgoing<'_>) -> Result<()>,
    output: Output,
) -> Result<Vec<Target>> {
    if !names.is_empty() {
        selection.require_all()?;
    }
    let mut targets = Vec::from_iter(selection.outgoing.iter().map(Outgoing::target));
    for outgoing in &selection.outgoing {
        output.note(&format!("{} …", registry.repository(&outgoing.record().name)));
        send_one(registry, outgoing)?;
    }
    others.retain(|other| !targets.contains(other));
    targets.extend(registry.present(others)?);
    if targets.is_empty() {
        selection.require_all()?;
    }
    Ok(targets)
}

fn tag(
    registry: &Registry<'_>,
    selection: &Selection<'_>,
    targets: Vec<Target>,
    output: Output,
) -> Result<()> {
    registry.tag_all(targets)?;
    for Target { name, image, tags, .. } in selection.outgoing.iter().map(Outgoing::target) {
        for reference in tags.iter().map(|tag| format!("{}:{tag}", registry.repository(&name))) {
            let event = json!({"event": "pushed", "package": name, "image": image, "reference": reference});
            output.result(&format!("{image} {reference}"), event);
        }
    }
    Ok(())
}

/// Goes on where one source fails, since the others may be gone by the next run.
fn push_sources(
    workspace: &Workspace,
    registry: &Registry<'_>,
    names: &[String],
    output: Output,
) -> Result<()> {
    let (sources, present) = (workspace.sources(false)?, registry.sources()?);
    let mut lacking = needed(workspace.tree()?, &workspace.lookup()?.targets(names)?)?;
    lacking.retain(|(_, hash, _)| !present.contains(hash));
    let results = parallel::map(&lacking, REQUESTS_AT_ONCE, |(name, hash, source)| {
        let file =
            sources.fetch(&source.url, hash, &mut |_, _| {}).map_err(|why| format!("{name}: {why}"))?;
        registry.send_source(**hash, &file).map_err(|why| why.line())
    });
    let failed = Vec::from_iter(results.into_iter().filter_map(std::result::Result::err));
    output.note(&format!("{} pushed", count(lacking.len() - failed.len(), "source")));
    if failed.is_empty() {
        return Ok(());
    }
    let failure = Failure::failed(format!("{} could not be pushed", count(failed.len(), "source")));
    Err(failed.into_iter().fold(failure, Failure::cause))
}

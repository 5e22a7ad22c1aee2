//! `cairn push REGISTRY`: finished images to any registry.

use crate::args::Push;
use crate::output::Output;
use cairn_core::failure::Result;
use cairn_publish::repository::Repository;
use cairn_trust::collect;
use cairn_workspace::Workspace;
use serde_json::json;

pub fn run(workspace: &Workspace, args: &Push, output: Output) -> Result<()> {
    let registry = Repository::parse(&args.registry)?;
    let (gate, store) = (workspace.gate()?, workspace.store()?);
    let selection = workspace.outgoing(&gate, &args.packages.names)?;
    let push_evidence = || {
        if let Err(why) = collect::bundle(&gate).and_then(|bundle| registry.push_evidence(store, &bundle)) {
            output.warn(&format!("the signatures in the registry were not updated: {}", why.line()));
        }
    };
    // Without names, whatever passes the gate is pushed, provided that something does.
    let needs_all = !args.packages.names.is_empty() || selection.outgoing.is_empty();
    if needs_all && let Err(why) = selection.require_all() {
        // Users of this registry must still hear of a dispute or a withdrawal.
        if gate.judge().is_ok() && registry.has_evidence() {
            push_evidence();
        }
        return Err(why);
    }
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
    if gate.judge().is_ok() {
        push_evidence();
        workspace.warn_of_expiry(&gate);
    }
    Ok(())
}

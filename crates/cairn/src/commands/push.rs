//! `cairn push REGISTRY`: finished images to any registry.

use crate::args::{Global, How, Push};
use crate::commands::publish::select;
use crate::commands::trust::{Context, warn_of_expiry};
use crate::error::Result;
use crate::output::{Output, print_json};
use crate::session;
use cairn_core::json::Value;
use cairn_publish::repository::Repository;
use cairn_trust::collect;

pub fn run(global: &Global, args: &Push, output: Output) -> Result<()> {
    let registry = Repository::parse(&args.registry)?;
    let engine = session::engine(global, &How::default(), false, output)?;
    let gate = Context::open(global)?.gate()?;
    let selection = select(&engine, &gate, &args.packages, output)?;
    let push_evidence = || {
        if let Err(why) =
            collect::bundle(&gate).and_then(|bundle| registry.push_evidence(&engine.store, &bundle))
        {
            output.warn(&format!("the signatures in the registry were not updated: {}", why.line()));
        }
    };
    if (!args.packages.names.is_empty() || selection.outgoing.is_empty())
        && let Err(why) = selection.require_all()
    {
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
            registry.push(&engine.store, outgoing, &repository, &tag)?;
            if output.json {
                print_json(&Value::object([
                    ("event", Value::from("pushed")),
                    ("package", record.name.as_str().into()),
                    ("image", record.image.to_string().into()),
                    ("reference", reference.into()),
                ]));
            } else {
                println!("{} {reference}", record.image);
            }
        }
    }
    if gate.judge().is_ok() {
        push_evidence();
        warn_of_expiry(&gate, output);
    }
    Ok(())
}

//! `cairn pull NAME`: a finished image from a published directory, near or far. Nothing is built instead.

use crate::args::Pull;
use crate::output::{Output, count, image_file, size};
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::layout;
use cairn_core::tree::Name;
use cairn_trust::authority::Purpose;
use cairn_trust::gate::{Accept, Permit};
use cairn_workspace::Workspace;
use cairn_workspace::trust::Verifier;
use serde_json::json;
use std::time::Instant;

pub fn run(workspace: &Workspace, args: &Pull, output: Output) -> Result<()> {
    let to_pipe = args.output.as_deref().is_some_and(image_file::is_stdout);
    if to_pipe {
        output.require_pipe("pull NAME -o - | docker load")?;
    }
    let (mut pulled, mut has_tree) = (Vec::new(), true);
    let accept = if args.unvouched { Accept::Unvouched } else { Accept::Trusted };
    for images in Verifier::images_by_publisher(workspace, &args.names)? {
        let verifier = Verifier::open(workspace, &args.site.options(), &images, Purpose::Pull, false)?;
        let names: Vec<Name> = images.iter().map(|image| verifier.name(image)).collect::<Result<_>>()?;
        let required = verifier.required(&args.require.people)?;
        for (image, name) in images.iter().zip(&names) {
            let places = verifier.sources(image, name);
            if places.is_empty() {
                return Err(Failure::usage("there is no place to pull from")
                    .hint("add --from URL, or set CAIRN_IMAGES"));
            }
            let permit = verifier.permit(image, name, accept)?;
            if let Some(why) =
                required.iter().find_map(|person| person.fault(&verifier.gate, permit.verdict()))
            {
                return Err(Failure::new(Kind::Untrusted, format!("{name} is not trusted")).cause(why));
            }
            has_tree &= workspace.tree_recording(name, permit.image()).is_some();
            take(&verifier, &permit, &places, output)?;
            if !to_pipe {
                show(&permit, output);
            }
            pulled.push((image_file::local_name(name, &permit.subject().version), permit.image()));
        }
        workspace.warn_of(&cairn_trust::expiry::below(&verifier.gate, &names));
    }
    if let Some(file) = &args.output {
        let gzip = image_file::is_gzip(file) == Some(true);
        return image_file::write(workspace.store()?, &pulled, layout::Tags::WithAliases, file, gzip)
            .map(drop);
    }
    let next = match has_tree && !args.names[0].contains([':', '@', '.']) {
        true => format!("cairn export {} - | docker load", args.names[0]),
        false => "repeat this command with -o - | docker load".to_owned(),
    };
    output.note(&format!("{} here now. To run: {next}", count(pulled.len(), "image")));
    Ok(())
}

fn take(verifier: &Verifier<'_>, permit: &Permit<'_>, places: &[String], output: Output) -> Result<()> {
    let (name, verdict, started) = (&permit.subject().name, permit.verdict(), Instant::now());
    let bytes = verifier.pull(permit, places)?;
    let transfer = format!("{} in {:.1} s", size(bytes), started.elapsed().as_secs_f64());
    if verdict.is_trusted() {
        output.note(&format!("{name}: {}; {transfer}", verdict.summary()));
    } else {
        output.warn(&format!("{name} is unvouched: {}", verdict.summary()));
        output.note(&format!("{name}: {transfer}"));
    }
    Ok(())
}

fn show(permit: &Permit<'_>, output: Output) {
    let (name, image, verdict) = (&permit.subject().name, permit.image(), permit.verdict());
    let (trusted, reasons) = (verdict.is_trusted(), &verdict.reasons);
    let event =
        json!({"event": "pulled", "package": name, "image": image, "trusted": trusted, "reasons": reasons});
    output.result(&format!("{image} {name}"), event);
}

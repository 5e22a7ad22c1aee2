//! `cairn export NAME -o FILE`: one file that docker, podman and skopeo load.

use crate::args::Export;
use crate::output::{Output, image_file, size};
use cairn_core::failure::Result;
use cairn_core::layout;
use cairn_workspace::Workspace;
use serde_json::json;

pub fn run(workspace: &Workspace, args: &Export, output: Output) -> Result<()> {
    let path = args.output.as_ref().or(args.file.as_ref()).expect("clap requires one of them");
    let to_pipe = image_file::is_stdout(path);
    if to_pipe {
        output.require_pipe(&format!("export {} - | docker load", args.name))?;
    }
    workspace.note_outputs([image_file::real_path(path)])?;
    let mut engine = workspace.engine(&args.engine_args.options())?;
    let name = workspace.lookup()?.find(&args.name)?;
    let targets = std::slice::from_ref(&name);
    engine.named.insert(name.clone());
    workspace.import_layouts(&mut engine, &args.finished.from_layout, targets)?;
    workspace.supplier(args.engine_args.offline).fetch(&engine, targets)?;
    let built = engine.build(targets)?;
    let record = &built
        .iter()
        .find(|built| built.record.name == name)
        .expect("a target is among what was built")
        .record;
    workspace.refuse_private_data(&record.image)?;
    let (image, file, reference) =
        (record.image, path.to_string_lossy(), image_file::local_name(&name, &record.version));
    let gzip = image_file::is_gzip(path).unwrap_or(true);
    if let Some(bytes) = image_file::write(
        &engine.store,
        &[(reference.clone(), image)],
        layout::Tags::WithAliases,
        path,
        gzip,
    )? {
        output.note(&format!("{file}: {reference}, {}", size(bytes)));
    }
    if to_pipe {
        output.note(&format!("{image} {reference}"));
    } else {
        output.result(
            &format!("{image} {file}"),
            json!({"event": "exported", "package": name, "image": image, "path": file}),
        );
    }
    Ok(())
}

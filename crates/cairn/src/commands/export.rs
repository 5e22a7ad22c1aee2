//! `cairn export NAME FILE`: one file that docker, podman and skopeo load.

use crate::args::Export;
use crate::output::image_file::{self, Compression};
use crate::output::print_json;
use crate::output::{Output, size};
use cairn_core::failure::Result;
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_workspace::Workspace;

pub fn run(workspace: &Workspace, args: &Export, output: Output) -> Result<()> {
    let to_pipe = image_file::is_stdout(&args.file);
    if to_pipe {
        output.require_pipe(&format!("export {} - | docker load", args.name))?;
    }
    workspace.note_outputs([image_file::real_path(&args.file)])?;
    let mut engine = workspace.engine(&args.engine_args.options())?;
    let name = workspace.lookup()?.find(&args.name)?;
    let targets = std::slice::from_ref(&name);
    engine.named.insert(name.clone());
    workspace.import_layouts(&mut engine, &args.finished.from_layout, targets)?;
    workspace.fetch(&engine, targets, args.engine_args.offline)?;
    let built = engine.build(targets)?;
    let built = built.iter().find(|b| b.record.name == name).expect("a target is among what was built");
    workspace.refuse_private_data(&built.record.image)?;
    let reference = format!("{name}:{}", layout::tag(&built.record.version));
    let (image, file) = (built.record.image, args.file.display());
    let named = [(format!("{}{reference}", layout::LOCAL), image)];
    let compression = Compression::named_by(&args.file).unwrap_or(Compression::Gzip);
    if let Some(bytes) =
        image_file::write(&engine.store, &named, layout::Tags::WithAliases, &args.file, compression)?
    {
        output.note(&format!("{file}: {reference}, {}", size(bytes)));
    }
    if to_pipe {
        output.note(&format!("{image} {reference}"));
    } else if output.json {
        print_json(&Value::object([
            ("event", Value::from("exported")),
            ("package", name.as_str().into()),
            ("image", image.to_string().into()),
            ("path", file.to_string().into()),
        ]));
    } else {
        println!("{image} {file}");
    }
    Ok(())
}

//! `cairn show`: what a package is, what it needs, how long it takes and how to run it.

use crate::args::Show;
use crate::output::image_file::local_name;
use crate::output::{Output, count, duration, join, milliseconds, size, visible};
use cairn_core::failure::{Result, doing};
use cairn_core::image::Config;
use cairn_core::layout;
use cairn_core::tree::{Configs, Package, summary};
use cairn_workspace::{BuildOptions, Workspace};
use serde_json::json;

pub fn run(workspace: &Workspace, args: &Show, output: Output) -> Result<()> {
    let name = workspace.lookup()?.find(&args.name)?;
    if args.sbom {
        #[cfg(feature = "whole")]
        return print_sbom(workspace, &name, output);
        #[cfg(not(feature = "whole"))]
        return cairn_workspace::small::unavailable();
    }
    let engine = workspace.engine(&BuildOptions::OFFLINE)?;
    let (package, image) = (&engine.tree.packages[&name], engine.recorded(&name));
    let version = workspace.digests()?.get(&name).map_or("-", |entry| &entry.version);
    let (left, tasks) = workspace.unfinished(&engine, std::slice::from_ref(&name), false)?;
    let (about, needs, seconds) = (summary(package)?, package.dependencies(), tasks.left(|_| 0.0));
    let mut json = json!({
        "event": "package",
        "package": name,
        "version": version,
        "image": image,
        "built": false,
        "text": about,
        "needs": needs,
        "bytes": null,
        "origin": null,
        "to_build": left,
        "about_ms": milliseconds(seconds),
    });
    let image = image.map_or("no digest is recorded yet".to_owned(), |image| image.to_string());
    let mut text = format!("{name} {version}: {about}\nimage:  {image}\nbuilt:  ");
    if let Some(built) = engine.finished(&name)? {
        let (origin, image) = (&built.record.origin, layout::image(&engine.store, &built.record.image));
        let bytes = image.map_err(doing(format!("read {name}")))?.layers.iter().map(|layer| layer.size).sum();
        json["built"] = json!(origin.is_local());
        json["bytes"] = json!(bytes);
        json["origin"] = json!(origin.name());
        let place =
            if origin.is_local() { "yes".to_owned() } else { format!("not here ({})", origin.name()) };
        text += &format!("{place}, {}\nsbom:   cairn show --sbom {name}", size(bytes));
    } else if left.len() > 1 {
        text += &format!(
            "no; with {} that it needs about {}",
            count(left.len() - 1, "package"),
            duration(seconds)
        );
    } else {
        text += &format!("no; it takes about {}", duration(seconds));
    }
    // The program of a first build has no library for dates.
    #[cfg(feature = "whole")]
    if let Some(branch) = cairn_core::branches::Branches::load(workspace.root()?)?.branch(&name, version) {
        text += &format!("\nbranch: {branch}");
        json["branch"] = json!(branch.name);
        json["end_of_support"] = json!(branch.end.map(|end| cairn_core::date::show(end.0)));
    }
    if !needs.is_empty() {
        text += &format!("\nneeds:  {}", join(needs, " "));
    }
    text += &commands(package, &Configs::new(&engine.tree).of(&name));
    output.result(&visible(text), json);
    Ok(())
}

/// How to load the image and, if it has a command, how to run it. An image that needs options
/// or arguments has a line `# Example: docker run … IMAGE …` in its definition's first comment.
fn commands(Package { name, recipe, .. }: &Package, config: &Config) -> String {
    let load = format!("\nrun:    cairn export {name} {}.tgz && docker load -i {0}.tgz", name.base());
    if config.entrypoint.is_none() && config.cmd.is_none() {
        return load;
    }
    let image =
        local_name(name, config.labels.get("org.opencontainers.image.version").map_or("", String::as_str));
    let example = recipe.comment.iter().find_map(|line| line.trim().strip_prefix("Example: docker run "));
    let words =
        example.unwrap_or("--rm IMAGE").split(' ').map(|word| if word == "IMAGE" { &image } else { word });
    format!("{load}\n        docker run {}", join(words, " "))
}

#[cfg(feature = "whole")]
fn print_sbom(workspace: &Workspace, name: &cairn_core::tree::Name, output: Output) -> Result<()> {
    let sbom = cairn_publish::sbom::of_stored(
        workspace.store()?,
        name,
        &super::last_build(workspace, name)?,
        &output,
    )?;
    crate::output::print_json(sbom);
    Ok(())
}

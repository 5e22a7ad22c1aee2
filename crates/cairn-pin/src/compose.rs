//! `cairn compose`: the Containerfile of a minimal image, from the names of its packages.

use cairn_build::contents::Contents;
use cairn_core::failure::{Result, doing};
use cairn_core::image::Image;
use cairn_core::json::Value;
use cairn_core::tree::Name;
use cairn_packaging::linkage;
use cairn_workspace::{BuildOptions, Workspace};

use crate::catalogue::Catalogue;
use cairn_app::images;
use cairn_client::publishers::Publishers;

/// The text, the packages that it pins, and the files that its programs lack. The first package that has a command gives the image its settings.
pub fn containerfile(
    workspace: &Workspace,
    from: &Publishers<'_>,
    catalogue: &Catalogue,
    names: &[Name],
    unvouched: bool,
) -> Result<(String, Vec<Name>, Vec<String>)> {
    let pinned = |name: &Name| -> Result<(String, Image)> {
        let (digest, version) = catalogue.current(name, unvouched)?;
        let image = format!("{}:{version}", catalogue.image_name(name));
        workspace
            .build_own(workspace.package_to_build(from, &image, *digest).as_slice(), &BuildOptions::ONLINE)?;
        Ok((format!("{image}@{digest}"), images::fetch(from, &image, *digest)?))
    };
    let mut parts: Vec<_> = names.iter().map(pinned).collect::<Result<_>>()?;
    let has_command = |image: &&Image| image.config.cmd.is_some() || image.config.entrypoint.is_some();
    let mut whole = parts.iter().map(|(_, image)| image).find(has_command).unwrap_or(&parts[0].1).clone();
    // Full programs must come after busybox, to replace its links.
    parts.sort_by_key(|(name, _)| !name.contains("busybox:") && !name.contains("/pallet"));
    whole.layers = parts.iter().flat_map(|(_, image)| image.layers.clone()).collect();
    let mut lines = vec!["FROM scratch".to_owned()];
    lines.extend(parts.iter().map(|(name, _)| format!("COPY --from={name} . /")));

    let (mut used, mut lacking) = (names.to_vec(), Vec::new());
    let musl = catalogue.images.keys().find(|name| name.as_str() == "core/musl");
    let contents = Contents::read(from.store, &whole).map_err(doing("read the images"))?;
    for (file, program) in linkage::missing(&contents, &whole.config).map_err(doing("read the images"))? {
        let is_loader = ["/lib/ld-musl-x86_64.so.1", "/lib/ld-musl-aarch64.so.1"].contains(&file.as_str());
        match musl {
            Some(musl) if is_loader => {
                lines.push(format!("COPY --from={} {file} /lib/", pinned(musl)?.0));
                used.push(musl.clone());
            }
            _ => lacking.push(format!("{program} needs {file}")),
        }
    }
    lines.extend(settings(&whole));
    Ok((lines.join("\n") + "\n", used, lacking))
}

fn settings(image: &Image) -> Vec<String> {
    let config = &image.config;
    let quoted = |text: &str| format!("{text:?}").replace('$', "\\$");
    let variables = config.env.iter().filter(|variable| *variable != cairn_core::image::DEFAULT_PATH);
    let mut lines: Vec<_> = variables
        .filter_map(|variable| variable.split_once('='))
        .map(|(name, value)| format!("ENV {}={}", name.escape_debug(), quoted(value)))
        .collect();
    let words = [
        ("WORKDIR", config.working_dir.as_str()),
        ("USER", &config.user),
        ("STOPSIGNAL", config.stop_signal.as_deref().unwrap_or_default()),
    ];
    lines.extend(
        words
            .iter()
            .filter(|(_, value)| !matches!(*value, "" | "/"))
            .map(|(name, value)| format!("{name} {}", value.escape_debug())),
    );
    for (instruction, command) in [("ENTRYPOINT", &config.entrypoint), ("CMD", &config.cmd)] {
        lines
            .extend(command.iter().map(|words| format!("{instruction} {}", Value::strings(words).compact())));
    }
    lines
}

//! The packages that take the place of stagex's images and Docker's official ones.

use cairn_core::reference::split_tag;
use cairn_core::tree::Name;
use cairn_trust::pins;

use super::document::Use;

/// Official images whose pallet has another name.
const OFFICIAL: [(&str, &str); 8] = [
    ("alpine", "base"),
    ("amazoncorretto", "java"),
    ("buildpack-deps", "gcc"),
    ("busybox", "base"),
    ("eclipse-temurin", "java"),
    ("golang", "go"),
    ("openjdk", "java"),
    ("postgres", "postgresql"),
];

/// stagex's packages that have another name here, or are part of another.
const STAGEX: [(&str, &str); 12] = [
    ("cgo", "go"),
    ("cython", "python"),
    ("gen_initramfs", "gen_init_cpio"),
    ("gpg", "gnupg"),
    ("libcxxabi", "libcxx"),
    ("libzstd", "zstd"),
    ("libzmq", "zeromq"),
    ("lld", "llvm"),
    ("nit", "enclave-init"),
    ("nodejs", "node"),
    ("sqlite3", "sqlite"),
    ("user-runtime", "static"),
];

/// Best first. `is_built_in` says that a RUN line runs on the image.
pub(super) fn candidates(image: &str, is_built_in: bool) -> Vec<Name> {
    let (repository, tag) = (pins::repository(image), split_tag(image).1.unwrap_or_default());
    let names = match repository.split('/').collect::<Vec<_>>()[1..] {
        [.., "stagex", name] => stagex(name, is_built_in),
        [.., "library", name] | [name @ "valkey", "valkey"] => official(name, tag, is_built_in),
        [name] if repository.starts_with("docker.io/") => official(name, tag, is_built_in),
        ["distroless" | "chainguard", name] if name.starts_with("static") => vec!["pallet/static".to_owned()],
        // Our own names, as a definition in the tree or `cairn export --local` has them.
        [group, name] if repository.starts_with("docker.io/") || repository.starts_with("localhost/") => {
            vec![format!("{group}/{name}")]
        }
        _ => Vec::new(),
    };
    names.iter().filter_map(|name| name.parse().ok()).collect()
}

fn renamed<'a>(table: &[(&str, &'a str)], name: &'a str) -> &'a str {
    table.iter().find(|(theirs, _)| *theirs == name).map_or(name, |(_, ours)| ours)
}

fn stagex(flat: &str, is_built_in: bool) -> Vec<String> {
    // Its pallets are root, and may list their tools: pallet-clang-cmake-busybox.
    if let Some(name) = flat.strip_prefix("pallet-") {
        let language = renamed(&STAGEX, name.split('-').next().unwrap_or(name));
        return vec![format!("pallet/{language}-dev"), format!("pallet/{language}")];
    }
    let name =
        ["core-", "user-", "bootstrap-"].iter().find_map(|group| flat.strip_prefix(group)).unwrap_or(flat);
    let name = renamed(&STAGEX, name);
    let mut names = ["core", "user", "pallet", "bootstrap"].map(|group| format!("{group}/{name}")).to_vec();
    if is_built_in {
        names.insert(0, format!("pallet/{name}-dev"));
    }
    names
}

fn official(name: &str, tag: &str, is_built_in: bool) -> Vec<String> {
    let name = renamed(&OFFICIAL, name);
    if tag.contains("apache") || tag.contains("windows") {
        return Vec::new();
    }
    let major = tag.split(['.', '-']).next().unwrap_or_default();
    let is_compiler = matches!(name, "gcc" | "go" | "rust");
    let mut names = Vec::new();
    if is_built_in || is_compiler {
        names.push(format!("pallet/{name}-dev"));
    }
    if tag.contains("jre") {
        names.push("pallet/jre".to_owned());
    }
    names.extend([format!("pallet/{name}-{major}"), format!("pallet/{name}")]);
    names
}

/// What the user should know about the move.
pub(super) fn remarks(image: &Use<'_>, package: &Name, version: &str) -> Vec<String> {
    let mut remarks = Vec::new();
    let wanted = image
        .tag()
        .and_then(|tag| tag.split('-').next())
        .filter(|tag| tag.starts_with(|c: char| c.is_ascii_digit()));
    let is_plain = matches!(package.base(), "base" | "static");
    if let Some(wanted) =
        wanted.filter(|wanted| !is_plain && !format!("{version}.").starts_with(&format!("{wanted}.")))
    {
        remarks.push(format!("{package} has version {version}, not {wanted}"));
    }
    if package.group() == "pallet"
        && !package.base().ends_with("-dev")
        && !image.name.contains(package.as_str())
    {
        remarks.push(if is_plain {
            format!("{package} runs as user 1000 in /home/user; for root in /, add USER 0 and WORKDIR /")
        } else {
            format!("{package} does not run as root; docs/running.md lists the differences")
        });
    }
    remarks
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_image_that_runs_build_steps_moves_to_a_pallet_with_tools() {
        for (image, is_built_in, best) in [
            ("node:22-alpine", false, Some("pallet/node-22")),
            ("node:22-alpine", true, Some("pallet/node-dev")),
            ("golang:1", false, Some("pallet/go-dev")),
            ("eclipse-temurin:21-jre", false, Some("pallet/jre")),
            ("stagex/core-nodejs", false, Some("core/node")),
            ("stagex/core-nodejs", true, Some("pallet/node-dev")),
            ("php:8-apache", false, None),
            ("a.example/team/node", false, None),
        ] {
            assert_eq!(candidates(image, is_built_in).first().map(Name::as_str), best, "{image}");
        }
    }
}

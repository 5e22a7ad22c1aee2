//! The packages that take the place of stagex's images and Docker's official ones.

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

/// Best first.
pub(super) fn candidates(image: &Use<'_>) -> Vec<Name> {
    let repository = pins::repository(&image.name);
    let names = match repository.split('/').collect::<Vec<_>>()[1..] {
        [.., "stagex", name] => stagex(name, image.is_built_in),
        [.., "library", name] | [name @ "valkey", "valkey"] => official(name, image),
        [name] if repository.starts_with("docker.io/") => official(name, image),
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
    is_built_in
        .then(|| format!("pallet/{name}-dev"))
        .into_iter()
        .chain(["core", "user", "pallet", "bootstrap"].map(|group| format!("{group}/{name}")))
        .collect()
}

fn official(name: &str, image: &Use<'_>) -> Vec<String> {
    let (name, tag) = (renamed(&OFFICIAL, name), image.tag().unwrap_or_default());
    if tag.contains("apache") || tag.contains("windows") {
        return Vec::new();
    }
    let major = tag.split(['.', '-']).next().unwrap_or_default();
    let is_compiler = matches!(name, "gcc" | "go" | "rust");
    let choices = [
        (image.is_built_in || is_compiler).then(|| format!("{name}-dev")),
        tag.contains("jre").then(|| "jre".to_owned()),
        Some(format!("{name}-{major}")),
        Some(name.to_owned()),
    ];
    choices.into_iter().flatten().map(|name| format!("pallet/{name}")).collect()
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

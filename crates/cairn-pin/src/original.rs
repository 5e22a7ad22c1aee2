//! The images that a file moves away from: what they are like inside, and which packages take their place.

use cairn_core::reference::split_tag;
use cairn_core::tree::Name;
use cairn_trust::pins;
use cairn_workspace::names::OFFICIAL;

use super::{is_in, pallets, versions};
use crate::catalogue::Catalogue;

const DISTROLESS: [(&str, &str); 3] = [("cc", "base"), ("java", "jre"), ("nodejs", "node")];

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

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Family {
    Alpine,
    /// Any distribution with glibc, bash and the GNU tools.
    Debian,
    Distroless,
    Stagex,
}

#[derive(Debug, Clone)]
pub struct Original {
    pub family: Family,
    /// The image's own short name, such as `golang`, `maven` or `uv`.
    pub name: String,
    pub tag: String,
    /// Our name for its language or server, such as `go`.
    pub software: String,
    /// The version of that software, if the tag states one.
    pub version: Option<String>,
}

impl Original {
    /// `None` for an image about which nothing is known.
    pub fn of(image: &str) -> Option<Original> {
        let (repository, tag) = (pins::repository(image), split_tag(image).1.unwrap_or_default());
        let after = |word: &str| tag.split_once(word).map(|(_, rest)| rest);
        let is_alpine =
            tag.contains("alpine") || repository.ends_with("/alpine") || repository.ends_with("/busybox");
        let distribution = if is_alpine { Family::Alpine } else { Family::Debian };
        let (family, name, software, version) = match repository.split('/').collect::<Vec<_>>()[..] {
            _ if tag.contains("apache") || tag.contains("windows") => return None,
            [_, .., "stagex", name] => (Family::Stagex, name, stagex(name), Some(tag)),
            [_, .., "library", name]
            | [_, name @ "valkey", "valkey"]
            | ["docker.io", name]
            | ["docker.io", "amd64" | "arm64v8", name] => {
                let java = || ["temurin-", "corretto-", "jdk-", "sapmachine-"].into_iter().find_map(after);
                let software = if tag.contains("jre") { "jre" } else { renamed(&OFFICIAL, name) };
                (distribution, name, software, if name == "maven" { java() } else { Some(tag) })
            }
            // Without a distribution in its tag, it has only the two static programs.
            [_, "astral-sh" | "astral", "uv"] if tag == "latest" || !tag.contains(char::is_alphabetic) => {
                (Family::Alpine, "uv", "uv", Some(tag))
            }
            [_, "astral-sh" | "astral", "uv"] => (distribution, "uv", "python", Some(after("python")?)),
            [_, "lukemathwalker", name @ "cargo-chef"] => (distribution, name, "rust", after("rust-")),
            [.., "nginxinc" | "nginx", name @ "nginx-unprivileged"] => {
                (distribution, name, "nginx", Some(tag))
            }
            [_, "chainguard", "static"] => (Family::Distroless, "chainguard", "static", None),
            [_, "distroless", whole] => {
                let name = whole.split(|c: char| !c.is_ascii_alphabetic()).next()?;
                let has_shell = name == "static" && tag.contains("debug");
                let software = if has_shell { "base" } else { renamed(&DISTROLESS, name) };
                (Family::Distroless, name, software, whole.strip_prefix(name))
            }
            _ => return None,
        };
        // A distribution's version cannot be compared with ours.
        let is_distribution = is_in("base static", software) || name == "buildpack-deps";
        let version = if is_distribution { None } else { version };
        Some(Original {
            family,
            name: name.to_owned(),
            tag: tag.to_owned(),
            software: software.to_owned(),
            version: version.and_then(versions::leading).map(str::to_owned),
        })
    }

    /// Whether it is one of the large official images, which have a C compiler, git and many libraries.
    pub fn has_build_tools(&self) -> bool {
        let is_large = is_in("elixir erlang gcc go node perl python ruby rust", &self.software);
        self.family == Family::Debian && is_large && !self.tag.contains("slim")
    }

    /// Whether its /bin/sh is dash. Images from Red Hat's family have bash there.
    pub fn has_dash(&self) -> bool {
        let is_red_hat = ["corretto", "oracle", "ubi"]
            .iter()
            .any(|word| self.name.contains(word) || self.tag.contains(word));
        self.family == Family::Debian && !is_red_hat
    }

    /// Python's images came with setuptools until 3.11.
    pub fn has_setuptools(&self) -> bool {
        let is_old = |version: &String| versions::compare(version, "3.12").is_lt();
        self.name == "python"
            && self.family != Family::Distroless
            && self.version.as_ref().is_some_and(is_old)
    }

    pub fn is_nonroot(&self) -> bool {
        self.family == Family::Distroless && (self.tag.contains("nonroot") || self.name == "chainguard")
    }

    pub fn working_directory(&self) -> &'static str {
        match self.software.as_str() {
            _ if self.tag.contains("nonroot") => "/home/nonroot",
            "go" => "/go",
            "perl" => "/usr/src/app",
            "php" if self.tag.contains("fpm") => "/var/www/html",
            _ => "/",
        }
    }

    /// The package whose version takes the place of this image's. The cross pallet has several languages.
    pub fn versioned(&self, replacement: &Name) -> Name {
        let language = format!("core/{}", self.software).parse().ok();
        language.filter(|_| replacement.as_str() == pallets::CROSS).unwrap_or_else(|| replacement.clone())
    }

    /// The best package that the publisher has. `for_building` asks for one with compilers.
    pub fn replacement(&self, catalogue: &Catalogue, for_building: bool) -> Option<Name> {
        let software = self.software.as_str();
        let dev = format!("pallet/{}-dev", if software == "base" { "gcc" } else { software });
        let is_stagex_package = self.family == Family::Stagex && !self.name.starts_with("pallet-");
        let mut names = Vec::new();
        if is_stagex_package || software == "uv" {
            if for_building {
                names.push(dev);
            }
            names.extend(["core", "user", "pallet", "bootstrap"].map(|group| format!("{group}/{software}")));
        } else {
            // A -dev pallet has the plain pallet's version, and what Java 25 compiles does not run on 21.
            let closest = self.closest_version(catalogue);
            let is_plain = closest.as_ref().is_none_or(|name| name.ends_with(software));
            // stagex's pallets run as root and have their tools.
            if for_building && is_plain || self.family == Family::Stagex || is_in("gcc go rust", software) {
                names.push(dev.clone());
            }
            names.extend(closest);
            names.push(format!("pallet/{software}"));
            match software {
                "base" => {}
                "jre" => names.push("pallet/java".to_owned()),
                _ => names.push(dev),
            }
        }
        names.iter().filter_map(|name| name.parse().ok()).find(|name| catalogue.has(name))
    }

    /// Of `pallet/NAME` and each `pallet/NAME-NUMBER`, the oldest that is new enough, or else the newest.
    fn closest_version(&self, catalogue: &Catalogue) -> Option<String> {
        let plain = format!("pallet/{}", self.software);
        let is_candidate = |name: &Name| {
            let suffix = name.as_str().strip_prefix(&plain);
            suffix.is_some_and(|suffix| suffix.chars().all(|c| c.is_ascii_digit() || "-.".contains(c)))
        };
        let mut pallets: Vec<_> = catalogue.images.iter().filter(|(name, _)| is_candidate(name)).collect();
        pallets.sort_by_key(|(_, (_, version))| versions::numbers(version));
        let is_new_enough = |version: &str| {
            let wanted = self.version.as_ref().map(|wanted| versions::series(&self.software, wanted));
            wanted.is_some_and(|wanted| versions::compare(version, &wanted).is_ge())
        };
        let best = pallets.iter().find(|(_, (_, version))| is_new_enough(version)).or(pallets.last());
        best.map(|(name, _)| name.to_string())
    }
}

/// One of our own names, as a definition in the tree or `cairn export` has it.
pub fn own_name(image: &str) -> Option<Name> {
    unqualified(image)?.parse().ok()
}

/// Whether the name is meant as one of ours, although it may be misspelt.
pub fn is_in_own_group(image: &str) -> bool {
    let name = unqualified(image).unwrap_or_default();
    name.split_once('/')
        .is_some_and(|(group, _)| is_in("app bootstrap core crates modules pallet user", group))
}

fn unqualified(image: &str) -> Option<String> {
    let repository = pins::repository(image);
    repository.strip_prefix("docker.io/").or(repository.strip_prefix("localhost/")).map(str::to_owned)
}

fn renamed<'a>(table: &[(&str, &'a str)], name: &'a str) -> &'a str {
    table.iter().find(|(theirs, _)| is_in(theirs, name)).map_or(name, |(_, ours)| ours)
}

fn stagex(flat: &str) -> &str {
    // A pallet's name may list its tools: pallet-clang-cmake-busybox.
    let pallet = flat.strip_prefix("pallet-").and_then(|name| name.split('-').next());
    let package = || ["core-", "user-", "bootstrap-"].iter().find_map(|group| flat.strip_prefix(group));
    renamed(&STAGEX, pallet.or_else(package).unwrap_or(flat))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_image_moves_to_the_closest_package() {
        let catalogue = crate::tests::catalogue();
        for (image, for_building, best) in [
            ("node:22-alpine", false, Some("pallet/node")),
            ("node:22-alpine", true, Some("pallet/node-dev")),
            ("golang:1", false, Some("pallet/go-dev")),
            ("eclipse-temurin:21-jre", false, Some("pallet/jre")),
            ("eclipse-temurin:17", true, Some("pallet/java-21")),
            ("maven:3.9-eclipse-temurin-24", true, Some("pallet/java-dev")),
            ("postgres:15.99", false, Some("pallet/postgresql")),
            ("postgres:17", false, Some("pallet/postgresql-17")),
            ("postgres", false, Some("pallet/postgresql-18")),
            ("ubuntu:24.04", false, Some("pallet/base")),
            ("debian", true, Some("pallet/gcc-dev")),
            ("a.example/distroless/static-debian12:debug", false, Some("pallet/base")),
            ("a.example/distroless/nodejs22-debian12", false, Some("pallet/node")),
            ("stagex/core-nodejs", false, Some("core/node")),
            ("stagex/core-nodejs", true, Some("pallet/node-dev")),
            ("php:8-apache", false, None),
            ("a.example/team/node", false, None),
        ] {
            let found =
                Original::of(image).and_then(|original| original.replacement(&catalogue, for_building));
            assert_eq!(found.as_ref().map(Name::as_str), best, "{image}");
        }
    }
}

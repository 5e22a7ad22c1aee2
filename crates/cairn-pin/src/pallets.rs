//! The pallets' names and users. `package_names` says what they contain.

use cairn_core::tree::Name;

use super::{is_in, package_names};

pub const CROSS: &str = "pallet/cross-aarch64";

/// Pallets that run as user 1000 in /home/user.
const UNPRIVILEGED: &str = "ada arm-none-eabi base clang clojure cobol elixir erlang gcc go java jre lua node \
    perl php python ruby rust static";

/// The language or server of a pallet: `java` for `pallet/java-21`.
pub fn software(pallet: &Name) -> &str {
    match pallet.base().rsplit_once('-') {
        Some((software, variant)) if variant == "dev" || variant.parse::<u32>().is_ok() => software,
        _ => pallet.base(),
    }
}

pub fn is_for_building(pallet: &Name) -> bool {
    pallet.base().ends_with("-dev") || pallet.base().starts_with("cross-") || pallet.base() == "r"
}

pub fn is_unprivileged(pallet: &Name) -> bool {
    !is_for_building(pallet) && is_in(UNPRIVILEGED, software(pallet))
}

/// The account of a server whose official image starts as root but does not serve as root.
pub fn database_user(pallet: &Name) -> Option<&str> {
    match software(pallet) {
        "mariadb" | "redis" | "valkey" => Some("999:999"),
        "postgresql" => Some("70:70"),
        _ => None,
    }
}

/// `table` is the publisher's `package-names.tsv`.
pub fn includes(table: &str, pallet: &Name, package: &Name) -> bool {
    match package.as_str() {
        _ if pallet.group() != "pallet" => pallet == package,
        "core/ca-certificates" | "core/filesystem" | "core/tzdata" => true,
        "core/busybox" => pallet.base() != "static",
        package => package_names::contains(table, pallet, package),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::package_names::BUILT_IN;
    use crate::tests::{packages_in, tree};

    fn definition(package: &str) -> String {
        std::fs::read_to_string(tree().join(package).join("Containerfile")).expect("a definition")
    }

    /// The image and the paths of each `COPY --from`.
    fn copies(definition: &str) -> impl Iterator<Item = (&str, &str)> {
        definition.lines().filter_map(|line| line.strip_prefix("COPY --from=")?.split_once(' '))
    }

    fn copied_into(pallet: &str) -> Vec<String> {
        let text = definition(pallet);
        // Yarn and Corepack are whole without their links in /usr/bin.
        let whole =
            copies(&text).filter(|(_, paths)| paths.starts_with(". ") || paths.starts_with("/usr/share "));
        let inside =
            |name: &str| if name.starts_with("pallet/") { copied_into(name) } else { vec![name.to_owned()] };
        whole.flat_map(|(name, _)| inside(name)).collect()
    }

    fn has_openssl(pallet: &str) -> bool {
        copies(&definition(pallet)).any(|(name, paths)| match name {
            "core/openssl" => paths == ". /" || paths.starts_with("/usr/bin/openssl "),
            _ => name.starts_with("pallet/") && paths == ". /" && has_openssl(name),
        })
    }

    #[test]
    fn pin_assumes_nothing_about_a_pallet_that_its_definition_does_not_say() {
        let name = |text: &str| text.parse::<Name>().expect("a name");
        let packages = [packages_in("core"), packages_in("user")].concat();
        for pallet in packages_in("pallet").iter().map(|pallet| name(pallet)) {
            let (text, copied) = (definition(pallet.as_str()), copied_into(pallet.as_str()));
            assert_eq!(
                is_unprivileged(&pallet),
                text.contains("USER 1000:1000\nWORKDIR /home/user"),
                "{pallet}"
            );
            let can_download = has_openssl(pallet.as_str()) || pallet.base() == "static";
            assert!(can_download, "{pallet} lacks openssl, which wget runs");
            if let Some((uid, gid)) = database_user(&pallet).and_then(|user| user.split_once(':')) {
                assert!(text.contains(&format!("install -d -o {uid} -g {gid} ")), "{pallet}");
            }
            for package in packages.iter().filter(|package| includes(BUILT_IN, &pallet, &name(package))) {
                // pallet/static has the certificates without their script.
                assert!(copied.contains(package) || pallet.base() == "static", "{pallet} lacks {package}");
            }
        }
    }
}

//! What breaks when an image's language or server moves to another version.

use std::cmp::Ordering;

use cairn_core::tree::Name;
use itertools::Itertools;

use super::outcome::Remark;
use super::{is_in, pallets};

/// The packages of languages and servers. Every pallet counts too, except for the two plain ones.
const VERSIONED: &str = "caddy clojure elixir erlang go haproxy httpd lua mariadb memcached nginx node openjdk perl \
    php postgresql python r redis ruby rust uv valkey";

/// Whether another series of this package needs the user's consent.
pub fn matters(package: &Name) -> bool {
    match package.group() {
        "pallet" => !is_in("base static", package.base()),
        _ => is_in(VERSIONED, pallets::software(package)),
    }
}

/// The dotted number that a text begins with.
pub fn leading(text: &str) -> Option<&str> {
    if !text.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    Some(text.split(|c: char| !c.is_ascii_digit() && c != '.').next()?.trim_end_matches('.'))
}

pub fn numbers(version: &str) -> Vec<u64> {
    leading(version).unwrap_or_default().split('.').map_while(|part| part.parse().ok()).collect()
}

/// Compares as many parts as both have, so 3.13.2 equals 3.13.
pub fn compare(a: &str, b: &str) -> Ordering {
    let mut parts = numbers(a).into_iter().zip(numbers(b)).map(|(a, b)| a.cmp(&b));
    parts.find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
}

/// The part of a version within which releases are compatible.
pub fn series(software: &str, version: &str) -> String {
    let parts = if is_in("erlang gcc java jre node openjdk postgresql", software) { 1 } else { 2 };
    version.split('.').take(parts).join(".")
}

/// Whether `version` is certainly in the series that a tag states. The tag `3` does not say which Python it is.
pub fn is_in_series(software: &str, tag: &str, version: &str) -> bool {
    series(software, tag) == series(software, version)
}

/// The warning for an image that has just moved, if its old tag stated no version.
pub fn of_unknown(package: &Name, version: &str) -> Remark {
    let risk = consequence(pallets::software(package), Ordering::Less);
    Remark::Warning(format!("{package} has version {version}; if the old image was newer, {risk}"))
}

/// What the user must know about getting `version` instead of `wanted`. Later fixes of a series need no remark.
pub fn of_change(package: &Name, wanted: &str, version: &str) -> Option<Remark> {
    let software = pallets::software(package);
    let change = format!("{package} has version {version}, not {wanted}");
    let text = match compare(version, &series(software, wanted)) {
        Ordering::Equal if !is_in_series(software, wanted, version) => {
            return Some(of_unknown(package, version));
        }
        Ordering::Equal if compare(version, wanted).is_lt() => format!("{change}: it lacks the later fixes"),
        Ordering::Equal => return None,
        order => format!("{change}: {}", consequence(software, order)),
    };
    Some(if matters(package) { Remark::Question(text) } else { Remark::Warning(text) })
}

fn consequence(software: &str, ours: Ordering) -> &'static str {
    match (software, ours.is_lt()) {
        ("postgresql", _) => {
            "it cannot open your existing data. Run pg_dumpall on the old image, and restore that"
        }
        ("mariadb", true) => {
            "it cannot open your existing data. Run mariadb-dump on the old image, and restore that"
        }
        ("mariadb", false) => {
            "upgrading the data cannot be undone. Back it up, then set MARIADB_AUTO_UPGRADE=1"
        }
        ("redis" | "valkey", true) => {
            "it cannot read your existing RDB and AOF files. Start with an empty volume"
        }
        ("caddy" | "haproxy" | "httpd" | "nginx", true) => {
            "a newer directive will stop the server from starting"
        }
        ("java" | "jre", true) => "classes that were compiled for the newer version will not load",
        (_, true) => "code and dependencies that need the newer version will fail",
        ("java", false) => "old build tools, such as a Gradle wrapper's, may need an update",
        ("jre", false) => "libraries that use the security manager may need pallet/java-21",
        ("python" | "node" | "ruby" | "php", false) => "old dependencies may need an update",
        (_, false) => "deprecated features may have been removed",
    }
}

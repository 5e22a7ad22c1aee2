//! The releases of an npm package that its publisher recommends.
//!
//! npm has no yanking. A publisher withdraws a broken or hijacked release by deprecating it, or by moving the tag
//! `latest` back.

use cairn_fetch::index::compare;
use serde_json::{Deserializer, Value};
use std::io;

/// Reads the registry's document, or what `npm view` prints: one release, or a list of them.
pub(super) fn recommended(metadata: &str) -> io::Result<Vec<String>> {
    // npm's notices follow its answer.
    let document: Value =
        Deserializer::from_str(metadata).into_iter().next().transpose()?.unwrap_or_default();
    let releases: Vec<(Option<&str>, &Value)> = match (&document, &document["versions"]) {
        (_, Value::Object(all)) => all.iter().map(|(version, one)| (Some(version.as_str()), one)).collect(),
        (Value::Array(all), _) => all.iter().map(|one| (one["version"].as_str(), one)).collect(),
        (one, _) => vec![(one["version"].as_str(), one)],
    };
    if releases.iter().all(|(version, _)| version.is_none()) {
        return Err(io::Error::other("it has no release"));
    }
    let latest = [&document, &document[0]].into_iter().find_map(|one| one["dist-tags"]["latest"].as_str());
    // In Debian's order, it is `~` that puts 2.0.0-rc1 before 2.0.0.
    let latest = latest.map(|latest| latest.replace('-', "~"));
    let is_offered = |version: &&str| {
        !version.contains('-') && latest.as_ref().is_none_or(|latest| compare(version, latest).is_le())
    };
    // A deprecation is taken back with an empty message.
    let is_deprecated = |one: &Value| {
        one["deprecated"] == true || one["deprecated"].as_str().is_some_and(|why| !why.is_empty())
    };
    let versions =
        releases.into_iter().filter(|(_, one)| !is_deprecated(one)).filter_map(|(version, _)| version);
    Ok(versions.filter(is_offered).map(str::to_owned).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_withdrawn_release_is_not_offered() {
        for metadata in [
            r#"{"dist-tags": {"latest": "1.2.0"}, "versions": {"1.0.0": {"deprecated": ""}, "1.1.0-rc1": {},
                "1.2.0": {"deprecated": "hijacked"}, "1.10.0": {}}}"#,
            r#"{"dist-tags": {"latest": "2.0.0-rc1"}, "versions": {"1.0.0": {}, "2.0.0": {}}}"#,
            r#"[{"version": "1.0.0", "dist-tags": {"latest": "1.0.0"}}, {"version": "1.0.1"}] npm notice"#,
            r#"{"version": "1.0.0", "dist-tags": {"latest": "1.0.0"}}"#,
        ] {
            assert_eq!(recommended(metadata).expect("a list"), ["1.0.0"], "{metadata}");
        }
    }

    #[test]
    fn an_answer_without_releases_is_not_taken_for_up_to_date() {
        for metadata in ["", "<html>", r#"{"error": "not found"}"#, "[]"] {
            assert!(recommended(metadata).is_err(), "{metadata}");
        }
    }
}

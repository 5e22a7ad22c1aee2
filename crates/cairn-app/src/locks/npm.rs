//! `package-lock.json`, as a directory to mount at `/npm`: the archives, and a copy of the lock file that points at them.

use cairn_build::drivers::normal::Builder;
use cairn_core::json::Value;
use cairn_packaging::Packager;
use cairn_packaging::lock::npm::{Module, NpmLock};
use std::collections::BTreeMap;

use super::{Attempt, add_source, download};

pub(super) fn add(packager: &Packager<'_>, text: &str, layer: &mut Builder<'_>) -> Attempt<()> {
    let NpmLock { document: mut lock, mut modules } = NpmLock::parse(text)?;
    // To install from version 1, today's npm asks the registry, which a build cannot reach.
    let too_old = "it is in the format of npm 6: run npm install --package-lock-only --lockfile-version 3";
    let mut packages = lock.get("packages").and_then(Value::as_object).ok_or(too_old)?.to_vec();
    modules.retain(is_downloaded);
    let files: Vec<_> = modules.iter().map(Module::archive).collect::<Result<_, _>>()?;
    let hashes: BTreeMap<_, _> =
        modules.iter().map(|module| &module.path).zip(download(packager, &files)?).collect();
    for (path, package) in &mut packages {
        let Some(hash) = hashes.get(&*path) else { continue };
        let file = format!("{}.tgz", hash.hex());
        add_source(packager, layer, &file, hash)?;
        set(package, "resolved", format!("file:/npm/{file}").into());
    }
    set(&mut lock, "packages", Value::Object(packages));
    Ok(layer.add_text("package-lock.json", &lock.indented())?)
}

/// Whether npm needs the archive on Linux with one of our CPUs.
fn is_downloaded(module: &Module) -> bool {
    let allows = |names: &Option<Vec<String>>, ours: &[&str]| {
        let fits = |name: &String| name.starts_with('!') || name == "any" || ours.contains(&name.as_str());
        names.as_ref().is_none_or(|names| names.iter().any(fits))
    };
    let runs_here = allows(&module.os, &["linux"]) && allows(&module.cpu, &["x64", "arm64"]);
    module.has_archive() && (runs_here || !module.optional)
}

fn set(object: &mut Value, key: &str, value: Value) {
    if let Value::Object(members) = object {
        members.retain(|(name, _)| name != key);
        members.push((key.to_owned(), value));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_archives_that_npm_would_skip_are_left_out() {
        for (members, wanted) in [
            (r#""resolved": false"#, true),
            (r#""link": true"#, false),
            (r#""inBundle": true"#, false),
            (r#""os": ["darwin"]"#, true),
            (r#""optional": true, "os": ["darwin"]"#, false),
            (r#""optional": true, "os": "linux""#, true),
            (r#""optional": true, "os": ["!win32"], "cpu": ["arm64"]"#, true),
            (r#""optional": true, "os": ["linux"], "cpu": ["s390x"]"#, false),
        ] {
            let text = format!(r#"{{"packages": {{"node_modules/a": {{{members}}}}}}}"#);
            assert_eq!(is_downloaded(&NpmLock::parse(&text).expect(members).modules[0]), wanted, "{members}");
        }
    }
}

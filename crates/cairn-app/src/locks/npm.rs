//! `package-lock.json`, as a directory to mount at `/npm`: the archives, and a copy of the lock file that points at them.

use cairn_build::drivers::normal::Builder;
use cairn_core::json::Value;
use cairn_packaging::Context;
use cairn_packaging::lock::npm;

use super::{Attempt, add_source, download};

pub(super) fn add(context: &Context<'_>, text: &str, layer: &mut Builder<'_>) -> Attempt<()> {
    let mut lock = Value::parse(text.as_bytes())?;
    let too_old = "it is in the format of npm 6: run npm install --package-lock-only --lockfile-version 3";
    let mut packages = lock.get("packages").and_then(Value::as_object).ok_or(too_old)?.to_vec();
    let (mut entries, mut files) = (Vec::new(), Vec::new());
    for (path, package) in &mut packages {
        if let Some((_, name)) = path.rsplit_once("node_modules/").filter(|_| is_downloaded(package)) {
            files.push(npm::file(name, package)?);
            entries.push(package);
        }
    }
    for (package, hash) in entries.into_iter().zip(download(context, &files)?) {
        let file = format!("{}.tgz", hash.hex());
        add_source(context, layer, &file, &hash)?;
        set(package, "resolved", format!("file:/npm/{file}").into());
    }
    set(&mut lock, "packages", Value::Object(packages));
    Ok(layer.add_text("package-lock.json", &lock.indented())?)
}

/// Whether npm needs the archive on Linux with one of our CPUs.
fn is_downloaded(package: &Value) -> bool {
    let is = |key: &str| package.get(key) == Some(&Value::Bool(true));
    let allows = |key: &str, ours: &[&str]| {
        let fits = |name: &str| name.starts_with('!') || name == "any" || ours.contains(&name);
        package
            .get(key)
            .and_then(Value::as_array)
            .is_none_or(|names| names.iter().filter_map(Value::as_str).any(fits))
    };
    !is("link")
        && !is("inBundle")
        && (!is("optional") || allows("os", &["linux"]) && allows("cpu", &["x64", "arm64"]))
}

fn set(object: &mut Value, key: &str, value: Value) {
    if let Value::Object(members) = object {
        members.retain(|(name, _)| name != key);
        members.push((key.to_owned(), value));
    }
}

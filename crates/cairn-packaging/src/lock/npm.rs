//! package-lock.json and npm-shrinkwrap.json, in versions 1 to 3.

use super::{Error, Hash, Lock, Locked, Options};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use cairn_core::json::Value;
use cairn_core::plan::Registry;

pub(super) fn read(document: &Value, options: Options<'_>) -> Result<Lock, Error> {
    let mut lock = Lock { version: Some(field(document, "version").to_owned()), ..Lock::default() };
    for (name, package) in packages(document).ok_or(Error::Kind)? {
        let is = |key: &str| package.get(key) == Some(&Value::Bool(true));
        if !(is("link") || is("inBundle") || is("bundled") || options.omit_dev && is("dev")) {
            lock.files.push(file(name, package)?);
        }
    }
    let weak = lock.files.iter().filter(|file| matches!(file.hash, Hash::Sha1(_))).count();
    if weak > 0 {
        lock.remarks.push(format!(
            "the lock file has only SHA-1 for {weak} of these; their SHA-256 is that of the download"
        ));
    }
    Ok(lock)
}

fn packages(document: &Value) -> Option<Vec<(&str, &Value)>> {
    if let Some(packages) = document.get("packages").and_then(Value::as_object) {
        // Without `node_modules` it is the project itself, or a directory in it.
        return Some(
            packages
                .iter()
                .filter_map(|(path, package)| Some((path.rsplit_once("node_modules/")?.1, package)))
                .collect(),
        );
    }
    document.get("lockfileVersion")?;
    let (mut packages, mut pending) = (Vec::new(), vec![document]);
    while let Some(parent) = pending.pop() {
        for (name, package) in parent.get("dependencies").and_then(Value::as_object).unwrap_or_default() {
            packages.push((name.as_str(), package));
            pending.push(package);
        }
    }
    Some(packages)
}

/// The archive of one entry.
pub fn file(name: &str, package: &Value) -> Result<Locked, Error> {
    let (version, resolved) = (field(package, "version"), field(package, "resolved"));
    // A project can install a package under another name.
    let name = package.get("name").and_then(Value::as_str).unwrap_or(name);
    let (name, version) =
        version.strip_prefix("npm:").and_then(|real| real.rsplit_once('@')).unwrap_or((name, version));
    if version.contains(':') {
        return Err(Error::Elsewhere(format!("{name} ({version})")));
    }
    let file = format!("{}-{version}.tgz", name.rsplit('/').next().unwrap_or(name));
    // npm can be told to leave the registry's URLs out.
    let is_registry =
        resolved.starts_with("http") && resolved.contains(&file) && !resolved.contains("/releases/download/");
    if !resolved.is_empty() && !is_registry {
        return Err(Error::Elsewhere(format!("{name} ({resolved})")));
    }
    let hash = |prefix: &str| {
        let encoded = field(package, "integrity").split(' ').find_map(|hash| hash.strip_prefix(prefix))?;
        BASE64_STANDARD.decode(encoded).ok()
    };
    let hash = hash("sha512-").map(Hash::Sha512).or_else(|| hash("sha1-").map(Hash::Sha1));
    Ok(Locked {
        location: format!("{}/{name}/-/{file}", Registry::Npm),
        hash: hash.ok_or_else(|| Error::NoHash(name.to_owned()))?,
    })
}

fn field<'a>(object: &'a Value, key: &str) -> &'a str {
    object.get(key).and_then(Value::as_str).unwrap_or_default()
}

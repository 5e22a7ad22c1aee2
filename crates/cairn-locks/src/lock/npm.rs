//! package-lock.json and npm-shrinkwrap.json, in versions 1 to 3.

use super::{Error, Hash, Lock, Locked, Options};
use cairn_core::json::Value;
use cairn_core::plan::Registry;
use serde::Deserialize;

pub struct NpmLock {
    /// The whole file, for writing a changed copy.
    pub document: Value,
    /// All but the project's own packages.
    pub modules: Vec<Module>,
}

/// A package in `node_modules`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Module {
    /// Its key in `packages`. Version 1 has no such table.
    #[serde(skip)]
    pub path: String,
    pub name: String,
    pub version: String,
    #[serde(deserialize_with = "or_default")]
    pub resolved: String,
    #[serde(deserialize_with = "or_default")]
    pub integrity: String,
    link: bool,
    /// A package above it, or the project itself, lists it among its `bundleDependencies`.
    #[serde(rename = "inBundle", alias = "bundled")]
    pub bundled: bool,
    /// Its archive has its own lock file, which npm follows for all packages below it.
    #[serde(rename = "hasShrinkwrap")]
    pub has_shrinkwrap: bool,
    dev: bool,
    pub optional: bool,
    /// The systems and processors that it is for; `None` for all.
    #[serde(deserialize_with = "or_default")]
    pub os: Option<Vec<String>>,
    #[serde(deserialize_with = "or_default")]
    pub cpu: Option<Vec<String>>,
}

/// npm 6 writes `"resolved": false`, and copies `os` and `cpu` from a package whatever their types are.
fn or_default<'de, D: serde::Deserializer<'de>, T: Deserialize<'de> + Default>(
    from: D,
) -> Result<T, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Lenient<T> {
        Expected(T),
        Other(serde::de::IgnoredAny),
    }
    Ok(if let Lenient::Expected(value) = Lenient::deserialize(from)? { value } else { T::default() })
}

impl NpmLock {
    pub fn parse(text: &str) -> Result<NpmLock, Error> {
        let document = Value::parse(text.as_bytes()).map_err(|error| Error::Syntax(error.to_string()))?;
        let mut modules = Vec::new();
        if let Some(packages) = document.get("packages").and_then(Value::as_object) {
            for (path, entry) in packages {
                // Without `node_modules` it is the project itself, or a directory in it.
                if let Some((_, name)) = path.rsplit_once("node_modules/") {
                    modules.push(Module { path: path.clone(), ..Module::read(name, entry)? });
                }
            }
        } else {
            document.get("lockfileVersion").ok_or(Error::Kind)?;
            let mut pending = vec![&document];
            while let Some(parent) = pending.pop() {
                for (name, entry) in parent.get("dependencies").and_then(Value::as_object).unwrap_or_default()
                {
                    modules.push(Module::read(name, entry)?);
                    pending.push(entry);
                }
            }
        }
        Ok(NpmLock { document, modules })
    }

    pub(super) fn sources(&self, options: Options<'_>) -> Result<Lock, Error> {
        let wanted =
            self.modules.iter().filter(|module| module.has_archive() && !(options.omit_dev && module.dev));
        let mut lock = Lock {
            version: self.document.text("version").map(str::to_owned),
            files: wanted.map(Module::archive).collect::<Result<_, _>>()?,
            remarks: Vec::new(),
        };
        let weak = lock.files.iter().filter(|file| matches!(file.hash, Hash::Sha1(_))).count();
        if weak > 0 {
            lock.remarks.push(format!(
                "the lock file has only SHA-1 for {weak} of these; their SHA-256 is that of the download"
            ));
        }
        Ok(lock)
    }
}

impl Module {
    fn read(installed_as: &str, entry: &Value) -> Result<Module, Error> {
        let mut module: Module =
            entry.to().map_err(|error| Error::Syntax(format!("{installed_as}: {error}")))?;
        // An entry has a name only if the project installs the package under another one.
        if module.name.is_empty() {
            module.name = installed_as.to_owned();
        }
        Ok(module)
    }

    /// Whether it is downloaded by itself: it is neither a link nor part of another archive.
    pub fn has_archive(&self) -> bool {
        !self.link && !self.bundled
    }

    /// Its path inside `other`, if it is installed there.
    pub fn below(&self, other: &Module) -> Option<&str> {
        self.path.strip_prefix(&other.path)?.strip_prefix('/')
    }

    /// Its file in the registry.
    fn archive(&self) -> Result<Locked, Error> {
        let Module { name, version, resolved, integrity, .. } = self;
        let (name, version) =
            version.strip_prefix("npm:").and_then(|real| real.rsplit_once('@')).unwrap_or((name, version));
        if version.contains(':') {
            return Err(Error::NotInRegistry(format!("{name} ({version})")));
        }
        let path = archive_path(name, version);
        // npm can be told to leave the registry's URLs out.
        let is_registry = resolved.starts_with("http")
            && resolved.contains(path.rsplit('/').next().unwrap_or_default())
            && !resolved.contains("/releases/download/");
        if !resolved.is_empty() && !is_registry {
            return Err(Error::NotInRegistry(format!("{name} ({resolved})")));
        }
        Ok(Locked {
            location: format!("{}/{path}", Registry::Npm),
            hash: Hash::from_integrity(integrity).ok_or_else(|| Error::NoHash(name.to_owned()))?,
        })
    }
}

/// Where most registries keep the archive of a release.
pub fn archive_path(name: &str, version: &str) -> String {
    format!("{name}/-/{}-{version}.tgz", name.rsplit('/').next().unwrap_or(name))
}

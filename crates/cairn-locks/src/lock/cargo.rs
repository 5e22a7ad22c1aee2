//! Cargo.lock, in versions 1 to 4.

use super::{Error, Lock, Locked, Member, Options, parse_toml, project_version, sha256};
use cairn_core::plan::Registry;
use cairn_fetch::fetch::DEFAULT_SOURCE;
use serde::Deserialize;
use std::collections::BTreeMap;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct CargoLock {
    #[serde(rename = "package")]
    pub crates: Vec<Crate>,
    /// Version 1 keeps the checksums here.
    metadata: BTreeMap<String, String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Crate {
    pub name: String,
    pub version: String,
    /// `None` for a crate of the project itself.
    pub source: Option<String>,
    checksum: Option<String>,
    /// Each is `NAME [VERSION [(SOURCE)]]`.
    dependencies: Vec<String>,
}

impl CargoLock {
    pub fn parse(text: &str) -> Result<CargoLock, Error> {
        let mut lock: CargoLock = parse_toml(text)?;
        for Crate { name, version, source, checksum, .. } in &mut lock.crates {
            if let (Some(source), None) = (source, &checksum) {
                *checksum = lock.metadata.remove(&format!("checksum {name} {version} ({source})"));
            }
        }
        Ok(lock)
    }

    pub(super) fn sources(&self, options: Options<'_>) -> Result<Lock, Error> {
        let (mut lock, mut members) = (Lock::default(), Vec::new());
        for package @ Crate { name, version, source, dependencies, .. } in &self.crates {
            let Some(source) = source else {
                let dependencies = dependencies.iter().filter_map(|entry| entry.split(' ').next()).collect();
                members.push(Member { name, version, dependencies });
                continue;
            };
            if !source.starts_with("registry+") && !source.starts_with("sparse+") {
                return Err(Error::NotInRegistry(format!("{name} ({source})")));
            }
            if source != DEFAULT_SOURCE {
                lock.remarks.push(format!(
                    "{name} {version} is from another registry, {source}: run `cargo fetch` in the project first, \
                     or give its URL in mirrors.tsv"
                ));
            }
            lock.files.push(package.archive().ok_or_else(|| Error::NoHash(name.clone()))?);
        }
        Ok(Lock { version: project_version(members, options.project), ..lock })
    }
}

impl Crate {
    /// `NAME-VERSION`
    pub fn release(&self) -> String {
        format!("{}-{}", self.name, self.version)
    }

    /// Its file in a registry; `None` without a checksum.
    pub fn archive(&self) -> Option<Locked> {
        let location = format!("{}/{}/{}.crate", Registry::Crates, self.name, self.release());
        Some(Locked { location, hash: sha256(self.checksum.as_ref()?)? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_format_gives_the_same_archive_as_the_later_ones() {
        let archive = |key: &str| {
            let text = format!("[[package]]\nname = 'a'\nversion = '1'\nsource = 's'\n{key} = '{:064}'", 1);
            CargoLock::parse(&text).expect("a lock file").crates[0].archive().expect("a checksum")
        };
        assert_eq!(archive("[metadata]\n'checksum a 1 (s)'"), archive("checksum"));
    }
}

//! A publisher's image that the file uses.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use cairn_build::contents::Contents;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::tree::Name;

use super::document::{Document, Use};
use super::original::{Family, Original};
use super::outcome::Remark;
use super::project::Project;
use super::{is_in, pallets, versions};
use cairn_app::images;
use cairn_client::publishers::Publishers;

pub struct Pinned {
    pub package: Name,
    /// With the publisher's address.
    pub name: String,
    pub digest: Digest,
    pub version: String,
    /// The image from elsewhere that it replaces in this run.
    pub original: Option<Original>,
    /// The packages that its files show it to contain, once they are needed; `None` if it cannot be fetched.
    pub contained: OnceCell<Option<BTreeSet<String>>>,
}

impl Pinned {
    pub fn contents<'a>(&self, from: &Publishers<'a>) -> Result<Contents<'a>> {
        Contents::read(from.store, &images::fetch(from, &self.name, self.digest)?)
            .map_err(doing("read the image"))
    }

    /// Whether the image is known to lack a package. A publisher's pallet may differ from the one in [`pallets`].
    pub fn lacks(&self, from: &Publishers<'_>, package: &Name) -> bool {
        let read = || {
            let contents = self.contents(from).ok()?;
            let paths = contents.entries().into_iter().filter_map(|entry| str::from_utf8(&entry.path).ok());
            let names =
                paths.filter_map(|path| path.strip_prefix("var/lib/db/sbom/")?.strip_suffix(".spdx.json"));
            Some(names.map(str::to_owned).collect())
        };
        self.contained.get_or_init(read).as_ref().is_some_and(|names| !names.contains(package.base()))
    }

    /// What the user should know about a move.
    pub fn remarks(&self, document: &Document, project: &Project, image: &Use<'_>) -> Vec<Remark> {
        let Some(original) = &self.original else { return Vec::new() };
        let package = &self.package;
        let is_versioned = original.family != Family::Stagex && !is_in("base static", &original.software);
        let mut remarks = Vec::from_iter(match &original.version {
            Some(wanted) => versions::of_change(package, wanted, &self.version),
            None if is_versioned => Some(versions::of_unknown(package, &self.version)),
            None => None,
        });
        remarks.extend(
            project
                .conflicts(&document.text, &original.software, &self.version)
                .into_iter()
                .map(Remark::Obstacle),
        );
        if !image.base_of.is_some_and(|stage| document.is_shipped(stage)) {
            return remarks;
        }
        if pallets::is_for_building(package) {
            remarks.push(Remark::Warning(format!(
                "the result includes the compilers of {package}: to ship less, build in an earlier stage"
            )));
        }
        if original.software == "postgresql" && original.family == Family::Debian {
            remarks.push(Remark::Warning(format!(
                "{package} sorts text differently from Debian's image: dump and restore existing data"
            )));
        }
        if original.software == "base" && original.family != Family::Alpine {
            remarks.push(Remark::Warning(format!(
                "{package} has musl: programs that were linked with glibc will not run"
            )));
        }
        remarks
    }
}

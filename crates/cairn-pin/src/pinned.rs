//! A publisher's image that the file uses.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use cairn_build::contents::Contents;
use cairn_build::pinned;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::tree::Name;

use super::document::{Document, Use};
use super::original::{Family, Original};
use super::outcome::Remark;
use super::project::Project;
use super::{compilers, is_in, pallets, versions};
use cairn_app::images;
use cairn_client::publishers::Publishers;

pub struct Pinned {
    pub package: Name,
    /// With the publisher's address.
    pub name: String,
    pub digest: Digest,
    /// After a move, that of [`Original::versioned`].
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

    /// Whether the image's own files show a package; `None` if it cannot be fetched.
    pub fn shows(&self, from: &Publishers<'_>, package: &Name) -> Option<bool> {
        let read = || {
            let contents = self.contents(from).ok()?;
            let paths = contents.entries().into_iter().filter_map(|entry| str::from_utf8(&entry.path).ok());
            let names =
                paths.filter_map(|path| path.strip_prefix("var/lib/db/sbom/")?.strip_suffix(".spdx.json"));
            Some(names.map(str::to_owned).collect())
        };
        self.contained.get_or_init(read).as_ref().map(|names| names.contains(package.base()))
    }

    /// The warning about dependencies that were compiled for the old image.
    fn risk(&self, document: &Document, project: &Project) -> Option<Remark> {
        let software = pallets::software(&self.package);
        compilers::risk(document, project, software, &versions::series(software, &self.version))
            .map(Remark::Warning)
    }

    /// The version that a pin of the same package had. Without a tag, only the image itself tells.
    fn old_version(&self, from: &Publishers<'_>, image: &Use<'_>) -> Option<String> {
        if let Some(tag) = image.tag().filter(|tag| *tag != "latest") {
            return Some(tag.to_owned());
        }
        let Some(old) = image.digest.filter(|old| *old != self.digest) else {
            return Some(self.version.clone());
        };
        pinned::find(from.store, &old, from.platform)?
            .config
            .labels
            .remove("org.opencontainers.image.version")
    }

    fn remarks_on_update(&self, old: Option<String>, document: &Document, project: &Project) -> Vec<Remark> {
        let Pinned { package, version, .. } = self;
        match old {
            _ if !versions::matters(package) => Vec::new(),
            Some(old) if old == *version => Vec::new(),
            Some(old) => {
                let is_same_series = versions::is_in_series(pallets::software(package), &old, version);
                let risk = self.risk(document, project).filter(|_| !is_same_series);
                versions::of_change(package, &old, version).into_iter().chain(risk).collect()
            }
            None => {
                let text =
                    format!("{package} has version {version}, and the old pin does not say which it had");
                vec![Remark::Question(text)]
            }
        }
    }

    /// What the user should know about a move or an update.
    pub fn remarks(
        &self,
        from: &Publishers<'_>,
        document: &Document,
        project: &Project,
        image: &Use<'_>,
    ) -> Vec<Remark> {
        let package = &self.package;
        let Some(original) = &self.original else {
            return self.remarks_on_update(self.old_version(from, image), document, project);
        };
        let is_versioned = original.family != Family::Stagex && !is_in("base static", &original.software);
        let mut remarks = Vec::from_iter(match &original.version {
            Some(wanted) => versions::of_change(&original.versioned(package), wanted, &self.version),
            None if is_versioned => Some(versions::of_unknown(&original.versioned(package), &self.version)),
            None => None,
        });
        let conflicts = project.conflicts(&document.text, &original.software, &self.version);
        remarks.extend(conflicts.into_iter().map(Remark::Obstacle));
        if original.software == "rust" && is_versioned {
            remarks.extend(project.other_toolchain(&self.version).map(Remark::Question));
        }
        let is_same_series = original
            .version
            .as_ref()
            .is_some_and(|old| versions::is_in_series(&original.software, old, &self.version));
        if is_versioned && !(is_same_series && original.family == Family::Alpine) {
            remarks.extend(self.risk(document, project));
        }
        let mut warn = |text: String| remarks.push(Remark::Warning(text));
        if original.has_setuptools() {
            let remedy = "install them if setup.py or an old dependency needs them";
            warn(format!("{package} has no setuptools or wheel: {remedy}"));
        }
        if !image.base_of.is_some_and(|stage| document.is_shipped(stage)) {
            return remarks;
        }
        if pallets::is_for_building(package) {
            let remedy = "to ship less, build in an earlier stage";
            warn(format!("the result includes the compilers of {package}: {remedy}"));
        }
        let mut commands = document.lines_up_to(document.target).flat_map(|line| &line.commands);
        let downloads = commands.any(|command| is_in("curl wget", command.program()));
        let had_glibc = matches!(original.family, Family::Debian | Family::Distroless);
        if (original.software == "base" || downloads) && had_glibc {
            warn(format!("{package} has musl: programs that were linked with glibc will not run"));
        }
        if is_in("java jre", &original.software) && had_glibc {
            warn(format!("{package} has musl: update any jar whose native library is only for glibc"));
        }
        if original.software == "postgresql" && original.family == Family::Debian {
            let text = format!(
                "{package} sorts text with ICU, unlike Debian's image: dump and restore existing data, \
                 and keep the new options wherever you set POSTGRES_INITDB_ARGS"
            );
            remarks.push(Remark::Question(text));
        }
        if original.family == Family::Distroless
            && !original.tag.contains("debug")
            && package.base() != "static"
        {
            let remedy = "a static program can use pallet/static";
            remarks.push(Remark::Question(format!("{package} has a shell, unlike distroless: {remedy}")));
        }
        remarks
    }
}

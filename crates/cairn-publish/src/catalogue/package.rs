//! The page of one image, and the list of its files.

use super::check::{self, Verification};
use super::picture::{self, Picture};
use super::{Entry, File, Site, Version, changes, html, usage};
use crate::directory::{blob_path, source_path};
use askama::Template;
use cairn_core::date;
use cairn_core::tree::Name;
use cairn_trust::verdict::Status;

#[derive(Template)]
#[template(path = "package.html")]
pub struct PackagePage<'a> {
    pub site: &'a Site,
    pub entry: &'a Entry,
    pub upstream: Option<String>,
    pub picture: Picture<'a>,
}

#[derive(Template)]
#[template(path = "files.html")]
pub struct FilesPage<'a> {
    pub site: &'a Site,
    pub name: &'a Name,
    pub files: &'a [File],
}

impl FilesPage<'_> {
    const HOME: &'static str = PackagePage::HOME;
}

impl PackagePage<'_> {
    const HOME: &'static str = "../../";

    fn witnesses(&self) -> &[cairn_trust::witness::Witness] {
        self.site.witnesses.get(&self.entry.image).map_or(&[], Vec::as_slice)
    }

    /// The images under `latest`, and then the others from the newest on.
    fn history(&self) -> Vec<&Version> {
        let mut versions = Vec::from_iter(&self.entry.versions);
        versions.sort_by_key(|version| (std::cmp::Reverse(version.rank()), &version.platform));
        versions
    }

    /// The platforms that the lines on the page work on.
    fn platforms(&self) -> String {
        let is_pinned =
            |one: &&Version| one.image == self.entry.image || self.entry.index.is_some() && one.is_latest();
        let mut names =
            Vec::from_iter(self.entry.versions.iter().filter(is_pinned).map(|one| one.platform.as_str()));
        names.sort_unstable();
        names.join(" and ")
    }

    /// A CSS class and a sentence.
    fn verdict(&self) -> (&'static str, &'static str) {
        match self.entry.verdict.status() {
            Status::Trusted => ("good", "Enough people have rebuilt it and got these bytes."),
            Status::Replaced => ("wait", "This image was trusted. Its successor is not published yet."),
            Status::Unsigned => ("wait", "Nobody has signed this image."),
            Status::Unvouched => ("wait", "This image is not trusted: signatures are missing."),
            Status::Refused => ("bad", "This image is not trusted."),
            Status::Withdrawn => ("bad", "This image, or one below it, was withdrawn. Do not use it."),
            Status::Disputed => ("bad", "People disagree about this image, or one below it. Do not use it."),
        }
    }
}

/// How the image starts, as far as it says so.
fn runs(entry: &Entry) -> Vec<(&'static str, String)> {
    let config = &entry.config;
    let command = [&config.entrypoint, &config.cmd].into_iter().flatten().flatten();
    let all = [
        ("Starts", command.cloned().collect::<Vec<_>>().join(" ")),
        ("User", config.user.clone()),
        ("Ports", config.exposed_ports.iter().cloned().collect::<Vec<_>>().join(", ")),
        ("Volumes", config.volumes.iter().cloned().collect::<Vec<_>>().join(", ")),
    ];
    all.into_iter().filter(|(_, value)| !value.is_empty()).collect()
}

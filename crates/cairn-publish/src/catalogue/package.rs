//! The page of one image, and the list of its files.

use super::check::{self, Verification};
use super::{Site, changes, html, upstream, usage};
use crate::directory::{Directory, source_path};
use crate::metadata::{Published, RECIPE, SBOM};
use askama::Template;
use cairn_core::date;
use cairn_core::digest::Digest;
use cairn_core::tar::{Entry, Kind};
use cairn_core::text::size;
use cairn_core::tree::Name;
use cairn_core::url::is_http;
use cairn_trust::verdict::Status;
use itertools::Itertools;

#[derive(Template)]
#[template(path = "package.html")]
pub struct PackagePage<'a> {
    pub site: &'a Site,
    pub directory: &'a Directory,
    pub image: &'a Published,
    /// The packages that are built from it.
    pub users: Vec<&'a Name>,
    pub has_manual: bool,
}

#[derive(Template)]
#[template(path = "files.html")]
pub struct FilesPage<'a> {
    pub site: &'a Site,
    pub name: &'a Name,
    pub files: &'a [Entry],
}

impl FilesPage<'_> {
    const HOME: &'static str = PackagePage::HOME;
}

/// A file's path, and where it leads if it is a link.
fn describe(file: &Entry) -> String {
    let line = match &file.kind {
        Kind::Symlink { target } => [&file.path, " → ".as_bytes(), target].concat(),
        Kind::Hardlink { target } => [&file.path, " → /".as_bytes(), target].concat(),
        _ => file.path.clone(),
    };
    String::from_utf8_lossy(&line).into_owned()
}

impl PackagePage<'_> {
    const HOME: &'static str = "../../";

    /// The images under `latest`, and then the others from the newest on.
    fn history(&self) -> impl Iterator<Item = &Published> {
        let all = self.site.images[&self.image.name].iter();
        all.sorted_by_key(|one| (std::cmp::Reverse(one.rank()), &one.config().architecture))
    }

    /// The platforms that the lines on the page work on.
    fn platforms(&self) -> String {
        self.site.pinned_images(self.image).into_iter().map(platform).sorted().join(" and ")
    }

    /// The link to a source, if this site has it.
    fn source(&self, hash: Option<Digest>) -> Option<String> {
        Some(source_path(&hash?)).filter(|path| self.directory.path(path).exists())
    }

    /// A CSS class and a sentence.
    fn verdict(&self) -> (&'static str, &'static str) {
        match self.image.verdict.status() {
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

fn platform(image: &Published) -> String {
    format!("{}/{}", image.config().os, image.config().architecture)
}

//! The catalogue: what there is, who rebuilt it, and how to get it, for people.
//!
//! Pages without requests to elsewhere, readable on a phone and without scripts; two short
//! scripts add the search and the copy buttons. The pages are in `templates/`, which escape every value.

mod changes;
mod check;
mod front;
mod html;
mod package;
mod upstream;
mod usage;

use self::front::FrontPage;
use self::package::{FilesPage, PackagePage};
use crate::directory::{Directory, Error};
use crate::metadata::Published;
use crate::registry;
use cairn_core::branches::Branches;
use cairn_core::digest::Digest;
use cairn_core::tar::Entry;
use cairn_core::tree::{Name, PACKAGE_NAMES};
use cairn_trust::policy::Policy;
use cairn_trust::verdict::Status;
use cairn_trust::witness::Witness;
use itertools::Itertools;
use std::collections::BTreeMap;

/// `catalogue.toml` at the top of the tree.
#[derive(Default, serde::Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Team {
    pub name: Option<String>,
    /// Paragraphs for the front page.
    pub text: Option<String>,
    /// Where visitors clone the tree.
    pub source: Option<String>,
    /// Where visitors get a release of cairn, and where they read how to run the images.
    pub download: Option<String>,
    pub manual: Option<String>,
    /// Sites and registries beside the policy's, which `cairn status` watches.
    pub mirrors: Vec<String>,
    /// By package: the line that starts it, in which `{image}` stands for its pinned name.
    pub usage: BTreeMap<String, String>,
    /// By package: more words that the search finds it by.
    pub keywords: BTreeMap<String, String>,
}

/// What the whole catalogue has in common.
#[derive(Default)]
pub struct Site {
    /// `HOST/PATH` that images are pulled from; empty if it is not known.
    pub repository: String,
    /// What the list of images was made of, as a commit.
    pub state: String,
    pub team: Team,
    pub branches: Branches,
    /// Where the directory is served; empty if it is not known.
    pub url: String,
    /// The fingerprint of the first root; `None` in a tree without signers.
    pub root: Option<Digest>,
    /// Those of the roots that followed, which newer users may have been given.
    pub later_roots: Vec<Digest>,
    pub policy: Option<Policy>,
    /// When the snapshot expires.
    pub valid_until: Option<i64>,
    /// By image: the outsiders who got it too.
    pub witnesses: BTreeMap<Digest, Vec<Witness>>,
    pub has_podman_policy: bool,
    /// The table of other systems' package names, which `cairn pin` and the search use.
    pub package_names: Option<String>,
    /// Every image in the directory that is whole, by package.
    pub images: BTreeMap<Name, Vec<Published>>,
}

impl Site {
    fn name(&self) -> &str {
        self.team.name.as_deref().unwrap_or("cairn")
    }

    /// The image that a package's page is about, if it has one.
    fn page(&self, name: &Name) -> Option<&Published> {
        self.images.get(name)?.iter().find(|image| image.has_page)
    }

    /// The images that a page's lines work with: those of all platforms, if they are current.
    fn pinned_images<'a>(&'a self, image: &'a Published) -> Vec<&'a Published> {
        let is_current = |one: &&Published| {
            one.is_latest() && matches!(one.verdict.status(), Status::Trusted | Status::Unsigned)
        };
        let current = self.images[&image.name].iter().filter(is_current).collect_vec();
        if current.len() > 1 { current } else { vec![image] }
    }

    /// The digest of those images' index, or of the only one.
    fn pin(&self, image: &Published) -> Digest {
        match &self.pinned_images(image).iter().map(|one| &one.stored).collect_vec()[..] {
            [_] => *image.digest(),
            several => Digest::of(&registry::index_of(several)),
        }
    }

    /// `HOST/PATH/GROUP/NAME`
    fn address(&self, image: &Published) -> String {
        format!("{}/{}", if self.repository.is_empty() { "REGISTRY" } else { &self.repository }, image.name)
    }

    /// `HOST/PATH/GROUP/NAME@sha256:…`
    fn pinned(&self, image: &Published) -> String {
        format!("{}@{}", self.address(image), self.pin(image))
    }
}

/// Writes all pages. The front page comes last: it names the others.
pub fn write(directory: &Directory, site: &Site) -> Result<(), Error> {
    let images = site.images.keys().filter_map(|name| site.page(name)).collect_vec();
    let needs = images.iter().flat_map(|image| image.metadata.needs.iter().map(|need| (need, &image.name)));
    let mut users = needs.into_group_map();
    // `tools/manual` can write its pages there, unless a group of packages has that name.
    let has_manual =
        directory.path("manual").is_dir() && site.images.keys().all(|name| name.group() != "manual");
    directory.put("copy.js", include_str!("catalogue/copy.js"))?;
    directory.put("style.css", include_str!("catalogue/style.css"))?;
    directory.put("search.js", include_str!("catalogue/search.js"))?;
    if let Some(table) = &site.package_names {
        directory.put(PACKAGE_NAMES, table)?;
    }
    for image in &images {
        let page = PackagePage {
            site,
            directory,
            image,
            has_manual,
            users: users.remove(&image.name).unwrap_or_default(),
        };
        directory.put(&format!("{}/index.html", image.name), page.to_string())?;
    }
    directory
        .put("index.html", FrontPage { site, images, has_manual, aliases: front::aliases(site) }.to_string())
}

/// Writes the page with the files of one image.
pub fn files(directory: &Directory, site: &Site, name: &Name, files: &[Entry]) -> Result<(), Error> {
    directory.put(&format!("{name}/files.html"), FilesPage { site, name, files }.to_string())
}

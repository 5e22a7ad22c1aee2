//! The catalogue: what there is, who rebuilt it, and how to get it, for people.
//!
//! Pages without requests to elsewhere, readable on a phone and without scripts; two short
//! scripts add the search and the copy buttons. The pages are in `templates/`, which escape every value.

mod changes;
mod check;
mod front;
mod html;
mod package;
mod picture;
mod upstream;
mod usage;

use cairn_core::branches::Branches;
use cairn_core::digest::Digest;
use cairn_core::image::Config;
use cairn_core::tree::Name;
use cairn_trust::policy::Policy;
use cairn_trust::verdict::Verdict;
use std::collections::BTreeMap;
use std::rc::Rc;

use self::front::FrontPage;
use self::package::{FilesPage, PackagePage};
use self::picture::Picture;
use crate::advisories::Component;
use crate::contents::File;
use crate::directory::{Directory, Error};

/// `catalogue.toml` at the top of the tree.
#[derive(Debug, Default, serde::Deserialize)]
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
#[derive(Debug, Default)]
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
    pub witnesses: std::collections::BTreeMap<Digest, Vec<cairn_trust::witness::Witness>>,
    pub has_podman_policy: bool,
    pub has_vex: bool,
}

impl Site {
    fn name(&self) -> &str {
        self.team.name.as_deref().unwrap_or("cairn")
    }

    /// `HOST/PATH/GROUP/NAME@sha256:…`, for all platforms if possible.
    fn pinned(&self, entry: &Entry) -> String {
        let place = if self.repository.is_empty() { "REGISTRY" } else { &self.repository };
        format!("{place}/{}@{}", entry.name, entry.index.unwrap_or(entry.image))
    }
}

/// One image and what is known of it.
#[derive(Debug)]
pub struct Entry {
    pub name: Name,
    /// One line.
    pub about: String,
    pub version: String,
    pub licence: String,
    pub image: Digest,
    /// The index under `latest`, if all of its images are current.
    pub index: Option<Digest>,
    pub config: Config,
    /// Bytes unpacked, and on the wire.
    pub size: u64,
    pub packed: u64,
    /// What it is built from.
    pub needs: Vec<Name>,
    pub verdict: Rc<Verdict>,
    /// Bytes below it that nobody can read, each with its reason; the first is the seed.
    pub opaque: Vec<String>,
    /// Applied fixes, as Debian's patches are called.
    pub fixes: Vec<String>,
    pub sources: Vec<Source>,
    /// How many; [`files`] writes their list.
    pub files: u64,
    /// The package and the blob of each SBOM.
    pub sboms: Vec<(String, Digest)>,
    /// The path of its Containerfile in the directory.
    pub recipe: Option<String>,
    /// Every published image of the package.
    pub versions: Vec<Version>,
}

/// A row of a package's history.
#[derive(Debug)]
pub struct Version {
    pub platform: String,
    pub image: Digest,
    pub version: String,
    pub tags: Vec<String>,
    pub released: Option<Release>,
    pub verdict: Rc<Verdict>,
    /// What its SBOMs list.
    pub components: Vec<Component>,
    /// The text that its definition digest is the hash of.
    pub definition: Option<String>,
}

/// The first complete snapshot that listed an image.
#[derive(Debug, Clone, Copy)]
pub struct Release {
    pub snapshot: i64,
    pub time: i64,
}

impl Version {
    pub fn is_latest(&self) -> bool {
        self.tags.iter().any(|tag| tag == "latest")
    }

    /// Greater for a newer image.
    fn rank(&self) -> (bool, Option<i64>) {
        (self.is_latest(), self.released.map(|release| release.snapshot))
    }
}

/// The packages that have a page.
type Pages<'a> = BTreeMap<&'a Name, &'a Entry>;

/// An archive that it was compiled from.
#[derive(Debug)]
pub struct Source {
    pub place: String,
    pub hash: Digest,
    /// In `sources/` of the directory.
    pub here: bool,
}

impl Source {
    fn file_name(&self) -> &str {
        self.place.rsplit('/').next().unwrap_or_default()
    }
}

/// Writes all pages. The front page comes last: it names the others.
pub fn write(directory: &Directory, site: &Site, entries: &[Entry]) -> Result<(), Error> {
    let mut users: BTreeMap<&Name, Vec<&Name>> = BTreeMap::new();
    for entry in entries {
        for need in &entry.needs {
            users.entry(need).or_default().push(&entry.name);
        }
    }
    let pages: Pages<'_> = entries.iter().map(|entry| (&entry.name, entry)).collect();
    directory.put("copy.js", include_bytes!("catalogue/copy.js"))?;
    directory.put("style.css", include_bytes!("catalogue/style.css"))?;
    directory.put("search.js", include_bytes!("catalogue/search.js"))?;
    for entry in entries {
        let used_by = users.get(&entry.name).map_or(&[][..], Vec::as_slice);
        let (upstream, picture) = (upstream::url(entry, &pages), Picture::new(entry, used_by, &pages));
        let page = PackagePage { site, entry, upstream, picture }.to_string();
        directory.put(&format!("{}/index.html", entry.name), page.as_bytes())?;
    }
    directory.put("index.html", FrontPage { site, entries }.to_string().as_bytes())?;
    Ok(())
}

/// Writes the page with the files of one image.
pub fn files(directory: &Directory, site: &Site, name: &Name, files: &[File]) -> Result<(), Error> {
    directory
        .put(&format!("{name}/files.html"), FilesPage { site, name, files }.to_string().as_bytes())
        .map(drop)
}

//! The current image of each package that a publisher offers.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::index::Index;
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::platform::Platform;
use cairn_core::tree::{Name, PACKAGE_NAMES, read_text};
use cairn_core::url::is_url;
use cairn_fetch::image::{document, evidence};
use cairn_trust::gate::{Accept, Gate};
use cairn_trust::index::Images;
use cairn_trust::pins;
use cairn_trust::publisher::Publisher;
use cairn_workspace::Workspace;
use cairn_workspace::trust::SiteOptions;

use cairn_client::indexes::Documents;
use cairn_client::publishers::Publishers;
use cairn_client::settings::Settings;
use cairn_client::verdicts;

#[derive(Default)]
pub struct Catalogue {
    /// What the names of its images begin with.
    pub address: String,
    /// The fingerprint of its root in force; `None` if it has no signers. Whoever starts from an older root also
    /// believes the keys that have been revoked since.
    pub root: Option<Digest>,
    /// Each package's image and tag.
    pub images: BTreeMap<Name, (Digest, String)>,
    pub(crate) gate: Option<Gate>,
    pub(crate) package_names: OnceCell<String>,
}

impl Catalogue {
    /// What the publisher at `address` signs or, if it has no signers, lists. `hint` is a fingerprint to try
    /// if it has signers and `root` is not given.
    fn open(
        from: &Publishers<'_>,
        address: &str,
        root: Option<Digest>,
        hint: Option<Digest>,
    ) -> Result<Catalogue> {
        if let Some(gate) = from.gate(address, root)? {
            let catalogue = Catalogue::of(address, gate.into_platform(from.platform));
            let listing = from.places(address).iter().find_map(|place| listing(from, place).ok());
            return Ok(catalogue.with_indexes(from, &listing.unwrap_or_default()));
        }
        let mut failure = Failure::failed(format!("cannot list the images of {address}"));
        for place in from.places(address) {
            let listing = listing(from, &place);
            let has_signers = match listing {
                Ok(_) => document(from.store, &place, "evidence.sha256").is_ok(),
                // A registry has no index.json.
                Err(_) => evidence::download(from.store, &place, None, from.report).is_ok(),
            };
            match listing {
                // The unsigned list of a place with signers must not be used.
                _ if has_signers && hint.is_some() => return Catalogue::open(from, address, hint, None),
                _ if has_signers => return Err(Publisher::new(&from.state, address).unknown()),
                Ok(listing) => {
                    let catalogue = Catalogue {
                        address: address.to_owned(),
                        images: latest(&listing, from.platform),
                        ..Catalogue::default()
                    };
                    return Ok(catalogue.with_indexes(from, &listing));
                }
                Err(why) => failure = failure.cause(format!("{place}: {why}")),
            }
        }
        Err(failure.hint("name a published directory with --from or CAIRN_IMAGES"))
    }

    /// Prefers the index of a package's images, which serves every platform. It is computed here, and only
    /// from trusted images, so all that `listing` can do is to hide it.
    fn with_indexes(mut self, from: &Publishers<'_>, listing: &Index) -> Catalogue {
        let mut listed = BTreeMap::<Name, Images>::new();
        for entry in listing.tagged().filter(|entry| entry.tag == "latest") {
            listed.entry(entry.name).or_default().insert(entry.platform, entry.image);
        }
        for (name, images) in listed.into_iter().filter(|(_, images)| images.len() > 1) {
            let documents = Documents::of(from, &self.image_name(&name));
            if let Some((current, _)) = self.images.get_mut(&name)
                && images.get(&from.platform) == Some(current)
                && self.gate.as_ref().is_none_or(|gate| gate.verdict_on_index(&name, &images).is_trusted())
                && let Some(index) = documents.index_of(&name, &images)
                && documents.images_in(index).is_some()
            {
                *current = index;
            }
        }
        self
    }

    /// What a package tree records, under the name that it signs.
    fn of_tree(workspace: &Workspace) -> Option<Catalogue> {
        let (gate, root) = (workspace.gate().ok()?, workspace.root().ok()?);
        let address = gate
            .judge()
            .map_or("localhost".to_owned(), |judge| pins::address(&judge.trust.policy.repository));
        let package_names = read_text(root, PACKAGE_NAMES).ok().flatten().unwrap_or_default();
        Some(Catalogue { package_names: package_names.into(), ..Catalogue::of(&address, gate) })
    }

    fn of(address: &str, gate: Gate) -> Catalogue {
        let images = gate
            .subjects()
            .iter()
            .filter_map(|one| Some((one.name.clone(), (one.image?, layout::tag(&one.version)))));
        let root = gate.judge().ok().map(|judge| judge.trust.known.digest);
        Catalogue {
            address: address.to_owned(),
            root,
            images: images.collect(),
            gate: Some(gate),
            package_names: OnceCell::new(),
        }
    }

    /// The publisher's table of other distributions' package names, which is not signed. Empty if it has none.
    pub(crate) fn package_names(&self, from: &Publishers<'_>) -> &str {
        let read = |place: &String| String::from_utf8(document(from.store, place, PACKAGE_NAMES).ok()?).ok();
        self.package_names
            .get_or_init(|| from.places(&self.address).iter().find_map(read).unwrap_or_default())
    }

    /// The names that the images in a published directory go by: its URL, and the name that it was published for.
    fn addresses(from: &Publishers<'_>, place: &str) -> Vec<String> {
        let state =
            document(from.store, place, "published.json").ok().and_then(|bytes| Value::parse(&bytes).ok());
        let stated = state
            .as_ref()
            .and_then(|state| state.get("repository")?.as_str())
            .filter(|name| !name.is_empty());
        image_addresses(place, stated.unwrap_or("localhost"))
    }

    /// Whether the publisher has, or had, this package.
    pub fn has(&self, name: &Name) -> bool {
        self.images.contains_key(name)
            || self.gate.as_ref().is_some_and(|gate| gate.verdict(name).status().is_rejected())
    }

    /// The full name of a package's image. Docker Hub allows only one level below an account.
    pub fn image_name(&self, name: &Name) -> String {
        format!(
            "{}/{}",
            self.address,
            if self.address.starts_with("docker.io/") { name.flat() } else { name.to_string() }
        )
    }

    /// The image and tag to pin.
    pub fn current(&self, name: &Name, unvouched: bool) -> Result<&(Digest, String)> {
        let hint = "--unvouched accepts missing signatures";
        match &self.gate {
            Some(gate) => {
                gate.permit(name, Accept::Unvouched)?;
                if !unvouched {
                    gate.permit(name, Accept::Trusted).map_err(|why| why.hint(hint))?;
                }
            }
            None if unvouched => {}
            None => {
                return Err(Failure::new(Kind::Untrusted, format!("{name} is not trusted"))
                    .cause(format!("{} has no signers", self.address))
                    .hint(hint));
            }
        }
        self.images
            .get(name)
            .ok_or_else(|| Failure::failed(format!("{} has no image of {name}", self.address)))
    }

    /// Why people have acted against an image, if they have.
    pub fn rejection(&self, from: &Publishers<'_>, name: &Name, image: Digest) -> Option<String> {
        let pin = verdicts::pin(from, self.gate.as_ref()?, name, &self.image_name(name), image);
        let verdict = pin.verdict();
        if !verdict.status().is_rejected() {
            return None;
        }
        let (status, summary) = (verdict.status().name(), verdict.summary());
        // The reason for a withdrawal usually begins with that word.
        let label = if summary.starts_with(status) { String::new() } else { format!("{status}: ") };
        Some(format!("{name} is {label}{summary}"))
    }

    /// Records what a build needs to accept the current image of a package.
    pub fn record(&self, settings: &mut Settings, name: &Name) -> Result<()> {
        settings.set_publisher(&self.address, self.root)?;
        if self.root.is_some() && self.current(name, false).is_err() {
            settings.allow_unvouched(name.as_str(), self.current(name, true)?.0)?;
        }
        Ok(())
    }
}

/// The publishers for a Dockerfile with these settings. There is at least one: first the publisher for new pins, then
/// the other recorded ones that the file uses.
pub fn search(
    workspace: &Workspace,
    from: &Publishers<'_>,
    site: &SiteOptions,
    settings: &Settings,
    is_used: &dyn Fn(&str) -> bool,
) -> Result<Vec<Catalogue>> {
    let (recorded, fingerprint) = (&settings.publishers, site.fingerprint()?);
    let tree = || {
        // A fingerprint is that of a publisher, so the tree must not answer instead.
        let tree = if fingerprint.is_none() { Catalogue::of_tree(workspace) } else { None };
        tree.ok_or_else(|| {
            Failure::usage("no image publisher is configured").hint("add --from ADDRESS --root FINGERPRINT")
        })
    };
    let open = |address: &str, given: Option<Digest>| match given.or(recorded.get(address).copied().flatten())
    {
        None if from.places(address).is_empty() => tree(),
        None => {
            Catalogue::open(from, address, None, Catalogue::of_tree(workspace).and_then(|tree| tree.root))
        }
        root => Catalogue::open(from, address, root, None),
    };
    let choices = match from.mirrors.first() {
        Some(place) if !site.from.is_empty() || recorded.is_empty() => Catalogue::addresses(from, place),
        // Unless the user has named it, a mirror only serves the publishers that are recorded.
        _ => recorded.keys().cloned().collect(),
    };
    let best = choices.iter().min_by_key(|address| !is_used(address) || *address == "localhost");
    let mut all = vec![best.map_or_else(tree, |address| open(address, fingerprint))?];
    for address in recorded.keys() {
        if *address != all[0].address && address != "localhost" && is_used(address) {
            all.push(open(address, None)?);
        }
    }
    Ok(all)
}

/// The images that `index.json` tags as `latest`, each with its other tag.
fn latest(listing: &Index, platform: Platform) -> BTreeMap<Name, (Digest, String)> {
    let ours = listing.tagged().filter(|entry| entry.platform == platform);
    let (latest, versions): (Vec<_>, Vec<_>) = ours.partition(|entry| entry.tag == "latest");
    let versions: BTreeMap<Digest, String> =
        versions.into_iter().map(|entry| (entry.image, entry.tag)).collect();
    let tag = |image| layout::tag(versions.get(&image).map_or("latest", String::as_str));
    latest.into_iter().map(|entry| (entry.name, (entry.image, tag(entry.image)))).collect()
}

fn listing(from: &Publishers<'_>, place: &str) -> std::result::Result<Index, String> {
    Ok(Index::parse(&document(from.store, place, "index.json")?).unwrap_or_default())
}

/// What the names of images can begin with, if `place` serves a directory that was published for `stated`.
fn image_addresses(place: &str, stated: &str) -> Vec<String> {
    let (own, stated) = (pins::address(place), pins::address(stated));
    // A directory is served at the top of its host, even if its images are below a path.
    let is_top_of_stated = stated.starts_with(&format!("{own}/"));
    if is_url(place) && !is_top_of_stated { vec![own, stated] } else { vec![stated] }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::offline;
    use cairn_client::publishers::Download;
    use cairn_core::store::Store;

    #[test]
    fn an_unsigned_list_is_only_used_if_nothing_says_that_the_publisher_signs() {
        let (fingerprint, signed) = (Some(Digest::of(b"root")), "index.json evidence.sha256");
        for (mirrors, root, hint, expected) in [
            (&["index.json"][..], None, None, "unsigned"),
            (&["other", "index.json"], None, None, "unsigned"),
            (&["index.json"], None, fingerprint, "unsigned"),
            (&["index.json"], fingerprint, None, "cannot get the signatures"),
            (&[signed], None, None, "its root is not known"),
            (&[signed, "index.json"], None, None, "its root is not known"),
            (&[signed], None, fingerprint, "cannot get the signatures"),
            (&["other"], None, None, "cannot list the images"),
        ] {
            let dir = tempfile::tempdir().expect("a directory");
            let mirror = |files: &&str| {
                let place = dir.path().join(files);
                std::fs::create_dir(&place).expect("a directory");
                files.split(' ').for_each(|file| std::fs::write(place.join(file), "{}").expect("a file"));
                place.display().to_string()
            };
            let store = Store::open(&dir.path().join("store")).expect("a store");
            let from = Publishers {
                mirrors: mirrors.iter().map(mirror).collect(),
                download: Download::Required,
                ..offline(&store)
            };
            let found = match Catalogue::open(&from, "localhost", root, hint) {
                Ok(catalogue) => catalogue.root.map_or("unsigned", |_| "signed").to_owned(),
                Err(failure) => failure.line(),
            };
            assert!(found.contains(expected), "{mirrors:?}, {root:?}, {hint:?}: {found}");
        }
    }

    #[test]
    fn pins_get_a_name_that_docker_can_pull() {
        for (place, addresses) in [
            ("/srv/site", &["a.example/team"][..]),
            ("https://a.example", &["a.example/team"]),
            ("https://mirror.example", &["mirror.example", "a.example/team"]),
        ] {
            assert_eq!(image_addresses(place, "a.example/team"), addresses);
        }
    }
}

//! The current image of each package that a publisher offers.

use std::collections::BTreeMap;

use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::tree::Name;
use cairn_fetch::image::{document, evidence};
use cairn_trust::gate::{Accept, Gate};
use cairn_trust::pins;
use cairn_trust::publisher::Publisher;

use crate::publishers::Publishers;
use crate::settings::Settings;

pub struct Catalogue {
    /// What the names of its images begin with.
    pub address: String,
    /// The fingerprint of its root; `None` if it has no signers.
    pub root: Option<Digest>,
    /// Each package's image and tag.
    pub images: BTreeMap<Name, (Digest, String)>,
    gate: Option<Gate>,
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
            let catalogue = Catalogue::of(address, gate);
            return Ok(Catalogue { root: root.or(catalogue.root), ..catalogue });
        }
        let mut failure = Failure::failed(format!("cannot list the images of {address}"));
        for place in from.places(address) {
            let index = document(from.store, &place, "index.json");
            let has_signers = match index {
                Ok(_) => document(from.store, &place, "evidence.sha256").is_ok(),
                Err(_) => evidence::download(from.store, &place, None, from.report).is_ok(),
            };
            match index {
                _ if has_signers && hint.is_some() => return Catalogue::open(from, address, hint, None),
                _ if has_signers => return Err(Publisher::new(&from.state, address).unknown()),
                Ok(index) => {
                    return Ok(Catalogue {
                        address: address.to_owned(),
                        root: None,
                        images: latest(&index),
                        gate: None,
                    });
                }
                Err(why) => failure = failure.cause(format!("{place}: {why}")),
            }
        }
        Err(failure.hint("name a published directory with --from or CAIRN_IMAGES"))
    }

    /// What a package tree records, under the name that it signs.
    pub fn of_tree(gate: Gate) -> Catalogue {
        let address = gate
            .judge()
            .map_or("localhost".to_owned(), |judge| pins::address(&judge.trust.policy.repository));
        Catalogue::of(&address, gate)
    }

    fn of(address: &str, gate: Gate) -> Catalogue {
        let images = gate
            .subjects()
            .iter()
            .filter_map(|one| Some((one.name.clone(), (one.image?, layout::tag(&one.version)))));
        Catalogue {
            address: address.to_owned(),
            root: gate.judge().ok().map(|judge| judge.trust.known.digest),
            images: images.collect(),
            gate: Some(gate),
        }
    }

    /// The names that the images in a published directory go by: its URL, and the name that it was published for.
    fn addresses(from: &Publishers<'_>, place: &str) -> Vec<String> {
        let state =
            document(from.store, place, "published.json").ok().and_then(|bytes| Value::parse(&bytes).ok());
        let stated = state
            .as_ref()
            .and_then(|state| state.get("repository")?.as_str())
            .filter(|name| !name.is_empty());
        let stated = pins::address(stated.unwrap_or("localhost"));
        let own = place.contains("://").then(|| pins::address(place));
        own.filter(|own| !stated.starts_with(&format!("{own}/"))).into_iter().chain([stated]).collect()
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
    pub fn rejection(&self, name: &Name, image: Digest) -> Option<String> {
        let verdict = self.gate.as_ref()?.verdict_on(name, image);
        verdict
            .status()
            .is_rejected()
            .then(|| format!("{name} is {}: {}", verdict.status().name(), verdict.summary()))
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

/// Finds the publishers for a Dockerfile.
pub struct Search<'a> {
    pub from: &'a Publishers<'a>,
    pub settings: &'a Settings,
    /// The fingerprint for the first publisher.
    pub root: Option<Digest>,
    /// The user has named the first mirror as the publisher to move to.
    pub is_explicit: bool,
    /// The package tree on this machine, if there is one.
    pub at_hand: &'a dyn Fn() -> Option<Catalogue>,
}

impl Search<'_> {
    /// At least one: first the publisher for new pins, then the other recorded ones that the file uses.
    pub fn all(&self, is_used: &dyn Fn(&str) -> bool) -> Result<Vec<Catalogue>> {
        let recorded = &self.settings.publishers;
        let mut choices: Vec<String> =
            match self.from.mirrors.first().filter(|_| self.is_explicit || recorded.is_empty()) {
                Some(place) => Catalogue::addresses(self.from, place),
                None => recorded.keys().cloned().collect(),
            };
        choices.sort_by_key(|address| !is_used(address) || address == "localhost");
        let first = match choices.first() {
            Some(address) => self.open(address, self.root)?,
            None => self.tree()?,
        };
        let others = recorded
            .keys()
            .filter(|address| **address != first.address && *address != "localhost" && is_used(address));
        let others: Vec<_> = others.map(|address| self.open(address, None)).collect();
        std::iter::once(Ok(first)).chain(others).collect()
    }

    fn open(&self, address: &str, given: Option<Digest>) -> Result<Catalogue> {
        let root = given.or(self.settings.publishers.get(address).copied().flatten());
        if root.is_none() && self.from.places(address).is_empty() {
            return self.tree();
        }
        let hint = root.is_none().then(|| (self.at_hand)()?.root).flatten();
        Catalogue::open(self.from, address, root, hint)
    }

    fn tree(&self) -> Result<Catalogue> {
        let missing = || {
            Failure::usage("there is no publisher to take images from")
                .hint("add --from ADDRESS --root FINGERPRINT")
        };
        (self.at_hand)().filter(|_| self.root.is_none()).ok_or_else(missing)
    }
}

/// The images that `index.json` tags as `latest`, each with its other tag.
fn latest(index: &[u8]) -> BTreeMap<Name, (Digest, String)> {
    fn tagged(entry: &Value) -> Option<(Name, &str, Digest)> {
        let (name, tag) =
            entry.get("annotations")?.get("org.opencontainers.image.ref.name")?.as_str()?.split_once(':')?;
        Some((name.parse().ok()?, tag, entry.get("digest")?.as_str()?.parse().ok()?))
    }
    let index = Value::parse(index).unwrap_or(Value::Null);
    let entries = index.get("manifests").and_then(Value::as_array).unwrap_or_default();
    let (latest, versions): (Vec<_>, Vec<_>) =
        entries.iter().filter_map(tagged).partition(|(_, tag, _)| *tag == "latest");
    let versions: BTreeMap<Digest, &str> = versions.into_iter().map(|(_, tag, image)| (image, tag)).collect();
    latest
        .into_iter()
        .map(|(name, tag, image)| (name, (image, layout::tag(versions.get(&image).unwrap_or(&tag)))))
        .collect()
}

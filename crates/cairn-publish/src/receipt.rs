//! Where this machine has published or pushed a tree, so that `cairn status` can tell when it is time again.
//!
//! ```text
//! EVIDENCE AMD64 ARM64    a hash of the verdicts that went out, and each platform's images, joined by commas
//! PLACE
//! ```

use cairn_core::atomic::write_whole;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::platform::Platform;
use cairn_core::store::Store;
use cairn_core::text::quote;
use cairn_core::tree::Name;
use cairn_trust::gate::Gate;
use itertools::Itertools;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

/// For each route. A further place takes over the last receipt.
const MAX_PLACES: usize = 32;

/// The command that sent images out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Route {
    Publish,
    Push,
    PushFlat,
}

pub struct Receipt {
    pub route: Route,
    /// An absolute directory, or a registry.
    pub place: String,
    evidence: String,
    /// By platform.
    images: [String; 2],
    file: PathBuf,
}

impl Receipt {
    /// Of a place that this machine has never sent anything to.
    pub fn blank(route: Route, place: String) -> Receipt {
        Receipt { route, place, evidence: String::new(), images: Default::default(), file: PathBuf::new() }
    }

    /// One for each place.
    pub fn all(store: &Store, root: &Path) -> Vec<Receipt> {
        let read = |route| {
            let files = (0..MAX_PLACES).map(move |number| path(store, root, route, number));
            files.filter_map(move |file| Receipt::read(route, file))
        };
        [Route::Publish, Route::Push, Route::PushFlat].into_iter().flat_map(read).collect()
    }

    fn read(route: Route, file: PathBuf) -> Option<Receipt> {
        let text = std::fs::read_to_string(&file).ok()?;
        let (hashes, place) = text.split_once('\n')?;
        let [evidence, amd64, arm64] =
            [0, 1, 2].map(|at| hashes.split(' ').nth(at).unwrap_or_default().to_owned());
        Some(Receipt { route, place: place.to_owned(), evidence, images: [amd64, arm64], file })
    }

    /// Unless `is_complete`, the place still lacks a trusted image of the gate's platform.
    pub fn write(
        route: Route,
        store: &Store,
        root: &Path,
        gate: &Gate,
        place: &str,
        is_complete: bool,
    ) -> Result<()> {
        let mut known = Receipt::all(store, root);
        // A directory that is gone has been given up for this one.
        for old in known.iter().filter(|old| old.route == Route::Publish && !Path::new(&old.place).exists()) {
            std::fs::remove_file(&old.file).map_err(doing("write to the store"))?;
        }
        known.retain(|old| old.route == route && old.place == place);
        let free = (0..MAX_PLACES - 1).find(|number| !path(store, root, route, *number).exists());
        let (file, mut sent) = match known.pop() {
            Some(earlier) => (earlier.file, earlier.images),
            None => (path(store, root, route, free.unwrap_or(MAX_PLACES - 1)), Default::default()),
        };
        sent[gate.platform() as usize] = if is_complete { images(gate) } else { String::new() };
        write_whole(&file, format!("{} {}\n{place}", evidence(gate), sent.join(" ")).as_bytes())
    }

    /// The platforms for which another run would tell clients something. Any run carries all the verdicts.
    pub fn outdated(&self, gate: &Gate) -> Vec<Platform> {
        let has_news = |gate: &&Gate| {
            let sent = &self.images[gate.platform() as usize];
            trusted(gate).iter().any(|(_, image)| !sent.contains(&image.hex()))
        };
        let platforms: Vec<Platform> = gate.platforms().filter(has_news).map(Gate::platform).collect();
        if platforms.is_empty() && !self.has_verdicts_of(gate) { vec![gate.platform()] } else { platforms }
    }

    /// Whether the last run carried the verdicts as they are now.
    pub fn has_verdicts_of(&self, gate: &Gate) -> bool {
        self.evidence == evidence(gate)
    }

    /// What follows `cairn` to run it again.
    pub fn arguments(&self) -> String {
        let command = match self.route {
            Route::Publish => "publish",
            Route::Push => "push",
            Route::PushFlat => "push --flat",
        };
        format!("{command} {}", quote(&self.place))
    }
}

pub(crate) fn path(store: &Store, root: &Path, route: Route, number: usize) -> PathBuf {
    let ending = match route {
        Route::Publish => "",
        Route::Push => ".push",
        Route::PushFlat => ".flat",
    };
    let number = if number == 0 { String::new() } else { format!(".{number}") };
    store.home().join("published").join(Digest::of(root.as_os_str().as_bytes()).hex() + ending + &number)
}

/// The images that a run for the gate's platform sends.
pub fn trusted(gate: &Gate) -> Vec<(&Name, &Digest)> {
    gate.recorded().iter().filter(|(name, _)| gate.verdict(name).is_trusted()).collect()
}

fn images(gate: &Gate) -> String {
    trusted(gate).iter().map(|(_, image)| image.hex()).join(",")
}

/// A hash of the root, the snapshot in force, and the verdict and votes of each image in that.
fn evidence(gate: &Gate) -> String {
    let Ok(judge) = gate.judge() else { return String::new() };
    let snapshot = judge.snapshot().ok();
    // Stored receipts hash the objections in this very form.
    let named = judge.named.iter().map(|one| format!("{one:?}").replacen("Objection", "ObjectionRef", 1));
    let named = Vec::from_iter(named).join(", ");
    let mut text = format!("{} {:?} [{named}]\n", judge.trust.known.digest, snapshot.map(|one| one.number));
    for entry in snapshot.iter().flat_map(|snapshot| &snapshot.entries) {
        let Ok(platform) = entry.platform.parse() else { continue };
        let verdict = gate.on(platform).verdict_on(&entry.name, entry.image);
        let votes: Vec<_> =
            verdict.tally.votes.iter().map(|vote| (&vote.person, vote.said.timestamp)).collect();
        text += &format!("{} {votes:?}\n", verdict.status().keeps_votes());
    }
    Digest::of(text.as_bytes()).hex()
}

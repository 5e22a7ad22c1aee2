//! Where this machine last published or pushed a tree, so that `cairn status` can tell when it is time again.
//!
//! ```text
//! EVIDENCE AMD64 ARM64    a hash of the verdicts that went out, and each platform's images, joined by commas
//! PLACE
//! ```

use cairn_core::atomic::write_whole;
use cairn_core::digest::Digest;
use cairn_core::failure::Result;
use cairn_core::platform::Platform;
use cairn_core::store::Store;
use cairn_core::text::quote;
use cairn_core::tree::Name;
use cairn_trust::gate::Gate;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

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
}

impl Receipt {
    /// The last one for each route.
    pub fn all(store: &Store, root: &Path) -> Vec<Receipt> {
        let routes = [Route::Publish, Route::Push, Route::PushFlat];
        routes.into_iter().filter_map(|route| Receipt::read(store, root, route)).collect()
    }

    fn read(store: &Store, root: &Path, route: Route) -> Option<Receipt> {
        let text = std::fs::read_to_string(path(store, root, route)).ok()?;
        let (hashes, place) = text.split_once('\n')?;
        let [evidence, amd64, arm64] =
            [0, 1, 2].map(|at| hashes.split(' ').nth(at).unwrap_or_default().to_owned());
        Some(Receipt { route, place: place.to_owned(), evidence, images: [amd64, arm64] })
    }

    /// After `publish`. Unless `is_complete`, the directory still lacks a trusted image of the gate's platform.
    pub fn write(store: &Store, root: &Path, gate: &Gate, directory: &Path, is_complete: bool) -> Result<()> {
        let directory = directory.canonicalize().unwrap_or_else(|_| directory.to_owned());
        Receipt::write_for(Route::Publish, store, root, gate, &directory.display().to_string(), is_complete)
    }

    /// The same for any route.
    pub fn write_for(
        route: Route,
        store: &Store,
        root: &Path,
        gate: &Gate,
        place: &str,
        is_complete: bool,
    ) -> Result<()> {
        let earlier = Receipt::read(store, root, route).filter(|earlier| earlier.place == place);
        let mut sent = earlier.map(|earlier| earlier.images).unwrap_or_default();
        sent[gate.platform() as usize] = if is_complete { images(gate) } else { String::new() };
        write_whole(
            &path(store, root, route),
            format!("{} {}\n{place}", evidence(gate), sent.join(" ")).as_bytes(),
        )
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

pub(crate) fn path(store: &Store, root: &Path, route: Route) -> PathBuf {
    let ending = match route {
        Route::Publish => "",
        Route::Push => ".push",
        Route::PushFlat => ".flat",
    };
    store.home().join("published").join(Digest::of(root.as_os_str().as_bytes()).hex() + ending)
}

/// The images that a run for the gate's platform sends.
pub fn trusted(gate: &Gate) -> Vec<(&Name, &Digest)> {
    gate.recorded().iter().filter(|(name, _)| gate.verdict(name).is_trusted()).collect()
}

fn images(gate: &Gate) -> String {
    trusted(gate).iter().map(|(_, image)| image.hex()).collect::<Vec<_>>().join(",")
}

/// A hash of the root, the snapshot in force, and the verdict and votes of each image in that.
fn evidence(gate: &Gate) -> String {
    let Ok(judge) = gate.judge() else { return String::new() };
    let snapshot = judge.snapshot().ok();
    // Stored receipts hash the objections in this very form.
    let named: Vec<_> = judge.named.iter().map(|objection| objection.written()).collect();
    let mut text = format!("{} {:?} {:?}\n", judge.trust.known.digest, snapshot.map(|one| one.number), named);
    for entry in snapshot.iter().flat_map(|snapshot| &snapshot.entries) {
        let (Ok(name), Ok(platform)) = (entry.name.parse(), entry.platform.parse()) else { continue };
        let verdict = gate.on(platform).verdict_on(&name, entry.image);
        let votes: Vec<_> =
            verdict.tally.votes.iter().map(|vote| (&vote.person, vote.said.timestamp)).collect();
        text += &format!("{} {votes:?}\n", verdict.status().keeps_votes());
    }
    Digest::of(text.as_bytes()).hex()
}

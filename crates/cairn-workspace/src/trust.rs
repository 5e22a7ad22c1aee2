//! What a verdict needs from this machine: the project's signatures, a client for publishers, a memory and a clock.

mod from_layout;
mod receive;
pub mod review;
mod verifier;

pub use cairn_trust::client::{SiteOptions, now};

pub use verifier::Verifier;

use crate::Workspace;
use cairn_client::publishers::{Download, Publishers};
use cairn_client::verdicts;
use cairn_core::tree::application::is_tree;
use cairn_core::{Digest, Failure, Name, Result, Tree};
use cairn_sign::policy::Proposal;
use cairn_trust::subject::{self, Side};
use cairn_trust::{Evidence, Gate, StateFile, Trust, destination, expiry, trust_state, upgrade};

impl Workspace {
    /// Judges by the project's own signatures, as they are on the disk now.
    pub fn gate(&self) -> Result<Gate> {
        self.gate_with(Download::IfPossible)
    }

    /// `download` is for the signatures of pinned images.
    pub fn gate_with(&self, download: Download) -> Result<Gate> {
        let own = (&**self.tree()?, self.digests()?);
        // A snapshot and a published directory cover both platforms. One that records nothing has no packages.
        let other = self.on(self.platform().other());
        let empty = Tree { platform: other.platform(), ..Tree::default() };
        let is_unused = other.digests()?.images().next().is_none();
        let mut sides = [own, (if is_unused { &empty } else { other.tree()? }, other.digests()?)];
        sides.sort_by_key(|(tree, _)| tree.platform);
        let (from, settings) = (self.publishers(download)?, self.settings()?);
        let [amd64, arm64] = sides.map(|(tree, digests)| {
            verdicts::judge(&from, settings, tree.packages.values()).map(|pins| Side { tree, digests, pins })
        });
        let opened = subject::open(self.root()?, [amd64?, arm64?], &self.state()?, now()?)?;
        // The current publishers have just been asked, and any trouble with them has been reported.
        let download = Download::IfMissing.unless(download == Download::Never);
        let quietly = Publishers { download, report: &|_: &str| {}, ..from };
        Ok(opened.follow_pins(&quietly).into_platform(self.platform()))
    }

    /// The gate for publishing over earlier evidence. It fails unless the tree carries on from that evidence, and it
    /// knows the bad news there. If the tree would lock users out, it may carry only what cannot wait.
    pub fn catch_up(&self, mut gate: Gate, published: &Evidence) -> Result<Gate> {
        destination::check(published, &gate)?;
        if destination::restore_definitions(published, &gate)? {
            self.ui.note("Files in signatures/definitions/ were restored from the destination; commit them.");
            gate = self.gate()?;
        }
        if gate.judge().map_or(Ok(false), |judge| judge.learn(published))? {
            self.ui.warn(
                "the destination has disputes or withdrawals that this tree lacks; they stay published",
            );
            gate = self.gate()?;
        }
        let Some(held) = destination::only_urgent_news(published, &gate) else { return Ok(gate) };
        self.ui.note("Some images are not trusted yet, so the destination gets only new signatures.");
        Ok(held)
    }

    /// Holds the project to the fingerprint from `--root`, for this command and all later ones.
    pub fn require_root(&self, site: &SiteOptions) -> Result<()> {
        site.fingerprint()?
            .map_or(Ok(()), |fingerprint| self.state()?.require_root(self.root()?, fingerprint))
    }

    /// Whether the user chose the project, by naming it or by being in it. Otherwise it is the installed tree, if any.
    fn is_chosen(&self) -> bool {
        let is_inside = || std::env::current_dir().is_ok_and(|here| here.ancestors().any(is_tree));
        self.options.named_tree().is_some() || self.application.is_some() || is_inside()
    }

    /// Fails if the project is merely the tree that cairn was installed with, whose `trust/` nobody means to change.
    pub fn require_chosen(&self) -> Result<()> {
        if self.is_chosen() {
            return Ok(());
        }
        Err(Failure::usage("not in a cairn tree or an application, so there is no trust/ to change")
            .hint("cd into your team's clone, or add --tree DIR"))
    }

    /// Whether anybody has begun to set up signers for the project.
    pub fn has_team(&self) -> bool {
        self.root().is_ok_and(|root| root.join("trust").exists())
    }

    /// The client for publishers, which asks the mirrors in `$CAIRN_IMAGES` first.
    pub fn publishers(&self, download: Download) -> Result<Publishers<'_>> {
        Ok(Publishers {
            store: self.store()?,
            state: self.state_file()?.file.with_file_name(""),
            mirrors: SiteOptions::default().places(&[]),
            download,
            now: now()?,
            platform: self.platform(),
            report: &*self.ui,
        })
    }

    /// The trusted files, for commands that read no package.
    pub fn trust(&self) -> Result<Trust> {
        self.state()?.load_trust(self.root()?, now()?)
    }

    /// The files below `trust/`, whether or not a root in force lists them.
    pub fn proposal(&self) -> Result<Proposal> {
        let signed_roots = self.state_file()?.file.with_file_name("signed-roots");
        Proposal::read(self.root()?, self.state()?.read()?.root, signed_roots, now()?)
    }

    /// What this machine remembers of the project.
    pub fn state(&self) -> Result<StateFile> {
        let root = self.root()?;
        Ok(self.state_file()?.of(root, self.application.is_some()))
    }

    /// Where this machine remembers what it has accepted.
    fn state_file(&self) -> Result<StateFile> {
        let in_store = self.store()?.home().join("trust.json");
        // Without a home that can be written to, the store is the only place there is.
        let Some(directory) = self.options.home.is_none().then(trust_state::default_directory).flatten()
        else {
            return Ok(StateFile::at(in_store));
        };
        let state = StateFile::at(directory.join("trust.json"));
        upgrade::move_state(&in_store, &state).map(|()| state)
    }

    /// The tree, if there is one that has this package and records this image for it.
    pub fn tree_recording(&self, name: &Name, image: Digest) -> Option<&Tree> {
        if self.digests().ok()?.get(name)?.image != image {
            return None;
        }
        let tree = self.tree().ok()?;
        if tree.packages.contains_key(name) { Some(tree) } else { None }
    }

    /// Warns of all that is due for renewal and has not expired yet.
    pub fn warn_of_expiry(&self, gate: &Gate) {
        self.warn_of(&expiry::all(gate));
    }

    pub fn warn_of(&self, deadlines: &[expiry::Deadline]) {
        for deadline in deadlines.iter().filter(|deadline| deadline.is_due && deadline.days_left >= 0) {
            self.ui.warn(&format!("{deadline}; cairn status tells the team how to renew it"));
        }
    }
}

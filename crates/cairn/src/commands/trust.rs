//! `cairn sign`, `verify`, `policy`, `key` and `pull`, and what they all begin with.

mod ask;
mod authority;
mod from_layout;
mod key;
mod policy;
mod pull;
mod receive;
mod setup;
mod sign;
pub mod summary;
mod verify;

pub use from_layout::finished;
pub use key::run as key;
pub use policy::run as policy;
pub use pull::run as pull;
pub use sign::{run as sign, withdraw};
pub use verify::run as verify;

use crate::application;
use crate::args::Global;
use crate::args::Site;
use crate::client::{now, state_file, state_of};
use crate::error::{Result, doing};
use crate::output::Output;
use crate::project::{self, Project};
use crate::session;
use cairn_app::publishers::Download;
use cairn_app::verdicts;
use cairn_core::digests::Digests;
use cairn_core::platform::Platform;
use cairn_core::store::Store;
use cairn_core::tree::{Name, Tree};
use cairn_sign::policy::Proposal;
use cairn_sign::signer::local_person;
use cairn_trust::expiry;
use cairn_trust::folder::Trust;
use cairn_trust::gate::{Gate, Side};
use cairn_trust::trust_state::StateFile;

/// The tree, its recorded images, and what this client remembers.
pub struct Context {
    pub project: Project,
    pub store: Store,
    pub tree: Tree,
    pub digests: Digests,
    pub state: StateFile,
    global: Global,
}

impl Context {
    pub fn open(global: &Global) -> Result<Context> {
        let project = Project::find(global)?;
        let store = project::store(global)?;
        let tree = session::tree(&project, &store)?;
        let digests = Digests::load(&project.digests()).map_err(doing("read digests/"))?;
        Ok(Context {
            state: state_of(global, &store, &project),
            global: global.clone(),
            project,
            store,
            tree,
            digests,
        })
    }

    pub fn gate(&self) -> Result<Gate> {
        self.gate_with(Download::IfPossible)
    }

    /// `download` is for the signatures of pinned images.
    fn gate_with(&self, download: Download) -> Result<Gate> {
        let (output, settings) = (Output::new(&self.global), application::settings(&self.project)?);
        let publishers =
            application::publishers(&self.global, &self.store, &Site::default(), download, &output)?;
        let other = self.other_platform()?;
        let mut trees = [(&self.tree, &self.digests), (&other.0, &other.1)];
        trees.sort_by_key(|(tree, _)| tree.platform);
        let [amd64, arm64] = trees.map(|(tree, digests)| {
            verdicts::judge(&publishers, &settings, tree.packages.values()).map(|pins| Side {
                tree,
                digests,
                pins,
            })
        });
        Ok(Gate::open(&self.project.root, [amd64?, arm64?], &self.state, now()?)?
            .into_platform(self.tree.platform))
    }

    /// A snapshot and a published directory cover both platforms. One that records nothing has no packages.
    fn other_platform(&self) -> Result<(Tree, Digests)> {
        let platform = if self.tree.platform == Platform::Amd64 { Platform::Arm64 } else { Platform::Amd64 };
        let project = Project { platform, ..self.project.clone() };
        let digests =
            Digests::load(&project.digests()).map_err(doing(format!("read {}/", platform.digests())))?;
        let is_unused = digests.images().next().is_none();
        Ok((
            if is_unused {
                Tree { platform, ..Tree::default() }
            } else {
                session::tree(&project, &self.store)?
            },
            digests,
        ))
    }

    pub fn names(&self, texts: &[String]) -> Result<Vec<Name>> {
        texts.iter().map(|text| session::find(&self.tree, text)).collect()
    }
}

/// The trusted files, for commands that read no package.
fn load(global: &Global, project: &Project) -> Result<Trust> {
    state_of(global, &project::store(global)?, project).load_trust(&project.root, now()?)
}

/// The files below `trust/`, whether or not a root in force lists them.
pub fn proposal(global: &Global, project: &Project) -> Result<Proposal> {
    Proposal::read(&project.root, state_of(global, &project::store(global)?, project).read()?.root, now()?)
}

/// `--as`, or the person whose key is on this machine.
pub fn reader(gate: &Gate, given: Option<&str>) -> Result<Option<String>> {
    let Ok(judge) = gate.judge() else { return Ok(None) };
    match given {
        Some(id) => sign::person(&judge.trust, id).map(|person| Some(person.id.clone())),
        None => Ok(local_person(&judge.trust, judge.now).map(|person| person.id.clone())),
    }
}

/// Warns of all that is due for renewal and has not expired yet.
pub fn warn_of_expiry(gate: &Gate, output: Output) {
    for deadline in expiry::all(gate).iter().filter(|deadline| deadline.is_due && deadline.days_left >= 0) {
        output.warn(&format!("{deadline}; cairn status tells the team how to renew it"));
    }
}

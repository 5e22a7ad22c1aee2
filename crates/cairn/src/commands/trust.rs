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

use crate::args::Global;
use crate::error::{Failure, Result, doing};
use crate::output::Output;
use crate::project::{self, Project};
use crate::session;
use cairn_core::digests::Digests;
use cairn_core::store::Store;
use cairn_core::tree::{Name, Tree};
use cairn_sign::policy::Proposal;
use cairn_sign::signer::local_person;
use cairn_trust::expiry;
use cairn_trust::folder::Trust;
use cairn_trust::gate::Gate;
use cairn_trust::trust_state::StateFile;
use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt;
use std::path::PathBuf;
use std::time::{SystemTime, UNIX_EPOCH};

/// The tree, its recorded images, and what this client remembers.
pub struct Context {
    pub project: Project,
    pub store: Store,
    pub tree: Tree,
    pub digests: Digests,
    pub state: StateFile,
}

impl Context {
    pub fn open(global: &Global) -> Result<Context> {
        let project = Project::find(global)?;
        let store = project::store(global)?;
        let tree = session::tree(&project, &store)?;
        let digests = Digests::load(&project.digests()).map_err(doing("read digests/"))?;
        Ok(Context { state: state_file(global, &store), project, store, tree, digests })
    }

    pub fn gate(&self) -> Result<Gate> {
        Gate::open(&self.project.root, &self.tree, &self.digests, &self.state, now()?)
    }

    pub fn names(&self, texts: &[String]) -> Result<Vec<Name>> {
        texts.iter().map(|text| session::find(&self.tree, text)).collect()
    }
}

/// Where this client remembers what it has accepted.
fn state_file(global: &Global, store: &Store) -> StateFile {
    let inside = store.home().join("trust.json");
    if global.home.is_some() {
        return StateFile { file: inside, former: None };
    }
    let given = std::env::var_os("XDG_STATE_HOME").map(PathBuf::from).filter(|p| p.is_absolute());
    let state = given.or_else(|| std::env::home_dir().map(|home| home.join(".local/state")));
    let folder = state.map(|state| state.join("cairn"));
    // Without a home that can be written to, the store is the only place there is.
    let made = |folder: &PathBuf| DirBuilder::new().recursive(true).mode(0o700).create(folder).is_ok();
    match folder.filter(made) {
        Some(folder) => StateFile { file: folder.join("trust.json"), former: Some(inside) },
        None => StateFile { file: inside, former: None },
    }
}

/// Seconds since 1970. A clock before that stops everything that depends on it.
fn now() -> Result<i64> {
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    let seconds = since.ok().and_then(|d| i64::try_from(d.as_secs()).ok());
    seconds.ok_or_else(|| Failure::failed("this machine's clock is before 1970"))
}

/// The trusted files, for commands that read no package.
fn load(global: &Global, project: &Project) -> Result<Trust> {
    state_file(global, &project::store(global)?).load_trust(&project.root, now()?)
}

/// The files below `trust/`, whether or not a root in force lists them.
pub fn proposal(global: &Global, project: &Project) -> Result<Proposal> {
    Proposal::read(&project.root, state_file(global, &project::store(global)?).read()?.root, now()?)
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

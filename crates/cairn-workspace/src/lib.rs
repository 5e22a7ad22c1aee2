//! What a command works on: a package tree or an application, on one platform, with the store, the fetcher and
//! the client for publishers.
//!
//! Every command opens one [`Workspace`]. Its parts are opened when they are first used, and then kept, so a command
//! that needs no tree works outside one.
//!
//! | module | what it adds to a workspace |
//! |---|---|
//! | [`selection`] | whether the command is about an application |
//! | [`names`] | the packages that arguments name |
//! | [`sources`] | the fetcher |
//! | `build` | an engine |
//! | `supply` | the [`Supplier`] of all that must be fetched for it |
//! | [`space`] | the disk and memory that a build needs |
//! | `context` | what does not belong in an application's context |
//! | `pins` | cairn.toml, pinned images and lock files |
//! | `trust` | the gate, the client for publishers, and what this machine remembers |

#![forbid(unsafe_code)]

mod application;
mod build;
#[cfg(feature = "whole")]
mod context;
pub mod estimate;
pub mod names;
#[cfg(feature = "whole")]
mod pins;
mod project;
pub mod selection;
#[cfg(not(feature = "whole"))]
pub mod small;
pub mod sources;
pub mod space;
mod supply;
#[cfg(feature = "whole")]
pub mod trust;

pub use application::{Application, Overrides};
pub use build::{BuildOptions, missing_cross_inputs};
pub use supply::Supplier;

use cairn_build::Progress;
use cairn_build::secrets::Secrets;
use cairn_core::digests::Digests;
use cairn_core::hint::Scope;
use cairn_core::tree::StatCache;
use cairn_core::{Failure, Platform, Report, Result, Store, Tree, doing};
use cairn_fetch::fetch::Fetcher;
use estimate::Estimator;
use selection::Operands;
use std::cell::OnceCell;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;
use std::time::SystemTime;

/// Shows the user what happens.
pub trait Ui: Report + Send + Sync {
    /// The receiver of one engine's events.
    fn progress(&self, estimator: Estimator) -> Arc<dyn Progress>;
}

/// Where a workspace is, and how it is read.
#[derive(Clone, Debug, Default)]
pub struct OpenOptions {
    /// `--tree`.
    pub tree: Option<PathBuf>,
    /// `$CAIRN_TREE`.
    pub default_tree: Option<PathBuf>,
    /// `--home` or `$CAIRN_HOME`.
    pub home: Option<PathBuf>,
    pub platform: Platform,
    /// Every test is a package of the tree, too.
    pub with_tests: bool,
    /// This is the second build of `reproduce`, which is given all that it needs and reads no cairn.toml.
    pub is_second_build: bool,
}

impl OpenOptions {
    fn named_tree(&self) -> Option<&Path> {
        self.tree.as_deref().or(self.default_tree.as_deref())
    }
}

/// One project on one platform.
pub struct Workspace {
    options: OpenOptions,
    application: Option<Application>,
    ui: Arc<dyn Ui>,
    /// Shared with the views for the other platform and for the package tree.
    store: Rc<Lazy<Arc<Store>>>,
    parts: ProjectParts,
}

#[derive(Default)]
struct ProjectParts {
    root: Lazy<PathBuf>,
    tree: Lazy<Arc<Tree>>,
    digests: Lazy<Digests>,
    secrets: Lazy<Secrets>,
    fetcher: Lazy<Arc<Fetcher>>,
    #[cfg(feature = "whole")]
    settings: Lazy<cairn_client::settings::Settings>,
}

type Lazy<T> = OnceCell<Result<T>>;

fn once<T>(part: &Lazy<T>, open: impl FnOnce() -> Result<T>) -> Result<&T> {
    part.get_or_init(open).as_ref().map_err(Failure::clone)
}

impl Workspace {
    /// `operands` is `None` for a command that is never about an application.
    pub fn open(options: OpenOptions, operands: Option<Operands>, ui: Arc<dyn Ui>) -> Result<Workspace> {
        let tree = Workspace {
            options,
            application: None,
            ui,
            store: Rc::default(),
            parts: ProjectParts::default(),
        };
        let Some(operands) = operands else { return Ok(tree) };
        Ok(match selection::select(&tree, operands)? {
            Some(application) => tree.view(tree.platform(), Some(application)),
            None => tree,
        })
    }

    /// The same project for another platform.
    pub fn on(&self, platform: Platform) -> Workspace {
        self.view(platform, self.application.clone())
    }

    /// The package tree on this machine, even if the command is about an application.
    pub fn package_tree(&self, platform: Platform) -> Workspace {
        self.view(platform, None)
    }

    fn view(&self, platform: Platform, application: Option<Application>) -> Workspace {
        let options = OpenOptions { platform, ..self.options.clone() };
        Workspace {
            options,
            application,
            ui: self.ui.clone(),
            store: self.store.clone(),
            parts: ProjectParts::default(),
        }
    }

    pub fn platform(&self) -> Platform {
        self.options.platform
    }

    /// Where remarks for the user go.
    pub fn ui(&self) -> &dyn Ui {
        &*self.ui
    }

    /// `None` for a package tree.
    pub fn application(&self) -> Option<&Application> {
        self.application.as_ref()
    }

    /// What a suggested command must repeat to open this workspace again.
    pub fn scope(&self) -> Scope {
        let application = match &self.application {
            // The second build runs in a copy that the user never sees.
            Some(application) if !self.options.is_second_build => Some(application.arguments()),
            _ => None,
        };
        Scope { platform: self.platform(), application }
    }

    /// The directory with `packages/`, or that of the application.
    pub fn root(&self) -> Result<&Path> {
        match &self.application {
            Some(application) => Ok(&application.dir),
            None => Ok(once(&self.parts.root, || project::find_tree(self.options.named_tree()))?),
        }
    }

    /// The store, which is made if it is not there yet.
    pub fn store(&self) -> Result<&Arc<Store>> {
        once(&self.store, || project::open_store(self.options.home.as_deref()).map(Arc::new))
    }

    /// The packages. An application is a tree of one.
    pub fn tree(&self) -> Result<&Arc<Tree>> {
        once(&self.parts.tree, || self.read_tree().map(Arc::new))
    }

    /// The images that were recorded when the command first asked.
    pub fn digests(&self) -> Result<&Digests> {
        let directory = self.platform().digests();
        once(&self.parts.digests, || {
            Digests::load(&self.root()?.join(directory)).map_err(doing(format!("read {directory}/")))
        })
    }

    /// Read only once, because a secret can come from a pipe.
    fn secrets(&self) -> Result<&Secrets> {
        once(&self.parts.secrets, || {
            Secrets::read(self.application().map_or(&[], |chosen| &chosen.overrides.secrets))
        })
    }

    /// The store remembers the hashes of unchanged files. That only saves time, so this works without one.
    fn read_tree(&self) -> Result<Tree> {
        let root = self.root()?;
        let memory = self.store().ok().map(|store| store.home().join("stat"));
        let cache =
            memory.as_ref().map_or_else(StatCache::none, |file| StatCache::read(file, SystemTime::now()));
        let mut tree = match &self.application {
            Some(application) => self.read_application(application, &cache)?,
            None => Tree::load_for(root, self.platform(), &cache)?,
        };
        self.bind_publishers(&mut tree)?;
        if let Some(file) = memory {
            // A full or read-only disk is reported by whatever needs the space.
            let _ = cache.write(&file);
        }
        Ok(if self.options.with_tests { tree.with_tests() } else { tree })
    }
}

//! The application that a command is about.

use cairn_core::Name;
use cairn_core::hint::ApplicationArguments;
use cairn_core::text::quote;
use std::path::PathBuf;

/// The build arguments that Docker gives to every RUN line, declared or not.
const PROXIES: [&str; 4] = ["http_proxy", "https_proxy", "all_proxy", "no_proxy"];

/// A directory with a Dockerfile.
#[derive(Debug, Clone)]
pub struct Application {
    /// Absolute, without links.
    pub dir: PathBuf,
    pub name: Name,
    pub(crate) overrides: Overrides,
    /// `--build-context`.
    pub(crate) contexts: Vec<String>,
    /// The ways in which the command line spelled its directory.
    pub(crate) spellings: Vec<String>,
}

/// What the command line says instead of cairn.toml.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Overrides {
    pub file: Option<PathBuf>,
    pub target: Option<String>,
    /// `NAME=VALUE`, or a `NAME` whose value is in the environment.
    pub build_args: Vec<String>,
    /// Where each secret is, as in `id=NAME,src=FILE`.
    pub secrets: Vec<String>,
    pub allow_network: bool,
}

impl Overrides {
    /// The build arguments that have a value.
    pub(crate) fn args(&self) -> impl Iterator<Item = (String, String)> {
        self.build_args.iter().filter_map(|given| match given.split_once('=') {
            Some((name, value)) => Some((name.to_owned(), value.to_owned())),
            None => Some((given.clone(), std::env::var(given).ok()?)),
        })
    }

    pub(crate) fn proxies(&self) -> Vec<(String, String)> {
        self.args().filter(|(name, _)| PROXIES.contains(&name.to_lowercase().as_str())).collect()
    }
}

impl Application {
    /// Whether the command line builds something other than cairn.toml describes.
    pub(crate) fn is_variant(&self) -> bool {
        let Overrides { file, target, build_args, .. } = &self.overrides;
        let has_args = build_args.len() > self.overrides.proxies().len();
        file.is_some() || target.is_some() || has_args || !self.contexts.is_empty()
    }

    /// What selects it again on a command line.
    pub(crate) fn arguments(&self) -> ApplicationArguments {
        let is_here = std::env::current_dir().is_ok_and(|here| here == self.dir);
        let directory = if is_here { ".".to_owned() } else { quote(&self.dir.to_string_lossy()) };
        let Overrides { file, target, build_args, secrets, allow_network } = &self.overrides;
        let mut options = String::new();
        options.extend(file.iter().map(|file| format!("-f {} ", quote(&file.to_string_lossy()))));
        options.extend(target.iter().map(|stage| format!("--target {} ", quote(stage))));
        // Hints end up in the logs of CI jobs, and people pass tokens as build arguments.
        options.extend(build_args.iter().map(|arg| match arg.split_once('=') {
            Some((name, _)) => format!("--build-arg {}=VALUE ", quote(name)),
            None => format!("--build-arg {} ", quote(arg)),
        }));
        options.extend(secrets.iter().map(|secret| format!("--secret {} ", quote(secret))));
        if *allow_network {
            options += "--allow-network ";
        }
        ApplicationArguments { name: self.name.clone(), directory, options }
    }
}

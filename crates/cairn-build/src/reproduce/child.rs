//! A second cairn, started as somebody else would start it.
//!
//! The other user, locale, time zone, umask, home and working directory are the process's; the
//! other clock, processors and so on are what it shows its RUN lines (`--elsewhere`).

use super::second_site::SecondSite;
use crate::Engine;
use crate::diff::Known;
use crate::drivers::{EMBEDDED, Foreign};
use crate::reproduce::{Same, Witness, conditions};
use crate::secrets::Secrets;
use cairn_core::digest::Digest;
use cairn_core::tree::Name;
use cairn_core::tree::application::DATE_ARGUMENT;
use std::collections::BTreeMap;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// `i` and `I` are different letters there, and it is tomorrow.
const ENVIRONMENT: [(&str, &str); 4] =
    [("LC_ALL", "tr_TR.UTF-8"), ("LANG", "tr_TR.UTF-8"), ("TZ", "Pacific/Kiritimati"), ("LINES", "7")];

/// One process that builds.
pub struct Child<'a> {
    site: &'a SecondSite,
    /// For a person.
    name: String,
    store: PathBuf,
    /// `None` is cairn itself.
    engine: Option<Foreign>,
    same: Vec<Same>,
    known: Known,
    options: Vec<String>,
    secrets: Secrets,
}

impl<'a> Child<'a> {
    /// cairn's own engine, under other conditions.
    pub fn cairn(engine: &Engine, same: &[Same], quiet: bool, site: &'a SecondSite) -> Self {
        let ours = &engine.options.circumstances;
        let theirs = conditions::other(ours, same);
        let mut child = Child::new(None, engine, quiet, site, 1);
        child.same = same.to_vec();
        child.known = Known { user: site.user, ..conditions::known(ours, &theirs) };
        child
    }

    /// Another engine, which shows its commands what it likes.
    pub fn foreign(
        foreign: Foreign,
        engine: &Engine,
        quiet: bool,
        site: &'a SecondSite,
        number: usize,
    ) -> Self {
        Child::new(Some(foreign), engine, quiet, site, number)
    }

    fn new(
        foreign: Option<Foreign>,
        engine: &Engine,
        quiet: bool,
        site: &'a SecondSite,
        number: usize,
    ) -> Self {
        let mut options = vec![
            format!("--jobs={}", engine.options.jobs),
            format!("--cpus={}", engine.options.circumstances.cpus),
            format!("--engine={}", foreign.map_or(EMBEDDED, Foreign::name)),
            format!("--platform={}", engine.tree.platform),
            "--offline".to_owned(),
            "--uncompared".to_owned(),
        ];
        for package in engine.tree.packages.values().filter(|package| package.application.is_some()) {
            options.push(format!("--file={}", site.dockerfile().display()));
            options.push(format!("--target={}", package.recipe.stages.len() - 1));
            options.push(format!("--build-arg={DATE_ARGUMENT}={}", package.date()));
            let args =
                package.args.iter().chain(engine.options.proxies.iter().map(|(name, value)| (name, value)));
            options.extend(args.map(|(name, value)| format!("--build-arg={name}={value}")));
            options.extend(
                package.recipe.contexts.iter().map(|(name, image)| format!("--build-context={name}={image}")),
            );
            options.extend(engine.options.network.then(|| "--allow-network".to_owned()));
        }
        if quiet {
            options.push("--quiet".to_owned());
        }
        let name = match (foreign, site.user) {
            (Some(engine), _) => {
                format!("by {}", engine.version().unwrap_or_else(|| engine.name().to_owned()))
            }
            (None, Some(user)) => format!("elsewhere as user {user}"),
            (None, None) => "elsewhere".to_owned(),
        };
        let (store, known) = (site.store(number), Known::default());
        Child {
            site,
            name,
            store,
            engine: foreign,
            same: Vec::new(),
            known,
            options,
            secrets: engine.options.secrets.clone(),
        }
    }

    fn command(&self, names: &[Name]) -> std::io::Result<Command> {
        let mut command = Command::new("/bin/sh");
        command.args(["-c", "umask 077; exec \"$0\" \"$@\""]).arg(self.site.tool()?);
        command.arg("--home").arg(&self.store).arg("--tree").arg(self.site.tree());
        command.arg("build").args(&self.options);
        if self.engine.is_none() {
            command.arg("--elsewhere");
            command.args(self.same.iter().map(|same| format!("--same={same:?}").to_lowercase()));
            // Nothing of ours, but what finds programs and shows progress.
            command.env_clear();
            let kept = ["PATH", "TERM", "NO_COLOR"];
            command.envs(kept.iter().filter_map(|name| Some((name, std::env::var_os(name)?))));
            command.env("HOME", &self.store);
        }
        command.envs(ENVIRONMENT).args(names.iter().map(Name::as_str));
        command.current_dir(&self.store).stdin(Stdio::null()).stdout(Stdio::piped());
        if let Some(user) = self.owner() {
            command.uid(user.0).gid(user.1);
        }
        Ok(command)
    }
}

impl Witness for Child<'_> {
    fn name(&self) -> String {
        self.name.clone()
    }

    fn home(&self) -> &Path {
        &self.store
    }

    fn owner(&self) -> Option<(u32, u32)> {
        // An engine's daemon or storage belongs to whoever we are.
        self.site.user.filter(|_| self.engine.is_none()).map(|user| (user, user))
    }

    fn known(&self) -> Known {
        self.known.clone()
    }

    fn build(&mut self, names: &[Name]) -> Result<BTreeMap<Name, Digest>, String> {
        let mut command = self.command(names).map_err(|error| error.to_string())?;
        let secrets = self.secrets.for_child().map_err(|error| error.to_string())?;
        command.args(secrets.iter().map(|(option, _)| option));
        let child = command.stderr(Stdio::inherit()).spawn().map_err(|error| error.to_string())?;
        let output = child.wait_with_output().map_err(|error| error.to_string())?;
        if !output.status.success() {
            return Err(format!("it ended with {}", output.status));
        }
        let line = |line: &str| -> Option<(Name, Digest)> {
            let (digest, name) = line.split_once(' ')?;
            Some((name.parse().ok()?, digest.parse().ok()?))
        };
        let text = String::from_utf8_lossy(&output.stdout);
        text.lines().map(line).collect::<Option<_>>().ok_or_else(|| format!("it said {text:?}"))
    }
}

//! A second cairn, started as somebody else would start it.
//!
//! The other user, locale, time zone, umask, home and working directory are the process's; the
//! other clock, processors and so on are what it shows its RUN lines (`--elsewhere`).

use super::second_site::SecondSite;
use super::witnesses::Witnesses;
use crate::Engine;
use crate::diff::Known;
use crate::drivers::{EMBEDDED, Foreign};
use crate::reproduce::{Witness, conditions};
use crate::secrets::Secrets;
use cairn_core::digest::Digest;
use cairn_core::text::lossy;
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
    known: Known,
    options: Vec<String>,
    secrets: Secrets,
}

impl<'a> Child<'a> {
    /// cairn's own engine under other conditions, or a `foreign` one, which shows its commands what it likes.
    pub fn new(
        foreign: Option<Foreign>,
        engine: &Engine,
        Witnesses { quiet, same, .. }: &Witnesses,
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
        if *quiet {
            options.push("--quiet".to_owned());
        }
        let mut known = Known::default();
        if foreign.is_none() {
            options.push("--elsewhere".to_owned());
            options.extend(same.iter().map(|same| format!("--same={same:?}").to_lowercase()));
            let ours = &engine.options.circumstances;
            known = Known { user: site.user, ..conditions::known(ours, &conditions::other(ours, same)) };
        }
        let name = match (foreign, site.user) {
            (Some(engine), _) => {
                format!("by {}", engine.version().unwrap_or_else(|| engine.name().to_owned()))
            }
            (None, Some(user)) => format!("elsewhere as user {user}"),
            (None, None) => "elsewhere".to_owned(),
        };
        Child {
            site,
            name,
            store: site.store(number),
            engine: foreign,
            known,
            options,
            secrets: engine.options.secrets.clone(),
        }
    }

    fn run(&self, names: &[Name]) -> std::io::Result<std::process::Output> {
        let mut command = Command::new("/bin/sh");
        command.args(["-c", "umask 077; exec \"$0\" \"$@\""]).arg(self.site.tool()?);
        command.arg("--home").arg(&self.store).arg("--tree").arg(self.site.tree());
        command.arg("build").args(&self.options);
        if self.engine.is_none() {
            // Nothing of ours, but what finds programs and shows progress.
            command.env_clear();
            let kept = ["PATH", "TERM", "NO_COLOR"];
            command.envs(kept.iter().filter_map(|name| Some((name, std::env::var_os(name)?))));
            command.env("HOME", &self.store);
        }
        command.envs(ENVIRONMENT).args(names.iter().map(Name::as_str));
        command.current_dir(&self.store).stdin(Stdio::null());
        if let Some(user) = self.owner() {
            command.uid(user.0).gid(user.1);
        }
        let secrets = self.secrets.for_child()?;
        command.args(secrets.iter().map(|(option, _)| option)).stderr(Stdio::inherit()).output()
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
        let output = self.run(names).map_err(|error| error.to_string())?;
        if !output.status.success() {
            return Err(format!("it ended with {}", output.status));
        }
        let line = |line: &str| -> Option<(Name, Digest)> {
            let (digest, name) = line.split_once(' ')?;
            Some((name.parse().ok()?, digest.parse().ok()?))
        };
        let text = lossy(&output.stdout);
        text.lines().map(line).collect::<Option<_>>().ok_or_else(|| format!("it said {text:?}"))
    }
}

//! The command line in the terms of `cairn-workspace`.

use super::{
    Cli, Command, ConditionName, Dockerfile, EngineArgs, EngineName, ExtendedCommand, PolicyCommand,
};
use cairn_build::drivers::Foreign;
use cairn_build::reproduce::Same;
use cairn_workspace::selection::{Detection, Operands};
use cairn_workspace::{BuildOptions, OpenOptions, Overrides};
use std::path::PathBuf;
use std::slice::from_ref;

impl Cli {
    /// The environment is not read through clap, whose usage lines would then show options that nobody typed.
    pub fn open_options(&self) -> OpenOptions {
        let variable = |name| std::env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
        OpenOptions {
            tree: self.global.tree.clone(),
            default_tree: variable("CAIRN_TREE"),
            home: self.global.home.clone().or_else(|| variable("CAIRN_HOME")),
            platform: self.global.platform,
            with_tests: matches!(
                self.command,
                Command::Test(_) | Command::Shell(_) | Command::Log(_) | Command::Gc(_)
            ),
            is_second_build: matches!(&self.command, Command::Build(args) if args.uncompared),
        }
    }
}

impl Command {
    /// What may select an application. `None` if the command is never about one.
    pub fn operands(&self) -> Option<Operands> {
        Some(match self {
            Command::Build(args) => {
                Operands { contexts: args.build_context.clone(), ..args.dockerfile.with(&args.names) }
            }
            Command::Reproduce(args) => Operands {
                contexts: args.build_context.clone(),
                ..args.dockerfile.with(&args.packages.names)
            },
            Command::Fetch(args) if args.all.is_none() && args.set_mirror.is_none() => {
                args.dockerfile.with(&args.packages.names)
            }
            Command::Diff(args) => args.dockerfile.with(&[args.first.clone(), args.second.clone()]),
            Command::Export(args) => args.dockerfile.with(from_ref(&args.name)),
            Command::Shell(args) => args.dockerfile.with(from_ref(&args.stage)),
            Command::Show(args) if args.sbom => words(from_ref(&args.name)),
            Command::Seeds(args) => args.dockerfile.with(&args.names),
            Command::Log(args) => {
                Operands { detection: Detection::AnyDirectory, ..words(from_ref(&args.name)) }
            }
            Command::Extended(command) => return command.operands(),
            _ => return None,
        })
    }
}

impl ExtendedCommand {
    /// The `--root` of a command that is always about the clone.
    #[cfg(feature = "whole")]
    pub fn clone_root(&self) -> Option<String> {
        let clone = match self {
            Self::Status(args) => &args.clone,
            Self::Review(args) => &args.clone,
            Self::Sign(args) => &args.signer.clone,
            Self::Withdraw(args) => &args.signer.clone,
            Self::Publish(args) => &args.clone,
            Self::Push(args) => &args.clone,
            Self::Policy(PolicyCommand::Show(clone)) => clone,
            _ => return None,
        };
        clone.root.clone()
    }

    fn operands(&self) -> Option<Operands> {
        let if_recorded = |given: &[String]| Operands { detection: Detection::Recorded, ..words(given) };
        Some(match self {
            Self::Lint(args) => args.dockerfile.with(&args.packages.names),
            Self::Status(args) => words(&args.names),
            Self::Verify(args) if args.site.from.is_empty() && args.site.root.is_none() => {
                words(&args.images)
            }
            Self::Verify(args) if args.site.from.is_empty() => if_recorded(&args.images),
            Self::Review(args) => words(args.name.as_slice()),
            Self::Sign(args) => words(&args.packages.names),
            Self::Withdraw(args) => words(&args.images),
            Self::Publish(args) => if_recorded(&args.packages.names),
            Self::Push(args) => if_recorded(&args.packages.names),
            Self::Policy(PolicyCommand::Export { .. }) => if_recorded(&[]),
            Self::Key(_) | Self::Policy(_) => words(&[]),
            _ => return None,
        })
    }
}

fn words(given: &[String]) -> Operands {
    Operands { words: given.to_vec(), ..Operands::default() }
}

impl Dockerfile {
    fn with(&self, given: &[String]) -> Operands {
        let Dockerfile { file, target, build_arg, secret, allow_network } = self.clone();
        Operands {
            overrides: Overrides { file, target, build_args: build_arg, secrets: secret, allow_network },
            ..words(given)
        }
    }
}

impl EngineArgs {
    pub fn options(&self) -> BuildOptions {
        let EngineArgs { engine, jobs, cpus, no_cache, discard_steps, offline, twins } = *self;
        let engine = match engine {
            EngineName::Embedded => None,
            EngineName::Docker => Some(Foreign::Docker),
            EngineName::Podman => Some(Foreign::Podman),
            EngineName::Buildah => Some(Foreign::Buildah),
        };
        let jobs = jobs.map(usize::from);
        BuildOptions { engine, jobs, cpus, no_cache, discard_steps, offline, twins, update: false }
    }
}

#[cfg(feature = "whole")]
impl super::SiteArgs {
    pub fn options(&self) -> cairn_workspace::trust::SiteOptions {
        cairn_workspace::trust::SiteOptions { from: self.from.clone(), root: self.root.clone() }
    }
}

impl From<ConditionName> for Same {
    fn from(name: ConditionName) -> Same {
        match name {
            ConditionName::User => Same::User,
            ConditionName::Clock => Same::Clock,
            ConditionName::Directories => Same::Directories,
            ConditionName::Cpus => Same::Cpus,
            ConditionName::Hostname => Same::Hostname,
            ConditionName::Addresses => Same::Addresses,
            ConditionName::Kernel => Same::Kernel,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_about_a_publisher_or_the_whole_tree_ignores_a_dockerfile_nearby() {
        for (line, detection) in [
            ("verify", Some(Detection::Usual)),
            ("verify --from a.example", None),
            ("pull go", None),
            ("fetch", Some(Detection::Usual)),
            ("fetch --all sources", None),
            ("publish site", Some(Detection::Recorded)),
            ("policy export out", Some(Detection::Recorded)),
            ("policy setup ada", Some(Detection::Usual)),
        ] {
            let cli: Cli = clap::Parser::try_parse_from(format!("cairn {line}").split(' ')).expect(line);
            assert_eq!(cli.command.operands().map(|operands| operands.detection), detection, "{line}");
        }
    }
}

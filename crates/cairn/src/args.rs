//! The command line, stated once: help, completions and man pages are derived from it.

mod application;
mod options;
mod people;
mod tree;
mod workspace;

pub use application::*;
pub use options::*;
pub use people::*;
pub use tree::*;

use cairn_core::platform::Platform;
use clap::error::{ContextKind, ContextValue};
use clap::{Args, ColorChoice, CommandFactory, FromArgMatches, Parser, Subcommand, ValueEnum};
use std::path::PathBuf;

/// Build reproducible container images from a 167-byte seed, and check who has signed them
#[derive(Parser)]
#[command(name = "cairn", version = env!("CAIRN_VERSION"), max_term_width = 100)]
#[command(after_help = "`cairn help COMMAND` explains a command; `cairn help` has examples.")]
#[command(after_long_help = "\
Exit status: 0 success, 1 failure, 2 wrong usage, 3 a digest differs, 4 not trusted.

Examples:
  cairn build bootstrap/stage0          build one package and check its digest
  cairn build bootstrap/stage1:musl     only as far as one of its stages
  cairn export python -o python.tar     a file for docker load, podman load, skopeo
  cairn log core/gcc                    what its last build printed")]
pub struct Cli {
    #[command(flatten)]
    pub global: Global,
    #[command(subcommand)]
    pub command: Command,
}

/// How `cairn help` arranges the commands.
const GROUPS: [(&str, &str); 5] = [
    ("Images", "build pull export publish push test list show log shell"),
    ("Applications", "pin compose"),
    ("Trust", "status seeds verify reproduce diff review sign withdraw key policy"),
    ("Packages", "new update lint graph why fetch"),
    ("This machine", "doctor gc fsck completions man help"),
];

impl Cli {
    /// Reads the command line.
    pub fn read() -> Result<Cli, clap::Error> {
        Cli::from_arg_matches(&Cli::grouped().try_get_matches().map_err(explain_unknown_command)?)
    }

    /// The command line with its commands in groups: clap knows only one list.
    pub fn grouped() -> clap::Command {
        let command = Cli::command();
        let mut text = String::new();
        for (heading, names) in GROUPS {
            text += &format!("{heading}:\n");
            for name in names.split(' ') {
                let about = command.find_subcommand(name).and_then(|found| found.get_about());
                // clap adds `help` only later.
                let about = about.map_or("Explain a command".to_owned(), ToString::to_string);
                text += &format!("  {name:<12} {about}\n");
            }
            text.push('\n');
        }
        let template =
            format!("{{about}}\n\n{{usage-heading}} {{usage}}\n\n{text}Options:\n{{options}}{{after-help}}");
        command.help_template(template)
    }
}

/// Commands that people know from other tools, and what to type instead.
const FOREIGN: [(&str, &str); 10] = [
    ("ls search find images packages", "to list or search the packages: cairn list [WORD]"),
    ("info inspect describe", "to describe a package: cairn show NAME"),
    ("run exec start", "cairn runs no containers; cairn show NAME says how to run an image"),
    ("sbom scan", "to print an image's SBOM, which scanners read: cairn show --sbom NAME"),
    ("save load", "to get an image into Docker: cairn export NAME -o - | docker load"),
    ("install add download", "to get an image: cairn build NAME, or cairn pull NAME --from ADDRESS"),
    ("rm rmi prune clean", "to free space in the store: cairn gc"),
    ("vote propose snapshot", "cairn sign --vote, --propose or --snapshot signs that"),
    ("login", "cairn push uses skopeo's login: skopeo login HOST"),
    ("version", "to print the version: cairn --version"),
];

fn explain_unknown_command(mut error: clap::Error) -> clap::Error {
    let given = error.get(ContextKind::InvalidSubcommand).map(ToString::to_string).unwrap_or_default();
    if let Some((_, tip)) = FOREIGN.iter().find(|(names, _)| names.split(' ').any(|name| name == given)) {
        error.remove(ContextKind::SuggestedSubcommand);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![(*tip).into()]));
    }
    error
}

/// Options that every command takes.
// A comment on one value of any option, or one of two paragraphs, makes clap give each option three lines of help.
#[derive(Args)]
#[command(next_help_heading = "General options")]
pub struct Global {
    /// The package tree [default: $CAIRN_TREE, or the one you are in]
    #[arg(long, global = true, value_name = "DIR")]
    pub tree: Option<PathBuf>,
    /// The store of everything built [default: $CAIRN_HOME, or ~/.cache/cairn]
    #[arg(long, global = true, value_name = "DIR")]
    pub home: Option<PathBuf>,
    /// Use images for linux/amd64 or linux/arm64
    #[arg(long, global = true, default_value_t = Platform::NATIVE)]
    pub platform: Platform,
    /// Print JSON, one value per line (docs/reference/json.md)
    #[arg(long, global = true)]
    pub json: bool,
    /// Print no progress or notes, only results, warnings and errors
    #[arg(short, long, global = true)]
    pub quiet: bool,
    /// Use colours
    #[arg(long, global = true, default_value = "auto", value_name = "WHEN")]
    pub color: ColorChoice,
}

#[derive(Subcommand)]
pub enum Command {
    /// Build packages (default: all) or an application, and check their digests
    Build(Build),
    /// Build packages again under different conditions and compare
    Reproduce(Reproduce),
    /// Show how two images differ, and the likely cause
    Diff(Diff),
    /// Run package tests (builds what is missing)
    Test(Test),
    /// Download the sources of packages (default: all), or choose a mirror for them
    Fetch(Fetch),
    /// Write an image to a file for docker, podman and skopeo
    Export(Export),
    /// List packages, or search them
    List(List),
    /// Describe a package and how to run it, or print its image's SBOM
    Show(Show),
    /// Print packages in build order with what they need
    Graph(Graph),
    /// Show the shortest chain of dependencies between two packages
    Why(Why),
    /// Show what the last build of a package printed, or its times
    Log(Log),
    /// Open a shell where a package's RUN lines run
    Shell(Shell),
    /// List what went into an image that is not source
    #[command(after_help = "Example:
  cairn seeds python")]
    Seeds(Seeds),
    /// Delete what no package needs any more from the store
    Gc(Gc),
    /// Check the store for damaged files
    Fsck(Fsck),
    /// Check this machine, and say how to fix what is missing
    #[command(after_help = "Example:
  cairn doctor")]
    Doctor,
    #[command(hide = true)]
    Worker(Worker),
    #[command(flatten)]
    Extended(ExtendedCommand),
}

/// What a build does without. The program may have to compile it first: src/lazy_compile.rs.
#[derive(Subcommand)]
pub enum ExtendedCommand {
    /// Show what is due, from whom, and what expires when
    #[command(after_help = "Examples:
  cairn status --as ada
  cairn status openssl      # what a change to it would rebuild")]
    Status(Status),
    /// Check whether enough people have signed images (default: all)
    #[command(after_help = "Examples:
  cairn verify python
  cairn verify images.example.org/pallet/python@sha256:DIGEST --root sha256:FINGERPRINT")]
    Verify(Verify),
    /// Show what a reviewer must read before signing
    #[command(after_help = "Examples:
  cairn review --as bob     # everything since your last review
  cairn review zlib")]
    Review(Review),
    /// Sign votes for what this machine built, or proposals, reviews and snapshots
    #[command(after_help = "Examples:
  cairn sign --as ada       # one set of all new votes
  cairn sign --as bob --review --vote --snapshot")]
    Sign(Sign),
    /// Tell users not to use an image any more
    #[command(after_help = "Example:
  cairn withdraw python@sha256:DIGEST --as ada --reason 'CVE-2030-1234'")]
    Withdraw(Withdraw),
    /// List, add, renew, retire or revoke keys
    #[command(subcommand)]
    #[command(after_help = "Example:
  cairn key list")]
    Key(KeyCommand),
    /// Set up a team; show, change or export its policy
    #[command(subcommand)]
    #[command(after_help = "Example:
  cairn policy show")]
    Policy(PolicyCommand),
    /// Download images that others built, if enough people have signed them
    #[command(after_help = "Examples:
  cairn pull python --from https://images.example.org
  cairn pull images.example.org/pallet/python --root sha256:FINGERPRINT -o - | docker load")]
    Pull(Pull),
    /// Write images to a directory for a web server: a site with a catalogue
    #[command(after_help = "Example:
  cairn publish /srv/cairn --repository images.example.org")]
    Publish(Publish),
    /// Copy finished images to a registry, with skopeo
    #[command(after_help = "Example:
  cairn push registry.example.org/team python")]
    Push(Push),
    /// Move a Dockerfile to a publisher's images, or update its digests
    Pin(Pin),
    /// Write the Containerfile of a minimal image from package names
    Compose(Compose),
    /// Check definitions, tests and sources
    Lint(Lint),
    /// Create a package from a source archive
    New(New),
    /// Move packages to upstream's fixes and new versions
    Update(Update),
    /// Print shell completions
    #[command(after_help = "Example:
  cairn completions bash >~/.local/share/bash-completion/completions/cairn")]
    Completions {
        /// The shell
        shell: ShellName,
    },
    /// Write the manual pages to a directory
    #[command(after_help = "Example:
  cairn man ~/.local/share/man/man1")]
    Man {
        /// The directory
        dir: PathBuf,
    },
}

/// The shells that completions are written for.
#[derive(Clone, Copy, ValueEnum)]
pub enum ShellName {
    Bash,
    Elvish,
    Fish,
    Powershell,
    Zsh,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_general_options_take_a_line_each() {
        let mut command = Cli::command();
        command.build();
        for command in
            command.get_subcommands().filter(|command| !command.is_hide_set() && command.get_name() != "help")
        {
            let help = Cli::grouped()
                .try_get_matches_from(["cairn", command.get_name(), "--help"])
                .expect_err("help")
                .to_string();
            let (_, general) = help.split_once("General options:\n").expect("a heading");
            assert_eq!(general.lines().take_while(|line| !line.is_empty()).count(), 6, "{help}");
        }
    }

    #[test]
    fn a_command_of_another_tool_gets_ours() {
        for (word, ours) in
            [("sbom", "cairn show --sbom NAME"), ("run", "cairn show NAME"), ("save", "cairn export")]
        {
            let error = Cli::grouped().try_get_matches_from(["cairn", word, "python"]).expect_err("unknown");
            assert!(explain_unknown_command(error).to_string().contains(ours), "{word}");
        }
    }

    #[test]
    fn every_command_is_in_the_help_once() {
        let mut command = Cli::command();
        command.build();
        let shown = command.get_subcommands().filter(|command| !command.is_hide_set());
        let mut known: Vec<&str> = shown.map(|command| command.get_name()).collect();
        let mut listed: Vec<&str> = GROUPS.iter().flat_map(|(_, names)| names.split(' ')).collect();
        known.sort_unstable();
        listed.sort_unstable();
        assert_eq!(listed, known);
        let help = Cli::grouped().render_help().to_string();
        assert!(help.lines().count() < 64 && help.lines().all(|line| line.len() <= 100), "{help}");
    }
}

//! The options of the commands about people, keys and votes.

use super::Names;
use clap::{Args, Subcommand};
use std::path::PathBuf;

#[derive(Debug, Args)]
pub struct Verify {
    /// Images: NAME, or NAME@sha256:…
    #[arg(value_name = "NAME[@DIGEST]")]
    pub images: Vec<String>,
}

#[derive(Debug, Args)]
pub struct Review {
    /// The package: gcc, core/gcc or packages/core/gcc
    pub name: String,
    /// Compare with this git revision [default: the newest in which a different definition of
    /// the package had a recorded digest]
    #[arg(long, value_name = "REVISION")]
    pub since: Option<String>,
    /// Use only sources that are in the store already
    #[arg(long)]
    pub offline: bool,
}

#[derive(Debug, Args)]
pub struct Sign {
    #[command(flatten)]
    pub packages: Names,
    /// Who signs: a folder of trust/keys
    #[arg(long = "as", value_name = "PERSON", env = "CAIRN_PERSON")]
    pub person: Option<String>,
    /// Sign with this SSH private key
    #[arg(long, value_name = "FILE")]
    pub ssh_key: Option<PathBuf>,
    /// Also sign an in-toto link for each vote (one more signature)
    #[arg(long)]
    pub in_toto: bool,
    #[command(flatten)]
    pub what: SignWhat,
}

#[derive(Debug, Args)]
#[group(multiple = false)]
pub struct SignWhat {
    /// Sign that you read these definitions and the changes in their sources
    #[arg(long)]
    pub review: bool,
    /// Sign that you propose these definitions
    #[arg(long)]
    pub propose: bool,
    /// Sign that the objections in the tree are settled and this image is right
    #[arg(long, value_name = "DIGEST")]
    pub settle: Option<String>,
    /// Sign the whole set of images in digests/
    #[arg(long)]
    pub snapshot: bool,
}

#[derive(Debug, Subcommand)]
pub enum KeyCommand {
    /// List every key, its owner and its last day
    List,
    /// Add a person, or a key to a person
    Add(KeyAdd),
}

#[derive(Debug, Clone, Args)]
pub struct KeyAdd {
    /// The folder in trust/keys: lower-case letters, digits, `-`
    pub person: String,
    /// An OpenPGP key in gpg's keyring
    #[arg(long, value_name = "FINGERPRINT")]
    pub gpg: Option<String>,
    /// An SSH public key
    #[arg(long, value_name = "FILE.pub")]
    pub ssh: Option<PathBuf>,
    /// The person's name
    #[arg(long)]
    pub name: Option<String>,
    /// The person's organisation, in one word
    #[arg(long)]
    pub organisation: Option<String>,
    /// maintainer, reviewer, reproducer, root, or machine alone
    #[arg(long = "role", value_name = "ROLE")]
    pub roles: Vec<String>,
    /// The day from which the key no longer counts
    #[arg(long, value_name = "YYYY-MM-DD")]
    pub not_after: String,
}

#[derive(Debug, Subcommand)]
pub enum PolicyCommand {
    /// Show the policy in force, and who signed it
    Show,
    /// Take your next step towards a team's first policy, and say who is next
    Setup(Setup),
    /// Write the next root document for trust/ as it is now
    Propose(PolicyPropose),
    /// Sign the newest root document
    Sign(PolicySign),
    /// Write the policy for podman, skopeo, sqv, in-toto, gpgv and ssh-keygen
    Export {
        /// The folder to write to
        dir: PathBuf,
        /// Another registry that has the same images, as HOST/PATH. Can be given several times
        #[arg(long = "mirror", value_name = "HOST/PATH")]
        mirrors: Vec<String>,
    },
}

#[derive(Debug, Args)]
pub struct Setup {
    /// What you are called in trust/keys: lower-case letters, digits, `-`
    pub person: String,
    /// How many people the team has
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u32).range(2..=100))]
    pub people: u32,
    /// Your organisation, in one word
    #[arg(long)]
    pub organisation: Option<String>,
    /// Your OpenPGP key [default: the only secret key that gpg has]
    #[arg(long, value_name = "FINGERPRINT")]
    pub gpg: Option<String>,
    /// Your SSH public key, if you sign with that
    #[arg(long, value_name = "FILE.pub", conflicts_with = "gpg")]
    pub ssh: Option<PathBuf>,
    /// What the names of signed images begin with
    #[arg(long, value_name = "HOST/PATH", default_value = "localhost/cairn")]
    pub repository: String,
}

#[derive(Debug, Args)]
pub struct PolicyPropose {
    /// How many people with the role root must sign
    #[arg(long, value_name = "K")]
    pub threshold: u32,
    /// Days until it expires
    #[arg(long, value_name = "N", default_value_t = 365)]
    pub days: u32,
}

#[derive(Debug, Args)]
pub struct PolicySign {
    /// Who signs
    #[arg(long = "as", value_name = "PERSON", env = "CAIRN_PERSON")]
    pub person: String,
    /// Sign with this SSH private key
    #[arg(long, value_name = "FILE")]
    pub ssh_key: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub struct Publish {
    /// The folder; what has not changed in it stays as it is
    pub dir: PathBuf,
    #[command(flatten)]
    pub packages: Names,
    /// Where the folder will be reached: HOST or HOST/PATH, as in docker pull HOST/PATH/core/gcc
    #[arg(long, value_name = "HOST[/PATH]")]
    pub repository: Option<String>,
}

#[derive(Debug, Args)]
pub struct Push {
    /// HOST or HOST/PATH, as in docker pull HOST/PATH/core/gcc. Begin with http:// if it has no HTTPS
    pub registry: String,
    /// Name images GROUP-NAME instead of GROUP/NAME, as Docker Hub needs
    #[arg(long)]
    pub flat: bool,
    #[command(flatten)]
    pub packages: Names,
}

#[derive(Debug, Args)]
pub struct Pull {
    /// Packages: gcc, core/gcc or packages/core/gcc
    #[arg(value_name = "NAME", required = true)]
    pub names: Vec<String>,
    /// A folder or address that `cairn publish` filled. Can be given several times
    #[arg(long, value_name = "PLACE", env = "CAIRN_IMAGES", hide_env_values = true, required = true)]
    pub from: Vec<String>,
    /// Accept missing signatures, but never an objection, an expired snapshot or a rollback
    #[arg(long)]
    pub unvouched: bool,
}

//! The options of the commands about people, keys and votes.

use super::Names;
use clap::{Args, Subcommand};
use std::path::PathBuf;

#[derive(Args)]
pub struct Status {
    /// Show what a change to these packages would rebuild [default: those that have changed]
    #[arg(value_name = "NAME")]
    pub names: Vec<String>,
    /// Whose commands to show [default: the person whose key is here, or everybody]
    #[arg(long = "as", value_name = "PERSON", env = "CAIRN_PERSON")]
    pub person: Option<String>,
    /// A site or registry that must be up to date. Can be repeated [default: the policy's repository]
    #[arg(long, value_name = "PLACE")]
    pub from: Vec<String>,
    /// Do not contact the site, or the publishers of pinned images
    #[arg(long, conflicts_with = "from")]
    pub offline: bool,
    #[command(flatten)]
    pub clone: CloneArgs,
}

#[derive(Args)]
pub struct CloneArgs {
    /// Refuse this clone unless its root follows from the one with this fingerprint
    #[arg(long, value_name = "FINGERPRINT")]
    pub root: Option<String>,
}

/// For every command that asks a question.
#[derive(Args, Clone, Copy)]
pub struct Consent {
    /// Answer yes to every question. Without a terminal, CAIRN_YES=1 does the same
    #[arg(long)]
    pub yes: bool,
}

/// A publisher to judge by, instead of a clone.
#[derive(Args)]
pub struct SiteArgs {
    /// A directory or URL from `cairn publish`, or a registry. Can be repeated [default: $CAIRN_IMAGES]
    #[arg(long, value_name = "PLACE")]
    pub from: Vec<String>,
    /// The fingerprint of the publisher's root or, without an address, of this clone's. It is remembered
    #[arg(long, value_name = "FINGERPRINT")]
    pub root: Option<String>,
}

#[derive(Args)]
pub struct Require {
    /// Accept only what this person has reproduced, with all below it: a member's name, or a public key file
    #[arg(long = "require", value_name = "PERSON")]
    pub people: Vec<String>,
}

#[derive(Args)]
pub struct Verify {
    /// Images: NAME, NAME@sha256:…, or either with HOST/PATH/ in front
    #[arg(value_name = "NAME[@DIGEST]")]
    pub images: Vec<String>,
    /// Show every image of a large tree, not a summary
    #[arg(long)]
    pub all: bool,
    #[command(flatten)]
    pub site: SiteArgs,
    #[command(flatten)]
    pub require: Require,
    /// Use the publisher's signatures as they were last downloaded
    #[arg(long)]
    pub offline: bool,
}

#[derive(Args)]
pub struct Withdraw {
    /// Every version of a package so far, or one image
    #[arg(value_name = "NAME[@DIGEST]", required = true)]
    pub images: Vec<String>,
    /// What users are told
    #[arg(long, value_name = "TEXT", default_value = "no reason was given")]
    pub reason: String,
    /// Take a withdrawal back. As many maintainers must do this as sign a snapshot
    #[arg(long, conflicts_with = "reason")]
    pub undo: bool,
    #[command(flatten)]
    pub signer: Signer,
}

#[derive(Args)]
pub struct Signer {
    /// Who signs: a name in trust/keys
    #[arg(long = "as", value_name = "PERSON", env = "CAIRN_PERSON")]
    pub person: Option<String>,
    /// Sign with this SSH private key
    #[arg(long, value_name = "FILE")]
    pub ssh_key: Option<PathBuf>,
    #[command(flatten)]
    pub consent: Consent,
    #[command(flatten)]
    pub clone: CloneArgs,
}

#[derive(Args)]
pub struct Review {
    /// The package [default: all that you have not signed]
    pub name: Option<String>,
    /// Who reads [default: the person whose key is here]
    #[arg(long = "as", value_name = "PERSON", env = "CAIRN_PERSON")]
    pub person: Option<String>,
    /// Show only what lacks a proposal, a review or a snapshot
    #[arg(long, conflicts_with = "name")]
    pub due: bool,
    /// Compare with this git revision [default: the last release, or without signers the last recorded definition]
    #[arg(long, value_name = "REVISION", requires = "name")]
    pub since: Option<String>,
    /// Use only sources that are in the store already
    #[arg(long)]
    pub offline: bool,
    #[command(flatten)]
    pub clone: CloneArgs,
}

#[derive(Args)]
pub struct Sign {
    #[command(flatten)]
    pub packages: Names,
    #[command(flatten)]
    pub signer: Signer,
    /// Sign votes or the snapshot again, however long they still last
    #[arg(long)]
    pub renew: bool,
    /// Also sign an in-toto link for each vote (one more signature)
    #[arg(long)]
    pub in_toto: bool,
    /// Sign as an outsider who got the same image. --as is then a name of your choice
    #[arg(long, conflicts_with_all = ["vote", "review", "propose", "snapshot", "settle", "in_toto", "renew"])]
    pub witness: bool,
    /// The witness's OpenPGP key, if gpg has several
    #[arg(long, value_name = "FINGERPRINT", requires = "witness", conflicts_with = "ssh_key")]
    pub gpg: Option<String>,
    #[command(flatten)]
    pub what: StatementKinds,
}

#[derive(Args)]
pub struct StatementKinds {
    /// Vote for what this machine built (the default)
    #[arg(long)]
    pub vote: bool,
    /// Sign that you read these definitions [default: all that `cairn review` showed]
    #[arg(long)]
    pub review: bool,
    /// Sign that you propose these definitions [default: all that lack a proposal]
    #[arg(long)]
    pub propose: bool,
    /// Sign that the objections in the tree are settled and this image is right
    #[arg(long, value_name = "DIGEST", conflicts_with_all = ["vote", "review", "propose", "snapshot"])]
    pub settle: Option<String>,
    /// Sign the whole set of images in digests/, or renew it
    #[arg(long)]
    pub snapshot: bool,
}

#[derive(Subcommand)]
pub enum KeyCommand {
    /// List every key, its owner and its last day
    #[command(after_help = "Example:
  cairn key list")]
    List,
    /// Add a person, or a key to a person
    #[command(after_help = "Example:
  cairn key add dan --organisation acme --role reproducer --gpg dan@example.org")]
    Add(KeyAdd),
    /// Extend a person's keys, and propose the next root
    #[command(after_help = "Example:
  cairn key renew ada")]
    Renew {
        #[command(flatten)]
        keys: KeySelection,
        /// The day from which they no longer count [default: in two years]
        #[arg(long, value_name = "YYYY-MM-DD")]
        not_after: Option<String>,
    },
    /// Somebody leaves on good terms: what they have signed stays, and nothing else counts
    #[command(after_help = "Example:
  cairn key retire eve")]
    Retire(KeySelection),
    /// A key was stolen: nothing that it signed counts any more
    #[command(after_help = "Example:
  cairn key revoke eve")]
    Revoke(KeySelection),
}

#[derive(Args)]
pub struct KeySelection {
    /// A name in trust/keys
    pub person: String,
    /// Only this key [default: all of the person's keys]
    #[arg(long, value_name = "FINGERPRINT")]
    pub key: Option<String>,
}

#[derive(Clone, Args)]
pub struct KeyAdd {
    /// The name in trust/keys: lower-case letters, digits, `-`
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
    /// The day from which the key no longer counts [default: in two years]
    #[arg(long, value_name = "YYYY-MM-DD")]
    pub not_after: Option<String>,
}

#[derive(Subcommand)]
pub enum PolicyCommand {
    /// Show the policy in force, and its root's fingerprint
    #[command(after_help = "Example:
  cairn policy show")]
    Show(CloneArgs),
    /// Join a team, or take the next step towards a new or renewed policy
    #[command(after_help = "Example:
  cairn policy setup ada --organisation acme --people 3 --repository images.example.org")]
    Setup(Setup),
    /// Write the next root document for trust/ as it is now
    #[command(after_help = "Example:
  cairn policy propose --threshold 2")]
    Propose(PolicyPropose),
    /// Show what the newest root document changes, and sign it
    #[command(after_help = "Example:
  cairn policy sign --as ada")]
    Sign(PolicySign),
    /// Write the policy for podman, skopeo, sqv, in-toto, gpgv and ssh-keygen
    #[command(after_help = "Examples:
  cairn policy export out/policy
  cairn policy export policy --from https://images.example.org --root sha256:FINGERPRINT")]
    Export {
        /// The directory to write to
        dir: PathBuf,
        /// Another registry that has the same images, as HOST/PATH. Can be given several times
        #[arg(long = "mirror", value_name = "HOST/PATH")]
        mirrors: Vec<String>,
        /// Let podman and skopeo accept only the digests that cairn accepts, and no tags
        #[arg(long)]
        digests_only: bool,
        #[command(flatten)]
        site: SiteArgs,
    },
}

#[derive(Args)]
pub struct Setup {
    /// What you are called in trust/keys: lower-case letters, digits, `-`
    pub person: String,
    /// How many people the team has. Asked once and remembered [default: 3]
    #[arg(long, value_name = "N",  value_parser = clap::value_parser!(u32).range(2..=100))]
    pub people: Option<u32>,
    /// Your organisation, in one word
    #[arg(long)]
    pub organisation: Option<String>,
    /// Your OpenPGP key [default: the only secret key that gpg has]
    #[arg(long, value_name = "FINGERPRINT")]
    pub gpg: Option<String>,
    /// Your SSH public key, if you sign with that
    #[arg(long, value_name = "FILE.pub", conflicts_with = "gpg")]
    pub ssh: Option<PathBuf>,
    /// The name that images are published under. Asked once [default: localhost/cairn]
    #[arg(long, value_name = "HOST/PATH")]
    pub repository: Option<String>,
    #[command(flatten)]
    pub consent: Consent,
}

#[derive(Args)]
pub struct PolicyPropose {
    /// How many people with the role root must sign [default: as before, or a majority]
    #[arg(long, value_name = "K")]
    pub threshold: Option<u32>,
    /// Days until it expires
    #[arg(long, value_name = "N", default_value_t = 365)]
    pub days: u32,
}

#[derive(Args)]
pub struct PolicySign {
    #[command(flatten)]
    pub consent: Consent,
    /// Who signs
    #[arg(long = "as", value_name = "PERSON", env = "CAIRN_PERSON")]
    pub person: String,
    /// Sign with this SSH private key
    #[arg(long, value_name = "FILE")]
    pub ssh_key: Option<PathBuf>,
}

#[derive(Args)]
pub struct Publish {
    /// The directory; what has not changed in it stays as it is
    pub dir: PathBuf,
    #[command(flatten)]
    pub packages: Names,
    /// Where the directory will be reached: HOST or HOST/PATH, as in docker pull HOST/PATH/core/gcc
    #[arg(long, value_name = "HOST[/PATH]")]
    pub repository: Option<String>,
    /// Write the catalogue without layers or sources, for images that cairn push has sent to --repository
    #[arg(long, requires = "repository")]
    pub no_layers: bool,
    #[command(flatten)]
    pub consent: Consent,
    #[command(flatten)]
    pub clone: CloneArgs,
}

#[derive(Args)]
pub struct Push {
    /// HOST or HOST/PATH, as in docker pull HOST/PATH/core/gcc. Begin with http:// if it has no HTTPS
    pub registry: String,
    /// Name images GROUP-NAME instead of GROUP/NAME, as Docker Hub needs
    #[arg(long)]
    pub flat: bool,
    /// Push no images, but the sources of these packages and of all below them, as REGISTRY/sources:HASH
    #[arg(long, conflicts_with = "unvouched")]
    pub sources: bool,
    /// Also push images that lack signatures, but below REGISTRY/unsigned. Never one with an objection
    #[arg(long, conflicts_with = "flat")]
    pub unvouched: bool,
    #[command(flatten)]
    pub consent: Consent,
    #[command(flatten)]
    pub packages: Names,
    #[command(flatten)]
    pub clone: CloneArgs,
}

#[derive(Args)]
pub struct Pull {
    /// Packages: gcc, core/gcc or HOST/PATH/core/gcc, each with @sha256:… if you like
    #[arg(value_name = "NAME", required = true)]
    pub names: Vec<String>,
    #[command(flatten)]
    pub site: SiteArgs,
    /// Also write the images to a file for docker load; - is standard output
    #[arg(short, long, value_name = "FILE")]
    pub output: Option<PathBuf>,
    #[command(flatten)]
    pub require: super::Require,
    /// Accept missing signatures, but never an objection, an expired snapshot or a rollback
    #[arg(long, conflicts_with = "people")]
    pub unvouched: bool,
}

//! The options of the commands that read or change the package tree.

use super::Names;
use clap::Args;
use std::path::PathBuf;

#[derive(Args)]
#[command(after_help = "Example:\n  cairn list editor")]
pub struct List {
    /// List only packages with all of these words in their name or description
    #[arg(value_name = "WORD")]
    pub words: Vec<String>,
    /// Print only names
    #[arg(long, conflicts_with = "words")]
    pub names: bool,
}

#[derive(Args)]
#[command(after_help = "Examples:\n  cairn show python\n  cairn show --sbom python >python.spdx.json")]
pub struct Show {
    /// The package: zlib, core/zlib or packages/core/zlib
    pub name: String,
    /// Print one SPDX document with all that is in the image. NAME may also be an application's directory
    #[arg(long)]
    pub sbom: bool,
}

#[derive(Args)]
#[command(after_help = "Example:\n  cairn graph --users openssl")]
pub struct Graph {
    #[command(flatten)]
    pub packages: Names,
    /// Print what is rebuilt if these packages change, instead of what they need
    #[arg(long, requires = "names")]
    pub users: bool,
}

#[derive(Args)]
#[command(after_help = "Example:\n  cairn why zlib python")]
pub struct Why {
    /// The package that is needed
    pub needed: String,
    /// The package that needs it
    pub by: String,
}

#[derive(Args)]
#[command(after_help = "Example:\n  cairn lint core/zlib")]
pub struct Lint {
    #[command(flatten)]
    pub packages: Names,
    /// Find unneeded dependencies: build once without each
    #[arg(long, requires = "names")]
    pub unneeded: bool,
    #[command(flatten)]
    pub dockerfile: super::Dockerfile,
}

#[derive(Args)]
#[command(after_help = "\
Examples:
  cairn new core/lz4 https://github.com/lz4/lz4/releases/download/v1.10.0/lz4-1.10.0.tar.gz
  cairn new core/lz4 lz4-1.10.0.tar.gz --url https://example.org/lz4-1.10.0.tar.gz
  cairn new core/lz4 lz4                the Debian source package lz4
  cairn new crates/just Cargo.lock      all crates that a lock file names")]
pub struct New {
    /// The package, as GROUP/NAME
    pub name: String,
    /// The archive: a URL, a file, or the name of a Debian source package. Or a lock file
    pub source: String,
    /// The URL that the definition gives for a local file
    #[arg(long, value_name = "URL")]
    pub url: Option<String>,
    /// Leave out the packages that npm's lock file marks as only for development
    #[arg(long)]
    pub omit_dev: bool,
}

#[derive(Args)]
#[command(after_help = "\
Examples:
  cairn update                                 list fixes and new versions
  cairn update --fixes --commit                build, test and commit the fixes
  cairn update --write lz4 --to 1.10.0         move to a version that you choose
  cairn update --lock Cargo.lock crates/just   write a list of crates again")]
pub struct Update {
    #[command(flatten)]
    pub packages: Names,
    /// Change the definitions instead of printing the changes
    #[arg(long)]
    pub write: bool,
    /// Also build and test each update, record its digests, and commit it
    #[arg(long)]
    pub commit: bool,
    /// Move one package to this version instead of the newest
    #[arg(long, value_name = "VERSION", requires = "names", conflicts_with = "fixes")]
    pub to: Option<String>,
    /// The source that --to is about [default: the one that has the package's version]
    #[arg(long, value_name = "NAME", requires = "to")]
    pub source: Option<String>,
    /// Only add the missing snapshot of each Debian source to mirrors.tsv
    #[arg(long, conflicts_with_all = ["write", "commit", "fixes", "to", "lock"])]
    pub mirrors: bool,
    /// Only record where each source comes from, and check its generated files (docs/guides/provenance.md)
    #[arg(long, value_name = "KIND", value_parser = ["all", "origins", "generated"])]
    #[arg(num_args = 0..=1, require_equals = true, default_missing_value = "all")]
    #[arg(conflicts_with_all = ["write", "commit", "fixes", "to", "lock", "mirrors"])]
    pub records: Option<String>,
    /// With --records: also check the sources that have a record
    #[arg(long, requires = "records")]
    pub again: bool,
    /// With --records: where files differ, rebuild the package from regenerated ones and compare the images
    #[arg(long, requires = "records")]
    pub rebuild: bool,
    /// Only newer releases and patches of the branches in use
    #[arg(long)]
    pub fixes: bool,
    /// Write the package's list of sources again from a lock file: Cargo.lock, package-lock.json, pylock.toml…
    #[arg(long, value_name = "FILE", requires = "names", conflicts_with_all = ["write", "commit", "fixes", "to"])]
    pub lock: Option<PathBuf>,
    /// Leave out the packages that npm's lock file marks as only for development
    #[arg(long, requires = "lock")]
    pub omit_dev: bool,
}

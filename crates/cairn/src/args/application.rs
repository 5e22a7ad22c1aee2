//! The options for applications.

use super::{Consent, SiteArgs};
use clap::Args;
use std::path::PathBuf;

/// How an application is built. cairn.toml can hold the first three.
#[derive(Args, Clone)]
pub struct Dockerfile {
    /// The Dockerfile [default: Dockerfile or Containerfile in the directory]
    #[arg(short = 'f', long = "file", id = "dockerfile", value_name = "FILE", help_heading = HEADING)]
    pub file: Option<PathBuf>,
    /// The stage that becomes the image [default: the last]
    #[arg(long, value_name = "STAGE", help_heading = HEADING)]
    pub target: Option<String>,
    /// A build argument; without a value, that of the environment. Can be repeated
    #[arg(long, value_name = "NAME[=VALUE]", help_heading = HEADING)]
    pub build_arg: Vec<String>,
    /// A secret for RUN --mount=type=secret: id=NAME,src=FILE or id=NAME,env=VARIABLE. Can be repeated
    #[arg(long, value_name = "FIELDS", help_heading = HEADING)]
    pub secret: Vec<String>,
    /// Give a network to the RUN lines that do not say --network=none
    #[arg(long, help_heading = HEADING)]
    pub allow_network: bool,
}

const HEADING: &str = "Applications";

#[derive(Args, Default, PartialEq)]
pub struct Outputs {
    /// The image's name in an image file. Can be repeated
    #[arg(short, long, value_name = "NAME[:TAG]", help_heading = HEADING)]
    pub tag: Vec<String>,
    /// Write the image to FILE.tar, its files to a directory, or as type=oci|docker|local|tar,dest=PATH says
    #[arg(short, long, value_name = "WHERE", help_heading = HEADING)]
    pub output: Vec<String>,
}

#[derive(Args)]
pub struct Seeds {
    /// Packages, or the directory of an application
    #[arg(required = true, value_name = "NAME")]
    pub names: Vec<String>,
    /// List the generated and copied build files that remain unchecked instead
    #[arg(long)]
    pub generated: bool,
    #[command(flatten)]
    pub dockerfile: Dockerfile,
}

#[derive(Args)]
#[command(after_help = "\
Examples:
  cairn pin --from images.example.org --root sha256:FINGERPRINT   move to a publisher's images
  cairn pin                                                       update the digests
  cairn pin --check                                               for CI")]
pub struct Pin {
    /// The Dockerfile, or its directory
    #[arg(default_value = ".")]
    pub file: PathBuf,
    #[command(flatten)]
    pub site: SiteArgs,
    /// Change nothing, and fail if a pin is missing, stale or withdrawn, or a problem is left
    #[arg(long)]
    pub check: bool,
    /// Also pin images that lack signatures
    #[arg(long)]
    pub unvouched: bool,
    /// Leave NAME as it is, because the build will be given this option too. Can be repeated
    #[arg(long, value_name = "NAME=OTHER")]
    pub build_context: Vec<String>,
    #[command(flatten)]
    pub consent: Consent,
}

#[derive(Args)]
#[command(after_help = "Example:\n  cairn compose curl ca-certificates")]
pub struct Compose {
    /// The packages. The first one that has a command gives it to the image
    #[arg(value_name = "NAME", required = true)]
    pub names: Vec<String>,
    /// The file to create
    #[arg(short, long, value_name = "FILE", default_value = "Containerfile")]
    pub output: PathBuf,
    #[command(flatten)]
    pub site: SiteArgs,
    /// Also pin images that lack signatures
    #[arg(long)]
    pub unvouched: bool,
}

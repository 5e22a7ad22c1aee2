//! `provenance/generators.tsv`: the generators and originals that the check needs, pinned by hash.

use crate::Packager;
use cairn_build::seeds::generated::rows;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::text;
use cairn_core::tree::read_or_empty;
use cairn_fetch::{program, sources};
use std::path::Path;
use std::process::Command;

const FILE: &str = "provenance/generators.tsv";

/// Downloads them, and returns their hashes and their names in the sandbox. One that is unavailable is left out,
/// which can only leave more to read.
pub fn download(packager: &Packager<'_>) -> Result<Vec<(Digest, String)>> {
    let table = read_or_empty(packager.root, FILE)?;
    let is_word = |text: &&str| text.bytes().all(|c| c.is_ascii_alphanumeric() || b".-".contains(&c));
    let listed = rows(FILE, &table, |fields| match fields {
        [hash, words @ .., location] if words.len() == 3 && words.iter().all(is_word) => {
            Some((text::hash(hash)?, words.join("_"), *location))
        }
        _ => None,
    })?;
    let mut available = Vec::new();
    for (number, (checksum, name, location)) in listed.into_iter().enumerate() {
        let result = match location.strip_prefix("conda-forge::") {
            Some(specification) => from_conda(packager, specification, &checksum),
            None => packager.download(location, &[], &checksum).map(drop),
        };
        match result {
            Ok(()) => available.push((checksum, format!("{number:03}_{name}"))),
            Err(why) => packager.report.note(&format!("Checking without {location}: {}", why.line())),
        }
    }
    Ok(available)
}

/// micromamba only downloads the package; nothing in it runs here.
fn from_conda(packager: &Packager<'_>, specification: &str, checksum: &Digest) -> Result<()> {
    if packager.store.open_source(checksum).is_ok() {
        return Ok(());
    }
    if !specification.bytes().all(|c| c.is_ascii_alphanumeric() || b"=._-".contains(&c)) {
        return Err(Failure::failed("expected conda-forge::NAME=VERSION=BUILD"));
    }
    let scratch = packager.scratch()?;
    let mut micromamba = Command::new("micromamba");
    micromamba.args(["create", "--yes", "--download-only", "--no-deps", "--platform=linux-64"]);
    micromamba.args([
        "--override-channels",
        "--channel=conda-forge",
        &format!("conda-forge::{specification}"),
    ]);
    micromamba.arg("--prefix").arg(scratch.path().join("prefix"));
    program::online(micromamba.env("CONDA_PKGS_DIRS", scratch.path().join("packages")))?;
    // The layout of its cache differs between versions.
    let name = specification.replace('=', "-") + ".tar.bz2";
    let path = program::run(Command::new("find").arg(scratch.path()).args(["-name", &name]))?;
    let found = sources::import(packager.store, Path::new(String::from_utf8_lossy(&path).trim_end()))?;
    if found == *checksum {
        Ok(())
    } else {
        Err(Failure::failed(format!("expected {checksum}, got {found}")))
    }
}

//! Writing a signature only where, and only if, verifiers will count it.

use crate::signer::Signer;
use cairn_core::atomic::write_whole;
use cairn_core::failure::{Failure, Result, doing};
use cairn_trust::envelope::Keyring;
use cairn_trust::folder::{self, MAX_SIGNATURES};
use cairn_trust::policy::Algorithms;
use cairn_trust::statement::Statement;
use std::path::Path;

/// Signs a statement into `folder/name`, if every verifier will read it there and count it.
pub fn write(
    signer: &Signer<'_>,
    (keyring, algorithms): (&Keyring, &Algorithms),
    folder: &Path,
    name: &str,
    statement: &Statement,
) -> Result<()> {
    has_room(folder, name)?;
    let bytes = signer.sign(statement)?;
    let useless = || Failure::failed("no verifier would count this signature");
    match keyring.open(&bytes, algorithms, name) {
        Ok(signed) if signed.statement == *statement => write_whole(&folder.join(name), &bytes),
        Ok(_) => Err(useless().cause("it is over something else")),
        Err(error) => Err(useless().because(&error)),
    }
}

/// One signature more than verifiers read, and they refuse the whole folder.
fn has_room(folder: &Path, name: &str) -> Result<()> {
    let files = folder::signature_names(folder).map_err(doing(format!("read {}", folder.display())))?;
    if files.len() < MAX_SIGNATURES || files.iter().any(|file| file == name) {
        return Ok(());
    }
    Err(Failure::failed(format!("{} is full", folder.display()))
        .cause(format!("it has {} signatures, and verifiers refuse a folder with more", files.len()))
        .hint("cairn verify names those that do not count: remove such files, then sign again"))
}

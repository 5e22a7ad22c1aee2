//! Writing a signature only where, and only if, verifiers will count it.

use crate::signer::Signer;
use cairn_core::atomic::write_whole;
use cairn_core::failure::{Failure, Result, doing};
use cairn_trust::directory::{Evidence, signature_limit};
use cairn_trust::envelope::Keyring;
use cairn_trust::policy::Algorithms;
use cairn_trust::statement::Statement;

/// Signs a statement into `directory/name`, if every verifier will read it there and count it.
pub fn write(
    signer: &Signer<'_>,
    (keyring, algorithms): (&Keyring, &Algorithms),
    evidence: &Evidence,
    directory: &str,
    name: &str,
    statement: &Statement,
) -> Result<()> {
    has_room(evidence, directory, name)?;
    let bytes = signer.sign(statement)?;
    let useless = || Failure::failed("no verifier would count this signature");
    // The user's gpg.conf can change what gpg writes. It is better to fail here than at a release.
    match keyring.open(&bytes, algorithms, name) {
        Ok(signed) if signed.statement == *statement => {
            write_whole(&evidence.path(directory).join(name), &bytes)
        }
        Ok(_) => Err(useless().cause("it signs different content")),
        Err(error) => Err(useless().because(&error)),
    }
}

/// One signature more than verifiers read, and they refuse the whole directory.
fn has_room(evidence: &Evidence, directory: &str, name: &str) -> Result<()> {
    let files = evidence.signature_names(directory).map_err(doing(format!("read {directory}")))?;
    if files.len() < signature_limit(directory) || files.iter().any(|file| file == name) {
        return Ok(());
    }
    Err(Failure::failed(format!("{directory} is full"))
        .cause(format!("it has {} signatures, and verifiers refuse a directory with more", files.len()))
        .suggest("verify names those that do not count: remove such files, then sign again"))
}

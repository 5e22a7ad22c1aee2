//! Upstream's detached signatures. GnuPG checks them in a directory of its own, without an agent or a key server.

use cairn_core::store::TempDir;
use cairn_core::{Digest, Failure, Result, Store, doing, write_whole};
use cairn_fetch::program;
use cairn_packed::Packing;
use cairn_packed::archive::{self, Limits};
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;
use std::process::Command;

/// Where the tree pins a key.
pub fn key_path(fingerprint: &str) -> String {
    format!("provenance/keys/{fingerprint}.asc")
}

pub struct Keyring<'a> {
    store: &'a Store,
    home: TempDir,
}

impl Keyring<'_> {
    pub fn new(store: &Store) -> Result<Keyring<'_>> {
        Ok(Keyring { store, home: store.tmp_dir().map_err(doing("use the store"))? })
    }

    pub fn import(&self, keys: &[u8]) -> Result<()> {
        let file = self.home.path().join("import");
        write_whole(&file, keys)?;
        self.gpg(&["--import"], &[&file]).map(drop)
    }

    /// The primary keys that have signed a source: none if the key is not in the keyring, and `None` if the signature
    /// is bad. Both files must be in the store.
    pub fn signers(&self, signature: &Digest, source: &Digest) -> Result<Option<Vec<String>>> {
        let [signature, source] = [signature, source].map(|checksum| self.store.source_path(checksum));
        let verify = |file: &Path| {
            Result::Ok(signers(&self.gpg(&["--status-fd=1", "--verify"], &[&signature, file])?))
        };
        let plain = self.home.path().join("plain.tar");
        match verify(&source)? {
            // The kernel's projects sign an archive before they compress it.
            None if decompress(&source, &plain).is_ok() => verify(&plain),
            signers => Ok(signers),
        }
    }

    /// One key, without other people's certifications and without photos.
    pub fn export(&self, key: &str) -> Result<String> {
        let options = "--export-options=export-minimal,no-export-clean,no-export-attributes";
        let text = self.gpg(&["--armor", options, "--export", key], &[])?;
        if text.is_empty() {
            Err(Failure::failed(format!("gpg cannot export the key {key}")))
        } else {
            Ok(text)
        }
    }

    /// gpg fails if one of several keys or signatures is unusable, so only its output counts.
    fn gpg(&self, arguments: &[&str], files: &[&Path]) -> Result<String> {
        let mut gpg = Command::new("gpg");
        gpg.args([
            "--batch",
            "--no-options",
            "--no-autostart",
            "--no-auto-key-retrieve",
            "--trust-model=always",
        ]);
        match program::run(gpg.arg("--homedir").arg(self.home.path()).args(arguments).args(files)) {
            Ok(stdout) | Err(program::Error::Exit { stdout, .. }) => {
                Ok(String::from_utf8_lossy(&stdout).into())
            }
            Err(error) => Err(error.into()),
        }
    }
}

/// A release outlives its key, so an expired key counts. A revoked one does not.
fn signers(status: &str) -> Option<Vec<String>> {
    let (mut keys, mut is_good) = (Vec::new(), false);
    for line in status.lines().filter_map(|line| line.strip_prefix("[GNUPG:] ")) {
        match Vec::from_iter(line.split(' '))[..] {
            ["NEWSIG", ..] => is_good = false,
            ["GOODSIG" | "EXPKEYSIG", ..] => is_good = true,
            ["VALIDSIG", .., primary] if is_good => keys.push(primary.to_owned()),
            ["BADSIG" | "REVKEYSIG" | "KEYREVOKED", ..] => return None,
            _ => {}
        }
    }
    Some(keys)
}

fn decompress(from: &Path, to: &Path) -> io::Result<u64> {
    let packing = Packing::of(&archive::head(&mut File::open(from)?)?).ok_or(io::ErrorKind::InvalidData)?;
    io::copy(&mut packing.unpack(File::open(from)?).take(Limits::default().bytes), &mut File::create(to)?)
}

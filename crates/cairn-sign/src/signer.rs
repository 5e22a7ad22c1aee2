//! Making a signature with the tools that people's keys already live in.
//!
//! cairn never sees a secret key. `gpg` signs for OpenPGP keys, so smartcards and
//! agents work as they do elsewhere; `ssh-keygen -Y sign` signs for SSH keys, from the
//! agent or from the private key file beside the public one.

use crate::{gpg, program};
use cairn_core::{Failure, Result, doing, write_whole};
use cairn_trust::directory::signature_limit;
use cairn_trust::envelope::SSH_NAMESPACE;
pub(crate) use cairn_trust::witness::key_id as short;
use cairn_trust::{Algorithms, Evidence, Gate, Key, KeyKind, Keyring, Person, Statement, Trust};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A person's key that can sign here.
pub struct Signer<'a> {
    pub person: &'a Person,
    pub key: &'a Key,
    /// For SSH: the key file to hand to ssh-keygen.
    ssh: PathBuf,
    /// What verifiers take.
    hashes: &'a BTreeSet<String>,
}

impl<'a> Signer<'a> {
    /// The key of `person` that counts today and whose secret half is here. `ssh_key` names a private key file.
    pub fn find(
        trust: &'a Trust,
        person: &'a Person,
        ssh_key: Option<&Path>,
        now: i64,
    ) -> Result<Signer<'a>> {
        let keys = person.keys.iter().filter(|key| key.is_valid(now));

        Signer::among(person, keys, ssh_key, &trust.evidence, &trust.policy.algorithms)
    }

    /// Of the `keys` whose secret halves are here, the first that lasts longest.
    /// Nothing is signed to find out, because each signature may cost a touch.
    pub(crate) fn among(
        person: &'a Person,
        keys: impl Iterator<Item = &'a Key>,
        ssh_key: Option<&Path>,
        evidence: &Evidence,
        algorithms: &'a Algorithms,
    ) -> Result<Signer<'a>> {
        let mut keys: Vec<&Key> = keys.collect();
        // podman reads only OpenPGP signatures.
        keys.sort_by_key(|key| (key.kind, std::cmp::Reverse(key.not_after)));
        for key in keys {
            let public = evidence.path(&format!("trust/keys/{}/{}", person.id, key.file));
            let ssh = match (key.kind, ssh_key) {
                (KeyKind::Openpgp, Some(_)) => None,
                (KeyKind::Openpgp, None) => gpg::find(&key.fingerprint)
                    .filter(|key| key.signs && key.has_secret)
                    .map(|_| PathBuf::new()),
                // Some encrypted files do not reveal their fingerprint.
                (KeyKind::Ssh, Some(file)) => match ssh_fingerprint(file) {
                    Ok(found) if found == key.fingerprint => Some(file.to_owned()),
                    Err(_) if file.exists() => Some(file.to_owned()),
                    _ => None,
                },
                // The agent comes first: the file may need a passphrase that nobody can type here.
                (KeyKind::Ssh, None) if is_in_agent(&key.fingerprint) => Some(public),
                (KeyKind::Ssh, None) => own_copy(&public),
            };
            if let Some(ssh) = ssh {
                return Ok(Signer { person, key, ssh, hashes: &algorithms.hashes });
            }
        }
        Err(Failure::failed(format!("no key of {} can sign here", person.id))
            .cause("its keys are revoked, expired or not yet valid, or their secret keys are not here")
            .hint("gpg --list-secret-keys   or   --ssh-key FILE   or   ssh-add FILE"))
    }

    /// Signs a statement into `directory/name`, if every verifier will read it there and count it.
    pub(crate) fn write(
        &self,
        keyring: &Keyring,
        evidence: &Evidence,
        directory: &str,
        name: &str,
        statement: &Statement,
    ) -> Result<()> {
        has_room(evidence, directory, name)?;
        write_whole(&evidence.path(directory).join(name), &self.sign_for(keyring, statement)?)
    }

    /// A whole signature file that this keyring accepts. The user's gpg.conf can change what gpg writes, and it is
    /// better to fail here than at a release.
    pub(crate) fn sign_for(&self, keyring: &Keyring, statement: &Statement) -> Result<Vec<u8>> {
        let mut bytes = statement.to_bytes();
        match self.key.kind {
            KeyKind::Openpgp => bytes = self.sign_bytes(&bytes)?,
            KeyKind::Ssh => {
                bytes.push(b'\n');
                bytes.extend(self.sign_bytes(&bytes)?);
            }
        }
        let useless = Failure::failed("no verifier would count this signature");
        match keyring.open(&bytes, "") {
            Ok(signed) if signed.statement == *statement => Ok(bytes),
            Ok(_) => Err(useless.cause("it signs different content")),
            Err(error) => Err(useless.because(&error)),
        }
    }

    /// `PERSON.KEY.KIND.sig`.
    pub fn file_name(&self, kind: &str) -> String {
        format!("{}.{}.{kind}.sig", self.person.id, short(&self.key.fingerprint))
    }

    /// Any bytes as an OpenPGP message with SHA-256, the only hash that in-toto reads.
    pub fn sign_openpgp(&self, bytes: &[u8]) -> Result<Vec<u8>> {
        match self.key.kind {
            KeyKind::Openpgp => program::output(&mut self.gpg("SHA256"), bytes),
            KeyKind::Ssh => Err(Failure::failed(format!("{} signs with an SSH key", self.person.id))
                .cause("in-toto verifies OpenPGP keys, and no SSH keys")
                .hint("leave out --in-toto")),
        }
    }

    /// `PERSON.KEY.link`: no signature file, so no verifier of ours reads it.
    pub fn link_name(&self) -> String {
        format!("{}.{}.link", self.person.id, self.key.fingerprint)
    }

    pub(crate) fn sign_bytes(&self, bytes: &[u8]) -> Result<Vec<u8>> {
        match self.key.kind {
            KeyKind::Openpgp => {
                let hash = ["sha512", "sha384"].into_iter().find(|hash| self.hashes.contains(*hash));
                program::output(&mut self.gpg(&hash.unwrap_or("sha256").to_uppercase()), bytes)
            }
            KeyKind::Ssh => {
                let mut ssh = Command::new("ssh-keygen");
                ssh.args(["-q", "-Y", "sign", "-n", SSH_NAMESPACE]);
                // SHA-512 is its own choice, and older ones have no option for it.
                if !self.hashes.contains("sha512") {
                    ssh.args(["-O", "hashalg=sha256"]);
                }
                ssh.arg("-f").arg(&self.ssh);
                program::output(&mut ssh, bytes)
            }
        }
    }

    fn gpg(&self, hash: &str) -> Command {
        let mut gpg = Command::new("gpg");
        // `!` is gpg's way to say: this key, not one of its subkeys.
        let user = format!("{}!", self.key.fingerprint);
        // These override gpg.conf: verifiers refuse armor, text mode and compression.
        gpg.args([
            "--quiet",
            "--no-armor",
            "--no-textmode",
            "--digest-algo",
            hash,
            "--compress-algo",
            "none",
        ]);
        gpg.args(["--local-user", &user, "--sign", "--output", "-"]);
        gpg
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

/// The secret file beside the public one in `~/.ssh` that has the same key as `public`.
fn own_copy(public: &Path) -> Option<PathBuf> {
    let key = |path: &Path| fs::read_to_string(path).ok()?.split_whitespace().nth(1).map(str::to_owned);
    let wanted = key(public)?;
    let own = fs::read_dir(std::env::home_dir()?.join(".ssh")).ok()?.flatten().map(|file| file.path());
    own.filter(|path| path.extension().is_some_and(|end| end == "pub"))
        .find(|path| key(path).is_some_and(|key| key == wanted))
        .map(|path| path.with_extension(""))
        .filter(|secret| secret.exists())
}

fn is_in_agent(fingerprint: &str) -> bool {
    program::text(Command::new("ssh-add").args(["-l", "-E", "sha256"]))
        .is_ok_and(|keys| keys.contains(fingerprint))
}

/// `SHA256:…` of a public or private key file.
pub(crate) fn ssh_fingerprint(file: &Path) -> Result<String> {
    let listed = program::text(Command::new("ssh-keygen").args(["-l", "-E", "sha256", "-f"]).arg(file))?;
    Ok(listed.split(' ').nth(1).unwrap_or_default().to_owned())
}

/// The person whose secret key is on this machine, if there is exactly one.
fn local_person(trust: &Trust, now: i64) -> Option<&Person> {
    let mut here = trust.people.iter().filter(|person| Signer::find(trust, person, None, now).is_ok());
    match (here.next(), here.next()) {
        (Some(only), None) => Some(only),
        _ => None,
    }
}

/// The person that `--as` names.
pub fn named_person<'a>(trust: &'a Trust, id: &str) -> Result<&'a Person> {
    trust.people.get(id).ok_or_else(|| {
        Failure::usage(format!("nobody in trust/keys is called {id}"))
            .suggest("key list")
            .hint("somebody outside the team signs with --witness")
    })
}

/// The person that was named, or else the one whose key is on this machine. Nobody in a tree without signers.
pub fn current_person(gate: &Gate, named: Option<&str>) -> Result<Option<String>> {
    let Ok(judge) = gate.judge() else { return Ok(None) };
    let person = match named {
        Some(id) => Some(named_person(&judge.trust, id)?),
        None => local_person(&judge.trust, judge.now),
    };
    Ok(person.map(|person| person.id.clone()))
}

//! `cairn sign --witness`: somebody outside the team says that they got the same image.

use super::Session;
use cairn_core::{Failure, Kind, Result, doing, write_whole};
use cairn_trust::{Keyring, Reproducer, Reproduction, Statement, Subject, witness};

impl Session<'_> {
    /// Signs the local build of a package, on the same terms as a vote. `key` is the signer's public key file.
    pub fn witness(&mut self, subject: &Subject, is_named: bool, key: &[u8]) -> Result<()> {
        let (name, fingerprint) = (&self.signer.person.id, &self.signer.key.fingerprint);
        let [key_path, path] = witness::paths(name, fingerprint, &subject.definition)
            .map(|path| self.trust.evidence.path(&path));
        if path.exists() && !is_named {
            return Ok(());
        }
        if key.len() > witness::MAX_KEY {
            return Err(Failure::failed("verifiers do not read a witness's key that is this long").hint(
                "use an SSH key, or remove photos and others' signatures: gpg --edit-key KEY minimize save",
            ));
        }
        let Some(record) = self.signable(subject, is_named)? else { return Ok(()) };
        let record = self.own_build(subject, record)?;
        if let Some(expected) = subject.image.filter(|expected| *expected != record.image) {
            return Err(Failure::new(
                Kind::Differs,
                format!("{}: this machine got {}, not {expected}", subject.name, record.image),
            )
            .cause("a witness cannot dispute an image, so please tell the team what differs")
            .suggest(format!("diff {expected} {}", record.image)));
        }
        let said = Reproduction { role: Reproducer::Witness, ..self.reproduction(subject, &record) };
        let mut keyring = Keyring::new(self.trust.policy.algorithms.clone());
        keyring.add_file(key).map_err(doing("use this key"))?;
        let bytes = self.signer.sign_for(&keyring, &Statement::Reproduction(said))?;
        write_whole(&key_path, key)?;
        write_whole(&path, &bytes)?;
        self.written += 1;
        self.desk.signed(subject, "witness");
        Ok(())
    }
}

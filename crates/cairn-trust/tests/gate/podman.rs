//! The votes that are published for podman, which reads only single OpenPGP signatures.

use crate::team::*;
use cairn_core::digest::Digest;
use cairn_trust::directory::{SETS, signature_directory};
use cairn_trust::statement::{Reproduction, Statement};
use pgp::crypto::hash::HashAlgorithm;
use pgp::crypto::public_key::PublicKeyAlgorithm::EdDSALegacy;
use pgp::crypto::{ed25519, eddsa_legacy};
use pgp::packet::{
    LiteralData, PacketTrait, PubKeyInner, PublicKey, SecretKey, SignatureConfig, SignatureType, Subpacket,
    SubpacketData, UserId,
};
use pgp::types::{
    KeyDetails, KeyVersion, PacketHeaderVersion, Password, PlainSecretParams, PublicParams, SecretParams,
    Tag, Timestamp,
};

/// A reproducer with an OpenPGP key.
struct Voter(SecretKey);

impl Voter {
    fn join(team: &Team, person: &str) -> Result<Voter, Box<dyn std::error::Error>> {
        let seed = format!("{person:32}").as_bytes().try_into()?;
        let secret = ed25519::SecretKey::try_from_bytes(seed, ed25519::Mode::EdDSALegacy)?;
        let numbers = PublicParams::EdDSALegacy((&secret).into());
        let inner = PubKeyInner::new(KeyVersion::V4, EdDSALegacy, Timestamp::from_secs(1), None, numbers)?;
        let secret = PlainSecretParams::EdDSALegacy(eddsa_legacy::SecretKey::Ed25519(secret));
        let public = PublicKey::from_inner(inner)?;
        let voter = Voter(SecretKey::new(public.clone(), SecretParams::Plain(secret))?);
        let (user, mut file) = (UserId::from_str(PacketHeaderVersion::New, person)?, Vec::new());
        public.to_writer_with_header(&mut file)?;
        user.to_writer_with_header(&mut file)?;
        let config = voter.config(SignatureType::CertPositive);
        let own = config.sign_certification(&voter.0, &public, &Password::empty(), Tag::UserId, &user)?;
        own.to_writer_with_header(&mut file)?;
        team.write(&format!("trust/keys/{person}/key.gpg"), file);
        let text = format!(
            "name='{person}'\norganisation='{person}'\nroles=['reproducer']\n[[key]]\nkind='openpgp'\n\
             file='key.gpg'\nfingerprint='{}'\nnot-before='2026-01-01'\nnot-after='2028-01-01'\n",
            voter.fingerprint()
        );
        team.write(&format!("trust/keys/{person}/person.toml"), text);
        Ok(voter)
    }

    fn fingerprint(&self) -> String {
        format!("{:x}", self.0.fingerprint())
    }

    fn config(&self, kind: SignatureType) -> SignatureConfig {
        let parts = [
            SubpacketData::SignatureCreationTime(Timestamp::from_secs(2)),
            SubpacketData::IssuerFingerprint(self.0.fingerprint()),
            SubpacketData::IssuerKeyId(self.0.legacy_key_id()),
        ];
        let mut config = SignatureConfig::v4(kind, EdDSALegacy, HashAlgorithm::Sha256);
        config.hashed_subpackets = parts.map(|part| Subpacket::regular(part).expect("a subpacket")).into();
        config
    }

    /// Returns the file.
    fn sign(&self, team: &Team, directory: &str, statement: &Statement) -> Vec<u8> {
        let (bytes, mut file) = (statement.to_bytes(), Vec::new());
        let signature = self.config(SignatureType::Binary).sign(&self.0, &Password::empty(), &bytes[..]);
        signature.and_then(|packet| packet.to_writer_with_header(&mut file)).expect("a signature");
        let literal = LiteralData::from_bytes("", bytes.into());
        literal.and_then(|packet| packet.to_writer_with_header(&mut file)).expect("a literal");
        team.write(&format!("{directory}/{}.sig", Digest::of(&file).hex()), &file);
        file
    }
}

#[test]
fn podman_gets_one_file_for_each_person_with_a_single_openpgp_vote_that_counts() {
    let team = Team::released();
    let [pam, pat, sam] = ["pam", "pat", "sam"].map(|person| Voter::join(&team, person).expect("a key"));
    team.change_policy(2, "[snapshot]", "[sets]\nper-image=[]\n[snapshot]");
    let base = team.subject(BASE);
    let directory = signature_directory(&base.name, &base.definition);
    let vote = |timestamp| Statement::Reproduction(Reproduction { timestamp, ..team.reproduction(&base) });
    let mut expected = Vec::new();
    for voter in [&pam, &pat] {
        expected.push((voter.fingerprint(), voter.sign(&team, &directory, &vote(team.now - 1))));
        // These are older than the policy allows.
        (0..8).for_each(|second| drop(voter.sign(&team, &directory, &vote(team.now - 10_000_000 - second))));
    }
    // A newer vote in a set must not take the place of the single one.
    for voter in [&pam, &sam] {
        voter.sign(&team, SETS, &Statement::Set(vec![vote(team.now)]));
    }
    for gate in [team.gate(), team.client()] {
        let verdict = gate.verdict(&base.name);
        assert!(verdict.summary().contains("rebuilt by ada, bob, pam, pat, sam"), "{verdict:?}");
        let published = verdict.vote_keys.iter().cloned().zip(verdict.votes.iter().cloned());
        assert_eq!(Vec::from_iter(published), expected);
    }
}

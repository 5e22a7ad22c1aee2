//! OpenPGP signed messages and certificates, as little of them as is needed.
//!
//! Of a certificate only the primary key is used: its fingerprint stands in
//! `person.toml`, which enough roots signed, so user ids, self-signatures, expiry dates
//! and subkeys in the file decide nothing. (podman and skopeo do look at them.)

use super::{EnvelopeError, Result, check_key, shape};
use crate::statement::MAX_SNAPSHOT_BYTES;
use cairn_rules::Algorithms;
use pgp::composed::{Deserializable, SignedPublicKey};
use pgp::crypto::hash::HashAlgorithm;
use pgp::packet::{
    Packet, PacketParser, PacketTrait, PublicKey, Signature, SignatureType, SignatureVersion, Subpacket,
    SubpacketData,
};
use pgp::ser::Serialize;
use pgp::types::{
    EcdsaPublicParams, EddsaLegacyPublicParams, KeyDetails, PublicParams, SignatureBytes, SignedUser, Tag,
};
use rsa::traits::PublicKeyParts;
use std::collections::BTreeMap;

/// A primary key and its fingerprint in lower-case hex.
#[derive(Debug)]
pub struct Certificate {
    pub fingerprint: String,
    key: PublicKey,
    /// Whether a user id in it is signed by the key itself; gpgv takes no other.
    usable: bool,
}

impl Certificate {
    /// Reads an armored or binary certificate.
    pub fn read(bytes: &[u8], algorithms: &Algorithms) -> Result<Certificate> {
        let certificate = certificate(bytes)?;
        let key = certificate.primary_key;
        let (name, bits) = algorithm(&key);
        check_key("OpenPGP", &name, bits, &algorithms.openpgp, algorithms.rsa_minimum_bits)?;
        // gpgv finds it by the key id.
        let own = |s: &Signature| s.issuer_key_id().into_iter().any(|id| *id == key.legacy_key_id());
        let self_signed = |user: &SignedUser| {
            let good = |s: &Signature| own(s) && s.verify_certification(&key, Tag::UserId, &user.id).is_ok();
            user.signatures.iter().any(good)
        };
        let usable = certificate.details.users.iter().any(self_signed);
        Ok(Certificate { fingerprint: format!("{:x}", key.fingerprint()), key, usable })
    }

    /// The number that its secret half belongs to, as an SSH key of the same secret has it.
    pub fn secret(&self) -> Vec<u8> {
        match self.key.public_params() {
            PublicParams::Ed25519(params) => params.key.to_bytes().to_vec(),
            PublicParams::EdDSALegacy(EddsaLegacyPublicParams::Ed25519 { key }) => key.to_bytes().to_vec(),
            PublicParams::RSA(params) => params.key.n().to_bytes_be(),
            PublicParams::ECDSA(EcdsaPublicParams::P256 { key }) => point(&key.to_sec1_bytes()),
            PublicParams::ECDSA(EcdsaPublicParams::P384 { key }) => point(&key.to_sec1_bytes()),
            // No policy lists any other.
            _ => self.fingerprint.clone().into_bytes(),
        }
    }
}

/// Of an uncompressed point one coordinate: whoever can sign for it can sign for its
/// mirror image, too.
pub(super) fn point(sec1: &[u8]) -> Vec<u8> {
    sec1.get(1..=sec1.len() / 2).unwrap_or_default().to_vec()
}

/// A certificate's bytes without armor, as keyrings hold them.
pub fn dearmor(bytes: &[u8]) -> Result<Vec<u8>> {
    certificate(bytes)?.to_bytes().map_err(shape)
}

/// The first certificate in a file.
pub(super) fn certificate(bytes: &[u8]) -> Result<SignedPublicKey> {
    let first = SignedPublicKey::from_reader_single(bytes);
    Ok(first.map_err(|e| shape(format!("not an OpenPGP certificate ({e})")))?.0)
}

/// The algorithm as the policy names it, and the bits of an RSA key.
fn algorithm(key: &PublicKey) -> (String, Option<usize>) {
    match key.public_params() {
        PublicParams::RSA(rsa) => ("rsa".to_owned(), Some(rsa.key.n().bits())),
        PublicParams::Ed25519(_) | PublicParams::EdDSALegacy(_) => ("ed25519".to_owned(), None),
        PublicParams::ECDSA(EcdsaPublicParams::P256 { .. }) => ("p256".to_owned(), None),
        PublicParams::ECDSA(EcdsaPublicParams::P384 { .. }) => ("p384".to_owned(), None),
        other => {
            (format!("{other:?}").split(['(', ' ', '{']).next().unwrap_or("unknown").to_lowercase(), None)
        }
    }
}

/// Checks a signed message and gives the signer's fingerprint and the signed bytes.
pub fn open(
    bytes: &[u8],
    ring: &BTreeMap<String, Certificate>,
    algorithms: &Algorithms,
) -> Result<(String, Vec<u8>)> {
    let (signature, payload) = take_apart(bytes)?;

    if numbers(bytes, &signature).is_none_or(|(found, shortest)| found != shortest) {
        return Err(shape("the signature's numbers are not written in the shortest way"));
    }
    // A text signature ignores line ends (RFC 9580, 5.2.1), so it would fit more than one statement.
    if signature.version() != SignatureVersion::V4 || signature.typ() != Some(SignatureType::Binary) {
        return Err(shape("the signature must be a version 4 signature over binary data"));
    }
    let config = signature.config().ok_or_else(|| shape("the signature has no hash algorithm"))?;
    let hash = config.hash_alg;
    if !hash_name(hash).is_some_and(|name| algorithms.hashes.contains(name)) {
        return Err(EnvelopeError::Algorithm(format!("a signature with {hash:?}")));
    }

    if !config.hashed_subpackets().chain(config.unhashed_subpackets()).all(is_plain) {
        return Err(shape("the signature says more than when and by whom it was made"));
    }
    // A key ID has only 64 bits, and two keys with the same one can be made on purpose.
    let issuers = signature.issuer_fingerprint();
    let [issuer] = issuers.as_slice() else {
        return Err(shape("the signature must name the fingerprint of its one issuer"));
    };
    let issuer = format!("{issuer:x}");
    let certificate = ring.get(&issuer).ok_or_else(|| EnvelopeError::UnknownKey(issuer.clone()))?;
    let made = config.hashed_subpackets().filter_map(|p| match p.data {
        SubpacketData::SignatureCreationTime(at) => Some(at),
        _ => None,
    });
    if !matches!(made.collect::<Vec<_>>().as_slice(), [at] if *at >= certificate.key.created_at()) {
        return Err(shape("the signature must say once when it was made, and that its key existed then"));
    }
    match signature.verify(&certificate.key, payload.as_slice()) {
        Ok(()) if certificate.usable => Ok((issuer, payload)),
        Ok(()) => Err(shape("the key file has no user id that the key itself signed")),
        Err(_) => Err(EnvelopeError::BadSignature),
    }
}

/// Whether every reader understands this part of a signature in one way: times, issuers, and
/// remarks that nobody must heed. Critical means: refuse it if you do not know it.
fn is_plain(part: &Subpacket) -> bool {
    match part.data {
        SubpacketData::SignatureCreationTime(_)
        | SubpacketData::SignatureExpirationTime(_)
        | SubpacketData::IssuerKeyId(_)
        | SubpacketData::IssuerFingerprint(_) => true,
        SubpacketData::Notation(_)
        | SubpacketData::PreferredKeyServer(_)
        | SubpacketData::PolicyURI(_)
        | SubpacketData::SignersUserID(_) => !part.is_critical,
        _ => false,
    }
}

/// The signature's numbers as they stand in `bytes`, and as they should: readers take zeros
/// before a number, a wrong count of bits and bytes after the last one, each its own way.
fn numbers<'a>(bytes: &'a [u8], signature: &Signature) -> Option<(&'a [u8], Vec<u8>)> {
    let SignatureBytes::Mpis(numbers) = signature.signature()? else { return None };
    let shortest: Result<Vec<_>, _> = numbers.iter().map(Serialize::to_bytes).collect();
    let length = signature.packet_header().packet_length().maybe_len()? as usize;
    let (first, second) = (*bytes.first()?, *bytes.get(1)?);
    // The packet is the last one or the first.
    let start = match (first & 0x40 != 0, first) {
        (true, 0xc2) => match second {
            ..192 => 2,
            192..224 => 3,
            _ => 6,
        },
        (false, 0x88..=0x8b) => [2, 3, 5, 1][usize::from(first & 3)],
        _ => bytes.len().checked_sub(length)?,
    };
    let body = bytes.get(start..start + length)?;
    // RFC 9580, 5.2.3: four bytes, then the hashed and the unhashed subpackets, each after a two-byte length.
    let word = |at: usize| Some(usize::from(*body.get(at)?) << 8 | usize::from(*body.get(at + 1)?));
    let unhashed = 6 + word(4)?;
    // Behind the second area stand two bytes of the digest.
    Some((body.get(unhashed + 2 + word(unhashed)? + 2..)?, shortest.ok()?.concat()))
}

fn hash_name(hash: HashAlgorithm) -> Option<&'static str> {
    match hash {
        HashAlgorithm::Sha256 => Some("sha256"),
        HashAlgorithm::Sha384 => Some("sha384"),
        HashAlgorithm::Sha512 => Some("sha512"),
        _ => None,
    }
}

/// `one-pass literal signature` or `signature literal`. Compression is refused: readers
/// differ in its methods and in what may follow a compressed stream.
pub(super) fn take_apart(bytes: &[u8]) -> Result<(Signature, Vec<u8>)> {
    // Three is the most that is accepted; a file of thousands of packets ends here.
    let packets: Result<Vec<_>, _> = PacketParser::new(bytes).take(4).collect();
    let packets = packets.map_err(shape)?;
    let (literal, signature) = match &packets[..] {
        [Packet::OnePassSignature(_), Packet::LiteralData(l), Packet::Signature(s)]
        | [Packet::Signature(s), Packet::LiteralData(l)] => (l, s),
        [_, _, _] => return Err(shape("unexpected packets")),
        _ => return Err(shape("there must be one literal and one signature")),
    };
    if !literal.is_binary() {
        return Err(shape("the literal must be binary"));
    }
    if literal.data().len() > MAX_SNAPSHOT_BYTES {
        return Err(EnvelopeError::TooLong(literal.data().len()));
    }
    Ok((signature.clone(), literal.data().to_vec()))
}

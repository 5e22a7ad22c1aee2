//! OpenPGP signed messages and certificates, as little of them as is needed.
//!
//! Of a certificate only the primary key is used: its fingerprint stands in
//! `person.toml`, which enough roots signed, so user ids, self-signatures, expiry dates
//! and subkeys in the file decide nothing. (podman and skopeo do look at them.)

use super::EnvelopeError;
use crate::statement::MAX_SNAPSHOT_BYTES;
use cairn_rules::policy::Algorithms;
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
use std::io::BufReader;

/// A primary key and its fingerprint in lower-case hex.
#[derive(Debug)]
pub struct Certificate {
    fingerprint: String,
    key: PublicKey,
    /// Whether a user id in it is signed by the key itself; gpgv takes no other.
    usable: bool,
}

impl Certificate {
    /// Reads an armored or binary certificate.
    pub fn read(bytes: &[u8], algorithms: &Algorithms) -> Result<Certificate, EnvelopeError> {
        let shape = |e: pgp::errors::Error| EnvelopeError::Shape(format!("not an OpenPGP certificate ({e})"));
        let (certificate, _) = SignedPublicKey::from_reader_single(bytes).map_err(shape)?;
        let key = certificate.primary_key;
        let (name, bits) = algorithm(&key);
        if !algorithms.openpgp.contains(&name) || bits.is_some_and(|b| b < algorithms.rsa_minimum_bits) {
            let bits = bits.map_or(String::new(), |b| format!(" with {b} bits"));
            return Err(EnvelopeError::Algorithm(format!("an OpenPGP {name} key{bits}")));
        }
        // gpgv finds it by the key id.
        let own = |s: &Signature| s.issuer_key_id().into_iter().any(|id| *id == key.legacy_key_id());
        let self_signed = |user: &SignedUser| {
            let good = |s: &Signature| own(s) && s.verify_certification(&key, Tag::UserId, &user.id).is_ok();
            user.signatures.iter().any(good)
        };
        let usable = certificate.details.users.iter().any(self_signed);
        Ok(Certificate { fingerprint: format!("{:x}", key.fingerprint()), key, usable })
    }

    /// Lower-case hex.
    pub fn fingerprint(&self) -> &str {
        &self.fingerprint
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
pub fn dearmor(bytes: &[u8]) -> Result<Vec<u8>, EnvelopeError> {
    let shape = |e: String| EnvelopeError::Shape(e);
    let (certificate, _) = SignedPublicKey::from_reader_single(bytes).map_err(|e| shape(e.to_string()))?;
    certificate.to_bytes().map_err(|e| shape(e.to_string()))
}

/// The algorithm as the policy names it, and the bits of an RSA key.
fn algorithm(key: &PublicKey) -> (String, Option<u32>) {
    match key.public_params() {
        PublicParams::RSA(rsa) => {
            ("rsa".to_owned(), Some(u32::try_from(rsa.key.n().bits()).unwrap_or(u32::MAX)))
        }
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
) -> Result<(String, Vec<u8>), EnvelopeError> {
    let (signature, payload) = take_apart(bytes)?;
    let shape = |problem: &str| EnvelopeError::Shape(problem.to_owned());
    if numbers(bytes, &signature).is_none_or(|(found, shortest)| found != shortest) {
        return Err(shape("the signature's numbers are not written in the shortest way"));
    }
    // A text signature ignores line ends (RFC 9580, 5.2.1), so it would fit more than one statement.
    if signature.version() != SignatureVersion::V4 || signature.typ() != Some(SignatureType::Binary) {
        return Err(shape("the signature must be a version 4 signature over binary data"));
    }
    let hash = signature.hash_alg().ok_or_else(|| shape("the signature has no hash algorithm"))?;
    if !hash_name(hash).is_some_and(|name| algorithms.hashes.contains(name)) {
        return Err(EnvelopeError::Algorithm(format!("a signature with {hash:?}")));
    }
    let subpackets = signature.config().map(|c| c.hashed_subpackets().chain(c.unhashed_subpackets()));
    if !subpackets.is_some_and(|mut all| all.all(is_plain)) {
        return Err(shape("the signature says more than when and by whom it was made"));
    }
    // A key ID has only 64 bits, and two keys with the same one can be made on purpose.
    let issuers = signature.issuer_fingerprint();
    let [issuer] = issuers.as_slice() else {
        return Err(shape("the signature must name the fingerprint of its one issuer"));
    };
    let issuer = format!("{issuer:x}");
    let certificate = ring.get(&issuer).ok_or_else(|| EnvelopeError::UnknownKey(issuer.clone()))?;
    let made =
        signature.config().into_iter().flat_map(|c| c.hashed_subpackets()).filter_map(|p| match p.data {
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
pub(super) fn take_apart(bytes: &[u8]) -> Result<(Signature, Vec<u8>), EnvelopeError> {
    let packets = read_packets(bytes)?;
    let (literal, signature) = match <[Packet; 3]>::try_from(packets) {
        Ok([Packet::OnePassSignature(_), Packet::LiteralData(l), Packet::Signature(s)]) => (l, s),
        Ok(_) => return Err(EnvelopeError::Shape("unexpected packets".to_owned())),
        Err(packets) => match <[Packet; 2]>::try_from(packets) {
            Ok([Packet::Signature(s), Packet::LiteralData(l)]) => (l, s),
            _ => return Err(EnvelopeError::Shape("there must be one literal and one signature".to_owned())),
        },
    };
    if !literal.is_binary() {
        return Err(EnvelopeError::Shape("the literal must be binary".to_owned()));
    }
    if literal.data().len() > MAX_SNAPSHOT_BYTES {
        return Err(EnvelopeError::TooLong(literal.data().len()));
    }
    Ok((signature, literal.data().to_vec()))
}

fn read_packets(bytes: &[u8]) -> Result<Vec<Packet>, EnvelopeError> {
    // Three is the most that is accepted; a file of thousands of packets ends here.
    let parser = PacketParser::new(BufReader::new(bytes)).take(4);
    let packets: Result<Vec<_>, _> = parser.collect();
    packets.map_err(|e| EnvelopeError::Shape(e.to_string()))
}

//! SSH signatures: one line of statement, then an armored SSHSIG over it.

use super::{EnvelopeError, Result, check_key, shape};
use cairn_rules::Algorithms;
use ssh_key::public::{KeyData, RsaPublicKey};
use ssh_key::{Algorithm, HashAlg, LineEnding, PublicKey, SshSig};
use std::collections::BTreeMap;

/// What the signature is for; one made for git or a login does not fit.
pub const NAMESPACE: &str = "cairn";

/// Reads a `.pub` file.
pub fn read_key(bytes: &[u8], algorithms: &Algorithms) -> Result<PublicKey> {
    let no_key = |problem: String| shape(format!("not an SSH public key ({problem})"));
    let text = std::str::from_utf8(bytes).map_err(|e| no_key(e.to_string()))?;
    let key = PublicKey::from_openssh(text.trim_end()).map_err(|e| no_key(e.to_string()))?;
    // The reader passes over wrong lengths inside; ssh-keygen does not.
    let exact = key.to_openssh().map_err(|e| no_key(e.to_string()))?;
    if !text.split_whitespace().take(2).eq(exact.split_whitespace().take(2)) {
        return Err(no_key("it is not written as ssh-keygen writes it".to_owned()));
    }
    let (name, bits) = match key.key_data() {
        KeyData::Rsa(rsa) => ("ssh-rsa".to_owned(), Some(modulus_bits(rsa))),
        _ => (key.algorithm().to_string(), None),
    };
    check_key("SSH", &name, bits, &algorithms.ssh, algorithms.rsa_minimum_bits).map(|()| key)
}

fn modulus_bits(key: &RsaPublicKey) -> usize {
    rsa::BigUint::from_bytes_be(key.n.as_positive_bytes().unwrap_or_default()).bits()
}

/// `SHA256:…`, as `ssh-keygen -l` prints it.
pub fn fingerprint(key: &PublicKey) -> String {
    key.fingerprint(HashAlg::Sha256).to_string()
}

/// The number that its secret half belongs to, as an OpenPGP key of the same secret has it.
pub fn secret(key: &PublicKey) -> Vec<u8> {
    match key.key_data() {
        KeyData::Ed25519(key) => key.0.to_vec(),
        KeyData::SkEd25519(key) => key.public_key().0.to_vec(),
        KeyData::Rsa(key) => key.n.as_positive_bytes().unwrap_or_default().to_vec(),
        KeyData::Ecdsa(key) => super::openpgp::point(key.as_sec1_bytes()),
        // No policy lists any other.
        _ => fingerprint(key).into_bytes(),
    }
}

/// Checks a file and gives the signer's fingerprint and the statement.
pub fn open(
    bytes: &[u8],
    ring: &BTreeMap<String, PublicKey>,
    algorithms: &Algorithms,
) -> Result<(String, Vec<u8>)> {
    let end =
        bytes.iter().position(|b| *b == b'\n').ok_or_else(|| shape("no signature after the statement"))?;
    let (line, armor) = bytes.split_at(end + 1);
    let armor = std::str::from_utf8(armor).map_err(|_| shape("the signature is not armored text"))?;
    let signature = SshSig::from_pem(armor).map_err(shape)?;
    // The reader passes over wrong lengths inside, old versions and what is reserved; other
    // readers pass over text before, after and between the lines. So it must be exactly
    // what `ssh-keygen -Y sign` prints.
    let exact = signature.to_pem(LineEnding::LF).map_err(shape)?;
    let plain = signature.version() == SshSig::VERSION && signature.reserved().is_empty();
    if !plain || format!("{}\n", exact.trim_end()) != armor {
        return Err(shape("after the statement there must be one signature as ssh-keygen writes it"));
    }
    // RSA with SHA-1 is called `ssh-rsa` in the signature, whatever the message's hash.
    let weak = matches!(signature.signature().algorithm(), Algorithm::Rsa { hash: None } | Algorithm::Dsa);
    let hash = match signature.hash_alg() {
        HashAlg::Sha256 => "sha256",
        HashAlg::Sha512 => "sha512",
        _ => return Err(EnvelopeError::Algorithm("the signature's hash".to_owned())),
    };
    if weak || !algorithms.hashes.contains(hash) {
        return Err(EnvelopeError::Algorithm(format!("a signature with {hash}")));
    }
    let signer = PublicKey::from(signature.public_key().clone());
    let fingerprint = fingerprint(&signer);
    let key = ring.get(&fingerprint).ok_or_else(|| EnvelopeError::UnknownKey(fingerprint.clone()))?;
    // The signature carries a public key of its own (PROTOCOL.sshsig), which only served to look up the trusted one.
    match key.verify(NAMESPACE, line, &signature) {
        Ok(()) => Ok((fingerprint, line[..end].to_vec())),
        Err(_) => Err(EnvelopeError::BadSignature),
    }
}

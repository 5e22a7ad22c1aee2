//! The keys in gpg's keyring, and the certificate that goes into `trust/keys` for one of them.

use crate::program;
use cairn_core::{Failure, Result};
use std::process::Command;

/// A primary key or a subkey.
#[derive(Debug, Clone, Default)]
pub struct Key {
    /// Lower-case hex, as is `primary`.
    pub fingerprint: String,
    pub primary: String,
    /// It is meant for signing, and is neither revoked nor expired.
    pub signs: bool,
    /// Its secret half is here, or on a smartcard that gpg knows.
    pub has_secret: bool,
    /// When it or its primary key expires.
    pub expires: Option<i64>,
    algorithm: String,
    created: i64,
    grip: String,
}

impl Key {
    pub fn is_primary(&self) -> bool {
        self.fingerprint == self.primary
    }

    /// An armored certificate whose primary key is this key.
    ///
    /// podman 4 and skopeo 1.9 accept signatures only from primary keys. So a subkey certifies a user id itself,
    /// which costs one signature and changes neither its fingerprint nor gpg's keyring.
    pub fn certificate(&self, person: &str) -> Result<Vec<u8>> {
        let mut gpg = Command::new("gpg");
        gpg.args(["--batch", "--armor"]);
        if self.is_primary() {
            return program::output(gpg.args(["--export", &self.fingerprint]), b"");
        }
        let Key { algorithm, grip, created, primary, .. } = self;
        let parameters = format!(
            "%pubring -\nKey-Type: {algorithm}\nKey-Grip: {grip}\nKey-Usage: sign\nCreation-Date: seconds={created}\n\
             Expire-Date: 0\nName-Real: {person}\nName-Comment: signing subkey of {primary}\n%commit\n"
        );
        program::output(gpg.arg("--generate-key"), parameters.as_bytes())
    }
}

/// The keys of the certificates that `wanted` names, or of all.
pub fn list(wanted: Option<&str>) -> Result<Vec<Key>> {
    let options = ["--batch", "--with-colons", "--with-secret", "--with-keygrip", "--list-keys", "--"];
    Ok(parse(&program::text(Command::new("gpg").args(options).args(wanted))?))
}

/// The key or subkey with this fingerprint.
pub fn find(fingerprint: &str) -> Option<Key> {
    list(Some(fingerprint)).ok()?.into_iter().find(|key| key.fingerprint == fingerprint)
}

/// The key that will sign for the certificate that `wanted` names.
pub fn signing_key(wanted: &str) -> Result<Key> {
    choose(&list(Some(wanted.trim_end_matches('!')))?, wanted)
}

/// The subkey that was named, else the primary key, else the newest subkey; one with a secret half comes first.
fn choose(keys: &[Key], wanted: &str) -> Result<Key> {
    let certificates = keys.iter().filter(|key| key.is_primary()).count();
    if certificates != 1 {
        return Err(Failure::usage(format!("{wanted} names {certificates} keys in gpg's keyring, not one"))
            .hint("gpg --list-keys --with-fingerprint"));
    }
    let id = wanted.trim_start_matches("0x").trim_end_matches('!').to_lowercase();
    let named = keys.iter().find(|key| !key.is_primary() && id.len() >= 8 && key.fingerprint.ends_with(&id));
    let signing = named.map_or(keys, std::slice::from_ref).iter().filter(|key| key.signs);
    let refused = Failure::usage(format!("the key {wanted} cannot sign"));
    match signing.max_by_key(|key| (key.has_secret, key.is_primary(), key.created)) {
        Some(key) if key.is_primary() || key.has_secret => Ok(key.clone()),
        Some(_) => Err(refused
            .cause("it signs with a subkey whose secret key is not here")
            .hint("its owner must run this command; with a smartcard, run gpg --card-status first")),
        None => Err(refused
            .cause("it has expired, is revoked, or has no key that is meant for signing")
            .hint(format!("gpg --quick-add-key {} ed25519 sign", keys[0].primary))),
    }
}

/// Reads the format of `--with-colons`.
fn parse(listing: &str) -> Vec<Key> {
    let mut keys: Vec<Key> = Vec::new();
    for line in listing.lines() {
        let field = |number: usize| line.split(':').nth(number - 1).unwrap_or_default();
        match (field(1), keys.last_mut()) {
            (kind @ ("pub" | "sub"), _) => {
                let primary = keys.iter().rfind(|key| kind == "sub" && key.is_primary());
                let key = Key {
                    primary: primary.map(|key| key.fingerprint.clone()).unwrap_or_default(),
                    signs: field(12).contains('s') && !matches!(field(2), "r" | "e" | "i" | "d"),
                    has_secret: !matches!(field(15), "" | "#"),
                    expires: field(7)
                        .parse()
                        .ok()
                        .into_iter()
                        .chain(primary.and_then(|key| key.expires))
                        .min(),
                    algorithm: field(4).to_owned(),
                    created: field(6).parse().unwrap_or_default(),
                    ..Key::default()
                };
                keys.push(key);
            }
            ("fpr", Some(key)) if key.fingerprint.is_empty() => {
                key.fingerprint = field(10).to_lowercase();
                if key.primary.is_empty() {
                    key.primary.clone_from(&key.fingerprint);
                }
            }
            ("grp", Some(key)) => field(10).clone_into(&mut key.grip),
            _ => {}
        }
    }
    keys
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn with_an_offline_primary_key_the_live_subkey_on_the_card_signs() {
        let keys = parse(
            "pub:u:255:22:A:100:900::u:::scSC:::#:\nfpr:::::::::AAAAAAAA:\n\
             sub:u:255:22:B:200::::::s:::D276000124:\nfpr:::::::::BBBBBBBB:\n\
             sub:r:255:22:C:300::::::s:::+:\nfpr:::::::::CCCCCCCC:\n\
             sub:u:255:18:D:400::::::e:::+:\nfpr:::::::::DDDDDDDD:\n",
        );
        let key = choose(&keys, "AAAAAAAA").expect("a key");
        assert_eq!((key.fingerprint.as_str(), key.expires), ("bbbbbbbb", Some(900)));
        assert!(choose(&keys, "CCCCCCCC!").is_err() && choose(&keys, "DDDDDDDD").is_err());
    }
}

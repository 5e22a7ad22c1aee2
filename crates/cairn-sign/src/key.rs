//! Adding a person's public key to `trust/keys`.

pub mod lifetime;

use crate::gpg;
use crate::policy::copies;
use crate::signer::{Signer, short, ssh_fingerprint};
use cairn_core::date::{self, DAY};
use cairn_core::{Failure, Report, Result, doing, write_whole};
use cairn_trust::envelope::EnvelopeError;
use cairn_trust::{Algorithms, Evidence, Keyring, People, Person, TrustFiles};
use std::path::{Path, PathBuf};
use toml_edit::{Array, DocumentMut, value};

/// How long a key counts unless a day is given, in seconds.
const LIFETIME: i64 = 2 * 365 * DAY;

/// Who a key is added for. All but `person` matter only if that person is new.
pub struct Owner {
    pub person: String,
    pub name: Option<String>,
    pub organisation: Option<String>,
    pub roles: Vec<String>,
}

impl Owner {
    /// The beginning of a new `person.toml`.
    fn describe(&self) -> String {
        let mut document = DocumentMut::new();
        document["name"] = value(self.name.as_deref().unwrap_or(&self.person));
        document["organisation"] = value(self.organisation.as_deref().unwrap_or("none"));
        document["roles"] = value(Array::from_iter(&self.roles));
        document.to_string()
    }
}

/// A key that is meant for signing.
pub struct NewKey {
    pub fingerprint: String,
    source: Source,
}

enum Source {
    Gpg(gpg::Key),
    Ssh(PathBuf),
}

impl NewKey {
    /// Exactly one of the two must be given.
    pub fn named(gpg: Option<&str>, ssh: Option<&Path>) -> Result<NewKey> {
        match (gpg, ssh) {
            (Some(wanted), None) => {
                let key = gpg::signing_key(wanted)?;
                Ok(NewKey { fingerprint: key.fingerprint.clone(), source: Source::Gpg(key) })
            }
            (None, Some(path)) => {
                Ok(NewKey { fingerprint: ssh_fingerprint(path)?, source: Source::Ssh(path.to_owned()) })
            }
            _ => Err(Failure::usage("give one key: --gpg FINGERPRINT or --ssh FILE.pub")),
        }
    }

    /// The only secret key that gpg has, or else the usual SSH key.
    pub fn own() -> Result<NewKey> {
        let mut keys = gpg::list(None).unwrap_or_default();
        keys.retain(|key| key.has_secret);
        if keys.iter().any(|key| key.signs) {
            keys.retain(|key| key.signs);
        }
        keys.dedup_by_key(|key| key.primary.clone());
        let in_home =
            |file: &str| Some(std::env::home_dir()?.join(".ssh").join(file)).filter(|path| path.exists());
        match (&keys[..], in_home("id_ed25519.pub").or_else(|| in_home("id_ed25519_sk.pub"))) {
            ([one], _) => NewKey::named(Some(&one.primary), None),
            ([], Some(ssh)) => NewKey::named(None, Some(&ssh)),
            ([], None) => Err(Failure::usage("you have no key to sign with")
                .hint("gpg --quick-generate-key 'Your Name <you@example.org>' ed25519 sign")),
            (keys, _) => {
                let failure = Failure::usage("gpg has several secret keys: choose one");
                Err(keys.iter().fold(failure, |failure, key| {
                    failure.hint(format!("--gpg {}", key.primary.to_uppercase()))
                }))
            }
        }
    }

    /// Its `[[key]]` table.
    fn table(&self, not_after: Option<&str>, now: i64, output: &dyn Report) -> String {
        let (kind, ending, gpg) = match &self.source {
            Source::Gpg(key) => ("openpgp", "asc", Some(key)),
            Source::Ssh(_) => ("ssh", "pub", None),
        };
        let wanted = not_after.map_or_else(|| date::show(now + LIFETIME), str::to_owned);
        let not_after = last_day(wanted, gpg, output);
        let remark = gpg
            .filter(|key| !key.is_primary())
            .map(|key| format!("# A signing subkey of {}.\n", key.primary));
        format!(
            "\n[[key]]\n{}kind = \"{kind}\"\nfile = \"{}.{ending}\"\nfingerprint = \"{}\"\n\
             not-before = \"{}\"\nnot-after = \"{not_after}\"\n",
            remark.unwrap_or_default(),
            short(&self.fingerprint),
            self.fingerprint,
            date::show(now),
        )
    }

    /// Refuses a key that is listed already, or that belongs to another person's certificate.
    fn check_unused(&self, files: &TrustFiles, own_file: &str) -> Result<()> {
        for path in files.0.keys().filter(|path| path.ends_with("/person.toml")) {
            let text = files.text(path).unwrap_or_default();
            let is_theirs =
                matches!(&self.source, Source::Gpg(key) if path != own_file && text.contains(&key.primary));
            if is_theirs || text.contains(&format!("\"{}\"", self.fingerprint)) {
                return Err(Failure::usage(format!("trust/{path} has this key already")));
            }
        }
        Ok(())
    }
}

/// `wanted`, or the day on which gpg stops signing with the key if that is earlier.
fn last_day(wanted: String, key: Option<&gpg::Key>, output: &dyn Report) -> String {
    match key.and_then(|key| key.expires).zip(date::parse(&wanted)) {
        Some((expires, wanted)) if expires < wanted.0 => {
            output.note(&format!(
                "In gpg the key expires on {}, so it counts until then.",
                date::show(expires)
            ));
            date::show(expires)
        }
        _ => wanted,
    }
}

/// A key that has been checked and not yet written.
pub struct Addition<'a> {
    key: &'a NewKey,
    /// With this key alone.
    person: Person,
    text: String,
    public: Vec<u8>,
    algorithms: Algorithms,

    evidence: Evidence,
}

impl<'a> Addition<'a> {
    /// Refuses whatever verifiers could not load. `algorithms` apply if the tree has no policy yet.
    pub fn check(
        root: &Path,
        owner: &Owner,
        key: &'a NewKey,
        not_after: Option<&str>,
        algorithms: Algorithms,
        now: i64,
        output: &dyn Report,
    ) -> Result<Addition<'a>> {
        let files = TrustFiles::read(&Evidence::tree(root)).map_err(doing("read trust/"))?;
        let path = format!("keys/{}/person.toml", owner.person);
        key.check_unused(&files, &path)?;
        let head = match files.0.contains_key(&path) {
            true => files.text(&path).map_err(doing("read trust/"))?.to_owned(),
            false => owner.describe(),
        };
        let text = head + &key.table(not_after, now, output);
        let invalid = |error| Failure::usage("this would not be a valid person.toml").cause(error);
        let mut person = Person::parse(&owner.person, &text).map_err(invalid)?;
        person.keys.retain(|listed| listed.fingerprint == key.fingerprint);
        let public = match &key.source {
            Source::Gpg(key) => key.certificate(&person.id)?,
            Source::Ssh(path) => std::fs::read(path).map_err(doing(format!("read {}", path.display())))?,
        };
        let algorithms = files.text("policy.toml").ok().and_then(Algorithms::of).unwrap_or(algorithms);
        Keyring::load(&People::new([person.clone()]).map_err(invalid)?, &algorithms, |_, _| {
            Ok(public.clone())
        })
        .map_err(|error: EnvelopeError| {
            Failure::usage("no signature by this key would count")
                .because(&error)
                .hint("use an Ed25519 key, or see [algorithms] in trust/policy.toml")
        })?;
        Ok(Addition { key, evidence: Evidence::tree(root), person, text, public, algorithms })
    }

    /// The content of its public key file.
    pub fn public(&self) -> &[u8] {
        &self.public
    }

    pub fn signer(&self) -> Result<Signer<'_>> {
        let ssh = match &self.key.source {
            Source::Ssh(path) => Some(path.as_path()),
            Source::Gpg(_) => None,
        };
        Signer::among(&self.person, self.person.keys.iter(), ssh, &self.evidence, &self.algorithms)
    }

    /// Makes one signature, which is thrown away.
    pub fn prove(&self) -> Result<()> {
        let signed = self.signer()?.sign_bytes(b"cairn: testing this key\n");
        signed.map(drop).map_err(|why| Failure::usage("this key cannot sign here").cause(why.line()))
    }

    /// Writes the public key and `person.toml`; gives the path of that.
    pub fn write(&self) -> Result<PathBuf> {
        copies::keep_for_newest(&self.evidence)?;
        let directory = self.evidence.path("trust/keys").join(&self.person.id);
        let toml = directory.join("person.toml");
        self.person.keys.iter().try_for_each(|key| write_whole(&directory.join(&key.file), &self.public))?;
        write_whole(&toml, self.text.as_bytes())?;
        Ok(toml)
    }
}

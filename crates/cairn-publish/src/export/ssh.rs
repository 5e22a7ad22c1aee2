//! For ssh-keygen: `allowed_signers`, one line a key.
//!
//! ssh-keygen checks one signature of one person. Two keys of a person have the same
//! name there, so whoever counts names counts people.
//!
//! `allowed_signers_utc` has the days as they are, in UTC, which OpenSSH reads since 9.1.
//! An older one would refuse the whole file; in `allowed_signers` the days are those of the
//! reader's time zone.

use super::Export;
use cairn_core::date;
use cairn_core::failure::Result;
use cairn_trust::envelope::SSH_NAMESPACE;
use cairn_trust::people::KeyKind;

/// Namespace and days are honoured by `ssh-keygen -Y verify`.
pub fn write(export: &Export<'_>) -> Result<()> {
    export.write("allowed_signers", signers(export, ""))?;
    export.write("allowed_signers_utc", signers(export, "Z"))
}

fn signers(export: &Export<'_>, zone: &str) -> String {
    let mut text = String::new();
    for person in export.trust.people.iter() {
        for key in person.keys.iter().filter(|k| k.kind == KeyKind::Ssh && k.revoked.is_none()) {
            let public = String::from_utf8_lossy(export.trust.key_file(person, key));
            let words: Vec<&str> = public.split_whitespace().take(2).collect();
            let day = |d: i64| date::show(d).replace('-', "") + zone;
            text += &format!(
                "{} namespaces=\"{SSH_NAMESPACE}\",valid-after=\"{}\",valid-before=\"{}\" {}\n",
                person.id,
                day(key.not_before.0),
                day(key.not_after.0),
                words.join(" ")
            );
        }
    }
    text
}

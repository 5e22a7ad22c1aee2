//! Renewing, retiring and revoking keys. Each gives the changed files of `trust/` and writes nothing.

use super::{LIFETIME, last_day};
use crate::gpg;
use crate::policy::Proposal;
use cairn_core::{Digest, Failure, Report, Result, date, doing};
use cairn_trust::quorum::CLOCK_SLACK;
use cairn_trust::{Ground, Key, KeyKind, MAX_FILE, Person, Statement, TrustFiles};
use std::collections::BTreeSet;
use toml_edit::{DocumentMut, Value, value};

/// So many digests fit into one file below `trust/`.
const KEPT_PER_FILE: usize = 14_000;

/// Some or all keys of one person.
pub struct Keys<'a> {
    proposal: &'a Proposal,
    person: &'a Person,
    keys: Vec<&'a Key>,
    files: TrustFiles,
}

impl<'a> Keys<'a> {
    pub fn of(proposal: &'a Proposal, person: &str, fingerprint: Option<&str>) -> Result<Keys<'a>> {
        let person = proposal.person(person)?;
        let is_meant =
            |key: &&Key| fingerprint.is_none_or(|given| given.eq_ignore_ascii_case(&key.fingerprint));
        let keys: Vec<&Key> = person.keys.iter().filter(is_meant).collect();
        if keys.is_empty() {
            return Err(Failure::usage(format!("{} has no such key", person.id)).suggest("key list"));
        }
        Ok(Keys { proposal, person, keys, files: proposal.files.clone() })
    }

    /// Extends the keys that are in use or, if all have ended, those that ended last.
    pub fn renew(mut self, not_after: Option<&str>, output: &dyn Report) -> Result<TrustFiles> {
        let (now, keys) = (self.proposal.now, self.unrevoked()?);
        let wanted = not_after.map_or_else(|| date::show(now + LIFETIME), str::to_owned);
        date::parse(&wanted)
            .ok_or_else(|| Failure::usage(format!("{wanted} is not a date: write it as 2027-06-30")))?;
        let last = keys.iter().map(|key| key.not_after).max();
        for key in keys.into_iter().filter(|key| key.not_after.0 > now || Some(key.not_after) == last) {
            let in_gpg = match key.kind {
                KeyKind::Openpgp => gpg::find(&key.fingerprint),
                KeyKind::Ssh => None,
            };
            let day = last_day(wanted.clone(), in_gpg.as_ref(), output);
            if date::parse(&day) <= Some(key.not_after) {
                let hint = match in_gpg {
                    // gpg's own expiry date has cut the renewal short.
                    Some(key) if day != wanted => format!(
                        "gpg --quick-set-expire {0} 2y && gpg --quick-set-expire {0} 2y '*'",
                        key.primary
                    ),
                    _ => "give a later date with --not-after".to_owned(),
                };
                return Err(Failure::failed(format!(
                    "{} already counts until {}",
                    key.fingerprint,
                    date::show(key.not_after.0)
                ))
                .hint(hint));
            }
            self.set_date(key, "not-after", &day)?;
            // podman reads the expiry date in the certificate.
            if let Some(in_gpg) = in_gpg.filter(gpg::Key::is_primary) {
                self.files.0.insert(
                    format!("keys/{}/{}", self.person.id, key.file),
                    in_gpg.certificate(&self.person.id)?,
                );
            }
        }
        Ok(self.files)
    }

    /// Revokes the keys, and lists what they have signed so far as the statements that stay.
    pub fn retire(mut self) -> Result<TrustFiles> {
        for key in self.unrevoked()? {
            let lines: Vec<String> =
                self.statements(key)?.iter().map(|digest| format!("{digest}\n")).collect();
            for (part, lines) in (1..).zip(lines.chunks(KEPT_PER_FILE)) {
                self.files.0.insert(key.kept_list(&self.person.id, part), lines.concat().into_bytes());
            }
            self.set_date(key, "revoked", &date::show(self.proposal.now))?;
        }
        Ok(self.files)
    }

    /// Revokes the keys, retired ones too, and keeps nothing.
    pub fn revoke(mut self) -> Result<TrustFiles> {
        for key in self.keys.clone() {
            let lists = format!("keys/{}/{}.", self.person.id, key.file);
            self.files.0.retain(|path, _| !(path.starts_with(&lists) && path.ends_with(".kept")));
            if key.revoked.is_none() {
                self.set_date(key, "revoked", &date::show(self.proposal.now))?;
            }
        }
        Ok(self.files)
    }

    fn unrevoked(&self) -> Result<Vec<&'a Key>> {
        let keys: Vec<&Key> = self.keys.iter().copied().filter(|key| key.revoked.is_none()).collect();
        if keys.is_empty() {
            return Err(Failure::failed(format!(
                "this key of {} is already retired or revoked",
                self.person.id
            ))
            .suggest("status"));
        }
        Ok(keys)
    }

    /// What the key has signed in the tree, unless it is dated in the future, and the objections of its owner
    /// that snapshots name.
    fn statements(&self, key: &Key) -> Result<BTreeSet<Digest>> {
        let Proposal { evidence, keyring, now, .. } = self.proposal;
        let mut kept = BTreeSet::new();
        for path in evidence.signature_paths().map_err(doing("read the signatures"))? {
            let bytes = evidence.read(&path, MAX_FILE).map_err(doing("read the signatures"))?;
            let Ok(signed) = keyring.open(&bytes, &path) else { continue };
            if signed.fingerprint == key.fingerprint {
                if signed.statement.time().is_some_and(|time| time <= now + CLOCK_SLACK) {
                    kept.insert(signed.digest);
                }
            } else if let Statement::Snapshot(snapshot) = &signed.statement {
                let own =
                    snapshot.objections.iter().filter(|one| one.ground() == Ground::Dissent(&self.person.id));
                kept.extend(own.map(|one| one.statement));
            }
        }
        Ok(kept)
    }

    fn set_date(&mut self, key: &Key, field: &str, day: &str) -> Result<()> {
        let path = format!("keys/{}/person.toml", self.person.id);
        let index = self.person.keys.iter().position(|listed| listed == key).expect("it is one of them");
        let old = self.files.text(&path).map_err(doing("read trust/"))?;
        let text = with_date(old, index, field, day)
            .ok_or_else(|| Failure::failed(format!("cannot edit trust/{path}")))?;
        self.files.0.insert(path, text.into_bytes());
        Ok(())
    }
}

/// A `person.toml` with one date of one key set. Comments and layout stay as they are.
fn with_date(text: &str, index: usize, field: &str, day: &str) -> Option<String> {
    let mut document: DocumentMut = text.parse().ok()?;
    let key = document.get_mut("key")?.get_mut(index)?.as_table_like_mut()?;
    let date = key.entry(field).or_insert(value(day)).as_value_mut()?;
    let old = std::mem::replace(date, Value::from(day));
    *date.decor_mut() = old.decor().clone();
    Some(document.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_chosen_key_changes_even_if_all_dates_are_equal() {
        let tables = "[[key]]\nnot-after = 'old'\n[[key]]\nnot-after = 'old' # card\n";
        let inline = "key = [{not-after = 'old'}, {not-after = 'old'}]\n";
        for (text, field, edited) in [
            (tables, "not-after", tables.replace("'old' #", "\"new\" #")),
            (tables, "revoked", format!("{tables}revoked = \"new\"\n")),
            (inline, "not-after", inline.replace("'old'}]", "\"new\"}]")),
            (inline, "revoked", inline.replace("}]", ", revoked = \"new\" }]")),
        ] {
            assert_eq!(with_date(text, 1, field, "new"), Some(edited));
        }
    }
}

//! Renewing, retiring and revoking keys. Each gives the changed files of `trust/` and writes nothing.

use super::{LIFETIME, last_day};
use crate::gpg;
use crate::policy::Proposal;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::report::Report;
use cairn_trust::date;
use cairn_trust::envelope::MAX_FILE;
use cairn_trust::folder::TrustFiles;
use cairn_trust::people::{Key, KeyKind, Person};
use cairn_trust::quorum::CLOCK_SLACK;
use cairn_trust::statement::Statement;
use std::collections::BTreeSet;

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
            return Err(Failure::usage(format!("{} has no such key", person.id)).hint("cairn key list"));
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
            let in_gpg = (key.kind == KeyKind::Openpgp).then(|| gpg::find(&key.fingerprint)).flatten();
            let day = last_day(wanted.clone(), in_gpg.as_ref(), output);
            if date::parse(&day) <= Some(key.not_after) {
                let hint = match in_gpg.filter(|_| day != wanted) {
                    Some(key) => format!(
                        "gpg --quick-set-expire {0} 2y && gpg --quick-set-expire {0} 2y '*'",
                        key.primary
                    ),
                    None => "give a later date with --not-after".to_owned(),
                };
                return Err(Failure::failed(format!(
                    "{} already counts until {}",
                    key.fingerprint,
                    date::show(key.not_after.0)
                ))
                .hint(hint));
            }
            self.set_end(key, &day, None)?;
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
            self.set_end(key, &date::show(key.not_after.0), Some(self.proposal.now))?;
        }
        Ok(self.files)
    }

    /// Revokes the keys, retired ones too, and keeps nothing.
    pub fn revoke(mut self) -> Result<TrustFiles> {
        for key in self.keys.clone() {
            let lists = format!("keys/{}/{}.", self.person.id, key.file);
            self.files.0.retain(|path, _| !(path.starts_with(&lists) && path.ends_with(".kept")));
            if key.revoked.is_none() {
                self.set_end(key, &date::show(key.not_after.0), Some(self.proposal.now))?;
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
            .hint("cairn status"));
        }
        Ok(keys)
    }

    /// What the key has signed in the tree, unless it is dated in the future, and the objections of its owner
    /// that snapshots name.
    fn statements(&self, key: &Key) -> Result<BTreeSet<Digest>> {
        let Proposal { evidence, keyring, policy, now, .. } = self.proposal;
        let mut kept = BTreeSet::new();
        for path in evidence.signature_paths().map_err(doing("read the signatures"))? {
            let bytes = evidence.read(&path, MAX_FILE).map_err(doing("read the signatures"))?;
            let Ok(signed) = keyring.open(&bytes, &policy.algorithms, &path) else { continue };
            if signed.fingerprint == key.fingerprint {
                kept.extend((latest_time(&signed.statement) <= now + CLOCK_SLACK).then_some(signed.digest));
            } else if let Statement::Snapshot(snapshot) = &signed.statement {
                let own = snapshot.objections.iter().filter(|named| named.person == self.person.id);
                kept.extend(own.map(|named| named.statement));
            }
        }
        Ok(kept)
    }

    fn set_end(&mut self, key: &Key, not_after: &str, revoked: Option<i64>) -> Result<()> {
        let path = format!("keys/{}/person.toml", self.person.id);
        let index = self.person.keys.iter().position(|listed| listed == key).expect("it is one of them");
        let revoked = revoked.map(date::show);
        let is_right = |text: &String| {
            let wanted = (date::parse(not_after), revoked.is_some());
            Person::parse(&self.person.id, text).is_ok_and(|person| {
                person
                    .keys
                    .get(index)
                    .is_some_and(|key| (Some(key.not_after), key.revoked.is_some()) == wanted)
            })
        };
        let old = self.files.text(&path).map_err(doing("read trust/"))?;
        let text = rewrites(old, &date::show(key.not_after.0), not_after, revoked.as_deref())
            .find(is_right)
            .ok_or_else(|| {
                Failure::failed(format!("cannot edit trust/{path}"))
                    .hint("write each date there as not-after = \"2027-06-30\"")
            })?;
        self.files.0.insert(path, text.into_bytes());
        Ok(())
    }
}

/// The text with one occurrence of the quoted day `old` changed, for each occurrence and for both forms of TOML
/// table. Parsing tells which is right, and comments and layout stay as they are.
fn rewrites<'a>(
    text: &'a str,
    old: &'a str,
    new: &'a str,
    revoked: Option<&'a str>,
) -> impl Iterator<Item = String> + 'a {
    let places = text
        .match_indices(old)
        .filter_map(|(at, _)| Some((text.get(..at.checked_sub(1)?)?, text.get(at + old.len() + 1..)?)));
    places.flat_map(move |(before, after)| {
        ["\n", ", "].map(|separator| {
            let revoked = revoked.map(|day| format!("{separator}revoked = \"{day}\"")).unwrap_or_default();
            format!("{before}\"{new}\"{revoked}{after}")
        })
    })
}

fn latest_time(statement: &Statement) -> i64 {
    match statement {
        Statement::Reproduction(said) => said.timestamp,
        Statement::Maintainer(said) | Statement::Review(said) => said.timestamp,
        Statement::Dispute(said) => said.timestamp,
        Statement::Settlement(said) => said.timestamp,
        Statement::Snapshot(said) => said.created,
        Statement::Set(entries) => entries.iter().map(latest_time).max().unwrap_or(i64::MAX),
        Statement::Root(_) => i64::MAX,
    }
}

//! The bad news that a client has seen, as a [`Bundle`] beside its `trust.json`. Whatever the evidence has lost is
//! read from there, and is verified like any other file.

use crate::directory::{WITHDRAWALS, signature_directory};
use crate::state_files::{lock_beside, read_if_present};
use crate::{Bundle, Evidence, Judge, MAX_FILE};
use cairn_format::{Failure, Result, doing, write_whole};
use cairn_rules::freshness::MAX_GAP;
use cairn_rules::{Ground, Ledger, Objection, Reproduction, Signed, Snapshot, Statement};
use std::path::PathBuf;

#[derive(Debug, Clone)]
pub(crate) struct Memory(pub PathBuf);

impl Memory {
    /// The evidence, with the remembered files that it lacks.
    pub fn complete(&self, evidence: &Evidence) -> Result<Evidence> {
        Ok(evidence.with(evidence.lacking(self.read()?)))
    }

    /// Adds files. Forgets only what the roots have revoked, and snapshots that a complete one has superseded.
    fn keep(&self, new: &Bundle, judge: &Judge) -> Result<()> {
        let trust = &judge.trust;
        let still_counts = |bytes: &[u8]| match trust.keyring.open(bytes, "") {
            Ok(Signed { statement: Statement::Snapshot(snapshot), .. })
                if !judge.adds_objections(&snapshot) =>
            {
                false
            }
            signed => signed.is_ok_and(|signed| trust.people.stands(&signed)),
        };
        let updated = |mut all: Bundle| {
            all.files.retain(|path, bytes| new.files.contains_key(path) || still_counts(bytes));
            all.files.extend(new.files.clone());
            all
        };
        let known = self.read()?;
        if updated(known.clone()) == known {
            return Ok(());
        }
        let _lock = lock_beside(&self.0)?;
        write_whole(&self.0, &updated(self.read()?).to_bytes())
    }

    fn read(&self) -> Result<Bundle> {
        let Some(bytes) = read_if_present(&self.0)? else { return Ok(Bundle::default()) };
        Bundle::parse(&bytes).ok_or_else(|| {
            Failure::failed(format!("{} is damaged", self.0.display()))
                .cause("it holds the disputes and withdrawals seen here")
                .hint("delete the file, then compare `cairn verify` with another machine")
        })
    }
}

impl Judge {
    /// Remembers the bad news in other evidence, such as a site's. Returns whether any of it is new to this judge,
    /// which must then be opened again.
    pub fn learn(&self, other: &Evidence) -> Result<bool> {
        // Clients refuse evidence that cannot be listed, and it must not block its own repair.
        let Ok(ledger) = self.trust.read(other) else { return Ok(false) };
        let new = self.trust.evidence.lacking(self.bad_news_in(&ledger, other));
        self.remember(&new)?;
        Ok(!new.files.is_empty())
    }

    /// Remembers a statement that was just signed into `path`, if it is bad news.
    pub fn remember_signed(&self, path: &str, statement: &Statement) -> Result<()> {
        if !self.must_be_kept(statement) {
            return Ok(());
        }
        let mut new = Bundle::default();
        new.insert_by_hash(
            path,
            self.trust.evidence.read(path, MAX_FILE).map_err(doing("read the signature"))?,
        );
        self.remember(&new)
    }

    /// The files that count only because this client remembers them.
    pub fn lost_files(&self) -> Vec<(&String, &Vec<u8>)> {
        let Evidence::Completed(_, lost) = &self.trust.evidence else { return Vec::new() };
        let news = self.bad_news();
        lost.files.iter().filter(|(path, _)| news.files.contains_key(*path)).collect()
    }

    /// The files that must not get lost, each named by its hash: objections, withdrawals, and what ends them.
    pub fn bad_news(&self) -> Bundle {
        self.bad_news_in(&self.trust, &self.trust.evidence)
    }

    fn bad_news_in(&self, ledger: &Ledger, evidence: &Evidence) -> Bundle {
        let is_kept = |signed: &Signed| self.must_be_kept(&signed.statement) && ledger.people.stands(signed);
        let withdrawals = ledger.withdrawals.iter().filter(|signed| is_kept(signed));
        let mut paths = Vec::from_iter(withdrawals.map(|signed| format!("{WITHDRAWALS}/{}", signed.source)));
        for ((definition, name), Signed { source, .. }) in
            ledger.statements().filter(|(_, signed)| is_kept(signed))
        {
            let is_in_set = source.contains('/');
            let directory =
                if is_in_set { "signatures".to_owned() } else { signature_directory(name, definition) };
            paths.push(format!("{directory}/{source}"));
        }
        for draft in ledger.drafts().filter(|draft| self.adds_objections(&draft.snapshot)) {
            for (file, (key, signed)) in &draft.signatures {
                if ledger.people.owner(key).is_some_and(|(_, key)| key.covers(signed)) {
                    paths.push(format!("snapshots/{}/{file}", draft.snapshot.number));
                }
            }
        }
        let mut news = Bundle::default();
        for path in paths {
            evidence.read(&path, MAX_FILE).into_iter().for_each(|bytes| news.insert_by_hash(&path, bytes));
        }
        news
    }

    fn must_be_kept(&self, statement: &Statement) -> bool {
        match statement {
            Statement::Dispute(_) | Statement::Withdrawal(_) => true,
            // Without these, what was kept would come back after it has ended.
            Statement::Settlement(_) | Statement::Reinstatement(_) => true,
            Statement::Snapshot(snapshot) => self.adds_objections(snapshot),
            Statement::Set(entries) => entries.iter().any(|entry| self.must_be_kept(entry)),
            Statement::Reproduction(Reproduction { entry: vote, .. }) => {
                let mut entries =
                    self.recent.iter().filter_map(|one| one.snapshot.listed(&vote.name, &vote.platform));
                entries.any(|entry| entry.definition == vote.definition && entry.image != vote.image)
            }
            _ => false,
        }
    }

    /// The last complete snapshot repeats whatever is still open in those before it.
    fn adds_objections(&self, pending: &Snapshot) -> bool {
        let last = self.last_complete();
        let is_new = |named: &Objection| last.is_none_or(|last| !last.objections.contains(named));
        (0..=MAX_GAP).contains(&(pending.number - last.map_or(0, |last| last.number)))
            && pending.objections.iter().any(|named| named.ground() != Ground::Removal && is_new(named))
    }

    pub(crate) fn remember(&self, new: &Bundle) -> Result<()> {
        self.memory.iter().try_for_each(|memory| memory.keep(new, self))
    }
}

//! The bad news that a client has seen, as a [`Bundle`] beside its `trust.json`. Whatever the evidence has lost is
//! read from there, and is verified like any other file.

use super::Judge;
use super::bad_news::{BadNews, must_be_kept, verify};
use crate::bundle::Bundle;
use crate::directory::Evidence;
use crate::envelope::MAX_FILE;
use crate::lock::lock_beside;
use crate::statement::Statement;
use cairn_core::atomic::write_whole;
use cairn_core::failure::{Failure, Result, doing};
use std::path::PathBuf;
use std::{fs, io};

#[derive(Debug, Clone)]
pub(crate) struct Memory(pub PathBuf);

impl Memory {
    /// The evidence, with the remembered files that it lacks.
    pub fn complete(&self, evidence: &Evidence) -> Result<Evidence> {
        Ok(evidence.with(evidence.lacking(self.read()?)))
    }

    /// Adds files. Forgets only what the roots have revoked, and snapshots that a complete one has superseded.
    fn keep(&self, new: &Bundle, judge: &Judge) -> Result<()> {
        let still_counts = |bytes: &[u8]| match verify(bytes, "", judge).map(|signed| signed.statement) {
            Some(snapshot @ Statement::Snapshot(_)) => must_be_kept(&snapshot, judge),
            other => other.is_some(),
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
        let bytes = match fs::read(&self.0) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Bundle::default()),
            bytes => bytes.map_err(doing(format!("read {}", self.0.display())))?,
        };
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
        let Ok(news) = BadNews::find(other, self) else { return Ok(false) };
        let new = self.trust.evidence.lacking(news.files);
        self.remember(&new)?;
        Ok(!new.files.is_empty())
    }

    /// Remembers a statement that was just signed into `path`, if it is bad news.
    pub fn remember_signed(&self, path: &str, statement: &Statement) -> Result<()> {
        if !must_be_kept(statement, self) {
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
        let (Evidence::Completed(_, lost), Ok(news)) = (&self.trust.evidence, self.bad_news()) else {
            return Vec::new();
        };
        lost.files.iter().filter(|(path, _)| news.files.files.contains_key(*path)).collect()
    }

    pub(crate) fn remember(&self, new: &Bundle) -> Result<()> {
        self.memory.iter().try_for_each(|memory| memory.keep(new, self))
    }
}

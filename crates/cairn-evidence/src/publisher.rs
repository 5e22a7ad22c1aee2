//! Judging somebody else's images from their address and the fingerprint of their root, without a clone.
//!
//! ```text
//! STATE/publishers/HASH/trust.json         the newest root and complete snapshot seen at this address
//!                       trust.objections   the disputes and withdrawals seen there
//!                       evidence           the last bundle that was accepted, for use offline
//! ```
//!
//! HASH comes from the address, never from anything that the publisher sends. This module uses no network:
//! the caller downloads the bundle and passes it to [`Publisher::update`].

use crate::{Bundle, DirectoryError, Evidence, Judge, Opened, Pin, StateFile, TrustState, directory};
use cairn_format::url::Address;
use cairn_format::{Digest, Failure, Kind, Result, doing, write_whole};
use cairn_rules::Verdict;
use rustix::fs::{FlockOperation, flock};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// What this client remembers of one address.
#[derive(Debug)]
pub struct Publisher {
    /// `HOST[/PATH]`, or an absolute directory.
    pub address: String,
    directory: PathBuf,
    state: StateFile,
}

impl Publisher {
    /// `state` is the directory for what must outlive a cache. The scheme, a login, a default port and a final
    /// slash are not part of an address.
    pub fn new(state: &Path, address: &str) -> Publisher {
        let parts = Address::split(address);
        let host = parts.host().trim_end_matches(":443").trim_end_matches(":80");
        let address = host.to_lowercase() + parts.path.trim_end_matches('/');
        let directory = state.join("publishers").join(Digest::of(address.as_bytes()).hex());
        Publisher { address, state: StateFile::at(directory.join("trust.json")), directory }
    }

    /// Whether a root has been accepted from this address.
    pub fn is_known(&self) -> bool {
        self.state.file.exists()
    }

    /// The last bundle that was accepted.
    pub fn cached(&self) -> Option<Vec<u8>> {
        fs::read(self.directory.join("evidence")).ok()
    }

    /// Judges by the last bundle that was accepted, until its snapshot expires.
    pub fn offline(&self, fingerprint: Option<Digest>, now: i64) -> Result<Opened> {
        let missing = || self.refusal("its signatures have not been downloaded yet");
        self.update(&self.cached().ok_or_else(missing)?, fingerprint, now)
    }

    /// Judges by a downloaded bundle, and keeps it if it has a snapshot in force. Its newest root must descend
    /// both from the root with that fingerprint and from the one remembered; at least one of them is needed.
    pub fn update(&self, bytes: &[u8], fingerprint: Option<Digest>, now: i64) -> Result<Opened> {
        let mut bundle = Bundle::parse(bytes).ok_or_else(|| self.refusal("its evidence is damaged"))?;
        // cairn never publishes a pending change, so a site that needs a root's copies has been tampered with.
        bundle.files.retain(|path, _| !(path.starts_with("trust/root/") && path.contains("/files/")));
        let bundle = Arc::new(bundle);
        let _lock = self.lock().map_err(doing(format!("lock {}", self.directory.display())))?;
        let known = self.state.read()?;
        let mut judge = self.judge(&bundle, fingerprint, known, now)?;
        self.state.remember(&mut judge, known)?;
        let cached = self.cached().unwrap_or_default();
        if cached != bytes {
            if crate::upgrade::learn_from_download(&judge, &cached)? {
                judge = self.judge(&bundle, fingerprint, known, now)?;
            }
            // A bad download must not replace the good one that offline builds rely on.
            if judge.snapshot().is_ok() {
                write_whole(&self.directory.join("evidence"), bytes)?;
            }
        }
        Ok(Opened::published(judge))
    }

    /// The pin of an image whose publisher is recorded as having no signers. Whoever can edit that record must not
    /// be able to switch off the signatures, so it is refused if a root has been accepted from this address.
    pub fn unsigned_pin(&self, name: &str, digest: Digest) -> Pin {
        if self.is_known() {
            return Pin::refused(name, digest, "its publisher has signers");
        }
        Pin::new(name, digest, Verdict::unsigned("nobody has signed this image").into())
    }

    /// The failure for an address that is not known, when no fingerprint was given.
    pub fn unknown(&self) -> Failure {
        self.refusal("the fingerprint of its root is not known here")
            .hint("add --root sha256:…, and get that from the team, not from the site")
    }

    fn judge(
        &self,
        bundle: &Arc<Bundle>,
        fingerprint: Option<Digest>,
        known: TrustState,
        now: i64,
    ) -> Result<Judge> {
        let evidence = self.state.memory().complete(&Evidence::Bundle(bundle.clone()))?;
        let refused = |error: DirectoryError| match error {
            DirectoryError::RootReplaced(_) => self.refusal(error).hint(format!(
                "only if the team confirms that it has started over: rm -r {}",
                self.directory.display()
            )),
            _ => self.refusal(error),
        };
        let pinned =
            fingerprint.map(|digest| directory::find_root(&evidence, digest)).transpose().map_err(refused)?;
        // What is remembered comes first, so that an old fingerprint cannot bring back a root whose keys were revoked.
        let start = known.root.or(pinned).ok_or_else(|| self.unknown())?;
        let judge = Judge::open(&evidence, Some(start), known.snapshot, now).map_err(refused)?;
        if pinned.is_some_and(|pinned| pinned != start) {
            judge.trust.follow(pinned).map_err(refused)?;
        }
        Ok(judge)
    }

    fn lock(&self) -> std::io::Result<File> {
        fs::create_dir_all(&self.directory)?;
        let lock = File::create(self.directory.join("lock"))?;
        flock(&lock, FlockOperation::LockExclusive)?;
        Ok(lock)
    }

    fn refusal(&self, why: impl ToString) -> Failure {
        Failure::new(Kind::Untrusted, format!("{} is not trusted", self.address)).cause(why)
    }
}

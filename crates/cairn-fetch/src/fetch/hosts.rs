//! How many requests a host gets at once, and when it gets none.
//!
//! A host starts with a few connections and gains more with every answer. A refusal (429, 503, 509) halves the
//! number for good and pauses all requests to it. A host that keeps refusing or failing, or asks for a long pause,
//! is left alone for the rest of the run.

use super::AttemptError;
use cairn_core::url::Address;
use std::collections::HashMap;
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// The most downloads at once. curl's `--parallel` has the same default.
pub const MAX_DOWNLOADS: usize = 50;
/// Connections to a host that has not answered yet.
const INITIAL: usize = 8;
/// Refusals in a row, each after a pause, that end the use of a host.
const MAX_REFUSALS: u32 = 6;
/// The same for downloads that failed after all their retries.
const MAX_FAILURES: u32 = 3;

#[derive(Debug, Default)]
pub(super) struct Hosts {
    hosts: Mutex<HashMap<String, Host>>,
    changed: Condvar,
}

#[derive(Debug, Default)]
struct Host {
    active: usize,
    answers: usize,
    /// Set by a refusal.
    limit: Option<usize>,
    paused_until: Option<Instant>,
    /// Counts pauses. Requests that were sent together and all refused count as one refusal.
    round: u32,
    refusals: u32,
    failures: u32,
    /// Why it is left alone.
    closed: Option<String>,
}

/// Permission for one request.
pub(super) struct Slot<'a> {
    hosts: &'a Hosts,
    name: String,
    round: u32,
}

impl Hosts {
    /// Waits until the host of `url` may be asked, with at most `most` requests under way.
    pub(super) fn enter(&self, url: &str, most: usize) -> Result<Slot<'_>, AttemptError> {
        let name = host_name(url).to_owned();
        let mut hosts = self.lock();
        loop {
            let host = hosts.entry(name.clone()).or_default();
            if let Some(reason) = &host.closed {
                return Err(AttemptError::LeftAlone(reason.clone()));
            }
            let pause = host.paused_until.and_then(|until| until.checked_duration_since(Instant::now()));
            if pause.is_none() && host.active < host.limit.unwrap_or(INITIAL + 2 * host.answers).min(most) {
                host.active += 1;
                return Ok(Slot { hosts: self, name, round: host.round });
            }
            hosts = match pause {
                Some(pause) => {
                    self.changed.wait_timeout(hosts, pause).unwrap_or_else(PoisonError::into_inner).0
                }
                None => self.changed.wait(hosts).unwrap_or_else(PoisonError::into_inner),
            };
        }
    }

    /// Records a download that failed after all its retries.
    pub(super) fn failed(&self, url: &str, error: &AttemptError) {
        self.change(host_name(url), |host| {
            host.failures += 1;
            if host.failures >= MAX_FAILURES {
                host.closed = Some(error.to_string());
            }
        });
    }

    fn change(&self, name: &str, change: impl FnOnce(&mut Host)) {
        change(self.lock().entry(name.to_owned()).or_default());
        self.changed.notify_all();
    }

    fn lock(&self) -> MutexGuard<'_, HashMap<String, Host>> {
        self.hosts.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Slot<'_> {
    /// The host served the request, if only with "not found".
    pub(super) fn answered(&self) {
        self.hosts.change(&self.name, |host| {
            host.answers += 1;
            (host.refusals, host.failures) = (0, 0);
        });
    }

    /// The host refused. The pause is a multiple of `backoff`, or what it `asked` for if that is longer.
    pub(super) fn refused(&self, error: &AttemptError, backoff: Duration, asked: Option<Duration>) {
        self.hosts.change(&self.name, |host| {
            if self.round == host.round {
                host.round += 1;
                host.refusals += 1;
            }
            let pause = backoff * 3u32.pow(host.refusals.clamp(1, 3) - 1);
            let until = Instant::now() + pause.max(asked.unwrap_or_default());
            host.paused_until = host.paused_until.max(Some(until));
            host.limit = Some((host.active / 2).clamp(1, host.limit.unwrap_or(MAX_DOWNLOADS)));
            if host.refusals >= MAX_REFUSALS {
                host.closed = Some(error.to_string());
            }
        });
    }

    /// The host asked for a longer pause than anybody waits for.
    pub(super) fn close(&self, error: &AttemptError) {
        self.hosts.change(&self.name, |host| host.closed = Some(error.to_string()));
    }
}

impl Drop for Slot<'_> {
    fn drop(&mut self) {
        self.hosts.change(&self.name, |host| host.active -= 1);
    }
}

/// `HOST:PORT`
fn host_name(url: &str) -> &str {
    Address::split(url).authority
}

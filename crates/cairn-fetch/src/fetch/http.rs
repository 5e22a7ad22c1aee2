//! HTTP downloads that go on where they were broken off.
//!
//! A download appends to its `.part` file. A retry, or a later run, asks for the rest
//! with a `Range` header; a server that does not know ranges answers 200 and the file
//! starts anew. Answers that asking again will not change (4xx other than 408, 416 and
//! 429, unknown host) end at once; others are tried [`TRIES`] times with growing pauses,
//! or after the pause that the server asks for in `Retry-After` if that is longer.

use super::hosts::{Hosts, MAX_DOWNLOADS};
use super::proxy::{Proxies, Route};
use super::public_address::{PrivateAddress, PublicResolver, refuse_private};
use super::{AttemptError, Logins, OnProgress, Progress, retry_after};
use crate::limits::{MAX_BYTES, SILENCE};
use crate::snapshot;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Read, Write};
use std::net::IpAddr;
use std::path::Path;
use std::time::{Duration, SystemTime};
use ureq::http::{Response, Uri};
use ureq::unversioned::resolver::DefaultResolver;
use ureq::{Agent, Body, Timeout};

/// Attempts at one URL in a row that brought less than [`STEP`]. A silent one counts twice.
const TRIES: u32 = 4;
/// So many new bytes make a broken download a step forward instead of a failed try.
const STEP: u64 = 1 << 20;
const MAX_REDIRECTS: usize = 10;
/// Connections to a snapshot archive, which blocks clients that open many.
const SNAPSHOT_CONNECTIONS: usize = 2;

/// Who names the place that is asked, and with it where that may be.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Named {
    /// The user: any place.
    ByUser,
    /// A definition: no loopback or private address, and no redirect to one.
    ByDefinition,
}

impl Named {
    /// For a URL in a project's files.
    pub(super) fn of(url: &str, logins: &Logins) -> Named {
        if logins.trusts(url) { Named::ByUser } else { Named::ByDefinition }
    }
}

/// How long anything may take.
#[derive(Debug, Clone, Copy)]
pub(super) struct Timeouts {
    /// For a connection, with TLS and a proxy's answer.
    pub connect: Duration,
    /// The longest silence, before an answer or in the middle of it.
    pub silence: Duration,
    /// Before the second try; each further one waits three times as long.
    pub pause: Duration,
    /// The longest pause that a server gets by asking for it.
    pub asked: Duration,
}

impl Default for Timeouts {
    fn default() -> Self {
        Timeouts {
            connect: Duration::from_secs(10),
            silence: SILENCE,
            pause: Duration::from_millis(500),
            asked: Duration::from_secs(60),
        }
    }
}

/// One connection pool for all downloads of a kind.
#[derive(Debug)]
pub(super) struct Client {
    anywhere: Agent,
    outward: Agent,
    hosts: Hosts,
    proxies: Proxies,
    timeouts: Timeouts,
    is_private_address: fn(IpAddr) -> bool,
    /// The longest answer, in bytes.
    pub limit: u64,
}

impl Default for Client {
    fn default() -> Self {
        let environment = Proxies::read(|name| std::env::var(name).ok());
        Client::new(Timeouts::default(), environment, super::public_address::is_private_address)
    }
}

/// Whether a failed try is worth another.
enum Failure {
    Final(AttemptError),
    Passing {
        error: AttemptError,
        /// What the server asked for.
        wait: Option<Duration>,
    },
}

impl<E: Into<AttemptError>> From<E> for Failure {
    fn from(error: E) -> Self {
        Failure::Final(error.into())
    }
}

fn passing(error: AttemptError) -> Failure {
    Failure::Passing { error, wait: None }
}

impl Client {
    pub(super) fn new(
        timeouts: Timeouts,
        proxies: Proxies,
        is_private_address: fn(IpAddr) -> bool,
    ) -> Client {
        let config = Agent::config_builder()
            .timeout_connect(Some(timeouts.connect))
            .timeout_per_read(Some(timeouts.silence))
            .timeout_per_write(Some(timeouts.silence))
            .http_status_as_error(false)
            .max_idle_connections(MAX_DOWNLOADS)
            .max_idle_connections_per_host(MAX_DOWNLOADS)
            .max_redirects(0)
            .max_redirects_will_error(false)
            .proxy(None)
            .user_agent(concat!("cairn/", env!("CARGO_PKG_VERSION")))
            .build();
        Client {
            anywhere: Agent::with_parts(config.clone(), Route::default(), DefaultResolver::default()),
            outward: Agent::with_parts(config, Route::default(), PublicResolver::new(is_private_address)),
            hosts: Hosts::default(),
            proxies,
            timeouts,
            is_private_address,
            limit: MAX_BYTES,
        }
    }

    /// Brings `url` to `part`, whose earlier bytes are kept if the server allows.
    pub(super) fn download(
        &self,
        url: &str,
        named: Named,
        part: &Path,
        progress: OnProgress<'_>,
    ) -> Result<(), AttemptError> {
        self.download_as(url, named, &Logins::default(), part, progress).map(drop)
    }

    /// The same with logins. Returns the URL after all redirects.
    pub(super) fn download_as(
        &self,
        url: &str,
        named: Named,
        logins: &Logins,
        part: &Path,
        progress: OnProgress<'_>,
    ) -> Result<String, AttemptError> {
        let (mut tried, mut pause) = (0, self.timeouts.pause);
        loop {
            let had = size(part);
            let (error, wait) = match self.once(url, named, logins, part, progress) {
                Ok(url) => return Ok(url),
                Err(Failure::Final(error)) => return Err(error),
                Err(Failure::Passing { error, wait }) => (error, wait),
            };
            if size(part) >= had + STEP {
                (tried, pause) = (0, self.timeouts.pause);
            }
            tried += if matches!(error, AttemptError::Silent(_)) { 2 } else { 1 };
            let wait = wait.unwrap_or_default().max(pause);
            if tried >= TRIES {
                self.hosts.failed(url, &error);
                return Err(error);
            }
            std::thread::sleep(wait);
            pause *= 3;
        }
    }

    fn once(
        &self,
        url: &str,
        named: Named,
        logins: &Logins,
        part: &Path,
        progress: OnProgress<'_>,
    ) -> Result<String, Failure> {
        let have = size(part);
        let most = if snapshot::split(url).is_some() { SNAPSHOT_CONNECTIONS } else { MAX_DOWNLOADS };
        let mut url = url.to_owned();
        for _ in 0..=MAX_REDIRECTS {
            let slot = self.hosts.enter(&url, most)?;
            let response = self.ask(&url, named, logins, have)?;
            let code = response.status().as_u16();
            if matches!(code, 200 | 206 | 404) {
                slot.answered();
            }
            let range = ContentRange::of(&response);
            match code {
                200 => return self.receive(response, File::create(part)?, (0, None), progress).map(|()| url),
                206 if range.start == Some(have) => {
                    let file = OpenOptions::new().create(true).append(true).open(part)?;
                    return self.receive(response, file, (have, range.total), progress).map(|()| url);
                }
                // All of it was there already.
                416 if have > 0 && range.total == Some(have) => return Ok(url),
                // The rest that was asked for does not fit the server's file: start anew.
                206 | 416 if have > 0 => {
                    fs::remove_file(part)?;
                    return Err(passing(status(416, &url, self)));
                }
                301 | 302 | 303 | 307 | 308 => {
                    url = redirected(
                        &url,
                        header(&response, "location").ok_or_else(|| status(code, &url, self))?,
                    );
                }
                408 | 429 | 500..=599 => {
                    let wait = header(&response, "retry-after")
                        .and_then(|value| retry_after::seconds(value, SystemTime::now()));
                    if let Some(wait) = wait.filter(|wait| *wait > self.timeouts.asked) {
                        let error = AttemptError::Busy(code, wait);
                        slot.close(&error);
                        return Err(error.into());
                    }
                    let error = status(code, &url, self);
                    if error.is_refusal() {
                        slot.refused(&error, self.timeouts.pause, wait);
                    }
                    return Err(Failure::Passing { error, wait });
                }
                _ => return Err(status(code, &url, self).into()),
            }
        }
        Err(AttemptError::Network(format!("more than {MAX_REDIRECTS} redirects")).into())
    }

    /// One request for what follows the first `have` bytes.
    fn ask(&self, url: &str, named: Named, logins: &Logins, have: u64) -> Result<Response<Body>, Failure> {
        let uri: Uri = url.parse().map_err(|e| AttemptError::Network(format!("{url}: {e}")))?;
        match uri.scheme_str() {
            Some("http") => {}
            Some("https") if cfg!(feature = "https") => {}
            Some("https") => return Err(AttemptError::NoHttps.into()),
            _ => return Err(AttemptError::UnknownScheme.into()),
        }
        let proxy = self.proxies.of(&uri)?;
        let agent = match named {
            Named::ByUser => &self.anywhere,
            Named::ByDefinition => {
                // A proxy resolves names itself, so what needs no resolving is looked at here.
                refuse_private(&uri, self.is_private_address)?;
                &self.outward
            }
        };
        let config = agent.get(&uri).config();
        #[cfg(feature = "https")]
        let config = config.tls_config(super::roots::for_request(&uri, proxy.as_ref()));
        let mut request = config.proxy(proxy).build();
        if let Some(header) = logins.header(url) {
            request = request.header("Authorization", header);
        }
        if have > 0 {
            request = request.header("Range", format!("bytes={have}-"));
        }
        request.call().map_err(|error| self.classify(error))
    }

    fn classify(&self, error: ureq::Error) -> Failure {
        match error {
            ureq::Error::HostNotFound => AttemptError::Network("no such host".to_owned()).into(),
            ureq::Error::BadUri(_) => AttemptError::Network(error.to_string()).into(),
            ureq::Error::Other(other) => match other.downcast::<PrivateAddress>() {
                Ok(inward) => AttemptError::PrivateAddress(inward.0).into(),
                Err(other) => passing(AttemptError::Network(other.to_string())),
            },
            ureq::Error::Timeout(Timeout::Connect | Timeout::Resolve) => {
                passing(AttemptError::Silent(self.timeouts.connect))
            }
            ureq::Error::Timeout(_) => passing(AttemptError::Silent(self.timeouts.silence)),
            error if error.to_string().contains("UnknownIssuer") => AttemptError::UnknownAuthority.into(),
            // The standard library says only by its text that a name exists nowhere.
            ureq::Error::Io(error) if error.to_string().ends_with("Name or service not known") => {
                AttemptError::Network("no such host".to_owned()).into()
            }
            ureq::Error::Io(error) => passing(AttemptError::Network(error.to_string())),
            error => passing(AttemptError::Network(error.to_string())),
        }
    }

    /// Writes an answer to `file`, behind as many bytes as it has, up to as many as it is to have.
    fn receive(
        &self,
        response: Response<Body>,
        mut file: File,
        (have, total): (u64, Option<u64>),
        progress: OnProgress<'_>,
    ) -> Result<(), Failure> {
        let total = total.or_else(|| response.body().content_length().map(|rest| have + rest));
        let mut body = response.into_body().into_reader();
        let mut buffer = vec![0; 64 * 1024];
        let mut bytes = have;
        loop {
            let n = match body.read(&mut buffer) {
                Ok(0) => break,
                Ok(n) => n,
                Err(e) if is_timeout(&e) => return Err(passing(AttemptError::Silent(self.timeouts.silence))),
                Err(_) => return Err(passing(AttemptError::Cut { bytes, total })),
            };
            bytes += n as u64;
            if bytes > self.limit {
                return Err(AttemptError::TooLarge(self.limit).into());
            }
            file.write_all(&buffer[..n])?;
            progress(Progress { bytes, total });
        }
        match total {
            Some(total) if bytes < total => Err(passing(AttemptError::Cut { bytes, total: Some(total) })),
            _ => Ok(()),
        }
    }
}

fn is_timeout(error: &io::Error) -> bool {
    let inner = error.get_ref().and_then(|inner| inner.downcast_ref::<ureq::Error>());
    matches!(inner, Some(ureq::Error::Timeout(_))) || error.kind() == io::ErrorKind::TimedOut
}

/// What a server said, and who spoke for it.
fn status(code: u16, url: &str, client: &Client) -> AttemptError {
    let proxy = url.parse().ok().and_then(|uri| client.proxies.of(&uri).ok().flatten());
    let proxy = proxy.map(|proxy| format!("{}:{}", proxy.host(), proxy.port()));
    AttemptError::Status { code, proxy }
}

fn size(part: &Path) -> u64 {
    part.metadata().map_or(0, |m| m.len())
}

/// Where a redirect from `url` leads.
pub(super) fn redirected(url: &str, to: &str) -> String {
    let base: ureq::http::Uri = url.parse().unwrap_or_default();
    let (Some(scheme), Some(authority)) = (base.scheme(), base.authority()) else { return to.to_owned() };
    let (directory, _) = base.path().rsplit_once('/').unwrap_or_default();
    let absolute = to.find(':').is_some_and(|at| to[..at].bytes().all(|c| c.is_ascii_alphanumeric()));
    match to {
        _ if absolute => to.to_owned(),
        _ if to.starts_with("//") => format!("{scheme}:{to}"),
        _ if to.starts_with('/') => format!("{scheme}://{authority}{to}"),
        _ => format!("{scheme}://{authority}{directory}/{to}"),
    }
}

/// `Content-Range: bytes START-END/TOTAL`, or `bytes */TOTAL`; what is not stated is `None`.
#[derive(Debug, Default, PartialEq, Eq)]
struct ContentRange {
    start: Option<u64>,
    total: Option<u64>,
}

impl ContentRange {
    fn of(response: &Response<Body>) -> ContentRange {
        let value = header(response, "content-range");
        value.and_then(|value| value.strip_prefix("bytes ")).map(Self::parse).unwrap_or_default()
    }

    fn parse(value: &str) -> ContentRange {
        let (range, total) = value.split_once('/').unwrap_or((value, "*"));
        let start = range.split('-').next().and_then(|start| start.trim().parse().ok());
        ContentRange { start, total: total.trim().parse().ok() }
    }
}

fn header<'a>(response: &'a Response<Body>, name: &str) -> Option<&'a str> {
    response.headers().get(name)?.to_str().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_redirect_leads_where_a_browser_would_go() {
        let from = "http://a.example:80/pool/x?old=/y#z";
        for (to, want) in [
            ("https://b.example/x", "https://b.example/x"),
            ("//b.example/x", "http://b.example/x"),
            ("/x?y", "http://a.example:80/x?y"),
            ("z", "http://a.example:80/pool/z"),
            ("z/a:b", "http://a.example:80/pool/z/a:b"),
        ] {
            assert_eq!(redirected(from, to), want, "{to}");
        }
        assert_eq!(redirected("http://a.example", "x"), "http://a.example/x");
    }

    #[test]
    fn a_range_is_read_as_servers_write_it() {
        let range = |start, total| ContentRange { start, total };
        assert_eq!(ContentRange::parse("20-53/54"), range(Some(20), Some(54)));
        assert_eq!(ContentRange::parse("20-53/*"), range(Some(20), None));
        assert_eq!(ContentRange::parse("*/54"), range(None, Some(54)));
    }
}

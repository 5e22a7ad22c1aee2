//! What went wrong at each place, in words that say what to do.

use super::{INDEXES, Logins};
use cairn_core::digest::Digest;
use cairn_core::url::Address;
use std::io;
use std::time::Duration;

/// Why one place did not yield a source.
#[derive(Debug, thiserror::Error)]
pub enum AttemptError {
    /// The bytes are not the ones asked for. They have been deleted.
    #[error("expected {expected}, got {got}")]
    WrongHash {
        /// What the definition states.
        expected: Digest,
        /// What arrived.
        got: Digest,
    },
    /// The server, or the proxy in front of it, answered with an error.
    #[error("{}{}", status(*code), by_proxy(proxy.as_deref()))]
    Status {
        /// 404 and so on.
        code: u16,
        /// `HOST:PORT` of the proxy that was asked.
        proxy: Option<String>,
    },
    /// The server is busy for longer than anybody wants to wait.
    #[error("{}, and asks to try again in {} seconds", status(*.0), .1.as_secs())]
    Busy(u16, Duration),
    /// The host has refused or failed too often in this run.
    #[error("this host is skipped after an earlier failure: {0}")]
    LeftAlone(String),
    /// No connection, or no further byte, for so long.
    #[error("no answer for {} seconds", .0.as_secs())]
    Silent(Duration),
    /// The connection ended too early, after every retry.
    #[error("the connection ended after {bytes} {}bytes", total.map(|total| format!("of {total} ")).unwrap_or_default())]
    Cut {
        /// What arrived.
        bytes: u64,
        /// What was announced.
        total: Option<u64>,
    },
    /// The server could not be reached, after every retry.
    #[error("{0}")]
    Network(String),
    /// The server's certificate is from an authority that this machine does not know.
    #[error(
        "its certificate is from an authority that this machine does not trust \
         (add a private CA to the system's certificates, or set SSL_CERT_FILE)"
    )]
    UnknownAuthority,
    /// A definition leads to this machine or a private network.
    #[error(
        "{0} is on this machine or a private network, which a definition may not access \
         (add a location that you trust to mirrors.tsv or CAIRN_SOURCES)"
    )]
    PrivateAddress(String),
    /// This program was compiled without the feature `https`.
    #[error("this cairn was built without HTTPS")]
    NoHttps,
    /// A proxy that cannot be used is never passed over.
    #[error("{0} is set, but not to the address of a proxy (http://HOST:PORT, socks5://HOST:PORT)")]
    Proxy(String),
    /// `DEBIAN_MIRROR` or its like is not a base URL.
    #[error("{0} is `{1}`: expected http://HOST/PATH, or file:/PATH")]
    Mirror(&'static str, String),
    /// More bytes than any source may have ([`crate::limits::MAX_BYTES`]).
    #[error("more than {0} bytes: refused")]
    TooLarge(u64),
    /// apt is not there, or would not download the file.
    #[error("{0}")]
    Apt(String),
    /// A registry's client is not there, or does not know the file.
    #[error("{0}")]
    Client(String),
    /// A location that is neither `http://`, `https://`, `file:`, nor a registry's.
    #[error("not a location cairn can fetch from (http, https, file or ${{DEBIAN_MIRROR}}/…)")]
    UnknownScheme,
    /// Reading or writing a local file failed.
    #[error("{0}")]
    Io(#[from] io::Error),
}

impl AttemptError {
    /// The message, with the remedy for a URL that a project names.
    pub fn for_project(&self, url: &str, logins: &Logins) -> String {
        let address = Address::split(url);
        let setting = format!("{INDEXES}={}://{}", address.scheme.unwrap_or("https"), address.host());
        match self {
            Self::PrivateAddress(host) => {
                format!("{host} is on this machine or a private network (if you trust it, set {setting})")
            }
            Self::Status { code: 401 | 403, .. } if !logins.trusts(url) => {
                format!("{self} (to send it the login that the project names, set {setting})")
            }
            Self::Status { code: 401 | 403, .. } if logins.header(url).is_none() => {
                format!(
                    "{self} (you have no login for it: see docs/guides/lock-files.md, \"Private indexes\")"
                )
            }
            _ => self.to_string(),
        }
    }

    /// Whether the host is overloaded, so that asking it by other means is of no use either.
    pub(super) fn is_refusal(&self) -> bool {
        match self {
            Self::Busy(..) => true,
            Self::Status { code, .. } => is_refusal(*code),
            // These begin with the status, if there was one.
            Self::LeftAlone(reason) | Self::Apt(reason) => {
                reason.get(..3).and_then(|code| code.parse().ok()).is_some_and(is_refusal)
            }
            _ => false,
        }
    }
}

/// Whether an HTTP status means "you ask too much".
fn is_refusal(status: u16) -> bool {
    matches!(status, 429 | 503 | 509)
}

/// `404 Not Found`
fn status(code: u16) -> String {
    if code == 509 {
        return "509 Bandwidth Limit Exceeded".to_owned();
    }
    let known = ureq::http::StatusCode::from_u16(code).ok().and_then(|code| code.canonical_reason());
    format!("{code} {}", known.unwrap_or("is the answer"))
}

fn by_proxy(proxy: Option<&str>) -> String {
    proxy.map(|proxy| format!(" (through the proxy {proxy})")).unwrap_or_default()
}

/// One place that was tried, and what went wrong there.
#[derive(Debug)]
pub struct Attempt {
    /// The URL or path.
    pub place: String,
    /// The reason.
    pub error: AttemptError,
}

/// No place had the source. Displays every attempt on a line of its own.
#[derive(Debug, thiserror::Error)]
#[error("could not download {} ({checksum}){}", super::file_name(location), list(attempts))]
pub struct FetchError {
    /// The location in the definition.
    pub location: String,
    /// The hash in the definition.
    pub checksum: Digest,
    /// Every place tried, in order.
    pub attempts: Vec<Attempt>,
}

impl FetchError {
    /// Whether some place had a file of that name with other content: a reason to look
    /// before trying again, unlike a network failure.
    pub fn wrong_hash(&self) -> bool {
        self.attempts.iter().any(|a| matches!(a.error, AttemptError::WrongHash { .. }))
    }

    /// Whether a cairn with the feature `https` could get further.
    pub fn needs_https(&self) -> bool {
        self.attempts.iter().any(|a| matches!(a.error, AttemptError::NoHttps))
    }
}

fn list(attempts: &[Attempt]) -> String {
    attempts.iter().map(|a| format!("\n  {}: {}", a.place, a.error)).collect()
}

//! How long a server is waited for: one that is started again, or whose database is, comes back within minutes.

use std::time::Duration;
use tokio::time::{Instant, sleep};
use tonic::{Code, Status};

/// Longer than any server was away when it was tried.
const LIMIT: Duration = Duration::from_secs(300);
const FIRST: Duration = Duration::from_millis(200);
const MOST: Duration = Duration::from_secs(15);

/// Counts since the last success.
pub struct Backoff {
    since: Option<Instant>,
    pause: Duration,
}

impl Backoff {
    pub fn new() -> Backoff {
        Backoff { since: None, pause: FIRST }
    }

    /// Something went well.
    pub fn renew(&mut self) {
        *self = Backoff::new();
    }

    /// Waits before the next try, or gives the failure back if it is final.
    pub async fn bear(&mut self, status: Status) -> Result<(), Status> {
        let since = *self.since.get_or_insert_with(Instant::now);
        if !is_transient(&status) || since.elapsed() > LIMIT {
            return Err(status);
        }
        // Many wait for the same server: they must not all come back at once.
        let spread =
            0.5 + f64::from(std::process::id().wrapping_mul(2_654_435_761) ^ clock()) / f64::from(u32::MAX);
        sleep(self.pause.mul_f64(spread)).await;
        self.pause = (self.pause * 2).min(MOST);
        Ok(())
    }
}

/// Whether the same request may succeed later.
pub fn is_transient(status: &Status) -> bool {
    matches!(
        status.code(),
        Code::Unavailable
            | Code::ResourceExhausted
            | Code::Aborted
            | Code::DeadlineExceeded
            | Code::Internal
            | Code::Unknown
            | Code::Cancelled
    )
}

/// Different in each task at each moment, which is all that is wanted.
fn clock() -> u32 {
    let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    now.map_or(0, |now| now.subsec_nanos().wrapping_mul(2_246_822_519))
}

/// Calls until it works or there is no hope.
macro_rules! patiently {
    ($call:expr) => {{
        let mut backoff = $crate::backoff::Backoff::new();
        loop {
            match $call.await {
                Ok(answer) => break Ok(answer.into_inner()),
                Err(status) => {
                    if let Err(status) = backoff.bear(status).await {
                        break Err(status);
                    }
                }
            }
        }
    }};
}
pub(crate) use patiently;

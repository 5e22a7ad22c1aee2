//! Progress through many sources: a line that is redrawn on a terminal, and printed now and then elsewhere.

use super::{Output, duration, size};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

pub struct Meter {
    output: Output,
    verb: &'static str,
    total: usize,
    started: Instant,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    done: usize,
    failed: usize,
    bytes: u64,
    /// When the last line was shown, counted from the start.
    shown: Duration,
    on_screen: bool,
}

impl Meter {
    pub fn new(output: Output, verb: &'static str, total: usize) -> Meter {
        Meter { output, verb, total, started: Instant::now(), state: Mutex::default() }
    }

    /// Counts more finished sources and more bytes.
    pub fn advance(&self, sources: usize, bytes: u64) {
        let mut state = self.lock();
        state.done += sources;
        state.bytes += bytes;
        let elapsed = self.started.elapsed();
        // A long run must not flood a log.
        let interval = if self.output.live { 0.2 } else { (elapsed.as_secs_f64() / 4.0).clamp(1.0, 30.0) };
        if self.output.quiet || self.output.json || (elapsed - state.shown).as_secs_f64() < interval {
            return;
        }
        state.shown = elapsed;
        let line = self.line(&state, elapsed);
        state.on_screen = self.output.live;
        if self.output.live { eprint!("\x1b[K{line}\r") } else { eprintln!("{line}") }
    }

    /// Counts a source that could not be downloaded.
    pub fn fail(&self) {
        self.lock().failed += 1;
        self.advance(0, 0);
    }

    fn line(&self, &State { done, failed, bytes, .. }: &State, elapsed: Duration) -> String {
        let mut line = format!("{} {done} of {} sources, {}", self.verb, self.total, size(bytes));
        if failed > 0 {
            line += &format!(", {failed} failed");
        }
        let ended = done + failed;
        if (1..self.total).contains(&ended) {
            let left = elapsed.as_secs_f64() * (self.total - ended) as f64 / ended as f64;
            line += &format!(", about {} left", duration(left));
        }
        line
    }

    /// Clears the line while something else is printed.
    pub fn suspend(&self, print: impl FnOnce()) {
        let mut state = self.lock();
        if std::mem::take(&mut state.on_screen) {
            eprint!("\x1b[K");
        }
        print();
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Meter {
    fn drop(&mut self) {
        self.suspend(|| {});
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_download_is_not_counted_as_fetched() {
        let meter =
            Meter::new(Output { json: false, quiet: true, colours: false, live: false }, "Fetched", 3);
        meter.advance(2, 10);
        meter.fail();
        assert_eq!(meter.line(&meter.lock(), Duration::ZERO), "Fetched 2 of 3 sources, 10 B, 1 failed");
    }
}

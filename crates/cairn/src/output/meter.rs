//! Progress through many sources: a line that is redrawn on a terminal, and printed now and then elsewhere.

use super::{MOVING, Output, duration, size};
use indicatif::{ProgressBar, ProgressStyle};
use std::sync::Mutex;

pub struct Meter {
    output: Output,
    verb: &'static str,
    total: usize,
    bar: ProgressBar,
    counts: Mutex<Counts>,
}

#[derive(Default)]
struct Counts {
    done: usize,
    failed: usize,
    bytes: u64,
    /// When the last line was printed, in seconds from the start.
    printed: f64,
}

impl Meter {
    pub fn new(output: Output, verb: &'static str, total: usize) -> Meter {
        let style = ProgressStyle::with_template("{msg}").expect("a valid template");
        let bar = MOVING.add(ProgressBar::no_length().with_style(style));
        Meter { output, verb, total, bar, counts: Mutex::default() }
    }

    /// Counts more sources that are done, more that have failed, and more bytes.
    pub fn advance(&self, done: usize, failed: usize, bytes: u64) {
        let mut counts = self.counts.lock().expect("no panic while it is held");
        counts.done += done;
        counts.failed += failed;
        counts.bytes += bytes;
        let elapsed = self.bar.elapsed().as_secs_f64();
        if !self.output.quiet && !MOVING.is_hidden() {
            self.bar.set_message(self.line(&counts, elapsed));
        } else if elapsed - counts.printed >= (elapsed / 4.0).clamp(1.0, 30.0) {
            // The pauses grow, so that a long run does not flood a log.
            counts.printed = elapsed;
            self.output.note(&self.line(&counts, elapsed));
        }
    }

    fn line(&self, &Counts { done, failed, bytes, .. }: &Counts, elapsed: f64) -> String {
        let mut line = format!("{} {done} of {} sources, {}", self.verb, self.total, size(bytes));
        if failed > 0 {
            line += &format!(", {failed} failed");
        }
        let ended = done + failed;
        if (1..self.total).contains(&ended) {
            line +=
                &format!(", about {} left", duration(elapsed * (self.total - ended) as f64 / ended as f64));
        }
        line
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_download_is_not_counted_as_fetched() {
        let meter = Meter::new(Output::default(), "Fetched", 3);
        let counts = Counts { done: 2, failed: 1, bytes: 10, printed: 0.0 };
        assert_eq!(meter.line(&counts, 0.0), "Fetched 2 of 3 sources, 10 B, 1 failed");
    }
}

//! A view that moves: finished packages scroll up, running ones stay at the bottom.
//!
//! ```text
//! ✓ bootstrap/stage0  sha256:3f1c9a0b…  6.2 s
//! ▸ bootstrap/stage1  [12/31 gcc3] RUN make -C gcc all   1 m 12 s of about 8 m 10 s
//!     gcc -c -O2 reload.c
//!   1 of 9 packages · about 11 m 40 s left · Ctrl-C is safe, the next run continues
//! ```

use super::{MOVING, duration, size, visible};
use cairn_build::progress::{Event, Progress, Step};
use cairn_core::tree::Name;
use cairn_workspace::estimate::{Estimator, Tasks};
use console::{Term, measure_text_width, style, truncate_str};
use indicatif::{ProgressBar, ProgressState, ProgressStyle};
use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs::File;
use std::io::IsTerminal;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

/// How often the times at the bottom move.
const TICK: Duration = Duration::from_millis(250);

/// A step that took at least this many seconds stays on the screen.
const LONG: f64 = 10.0;

/// Lines of output below a package, if only one runs.
const OUTPUT_LINES: usize = 3;

/// The view. Dropping it leaves the terminal clean.
pub struct Live {
    bar: ProgressBar,
    estimator: Estimator,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    tasks: Tasks,
    running: BTreeMap<Name, Running>,
    done: usize,
}

struct Running {
    since: Instant,
    doing: String,
    log: Option<PathBuf>,
}

impl Live {
    pub fn new(estimator: Estimator) -> Live {
        let state: Arc<Mutex<State>> = Arc::default();
        let shown = state.clone();
        let draw = move |_: &ProgressState, out: &mut dyn Write| {
            let lines = shown.lock().expect("no panic while it is held").moving();
            let _ = out.write_str(&lines.join("\n"));
        };
        let style = ProgressStyle::with_template("{view}").expect("a valid template").with_key("view", draw);
        let bar = MOVING.add(ProgressBar::no_length().with_style(style));
        bar.enable_steady_tick(TICK);
        Live { bar, estimator, state }
    }
}

impl Progress for Live {
    fn event(&self, event: &Event) {
        // Drawing needs the state too, so that is unlocked first.
        let lasting = self.state.lock().expect("no panic while it is held").take(event, &self.estimator);
        match lasting {
            // The bar's own println ends a line with blanks instead of a line feed, which spoils a copy of the screen.
            Some(text) if std::io::stderr().is_terminal() => MOVING.suspend(|| eprintln!("{text}")),
            // A terminal that has gone away is no reason to stop a build.
            _ => self.bar.force_draw(),
        }
    }
}

/// `[12/31 gcc3]`
pub fn position(Step { index, total, stage, .. }: &Step) -> String {
    format!("[{index}/{total} {stage}]")
}

/// What is done and for how long in one line of the terminal. The first is shortened as far as the second needs.
fn fit(doing: &str, times: &str) -> String {
    let room = usize::from(Term::stderr().size().1).saturating_sub(measure_text_width(times) + 3);
    format!("{}  {times}", truncate_str(&visible(doing), room, "…"))
}

/// The last lines of a log that say something.
fn last_lines(log: &Path, count: usize) -> Vec<String> {
    let mut end = [0; 4096];
    let read =
        File::open(log).and_then(|file| file.read_at(&mut end, file.metadata()?.len().saturating_sub(4096)));
    // What cannot be read cannot be shown, and the build goes on.
    let text = String::from_utf8_lossy(&end[..read.unwrap_or(0)]).replace('\t', " ");
    let lines = text.rsplit(['\n', '\r']).filter(|line| !line.trim().is_empty());
    let mut lines = Vec::from_iter(lines.take(count).map(visible));
    lines.reverse();
    lines
}

impl State {
    /// Takes an event in; gives what stays on the screen.
    fn take(&mut self, event: &Event, estimator: &Estimator) -> Option<String> {
        match event {
            Event::Planned { packages, estimates } => {
                // Until now sources were fetched.
                *self = State { tasks: estimator.tasks(packages, estimates), ..State::default() };
            }
            Event::PackageStarted { package } => self.doing(package, "starting"),
            Event::Waiting { package } => {
                self.doing(package, "waiting for another build that is doing the same")
            }
            Event::Warning { package, text } => {
                return Some(format!("{} {package}: {}", style("Warning:").yellow(), visible(text)));
            }
            Event::Fetch { package, location, bytes, total } => {
                let of = total.map_or(String::new(), |total| format!(" of {}", size(total)));
                let address = super::redact(location);
                self.doing(
                    package,
                    &format!("fetching {}  {}{of}", address.rsplit('/').next()?, size(*bytes)),
                );
            }
            Event::StepStarted(step) => {
                self.doing(&step.package, &format!("{} {}", position(step), step.text))
            }
            Event::StepCached { step, seconds } => {
                self.doing(&step.package, &format!("{} {}", position(step), step.text));
                // What is there already need not be waited for.
                self.tasks.shorten(&step.package, *seconds);
            }
            Event::StepFinished { step, seconds } => {
                self.running.get_mut(&step.package)?.log = None;
                if *seconds >= LONG {
                    let line = format!("  {} {} {}", step.package, position(step), step.text);
                    return Some(style(fit(&line, &duration(*seconds))).dim().to_string());
                }
            }
            Event::Log { package, path } => self.running.get_mut(package)?.log = Some(path.clone()),
            Event::PackageFinished { package, image, seconds, steps, cached } => {
                self.end(package);
                if !cached {
                    return Some(finished(
                        &format!("{package}  {:.15}…", image.to_string()),
                        *seconds,
                        *steps,
                    ));
                }
            }
            Event::StageFinished { package, stage, seconds, steps } => {
                self.end(package);
                return Some(finished(&format!("{package}:{stage}"), *seconds, *steps));
            }
            Event::PackageFailed { package, reason } => {
                self.end(package);
                let reason =
                    reason.as_ref().map_or(String::new(), |reason| format!("\n  {}", visible(reason)));
                return Some(format!("{} {package}{reason}", style("✗").red()));
            }
        }
        None
    }

    /// The package is no longer among those that run or wait.
    fn end(&mut self, package: &Name) {
        self.running.remove(package);
        self.tasks.end(package);
        self.done += 1;
    }

    fn doing(&mut self, package: &Name, doing: &str) {
        let now = Running { since: Instant::now(), doing: String::new(), log: None };
        self.running.entry(package.clone()).or_insert(now).doing = doing.to_owned();
    }

    fn spent(&self, package: &Name) -> f64 {
        self.running.get(package).map_or(0.0, |running| running.since.elapsed().as_secs_f64())
    }

    /// The lines at the bottom.
    fn moving(&self) -> Vec<String> {
        let mut lines = Vec::new();
        let output = if self.running.len() == 1 { OUTPUT_LINES } else { 1 };
        for (name, running) in &self.running {
            let spent = self.spent(name);
            let times = match self.tasks.seconds(name) {
                Some(last) if last > spent => format!("{} of about {}", duration(spent), duration(last)),
                _ => duration(spent),
            };
            lines.push(fit(&format!("▸ {name}  {}", running.doing), &times));
            let log = running.log.iter().flat_map(|log| last_lines(log, output));
            lines.extend(log.map(|line| style(fit(&format!("    {line}"), "")).dim().to_string()));
        }
        if !lines.is_empty() {
            lines.push(fit(&self.summary(), ""));
        }
        lines
    }

    fn summary(&self) -> String {
        let left = self.tasks.left(|name| self.spent(name));
        let mut text = format!("  {} of {} packages", self.done, self.tasks.count());
        match (self.tasks.is_overdue(|name| self.spent(name)), left > 0.0) {
            (true, true) => text += &format!(" · slower than expected, over {} left", duration(left)),
            (true, false) => text += " · slower than expected",
            (false, true) => text += &format!(" · about {} left", duration(left)),
            (false, false) => {}
        }
        if self.tasks.unknown() > 0 {
            text += &format!(" · {} never timed", self.tasks.unknown());
        }
        text + " · Ctrl-C is safe, the next run continues"
    }
}

fn finished(what: &str, seconds: f64, steps: f64) -> String {
    let line = format!("{} {what}  {}", style("✓").green(), duration(seconds));
    if steps > seconds + 1.0 { format!("{line} (its steps took {})", duration(steps)) } else { line }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_never_wraps_and_its_time_is_always_seen() {
        let width = usize::from(Term::stderr().size().1);
        for doing in ["RUN make ", "漢字"] {
            let line = fit(&doing.repeat(width), "1 m 12 s");
            assert!(line.ends_with("…  1 m 12 s") && measure_text_width(&line) < width, "{line}");
        }
        assert_eq!(fit("\x1b[2J", "3 s"), "\\u{1b}[2J  3 s");
    }

    #[test]
    fn what_a_step_prints_is_shown_as_text() {
        let log = std::env::temp_dir().join(format!("cairn-live-{}", std::process::id()));
        std::fs::write(&log, "one\n\n10 %\r20 %\r\n\x1b[2Jtwo\tthree\n\n")
            .expect("the directory is writable");
        let lines = last_lines(&log, 2);
        std::fs::remove_file(&log).expect("just written");
        assert_eq!(lines, ["20 %", "\\u{1b}[2Jtwo three"]);
        assert!(last_lines(&log, 2).is_empty());
    }
}

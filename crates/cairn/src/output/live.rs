//! A view that moves: finished packages scroll up, running ones stay at the bottom.
//!
//! ```text
//! ✓ bootstrap/stage0  sha256:3f1c9a0b…  6.2 s
//! ▸ bootstrap/stage1  [12/31 gcc3] RUN make -C gcc all   1 m 12 s of about 8 m 10 s
//!     gcc -c -O2 reload.c
//!   1 of 9 packages · about 11 m 40 s left · Ctrl-C is safe, the next run continues
//! ```

use super::{duration, size, visible};
use cairn_build::Progress;
use cairn_build::progress::{Event, Step};
use cairn_core::tree::Name;
use cairn_workspace::estimate::{Estimator, Tasks};
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{Read as _, Seek as _, SeekFrom, Write as _};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

/// How often the times at the bottom move.
const TICK: Duration = Duration::from_millis(250);

/// A step that took at least this many seconds stays on the screen.
const LONG: f64 = 10.0;

/// Lines of output below a package, if only one runs.
const OUTPUT_LINES: usize = 3;

/// The view. Dropping it leaves the terminal clean.
pub struct Live {
    state: Arc<Mutex<State>>,
}

struct State {
    colours: bool,
    estimator: Estimator,
    tasks: Tasks,
    running: BTreeMap<Name, Running>,
    done: usize,
    /// How long each line of the moving part is that is on the screen now.
    drawn: Vec<usize>,
    over: bool,
}

struct Running {
    since: Instant,
    doing: String,
    log: Option<PathBuf>,
}

impl Live {
    pub fn new(colours: bool, estimator: Estimator) -> Live {
        let state = Arc::new(Mutex::new(State {
            colours,
            estimator,
            tasks: Tasks::default(),
            running: BTreeMap::new(),
            done: 0,
            drawn: Vec::new(),
            over: false,
        }));
        let ticking = state.clone();
        std::thread::spawn(move || {
            loop {
                std::thread::sleep(TICK);
                let mut state = lock(&ticking);
                if state.over {
                    return;
                }
                state.redraw(&[]);
            }
        });
        Live { state }
    }

    /// Gives the terminal back; nothing is drawn from now on.
    pub fn end(&self) {
        let mut state = lock(&self.state);
        if !state.over {
            state.running.clear();
            state.redraw(&[]);
            state.over = true;
        }
    }
}

impl Drop for Live {
    fn drop(&mut self) {
        self.end();
    }
}

impl Progress for Live {
    fn event(&self, event: &Event) {
        let mut state = lock(&self.state);
        if !state.over {
            let lines = state.take(event);
            state.redraw(&lines);
        }
    }
}

fn step_line(step: &Step) -> String {
    visible(format!("[{}/{} {}] {}", step.index, step.total, step.stage, step.text))
}

/// Columns and rows of the terminal.
fn room() -> (usize, usize) {
    let size = rustix::termios::tcgetwinsize(std::io::stderr());
    size.map_or((80, 24), |size| (usize::from(size.ws_col.max(20)), usize::from(size.ws_row.max(4))))
}

/// What is done and for how long in one line of a terminal, the first shortened as far as
/// the second needs: a line that wraps could not be removed.
fn fit(doing: &str, times: &str, width: usize) -> String {
    let room = (width - 1).saturating_sub(times.chars().count() + 2);
    let line = if doing.chars().count() > room {
        doing.chars().take(room.saturating_sub(1)).chain(['…']).collect()
    } else {
        doing.to_owned()
    };
    format!("{line}  {times}").trim_end().chars().take(width - 1).collect()
}

/// The last lines of a log that say something.
fn last_lines(log: &Path, count: usize) -> Vec<String> {
    let read = || -> std::io::Result<Vec<u8>> {
        let mut file = File::open(log)?;
        let length = file.metadata()?.len();
        file.seek(SeekFrom::Start(length.saturating_sub(4096)))?;
        let mut end = Vec::new();
        file.take(4096).read_to_end(&mut end)?;
        Ok(end)
    };
    // What cannot be read cannot be shown, and the build goes on.
    let end = read().unwrap_or_default();
    let text = String::from_utf8_lossy(&end);
    let lines = text.split(['\n', '\r']).map(str::trim_end).filter(|line| !line.is_empty());
    let mut lines: Vec<String> =
        lines.rev().take(count).map(|line| visible(line).replace('\t', " ")).collect();
    lines.reverse();
    lines
}

/// A panic elsewhere must not take the view down with it.
fn lock(state: &Mutex<State>) -> MutexGuard<'_, State> {
    state.lock().unwrap_or_else(|poisoned| poisoned.into_inner())
}

impl State {
    /// Takes an event in; gives the lines that stay on the screen.
    fn take(&mut self, event: &Event) -> Vec<String> {
        match event {
            Event::Planned { packages, estimates } => {
                // Until now sources were fetched.
                self.running.clear();
                self.tasks = self.estimator.tasks(packages, estimates);
                self.done = 0;
            }
            Event::PackageStarted { package } => self.doing(package, "starting".to_owned()),
            Event::Waiting { package } => {
                self.doing(package, "waiting for another build that is doing the same".to_owned());
            }
            Event::Warning { package, text } => {
                return vec![format!("{} {package}: {}", self.paint("33", "Warning:"), visible(text))];
            }
            Event::Fetch { package, location, bytes, total } => {
                let name = visible(location.rsplit('/').next().unwrap_or(location));
                let of = total.map_or(String::new(), |t| format!(" of {}", size(t)));
                self.doing(package, format!("fetching {name}  {}{of}", size(*bytes)));
            }
            Event::StepStarted(step) => self.doing(&step.package, step_line(step)),
            Event::StepCached { step, seconds } => {
                self.doing(&step.package, step_line(step));
                // What is there already need not be waited for.
                self.tasks.shorten(&step.package, *seconds);
            }
            Event::StepFinished { step, seconds } => {
                if let Some(running) = self.running.get_mut(&step.package) {
                    running.log = None;
                }
                if *seconds >= LONG {
                    let line = format!("  {} {}", step.package, step_line(step));
                    return vec![self.paint("2", &fit(&line, &duration(*seconds), room().0))];
                }
            }
            Event::Log { package, path } => {
                if let Some(running) = self.running.get_mut(package) {
                    running.log = Some(path.clone());
                }
            }
            Event::PackageFinished { package, image, seconds, steps, cached } => {
                self.over(package);
                if !cached {
                    let short: String = image.to_string().chars().take(15).collect();
                    return vec![self.finished(&format!("{package}  {short}…"), *seconds, *steps)];
                }
            }
            Event::StageFinished { package, stage, seconds, steps } => {
                self.over(package);
                return vec![self.finished(&format!("{package}:{stage}"), *seconds, *steps)];
            }
            Event::PackageFailed { package, reason } => {
                self.over(package);
                let mut lines = vec![format!("{} {package}", self.paint("31", "✗"))];
                lines.extend(reason.iter().map(|reason| format!("  {}", visible(reason))));
                return lines;
            }
        }
        Vec::new()
    }

    /// The package is no longer among those that run or wait.
    fn over(&mut self, package: &Name) {
        self.running.remove(package);
        self.tasks.end(package);
        self.done += 1;
    }

    fn finished(&self, what: &str, seconds: f64, steps: f64) -> String {
        let all = if steps > seconds + 1.0 {
            format!(" (its steps took {})", duration(steps))
        } else {
            String::new()
        };
        format!("{} {what}  {}{all}", self.paint("32", "✓"), duration(seconds))
    }

    fn doing(&mut self, package: &Name, doing: String) {
        let now = Running { since: Instant::now(), doing: String::new(), log: None };
        self.running.entry(package.clone()).or_insert(now).doing = doing;
    }

    fn paint(&self, code: &str, text: &str) -> String {
        if self.colours { format!("\x1b[{code}m{text}\x1b[0m") } else { text.to_owned() }
    }

    fn redraw(&mut self, lasting: &[String]) {
        let (width, height) = room();
        // In a window that became narrower the terminal has wrapped them.
        let rows: usize = self.drawn.iter().map(|length| length.div_ceil(width).max(1)).sum();
        let mut screen = "\x1b[1A\x1b[2K".repeat(rows);
        for line in lasting {
            screen.push_str(line);
            screen.push('\n');
        }
        let mut moving = self.moving(width);
        moving.drain(..moving.len().saturating_sub(height - 1));
        for (line, dim) in &moving {
            screen.push_str(&if *dim { self.paint("2", line) } else { line.clone() });
            screen.push('\n');
        }
        self.drawn = moving.iter().map(|(line, _)| line.chars().count()).collect();
        // A terminal that has gone away is no reason to stop a build.
        let _ = std::io::stderr().write_all(screen.as_bytes());
    }

    /// The lines at the bottom, and whether each is less important.
    fn moving(&self, width: usize) -> Vec<(String, bool)> {
        let mut lines = Vec::new();
        let output = if self.running.len() == 1 { OUTPUT_LINES } else { 1 };
        for (name, running) in &self.running {
            let spent = running.since.elapsed().as_secs_f64();
            let about = match self.tasks.seconds(name) {
                Some(last) if last > spent => format!(" of about {}", duration(last)),
                _ => String::new(),
            };
            let times = format!("{}{about}", duration(spent));
            lines.push((fit(&format!("▸ {name}  {}", running.doing), &times, width), false));
            let log = running.log.iter().flat_map(|log| last_lines(log, output));
            lines.extend(log.map(|line| (fit(&format!("    {line}"), "", width), true)));
        }
        if !lines.is_empty() {
            lines.push((fit(&self.summary(), "", width), false));
        }
        lines
    }

    fn summary(&self) -> String {
        let spent = |name: &Name| self.running.get(name).map_or(0.0, |r| r.since.elapsed().as_secs_f64());
        let left = self.tasks.left(spent);
        let mut parts = vec![format!("  {} of {} packages", self.done, self.tasks.count())];
        match (self.tasks.is_overdue(spent), left > 0.0) {
            (true, true) => parts.push(format!("slower than expected, over {} left", duration(left))),
            (true, false) => parts.push("slower than expected".to_owned()),
            (false, true) => parts.push(format!("about {} left", duration(left))),
            (false, false) => {}
        }
        if self.tasks.unknown() > 0 {
            parts.push(format!("{} never timed", self.tasks.unknown()));
        }
        parts.push("Ctrl-C is safe, the next run continues".to_owned());
        parts.join(" · ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_never_wraps_and_its_time_is_always_seen() {
        let table = [
            ("▸ core/zlib  RUN make", "3 s", 40, "▸ core/zlib  RUN make  3 s"),
            ("▸ core/zlib  RUN make -C somewhere", "1 m 12 s", 30, "▸ core/zlib  RUN m…  1 m 12 s"),
            ("  3 of 9 packages", "", 40, "  3 of 9 packages"),
            ("  3 of 9 packages, about 11 m 40 s left", "", 20, "  3 of 9 package…"),
            ("▸ a", "1 h 00 m of about 2 h 00 m", 20, "…  1 h 00 m of abou"),
        ];
        for (doing, times, width, line) in table {
            assert_eq!(fit(doing, times, width), line);
            assert!(line.chars().count() < width);
        }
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

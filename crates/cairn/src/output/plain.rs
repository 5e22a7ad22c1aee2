//! One line for each thing that happened: for logs, pipes and continuous integration.

use super::{count, duration, size, visible};
use cairn_build::Progress;
use cairn_build::progress::Event;
use cairn_core::tree::Name;
use cairn_workspace::estimate::{Estimator, Tasks};
use std::collections::HashSet;
use std::sync::Mutex;

/// Prints to standard error. Downloads are said once, at their start.
pub struct Plain {
    estimator: Estimator,
    fetching: Mutex<HashSet<String>>,
    /// What is to be built, and how slow the machine seemed when the time was last told.
    told: Mutex<(Tasks, f64)>,
}

impl Plain {
    pub fn new(estimator: Estimator) -> Plain {
        Plain { estimator, fetching: Mutex::default(), told: Mutex::default() }
    }

    /// What there is to do, and how long it will take.
    fn planned(&self, packages: &[Name], estimates: &[Option<f64>]) -> String {
        let tasks = self.estimator.tasks(packages, estimates);
        let mut line = format!("{} to build", count(packages.len(), "package"));
        let left = tasks.left(|_| 0.0);
        if left > 0.0 {
            line += &format!(", about {}", duration(left));
        }
        if tasks.unknown() > 0 {
            line += &format!(", {} never timed", tasks.unknown());
        }
        let slowness = tasks.slowness();
        *self.told.lock().unwrap_or_else(|e| e.into_inner()) = (tasks, slowness);
        line
    }

    /// Tells the time again if the machine has turned out much slower or faster.
    fn correct_estimate(&self, event: &Event) {
        let (tasks, told) = &mut *self.told.lock().unwrap_or_else(|e| e.into_inner());
        match event {
            Event::PackageFinished { package, .. } | Event::PackageFailed { package, .. } => {
                tasks.end(package)
            }
            Event::PackageStarted { .. }
                if *told > 0.0 && !(0.8..1.25).contains(&(tasks.slowness() / *told)) =>
            {
                *told = tasks.slowness();
                eprintln!("At this machine's speed, about {} left", duration(tasks.left(|_| 0.0)));
            }
            _ => {}
        }
    }
}

impl Progress for Plain {
    fn event(&self, event: &Event) {
        match event {
            Event::Fetch { package, location, bytes, total } => {
                let mut fetching = self.fetching.lock().unwrap_or_else(|e| e.into_inner());
                if fetching.insert(location.clone()) {
                    let total = total.map_or(String::new(), |t| format!(" ({})", size(t)));
                    eprintln!("{package}: fetching {}{total}", visible(location));
                } else if Some(*bytes) == *total {
                    eprintln!("{package}: fetched {} ({})", visible(location), size(*bytes));
                }
            }
            Event::Planned { packages, estimates } => eprintln!("{}", self.planned(packages, estimates)),
            other => {
                self.correct_estimate(other);
                if let Some(line) = line(other) {
                    eprintln!("{}", visible(&line));
                }
                if let Event::PackageFailed { reason: Some(reason), .. } = other {
                    eprintln!("  {}", visible(reason));
                }
            }
        }
    }
}

/// What an event is in one line; `None` for what only a live view shows.
fn line(event: &Event) -> Option<String> {
    Some(match event {
        Event::PackageStarted { package } => format!("{package}: building"),
        Event::Waiting { package } => {
            format!("{package}: waiting for another build that is doing the same")
        }
        Event::Warning { package, text } => format!("Warning: {package}: {text}"),
        Event::StepStarted(step) => {
            format!("{}: [{}/{} {}] {}", step.package, step.index, step.total, step.stage, step.text)
        }
        Event::StepCached { step, .. } => format!(
            "{}: [{}/{} {}] {} (done before)",
            step.package, step.index, step.total, step.stage, step.text
        ),
        Event::StepFinished { step, seconds } if *seconds >= 1.0 => {
            format!("{}: [{}/{} {}] {}", step.package, step.index, step.total, step.stage, duration(*seconds))
        }
        Event::PackageFinished { package, image, seconds, steps, cached: false } => {
            format!("{package}: {image} in {}; its steps took {}", duration(*seconds), duration(*steps))
        }
        Event::StageFinished { package, stage, seconds, steps } => {
            format!("{package}:{stage} in {}; its steps took {}", duration(*seconds), duration(*steps))
        }
        Event::PackageFailed { package, .. } => format!("{package}: failed"),
        _ => return None,
    })
}

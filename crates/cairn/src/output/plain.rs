//! One line for each thing that happened: for logs, pipes and continuous integration.

use super::live::position;
use super::{count, duration, print_error, size};
use cairn_build::progress::{Event, Progress};
use cairn_workspace::estimate::{Estimator, Tasks};
use std::collections::HashSet;
use std::sync::Mutex;

/// Prints to standard error.
pub struct Plain {
    estimator: Estimator,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// The downloads that have been announced.
    fetching: HashSet<String>,
    tasks: Tasks,
    /// How slow the machine seemed when the time was last told.
    slowness: f64,
}

impl Plain {
    pub fn new(estimator: Estimator) -> Plain {
        Plain { estimator, state: Mutex::default() }
    }
}

impl Progress for Plain {
    fn event(&self, event: &Event) {
        let State { fetching, tasks, slowness } = &mut *self.state.lock().expect("no panic while it is held");
        if let Event::PackageFinished { package, .. } | Event::PackageFailed { package, .. } = event {
            tasks.end(package);
        }
        print_error(&match event {
            Event::Planned { packages, estimates } => {
                *tasks = self.estimator.tasks(packages, estimates);
                *slowness = tasks.slowness();
                let (mut line, left) = (count(packages.len(), "package") + " to build", tasks.left(|_| 0.0));
                if left > 0.0 {
                    line += &format!(", about {}", duration(left));
                }
                if tasks.unknown() > 0 {
                    line += &format!(", {} never timed", tasks.unknown());
                }
                line
            }
            Event::Fetch { package, location, total, .. } if fetching.insert(location.clone()) => {
                let total = total.map_or(String::new(), |total| format!(" ({})", size(total)));
                format!("{package}: fetching {location}{total}")
            }
            Event::Fetch { package, location, bytes, total } if Some(*bytes) == *total => {
                format!("{package}: fetched {location} ({})", size(*bytes))
            }
            Event::PackageStarted { package } => {
                // The time is told again if the machine has turned out much slower or faster.
                if *slowness > 0.0 && !(0.8..1.25).contains(&(tasks.slowness() / *slowness)) {
                    *slowness = tasks.slowness();
                    eprintln!("At this machine's speed, about {} left", duration(tasks.left(|_| 0.0)));
                }
                format!("{package}: building")
            }
            Event::Waiting { package } => {
                format!("{package}: waiting for another build that is doing the same")
            }
            Event::Warning { package, text } => format!("Warning: {package}: {text}"),
            Event::StepStarted(step) => format!("{}: {} {}", step.package, position(step), step.text),
            Event::StepCached { step, .. } => {
                format!("{}: {} {} (done before)", step.package, position(step), step.text)
            }
            Event::StepFinished { step, seconds } if *seconds >= 1.0 => {
                format!("{}: {} {}", step.package, position(step), duration(*seconds))
            }
            Event::PackageFinished { package, image, seconds, steps, cached: false } => {
                format!("{package}: {image} in {}; its steps took {}", duration(*seconds), duration(*steps))
            }
            Event::StageFinished { package, stage, seconds, steps } => {
                format!("{package}:{stage} in {}; its steps took {}", duration(*seconds), duration(*steps))
            }
            Event::PackageFailed { package, reason: Some(reason) } => {
                format!("{package}: failed\n  {reason}")
            }
            Event::PackageFailed { package, .. } => format!("{package}: failed"),
            _ => return,
        });
    }
}

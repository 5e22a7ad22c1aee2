//! Events as JSON, one object a line.
//!
//! Every object has `event`; the other members are those of the event. Members are
//! only ever added, so a script may rely on those it knows.

use super::{milliseconds, print_json};
use cairn_build::diff::{Change, Difference};
use cairn_build::progress::{Event, Progress, Step};
use serde_json::{Value, json};

/// Prints to standard output.
pub struct Events;

impl Progress for Events {
    fn event(&self, event: &Event) {
        print_json(match event {
            Event::Planned { packages, estimates } => {
                let planned = |(package, last): (_, &Option<f64>)| json!({"package": package, "last_ms": last.map(milliseconds)});
                json!({"event": "planned", "packages": Value::from_iter(packages.iter().zip(estimates).map(planned))})
            }
            Event::PackageStarted { package } => json!({"event": "package-started", "package": package}),
            Event::PackageFailed { package, .. } => json!({"event": "package-failed", "package": package}),
            Event::Waiting { package } => json!({"event": "waiting", "package": package}),
            Event::Warning { package, text } => json!({"event": "warning", "package": package, "text": text}),
            Event::Fetch { package, location, bytes, total } => {
                // A server can claim any length, and cairn's JSON has only signed numbers.
                let total = total.map(u64::cast_signed);
                json!({"event": "fetch", "package": package, "location": location, "bytes": bytes, "total": total})
            }
            Event::StepStarted(step) => of_step("step-started", step),
            Event::StepCached { step, seconds } => {
                with(of_step("step-cached", step), json!({"ms": milliseconds(*seconds)}))
            }
            Event::StepFinished { step, seconds } => {
                with(of_step("step-finished", step), json!({"ms": milliseconds(*seconds)}))
            }
            Event::Log { package, path } => {
                json!({"event": "log", "package": package, "path": path.to_string_lossy()})
            }
            Event::StageFinished { package, stage, seconds, steps } => json!({
                "event": "stage-finished",
                "package": package,
                "stage": stage,
                "ms": milliseconds(*seconds),
                "steps_ms": milliseconds(*steps),
            }),
            Event::PackageFinished { package, image, seconds, steps, cached } => json!({
                "event": "package-finished",
                "package": package,
                "image": image,
                "ms": milliseconds(*seconds),
                "steps_ms": milliseconds(*steps),
                "cached": cached,
            }),
        });
    }
}

/// An object with the members of another after its own.
pub fn with(mut object: Value, more: Value) -> Value {
    if let (Value::Object(members), Value::Object(more)) = (&mut object, more) {
        members.extend(more);
    }
    object
}

/// What every object about a step has.
pub fn of_step(event: &str, Step { package, stage, index, total, text }: &Step) -> Value {
    json!({"event": event, "package": package, "stage": stage, "step": index, "steps": total, "text": text})
}

/// The differences between two images.
pub fn differences(all: &[Difference]) -> Value {
    all.iter()
        .map(|difference| match &difference.change {
            Change::Content { part, offset, first, second, cause, .. } => json!({
                "path": difference.path,
                "part": part,
                "offset": offset,
                "first": first.escape_ascii().to_string(),
                "second": second.escape_ascii().to_string(),
                "cause": cause.word(),
                "text": difference.to_string(),
            }),
            _ => json!({"path": difference.path, "text": difference.to_string()}),
        })
        .collect()
}

//! The steps of a build and their times: for `cairn build NAME:STAGE` and `cairn log --times`.

use super::events::{of_step, with};
use super::{Output, duration, milliseconds, print_json, visible};
use cairn_build::{Part, StepTime};
use serde_json::{Value, json};

pub fn show_built(part @ Part { name, stage, steps, .. }: &Part, output: Output) {
    let cached = steps.iter().filter(|step| step.cached).count();
    let text = format!(
        "{name}:{stage} is built: {} steps, {cached} of them done before; nothing compared",
        steps.len()
    );
    output.result(&text, whole("stage-built", part));
}

pub fn show_times(part: &Part, output: Output) {
    if output.json {
        for StepTime { step, place, seconds, cpu_seconds, .. } in &part.steps {
            let times = json!({"place": place, "ms": seconds.map(milliseconds), "cpu_ms": cpu_seconds.map(milliseconds)});
            print_json(with(of_step("time", step), times));
        }
    }
    output.result(&visible(table(&part.steps)), whole("times", part));
}

fn whole(event: &str, part: &Part) -> Value {
    json!({
        "event": event,
        "package": part.name,
        "stage": part.stage,
        "steps": part.steps.len(),
        "cached": part.steps.iter().filter(|step| step.cached).count(),
        "missing": part.steps.iter().filter(|step| !step.has_run()).count(),
        "steps_ms": milliseconds(part.sum()),
    })
}

/// Stage by stage, each with its sum in front of its steps.
fn table(all: &[StepTime]) -> String {
    let sum = |steps: &[StepTime]| steps.iter().filter_map(|step| step.seconds).reduce(|a, b| a + b);
    let row =
        |seconds: Option<f64>, text: &str| format!("{:>9}  {text}", seconds.map_or("-".to_owned(), duration));
    let mut rows = Vec::new();
    for steps in all.chunk_by(|a, b| a.step.stage == b.step.stage) {
        rows.push(row(sum(steps), &steps[0].step.stage));
        rows.extend(steps.iter().map(|time| row(time.seconds, &format!("  {}", time.step.text))));
    }
    let ran = all.iter().filter(|step| step.has_run()).count();
    rows.push(row(sum(all), &format!("in all: {ran} of {} steps", all.len())));
    rows.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use cairn_build::progress::Step;

    #[test]
    fn the_time_of_a_stage_is_the_sum_of_its_steps_and_what_never_ran_has_none() {
        let package: cairn_core::tree::Name = "core/zlib".parse().expect("a good name");
        let step = |index, stage: &str, text: &str, seconds: Option<f64>| StepTime {
            step: Step { package: package.clone(), stage: stage.into(), index, total: 4, text: text.into() },
            place: format!("Containerfile:{index}"),
            seconds,
            cpu_seconds: None,
            cached: seconds.is_some(),
        };
        let steps = vec![
            step(1, "base", "COPY --from=core/gcc . /", Some(0.0)),
            step(2, "build", "RUN configure", Some(2.5)),
            step(3, "build", "RUN make", Some(72.0)),
            step(4, "package", "COPY --from=build /out /", None),
        ];
        let part = Part { name: package.clone(), stage: "package".to_owned(), steps, seconds: 0.0 };
        assert_eq!(
            table(&part.steps),
            "    0.0 s  base\n    0.0 s    COPY --from=core/gcc . /\n 1 m 15 s  build\n\
             \x20   2.5 s    RUN configure\n 1 m 12 s    RUN make\n        -  package\n\
             \x20       -    COPY --from=build /out /\n 1 m 15 s  in all: 3 of 4 steps"
        );
        assert_eq!(
            whole("times", &part).to_string(),
            r#"{"event":"times","package":"core/zlib","stage":"package","steps":4,"cached":3,"missing":1,"steps_ms":74500}"#
        );
    }
}

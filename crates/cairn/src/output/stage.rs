//! The steps of a build and their times: for `cairn build NAME:STAGE` and `cairn log --times`.

use super::{Output, duration, members, milliseconds, print_json, visible};
use cairn_build::{Part, StepTime};
use cairn_core::json::Value;

pub fn show_built(part: &Part, output: Output) {
    if output.json {
        print_json(&whole("stage-built", part));
    } else {
        let cached = part.steps.iter().filter(|step| step.cached).count();
        let (steps, label) = (part.steps.len(), format!("{}:{}", part.name, part.stage));
        println!("{label} is built: {steps} steps, {cached} of them done before; nothing compared");
    }
}

pub fn show_times(part: &Part, output: Output) {
    if output.json {
        part.steps.iter().for_each(|step| print_json(&one(step)));
        print_json(&whole("times", part));
    } else {
        print!("{}", visible(table(part)));
    }
}

fn one(time: &StepTime) -> Value {
    let ms = time.seconds.map_or(Value::Null, milliseconds);
    let cpu_ms = time.cpu_seconds.map_or(Value::Null, milliseconds);
    let rest = [("place", Value::from(time.place.as_str())), ("ms", ms), ("cpu_ms", cpu_ms)];
    Value::object([("event", Value::from("time"))].into_iter().chain(members(&time.step)).chain(rest))
}

fn whole(event: &str, part: &Part) -> Value {
    let number = |count: usize| Value::Number(count as i64);
    Value::object([
        ("event", Value::from(event)),
        ("package", part.name.as_str().into()),
        ("stage", part.stage.as_str().into()),
        ("steps", number(part.steps.len())),
        ("cached", number(part.steps.iter().filter(|step| step.cached).count())),
        ("missing", number(part.steps.iter().filter(|step| !step.has_run()).count())),
        ("steps_ms", milliseconds(part.sum())),
    ])
}

/// Stage by stage, each with its sum in front of its steps.
fn table(part: &Part) -> String {
    let mut text = String::new();
    let column = |seconds: Option<f64>| seconds.map_or("-".to_owned(), duration);
    for steps in part.steps.chunk_by(|a, b| a.step.stage == b.step.stage) {
        let sum = steps.iter().filter_map(|step| step.seconds).reduce(|a, b| a + b);
        text += &format!("{:>9}  {}\n", column(sum), steps[0].step.stage);
        for time in steps {
            text += &format!("{:>9}    {}\n", column(time.seconds), time.step.text);
        }
    }
    let ran = part.steps.iter().filter(|step| step.has_run()).count();
    text + &format!(
        "{:>9}  in all: {ran} of {} steps\n",
        column(part.steps.iter().filter_map(|step| step.seconds).reduce(|a, b| a + b)),
        part.steps.len()
    )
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
            table(&part),
            "    0.0 s  base\n    0.0 s    COPY --from=core/gcc . /\n 1 m 15 s  build\n\
             \x20   2.5 s    RUN configure\n 1 m 12 s    RUN make\n        -  package\n\
             \x20       -    COPY --from=build /out /\n 1 m 15 s  in all: 3 of 4 steps\n"
        );
        assert_eq!(
            whole("times", &part).compact(),
            r#"{"event":"times","package":"core/zlib","stage":"package","steps":4,"cached":3,"missing":1,"steps_ms":74500}"#
        );
    }
}

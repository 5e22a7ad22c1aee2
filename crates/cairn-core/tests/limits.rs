//! One definition that nobody would write must not take the time and memory of everybody else.

use std::collections::BTreeMap;

use cairn_core::containerfile::parse;
use cairn_core::image::Config;
use cairn_core::plan::{Plan, plan};

fn planned(text: &str) -> Result<Plan, String> {
    let recipe = parse("f", text).map_err(|error| error.message.to_string())?;
    let scratch = |_: &_| Some(Config::scratch("amd64"));
    plan(&recipe, None, &BTreeMap::new(), &scratch).map_err(|error| error.message.to_string())
}

fn lines(count: usize, line: impl Fn(usize) -> String) -> String {
    (0..count).map(|n| line(n) + "\n").collect()
}

#[test]
fn what_would_fill_the_memory_is_refused_with_its_line() {
    let variables = "the values of variables grow too large";
    let stages = "the variables and labels of all stages grow too large";
    let long = "x".repeat(60_000);
    let list = ["\"a\""; 15_000].join(",");
    let table = [
        (
            "doubled",
            lines(40, |n| format!("ENV A{}=x${{A{n}}}${{A{n}}}", n + 1)),
            "a variable with a value of",
        ),
        ("replaced", format!("ENV A={long}\nENV B=${{A//x/{}}}\n", "y".repeat(5000)), variables),
        (
            "compared",
            format!("ENV A={long}\n{}", lines(20, |_| format!("LABEL a=${{A#{}}}", "*x".repeat(3000)))),
            variables,
        ),
        ("opened", format!("EXPOSE {}\n", "0-65535 ".repeat(8000)), stages),
        ("inherited", lines(4500, |n| format!("LABEL a{n}=1\nFROM s{n} AS s{}", n + 1)), stages),
        (
            "in each step",
            format!("ENV {}\n{}", "a".repeat(9) + "=" + &long, lines(9000, |_| "RUN x".to_owned())),
            stages,
        ),
        ("in each list", format!("SHELL [{list}]\n{}", lines(9000, |_| "CMD x".to_owned())), stages),
        ("in each path", format!("WORKDIR /{long}\n{}", lines(9000, |_| "WORKDIR x".to_owned())), stages),
        ("many lines", lines(10_000, |_| "RUN x".to_owned()), "too many instructions"),
        ("many words", lines(60, |_| format!("COPY {} /x/", "a ".repeat(2000))), "too many words"),
        (
            "a long line",
            format!("LABEL a={long}{long}\n"),
            "a line of 120008 bytes; Docker's limit is 65,535",
        ),
    ];
    for (title, text, wanted) in table {
        let planned = planned(&format!("FROM scratch AS s0\n{text}")).map(|plan| plan.stages.len());
        let error = planned.expect_err(title);
        assert!(error.starts_with(wanted), "{title}: {error}");
    }
}

#[test]
fn what_real_packages_need_is_far_below_the_limits() {
    let stages = lines(3000, |n| format!("ENV A={n}\nFROM s{n} AS s{}", n + 1));
    let plan = planned(&format!("FROM scratch AS s0\n{stages}")).expect("3,000 stages on each other");
    let histories: usize = plan.stages.iter().map(|stage| stage.config.history.len()).sum();
    assert_eq!(histories, 3000, "only the image itself needs the history of all stages");
    let names = format!("COPY {} /x/\n", "name ".repeat(10_000));
    assert!(planned(&format!("FROM scratch\n{names}")).is_ok());
    let variables: String = (0..50).map(|n| format!(" A{n}=/usr/lib/x")).collect();
    let steps = "RUN make\n".repeat(2000);
    assert!(planned(&format!("FROM scratch\nENV{variables}\n{steps}")).is_ok());
}

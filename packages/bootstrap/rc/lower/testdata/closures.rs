// Logs 123 231 231
fn fields_are_captured_from_2021_on(log: Log) {
    let pair = Pair { a: log.loud(1), b: log.loud(2) };
    take(|| take(pair.b));
    log.note(3);
}

// Logs 12 21 21
fn a_wildcard_captures_only_before_2021(log: Log) {
    let a = log.loud(1);
    take(move || { let _ = a; });
    log.note(2);
}

// Logs 231
fn captures_drop_by_first_use_and_then_by_field(log: Log) {
    let (a, pair) = (log.loud(1), Pair { a: log.loud(2), b: log.loud(3) });
    take(|| take((pair.b, a, pair.a)));
}

// Logs 2314
fn a_call_drops_the_captures_that_the_body_leaves(log: Log) {
    let (a, b) = (log.loud(1), log.loud(2));
    (move |_c: Loud| { a.is(1); take(b) })(log.loud(3));
    log.note(4);
}

// Logs 35
fn nested_closures_write_to_the_outer_variable(log: Log) {
    let mut counts = (1, Box::new(3));
    let mut outer = || {
        let (ref mut first, _) = counts;
        *first += 1;
        (|| *counts.1 += 1)()
    };
    outer();
    outer();
    log.note(counts.0);
    log.note(*counts.1);
}

// Logs 21
fn a_failed_guard_moves_nothing(log: Log) {
    match Some(log.loud(1)) {
        Some(a) if a.is(0) => take(a),
        Some(ref a) if a.is(0) => {}
        _ => take(log.note(2)),
    }
}

// Logs 13142324
fn a_guard_runs_for_every_alternative(log: Log) {
    match ((1, 2), (3, 4)) {
        ((a, _) | (_, a), (b, _) | (_, b)) if log.note(a) && log.note(b) && false => {}
        _ => {}
    }
}

// Logs 21012
fn the_first_alternative_orders_the_drops(log: Log) {
    both(log, |log, flag| match (flag, log.loud(1), log.loud(2)) {
        (true, _a, _b) | (false, _b, _a) => {}
    });
}

// Logs 3453421
fn what_a_guard_binds_is_dropped_before_the_pattern(log: Log) {
    match (log.loud(1), log.loud(2)) {
        (a, _) | (_, a) if let (_b, _, 2) = (log.loud(3), log.loud(4).digit(), a.1) => take(log.note(5)),
        _ => {}
    }
}

// Logs 1235677
fn arms_are_tried_from_the_top(log: Log) {
    let classify = |a: Option<i8>, b: u8| {
        log.note(match (a, b) {
            (Some(-1), 0) => 1,
            (_, 1) => 2,
            (Some(-1 | 2), 2 | 3) => 3,
            (Some(-5..0), n @ 4..=5) => n,
            (None, _) => 6,
            (Some(_), _) => 7,
        })
    };
    take([classify(Some(-1), 0), classify(Some(-1), 1), classify(Some(2), 3), classify(Some(-1), 5)]);
    take([classify(None, 0), classify(Some(0), 4), classify(Some(2), 4)]);
}

// Logs 12345
fn slices_match_by_length_and_content(log: Log) {
    let classify = |bytes: &[u8]| {
        log.note(match bytes {
            [] => 1,
            b"ab" => 2,
            [0, rest @ .., last] => rest[0] + *last,
            [_, _] => 4,
            [..] => 5,
        })
    };
    take([classify(&[]), classify(b"ab"), classify(&[0, 1, 9, 2]), classify(b"ac"), classify(&[0])]);
}

// Logs 1234
fn constants_match_by_value(log: Log) {
    const LEAST: i32 = -300;
    const NESTED: (i32, &[u8], f32) = (7, &[1, 2], 0.0);
    let classify = |value: (i32, &[u8], f32)| {
        log.note(match value {
            NESTED => 1,
            (LEAST, ..) => 2,
            (LEAST..=7, _, -1.5..1.5) => 3,
            _ => 4,
        })
    };
    take([classify((7, &[1, 2], -0.0)), classify((-300, &[], 0.0)), classify((7, &[1], 0.0)), classify((8, &[], 0.0))]);
}

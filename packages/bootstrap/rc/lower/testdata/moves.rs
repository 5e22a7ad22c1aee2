// Logs 12021
fn a_conditional_move_drops_once(log: Log) {
    both(log, |log, flag| {
        let a = log.loud(1);
        if flag { take(a); }
        log.note(2);
    });
}

// Logs 13
fn flags_are_reset_in_every_round(log: Log) {
    let mut round = 1;
    while round < 4 {
        let _a;
        if round != 2 { _a = log.loud(round); }
        round += 1;
    }
}

// Logs 1326450312645
fn assignment_drops_the_old_value_if_there_is_one(log: Log) {
    both(log, |log, flag| {
        let mut pair = Pair { a: log.loud(1), b: log.loud(2) };
        if flag { take(pair.a); }
        pair.a = { log.note(3); log.loud(4) };
        (&mut pair).b = log.loud(5);
        pair = pair;
        log.note(6);
    });
}

// Logs 35124012345
fn remaining_fields_drop_in_order(log: Log) {
    both(log, |log, flag| {
        let all = (log.loud(1), (log.loud(2), log.loud(3)), log.loud(4));
        if flag { take(all.1.1) } else { take(all) }
        log.note(5);
    });
}

// Logs 316542
fn a_base_keeps_the_fields_that_are_written(log: Log) {
    let old = Pair { b: log.loud(1), a: log.loud(2) };
    take(Pair { a: log.loud(3), ..old });
    let _new = Pair { b: log.loud(4), ..Pair { a: log.loud(5), b: log.loud(6) } };
}

// Logs 291939
fn a_variant_keeps_the_fields_that_are_not_bound(log: Log) {
    fn open(log: Log, either: Either) {
        if let Either::Left(_, _b) = either {}
        log.note(9);
    }
    open(log, Either::Left(log.loud(1), log.loud(2)));
    open(log, Either::Right(log.loud(3)));
    open(log, Either::Neither);
}

// Logs 21
fn a_variant_that_changes_through_a_reference_is_dropped(log: Log) {
    fn fill(slot: &mut Option<Loud>, loud: Loud) { *slot = Some(loud) }
    let mut slot = None;
    match slot {
        Some(_a) => {}
        None => fill(&mut slot, log.loud(1)),
    }
    log.note(2);
}

// Logs 21
fn a_variant_that_changes_after_a_guard_is_dropped(log: Log) {
    fn fill(slot: &mut Option<Loud>, loud: Loud) { *slot = Some(loud) }
    let mut slot = None;
    match slot {
        ref mut empty if let None = slot => fill(empty, log.loud(1)),
        Some(_a) => {}
        None => {}
    }
    log.note(2);
}

// Logs 6752341
fn an_array_keeps_the_elements_that_are_not_bound(log: Log) {
    let array = [log.loud(1), log.loud(2), log.loud(3), log.loud(4), log.loud(5)];
    let [_, _middle @ .., _, _last] = array;
    let _empty = [log.loud(6); 0];
    log.note(7);
}

// Logs 23154012354
fn a_box_keeps_what_is_not_moved_out(log: Log) {
    both(log, |log, flag| {
        let mut boxed = Box::new(Pair { a: log.loud(1), b: log.loud(2) });
        if flag { take(boxed.b) } else { take(*boxed) }
        log.note(3);
        *boxed = Pair { a: log.loud(4), b: log.loud(5) };
        take(boxed.b);
    });
}

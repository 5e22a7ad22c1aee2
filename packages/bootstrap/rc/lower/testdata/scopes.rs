// Logs 45213
fn variables_drop_in_reverse_order_of_declaration(log: Log) {
    let late;
    let (_a, _b) = (log.loud(1), log.loud(2));
    late = log.loud(3);
    let _ = log.loud(4);
    let _ = late;
    log.loud(5);
}

// Logs 54312
fn parameters_drop_after_their_bindings(log: Log) {
    fn callee((_a, _): (Loud, Loud), _: Loud, (_, _b): (Loud, Loud)) {}
    callee((log.loud(1), log.loud(2)), log.loud(3), (log.loud(4), log.loud(5)));
}

// Logs 132 132 213
fn tail_temporaries_depend_on_the_edition(log: Log) {
    log.note({
        let _a = log.loud(1);
        log.loud(2).digit() + 1
    });
}

// Logs 2143 2143 2134
fn if_let_temporaries_depend_on_the_edition(log: Log) {
    if let 1 = log.loud(1).digit() { log.note(2); };
    if let 1 = log.loud(3).digit() {} else { log.note(4); };
}

// Logs 1234567
fn conditions_drop_their_temporaries_at_once(log: Log) {
    if log.loud(1).is(0) || !log.loud(2).is(0) && log.loud(3).is(3) { log.note(4); }
    take((log.loud(5).is(5) && log.loud(6).is(6), log.note(7)));
}

// Logs 2314
fn a_scrutinee_outlives_guards_and_arms(log: Log) {
    let digit = match log.loud(1).digit() {
        1 if log.loud(2).is(0) => 0,
        _ => log.loud(3).digit() + 1,
    };
    log.note(digit);
}

// Logs 819823
fn while_let_drops_its_temporaries_in_every_round(log: Log) {
    let mut round = 1;
    while let 1 | 2 = log.loud(round).digit() {
        round += 1;
        let _a = log.loud(8);
        if round == 2 { continue; }
        log.note(9);
    }
}

// Logs 5764321
fn let_extends_borrowed_temporaries(log: Log) {
    fn same(loud: &Loud) -> &Loud { loud }
    let _a = (&log.loud(1), Some(&log.loud(2).1), { &log.loud(3) as *const Loud });
    let ref _b = [log.loud(4)][0];
    let _c = same(&log.loud(5));
    let _d: &[Loud] = &[log.loud(6)];
    log.note(7);
}

// Logs 31032
fn only_the_taken_branch_has_an_extended_temporary(log: Log) {
    both(log, |log, flag| {
        let _a = if flag { &log.loud(1) } else { match 0 { _ => &log.loud(2) } };
        log.note(3);
    });
}

// Logs 3241
fn super_let_lives_as_long_as_a_temporary_of_its_block(log: Log) {
    let _a = { super let a = log.loud(1); &a };
    log.note({ super let a = log.loud(2); &a }.digit() + 1);
    log.note(4);
}

// Logs 3241
fn let_else_drops_all_temporaries_before_the_else(log: Log) {
    let _a = log.loud(1);
    let (_b, 0) = (&log.loud(2), log.loud(3).digit()) else {
        log.note(4);
        return;
    };
}

// Logs 3120132
fn a_jump_drops_finished_operands(log: Log) {
    both(log, |log, flag| {
        take((log.loud(1), log.loud(2).digit(), log.loud(3), if flag { return }));
    });
}

// Logs 2143
fn break_drops_only_inner_scopes(log: Log) {
    let _a = 'outer: {
        let _b = log.loud(1);
        loop {
            let _c = log.loud(2);
            break 'outer log.loud(3);
        }
    };
    log.note(4);
}

// Logs 3266
fn operands_keep_the_value_that_they_had(log: Log) {
    let mut n = 1u8;
    log.note(n + { n = 2; n });
    let pair = (n, { n = 4; n });
    log.note(pair.0);
    n += { n = 5; 1 };
    log.note(n);
    let mut array = [0; 2];
    array[{ n = 7; 1 }] = n;
    log.note(array[1]);
}

// Logs 1355
fn promoted_constants_leave_effects_and_destructors_in_place(log: Log) {
    let none: &'static Option<Loud> = &None;
    let three: &'static u8 = &{ log.note(1); 6 / 2 };
    if let None = none { log.note(*three); }
    let mut round = 0;
    while round < 2 {
        let counter = &mut 4;
        *counter += 1;
        log.note(*counter);
        round += 1;
    }
}

// Logs 1234
fn a_promoted_branch_leaves_its_condition_in_place(log: Log) {
    let two: &'static u8 = &if { log.note(1); false } { return } else { 2 };
    log.note(*two);
    let both: &'static (bool, u8) = &(!(*two == 2 || return), loop { log.note(3); break 4 });
    if !both.0 { log.note(both.1); }
    log.note(*&match *two { 2 => return, _ => 5 });
}

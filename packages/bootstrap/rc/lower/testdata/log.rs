// What the other files here have in common. Each of their cases is a function that logs digits, and the comment
// above it has the digits that it logs when rustc compiles it: for all editions, or for 2018, 2021 and 2024.

struct Log(*mut u64);

impl Copy for Log {}
impl Clone for Log { fn clone(&self) -> Log { *self } }

impl Log {
    fn note(self, digit: u8) -> bool {
        unsafe { *self.0 = *self.0 * 10 + digit as u64 };
        true
    }
    fn loud(self, digit: u8) -> Loud { Loud(self, digit) }
}

/// Logs its digit when it is dropped.
struct Loud(Log, u8);

impl Drop for Loud {
    fn drop(&mut self) { self.0.note(self.1); }
}

impl Loud {
    fn is(&self, digit: u8) -> bool { self.1 == digit }
    fn digit(&self) -> u8 { self.1 }
}

struct Pair { a: Loud, b: Loud }

enum Either { Left(Loud, Loud), Right(Loud), Neither }

fn take<T>(_: T) {}

fn both(log: Log, case: fn(Log, bool)) {
    case(log, true);
    log.note(0);
    case(log, false);
}

fn run(case: fn(Log)) -> u64 {
    let mut digits = 0;
    case(Log(&raw mut digits));
    digits
}

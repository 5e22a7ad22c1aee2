//! A new toolchain must run a build script and a procedural macro, and its programs must have threads and unwinding.

use std::{panic, thread};

fn main() {
    let answer: u32 = twice::twice!(env!("FROM_SCRIPT").parse::<u32>().unwrap());
    let outcome = thread::spawn(move || panic::resume_unwind(Box::new(answer))).join();
    assert_eq!(outcome.unwrap_err().downcast_ref(), Some(&42u32));
    println!("the toolchain builds and runs a project");
}

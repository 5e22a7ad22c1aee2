#![no_main]
#![no_std]

mod board;

use core::fmt::{self, Write};

fn main(serial: &mut board::Serial) -> fmt::Result {
    write!(serial, "Hello from Rust on a Cortex-M\r\n")
}

/* In place of Rust's copy of libc.a. C code in a crate may call libgcc, which rustc does not give to a static program. */
GROUP(/usr/lib/libc.a -lgcc)

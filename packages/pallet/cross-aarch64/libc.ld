/* In place of Rust's copy of libc.a, which is not core/musl's. C code in a crate may also call libgcc. */
GROUP(/usr/lib/cross-aarch64/sysroot/usr/lib/libc.a -lgcc)

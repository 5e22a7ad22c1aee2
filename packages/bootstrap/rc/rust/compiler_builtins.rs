//! Stands in for `compiler_builtins`, which rustc links into every program. libgcc and the C library have its functions.
#![feature(compiler_builtins)]
#![compiler_builtins]
#![no_std]

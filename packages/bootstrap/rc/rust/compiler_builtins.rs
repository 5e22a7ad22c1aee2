//! Stands in for `compiler_builtins`, which rustc links into every program. libgcc and libc have its functions.
#![feature(compiler_builtins)]
#![compiler_builtins]
#![no_std]

//! For the program without the feature `whole`: how cargo was called, so that it can call it
//! again where the environment is a different one (src/lazy_compile.rs).

/// What cargo, rustup and rustc look at.
const REMEMBERED: [&str; 7] = [
    "PATH",
    "HOME",
    "CARGO_HOME",
    "CARGO_TARGET_DIR",
    "CARGO_ENCODED_RUSTFLAGS",
    "RUSTUP_HOME",
    "RUSTUP_TOOLCHAIN",
];

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var_os("CARGO_FEATURE_WHOLE").is_none() {
        for name in REMEMBERED {
            println!("cargo::rustc-env=COMPILED_WITH_{name}={}", std::env::var(name).unwrap_or_default());
        }
    }
}

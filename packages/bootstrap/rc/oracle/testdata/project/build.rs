fn main() {
    println!("cargo::rustc-env=FROM_SCRIPT=21");
}

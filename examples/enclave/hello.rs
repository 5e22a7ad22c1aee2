//! Answers each line on the console.

fn main() -> std::io::Result<()> {
    println!("What is your name?");
    for name in std::io::stdin().lines() {
        println!("Hello from the enclave, {}", name?);
    }
    Ok(())
}

//@ check-run-results
fn main() {
    let world = String::from("world");
    println!("Hello, {world}! {:?} {:>6.2}", [Some(1), None], 2.5);
}

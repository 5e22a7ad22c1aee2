//! Uses std's console and heap on UEFI.

fn main() {
    let squares: Vec<u32> = (1..4).map(|number| number * number).collect();
    println!("squares: {squares:?}");
}

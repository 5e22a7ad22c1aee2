//! Counts the words of its input and the pairs of them, as everyday Rust does: with strings, maps and sorting.

use std::collections::{BTreeMap, HashMap};

fn main() {
    let text = std::io::read_to_string(std::io::stdin()).expect("text on standard input");
    let words: Vec<String> = text
        .split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_lowercase)
        .collect();
    let mut places: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (place, word) in words.iter().enumerate() {
        places.entry(word).or_default().push(place);
    }
    let mut pairs: HashMap<String, usize> = HashMap::new();
    for pair in words.windows(2) {
        *pairs.entry(pair.join(" ")).or_default() += 1;
    }
    let mut sorted = words.clone();
    sorted.sort();
    let commonest = pairs.iter().max_by_key(|&(pair, count)| (count, pair));
    println!("{} {} {commonest:?} {}", places.len(), pairs.len(), sorted[sorted.len() / 2]);
}

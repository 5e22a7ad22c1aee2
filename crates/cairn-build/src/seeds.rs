//! The opaque bytes that an image rests on.
//!
//! Opaque is what a person cannot read: a file of a definition that is not UTF-8 text or
//! has control characters, every image from outside the tree, and what a package's file
//! `opaque` calls installed or a compiler. Everything else that enters a build is text in this
//! tree or in a source archive with a stated hash.

pub mod generated;

use crate::emulator;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::graph;
use cairn_core::platform::cross_package;
use cairn_core::text::{count, is_text, visible, without_mark};
use cairn_core::tree::{self, FileKind, OPAQUE, Package, Tree};
use std::collections::BTreeMap;
use std::fs;

/// `hex0`, the program that packages/bootstrap/stage0/hex0.hex0 explains byte by byte.
const SEED: &str = "f9da99bcfe554fcd609eaeb8ccb7b60dbed2ab6cd494049f1a9173a495455700";

/// How a line of `opaque` begins its reason, before a colon and in any case, if the file gets into the image.
const INSTALLED: &str = "installed";

/// How it begins if the file is a starting compiler, which compiles a compiler and is then thrown away.
const COMPILER: &str = "compiler";

const EMULATOR: &str = "the emulator";

/// One opaque thing.
pub struct Opaque {
    pub place: String,
    pub bytes: Option<u64>,
    /// `None`: a file in a source archive, which has the hash.
    pub digest: Option<Digest>,
    /// What it is, if somebody wrote that down.
    pub what: String,
    /// Whether it is a starting compiler.
    compiler: bool,
}

impl Opaque {
    pub fn is_seed(&self) -> bool {
        self.digest.is_some_and(|digest| digest.hex() == SEED)
    }

    pub fn line(&self) -> String {
        let bytes = self.bytes.map(|bytes| format!("{bytes} bytes"));
        let what = Some(self.what.clone()).filter(|what| !what.is_empty());
        let digest = self.digest.map(|digest| digest.to_string());
        let facts: Vec<String> = [bytes, what, digest].into_iter().flatten().collect();
        format!("{}: {}", visible(&self.place), visible(facts.join(", ")))
    }
}

/// What is opaque below many packages, a line for each thing. Every file is read once.
pub fn lines(tree: &Tree, targets: &[tree::Name]) -> Result<BTreeMap<tree::Name, Vec<String>>> {
    let order = |of: &[tree::Name]| graph::order(tree, of).map_err(doing("order the packages"));
    let mut own = BTreeMap::new();
    for node in order(targets)? {
        let line = |one: &Opaque| one.line() + if one.compiler { " (a starting compiler)" } else { "" };
        let lines: Vec<String> = opaque(&tree.packages[&node.name])?.iter().map(line).collect();
        own.insert(node.name, lines);
    }
    let below = |target: &tree::Name| {
        let nodes = order(std::slice::from_ref(target))?;
        Ok((target.clone(), nodes.iter().flat_map(|node| own[&node.name].iter().cloned()).collect()))
    };
    targets.iter().map(below).collect()
}

/// What lies below an image, itself included.
pub struct Ancestry {
    pub found: Vec<Opaque>,
    /// Each with its number of sources.
    pub definitions: BTreeMap<tree::Name, usize>,
}

impl Ancestry {
    /// For an arm64 image: adds what lies below its amd64 inputs, and the emulator.
    pub fn add_cross(&mut self, tree: &Tree, amd64: &Tree) -> Result<()> {
        let inputs: Vec<_> =
            self.definitions.keys().flat_map(|name| tree.packages[name].cross_inputs()).collect();
        for (name, _) in inputs {
            self.add(below(amd64, &[name])?);
        }
        let what = format!("Debian's {}, which runs every step unless an ARM machine builds", emulator::NAME);
        self.found.push(Opaque {
            place: EMULATOR.to_owned(),
            bytes: None,
            digest: Some(emulator::checksum()),
            what,
            compiler: false,
        });
        Ok(())
    }

    /// Adds what lies below one of its pins.
    pub fn add(&mut self, mut other: Ancestry) {
        other.found.retain(|new| self.found.iter().all(|known| known.place != new.place));
        self.found.extend(other.found);
        self.definitions.extend(other.definitions);
    }
}

/// What lies below these images. Anything that they share is listed once.
pub fn below(tree: &Tree, targets: &[tree::Name]) -> Result<Ancestry> {
    let order = graph::order(tree, targets).map_err(doing("order the packages"))?;
    let mut found = Vec::new();
    for node in &order {
        found.extend(opaque(&tree.packages[&node.name])?);
    }
    let definitions =
        order.iter().map(|node| (node.name.clone(), tree.packages[&node.name].needs.sources.len())).collect();
    Ok(Ancestry { found, definitions })
}

/// What one package adds.
fn opaque(package: &Package) -> Result<Vec<Opaque>> {
    let mut found = Vec::new();
    for file in &package.files {
        let FileKind::File { digest, .. } = file.kind else { continue };
        let path = package.dir.join(&file.path);
        let bytes = fs::read(&path).map_err(doing(format!("read {}", path.display())))?;
        if !is_text(&bytes) {
            let place = package.path_of(&file.path);
            let (bytes, digest) = (Some(bytes.len() as u64), Some(digest));
            found.push(Opaque { place, bytes, digest, what: String::new(), compiler: false });
        }
    }
    for (name, digest) in
        package.pins().filter(|(name, _)| !package.is_lock(name) && cross_package(name).is_none())
    {
        let what = "opaque: an image from outside the tree".to_owned();
        found.push(Opaque {
            place: name.to_owned(),
            bytes: None,
            digest: Some(digest),
            what,
            compiler: false,
        });
    }
    found.extend(installed(package)?);
    Ok(found)
}

/// The opaque files of a package's sources that get into its image, and its starting compilers.
fn installed(package: &Package) -> Result<Vec<Opaque>> {
    let text = package.opaque_list().map_err(doing(format!("read {OPAQUE} of {}", package.name)))?;
    let line = |line: &str| {
        let (pattern, reason) = line.trim().split_once(char::is_whitespace)?;
        let (keyword, what) = reason.split_once(':')?;
        let [compiler, installed] =
            [COMPILER, INSTALLED].map(|word| keyword.trim().eq_ignore_ascii_case(word));
        let place = format!("{}, in its sources: {pattern}", package.name);
        (compiler || installed).then(|| Opaque {
            place,
            bytes: None,
            digest: None,
            what: what.trim().to_owned(),
            compiler,
        })
    };
    Ok(without_mark(&text)
        .lines()
        .filter(|line| !line.trim_start().starts_with('#'))
        .filter_map(line)
        .collect())
}

/// The answer in short.
pub fn sum(found: &[Opaque]) -> String {
    if let Some((last, rest)) = found.split_last()
        && last.place == EMULATOR
    {
        return format!("{} On x86, the build also trusts the emulator.", sum(rest));
    }
    let seeds = found.iter().filter(|opaque| opaque.is_seed()).count();
    let compilers = found.iter().filter(|opaque| opaque.compiler).count();
    let others = found.len() - seeds - compilers;
    let other_files = count(others, "other binary file");
    match (seeds, others) {
        _ if compilers > 0 => format!(
            "Not built from the seed alone: it rests on {} that nobody can read. {other_files} went into it.",
            count(compilers, "starting compiler")
        ),
        (0, 0) => "Built from text alone.".to_owned(),
        (0, _) => format!("Not built from cairn's seed: {} went into it.", count(others, "binary file")),
        (_, 0) => "Built from the 167-byte seed; no other binary file went into it.".to_owned(),
        (..) => format!("Built from the 167-byte seed. {other_files} went into it too."),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_seed_is_called_the_seed() {
        let opaque = |digest: &str| Opaque {
            place: "packages/a/b/c".to_owned(),
            bytes: Some(167),
            digest: Digest::from_hex(digest).ok(),
            what: String::new(),
            compiler: false,
        };
        let (seed, other) = (|| opaque(SEED), || opaque(&SEED.replace('f', "e")));
        assert_eq!(sum(&[]), "Built from text alone.");
        assert_eq!(sum(&[seed()]), "Built from the 167-byte seed; no other binary file went into it.");
        assert_eq!(sum(&[other()]), "Not built from cairn's seed: 1 binary file went into it.");
        assert_eq!(
            sum(&[seed(), other(), other()]),
            "Built from the 167-byte seed. 2 other binary files went into it too."
        );
    }
}

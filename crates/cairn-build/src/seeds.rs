//! What an image rests on that is not source.
//!
//! That is a file of a definition that is not text, every image from outside the tree, what a package's file `opaque`
//! says its build uses, and generated code that the check of its archives did not reproduce.

pub mod generated;
pub mod list;

use crate::emulator;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::graph;
use cairn_core::platform::cross_package;
use cairn_core::text::{count, is_text, visible};
use cairn_core::tree::{self, FileKind, Package, Tree};
use generated::Records;
use list::Use;
use std::collections::BTreeMap;
use std::fs;

/// `hex0`, the program that packages/bootstrap/stage0/hex0.hex0 explains byte by byte.
const SEED: &str = "f9da99bcfe554fcd609eaeb8ccb7b60dbed2ab6cd494049f1a9173a495455700";

/// Generated files with these endings are compiled. The other generated files only steer the build.
const CODE: [&str; 8] = ["c", "cc", "cpp", "h", "hh", "rs", "c_shipped", "h_shipped"];
/// So many generated files of an archive are named.
const MAX_NAMED: usize = 4;

const EMULATOR: &str = "the emulator";

/// One opaque thing.
pub struct Opaque {
    pub place: String,
    pub bytes: Option<u64>,
    /// `None`: a file in a source archive, which has the hash.
    pub digest: Option<Digest>,
    /// What it is, if somebody wrote that down.
    pub what: String,
    kind: Use,
}

impl Opaque {
    fn new(place: &str, digest: Option<Digest>, what: &str, kind: Use) -> Opaque {
        Opaque { place: place.to_owned(), bytes: None, digest, what: what.to_owned(), kind }
    }
    pub fn is_seed(&self) -> bool {
        self.digest.is_some_and(|digest| digest.hex() == SEED)
    }

    /// Whether it is an image from outside the tree.
    pub fn is_image(&self) -> bool {
        self.kind == Use::Code && self.digest.is_some()
    }

    /// The seed comes first, and code before data.
    pub fn rank(&self) -> impl Ord + use<> {
        (!self.is_seed(), self.kind)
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
        let line =
            |one: &Opaque| one.line() + if one.kind == Use::Compiler { " (a starting compiler)" } else { "" };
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
        self.found.push(Opaque::new(EMULATOR, Some(emulator::checksum()), &what, Use::Read));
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
            found.push(Opaque { place, bytes, digest, what: String::new(), kind: Use::Installed });
        }
    }
    for (name, digest) in
        package.pins().filter(|(name, _)| !package.is_lock(name) && cross_package(name).is_none())
    {
        found.push(Opaque::new(name, Some(digest), "opaque: an image from outside the tree", Use::Code));
    }
    found.extend(in_sources(package)?);
    Ok(found)
}

/// What the build uses of the package's sources that is not source.
fn in_sources(package: &Package) -> Result<Vec<Opaque>> {
    let lines = list::of(package)?;
    let found = |paths: &str, what: &str, kind| {
        Opaque::new(&format!("{}, in its sources: {paths}", package.name), None, what, kind)
    };
    let mut all = Vec::new();
    for line in &lines {
        if let Some((kind, what)) = line.stated_use().filter(|(kind, _)| *kind != Use::Unread) {
            all.push(found(&line.pattern, what, kind));
        }
    }
    let root = package.dir.ancestors().nth(3).filter(|_| package.application.is_none());
    let Some(records) = root.map(Records::open).transpose()?.flatten() else { return Ok(all) };
    let mut paths = records.unread_paths(package)?;
    paths.retain(|path| {
        path.rsplit_once('.').is_some_and(|(_, ending)| CODE.contains(&ending))
            && !lines.iter().any(|line| line.fits(path))
    });
    if !paths.is_empty() {
        let more = paths.split_off(paths.len().min(MAX_NAMED)).len();
        paths.extend((more > 0).then(|| format!("and {more} more")));
        all.push(found(&paths.join(" "), "generated code that our generators did not reproduce", Use::Code));
    }
    Ok(all)
}

/// The answer in short.
pub fn sum(found: &[Opaque]) -> String {
    let number = |is: fn(&Opaque) -> bool| found.iter().filter(|one| is(one)).count();
    let (seeds, images) = (number(Opaque::is_seed), number(Opaque::is_image));
    let (compilers, emulators) =
        (number(|one| one.kind == Use::Compiler), number(|one| one.place == EMULATOR));
    let code = number(|one| one.kind == Use::Code) - images;
    let tables = number(|one| one.kind == Use::Table);
    let data = found.len() - seeds - images - compilers - emulators - code - tables;
    let mut sum = match (compilers, images, seeds, code + tables + data) {
        (1.., ..) => format!(
            "Not built from the seed alone: it rests on {} that nobody can read.",
            count(compilers, "starting compiler")
        ),
        (0, 1.., ..) => {
            format!("cairn cannot tell what went into {} from elsewhere.", count(images, "image"))
        }
        (0, 0, 0, 0) => "Built from text alone.".to_owned(),
        (0, 0, 0, _) => "Not built from cairn's seed.".to_owned(),
        (0, 0, _, 0) => "Built from the 167-byte seed; no other binary file went into it.".to_owned(),
        (0, 0, _, _) => "Built from the 167-byte seed, but not from source alone.".to_owned(),
    };
    if code > 0 {
        sum += &format!(" It uses code from others' compilers or generators in {}.", count(code, "place"));
    }
    if tables > 0 {
        sum += &format!(" It has generated tables in {}.", count(tables, "place"));
    }
    if data > 0 {
        sum += &format!(
            " {} went into it.",
            count(data, if seeds > 0 { "other binary file" } else { "binary file" })
        );
    }
    if emulators > 0 {
        sum += " On x86, the build also trusts the emulator.";
    }
    sum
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
            kind: Use::Installed,
        };
        let (seed, other) = (|| opaque(SEED), || opaque(&SEED.replace('f', "e")));
        assert_eq!(sum(&[]), "Built from text alone.");
        assert_eq!(sum(&[seed()]), "Built from the 167-byte seed; no other binary file went into it.");
        assert_eq!(sum(&[other()]), "Not built from cairn's seed. 1 binary file went into it.");
        let bundle = Opaque { digest: None, kind: Use::Code, ..other() };
        assert_eq!(
            sum(&[seed(), other(), bundle]),
            "Built from the 167-byte seed, but not from source alone. It uses code from others' compilers or \
             generators in 1 place. 1 other binary file went into it."
        );
        let table = Opaque { digest: None, kind: Use::Table, ..other() };
        assert_eq!(
            sum(&[seed(), table]),
            "Built from the 167-byte seed, but not from source alone. It has generated tables in 1 place."
        );
        let image = Opaque { kind: Use::Code, ..other() };
        assert_eq!(sum(&[seed(), image]), "cairn cannot tell what went into 1 image from elsewhere.");
    }
}

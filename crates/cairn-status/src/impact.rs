//! Which packages have changed, and what that means for the others.

use cairn_build::record::{BuildRecord, Origin};
use cairn_core::json::Value;
use cairn_core::plan::{Base, CopyFrom, ImageRef, Op, Plan};
use cairn_core::tar::{Reader, Strictness};
use cairn_core::tree::Configs;
use cairn_core::{Digest, Name, Store, Tree, layout};
use cairn_trust::{Gate, Subject, inputs};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{BufReader, Read};
use std::path::Path;

const SBOMS: &str = "var/lib/db/sbom/";

/// Reading a larger SBOM would take too long.
const MAX_BYTES: u64 = 64 << 20;

/// How an image depends on a changed package.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Use {
    /// Its files are copied into the image, or the image's SBOM lists it.
    Contains,
    /// It was present during the build, and the image is not here to show whether it was linked in.
    Unknown,
    /// It only took part in building the image, or one of its inputs.
    Tool,
}

/// Packages whose own files or sources differ from the last snapshot or, without one, from the last build here.
pub fn changed(gate: &Gate, store: &Store) -> Vec<Name> {
    let released = gate.judge().ok().and_then(|judge| Some((&judge.trust.evidence, judge.last_complete()?)));
    let Some((evidence, snapshot)) = released else { return edited(gate, store) };
    let listed = |name: &Name| snapshot.listed(name, gate.platform().as_str());
    let differs = |subject: &&Subject| {
        let Some(entry) = listed(&subject.name).filter(|entry| entry.definition != subject.definition) else {
            return false;
        };

        match evidence.text(&entry.definition) {
            Some(old) => inputs::only_changed(&old, &subject.text).is_none(),
            None => subject
                .needs
                .iter()
                .all(|(name, image)| listed(name).is_none_or(|entry| entry.image == *image)),
        }
    };
    gate.subjects().iter().filter(differs).map(|subject| subject.name.clone()).collect()
}

/// Packages whose recorded image was built here from another definition than the current one.
fn edited(gate: &Gate, store: &Store) -> Vec<Name> {
    let mut unbuilt: Vec<&Subject> =
        gate.subjects().iter().filter(|subject| built_here(store, subject).is_none()).collect();
    if !unbuilt.is_empty() {
        let records = store
            .records()
            .unwrap_or_default()
            .into_iter()
            .filter_map(|(_, bytes)| BuildRecord::decode(&bytes));
        let built: BTreeSet<_> = records
            .filter(|record| record.origin == Origin::Built)
            .map(|record| (record.name, Some(record.image)))
            .collect();
        unbuilt.retain(|subject| built.contains(&(subject.name.clone(), subject.image)));
    }
    unbuilt.into_iter().map(|subject| subject.name.clone()).collect()
}

/// What the store has of the current definition, wherever it came from.
pub(crate) fn records(store: &Store, subject: &Subject) -> impl Iterator<Item = BuildRecord> {
    let origins = [Origin::Built, Origin::Pulled, Origin::Unvouched, Origin::Remote].into_iter();
    origins.filter_map(|origin| BuildRecord::load(store, origin, &subject.definition).ok()?)
}

/// This machine's own build of the current definition.
pub(crate) fn built_here(store: &Store, subject: &Subject) -> Option<BuildRecord> {
    BuildRecord::load(store, Origin::Built, &subject.definition).ok()?
}

/// The packages that must be rebuilt after the `changed` ones, in the order of `order`.
pub fn above(gate: &Gate, tree: &Tree, store: &Store, order: &[Name], changed: &[Name]) -> Vec<(Name, Use)> {
    let configs = Configs::new(tree);

    let mut uses: BTreeMap<&Name, Use> = changed.iter().map(|name| (name, Use::Contains)).collect();
    let mut above = Vec::new();
    for name in order.iter().filter(|name| !changed.contains(name)) {
        let package = &tree.packages[name];
        let inputs: Vec<Use> =
            package.dependencies().iter().filter_map(|input| uses.get(input).copied()).collect();
        if inputs.is_empty() {
            continue;
        }
        let copies_it =
            |plan: Plan| copied(&plan).iter().any(|input| uses.get(input) == Some(&Use::Contains));
        let how = if inputs.iter().all(|input| *input == Use::Tool) {
            Use::Tool
        } else if configs.plan(package).is_some_and(copies_it) {
            Use::Contains
        } else {
            let before =
                gate.judge().ok().and_then(|judge| Some(&judge.released(name, gate.platform())?.image));
            match gate
                .recorded()
                .get(name)
                .into_iter()
                .chain(before)
                .find_map(|image| components(store, image))
            {
                Some(listed) if changed.iter().any(|name| listed.contains(name.base())) => Use::Contains,
                Some(_) => Use::Tool,
                None => Use::Unknown,
            }
        };
        uses.insert(name, how);
        above.push((name.clone(), how));
    }
    above
}

/// The packages whose files reach the image through `FROM` and `COPY` alone.
fn copied(plan: &Plan) -> BTreeSet<&Name> {
    // For each stage: the packages in it, each with the path that it was copied to.
    let mut stages: Vec<BTreeSet<(&Name, &str)>> = Vec::new();

    for stage in &plan.stages {
        let mut inside = match &stage.base {
            Base::Image(ImageRef::Package(name)) => BTreeSet::from([(name, "/")]),
            Base::Stage(index) => stages[*index].clone(),
            _ => BTreeSet::new(),
        };
        for step in &stage.steps {
            let Op::Copy(copy) = &step.op else { continue };
            match &copy.from {
                CopyFrom::Image(ImageRef::Package(name)) => inside.extend([(name, copy.dest.as_str())]),
                CopyFrom::Stage(index) => {
                    // Every result of a build is below `/`, so that alone says nothing.
                    let is_taken = |at: &str| {
                        copy.sources
                            .iter()
                            .any(|source| is_below(at, source) || at != "/" && is_below(source, at))
                    };
                    inside.extend(
                        stages[*index]
                            .iter()
                            .filter(|(_, at)| is_taken(at))
                            .map(|(name, _)| (*name, copy.dest.as_str())),
                    );
                }
                _ => {}
            }
        }
        stages.push(inside);
    }
    stages.pop().into_iter().flatten().map(|(name, _)| name).collect()
}

fn is_below(path: &str, directory: &str) -> bool {
    Path::new(path).starts_with(directory)
}

/// The names in the SBOMs of an image; `None` if the store cannot tell.
fn components(store: &Store, image: &Digest) -> Option<BTreeSet<String>> {
    let mut names = BTreeSet::new();
    for layer in layout::image(store, image).ok()?.layers {
        for bytes in sboms_in_layer(&store.blob_path(&layer.digest))? {
            let sbom = Value::parse(&bytes).ok()?;
            let packages = sbom.get("packages")?.as_array()?.iter();
            names.extend(packages.filter_map(|package| Some(package.get("name")?.as_str()?.to_owned())));
        }
    }
    Some(names)
}

fn sboms_in_layer(blob: &Path) -> Option<Vec<Vec<u8>>> {
    let mut reader = Reader::new(BufReader::new(File::open(blob).ok()?), Strictness::Layer);
    let mut sboms = Vec::new();
    while let Some(entry) = reader.next_entry().ok()? {
        if entry.path.starts_with(SBOMS.as_bytes()) && (1..=MAX_BYTES).contains(&entry.size()) {
            let mut bytes = Vec::new();
            reader.read_to_end(&mut bytes).ok()?;
            sboms.push(bytes);
        }
        reader.seek_past_data().ok()?;
    }
    Some(sboms)
}

//! Putting the evidence of a tree into a [`Bundle`].

use crate::bundle::{self, DROPPED};
use crate::{Bundle, DirectoryError, Evidence, Gate, Judge, MAX_FILE, Trust, directory, inputs, witness};
use cairn_core::{Digest, Result, doing};
use std::sync::Arc;

/// Everything that a client without the tree needs.
pub fn bundle(gate: &Gate) -> Result<Bundle> {
    let trust = &gate.judge()?.trust;
    let mut bundle = files(trust).map_err(doing("read the signatures"))?;
    // The tree knows these, even if they were never stored or have been deleted.
    for subject in gate.platforms().flat_map(Gate::subjects).filter(|subject| subject.image.is_some()) {
        let text = || subject.text.as_bytes().to_vec();
        bundle.files.entry(inputs::path(&subject.definition)).or_insert_with(text);
    }
    let witnesses = trust.texts.keys().flat_map(|definition| witness::of_definition(trust, definition));
    bundle.files.extend(witnesses.flat_map(|one| one.files));
    // This is for clients whose copy of a base's signatures is out of date.
    let dropped = trust.texts.keys().filter(|definition| gate.has_rejected_pin(definition));
    let dropped = String::from_iter(dropped.map(|definition| format!("{definition}\n")));
    bundle.files.insert(DROPPED.to_owned(), dropped.into_bytes());
    Ok(bundle)
}

/// The [`bundle`], and the gate that clients will make of it: unfinished work in the tree does not reject what is in
/// force. The tree's gate has followed the pins, and the bundle carries what it found.
pub fn publication(gate: &Gate) -> Result<(Arc<Bundle>, Gate)> {
    let (judge, bundle) = (gate.judge()?, Arc::new(bundle(gate)?));
    let seen = judge.fresh.as_ref().ok().map(|one| one.seen);
    let client = Judge::open(&Evidence::Bundle(bundle.clone()), Some(judge.trust.known), seen, judge.now);
    Ok((bundle, Gate::preview(client?)))
}

fn files(trust: &Trust) -> std::result::Result<Bundle, DirectoryError> {
    let evidence = &trust.evidence;
    let mut bundle = Bundle::default();
    bundle.files.extend(trust.files.0.iter().map(|(path, bytes)| (format!("trust/{path}"), bytes.clone())));
    let mut paths = evidence.signature_paths()?;
    for version in
        directory::root_versions(evidence)?.into_iter().filter(|version| *version <= trust.root.version)
    {
        let directory = directory::root_directory(version);
        paths.extend(evidence.signature_names(&directory)?.iter().map(|name| format!("{directory}/{name}")));
        paths.push(directory::root_file(version));
    }
    for path in paths {
        let bytes = evidence.read(&path, MAX_FILE)?;
        if bundle::is_path(&path) {
            bundle.files.insert(path, bytes);
        } else {
            bundle.insert_by_hash(&path, bytes);
        }
    }
    for definition in evidence.names(inputs::DIRECTORY)?.iter().filter_map(|hex| Digest::from_hex(hex).ok()) {
        bundle
            .files
            .extend(evidence.text(&definition).map(|text| (inputs::path(&definition), text.into_bytes())));
    }
    Ok(bundle)
}

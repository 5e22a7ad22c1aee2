//! Putting the evidence of a tree into a [`Bundle`].

use crate::bundle::{self, Bundle, DROPPED};
use crate::directory::{self, DirectoryError, Trust};
use crate::envelope::MAX_FILE;
use crate::gate::Gate;
use crate::history::listed;
use crate::inputs;
use crate::judge::Judge;
use crate::statement::Statement;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::platform::Platform;
use cairn_core::tree::Name;

/// Everything that a client without the tree needs.
pub fn bundle(gate: &Gate) -> Result<Bundle> {
    let trust = &gate.judge()?.trust;
    let mut bundle = files(trust).map_err(doing("read the signatures"))?;
    // Snapshots signed by earlier releases did not store these.
    for subject in gate.platforms().flat_map(Gate::subjects).filter(|subject| subject.image.is_some()) {
        let text = || subject.text.as_bytes().to_vec();
        bundle.files.entry(inputs::path(&subject.definition)).or_insert_with(text);
    }
    let signed = trust.signed_packages().map_err(doing("read signatures/"))?;
    let (last, mut dropped) = (gate.judge()?.last_complete(), String::new());
    for platform in Platform::ALL {
        let had = |name: &&Name| {
            platform == Platform::Amd64
                || last.is_some_and(|last| listed(last, name, platform.as_str()).is_some())
        };
        let gone = signed.iter().filter(had).filter(|name| !gate.on(platform).recorded().contains_key(name));
        dropped.extend(gone.map(|name| format!("{}{name}\n", bundle::dropped_prefix(platform))));
    }
    bundle.files.insert(DROPPED.to_owned(), dropped.into_bytes());
    Ok(bundle)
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
        bundle.files.insert(if bundle::is_path(&path) { path } else { named_by_hash(&path, &bytes) }, bytes);
    }
    for definition in evidence.names(inputs::DIRECTORY)?.iter().filter_map(|hex| Digest::from_hex(hex).ok()) {
        bundle.files.extend(
            inputs::text(evidence, &definition).map(|text| (inputs::path(&definition), text.into_bytes())),
        );
    }
    Ok(bundle)
}

/// Files of `old` that `new` lacks and must not forget: disputes, and objections or withdrawals in snapshots
/// that no complete one has superseded. `judge` has read `new`.
pub fn forgotten(old: &Bundle, new: &Bundle, judge: &Judge) -> Vec<(String, Vec<u8>)> {
    let complete = judge.last_complete().map_or(0, |snapshot| snapshot.number);
    let objects = |bytes: &[u8]| match judge.trust.keyring.open(bytes, &judge.trust.policy.algorithms, "") {
        Ok(signed) => match signed.statement {
            Statement::Dispute(_) => true,
            Statement::Snapshot(snapshot) => {
                snapshot.number >= complete
                    && snapshot.objections.iter().any(|named| !judge.named.contains(named))
            }
            _ => false,
        },
        Err(_) => false,
    };
    let is_signature = |path: &str| path.ends_with(".sig") && !path.starts_with("trust/");
    let gone =
        old.files.iter().filter(|(path, bytes)| is_signature(path) && new.files.get(*path) != Some(bytes));
    gone.filter(|(_, bytes)| objects(bytes))
        .map(|(path, bytes)| (named_by_hash(path, bytes), bytes.clone()))
        .collect()
}

/// Another path in the same directory. The name of a signature file means nothing.
fn named_by_hash(path: &str, bytes: &[u8]) -> String {
    let (directory, _) = path.rsplit_once('/').unwrap_or_default();
    format!("{directory}/{}.sig", Digest::of(bytes).hex())
}

//! What earlier releases of cairn signed or remembered, translated into today's facts. No other module of the
//! verifier knows those forms.

use crate::{Bundle, Evidence, Judge, StateFile};
use cairn_format::{Digest, Result, doing};
use cairn_rules::{Entry, Ground, Objection, Root, Snapshot, inputs, judge, people};
use std::io::ErrorKind;
use std::path::Path;

/// Earlier releases withdrew a package by leaving it out of a snapshot, complete or pending. That withdraws each of its
/// images which no snapshot has listed since.
pub(crate) fn withdrawn_by_omission(judge: &judge::Judge, evidence: &Evidence) -> Vec<(Digest, String)> {
    let pending = judge.recent.iter().filter_map(|one| Some((judge.last_complete()?, &one.snapshot)));
    let steps = judge.releases().zip(judge.releases().skip(1)).chain(pending);
    let mut all = Vec::new();
    for (before, after) in steps.filter(|(before, after)| before.number < after.number) {
        for entry in before.entries.iter().filter(|entry| drops(evidence, before, after, entry)) {
            let (since, earlier): (Vec<_>, Vec<_>) =
                judge.releases().chain([before, after]).partition(|one| one.number >= after.number);
            let is_listed = |image| since.iter().flat_map(|one| &one.entries).any(|one| one.image == image);
            let images =
                earlier.iter().filter_map(|one| Some(one.listed(&entry.name, &entry.platform)?.image));
            let why = format!("withdrawn in snapshot {}", after.number);
            all.extend(images.filter(|image| !is_listed(*image)).map(|image| (image, why.clone())));
        }
    }
    all
}

/// Whether `after` leaves out the package of an entry of `before`, other than for a dispute or a new objection. Today's
/// snapshots explain each such gap with [`Ground::Removal`].
pub fn drops(evidence: &Evidence, before: &Snapshot, after: &Snapshot, entry: &Entry) -> bool {
    let is_about_it = |objection: &Objection| {
        let package = || inputs::package_of(&evidence.text(&objection.definition)?);
        objection.definition == entry.definition || package().as_ref() == Some(&entry.name)
    };
    after.listed(&entry.name, &entry.platform).is_none()
        && !after
            .objections
            .iter()
            .any(|one| one.ground() == Ground::DisputedImage && one.statement == entry.image)
        && !after.objections.difference(&before.objections).any(is_about_it)
}

/// The files that a root lists. Early roots may also list an editor's file, which nobody else has.
pub(crate) fn files_of(root: &Root) -> impl Iterator<Item = (&String, &Digest)> {
    root.files.iter().filter(|(path, _)| path.split('/').all(people::is_file))
}

/// Clients used to remember a publisher's bad news only in its last download. Returns whether there is any that the
/// judge lacks.
pub(crate) fn learn_from_download(judge: &Judge, download: &[u8]) -> Result<bool> {
    Bundle::parse(download).map_or(Ok(false), |bundle| judge.learn(&Evidence::Bundle(bundle.into())))
}

/// Clients used to keep `trust.json` in the store, which is a cache.
pub fn move_state(former: &Path, to: &StateFile) -> Result<()> {
    if !former.exists() {
        return Ok(());
    }
    let old = StateFile::at(former.to_owned());
    StateFile { file: to.file.clone(), tree: to.owner().or(old.owner()) }.keep(old.read()?)?;
    match std::fs::remove_file(former) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(doing("remove the old trust.json")(error)),
        _ => Ok(()),
    }
}

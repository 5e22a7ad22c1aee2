//! Finding out who vouches for a source.

use super::origins::{Kind, Origin, Origins};
use super::signature::{Keyring, key_path};
use super::{Files, Subject, registries};
use crate::Packager;
use cairn_core::date;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::plan::{Registry, SourceUrl};
use cairn_core::tree::read_or_empty;
use cairn_fetch::fetch::debian::spelled;
use cairn_fetch::index::{File, IndexEntry, Query, SourceIndex};
use cairn_packed::archive::{self, Limits};
use std::fs;
use std::io::Read;

const MAX_KEYRING_BYTES: u64 = 16 << 20;

/// Keys that are not pinned yet are added to `files`.
pub fn all(packager: &Packager<'_>, subjects: &[Subject], files: &mut Files) -> Result<Origins> {
    let query = Query::for_files(subjects.iter().filter_map(|subject| subject.pool.as_ref()));
    let index = SourceIndex::open(packager.store, &query, packager.report)?;
    let confirmed = registries::confirmed(packager, subjects);
    let mut origins = Origins::new();
    for subject in subjects {
        let (kind, evidence) = match &subject.url {
            SourceUrl::Registry { registry: Registry::Tree, .. } => (Kind::Tree, "git archive".to_owned()),
            SourceUrl::Registry { registry, .. } if confirmed.contains(&subject.checksum) => {
                (Kind::Registry, registry.argument().trim_end_matches("_MIRROR").to_lowercase())
            }
            SourceUrl::Registry { .. } => {
                (Kind::Unknown, "the registry did not confirm this hash".to_owned())
            }
            _ => in_debian(packager, &index, subject, files)?,
        };
        origins.insert(subject.checksum, Origin { kind, file: subject.url.file_name(), evidence });
    }
    Ok(origins)
}

fn in_debian(
    packager: &Packager<'_>,
    index: &SourceIndex,
    subject: &Subject,
    files: &mut Files,
) -> Result<(Kind, String)> {
    let Some((listed_on, pool)) = index.listing(&subject.checksum) else {
        return Ok((Kind::Unknown, "no current index of Debian lists this hash".to_owned()));
    };
    let mut problem = "";
    for upload in &index.packages {
        let file = upload.files.iter().find(|file| file.digest == subject.checksum);
        let Some(file @ &File { signature: Some(signature), .. }) = file else { continue };
        let path = upload.path(file) + ".asc";
        if download(packager, upload, &path, &signature).is_err()
            || download(packager, upload, &upload.path(file), &file.digest).is_err()
        {
            problem = "; upstream's signature could not be checked, as a download failed";
            continue;
        }
        let keyring = keyring(packager, index, upload, subject)?;
        let Some(signers) = keyring.signers(&signature, &subject.checksum)? else {
            problem = "; upstream's SIGNATURE DOES NOT MATCH, or its key is revoked";
            break;
        };
        if let Some(key) = signers.into_iter().min_by_key(|key| Some(key) != subject.key.as_ref()) {
            pin(packager, &keyring, &key, files)?;
            return Ok((Kind::Signed { key, signature }, path));
        }
        problem = "; upstream's signature is by an unknown key";
    }
    let kind = if is_repacked(&pool) { Kind::Repacked } else { Kind::Debian };
    Ok((kind, format!("index of {}{problem}", date::show(listed_on as i64))))
}

/// The pinned key, and those that Debian's packaging names as upstream's: in this upload, or if the mirror has lost
/// that file, in the newest one that it has.
fn keyring<'a>(
    packager: &Packager<'a>,
    index: &SourceIndex,
    upload: &IndexEntry,
    subject: &Subject,
) -> Result<Keyring<'a>> {
    let keyring = Keyring::new(packager.store)?;
    if let Some(key) = &subject.key {
        keyring.import(read_or_empty(packager.root, &key_path(key))?.as_bytes())?;
    }
    let packaging = std::iter::once(upload).chain(index.sources(&upload.name)).find_map(|upload| {
        let file = upload.files.iter().find(|file| file.name.contains(".debian.tar"))?;
        download(packager, upload, &upload.path(file), &file.digest).ok()
    });
    if let Some(packaging) = packaging {
        keyring.import(&upstream_keys(packaging)?)?;
    }
    Ok(keyring)
}

/// Merges a key with its pinned copy, whose subkeys other sources may need.
fn pin(packager: &Packager<'_>, keyring: &Keyring<'_>, key: &str, files: &mut Files) -> Result<()> {
    let path = key_path(key);
    let pinned = files.get(&path).cloned().map_or_else(|| read_or_empty(packager.root, &path), Ok)?;
    keyring.import(pinned.as_bytes())?;
    files.insert(path, keyring.export(key)?);
    Ok(())
}

fn upstream_keys(packaging: fs::File) -> Result<Vec<u8>> {
    let mut keys = Vec::new();
    archive::walk(packaging, Limits::default(), &mut |path, content| {
        if path.starts_with("debian/upstream") && path.contains("signing-key.") && keys.is_empty() {
            content.take(MAX_KEYRING_BYTES).read_to_end(&mut keys)?;
        }
        Ok(())
    })
    .map_err(doing("read Debian's packaging"))?;
    Ok(keys)
}

fn download(packager: &Packager<'_>, upload: &IndexEntry, path: &str, checksum: &Digest) -> Result<fs::File> {
    packager.download(&spelled(path), &[packager.snapshot(upload.date, path)], checksum)
}

/// Whether the name says that Debian made the file from upstream's code. Its gcc and binutils always are.
fn is_repacked(pool: &str) -> bool {
    let file = pool.rsplit('/').next().unwrap_or(pool);
    let marks = ["dfsg", "+ds", "~ds", "+repack", "+git", "~git", "+svn"];
    let is_marked = marks.iter().any(|mark| file.contains(mark)) || file.starts_with("gcc-");
    file.ends_with(".deb") || file.contains(".orig") && (is_marked || file.starts_with("binutils_"))
}

//! Two definitions of a package side by side. Their hashes decide what has changed; git only supplies the old texts.

use super::history::{earlier, sources_of};
use super::listing::{Listing, PackageFile};
use super::{Review, compare, records, sources};
use cairn_core::{Digest, Failure, Package, Result, doing};
use std::os::unix::ffi::OsStringExt;
use std::{fs, io};

/// Shows all that differs between the texts of two definition digests. `new` is that of the package as it is on the
/// disk. With an empty `old`, everything is new.
pub fn show(out: &Review<'_>, package: &Package, old: &str, new: &str) -> Result<()> {
    let [old, new] = [old, new].map(|text| Listing::parse(text, &package.containerfile.path));
    old.settings.difference(&new.settings).for_each(|line| out.line(&format!("-{line}")));
    new.settings.difference(&old.settings).for_each(|line| out.line(&format!("+{line}")));
    for (path, was, is) in new.differences(&old) {
        show_entry(out, &package.path_of(path), was, is)?;
    }
    let recipe = package.path_of(&package.containerfile.path);
    // The addresses come from the Containerfile on the disk, which must still be the one that will be signed.
    if !new.sources.iter().eq(package.needs.sources.keys()) {
        return Err(changed_meanwhile(&recipe));
    }
    let Some(old_recipe) = old.recipe else {
        sources::show(out, None, &package.needs.sources)?;
        return records::show(out, package, &[]);
    };
    if old.sources == new.sources {
        return Ok(());
    }
    let mut addresses = sources_of(package, &earlier(out.root, &recipe, old_recipe).unwrap_or_default());
    let before = old.sources.iter().map(|hash| (*hash, addresses.remove(hash))).collect();
    sources::show(out, Some(&before), &package.needs.sources)?;
    records::show(out, package, &Vec::from_iter(before.into_keys()))
}

fn show_entry(out: &Review<'_>, path: &str, was: Option<PackageFile>, is: Option<PackageFile>) -> Result<()> {
    match is {
        None => out.line(&format!("removed {path}")),
        Some(PackageFile::EmptyDir) => out.line(&format!("empty directory {path}")),
        Some(PackageFile::Link { target }) => {
            let read = fs::read_link(out.root.join(path)).map(|target| target.into_os_string().into_vec());
            out.line(&format!("link {path} to {}", String::from_utf8_lossy(&checked(path, read, target)?)));
        }
        Some(PackageFile::File { content, executable }) => {
            let (old_content, was_executable) = match was {
                Some(PackageFile::File { content, executable }) => (Some(content), executable),
                _ => (None, false),
            };
            if executable != was_executable {
                out.line(&format!("{path} is {} executable", if executable { "now" } else { "no longer" }));
            }
            if old_content != Some(content) {
                let old = old_content.and_then(|hash| earlier(out.root, path, hash));
                if let (Some(hash), None) = (old_content, &old) {
                    out.omit(&format!("what was removed from {path}, because no commit has {hash}"));
                }
                let new = checked(path, fs::read(out.root.join(path)), content)?;
                compare::files(out, path, old.as_deref(), &new, 0)?;
            }
        }
    }
    Ok(())
}

/// What is shown must be what will be signed.
fn checked(path: &str, read: io::Result<Vec<u8>>, hash: Digest) -> Result<Vec<u8>> {
    let bytes = read.map_err(doing(format!("read {path}")))?;
    if Digest::of(&bytes) == hash { Ok(bytes) } else { Err(changed_meanwhile(path)) }
}

fn changed_meanwhile(path: &str) -> Failure {
    Failure::failed(format!("{path} changed during the review"))
}

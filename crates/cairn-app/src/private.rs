//! Private files and secrets must stay out of an application's image.
//!
//! The context only says which files are suspect. The finished image decides, so a file may reach a build stage whose
//! files are not shipped. An instruction that names the very file is the user's consent.

mod suspects;

use std::collections::BTreeSet;
use std::io::{self, BufReader, Read};
use std::path::Path;

use cairn_build::contents::Contents;
use cairn_build::pinned;
use cairn_build::secrets::Secrets;
use cairn_build::steps::Key;
use cairn_core::digest::{Digest, Hasher};
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::image::Image;
use cairn_core::layout;
use cairn_core::store::Store;
use cairn_core::tar::{Reader, Strictness};
use cairn_core::text::lossy;
use cairn_core::text::{quote, visible_line};
use cairn_core::tree::application::{literal_pattern, named_context};
use cairn_core::tree::{Package, StatCache};
use memchr::memmem;

use suspects::{Reason, Suspect};

/// A shorter secret is recognized only as a whole file, because any program may contain such a word.
const SHORTEST_SOUGHT: usize = 8;

/// How many files a message lists.
const MAX_SHOWN: usize = 10;

/// Fails if the image has something private. `directories` are the other contexts, from `--build-context`, and
/// `arguments` those of the command line.
pub fn check(
    store: &Store,
    package: &Package,
    directories: &[&Path],
    secrets: &Secrets,
    arguments: &[(String, String)],
    manifest: &Digest,
) -> Result<()> {
    let Some(application) = &package.application else { return Ok(()) };
    let mut suspects =
        suspects::find(package, &package.dir, &package.files, &application.ignore_file, secrets);
    for dir in directories {
        let files = named_context(dir, &StatCache::none()).map_err(doing("read a context"))?;
        suspects.extend(suspects::find(package, dir, &files, &dir.join(".dockerignore"), secrets));
    }
    let (named, suspects): (Vec<_>, Vec<_>) =
        suspects.into_iter().partition(|file| application.names(&file.path));
    let is_allowed = |value: &[u8]| named.iter().any(|file| file.digest == Digest::of(value));
    let mut sought: Vec<_> = secrets.values().filter(|(_, value)| !is_allowed(value)).collect();
    // People pass tokens as build arguments, which the history records.
    let tokens = arguments
        .iter()
        .filter(|(name, value)| suspects::is_secret_name(name) && value.len() >= SHORTEST_SOUGHT);
    sought.extend(tokens.map(|(name, value)| (name.as_str(), value.as_bytes())));

    let mut findings = Findings::default();
    if !suspects.is_empty() || !sought.is_empty() {
        let image = layout::image(store, manifest).map_err(doing("read the image"))?;
        findings.search(store, package, &image, &suspects, &sought).map_err(doing("read the image"))?;
    }
    findings.remember_secrets(store, manifest)?;
    findings.failure().map_or(Ok(()), Err)
}

#[derive(Default)]
struct Findings<'a> {
    files: BTreeSet<&'a Suspect>,
    /// A line for each place where an instruction has written a secret.
    secrets: BTreeSet<String>,
}

impl<'a> Findings<'a> {
    /// Reads every layer that the application adds, because a file that a later one deletes is still shipped.
    fn search(
        &mut self,
        store: &Store,
        package: &Package,
        image: &Image,
        suspects: &'a [Suspect],
        secrets: &[(&str, &[u8])],
    ) -> io::Result<()> {
        // A directory that is a context has a pin too.
        let pins = package.pins().filter(|(name, _)| *name != "directory");
        let bases = pins.filter_map(|(_, pin)| pinned::find(store, &pin, package.platform()));
        let inherited: Vec<_> = bases.flat_map(|base| base.layers).collect();
        let mut private = Vec::new();
        for layer in image.layers.iter().filter(|layer| !inherited.contains(layer)) {
            let blob = store.open_blob(&layer.digest).map_err(io::Error::other)?;
            let mut reader = Reader::new(BufReader::new(blob), Strictness::Layer);
            while let Some(entry) = reader.next_entry().map_err(io::Error::other)? {
                let (digest, secret) = scan(&mut reader, secrets)?;
                let copies: Vec<_> = suspects.iter().filter(|file| file.is_at(&entry.path, digest)).collect();
                if let Some(id) = secret.filter(|_| copies.is_empty()) {
                    self.secrets.insert(format!("/{} holds the secret {id}", visible_line(&entry.path)));
                }
                for file in copies {
                    match file.reason {
                        Reason::Mode => private.push((file, entry.path.clone())),
                        _ => drop(self.files.insert(file)),
                    }
                }
            }
        }
        let config = store.open_blob(&image.config_digest).map_err(io::Error::other)?;
        if let (_, Some(id)) = scan(config, secrets)? {
            self.secrets.insert(format!("its variables or history hold the secret {id}"));
        }
        if !private.is_empty() {
            // A mode protects a file only in the running container, so a later chmod is enough.
            let contents = Contents::read(store, image).map_err(io::Error::other)?;
            private.retain(|(_, path)| contents.resolve(path).is_some_and(|entry| entry.mode & 0o004 != 0));
            self.files.extend(private.into_iter().map(|(file, _)| file));
        }
        Ok(())
    }

    /// A later command finds the image finished, and may not be given the secret.
    fn remember_secrets(&mut self, store: &Store, manifest: &Digest) -> Result<()> {
        let key = Key::of("secrets in an image 1", manifest);
        let known = store.get_step(&key).map_err(doing("read the store"))?.unwrap_or_default();
        let copied = self.files.iter().filter(|file| file.reason == Reason::Secret);
        let lines: Vec<_> = self.secrets.iter().cloned().chain(copied.map(|file| file.cause())).collect();
        if lines.is_empty() {
            self.secrets.extend(lossy(&known).lines().map(str::to_owned));
            return Ok(());
        }
        store.put_step(&key, lines.join("\n").as_bytes()).map_err(doing("write to the store"))
    }

    fn failure(&self) -> Option<Failure> {
        let mut failure = Failure::failed("the image would give away private data, so it was not written");
        let files = || self.files.iter().take(MAX_SHOWN);
        failure.causes.extend(files().map(|file| file.cause()));
        failure.causes.extend(self.secrets.iter().take(MAX_SHOWN).cloned());
        for file in files() {
            let (line, list) = (literal_pattern(&file.path), file.ignore_file.to_string_lossy());
            failure = failure.hint(format!("add the line {} to {}", quote(&line), quote(&list)));
        }
        if let Some(file) = files().next() {
            let copy = format!("COPY --chmod=600 {} DESTINATION", quote(&file.path));
            failure = failure.hint(format!("if the image needs such a file, name it: {copy}"));
        }
        if !self.secrets.is_empty() {
            failure = failure
                .hint("pass a secret with --secret, and let no RUN line leave it in a file")
                .hint("if the value is public, put it under [args] in cairn.toml");
        }
        (!failure.causes.is_empty()).then_some(failure)
    }
}

/// The hash of a file, and the ID of a secret in it.
fn scan<'a>(mut file: impl Read, secrets: &[(&'a str, &[u8])]) -> io::Result<(Digest, Option<&'a str>)> {
    let overlap = secrets.iter().map(|(_, value)| value.len()).max().unwrap_or(0);
    let (mut hasher, mut window, mut found) = (Hasher::new(), Vec::new(), None);
    loop {
        let kept = window.len();
        if file.by_ref().take(1 << 20).read_to_end(&mut window)? == 0 {
            return Ok((hasher.finish().0, found));
        }
        hasher.update(&window[kept..]);
        for (id, value) in secrets {
            let value = value.trim_ascii();
            if window.trim_ascii() == value
                || value.len() >= SHORTEST_SOUGHT && memmem::find(&window, value).is_some()
            {
                found = Some(*id);
            }
        }
        window.drain(..window.len().saturating_sub(overlap));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_secret_is_found_across_reads_and_a_short_one_only_as_a_whole_file() {
        let secrets: [(&str, &[u8]); 2] = [("long", b"example-token\n"), ("short", b"pin")];
        let across = [vec![b'x'; (1 << 20) - 5], b"example-token;".to_vec()].concat();
        for (file, expected) in [(&across[..], Some("long")), (b"pin\n", Some("short")), (b"spin", None)] {
            assert_eq!(scan(file, &secrets).expect("in memory"), (Digest::of(file), expected));
        }
    }
}

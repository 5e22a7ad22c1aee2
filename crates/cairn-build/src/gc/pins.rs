//! The images that projects pin. An image of the user's own tree may exist nowhere else once the tree has moved on.
//!
//! A Dockerfile becomes known to the store when it is built or pinned. Its pins are read anew for each collection,
//! together with those of the Dockerfiles around it. The store also remembers its pins of such own images, in case
//! the project is moved.

use std::fs;
use std::path::Path;

use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::layout::LOCAL;
use cairn_core::platform::Platform;
use cairn_core::store::{GcRoots, Store, mentioned};
use cairn_core::tree::application::{SETTINGS, read_dockerfile};

use crate::pinned;
use crate::steps::Key;

/// How many levels of directories below a project are searched for its other Dockerfiles.
const DEPTH: usize = 2;

pub(super) fn key(dockerfile: &Path) -> Digest {
    Key::new("own pins of a Dockerfile").path(dockerfile).finish()
}

/// Makes `dockerfile` known, so that `gc` keeps what it pins.
pub fn remember(store: &Store, dockerfile: &Path) -> Result<()> {
    // One that came through a pipe is gone.
    let Some(dockerfile) = dockerfile.canonicalize().ok().filter(|path| path.is_file()) else {
        return Ok(());
    };
    let text = read_dockerfile(&dockerfile).map_err(doing("read the Dockerfile"))?;
    let own: Vec<&str> = text.split_whitespace().filter(|word| word.contains(LOCAL)).collect();
    let own: String = mentioned(own.join(" ").as_bytes()).iter().map(|pin| format!("{pin}\n")).collect();
    let (key, action) = (key(&dockerfile), format!("note that {} uses the store", dockerfile.display()));
    if store.get_step(&key).map_err(doing(&action))?.as_deref() != Some(own.as_bytes()) {
        store.put_step(&key, own.as_bytes()).map_err(doing(&action))?;
    }
    store.register(&dockerfile).map_err(doing(action))
}

/// Keeps whatever a digest in this file stands for.
pub(super) fn keep_file(path: &Path, kept: &mut GcRoots) {
    for pin in mentioned(read_dockerfile(path).unwrap_or_default().as_bytes()) {
        kept.roots.push(pin);
        kept.roots.extend(Platform::ALL.map(|platform| pinned::key(&pin, platform)));
    }
}

/// The same for every Dockerfile and cairn.toml of the project in `dir`.
pub(super) fn keep_project(dir: &Path, kept: &mut GcRoots) {
    let mut pending = vec![(dir.to_owned(), 0)];
    while let Some((dir, depth)) = pending.pop() {
        for entry in fs::read_dir(dir).into_iter().flatten().flatten() {
            let name = entry.file_name().to_string_lossy().to_lowercase();
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                pending.extend((depth < DEPTH && name != "node_modules").then(|| (entry.path(), depth + 1)));
            } else if name == SETTINGS || name.contains("dockerfile") || name.contains("containerfile") {
                keep_file(&entry.path(), kept);
            }
        }
    }
}

//! What a build has written into its own context, so that `COPY . .` does not pack it the next time.
//!
//! The store has one list for each Dockerfile and target, because one target's output may be meant as another's input.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use cairn_core::atomic::write_whole;
use cairn_core::digest::Digest;
use cairn_core::failure::Result;
use cairn_core::store::Store;

use super::{prefixes, tracked};

pub struct Outputs<'a> {
    store: &'a Store,
    context: &'a Path,
    list: PathBuf,
}

impl<'a> Outputs<'a> {
    pub fn of(store: &'a Store, context: &'a Path, dockerfile: &Path, target: Option<&str>) -> Outputs<'a> {
        let build =
            format!("{}\0{}\0{}", context.display(), dockerfile.display(), target.unwrap_or_default());
        Outputs {
            store,
            context,
            list: store.home().join("outputs").join(Digest::of(build.as_bytes()).hex()),
        }
    }

    /// The paths to leave out of the context. What the user has committed has become an input.
    pub fn hidden(&self) -> Vec<String> {
        let mut paths = self.read();
        if !paths.is_empty() {
            paths = &paths - &tracked(self.context).unwrap_or_default();
        }
        paths.into_iter().chain(self.inside(self.store.home())).collect()
    }

    /// Notes paths that are about to be written, or the directories that will be made for them.
    pub fn add(&self, paths: impl IntoIterator<Item = PathBuf>) -> Result<()> {
        let known = self.read();
        let mut all = known.clone();
        for path in paths.into_iter().filter_map(|path| self.inside(&path)) {
            let topmost =
                prefixes(&path).find(|part| all.contains(*part) || !self.context.join(part).exists());
            all.insert(topmost.unwrap_or(&path).to_owned());
        }
        if all == known {
            return Ok(());
        }
        write_whole(&self.list, Vec::from_iter(all).join("\n").as_bytes())
    }

    fn read(&self) -> BTreeSet<String> {
        fs::read_to_string(&self.list).unwrap_or_default().lines().map(str::to_owned).collect()
    }

    /// The name of a path within the context. The path need not exist.
    fn inside(&self, path: &Path) -> Option<String> {
        let path = std::path::absolute(path).ok()?;
        let real = path
            .ancestors()
            .find_map(|above| Some(above.canonicalize().ok()?.join(path.strip_prefix(above).ok()?)))?;
        let name = real.strip_prefix(self.context).ok()?.to_str()?;
        if name.is_empty() || name.contains('\n') { None } else { Some(name.to_owned()) }
    }
}

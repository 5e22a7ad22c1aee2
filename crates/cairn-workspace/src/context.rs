//! What does not belong in a definition: cairn's own output, and files that git does not track.

use crate::Workspace;
use cairn_app::context::{self, Outputs};
use cairn_app::{capabilities, load, private};
use cairn_core::tree::FileKind;
use cairn_core::{Digest, Name, Package, Result};
use cairn_fetch::git::Git;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

impl Workspace {
    /// Keeps files that this command is about to write out of the application's context, now and later.
    pub fn note_outputs(&self, paths: impl IntoIterator<Item = PathBuf>) -> Result<()> {
        self.outputs().map_or(Ok(()), |outputs| outputs.add(paths))
    }

    /// Call this before an application's image is recorded or written.
    pub fn refuse_private_data(&self, image: &Digest) -> Result<()> {
        let Some(application) = self.application() else { return Ok(()) };
        let places =
            application.contexts.iter().filter_map(|given| Some(Path::new(given.split_once('=')?.1)));
        let directories: Vec<&Path> = places.filter(|place| place.is_dir()).collect();
        let package = &self.tree()?.packages[&application.name];
        let arguments: Vec<_> = application.overrides.args().collect();
        private::check(self.store()?, package, &directories, self.secrets()?, &arguments, image)?;
        // A recorded image may be signed, so it must still build.
        let is_recorded = self.digests()?.get(&application.name).is_some_and(|line| line.image == *image);
        if is_recorded || self.settings()?.drop_capabilities {
            return Ok(());
        }
        capabilities::check(self.store()?, package, image)
    }

    pub(crate) fn outputs(&self) -> Option<Outputs<'_>> {
        let (application, settings) = (self.application()?, self.settings().ok()?);
        let file = application
            .overrides
            .file
            .clone()
            .or_else(|| load::dockerfile(&application.dir, settings).ok())?;
        let target = application.overrides.target.as_deref().or(settings.target.as_deref());
        Some(Outputs::of(self.store().ok()?, &application.dir, &file, target))
    }

    /// Call this before an image is recorded, signed or called reproducible. Returns whether it warned.
    pub fn warn_of_untracked_files(&self) -> bool {
        // An application that cannot be read is reported by whatever needs it.
        if let Some(application) = self.application()
            && let Ok(tree) = self.tree()
            && let Some(warning) = context::untracked_warning(&tree.packages[&application.name])
        {
            self.ui.warn(&warning);
            return true;
        }
        let ignored = self.ignored_files();
        for path in ignored.iter().map(|(_, path)| path) {
            self.ui.warn(&format!(
                "git ignores {path}, so nobody else gets this definition; remove or commit it"
            ));
        }
        !ignored.is_empty()
    }

    /// The files of a tree's definitions that git ignores, and the empty directories, which it cannot store.
    /// Only directories end in a slash.
    pub fn ignored_files(&self) -> Vec<(&Name, String)> {
        let (None, Ok(root), Ok(tree)) = (self.application(), self.root(), self.tree()) else {
            return Vec::new();
        };
        let list = ["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--", "packages"];
        let Ok(ignored) = Git::Clone(root).text(&list) else { return Vec::new() };
        let (ignored, mut found): (BTreeSet<&str>, _) = (ignored.split('\0').collect(), Vec::new());
        // A package that is ignored as a whole is not meant to be shared through this repository.
        let is_shared =
            |package: &&Package| !ignored.contains(package.path_of(&package.containerfile.path).as_str());
        for package in tree.packages.values().filter(is_shared) {
            for file in &package.files {
                let path = package.path_of(&file.path);
                if file.kind == FileKind::EmptyDir {
                    found.push((&package.name, path + "/"));
                } else if ignored.contains(path.as_str()) {
                    found.push((&package.name, path));
                }
            }
        }
        found
    }
}

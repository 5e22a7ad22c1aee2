//! What does not belong in an application's context: cairn's own output, and files that git does not track.

use crate::Workspace;
use cairn_app::context::{self, Outputs};
use cairn_app::load;
use cairn_core::failure::Result;
use std::path::PathBuf;

impl Workspace {
    /// Keeps files that this command is about to write out of the application's context, now and later.
    pub fn note_outputs(&self, paths: impl IntoIterator<Item = PathBuf>) -> Result<()> {
        self.outputs().map_or(Ok(()), |outputs| outputs.add(paths))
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

    /// Call this before an application's image is recorded, signed or called reproducible. Returns whether it warned.
    pub fn warn_of_untracked_files(&self) -> bool {
        // An application that cannot be read is reported by whatever needs it.
        if let Some(application) = self.application()
            && let Ok(tree) = self.tree()
            && let Some(warning) = context::untracked_warning(&tree.packages[&application.name])
        {
            self.ui.warn(&warning);
            return true;
        }
        false
    }
}

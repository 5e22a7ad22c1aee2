//! What a command needs to run on another platform than this machine's.

use std::fs;
use std::io;

use cairn_core::plan::SourceUrl;
use cairn_core::platform::Platform;
use cairn_core::tree::Name;
use cairn_sandbox::{Emulation, Request};

use super::Engine;
use crate::emulator;
use crate::error::Cause;
use crate::progress::Event;

impl Engine {
    /// Passes on how far the download of a source of `package` has come.
    pub(super) fn tell_fetch(
        &self,
        package: &Name,
        source: &SourceUrl,
    ) -> impl FnMut(u64, Option<u64>) + use<> {
        let (progress, package, location) = (self.progress.clone(), package.clone(), source.to_string());
        move |bytes, total| {
            progress.event(&Event::Fetch {
                package: package.clone(),
                location: location.clone(),
                bytes,
                total,
            })
        }
    }

    pub fn is_emulating(&self) -> bool {
        self.tree.platform != Platform::NATIVE
    }

    /// Adds the emulator, if one is needed, to a request for a step of `package`.
    pub(super) fn emulate(
        &self,
        package: &Name,
        platform: Platform,
        request: &mut Request,
    ) -> Result<(), Cause> {
        if platform == Platform::NATIVE {
            return Ok(());
        } else if platform == Platform::Amd64 {
            return Err(io::Error::other(
                "an ARM machine cannot run amd64 steps: set CAIRN_IMAGES, or use cairn pull",
            )
            .into());
        }
        let mut told = self.tell_fetch(package, &emulator::source());
        let directory = emulator::directory(&self.store, &self.trees, self.sources.as_ref(), &mut told)?;
        let mut emulation =
            Emulation { directory, cpu: self.options.circumstances.emulated_cpu, ..Emulation::default() };
        for layer in self.options.twins.iter().flat_map(|twins| &twins.layers).rev() {
            let tree = self.store.tree_path(&self.trees.of_layer(layer)?.id).canonicalize()?;
            let directory = tree.join(emulator::TWINS_DIRECTORY);
            // A link could lead to the host's files.
            if !directory.canonicalize().is_ok_and(|real| real == directory) {
                continue;
            }
            for file in fs::read_dir(&directory)? {
                let file = file?;
                if let Some(name) = file.file_name().to_string_lossy().strip_suffix(".start")
                    && file.file_type()?.is_file()
                {
                    emulation.twins.push((name.to_owned(), fs::read(file.path())?));
                }
            }
            emulation.twin_layers.push(directory);
        }
        request.mounts.extend(emulation.mounts());
        request.emulation = Some(emulation);
        Ok(())
    }
}

//! The package's own directory, as COPY sees it.

use std::collections::BTreeMap;
use std::io;

use std::sync::Arc;

use cairn_core::containerfile::wildcard::{has_wildcards, unescape};
use cairn_core::tree::{self, FileEntry, FileKind, Reach};

use crate::owner::Ownership;
use crate::steps::Key;
use crate::view::{Layer, View, components};

/// The directory with what its ignore file hides taken away.
#[derive(Debug)]
pub struct BuildContext {
    view: View,
}

impl BuildContext {
    /// The context of a package.
    pub fn open(
        package: &tree::Package,
        ownership: Ownership,
        exact_modes: bool,
    ) -> Result<Self, tree::Error> {
        let hidden = match &package.application {
            Some(application) => application.hidden.clone(),
            None => tree::ignore_file(&package.dir)?,
        };
        let layer = Arc::new(Layer::directory(
            package.dir.clone(),
            hidden,
            exact_modes,
            package.application.is_none(),
        ));
        Ok(Self { view: View::new(vec![layer], ownership) })
    }

    /// Its files.
    pub fn view(&self) -> &View {
        &self.view
    }

    /// Adds to `key` all that `sources` can reach: names, kinds and contents.
    pub fn add_to(&self, key: &mut Key, sources: &[String]) -> io::Result<()> {
        for source in sources {
            let fixed: Vec<&str> = source
                .split('/')
                .filter(|part| !part.is_empty() && *part != ".")
                .take_while(|part| !has_wildcards(part))
                .collect();
            let path = unescape(&fixed.join("/"));
            key.text(&path);
            if let Some(node) = self.view.lookup(path.as_bytes(), true)? {
                self.add_node(key, &node)?;
            }
        }
        Ok(())
    }

    /// The same for an application. Wildcards take in only what they match, so that `COPY package*.json` stays
    /// cached. People edit files during a build, so each must still be what the definition digest has.
    pub fn add_reached(&self, key: &mut Key, sources: &[String], files: &[FileEntry]) -> io::Result<()> {
        let reach = Reach::new(sources);
        if files.iter().any(|file| matches!(file.kind, FileKind::Link { .. }) && reach.names(&file.path)) {
            return self.add_reached(key, &["/".to_owned()], files);
        }
        let mut expected: BTreeMap<&str, &FileKind> = files
            .iter()
            .filter(|file| reach.includes(&file.path))
            .map(|file| (file.path.as_str(), &file.kind))
            .collect();
        for (path, kind) in &expected {
            key.text(path);
            match kind {
                FileKind::File { digest, executable } => {
                    key.text("file").bytes(digest.as_bytes()).number((*executable).into())
                }
                FileKind::Link { target } => key.text("link").text(target),
                FileKind::EmptyDir => key.text("directory"),
            };
        }
        let changed =
            |path: &str| Err(io::Error::other(format!("{path} changed during the build; start it again")));
        let mut pending: Vec<_> = self.view.root()?.into_iter().collect();
        while let Some(dir) = pending.pop() {
            for node in self.view.children(&dir)? {
                let path = String::from_utf8_lossy(&node.path).into_owned();
                match expected.remove(path.as_str()) {
                    _ if !reach.includes(&path) => {}
                    _ if node.meta.is_dir() => pending.push(node),
                    Some(FileKind::Link { target }) if self.view.read_link(&node)? == target.as_bytes() => {}
                    Some(FileKind::File { digest, .. })
                        if cairn_core::digest::copy(self.view.open(&node)?, io::sink())?.0 == *digest => {}
                    _ => return changed(&path),
                }
            }
        }
        expected.keys().next().map_or(Ok(()), |path| changed(path))
    }

    fn add_node(&self, key: &mut Key, node: &crate::view::Node) -> io::Result<()> {
        key.bytes(&node.path).number(self.view.mode(node).into());
        if node.meta.is_dir() {
            for child in self.view.children(node)? {
                self.add_node(key, &child)?;
            }
            key.text("end");
        } else if node.meta.is_symlink() {
            let target = self.view.read_link(node)?;
            key.text("link").bytes(&target);
            // A link that is copied itself needs no more; one that is followed leads
            // to another file of this directory.
            // One that leads in circles leads nowhere.
            let end = self.view.lookup(&node.path, true).unwrap_or_default();
            if let Some(end) = end.filter(|end| end.meta.is_file()) {
                self.add_content(key, &end)?;
            }
        } else if node.meta.is_file() {
            self.add_content(key, node)?;
        }
        Ok(())
    }

    fn add_content(&self, key: &mut Key, node: &crate::view::Node) -> io::Result<()> {
        let (digest, _) = cairn_core::digest::copy(self.view.open(node)?, io::sink())?;
        key.bytes(digest.as_bytes());
        Ok(())
    }
}

/// Whether `path` means the whole root.
pub fn is_root(path: &str) -> bool {
    components(path.as_bytes()).next().is_none()
}

//! The package's own directory, as COPY sees it.

use std::io;
use std::sync::Arc;

use cairn_core::containerfile::wildcard::{has_wildcards, unescape};
use cairn_core::tree::{self, FileEntry, FileKind, Reach};

use crate::chain::Trees;
use crate::files::checkout::Checkout;
use crate::steps::Key;
use crate::view::{Layer, Node, View, components};

/// The files that the definition of `package` lists.
pub fn view(package: &tree::Package, trees: &Trees, exact_modes: bool) -> View {
    let checkout = (!exact_modes).then(|| Checkout::new(&package.files));
    trees.view_of(vec![Arc::new(Layer::directory(package.dir.clone(), checkout))])
}

/// Adds to `key` all of a package's `view` that `sources` can reach: names, kinds and contents.
pub fn add_sources(key: &mut Key, sources: &[String], view: &View) -> io::Result<()> {
    for source in sources {
        let parts = source.split('/').filter(|part| !part.is_empty() && *part != ".");
        let path = unescape(&parts.take_while(|part| !has_wildcards(part)).collect::<Vec<_>>().join("/"));
        key.text(&path);
        if let Some(node) = view.lookup(path.as_bytes(), true)? {
            add_node(key, &node, view)?;
        }
    }
    Ok(())
}

fn add_node(key: &mut Key, node: &Node, view: &View) -> io::Result<()> {
    key.bytes(&node.path).number(view.mode(node));
    if node.meta.is_dir() {
        view.children(node)?.iter().try_for_each(|child| add_node(key, child, view))?;
        key.text("end");
        return Ok(());
    }
    let mut end = Some(node.clone());
    if node.meta.is_symlink() {
        key.text("link").bytes(&view.read_link(node)?);
        // A link that is followed leads to another file of this directory, or in circles.
        end = view.lookup(&node.path, true).unwrap_or_default();
    }
    if let Some(FileKind::File { digest, .. }) = end.and_then(|end| view.listed(&end)) {
        key.digest(digest);
    }
    Ok(())
}

/// The same for the `files` of an application. Wildcards take in only what they match, so that `COPY package*.json`
/// stays cached.
pub fn add_reached(key: &mut Key, sources: &[String], files: &[FileEntry]) {
    let mut reach = Reach::new(sources);
    // COPY follows a link that it names, and that may lead anywhere in the context.
    if files.iter().any(|file| matches!(file.kind, FileKind::Link { .. }) && reach.names(&file.path)) {
        reach = Reach::new(["/"]);
    }
    key.texts(sources);
    for FileEntry { path, kind } in files.iter().filter(|file| reach.includes(&file.path)) {
        key.text(path);
        match kind {
            FileKind::File { digest, executable } => key.text("file").digest(digest).number(*executable),
            FileKind::Link { target } => key.text("link").text(target),
            FileKind::EmptyDir => key.text("directory"),
        };
    }
}

/// Whether `path` means the whole root.
pub fn is_root(path: &str) -> bool {
    components(path.as_bytes()).next().is_none()
}

//! Whether a command is about an application, and which.
//!
//! It is if an argument is a directory with a Dockerfile that is not a package. It also is if the command names no
//! package and runs in such a directory, or `--tree` is one.

use crate::{Application, OpenOptions, Overrides, Workspace, names};
use cairn_core::tree::application::{GROUP, SETTINGS, dockerfile, is_tree, records};
use cairn_core::{Failure, Result, doing};
use std::path::{Path, PathBuf};

/// The parts of a command line that can select an application.
#[derive(Debug, Default)]
pub struct Operands {
    /// Each names a package, an image or a directory.
    pub words: Vec<String>,
    pub overrides: Overrides,
    /// `--build-context`.
    pub contexts: Vec<String>,
    pub detection: Detection,
}

/// What a command takes for an application.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Detection {
    #[default]
    Usual,
    /// A directory that is named needs no Dockerfile, because it may have been built with `-f`.
    AnyDirectory,
    /// The current directory must have digests or signers. If it only happens to have a Dockerfile, the command
    /// is about the installed tree.
    Recorded,
}

/// `tree` is the workspace that the command has if it is not about an application.
pub(crate) fn select(tree: &Workspace, operands: Operands) -> Result<Option<Application>> {
    let Operands { words, mut overrides, contexts, detection } = operands;
    let has_file = overrides.file.is_some();
    let needs_dockerfile = !has_file && detection != Detection::AnyDirectory;
    let (spellings, mut named): (Vec<String>, Vec<PathBuf>) = words
        .iter()
        .map(|word| names::split_operand(word).0)
        .filter_map(|word| Some((word.to_owned(), named_directory(tree, word, needs_dockerfile)?)))
        .unzip();
    named.dedup();
    let names_package = words.iter().any(|word| !word.starts_with(&format!("{GROUP}/")));
    let dir = match &named[..] {
        [dir] => Some(dir.clone()),
        [] if names_package => None,
        [] if detection == Detection::Recorded && words.is_empty() && records(Path::new(".")).is_empty() => {
            None
        }
        [] => implied_directory(&tree.options, std::env::current_dir().ok().as_deref(), has_file),
        _ => {
            return Err(Failure::usage("a command takes one application")
                .suggest("build -o FILE.tar DIR    # for each"));
        }
    };
    let Some(dir) = dir else {
        if overrides != Overrides::default() {
            let misplaced = "-f, --target, --build-arg, --secret and --allow-network are for applications, never for packages";
            return Err(Failure::usage(misplaced).suggest("build DIRECTORY"));
        }
        return Ok(None);
    };
    let name = match words.first() {
        Some(word) if tree.options.is_second_build => names::parse(word)?,
        _ => Application::read_name(&dir)?,
    };
    overrides.file =
        overrides.file.map(std::path::absolute).transpose().map_err(doing("find the Dockerfile"))?;
    Ok(Some(Application { dir, name, overrides, contexts, spellings }))
}

/// The application that a word names. A package's own name or directory still means the package.
fn named_directory(tree: &Workspace, word: &str, needs_dockerfile: bool) -> Option<PathBuf> {
    let dir = Path::new(word).canonicalize().ok().filter(|dir| dir.is_dir())?;
    let is_path = word.starts_with(['.', '/']);
    if !is_path && needs_dockerfile && dockerfile(&dir).is_none() {
        return None;
    }
    let is_package = match dir.ancestors().nth(2).filter(|top| top.ends_with("packages")) {
        Some(packages) if packages.with_file_name("digests").is_dir() => true,
        None if is_path => false,
        // Monorepos have `packages/GROUP/NAME` too, so a path must lead to a definition that can be read.
        Some(_) if is_path => tree.lookup().is_ok_and(|lookup| lookup.find(word).is_ok()),
        _ => tree.tree().is_ok_and(|tree| names::is_own_name(tree, word)),
    };
    if is_package { None } else { Some(dir) }
}

/// The application that is meant without being named: `--tree`, or the one that `here` is in.
fn implied_directory(options: &OpenOptions, here: Option<&Path>, has_file: bool) -> Option<PathBuf> {
    let nearest =
        here.map(|here| here.ancestors().find(|dir| is_marked(dir) || is_tree(dir)).unwrap_or(here));
    let has_settings = nearest.is_some_and(|dir| dir.join(SETTINGS).exists());
    let dir = match (&options.tree, &options.default_tree) {
        // A copy of an application may look like a tree, but only applications are built with `-f`.
        (Some(copy), _) if options.is_second_build && has_file => return copy.canonicalize().ok(),
        (Some(given), _) => given.canonicalize().ok()?,
        // Next to a cairn.toml, CAIRN_TREE only says where the pinned images come from.
        (None, Some(default)) if !has_settings => default.canonicalize().ok()?,
        (None, _) => nearest?.to_owned(),
    };
    let is_buildable = has_file || dockerfile(&dir).is_some() || is_marked(&dir);
    if is_buildable && !is_tree(&dir) { Some(dir) } else { None }
}

/// Whether cairn has been used on an application here, so that commands in its subdirectories mean it too.
fn is_marked(dir: &Path) -> bool {
    let is_recorded = !records(dir).is_empty() && dockerfile(dir).is_some();
    is_recorded || dir.join(SETTINGS).exists()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stray_dockerfile_does_not_take_a_command_away_from_its_tree() {
        let scratch = tempfile::tempdir().expect("a temporary directory");
        let top = scratch.path().canonicalize().expect("it exists");
        for file in
            ["tree/packages/a/b/Containerfile", "tree/docs/Dockerfile", "bare/Dockerfile", "app/cairn.toml"]
        {
            cairn_core::atomic::write_whole(&top.join(file), b"").expect("written");
        }
        for (here, option, variable, has_file, meant) in [
            ("tree", None, None, true, None),
            ("tree/docs", None, None, false, None),
            ("tree", Some("bare"), None, false, Some("bare")),
            ("bare", None, None, false, Some("bare")),
            ("bare", None, Some("tree"), false, None),
            ("bare/src", None, None, false, None),
            ("bare/src", None, None, true, Some("bare/src")),
            ("app/src", None, Some("tree"), false, Some("app")),
            ("app", Some("tree"), None, false, None),
        ] {
            let [tree, default_tree, meant] =
                [option, variable, meant].map(|dir| dir.map(|dir| top.join(dir)));
            let options = OpenOptions { tree, default_tree, ..OpenOptions::default() };
            assert_eq!(
                implied_directory(&options, Some(&top.join(here)), has_file),
                meant,
                "{here} {options:?}"
            );
        }
    }
}

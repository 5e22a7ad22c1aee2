//! The application's own files, which tell what its Dockerfile does not: its dependencies and its scripts.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;

use cairn_core::containerfile::wildcard::glob;
use cairn_core::tree::read_text;
use walkdir::{DirEntry, WalkDir};

use super::line::{Line, places};
use super::{Document, is_in};

pub const PYTHON_FILES: &str = "requirements.txt uv.lock poetry.lock pylock.toml";

/// Files that run commands, although they do not begin with `#!`.
const RUNS_COMMANDS: &str = "*.sh *.mk Makefile Procfile *compose*.y*ml *.conf";

/// How far the search for a script goes, so that it stays quick in a large repository.
const MAX_DEPTH: usize = 4;
const MAX_SCRIPT: u64 = 64 << 10;

pub struct Project {
    /// The likely build contexts.
    roots: Vec<PathBuf>,
    /// The directories that the Dockerfile copies, or copies from, and the top one.
    directories: BTreeSet<String>,
}

impl Project {
    pub fn of(document: &Document) -> Project {
        let mut roots = vec![PathBuf::from(".").join(document.path.with_file_name(""))];
        if document.path.is_relative() && !document.path.starts_with("..") {
            roots.push(PathBuf::from("."));
        }
        let mut directories = BTreeSet::from([String::new()]);
        let lines = document.stages.iter().flat_map(|stage| &stage.lines);
        let local = lines.filter(|line| line.kind.froms().is_empty()).filter_map(Line::transfer);
        for source in local.flat_map(|transfer| &transfer.sources) {
            let path = format!("{}/", source.text.trim_start_matches("./").trim_matches('/'));
            directories.extend(path.match_indices('/').map(|(end, _)| path[..=end].to_owned()));
        }
        directories.remove("./");
        Project { roots, directories }
    }

    /// The text of each file that has one of these names, by its path.
    pub fn files(&self, names: &str) -> BTreeMap<String, String> {
        let paths =
            names.split(' ').flat_map(|name| self.directories.iter().map(move |dir| format!("{dir}{name}")));
        let read = |path: &str| self.roots.iter().find_map(|root| read_text(root, path).ok()?);
        let mut found = BTreeMap::new();
        for path in paths {
            // Both roots may lead to the same file.
            if let Some(text) = read(&path).filter(|text| found.values().all(|other| other != text)) {
                found.insert(path, text);
            }
        }
        found
    }

    /// The file that was probably copied to this path of the image.
    pub fn script(&self, path: &str) -> Option<String> {
        let mut ends = std::iter::successors(Some(path), |path| Some(path.split_once('/')?.1));
        ends.find_map(|end| self.files(end).into_values().next())
    }

    /// The code of the shell scripts that a line runs. One that the project lacks is assumed to be for bash.
    pub fn script_lines(&self, line: &Line) -> Vec<String> {
        let paths = line.programs().into_iter().filter(|path| path.contains('/') || path.ends_with(".sh"));
        let read = |path: &str| match self.script(path) {
            None if path.ends_with(".sh") => Some("#!/bin/bash".to_owned()),
            script => script,
        };
        let is_shell = |first: &str| first.starts_with("#!") && first.contains("sh");
        let scripts: Vec<_> = paths.filter_map(read).collect();
        let shell = scripts.iter().filter(|text| text.lines().next().is_some_and(is_shell));
        let is_code = |text: &&str| text.starts_with("#!") || !text.trim_start().starts_with('#');
        shell.flat_map(|script| script.lines()).filter(is_code).map(str::to_owned).collect()
    }

    /// The first script, Makefile or Compose file near the top of the project that uses a path.
    pub fn file_with(&self, path: &str) -> Option<PathBuf> {
        let is_own = |entry: &DirEntry| {
            !is_in(".git .venv node_modules target vendor", &entry.file_name().to_string_lossy())
        };
        let walk = WalkDir::new(self.roots.last()?).min_depth(1).max_depth(MAX_DEPTH).sort_by_file_name();
        let mut files = walk.into_iter().filter_entry(is_own).flatten();
        files
            .find(|file| script_text(file).is_some_and(|text| places(&text, path).next().is_some()))
            .map(DirEntry::into_path)
    }

    /// Whether lock files show that no package has a wheel for one platform. A requirements file does not tell.
    pub fn is_pure_python(&self) -> bool {
        let files = self.files(PYTHON_FILES);
        !files.is_empty()
            && files.iter().all(|(path, text)| !path.ends_with(".txt") && !text.contains("linux_"))
    }

    pub fn has_node_addon(&self) -> bool {
        self.node_files_mention(&["node-gyp", "node-pre-gyp", "prebuild-install"])
    }

    pub fn node_files_mention(&self, packages: &[&str]) -> bool {
        let files = self.files("package.json package-lock.json pnpm-lock.yaml yarn.lock");
        files.values().any(|text| packages.iter().any(|package| text.contains(package)))
    }

    pub fn has_git_dependency(&self) -> bool {
        let files = self.files("requirements.txt package-lock.json uv.lock");
        files.values().any(|text| text.contains("git+") || text.contains("{ git = "))
    }
}

/// `None` for any other file than a small one that runs commands.
fn script_text(file: &DirEntry) -> Option<String> {
    file.metadata().ok().filter(|meta| meta.is_file() && meta.len() <= MAX_SCRIPT)?;
    let (name, text) = (file.file_name().to_str()?, fs::read_to_string(file.path()).ok()?);
    (text.starts_with("#!") || RUNS_COMMANDS.split(' ').any(|pattern| glob(pattern, name))).then_some(text)
}

//! The application's own files, which tell what its Dockerfile does not: its dependencies and its scripts.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use cairn_core::containerfile::Kind;
use cairn_core::tree::read_text;

use super::line::Line;
use super::{Document, is_in, versions};

pub const PYTHON_FILES: &str = "requirements.txt uv.lock poetry.lock pylock.toml";

/// Python packages that publish no wheel for Linux.
pub const SOURCE_ONLY: &str = "mariadb mysqlclient netifaces psycopg-c psycopg2 pycairo python-ldap uwsgi";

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
        for line in document.stages.iter().flat_map(|stage| &stage.lines) {
            let sources = match &line.kind {
                Kind::Copy(copy) if copy.from.is_none() => &copy.transfer.sources,
                Kind::Add(add) => &add.transfer.sources,
                _ => continue,
            };
            for source in sources {
                let path = format!("{}/", source.text.trim_start_matches("./").trim_matches('/'));
                directories.extend(path.match_indices('/').map(|(end, _)| path[..=end].to_owned()));
            }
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

    /// The shell scripts that a line runs. One that is not among the project's files is assumed to be for bash.
    pub fn scripts(&self, line: &Line) -> Vec<String> {
        let paths = line.programs().into_iter().filter(|path| path.contains('/') || path.ends_with(".sh"));
        let read = |path: &str| match self.script(path) {
            None if path.ends_with(".sh") => Some("#!/bin/bash".to_owned()),
            script => script,
        };
        let is_shell = |first: &str| first.starts_with("#!") && first.contains("sh");
        paths.filter_map(read).filter(|text| text.lines().next().is_some_and(is_shell)).collect()
    }

    /// The name of each package in these files, and its version, which is empty unless it is fixed.
    pub fn dependencies(&self, files: &str) -> BTreeSet<(String, String)> {
        let mut found = BTreeSet::new();
        for (path, text) in self.files(files) {
            let mut lines = text.lines();
            while let Some(line) = lines.next() {
                let (name, version) = match line.strip_prefix("name = \"") {
                    Some(name) => (
                        name,
                        lines
                            .clone()
                            .take_while(|next| !next.starts_with('['))
                            .find_map(|next| next.strip_prefix("version = \"")),
                    ),
                    None if path.ends_with(".txt") => (line, line.split("==").nth(1)),
                    None => continue,
                };
                let name =
                    name.split(|c: char| !c.is_alphanumeric() && !"-_".contains(c)).next().unwrap_or(name);
                let version = version.and_then(versions::leading).unwrap_or_default();
                found.insert((name.to_lowercase().replace('_', "-"), version.to_owned()));
            }
        }
        found
    }

    pub fn has_python_package(&self, names: &str) -> bool {
        self.dependencies(PYTHON_FILES).iter().any(|(name, _)| is_in(names, name))
    }

    /// gunicorn before 21 does, and the current setuptools no longer has that module.
    pub fn imports_pkg_resources(&self) -> bool {
        let dependencies = self.dependencies(PYTHON_FILES);
        dependencies
            .iter()
            .any(|(name, version)| name == "gunicorn" && versions::compare(version, "21").is_lt())
    }

    pub fn has_node_addon(&self) -> bool {
        let is_addon = |text: &String| {
            ["node-gyp", "node-pre-gyp", "prebuild-install"].iter().any(|tool| text.contains(tool))
        };
        self.files("package.json package-lock.json pnpm-lock.yaml yarn.lock").values().any(is_addon)
    }

    pub fn has_git_dependency(&self) -> bool {
        let files = self.files("requirements.txt package-lock.json uv.lock");
        files.values().any(|text| text.contains("git+") || text.contains("{ git = "))
    }
}

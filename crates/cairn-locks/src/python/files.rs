//! Which files of a Python package can work with musl, and what its source archive needs.

use std::collections::BTreeSet;
use std::io::Read;

use crate::lock::python::plan::{File, Python};
use crate::lock::python::requirements::{Requirement, is_archive};
use cairn_fetch::fetch::pypi::normal_name;
use cairn_packed::archive::{self, Limits};
use toml_edit::DocumentMut;

/// The wheels that pip may choose, and the source archive unless one of them works everywhere.
pub(super) fn usable(mut files: Vec<File>, machine: &str, wants_source: bool) -> Vec<File> {
    let has_pure = files.iter().any(|file| file.name.ends_with("py3-none-any.whl"));
    let is_ours = |platform: &str| {
        platform == "any"
            || platform.trim_start_matches("musl").starts_with("linux_") && platform.ends_with(machine)
    };
    files.retain(|file| match tags(&file.name) {
        Some([_, _, platforms]) => platforms.split('.').any(is_ours),
        None => is_archive(&file.name) && (wants_source || !has_pure),
    });
    files
}

pub(super) fn is_wheel_for(file: &str, [_, minor, _]: Python) -> bool {
    let Some([interpreters, abi, _]) = tags(file) else { return false };
    interpreters.split('.').any(|interpreter| {
        let is_reached =
            |prefix| interpreter.strip_prefix(prefix).is_some_and(|it| it.parse().unwrap_or(0) <= minor);
        is_reached("py3")
            || is_reached("cp3") && abi.split('.').any(|abi| abi == "abi3")
            || interpreter == format!("cp3{minor}") && !abi.ends_with('t')
    })
}

/// The interpreters, ABIs and platforms in the name of a wheel.
fn tags(file: &str) -> Option<[&str; 3]> {
    file.strip_suffix(".whl")?.split('-').collect::<Vec<_>>().last_chunk().copied()
}

#[derive(Default)]
pub(super) struct BuildNeeds {
    /// `None` if it declares none, and pip takes setuptools.
    packages: Option<Vec<String>>,
    compilers: BTreeSet<&'static str>,
}

pub(super) fn build_needs(source: impl Read) -> BuildNeeds {
    let mut needs = BuildNeeds::default();
    // This only improves a warning, so a zip file or a damaged archive is left to pip.
    let _ = archive::walk(source, Limits::default(), &mut |path, content| {
        if path.split_once('/').is_some_and(|(_, name)| name == "pyproject.toml") {
            needs.packages = declared(&std::io::read_to_string(content.take(1 << 20))?);
        }
        needs.compilers.extend(match path.rsplit('.').next() {
            Some("c" | "cc" | "cpp" | "pyx") => Some("a C compiler, which pallet/python-dev has"),
            Some("rs") => Some("Rust, and --allow-network for its crates"),
            _ => None,
        });
        Ok(())
    });
    needs
}

fn declared(pyproject: &str) -> Option<Vec<String>> {
    let document: DocumentMut = pyproject.parse().ok()?;
    let requires = document.get("build-system")?.get("requires")?.as_array()?;
    Some(
        requires
            .iter()
            .filter_map(|text| Some(normal_name(Requirement::split(text.as_str()?).name)))
            .collect(),
    )
}

impl BuildNeeds {
    /// A few sentences for the user. `provided` are the packages in the mount.
    pub(super) fn describe(self, provided: &BTreeSet<String>) -> String {
        let mut missing = self.packages.unwrap_or_else(|| vec!["setuptools".to_owned()]);
        missing.retain(|name| !provided.contains(name));
        missing.dedup();
        let mut text = match missing.is_empty() {
            true => "The lock file has a version of each build requirement.".to_owned(),
            false => {
                format!("Add its build requirements to the lock file, in any group: {}.", missing.join(", "))
            }
        };
        text.extend(self.compilers.iter().map(|compiler| format!(" It may need {compiler}.")));
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pip_gets_every_file_that_it_could_choose_with_musl_on_this_platform() {
        let all = [
            "a-1-py2.py3-none-any.whl",
            "a-1-cp39-abi3-manylinux1_aarch64.musllinux_1_2_aarch64.whl",
            "a-1-cp313-cp313t-linux_aarch64.whl",
            "a-1.tar.gz",
            "a-1-cp313-cp313-musllinux_1_2_x86_64.whl",
            "a-1-cp314-abi3-manylinux1_aarch64.whl",
            "a-1.win32.exe",
        ];
        for (offered, wants_source, wanted) in [(0.., false, 0..3), (1.., false, 1..4), (0.., true, 0..4)] {
            let files = all[offered].iter().map(|name| File { name: (*name).into(), ..File::default() });
            let taken = usable(files.collect(), "aarch64", wants_source);
            assert_eq!(taken.iter().map(|file| &*file.name).collect::<Vec<_>>(), all[wanted]);
        }
        assert_eq!(
            all.map(|file| is_wheel_for(file, [3, 13, 0])),
            [true, true, false, false, true, false, false]
        );
    }
}

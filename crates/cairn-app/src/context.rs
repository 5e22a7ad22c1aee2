//! Files in an application's directory that should not be in its image.

mod outputs;

use std::collections::BTreeSet;
use std::path::Path;

use cairn_core::text::lossy;
use cairn_core::tree::Package;
use cairn_fetch::git::Git;

pub use outputs::Outputs;

/// What in the context would give others or Docker another result.
pub fn warnings(package: &Package) -> Vec<String> {
    let mut warnings = Vec::new();
    let Some(application) = &package.application else { return warnings };
    if package.files.iter().any(|file| Path::new(&file.path).starts_with(".git")) {
        warnings
            .push("the build copies .git, which differs between clones: add it to .dockerignore".to_owned());
    }
    if !application.unlisted.is_empty() {
        let names = list(&application.unlisted);
        warnings
            .push(format!("cairn leaves {names} out of the context; for Docker to do so, use .dockerignore"));
    }
    warnings
}

/// Names the inputs that a clone of the application's repository would lack.
pub fn untracked_warning(package: &Package) -> Option<String> {
    let inputs = package.files.iter().chain([&package.containerfile]).map(|file| file.path.as_str());
    // The Dockerfile may be outside the context.
    let names = untracked(inputs.filter(|path| Path::new(path).is_relative()), &tracked(&package.dir)?);
    if names.is_empty() {
        return None;
    }
    Some(format!(
        "the build uses files that git does not track, so no clone can repeat it: {}. \
         Commit them, or add them to .dockerignore",
        names.join(", ")
    ))
}

/// The files below `dir` that git tracks, and their directories. `None` outside a repository.
pub(crate) fn tracked(dir: &Path) -> Option<BTreeSet<String>> {
    let listing = Git::Clone(dir).run(&["ls-files", "-z", "--recurse-submodules"]).ok()?;
    Some(lossy(&listing).split('\0').flat_map(prefixes).map(str::to_owned).collect())
}

/// A directory in which git tracks nothing is named instead of its files.
fn untracked<'a>(inputs: impl Iterator<Item = &'a str>, tracked: &BTreeSet<String>) -> Vec<&'a str> {
    let names: BTreeSet<&str> =
        inputs.filter_map(|path| prefixes(path).find(|part| !tracked.contains(*part))).collect();
    // The build has a warning of its own for .git.
    names.into_iter().filter(|name| !matches!(*name, ".git" | "..")).collect()
}

/// `a`, `a/b` and `a/b/c` for `a/b/c`.
pub(crate) fn prefixes(path: &str) -> impl Iterator<Item = &str> {
    path.match_indices('/').map(|(end, _)| &path[..end]).chain([path])
}

fn list(names: &[String]) -> String {
    match names.split_at_checked(10) {
        Some((first, rest @ [_, ..])) => format!("{} and {} more", first.join(", "), rest.len()),
        _ => names.join(", "),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_large_untracked_directory_does_not_drown_a_password_file() {
        let tracked = prefixes("src/app/main.js").map(str::to_owned).collect();
        let inputs = ["node_modules/a/b", "node_modules/c", "src/app/.env", "src/app/main.js", ".git/HEAD"];
        assert_eq!(untracked(inputs.into_iter(), &tracked), ["node_modules", "src/app/.env"]);
    }
}

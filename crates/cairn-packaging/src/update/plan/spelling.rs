//! The forms that a version takes in URLs, paths and options.

use crate::update::Release;
use crate::update::edit::{self, Pair};
use crate::update::upstream::Upstream;
use crate::version::branch;
use cairn_fetch::index;

/// What changes in URLs: the definition's spelling of the version, the source's, and Debian's revision.
pub fn values(upstream: &Upstream, release: &Release, spelled: Pair) -> Vec<Pair> {
    let mut values = vec![spelled, (upstream.version.clone(), release.version.clone())];
    if let Some((old, upload)) = upstream.revision.as_ref().zip(release.debian.as_ref()) {
        values.push((old.clone(), upload.revision().to_owned()));
    }
    let (old, new) = (upstream.version.as_str(), release.version.as_str());
    // Some sites have a directory for each branch.
    values.push((format!("{}/", branch(old)), format!("{}/", branch(new))));
    // Tags such as R_2_9_0 and release-78-1 have other separators.
    values.extend(["_", "-"].map(|separator| (old.replace('.', separator), new.replace('.', separator))));
    values
}

/// What else changes when python3.13 becomes python3.14: that name, and the number in paths such as `pip3.13`.
pub fn branch_names(upstream: &Upstream, release: &Release) -> Vec<Pair> {
    let Some(upload) = release.debian.as_ref().filter(|upload| upload.name != upstream.name) else {
        return Vec::new();
    };
    let number = |name: &str| name[index::family(name).len()..].to_owned();
    let numbers = Some((number(&upstream.name), number(&upload.name))).filter(|(old, _)| old.contains('.'));
    numbers.into_iter().chain([(upstream.name.clone(), upload.name.clone())]).collect()
}

/// OpenJDK's configure script is given the 9 of 25.0.6+9.
pub fn build_number(upstream: &Upstream, release: &Release) -> Option<Pair> {
    let option = |version: &str| Some(format!("--with-version-build={}", version.split_once('+')?.1));
    option(&upstream.version).zip(option(&release.version))
}

pub fn rename(text: &str, renames: &[Pair]) -> String {
    edit::replace_in(text, renames, |line| {
        !line.starts_with('#') && !line.contains("licenses=") && !line.contains("--from=")
    })
}

/// Follows a change from `.tar.gz` to `.tar.xz`.
pub fn with_compression(url: &str, file: &str) -> String {
    match (url.rsplit_once(".tar."), file.rsplit_once(".tar.")) {
        (Some((stem, old)), Some((_, new))) if old.len() <= 4 => format!("{stem}.tar.{new}"),
        _ => url.to_owned(),
    }
}

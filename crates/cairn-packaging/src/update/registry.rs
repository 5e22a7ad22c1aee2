//! Newer releases of crates, and of npm and Python packages.

mod npm;

use super::support::Support;
use super::upstream::Upstream;
use super::{Newer, Release};
use crate::Packager;
use crate::version::{branch, is_prerelease};
use cairn_core::branches::is_on_branch;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::plan::Registry;
use cairn_fetch::fetch::resolve_crates;
use cairn_fetch::index::compare;
use cairn_locks::lock::{self, Hash};

pub(super) fn newer(
    packager: &Packager<'_>,
    registry: Registry,
    upstream: &Upstream,
    support: Support<'_>,
) -> Result<Newer> {
    let failed = doing(format!("look up {}", upstream.name));
    let releases = match registry {
        Registry::Crates => {
            let newest = |operator| crates(packager, &[upstream], operator).map(|found| found.concat());
            let mut releases = newest(">=")?;
            let found = choose(upstream, releases.clone(), support);
            if found.latest.is_some() || found.objection.is_some() {
                let has_minor = support.branch(&upstream.version, branch(&upstream.version)).contains('.');
                // This fails if all of the branch is yanked.
                releases.extend(newest(if has_minor { "~" } else { "^" }).unwrap_or_default());
            }
            releases
        }
        Registry::Npm => {
            let metadata =
                packager.fetcher.npm_metadata(&upstream.name, &packager.scratch()?.path().join("metadata"));
            let versions = npm::recommended(&metadata.map_err(failed)?)
                .map_err(doing(format!("read the registry's list of {}", upstream.name)))?;
            return Ok(choose(upstream, versions.iter().map(|one| Release::plain(one)).collect(), support));
        }
        Registry::Pypi => {
            // A source archive follows a source archive, and a wheel one for the same platform.
            let ending = upstream.files[0].url.rsplit(&upstream.version).next().unwrap_or_default();
            let release = |(version, files): (String, Vec<String>)| Release {
                file: files.into_iter().find(|file| file.ends_with(ending)),
                ..Release::plain(&version)
            };
            packager
                .fetcher
                .pypi_versions(&upstream.name)
                .map_err(failed)?
                .into_iter()
                .map(release)
                .filter(|release| release.file.is_some())
                .collect()
        }
        Registry::Tree => Vec::new(),
    };
    if releases.is_empty() {
        return Err(Failure::failed(format!("the registry lists no release of {}", upstream.name)));
    }
    Ok(choose(upstream, releases, support))
}

/// The newest compatible release of each crate in a list, from one run of cargo.
pub(super) fn compatible_crates(packager: &Packager<'_>, list: &[&Upstream]) -> Result<Vec<Newer>> {
    let choose = |(upstream, mut releases): (&&Upstream, Vec<Release>)| {
        let major = upstream.version.split('.').next().filter(|major| *major != "0");
        releases.retain(|release| is_on_branch(&release.version, major.unwrap_or(branch(&upstream.version))));
        choose(upstream, releases, Support::default())
    };
    Ok(list.iter().zip(crates(packager, list, "^")?).map(choose).collect())
}

/// For each crate, the releases that cargo selects when `operator` precedes the version in use.
fn crates(packager: &Packager<'_>, list: &[&Upstream], operator: &str) -> Result<Vec<Vec<Release>>> {
    let requirements: Vec<_> =
        list.iter().map(|one| (one.name.as_str(), format!("{operator}{}", one.version))).collect();
    let text = resolve_crates(&requirements, packager.scratch()?.path()).map_err(doing("look up crates"))?;
    let lock = lock::read(&text, lock::Options::default()).map_err(doing("read cargo's answer"))?;
    let releases = |Upstream { name, .. }: &&Upstream| {
        let prefix = format!("{}/{name}/{name}-", Registry::Crates);
        lock.files
            .iter()
            .filter_map(|file| {
                let version = file.location.strip_prefix(&prefix)?.strip_suffix(".crate")?;
                let Hash::Sha256(checksum) = file.hash else { return None };
                Some(Release { checksum: Some(checksum), ..Release::plain(version) })
            })
            .collect()
    };
    Ok(list.iter().map(releases).collect())
}

fn choose(
    Upstream { version: current, .. }: &Upstream,
    mut releases: Vec<Release>,
    support: Support<'_>,
) -> Newer {
    releases.retain(|release| {
        compare(&release.version, current).is_gt() && !is_prerelease(&release.version, current)
    });
    releases.sort_by(|a, b| compare(&b.version, &a.version));
    let objection = releases.first().and_then(|newest| support.objection(current, &newest.version));
    releases.retain(|release| support.objection(current, &release.version).is_none());
    let branch = support.branch(current, branch(current));
    let is_fix = |release: &&Release| is_on_branch(&release.version, &branch);
    Newer {
        objection,
        fix: releases.iter().find(is_fix).cloned(),
        latest: releases.first().filter(|release| !is_fix(release)).cloned(),
        ..Newer::default()
    }
}

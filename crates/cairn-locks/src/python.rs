//! Python's lock files, as a directory to mount at `/python`.
//!
//! ```text
//! FILE.whl, FILE.tar.gz   the files from indexes that can work on this platform
//! direct/N/FILE           a file that is required by its URL or path, or a Git commit
//! locked.txt              all that production needs, for pip install --no-deps
//! extra-NAME.txt          the same with an extra; also group-NAME.txt and package-NAME.txt
//! requirements.txt        for pip without --no-deps, together with constraints.txt
//! ```
//!
//! pip leaves a file `REQUESTED` in each package that it is asked for. So for uv, `requirements.txt` names only the
//! direct dependencies: a longer list would change the digests of existing images.

mod files;
mod indexes;

use std::collections::{BTreeMap, BTreeSet};

use crate::lock::python::PythonLock;
use crate::lock::python::plan::{File, Origin, Plan, Python, Release, Request};
use crate::lock::python::requirements::{self, PipOptions};
use cairn_build::drivers::normal::Builder;
use cairn_core::parallel;
use cairn_fetch::fetch::MAX_DOWNLOADS;
use cairn_fetch::fetch::pypi::normal_name;

use super::download::all;
use super::{Attempt, Downloader, Format, LockFile, Mount, git};
use indexes::Indexes;

/// The version in `pallet/python`. It decides the warnings and errors, but not the files.
const PALLET: Python = [3, 13, 99];

/// The files that pip gets for each release, by its position in the plan.
type Files = BTreeMap<usize, Vec<File>>;

pub(super) fn add(lock: &LockFile<'_>, downloader: Downloader<'_>, mount: &mut Mount<'_>) -> Attempt<()> {
    let machine = downloader.context.platform.machine();
    let (mut plan, options) = if lock.format == Format::Requirements {
        requirements::plan(lock.companions.values().chain([&lock.text]).map(String::as_str), machine)?
    } else {
        (
            PythonLock::parse(&lock.text)?.plan(machine, lock.companion("pyproject.toml"))?,
            PipOptions::default(),
        )
    };
    mount.warnings.append(&mut plan.warnings);
    let indexes = Indexes::new(lock, downloader, options)?;
    let files = choose_files(&plan, &indexes, machine)?;
    add_files(&plan, &files, &indexes, mount)?;
    warn(&plan, &files, &indexes.downloader, mount);
    add_lists(&plan, &files, &indexes.options, mount)
}

fn choose_files(plan: &Plan, indexes: &Indexes<'_>, machine: &str) -> Attempt<Files> {
    let positions: BTreeSet<usize> =
        plan.others.values().chain([&plan.main]).flat_map(|it| it.positions()).collect();
    let chosen = parallel::map(&Vec::from_iter(positions), MAX_DOWNLOADS, |position| {
        let release = &plan.releases[*position];
        if matches!(release.origin, Origin::Git { .. } | Origin::Directory(_)) {
            return Ok((*position, Vec::new()));
        }
        let usable =
            files::usable(indexes.named(release)?, machine, indexes.options.wants_source(&release.name));
        if usable.is_empty() && plan.main.choice(PALLET).is_some_and(|main| main.contains_key(position)) {
            return Err(format!(
                "{} has neither a wheel for musl on {machine} nor a source archive in the lock file \
                 (pip lock records only its own machine's wheel; uv lock and pip-compile record all files)",
                title(release)
            )
            .into());
        }
        Ok((*position, usable))
    });
    Ok(all(chosen)?.into_iter().collect())
}

fn add_files(plan: &Plan, files: &Files, indexes: &Indexes<'_>, mount: &mut Mount<'_>) -> Attempt<()> {
    let mut wanted = BTreeMap::new();
    for (position, files) in files {
        let release = &plan.releases[*position];
        if let Origin::Git { url, commit, .. } = &release.origin {
            mount.add_file(&path(*position, release, None), pack(&indexes.downloader, url, commit)?)?;
        }
        for file in files {
            let earlier = wanted.insert(path(*position, release, Some(file)), (release, file));
            if earlier.is_some_and(|(_, other)| other.hash != file.hash) {
                return Err(format!("it has two different files called {}", file.name).into());
            }
        }
    }
    let wanted = Vec::from_iter(wanted);
    let hashes = indexes.downloader.each(&wanted, |(_, (release, file))| indexes.download(release, file))?;
    wanted.iter().zip(hashes).try_for_each(|((path, _), hash)| mount.add_source(path, &hash))
}

/// A commit as an archive, because pip builds a directory in place and the mount is read-only.
fn pack(downloader: &Downloader<'_>, url: &str, commit: &str) -> Attempt<std::fs::File> {
    let store = downloader.context.store;
    let mut archive = Builder::new(store)?;
    for file in git::files(downloader, url, commit)? {
        archive.add_own(format!("source/{}", file.path), file.kind, file.mode, &file.data[..])?;
    }
    Ok(store.open_blob(&archive.finish_layer()?.digest)?)
}

fn path(position: usize, release: &Release, file: Option<&File>) -> String {
    let name = file.map_or("source.tar", |file| &file.name);
    if matches!(release.origin, Origin::Index(_)) {
        name.to_owned()
    } else {
        format!("direct/{position}/{name}")
    }
}

fn add_lists(plan: &Plan, files: &Files, options: &PipOptions, mount: &mut Mount<'_>) -> Attempt<()> {
    let line = |position: usize, extras: &BTreeSet<String>| {
        let release @ Release { name, specifier, origin, .. } = &plan.releases[position];
        let extras = Vec::from_iter(extras.iter().cloned()).join(",");
        let name = if extras.is_empty() { name.clone() } else { format!("{name}[{extras}]") };
        match origin {
            Origin::Directory(_) => None,
            Origin::Index(_) => Some(name + specifier),
            Origin::Archive { subdirectory, .. } | Origin::Git { subdirectory, .. } => {
                let at = if name.is_empty() { "" } else { " @ " };
                let fragment = if subdirectory.is_empty() { "" } else { "#subdirectory=" };
                let path = path(position, release, files[&position].first());
                Some(format!("{name}{at}file:///python/{path}{fragment}{subdirectory}"))
            }
        }
    };
    let plain = |position: usize, _: &Request| line(position, &BTreeSet::new());
    let mut head = "--no-index\n--find-links .\n".to_owned();
    head.extend(options.formats.iter().map(|(option, names)| format!("{option} {names}\n")));
    for (name, list) in plan.others.iter().chain([(&"locked".to_owned(), &plan.main)]) {
        mount.add_text(&format!("{name}.txt"), &format!("{head}{}", list.render(plain)))?;
    }
    let requested = plan.main.render(|position, request| line(position, request.as_ref()?));
    let others = plan.main.render(|position, request| match request {
        Some(_) => None,
        None => plain(position, request),
    });
    mount.add_text("constraints.txt", &others)?;
    mount.add_text("requirements.txt", &format!("{head}{requested}--constraint constraints.txt\n"))
}

/// Names what would otherwise fail in the middle of the build, or when the image runs.
fn warn(plan: &Plan, files: &Files, downloader: &Downloader<'_>, mount: &mut Mount<'_>) {
    let python = format!("Python {}.{}", PALLET[0], PALLET[1]);
    let is_supported = plan.main.supports(PALLET);
    if !is_supported {
        mount.warn(format!(
            "it is for Python {}, so it may lack wheels for {python} in pallet/python: widen that range and lock again",
            plan.requires_python
        ));
    }
    let provided: BTreeSet<_> =
        files.keys().map(|position| normal_name(&plan.releases[*position].name)).collect();
    for position in plan.main.choice(PALLET).into_iter().flat_map(|main| main.keys()) {
        let (release, files) = (&plan.releases[*position], &files[position]);
        let lack = format!("{} has no wheel for {python} on musl", title(release));
        match (&release.origin, files.iter().find(|file| !file.name.ends_with(".whl"))) {
            (Origin::Directory(path), _) if matches!(path.as_str(), "." | "./" | "") => {}
            (Origin::Directory(path), _) => {
                mount.warn(format!(
                    "{path} is your own code, so it is not in the list: copy it, and install it"
                ));
            }
            (Origin::Git { .. }, _) => {
                mount.warn(format!(
                    "pip builds {} from Git, so its build backend must be locked too",
                    title(release)
                ));
            }
            _ if !is_supported || files.iter().any(|file| files::is_wheel_for(&file.name, PALLET)) => {}
            (_, None) => mount.warn(format!("{lack}, and no source archive")),
            (_, Some(source)) => {
                let archive = source.hash.and_then(|hash| downloader.context.store.open_source(&hash).ok());
                let needs = archive.map(files::build_needs).unwrap_or_default();
                mount.warn(format!("{lack}, so pip builds it. {}", needs.describe(&provided)));
            }
        }
    }
    let is_in_main = |position| plan.main.choice(PALLET).is_some_and(|main| main.contains_key(position));
    for (name, list) in &plan.others {
        let positions = list.choice(PALLET).into_iter().flat_map(|choice| choice.keys());
        for position in positions.filter(|position| !is_in_main(position)) {
            let (release, files) = (&plan.releases[*position], &files[position]);
            let is_installable = |file: &File| {
                !is_supported || !file.name.ends_with(".whl") || files::is_wheel_for(&file.name, PALLET)
            };
            let needs_file = matches!(release.origin, Origin::Index(_) | Origin::Archive { .. });
            if needs_file && !files.iter().any(is_installable) {
                mount.warn(format!(
                    "{} has no wheel for {python} on musl, and no source archive, so pip cannot install {name}.txt",
                    title(release)
                ));
            }
        }
    }
}

fn title(release: &Release) -> String {
    match &release.origin {
        Origin::Archive { place, .. } | Origin::Git { url: place, .. } if release.name.is_empty() => {
            place.split('?').next().unwrap_or(place).to_owned()
        }
        _ => format!("{}{}", release.name, release.specifier),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn warnings_are_about_the_python_that_the_pallet_has() {
        let pallet = concat!(env!("CARGO_MANIFEST_DIR"), "/../../packages/pallet/python/Containerfile");
        let label = format!("image.version={}.{}.", PALLET[0], PALLET[1]);
        assert!(std::fs::read_to_string(pallet).expect("the pallet").contains(&label));
    }
}

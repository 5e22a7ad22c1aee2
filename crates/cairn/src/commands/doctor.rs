//! `cairn doctor`: what this machine lacks, and the command that fixes it.

use crate::output::{Output, count};
use cairn_build::drivers::Foreign;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::hint::Scope;

use cairn_core::plan::{DEBIAN_MIRROR, Registry};
use cairn_core::store::TempDir;
use cairn_fetch::fetch::{client, debian, has_client, is_program};
use cairn_fetch::settings;
use cairn_sandbox::{Check, probe};
use cairn_workspace::space::{Needs, Room};
use cairn_workspace::{BuildOptions, Workspace};
use serde_json::json;
use std::path::Path;

pub fn run(workspace: &Workspace, output: Output) -> Result<()> {
    let (store, place) = store(workspace);
    let dir = place.as_ref().map_or(std::env::temp_dir(), |place| place.path().to_owned());
    let mut checks = probe(&dir);
    if workspace.platform().is_emulated() {
        checks.push(cairn_sandbox::probe_emulation(&dir));
    }
    checks.extend(sources(workspace));
    checks.push(store);
    checks.extend(space(workspace));
    checks.push(network());
    checks.extend(Foreign::ALL.map(engine));
    for check in &checks {
        show(check, output);
    }
    let broken = checks.iter().filter(|c| !c.ok).count();
    match broken {
        0 => Ok(()),
        n => Err(Failure::failed(format!("{n} of {} checks failed", checks.len()))),
    }
}

fn show(Check { name, ok, found, fix }: &Check, output: Output) {
    let mark = match (ok, fix) {
        (true, None) => "ok     ",
        (true, Some(_)) => "missing",
        (false, _) => "FAILED ",
    };
    let mut text = format!("{mark} {name}: {found}");
    text.extend(fix.iter().map(|fix| format!("\n        to fix: {fix}")));
    output.result(&text, json!({"check": name, "ok": ok, "found": found, "fix": fix}));
}

/// Where each kind of source would come from.
fn sources(workspace: &Workspace) -> Vec<Check> {
    let name = "sources from Debian";
    let settings = match settings::mirrors() {
        Ok(settings) => settings,
        Err(failure) => return vec![Check { name, found: failure.line(), ok: false, fix: None }],
    };
    let state = debian::state(
        settings.get(DEBIAN_MIRROR).map(String::as_str),
        manages_without_apt(workspace).unwrap_or(true),
    );
    let mut checks = vec![Check { name, found: state.found, ok: state.ok, fix: state.fix }];
    for (registry, name) in [
        (Registry::Crates, "sources of Rust crates"),
        (Registry::Npm, "sources from npm"),
        (Registry::Pypi, "sources from PyPI"),
        (Registry::Tree, "sources from the tree's history"),
    ] {
        let (variable, program) = (registry.argument(), client(registry));
        let (found, fix) = match (settings.contains_key(variable), has_client(registry)) {
            (true, _) => (format!("from {variable}"), None),
            (false, true) => (format!("through {program}"), None),
            (false, false) => (
                format!("{program} is not installed, and some packages need it"),
                Some(format!("install {program}, or set {variable}")),
            ),
        };
        checks.push(Check { name, found, ok: true, fix });
    }
    checks
}

/// Whether each of the tree's sources from Debian has some other place.
fn manages_without_apt(workspace: &Workspace) -> Result<bool> {
    let (tree, fetcher) = (workspace.tree()?, workspace.fetcher()?);
    let mut sources = tree.packages.values().flat_map(|package| &package.needs.sources);
    Ok(sources.all(|(checksum, source)| fetcher.has_place_besides_debian(&source.url.to_string(), checksum)))
}

/// The store, and a directory in it: what its disk cannot do, no build can.
fn store(workspace: &Workspace) -> (Check, Option<TempDir>) {
    let opened = workspace
        .store()
        .and_then(|store| Ok((store.home(), store.tmp_dir().map_err(doing("write to the store"))?)));
    let (found, place, fix) = match opened {
        Ok((home, place)) => (home.display().to_string(), Some(place), None),
        Err(failure) => {
            let fix = failure.hints.first().map(|hint| Scope::NATIVE.render(hint));
            (
                failure.line(),
                None,
                fix.or_else(|| Some("export CAIRN_HOME=DIR, one for each user".to_owned())),
            )
        }
    };
    (Check { name: "store", found, ok: place.is_some(), fix }, place)
}

/// What the rest of the tree takes. Few people build all of it, so lacking that is not a failure.
fn space(workspace: &Workspace) -> Option<Check> {
    let engine = workspace.engine(&BuildOptions::OFFLINE).ok()?;
    let left = engine.unfinished(&workspace.lookup().ok()?.targets(&[]).ok()?).ok()?;
    let (needs, room) = (Needs::of_build(workspace, &engine, &left), Room::of(&engine.store));
    let found = match left.len() {
        0 => "every package is in the store".to_owned(),
        number => {
            format!("building the remaining {} needs {}", count(number, "package"), needs.describe(room))
        }
    };
    let fix = needs
        .obstacle(room)
        .map(|why| format!("{}; cairn build --dry-run NAME checks one package", why.line()));
    Some(Check { name: "disk and memory", found, ok: true, fix })
}

fn network() -> Check {
    let (found, fix) = match (is_program("passt"), Path::new("/dev/net/tun").exists()) {
        (true, true) => ("through passt", None),
        (false, _) => ("passt is not installed", Some("apt-get install passt")),
        (true, false) => {
            ("/dev/net/tun is missing", Some("modprobe tun; in Docker, add --device /dev/net/tun"))
        }
    };
    let fix = fix.map(|fix| format!("{fix}   (only for --allow-network)"));
    Check { name: "network for applications", found: found.to_owned(), ok: true, fix }
}

/// Another engine is a second witness, not a need.
fn engine(engine: Foreign) -> Check {
    let name = engine.name();
    let (found, fix) = match engine.version() {
        None => {
            let package = if engine == Foreign::Docker { "docker.io" } else { name };
            (
                "not installed".to_owned(),
                Some(format!("apt-get install {package}   (only for --engine {name})")),
            )
        }
        Some(version) if !engine.answers() => (
            format!("{version}, but its daemon is not running (optional)"),
            Some("systemctl start docker, or export DOCKER_HOST=unix:///PATH".to_owned()),
        ),
        Some(version) if lacks_newuidmap(engine) => (
            format!("{version}, and it cannot give files to several users"),
            Some("apt-get install uidmap".to_owned()),
        ),
        Some(version) => (version, None),
    };
    Check { name, ok: true, fix, found }
}

/// Without root, Podman and Buildah need `newuidmap`. They need no OCI runtime, because cairn has them use chroot.
fn lacks_newuidmap(engine: Foreign) -> bool {
    engine != Foreign::Docker && !rustix::process::geteuid().is_root() && !is_program("newuidmap")
}

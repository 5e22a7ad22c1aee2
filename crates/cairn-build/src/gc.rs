//! Garbage collection: what the package trees and projects that use a store still need.

pub mod pins;

use crate::chain::Trees;
use crate::engine::last_build;
use crate::engine::roots_except;
use crate::progress::Silent;
use crate::record::BuildRecord;
use crate::{Engine, Options};
use cairn_core::failure::{Result, doing};
use cairn_core::graph;
use cairn_core::platform::Platform;
use cairn_core::report::Report;
use cairn_core::store::{Freed, GcRoots, Store};
use cairn_core::text::visible;
use cairn_core::tree::application;
use cairn_core::tree::{Name, StatCache, Tree};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// For how long the work of a tree is kept that cannot be read just now.
const ABSENT_DAYS: u32 = 30;

pub struct Retention {
    pub dry_run: bool,
    /// Also keep what was used in so many days.
    pub keep_days: Option<u32>,
    /// Treat a missing tree or Dockerfile as deleted, even if it may be moved or on an unmounted disk.
    pub forget_missing: bool,
}

/// Removes what no tree needs. `engine` is that of the tree at `own`, and must hold the only handles of the store.
pub fn collect(mut engine: Engine, own: &Path, policy: &Retention, report: &dyn Report) -> Result<Freed> {
    engine.progress = Arc::new(Silent);
    let store = engine.store.clone();
    let waiting = || report.note("Waiting until no other cairn uses the store");
    store.exclude(waiting).map_err(doing("lock the store"))?;
    let memory = store.home().join("stat");
    let mut kept = GcRoots::default();
    report.note("Looking for what the package trees need");
    let mut all_known = keep(&engine, &mut kept, report)?;
    let platform = engine.tree.platform;
    drop(engine);
    all_known &= keep_other_platforms(own, platform, &store, &mut kept, report)?;
    let mut trees = BTreeSet::from([own.to_owned()]);
    for root in store.users().into_iter().chain(StatCache::trees(&memory)) {
        if keep_pins(&store, &root, policy, &mut kept, report) || !trees.insert(root.clone()) {
            continue;
        }
        let shown = visible(root.display().to_string());
        let last_build = last_build::key(&root);
        if root.exists() && store.get_step(&last_build).is_ok_and(|record| record.is_some()) {
            kept.roots.push(last_build);
            pins::keep_project(&root, &mut kept);
            kept.logs.insert(application::log_name(&root).flat());
            if !application::is_tree(&root) {
                continue;
            }
        }
        if root.join("packages").is_dir() {
            all_known &= keep_other_platforms(&root, Platform::Amd64, &store, &mut kept, report)?;
            match other(&root, Platform::Amd64, &store).and_then(|engine| keep(&engine, &mut kept, report)) {
                Ok(readable) => {
                    all_known &= readable;
                    continue;
                }
                Err(failure) => {
                    report.note(&format!("{shown} cannot be read: {}", failure.what));
                    keep_unreadable(&store, &[], &mut kept)?;
                }
            }
        } else if policy.forget_missing || root.parent().is_some_and(Path::exists) {
            trees.remove(&root);
            if !policy.dry_run {
                store.unregister(&root);
            }
            continue;
        } else {
            report
                .note(&format!("{shown} is not there: is its disk mounted? (If deleted: --forget-missing)"));
        }
        all_known = false;
    }
    let mut days = policy.keep_days;
    if !all_known {
        report.note(&format!("So everything that was used in the last {ABSENT_DAYS} days is kept"));
        days = days.max(Some(ABSENT_DAYS));
    }
    let day = Duration::from_secs(24 * 60 * 60);
    kept.since = days.map(|days| SystemTime::now().checked_sub(day * days).unwrap_or(UNIX_EPOCH));
    if !policy.dry_run {
        // It only saves time.
        let _ = StatCache::keep_only(&memory, &trees);
    }
    let records = store.records().map_err(doing("read the store"))?;
    let store = Arc::into_inner(store).expect("only the engines had it besides");
    let freed = store.collect(&kept, policy.dry_run, report).map_err(doing("remove what is not needed"))?;
    let finished = records.iter().filter_map(|(_, record)| BuildRecord::decode(record));
    let lost = finished.filter(|record| freed.blobs.contains(&record.image) && !record.name.is_test());
    let verb = if policy.dry_run { "Would remove" } else { "Removed" };
    let lines = lost.map(|record| format!("{verb} the image {}@{}", record.name, record.image));
    lines.collect::<BTreeSet<_>>().iter().for_each(|line| report.note(line));
    Ok(freed)
}

/// If `path` is that of a known Dockerfile, adds what its project pins and returns true.
fn keep_pins(
    store: &Store,
    path: &Path,
    policy: &Retention,
    kept: &mut GcRoots,
    report: &dyn Report,
) -> bool {
    let Ok(Some(own)) = store.get_step(&pins::key(path)) else { return false };
    if path.is_file() {
        pins::keep_file(path, kept);
        pins::keep_project(path.parent().unwrap_or(path), kept);
    } else if own.is_empty() || policy.forget_missing {
        if !policy.dry_run {
            store.unregister(path);
        }
        return true;
    } else {
        let shown = visible(path.display().to_string());
        report.note(&format!(
            "{shown} is not there; keeping the images that it pinned (if deleted: --forget-missing)"
        ));
    }
    kept.roots.push(pins::key(path));
    true
}

/// The same as [`keep`] for the platforms besides `done` that the tree records, or that this store has built for.
fn keep_other_platforms(
    root: &Path,
    done: Platform,
    store: &Arc<Store>,
    kept: &mut GcRoots,
    report: &dyn Report,
) -> Result<bool> {
    let is_used = |platform: &Platform| {
        *platform == Platform::NATIVE
            || root.join(platform.digests()).exists()
            || store.has_tree(&crate::emulator::tree())
    };
    let mut all_known = true;
    for platform in Platform::ALL.into_iter().filter(|platform| *platform != done).filter(is_used) {
        all_known &= match other(root, platform, store) {
            Ok(engine) => keep(&engine, kept, report)?,
            Err(failure) => {
                report.note(&format!("Keeping all work for {platform}: {}", failure.line()));
                keep_unreadable(store, &[], kept).map(|()| false)?
            }
        };
    }
    Ok(all_known)
}

/// An engine that knows what another tree needs.
fn other(root: &Path, platform: Platform, store: &Arc<Store>) -> Result<Engine> {
    let cache = StatCache::read(&store.home().join("stat"), SystemTime::now());
    let tree = Tree::load_for(root, platform, &cache)?.with_tests();
    let mut engine = Engine::new(store.clone(), Arc::new(tree), Options::default());
    engine.load_digests(&root.join(platform.digests()))?;
    Ok(engine)
}

/// Adds what the tree of `engine` needs; gives whether all of its definitions could be read.
fn keep(engine: &Engine, kept: &mut GcRoots, report: &dyn Report) -> Result<bool> {
    kept.roots.extend(engine.roots()?);
    // An image is needed unpacked only while something is being built on it.
    let readable = graph::sound(&engine.tree);
    let finished = engine.finished_all(&readable)?;
    let images =
        finished.values().filter(|built| engine.tree.packages[&built.record.name].application.is_none());
    let layers = images.flat_map(|built| &built.record.layers);
    kept.unpacked.extend(layers.map(|layer| (*layer, Trees::layer_key(layer))));
    let names = engine.tree.packages.keys().chain(engine.tree.broken.keys());
    kept.logs.extend(names.map(|name| engine.tree.platform.variant_of(name).flat()));
    let stuck =
        engine.tree.packages.keys().filter(|name| !name.is_test() && readable.binary_search(name).is_err());
    let stuck = stuck.map(|name| format!("{name} needs a package that is missing or cannot be read"));
    let mut problems: Vec<String> = engine.tree.problems().map(ToString::to_string).collect();
    problems.extend(stuck.take(3));
    for problem in &problems {
        report.note(&format!(
            "Keeping the work of an unreadable definition: {}",
            problem.lines().next().unwrap_or_default()
        ));
    }
    if !problems.is_empty() {
        keep_unreadable(&engine.store, &readable, kept)?;
    }
    Ok(problems.is_empty())
}

/// Adds all sources, and every image of a package that is not among `readable`, however old.
fn keep_unreadable(store: &Store, readable: &[Name], kept: &mut GcRoots) -> Result<()> {
    kept.roots.extend(roots_except(store, readable)?);
    kept.all_sources = true;
    Ok(())
}

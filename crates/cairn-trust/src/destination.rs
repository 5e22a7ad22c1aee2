//! A directory or registry that a tree is about to be published to. Its users have accepted what it holds, so the
//! tree must carry on from there. Only signed files decide that.

use crate::{
    Bundle, Candidate, Entry, Evidence, Gate, Judge, Key, KnownRoot, Statement, Trust, collect, directory,
    expiry, freshness, inputs,
};
use cairn_core::date::DAY;
use cairn_core::{Digest, Failure, Kind, Name, Platform, Result, write_whole};
use std::collections::{BTreeMap, BTreeSet};

/// What a new client makes of a publication if it cannot ask the publishers of pinned images. It serves to compare
/// two publications, and gives no permit. Fails if the publication lacks the root that `tree` has accepted.
pub fn client_view(published: &Evidence, tree: &Judge) -> Result<Gate> {
    Ok(Gate::preview(Judge::open(published, Some(tree.trust.known), None, tree.now)?))
}

/// Fails if the tree's root does not follow from the published one, or if the tree is older than the publication.
pub fn check(published: &Evidence, gate: &Gate) -> Result<()> {
    let roots = directory::readable_roots(published).unwrap_or_default();
    let Some(first) = roots.first() else { return Ok(()) };
    let judge = gate.judge().map_err(|_| foreign(first).cause("the tree has no signers"))?;
    let shared = roots.iter().rfind(|root| root.version <= judge.trust.known.version).unwrap_or(first);
    judge.trust.follow(Some(*shared)).map_err(|why| foreign(shared).cause(why))?;
    // What clients would not accept either is damage, which publishing repairs.
    let Ok(theirs) = Trust::load(published, Some(*shared), 0) else { return Ok(()) };
    if theirs.known != *shared {
        return Err(behind(format!("root {}, which is not in force in the tree", theirs.known.version)));
    }
    match lacking_snapshot(theirs, judge) {
        Some(number) => Err(behind(format!("snapshot {number}, which the tree lacks"))),
        None => Ok(()),
    }
}

/// The same just before writing, when it is too late to take over bad news.
pub fn check_unchanged(published: &Evidence, gate: &Gate) -> Result<()> {
    check(published, gate)?;
    match gate.judge() {
        Ok(judge) if judge.learn(published)? => {
            Err(Failure::failed("the destination has just received a dispute or a withdrawal")
                .hint("run the command again"))
        }
        _ => Ok(()),
    }
}

/// Copies into the tree the texts of released definitions that it has lost, without which users would be refused
/// those images. A text is named by its hash, so the destination need not be trusted. Returns whether there were any.
pub fn restore_definitions(published: &Evidence, gate: &Gate) -> Result<bool> {
    let Ok(judge) = gate.judge() else { return Ok(false) };
    let released = judge.releases().flat_map(|one| &one.entries);
    let lost = released.map(|entry| entry.definition).filter(|one| !judge.trust.texts.contains_key(one));
    let found = BTreeMap::from_iter(lost.filter_map(|one| Some((one, published.text(&one)?))));
    for (definition, text) in &found {
        write_whole(&judge.trust.evidence.path(&inputs::path(definition)), text.as_bytes())?;
    }
    Ok(!found.is_empty())
}

/// Whether the publication lacks a dispute or a withdrawal, or a statement that ends one.
pub fn lacks_bad_news(published: &Evidence, judge: &Judge) -> bool {
    !published.lacking(judge.bad_news()).files.is_empty()
}

/// The packages of the tree, or of its last release, for which that release has no image that passes.
pub fn unserved(gate: &Gate) -> Vec<(Name, Platform)> {
    let release = gate.judge().ok().and_then(|judge| judge.last_complete());
    let mut packages = Vec::new();
    for side in gate.platforms() {
        let entries = release.iter().flat_map(|one| one.on(side.platform()));
        let released: BTreeMap<Name, Digest> = entries.map(|one| (one.name.clone(), one.image)).collect();
        let failing =
            released.iter().filter(|(name, image)| !side.verdict_on(name, **image).status().keeps_votes());
        let unlisted = side.recorded().iter().filter(|(name, _)| !released.contains_key(*name));
        packages.extend(failing.chain(unlisted).map(|(name, _)| (name.clone(), side.platform())));
    }
    packages
}

/// Why publishing should wait: users who get a trusted image there would be refused.
pub fn reason_to_wait(published: &Evidence, gate: &Gate) -> Option<String> {
    let (judge, unserved) = (gate.judge().ok()?, unserved(gate));
    if unserved.is_empty() {
        return None;
    }
    let theirs = Gate::preview(open(published, judge)?);
    let (name, platform) =
        unserved.iter().find(|(name, platform)| theirs.on(*platform).verdict(name).is_trusted())?;
    let is_rejected = gate.on(*platform).verdict(name).status().is_rejected();
    let fault = if is_rejected { "has a rejected update" } else { "lacks signatures" };
    can_wait(&theirs, gate)?
        .then(|| format!("{name} {fault} for {platform}, so publishing now locks out its users"))
}

/// The gate to publish with when the tree would lock users out, and yet has bad news or a renewal that cannot wait.
/// It adds the tree's signatures to the destination's own root and images.
///
/// Returns `None` for a revocation or an expiring root, because those need the new root.
pub fn only_urgent_news(published: &Evidence, gate: &Gate) -> Option<Gate> {
    let judge = gate.judge().ok()?;
    if unserved(gate).is_empty() || reason_to_wait(published, gate).is_some() {
        return None;
    }
    check(published, gate).ok()?;
    let (before, own) = (Gate::preview(open(published, judge)?), collect::bundle(gate).ok()?);
    // With all snapshots if possible, else with the pending ones, else with none.
    [0, judge.last_complete()?.number, i64::MAX].into_iter().find_map(|skipped| {
        let news = published.lacking(signatures(&own, skipped));
        let held = gate.judged_by(open(&published.with(news), judge)?);
        let (bundle, after) = collect::publication(&held).ok()?;
        let is_enough = reason_to_wait(&Evidence::Bundle(bundle), gate).is_some();
        (is_enough && keeps_images(&before, &after, gate)).then_some(held)
    })
}

/// The current images that the destination's users trust.
pub fn trusted_images(published: &Evidence, gate: &Gate) -> BTreeMap<(Name, Platform), Digest> {
    let theirs = gate.judge().ok().and_then(|judge| open(published, judge)).map(Gate::preview);
    let mut images = BTreeMap::new();
    for side in theirs.iter().flat_map(Gate::platforms) {
        let trusted = side.recorded().iter().filter(|(name, _)| side.verdict(name).is_trusted());
        images.extend(trusted.map(|(name, image)| ((name.clone(), side.platform()), *image)));
    }
    images
}

/// The gate that adds the tree's signatures to the destination's own root and snapshots. Returns `None` if that
/// would leave its users without a renewal or some bad news.
pub fn without_release(published: &Evidence, gate: &Gate) -> Option<Gate> {
    let news = published.lacking(signatures(&collect::bundle(gate).ok()?, i64::MAX));
    let held = gate.judged_by(open(&published.with(news), gate.judge().ok()?)?);
    can_wait(&collect::publication(&held).ok()?.1, gate)?.then_some(held)
}

/// The files of `signatures/`, and those of the snapshots after number `skipped`.
fn signatures(bundle: &Bundle, skipped: i64) -> Bundle {
    let number = |path: &str| path.strip_prefix("snapshots/")?.split_once('/')?.0.parse::<i64>().ok();
    let mut kept = bundle.clone();
    kept.files.retain(|path, _| path.starts_with("signatures/") || number(path) > Some(skipped));
    kept
}

/// Whether no image is new, so that an old policy releases nothing, and none is lost unless `ours` rejects it.
fn keeps_images(before: &Gate, after: &Gate, ours: &Gate) -> bool {
    Platform::ALL.into_iter().all(|platform| {
        let [before, after, ours] = [before, after, ours].map(|gate| gate.on(platform));
        let is_lost = |(name, image): (&Name, &Digest)| {
            before.verdict(name).is_trusted()
                && !after.verdict(name).is_trusted()
                && !ours.verdict_on(name, *image).status().is_rejected()
        };
        after.recorded().iter().all(|(name, image)| before.recorded().get(name) == Some(image))
            && !before.recorded().iter().any(is_lost)
    })
}

/// The destination may still have an earlier root. [`check`] makes sure that the tree's follows from it.
fn open(published: &Evidence, tree: &Judge) -> Option<Judge> {
    let root = directory::readable_roots(published)
        .unwrap_or_default()
        .into_iter()
        .rfind(|root| root.version <= tree.trust.known.version)?;
    Judge::open(published, Some(root), None, tree.now).ok()
}

/// Nothing waits if the destination needs the tree's renewal, or believes a key that is now revoked, or accepts an
/// image that is now disputed or withdrawn. Bad news about an image that it has never released is not urgent.
fn can_wait(theirs: &Gate, ours: &Gate) -> Option<bool> {
    let (site, tree) = (theirs.judge().ok()?, ours.judge().ok()?);
    // A retired key keeps its statements, so only a revocation can mean that users run a thief's images.
    let counts = |key: &Key| key.revoked.is_none() || !key.kept.is_empty();
    let mut keys = site.trust.people.iter().flat_map(|person| &person.keys).filter(|key| counts(key));
    let keeps_keys =
        keys.all(|key| tree.trust.people.owner(&key.fingerprint).is_some_and(|(_, key)| counts(key)));
    let released = site.history.as_ref().ok()?.iter().flat_map(|one| &one.snapshot.entries);
    let news = Vec::from_iter(released.filter(|entry| is_news(entry, theirs, ours).unwrap_or(true)));
    // The tree also calls an image disputed if its line in digests/ is out of date, which no client would learn.
    let has_news = !news.is_empty() && {
        let (_, clients) = collect::publication(ours).ok()?;
        news.iter().any(|entry| is_news(entry, theirs, &clients).unwrap_or(true))
    };
    Some(!needs_renewal(site, tree)? && keeps_keys && !has_news)
}

/// Whether the site's snapshot or root is about to expire, and the tree has a later one.
fn needs_renewal(site: &Judge, tree: &Judge) -> Option<bool> {
    let (snapshot, policy, root) = (site.snapshot().ok()?, &site.trust.policy, &site.trust.root);
    let is_enough = |one: &&Candidate| one.is_complete || one.signers.len() >= policy.snapshot.threshold;
    let has_snapshot = tree.recent.iter().filter(is_enough).any(|one| one.seen.number > snapshot.number);
    Some(
        has_snapshot && expiry::of_snapshot(snapshot, policy, site.now).days_left < expiry::LAST_DAYS
            || tree.trust.root.version > root.version && (root.expires - site.now) / DAY < expiry::LAST_DAYS,
    )
}

/// Whether the tree objects to this very entry, and the destination does not. An inherited objection may come from a
/// later definition that gives the same image. If it concerns the destination, the input at fault is an entry there.
fn is_news(entry: &Entry, theirs: &Gate, ours: &Gate) -> Option<bool> {
    let (tree, platform) = (ours.judge().ok()?, entry.platform.parse().ok()?);

    let verdict = |gate: &Gate| gate.on(platform).verdict_on(&entry.name, entry.image);
    if !verdict(ours).status().is_rejected() || verdict(theirs).status().is_rejected() {
        return Some(false);
    }
    Some(
        !verdict(ours).is_inherited()
            || tree.names_withdrawn(entry.image)
            || ours.has_rejected_pin(&entry.definition)
            || !tree.disputed(entry).ok()?.is_empty(),
    )
}

/// The number of their newest complete snapshot, unless the tree has it or a later one.
fn lacking_snapshot(theirs: Trust, judge: &Judge) -> Option<i64> {
    let theirs = &theirs.with_signatures().ok()?;
    let Candidate { snapshot, seen, .. } = freshness::releases(theirs).ok()?.pop()?;
    let is_as_new = |ours: &Candidate| ours.seen == seen || ours.seen.number > seen.number;
    // After a revocation it may no longer be complete in the tree, although every signature is there.
    let statement = Statement::Snapshot(snapshot);
    let keys = |trust: &Trust| -> BTreeSet<String> {
        let signed = trust.snapshot(seen.number).unwrap_or_default().signed.into_iter();
        signed.filter(|one| one.statement == statement).map(|one| one.fingerprint).collect()
    };
    let has_it = judge.history.iter().flatten().next_back().is_some_and(is_as_new)
        || keys(theirs).is_subset(&keys(&judge.trust));
    (!has_it).then_some(seen.number)
}

fn foreign(root: &KnownRoot) -> Failure {
    Failure::new(Kind::Untrusted, "the tree's root does not follow from the one at the destination")
        .cause(format!("it was published with root {}: {}", root.version, root.digest))
        .hint("compare `cairn policy show` with the team's fingerprint")
        .hint("only if the destination is wrong: remove its evidence.gz and trust/, or cairn-evidence in a registry")
}

fn behind(what: String) -> Failure {
    Failure::new(Kind::Untrusted, format!("the destination was published with {what}")).hint("git pull")
}

//! A directory or registry that a tree is about to be published to. Its users have accepted what it holds, so the
//! tree must carry on from there. Only signed files decide that.

use crate::directory::{self, Evidence, KnownRoot, Trust};
use crate::expiry;
use crate::gate::Gate;
use crate::history::History;
use crate::judge::Judge;
use crate::roots::SeenSnapshot;
use crate::statement::Statement;
use crate::verdict::Status;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Kind, Result};
use cairn_core::platform::Platform;
use cairn_core::tree::Name;
use std::collections::{BTreeMap, BTreeSet};

/// What a new client makes of a publication if it cannot ask the publishers of pinned images. It serves to compare
/// two publications, and gives no permit.
pub struct ClientView(Gate);

impl ClientView {
    /// Fails if the publication lacks the root that `tree` has accepted.
    pub fn open(published: &Evidence, tree: &Judge) -> Result<ClientView> {
        let judge = Judge::open(published, Some(tree.trust.known), None, tree.now);
        Ok(ClientView(Gate::published(judge.map_err(|error| Failure::from(&error))?)))
    }

    pub fn judge(&self) -> Result<&Judge> {
        self.0.judge()
    }

    /// The images of the last release.
    pub fn images(&self, platform: Platform) -> &BTreeMap<Name, Digest> {
        self.0.on(platform).recorded()
    }

    pub fn status(&self, platform: Platform, name: &Name, image: Digest) -> Status {
        self.0.on(platform).verdict_on(name, image).status()
    }
}

/// Fails if the tree's root does not follow from the published one, or if the tree is older than the publication.
pub fn check(published: &Evidence, gate: &Gate) -> Result<()> {
    let roots = roots(published);
    let Some(first) = roots.first() else { return Ok(()) };
    let judge = gate.judge().map_err(|_| foreign(first).cause("the tree has no signers"))?;
    let shared = roots.iter().rfind(|root| root.version <= judge.trust.known.version).unwrap_or(first);
    judge.trust.follow(Some(*shared)).map_err(|why| foreign(shared).cause(why))?;
    // What clients would not accept either is damage, which publishing repairs.
    let Ok(theirs) = Trust::load(published, Some(*shared), 0) else { return Ok(()) };
    if theirs.known != *shared {
        return Err(behind(format!("root {}, which is not in force in the tree", theirs.known.version)));
    }
    match lacking_snapshot(&theirs, judge) {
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

/// Whether the publication lacks a dispute or a withdrawal, or a statement that ends one.
pub fn lacks_bad_news(published: &Evidence, judge: &Judge) -> bool {
    judge.bad_news().is_ok_and(|news| !published.lacking(news.files.clone()).files.is_empty())
}

/// The packages that the tree's snapshot lists although their images lack signatures.
pub fn unfinished(gate: &Gate) -> Vec<(Name, Platform)> {
    let Ok(Ok(snapshot)) = gate.judge().map(Judge::snapshot) else { return Vec::new() };
    let mut packages = Vec::new();
    for entry in &snapshot.entries {
        if let (Ok(name), Ok(platform)) = (entry.name.parse(), entry.platform.parse())
            && gate.on(platform).verdict_on(&name, entry.image).status() == Status::Unvouched
        {
            packages.push((name, platform));
        }
    }
    packages
}

/// Why publishing should wait: users who get a trusted image there would be refused. Nothing waits if they must hear
/// of a new root, a dispute or a withdrawal, or if their snapshot is about to expire.
pub fn reason_to_wait(published: &Evidence, gate: &Gate) -> Option<String> {
    let (judge, unfinished) = (gate.judge().ok()?, unfinished(gate));
    if unfinished.is_empty() || lacks_bad_news(published, judge) {
        return None;
    }
    // This fails if the destination lacks the tree's root.
    let site = Judge::open(published, Some(judge.trust.known), None, judge.now).ok()?;
    let deadline = expiry::of_snapshot(site.snapshot().ok()?, &site.trust.policy, site.now);
    let lacks_objection = judge.named.iter().any(|named| !site.named.contains(named));
    let theirs = Gate::published(site);
    let serves_rejected_image = |side: &Gate| {
        side.recorded().iter().any(|(name, image)| {
            gate.on(side.platform()).verdict_on(name, *image).status().is_rejected()
                && side.verdict(name).is_trusted()
        })
    };
    if deadline.days_left < expiry::LAST_DAYS
        || lacks_objection
        || theirs.platforms().any(serves_rejected_image)
    {
        return None;
    }
    let (name, platform) =
        unfinished.iter().find(|(name, platform)| theirs.on(*platform).verdict(name).is_trusted())?;
    Some(format!("{name} lacks signatures for {platform}, so publishing now locks out its users"))
}

fn roots(evidence: &Evidence) -> Vec<KnownRoot> {
    let known =
        |version| Some(KnownRoot { version, digest: directory::read_root(evidence, version).ok()?.1 });
    directory::root_versions(evidence).unwrap_or_default().into_iter().filter_map(known).collect()
}

/// The number of their newest complete snapshot, unless the tree has it or a later one.
fn lacking_snapshot(theirs: &Trust, judge: &Judge) -> Option<i64> {
    let (snapshot, seen) = History::read(theirs).ok()?.newest()?.clone();
    let is_as_new = |(_, ours): &(_, SeenSnapshot)| *ours == seen || ours.number > seen.number;
    // After a revocation it may no longer be complete in the tree, although every signature is there.
    let statement = Statement::Snapshot(snapshot);
    let keys = |trust: &Trust| -> BTreeSet<String> {
        let signed = trust.snapshot(seen.number).unwrap_or_default().signed.into_iter();
        signed.filter(|one| one.statement == statement).map(|one| one.fingerprint).collect()
    };
    let has_it = judge.history().ok().and_then(History::newest).is_some_and(is_as_new)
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

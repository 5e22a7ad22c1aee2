//! Whether users get what the clone has released. A site is judged as a new client would judge it.

mod examine;

use super::{Overview, StatusOptions};
use crate::agenda::{Duty, Task, build_command, cairn};
use crate::impact::{built_here, records};
use cairn_client::publishers::Download;
use cairn_core::reference::url;
use cairn_core::text::redact;
use cairn_core::url::is_url;
use cairn_core::{Failure, Platform, Result, Store};
use cairn_fetch::image::evidence;
use cairn_publish::receipt::{self, Receipt, Route};
use cairn_publish::{publish, tags};
use cairn_trust::{Bundle, Evidence, Gate, Snapshot, Subject, collect};
use cairn_workspace::Workspace;
use cairn_workspace::trust::SiteOptions;
use std::collections::BTreeSet;
use std::sync::Arc;

struct Site {
    place: String,
    bundle: std::result::Result<Arc<Bundle>, String>,
    /// Somebody named it, or published to it. The policy's repository may never have been set up.
    must_answer: bool,
}

#[derive(Clone)]
enum Finding {
    /// Its signatures are up to date, and this snapshot is in force there.
    Current(Option<Snapshot>),
    /// It lacks an objection, or the end of one, but no current image is affected.
    Behind,
    /// Publishing again would help its users.
    Stale(String),
    /// The clone cannot be published over it.
    Diverged(Failure),
    /// Publishing now would lock out some of its users.
    Waiting(String),
    /// A tag is wrong, and publishing this tree would not repair it.
    Damaged(String),
    /// Nothing is due, but people should know this.
    Note(String),
}

#[derive(Default)]
pub struct Sites {
    receipts: Vec<Receipt>,
    sites: Vec<Site>,
    /// What the clone would publish.
    own: Arc<Bundle>,
}

impl Sites {
    /// Reads the directory that this machine publishes to, and the live sites.
    pub fn download(workspace: &Workspace, gate: &Gate, options: &StatusOptions<'_>) -> Result<Sites> {
        let (Ok(judge), store) = (gate.judge(), workspace.store()?) else { return Ok(Sites::default()) };
        let read = |place: String, must_answer: bool| {
            let bundle = evidence::download(store, &place, None, workspace.ui());
            let parse = |bytes: Vec<u8>| {
                Bundle::parse(&bytes).map(Arc::new).ok_or("its evidence is damaged".to_owned())
            };
            Site { place, bundle: bundle.and_then(parse), must_answer }
        };
        let receipts = Receipt::all(store, workspace.root()?);
        let directories = receipts.iter().filter(|receipt| receipt.route == Route::Publish);
        let mut sites: Vec<Site> = directories.map(|receipt| read(receipt.place.clone(), true)).collect();
        let address = &judge.trust.policy.repository;
        if !options.sites.is_empty() {
            let named = SiteOptions { from: options.sites.to_vec(), root: None }.places(&[]);
            sites.extend(named.into_iter().map(|place| read(place, true)));
        } else if !options.offline && judge.last_complete().is_some() && !is_placeholder(address) {
            let mut publishers = workspace.publishers(Download::Required)?;
            publishers.mirrors.clear();
            let mut answers = publishers.places(address).into_iter().map(|place| read(place, false));
            sites.extend(match answers.next() {
                Some(first) if first.bundle.is_err() => {
                    answers.find(|site| site.bundle.is_ok()).or(Some(first))
                }
                first => first,
            });
        }
        // Whether a push has to wait, and whether it has bad news to carry, depends on what the registry holds.
        let pushed = receipts.iter().filter(|one| one.route != Route::Publish).map(|one| one.place.clone());
        let mirrors = publish::team(workspace.root()?, gate).map(|team| team.mirrors).unwrap_or_default();
        for place in pushed.chain(mirrors).map(|place| url(&place)) {
            if !options.offline && !sites.iter().any(|site| site.place == place) {
                sites.push(read(place, false));
            }
        }
        let mut all = Sites { receipts, sites, own: Arc::default() };
        all.collect_own(gate);
        Ok(all)
    }

    /// Notes what the clone would publish. If that fails, a repair is due, and there is nothing to compare.
    pub fn collect_own(&mut self, gate: &Gate) {
        if !self.sites.is_empty() {
            match collect::bundle(gate) {
                Ok(own) => self.own = Arc::new(own),
                Err(_) => self.sites.clear(),
            }
        }
    }

    /// Remembers the disputes and withdrawals that only a site has. Returns whether there were any.
    pub fn bring_bad_news(&self, gate: &Gate) -> bool {
        let Ok(judge) = gate.judge() else { return false };
        let bundles =
            self.alike().filter_map(|sites| sites[0].bundle.clone().ok()).filter(|one| *one != self.own);
        // A site that cannot be read must not stop status. It is reported when it is compared.
        bundles.filter(|bundle| judge.learn(&Evidence::Bundle(bundle.clone())).unwrap_or(false)).count() > 0
    }

    /// A live site usually equals the directory behind it, and is then judged only once.
    fn alike(&self) -> impl Iterator<Item = &[Site]> {
        self.sites.chunk_by(|a, b| a.bundle.is_ok() && a.bundle == b.bundle)
    }

    fn findings(&self, workspace: &Workspace, gate: &Gate) -> Result<Vec<(&String, Finding)>> {
        let mut findings = Vec::new();
        for sites in self.alike() {
            let of_signatures = sites[0].examine_signatures(gate, &self.own)?;
            for site in sites {
                let of_tags = match &of_signatures {
                    Finding::Current(Some(snapshot)) => site.examine_tags(workspace.store()?, gate, snapshot),
                    _ => None,
                };
                findings.push((&site.place, of_tags.unwrap_or_else(|| of_signatures.clone())));
            }
        }
        Ok(findings)
    }

    /// The registries that need a push, and that only other machines have pushed to. Anybody with a login can do it.
    fn unknown_registries(
        &self,
        store: &Store,
        gate: &Gate,
        findings: &[(&String, Finding)],
    ) -> Vec<Receipt> {
        let is_known = |place: &String| self.receipts.iter().any(|one| url(&one.place) == *place);
        let due = findings.iter().filter(|(place, finding)| {
            matches!(finding, Finding::Stale(_) | Finding::Behind) && is_url(place) && !is_known(place)
        });
        let receipts = due.map(|(place, _)| {
            let route = tags::route(store, place, gate.recorded().keys().next_back());
            Receipt::blank(route, place.trim_start_matches("https://").to_owned())
        });
        receipts.filter(|receipt| receipt.route != Route::Publish).collect()
    }

    /// Adds a task or a note for each site that differs from the clone. Returns this machine's commands.
    pub fn compare(
        &self,
        workspace: &Workspace,
        gate: &Gate,
        overview: &mut Overview,
    ) -> Result<Vec<String>> {
        let findings = self.findings(workspace, gate)?;
        let (mut commands, mut obstacles) = (Vec::new(), BTreeSet::new());
        let store = workspace.store()?;
        let unknown = self.unknown_registries(store, gate, &findings);
        for receipt in self.receipts.iter().chain(&unknown) {
            let is_it = |place: &String| [&receipt.place, &url(&receipt.place)].contains(&place);
            let own = findings.iter().find(|(place, _)| is_it(place)).map(|(_, finding)| finding);
            let platforms = platforms_to_send(gate, receipt, own);
            let site = self.sites.iter().find(|site| is_it(&site.place));
            let fault = match receipt.route {
                Route::Publish => publish::team(workspace.root()?, gate).err().map(|why| why.line()),
                _ => None,
            };
            if fault.is_none()
                && !platforms.is_empty()
                && site.is_some_and(|site| site.needs_signatures_now(gate))
            {
                // Signatures need no build. What is left shows in the next status.
                commands.insert(0, cairn(gate.platform(), &receipt.arguments()));
                continue;
            }
            for platform in platforms {
                if let Some(why) = fault.clone().or_else(|| other_build(store, gate, receipt, platform)) {
                    obstacles.insert(format!(
                        "an update of {} from elsewhere, or a repair: {why}",
                        redact(&receipt.place)
                    ));
                    continue;
                }
                commands.extend(
                    missing_build(workspace, gate.on(platform))?.filter(|build| !commands.contains(build)),
                );
                commands.push(cairn(platform, &receipt.arguments()));
            }
        }
        let how = match self.receipts.first() {
            None if commands.is_empty() => " (by whoever runs cairn publish or cairn push)".to_owned(),
            Some(receipt) if commands.is_empty() && obstacles.is_empty() => {
                format!(" (copy {} there)", receipt.place)
            }
            _ => String::new(),
        };
        let (tasks, notes) = (&mut overview.agenda.tasks, &mut overview.notes);
        tasks.extend(obstacles.into_iter().map(|text| Task::new(Duty::Publish, text)));
        for (place, finding) in findings {
            let place = redact(place);
            let mut task = |text| tasks.push(Task::new(Duty::Publish, text));
            match finding {
                Finding::Current(_) | Finding::Behind => {}
                Finding::Note(what) => notes.push(format!("{place} {what}")),
                Finding::Waiting(why) => notes.push(format!("Do not update {place} yet: {why}.")),
                Finding::Damaged(why) => task(format!("a check of {place}: {why}")),
                Finding::Stale(why) => task(format!("an update of {place}{how}: {why}")),
                Finding::Diverged(why) => {
                    task(format!("a check of {place}: {}", why.what));
                    notes.extend(
                        why.hints.iter().map(|hint| format!("{place}: {}", workspace.scope().render(hint))),
                    );
                }
            }
        }
        Ok(commands)
    }
}

/// `finding` is about the receipt's place.
fn platforms_to_send(gate: &Gate, receipt: &Receipt, finding: Option<&Finding>) -> Vec<Platform> {
    let outdated = receipt.outdated(gate);
    match finding {
        Some(Finding::Diverged(_) | Finding::Waiting(_)) => Vec::new(),
        // Somebody else has changed it since this machine's last run, so all of it is sent again.
        Some(Finding::Stale(_) | Finding::Behind) if outdated.is_empty() => {
            gate.platforms().filter(|one| !one.recorded().is_empty()).map(Gate::platform).collect()
        }
        _ => outdated,
    }
}

/// Says why this machine cannot send a platform's images, if its own build of one differs from the trusted one.
fn other_build(store: &Store, gate: &Gate, receipt: &Receipt, platform: Platform) -> Option<String> {
    let side = gate.on(platform);
    let differs = |subject: &&Subject| built_here(store, subject).is_some() && !has_image(store, subject);
    let differing =
        receipt::trusted(side).into_iter().filter_map(|(name, _)| side.subject(name)).find(differs);
    // New verdicts go out in any case.
    differing
        .filter(|_| receipt.has_verdicts_of(gate))
        .map(|one| format!("this machine built another image of {}", one.name))
}

/// The command that builds the trusted images that this store lacks.
fn missing_build(workspace: &Workspace, gate: &Gate) -> Result<Option<String>> {
    let store = workspace.store()?;
    let trusted = receipt::trusted(gate).into_iter().filter_map(|(name, _)| gate.subject(name));
    let is_missing = |subject: &&Subject| {
        !has_image(store, subject)
            && built_here(store, subject).is_none_or(|built| Some(built.image) == subject.image)
    };
    Ok(build_command(gate, &trusted.filter(is_missing).collect::<Vec<_>>()))
}

/// Whether the store has the recorded image, wherever it came from.
fn has_image(store: &Store, subject: &Subject) -> bool {
    records(store, subject).any(|record| Some(record.image) == subject.image && store.has_blob(&record.image))
}

/// Whether an address is under a name that RFC 2606 reserves, so that there is no site to ask.
fn is_placeholder(address: &str) -> bool {
    let host = format!(".{}", address.split(['/', ':']).next().unwrap_or_default());
    [".example", ".invalid", ".test", ".example.com", ".example.net", ".example.org"]
        .iter()
        .any(|end| host.ends_with(end))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_addresses_in_the_manual_are_never_contacted() {
        assert!(
            ["registry.example/cairn", "images.example.org:8443", "example.com"]
                .into_iter()
                .all(is_placeholder)
        );
        assert!(!["myexample.org", "127.0.0.1:80/a.test"].into_iter().any(is_placeholder));
    }
}

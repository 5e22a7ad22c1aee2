//! Whether users get what the clone has released. A site is judged as a new client would judge it.

use super::{Overview, StatusOptions};
use crate::Workspace;
use crate::trust::SiteOptions;
use cairn_app::publishers::Download;
use cairn_build::record::{BuildRecord, Origin};
use cairn_core::failure::{Failure, Result};
use cairn_core::platform::Platform;
use cairn_core::reference::url;
use cairn_core::text::redact;
use cairn_fetch::image::evidence;
use cairn_publish::receipt::{self, Receipt, Route};
use cairn_sign::agenda::{Duty, Task, build_command, cairn};
use cairn_trust::bundle::Bundle;
use cairn_trust::directory::Evidence;
use cairn_trust::gate::Gate;
use cairn_trust::judge::Judge;
use cairn_trust::verdict::Status;
use cairn_trust::{collect, destination, expiry};
use std::cell::LazyCell;
use std::sync::Arc;

struct Site {
    place: String,
    bundle: std::result::Result<Arc<Bundle>, String>,
    /// Somebody named it, or published to it. The policy's repository may never have been set up.
    must_answer: bool,
}

#[derive(Clone)]
enum Finding {
    Current,
    /// It lacks an objection, or the end of one, but no current image is affected.
    Behind,
    /// Publishing again would help its users.
    Stale(String),
    /// The clone cannot be published over it.
    Diverged(Failure),
    Unreachable(String),
}

#[derive(Default)]
pub struct Sites {
    receipts: Vec<Receipt>,
    /// Only those that differ from the clone.
    sites: Vec<Site>,
}

impl Sites {
    /// Reads the directory that this machine publishes to, and the live sites.
    pub fn download(workspace: &Workspace, gate: &Gate, options: &StatusOptions<'_>) -> Result<Sites> {
        let (Ok(judge), store) = (gate.judge(), workspace.store()?) else { return Ok(Sites::default()) };
        let read = |place: String, must_answer: bool| {
            let bundle =
                evidence::download(store, &place, None, &*workspace.ui).map_err(|why| why.to_string());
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
            let mut publishers = workspace.publishers(&SiteOptions::default(), Download::Required)?;
            publishers.mirrors.clear();
            let mut answers = publishers.places(address).into_iter().map(|place| read(place, false));
            sites.extend(match answers.next() {
                Some(first) if first.bundle.is_err() => {
                    answers.find(|site| site.bundle.is_ok()).or(Some(first))
                }
                first => first,
            });
        }
        // A clone whose own files cannot be collected has a repair due, and nothing to compare.
        let own = LazyCell::new(|| collect::bundle(gate));
        sites.retain(|site| own.as_ref().is_ok_and(|own| site.bundle.as_deref() != Ok(own)));
        Ok(Sites { receipts, sites })
    }

    /// Remembers the disputes and withdrawals that only a site has. Returns whether there were any.
    pub fn bring_bad_news(&self, gate: &Gate) -> bool {
        let Ok(judge) = gate.judge() else { return false };
        let bundles = self.alike().filter_map(|sites| sites[0].bundle.clone().ok());
        // A site that cannot be read must not stop status. It is reported when it is compared.
        bundles.filter(|bundle| judge.learn(&Evidence::Bundle(bundle.clone())).unwrap_or(false)).count() > 0
    }

    /// A live site usually equals the directory behind it, and is then judged only once.
    fn alike(&self) -> impl Iterator<Item = &[Site]> {
        self.sites.chunk_by(|a, b| a.bundle.is_ok() && a.bundle == b.bundle)
    }

    /// Adds a task or a note for each site that differs from the clone. Returns this machine's commands.
    pub fn compare(
        &self,
        workspace: &Workspace,
        gate: &Gate,
        overview: &mut Overview,
    ) -> Result<Vec<String>> {
        let mut findings = Vec::new();
        for sites in self.alike() {
            let finding = sites[0].examine(gate)?;
            findings.extend(sites.iter().map(|site| (&site.place, finding.clone())));
        }
        let mut commands = Vec::new();
        for receipt in &self.receipts {
            let own =
                findings.iter().find(|(place, _)| [&receipt.place, &url(&receipt.place)].contains(place));
            for platform in platforms_to_send(gate, receipt, own.map(|(_, finding)| finding)) {
                commands.extend(
                    missing_build(workspace, gate.on(platform))?.filter(|build| !commands.contains(build)),
                );
                commands.push(cairn(platform, &receipt.arguments()));
            }
        }
        let how = match self.receipts.first() {
            None => " (by whoever runs cairn publish or cairn push)".to_owned(),
            Some(receipt) if commands.is_empty() => format!(" (copy {} there)", receipt.place),
            Some(_) => String::new(),
        };
        let (tasks, notes) = (&mut overview.agenda.tasks, &mut overview.notes);
        for (place, finding) in findings {
            let place = redact(place);
            match finding {
                Finding::Current | Finding::Behind => {}
                Finding::Unreachable(why) => notes.push(format!("{place} was not checked: {why}")),
                Finding::Stale(why) => {
                    tasks.push(Task::new(Duty::Publish, format!("an update of {place}{how}: {why}")))
                }
                Finding::Diverged(why) => {
                    tasks.push(Task::new(Duty::Publish, format!("a check of {place}: {}", why.what)));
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
        Some(Finding::Diverged(_)) => Vec::new(),
        // Somebody else has changed it since this machine's last run, so all of it is sent again.
        Some(Finding::Stale(_) | Finding::Behind) if outdated.is_empty() => {
            gate.platforms().filter(|one| !one.recorded().is_empty()).map(Gate::platform).collect()
        }
        _ => outdated,
    }
}

/// The command that builds the trusted images that this store lacks.
fn missing_build(workspace: &Workspace, gate: &Gate) -> Result<Option<String>> {
    let store = workspace.store()?;
    let trusted = receipt::trusted(gate).into_iter().filter_map(|(name, _)| gate.subject(name));
    let missing = trusted.filter(|subject| {
        let record = |origin| BuildRecord::load(store, origin, &subject.definition).ok().flatten();
        let mut records =
            [Origin::Built, Origin::Pulled, Origin::Unvouched, Origin::Remote].into_iter().filter_map(record);
        !records.any(|record| store.has_blob(&record.image))
    });
    Ok(build_command(gate, &missing.collect::<Vec<_>>()))
}

impl Site {
    fn examine(&self, gate: &Gate) -> Result<Finding> {
        let bundle = match &self.bundle {
            Ok(bundle) => bundle,
            Err(why) if self.must_answer => return Ok(Finding::Stale(redact(why))),
            Err(why) => return Ok(Finding::Unreachable(redact(why))),
        };
        let (judge, own) = (gate.judge()?, collect::bundle(gate)?);
        let published = Evidence::Bundle(bundle.clone());
        let has_other_files = bundle.files.iter().any(|(path, bytes)| own.files.get(path) != Some(bytes));
        if has_other_files && let Err(why) = destination::check(&published, gate) {
            return Ok(Finding::Diverged(why));
        }
        let as_client =
            |evidence| Judge::open(evidence, Some(judge.trust.known), None, judge.now).map(Gate::published);
        let Ok(theirs) = as_client(&published) else {
            return Ok(Finding::Stale(format!("root {} is not in force there", judge.trust.known.version)));
        };
        let own = Evidence::Bundle(Arc::new(own));
        Ok(match harm(&as_client(&own).map_err(|error| Failure::from(&error))?, &theirs)? {
            Some(why) => Finding::Stale(why),
            None if destination::lacks_bad_news(&published, judge) => Finding::Behind,
            None => Finding::Current,
        })
    }
}

/// What users of `theirs` suffer and users of `ours` would not.
fn harm(ours: &Gate, theirs: &Gate) -> Result<Option<String>> {
    let (own, site) = (ours.judge()?, theirs.judge()?);
    if let (Ok(new), Some(old)) = (own.snapshot(), site.last_complete()) {
        let deadline = expiry::of_snapshot(old, &site.trust.policy, site.now);
        if deadline.is_due && old.number < new.number {
            return Ok(Some(format!("its {deadline}")));
        }
    }
    let only_in = |one: &Judge, other: &Judge| {
        one.named
            .iter()
            .filter_map(|named| named.withdrawn_image())
            .find(|image| other.withdrawal(*image).is_none())
    };
    let is_taken_back = only_in(site, own).is_some();
    if let Some(image) = only_in(own, site) {
        return Ok(Some(format!("it lacks the withdrawal of {image}")));
    }
    for platform in Platform::ALL {
        let (ours, theirs) = (ours.on(platform), theirs.on(platform));
        for (name, image) in theirs.recorded().iter().chain(ours.recorded()) {
            let [here, there] = [ours, theirs].map(|gate| gate.verdict_on(name, *image).status());
            if is_harmful(here, there, is_taken_back) {
                return Ok(Some(format!(
                    "{name} for {platform} is {} there, and {} here",
                    there.name(),
                    here.name()
                )));
            }
        }
    }
    Ok(None)
}

/// For one image's verdicts in the clone and at the site.
fn is_harmful(here: Status, there: Status, is_taken_back: bool) -> bool {
    match (here, there) {
        (Status::Replaced | Status::Withdrawn | Status::Disputed, Status::Trusted) => true,
        (Status::Trusted, Status::Unvouched | Status::Refused | Status::Disputed) => true,
        // Scripts expect that nothing is due after `withdraw --undo`.
        (Status::Trusted, Status::Withdrawn) => !is_taken_back,
        _ => false,
    }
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
    fn a_site_is_due_when_its_users_lose_something_but_not_when_the_clone_does() {
        for (here, there, is_due) in [
            (Status::Withdrawn, Status::Trusted, true),
            (Status::Replaced, Status::Trusted, true),
            (Status::Trusted, Status::Refused, true),
            (Status::Trusted, Status::Withdrawn, true),
            (Status::Unvouched, Status::Trusted, false),
            (Status::Refused, Status::Refused, false),
        ] {
            assert_eq!(is_harmful(here, there, false), is_due, "{here:?} {there:?}");
        }
    }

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

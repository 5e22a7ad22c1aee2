//! Who builds a second time, and what counts as reproduced already.

use super::child::Child;
use super::second_site::SecondSite;
use super::{ReproduceError, Reproduced, Same, ledger};
use crate::drivers::{EMBEDDED, Foreign};
use crate::record::BuildRecord;
use crate::{Built, Engine, Error};
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::report::Report;
use cairn_core::tree::Name;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

pub struct Witnesses {
    /// Other engines that must build.
    pub named: Vec<Foreign>,
    /// Also use the first other engine that answers.
    pub auto: bool,
    /// Conditions that are not varied.
    pub same: Vec<Same>,
    /// Rebuild the dependencies too.
    pub all: bool,
    /// The second builds show no progress.
    pub quiet: bool,
}

impl Witnesses {
    fn engines(&self, first: &Engine) -> Vec<Foreign> {
        let mut all = Foreign::ALL.into_iter();
        let mut chosen = self.named.clone();
        chosen.extend(
            all.find(|engine| self.auto && Some(*engine) != first.options.foreign && engine.answers()),
        );
        chosen.dedup();
        chosen
    }

    /// Who has reproduced a build here before. That counts only if it included the engines named now and, if a
    /// ledger is given, is `recorded` there.
    pub fn earlier(
        &self,
        engine: &Engine,
        record: &BuildRecord,
        recorded: Option<&BTreeSet<ledger::Entry>>,
    ) -> Result<Option<String>> {
        let known = super::reproduced(&engine.store, record);
        let known = known.map_err(|e| Failure::failed("the store cannot be read").because(&e))?;
        let is_recorded =
            |name: &str| recorded.is_none_or(|all| all.contains(&ledger::Entry::here(record, name)));
        let is_enough = |witnesses: &String| {
            let mut named = self.named.iter().copied().map(Foreign::name);
            is_recorded(EMBEDDED)
                && named.all(|name| is_recorded(name) && witnesses.to_lowercase().contains(name))
        };
        Ok(known.filter(is_enough))
    }
}

/// Fails before any build if an engine that was asked for by name does not answer.
pub fn require_engines(witnesses: &Witnesses) -> Result<()> {
    let Some(missing) = witnesses.named.iter().find(|engine| !engine.answers()) else { return Ok(()) };
    Err(Failure::failed(format!("{} is not installed, or does not answer", missing.name()))
        .hint(format!("{} version    # shows why", missing.name()))
        .suggest("reproduce --with none    # without another engine"))
}

/// Fails if an engine was asked for by name and cannot build all the targets.
pub fn require_support(engine: &Engine, witnesses: &Witnesses, targets: &[Name]) -> Result<()> {
    let Some(named) = witnesses.named.first() else { return Ok(()) };
    for name in targets {
        if let Some(reason) = super::refusal(engine, name)? {
            return Err(Failure::failed(format!("{} cannot build {name}", named.name()))
                .cause(reason)
                .suggest(format!("reproduce --with none {name}    # without another engine")));
        }
    }
    Ok(())
}

/// Records the packages on which all builds agreed.
pub fn record(root: &Path, results: &[(&str, Reproduced)], different: &[String]) -> Result<()> {
    for (engine, result) in results {
        let build = &result.first.record;
        if !different.contains(&build.name.to_string()) {
            ledger::add(root, ledger::Entry::here(build, engine))
                .map_err(doing(format!("write {}", ledger::FILE)))?;
        }
    }
    Ok(())
}

/// The first build. Images that are not the recorded ones are reproduced all the same, so that
/// this machine can dispute those; the difference is reported at the end.
pub fn first(engine: &mut Engine, targets: &[Name]) -> Result<(Vec<Arc<Built>>, Option<Failure>)> {
    match engine.build(targets) {
        Ok(built) => Ok((built, None)),
        // Nothing may be built on a bootstrap package that differs.
        Err(Error::DigestDiffers(all)) if all.iter().all(|difference| difference.stopped.is_empty()) => {
            // The other digests stay, because pulled images count only while they are recorded.
            let digests = engine.digests.get_mut().expect("no panic while it is held");
            digests.retain(|name| all.iter().all(|difference| difference.name != *name));
            let failure = Failure::from(&Error::DigestDiffers(all));
            Ok((engine.build(targets)?, Some(failure)))
        }
        Err(error) => Err(Failure::from(&error)),
    }
}

/// Lets cairn itself and the other engines build again. Each result comes with its engine's name.
pub fn ask(
    engine: &Engine,
    witnesses: &Witnesses,
    report: &dyn Report,
    targets: &[Name],
    site: &SecondSite,
) -> Result<Vec<(&'static str, Reproduced)>, ReproduceError> {
    let told = &mut |name: &Name| report.note(&format!("{name}: comparing"));
    let mut own = Child::new(None, engine, witnesses, site, 1);
    let results = super::reproduce(engine, targets, witnesses.all, &mut own, told)?;
    let mut results: Vec<_> = results.into_iter().map(|result| (EMBEDDED, result)).collect();
    for (index, foreign) in witnesses.engines(engine).into_iter().enumerate() {
        // An engine that `auto` chose skips the packages that it cannot build.
        let mut able = Vec::new();
        for name in targets {
            match super::refusal(engine, name)? {
                None => able.push(name.clone()),
                Some(why) => report.note(&format!("{name}: not built by {}: {why}", foreign.name())),
            }
        }
        if able.is_empty() {
            continue;
        }
        let mut other = Child::new(Some(foreign), engine, witnesses, site, index + 2);
        let theirs = super::reproduce(engine, &able, false, &mut other, told)?;
        results.extend(theirs.into_iter().map(|result| (foreign.name(), result)));
    }
    for (witness, result) in results.iter().filter(|(_, result)| result.is_equal()) {
        crate::engine::reproduced::adopt(engine, &result.first.record, witness)?;
    }
    Ok(results)
}

//! Looking for newer releases. Every package is either checked, or named with the reason.

use super::other_uploads::{Found, Search};
use super::settled::Settled;
use super::support::Support;
use super::upstream::{self, Origin, Upstream};
use super::{Newer, Proposal, Release, ca_list, debian, edit, patches, registry};
use crate::Packager;
use crate::version::{is_pinned, translate};
use cairn_core::branches::Branches;
use cairn_core::failure::{Failure, Result};
use cairn_core::parallel;
use cairn_core::plan::Registry;
use cairn_core::text::count;
use cairn_core::tree::{Name, Package};
use cairn_fetch::fetch::debian::VARIABLE;
use cairn_fetch::index::{IndexEntry, Query, SourceIndex};
use std::collections::{BTreeMap, BTreeSet};

/// Questions to registries at once.
const LOOKUPS: usize = 8;
/// Sources that one remark names, unless the package was asked for by name.
const SHOWN: usize = 4;
const NO_ANSWER: &str = "no answer from the registry";

#[derive(Clone, Copy)]
pub struct Options<'a> {
    pub branches: &'a Branches,
    pub settled: &'a Settled,
    /// In seconds since 1970.
    pub now: i64,
    pub only_fixes: bool,
    /// The user named the packages, so pinned ones are checked too.
    pub named: bool,
}

#[derive(Default)]
pub struct Survey {
    /// For each package the fix, then the new version. Debian's unused patches come last.
    pub proposals: Vec<Proposal>,
    /// What is newer, but for a person to decide.
    pub remarks: Vec<(Name, String)>,
    /// Debian's revisions of other releases whose patches do not download.
    pub unread: Vec<(Name, String)>,
    pub unchecked: BTreeMap<Name, Unchecked>,
    /// Why Debian's indexes could not be read at all.
    pub failure: Option<Failure>,
    outdated: BTreeSet<String>,
    total: usize,
}

pub struct Unchecked {
    pub reason: &'static str,
    pub detail: String,
}

type Answer = std::result::Result<Newer, Unchecked>;

/// Checks these packages. A name may be that of a definition that cannot be read.
pub fn survey(packager: &Packager<'_>, names: &[Name], options: Options<'_>) -> Survey {
    let mut survey = Survey { total: names.len(), ..Survey::default() };
    let keeps_version = |name| is_pinned(name, options.branches);
    let mut packages = Vec::new();
    for name in names {
        let (reason, detail) = match packager.tree.packages.get(name) {
            None => ("unreadable definition", format!("cairn lint {name}")),
            Some(package) if !options.named && is_frozen(package) => {
                ("pinned", "name it to check it".to_owned())
            }
            Some(_) if !options.named && options.branches.is_build_tool(name) => {
                ("build tool", "name it to check it".to_owned())
            }
            Some(package) => {
                packages.push((package, upstream::of(package, &packager.fetcher.mirrors)));
                continue;
            }
        };
        survey.unchecked.insert(name.clone(), Unchecked { reason, detail });
    }
    let all = || packages.iter().flat_map(|(_, upstreams)| upstreams);
    let index = open_index(packager, all()).map_err(|failure| survey.failure = Some(failure)).ok();
    let leaders = packages
        .iter()
        .filter(|(package, _)| !keeps_version(&package.name))
        .flat_map(|(_, upstreams)| upstreams);
    let led: BTreeSet<_> = leaders.filter(|one| one.is_main).map(Upstream::key).collect();
    let (mut sources, wants_remarks) = (Vec::new(), options.named || !options.only_fixes);
    for (package, upstreams) in &packages {
        // LLVM inside core/rust moves when core/llvm does.
        let own: Vec<&Upstream> = upstreams
            .iter()
            .filter(|one| one.is_main || keeps_version(&package.name) || !led.contains(&one.key()))
            // A registry does not say what is a fix, so asking about thousands of crates would add nothing.
            .filter(|one| one.is_main || wants_remarks || !matches!(one.origin, Origin::Registry(_)))
            .collect();
        let support = Support { schedule: options.branches.schedule(&package.name), now: options.now };
        let answers = look_up(packager, index.as_ref(), package, &own, support);
        for (one, answer) in own.iter().zip(&answers) {
            let has_fix = answer.as_ref().is_ok_and(|newer| newer.fix.is_some());
            sources.push((*package, *one, has_fix));
        }
        survey.add(package, own.iter().copied().zip(answers), options);
        if let Some(list) = own.iter().find(|one| ca_list::applies(one)) {
            survey.add_ca_list(packager, &package.name, list);
        }
    }
    if let Some(index) = &index {
        survey.add_patches(packager, index, &sources, options.settled);
    }
    survey.outdated = index.map(|index| index.outdated).unwrap_or_default();
    survey
}

/// The bootstrap chain's versions are chosen for what builds them, and new kernel headers rebuild half the tree.
fn is_frozen(package: &Package) -> bool {
    !package.needs.sources.is_empty()
        && (package.name.group() == "bootstrap" || package.name.base() == "linux-headers")
}

fn open_index<'a>(
    packager: &Packager<'_>,
    upstreams: impl Iterator<Item = &'a Upstream>,
) -> Result<SourceIndex> {
    let paths = upstreams.flat_map(|one| &one.files).filter_map(|file| file.pool.as_ref());
    SourceIndex::open(packager.store, &Query::for_files(paths), packager.report)
}

fn look_up(
    packager: &Packager<'_>,
    index: Option<&SourceIndex>,
    package: &Package,
    upstreams: &[&Upstream],
    support: Support<'_>,
) -> Vec<Answer> {
    let no_answer = |failure: Failure| Unchecked { reason: NO_ANSWER, detail: failure.line() };
    if upstreams.len() > SHOWN && upstreams.iter().any(|one| matches!(one.origin, Origin::Registry(_))) {
        packager.report.note(&format!("Looking up the {} sources of {}", upstreams.len(), package.name));
    }
    if upstreams.len() > 1
        && upstream::is_list(package)
        && upstreams.iter().all(|one| one.origin == Origin::Registry(Registry::Crates))
    {
        return match registry::compatible_crates(packager, upstreams) {
            Ok(all) => all.into_iter().map(Ok).collect(),
            Err(failure) => vec![Err(no_answer(failure))],
        };
    }
    let is_borrowed = |one: &Upstream| {
        one.is_only_patches()
            && upstreams.iter().any(|other| other.name == one.name && !other.is_only_patches())
    };
    parallel::map(upstreams, LOOKUPS, |one| {
        let support = if one.is_main { support } else { Support::default() };
        let answer = match one.origin {
            Origin::Unknown => Err("in no known index"),
            Origin::Registry(Registry::Tree) => Err("built from this repository"),
            Origin::Registry(registry) => {
                return registry::newer(packager, registry, one, support).map_err(no_answer);
            }
            Origin::Debian if is_borrowed(one) => {
                index.ok_or("no index of Debian").map(|index| debian::newer_patches(index, one))
            }
            Origin::Debian | Origin::DebianBinary => {
                index.ok_or("no index of Debian").and_then(|index| debian::newer(index, one, support))
            }
        };
        answer.map_err(|reason| Unchecked {
            reason,
            detail: format!("{} {}", one.name, one.version).trim().to_owned(),
        })
    })
}

impl Unchecked {
    /// Whether another run could check it.
    pub fn is_temporary(&self) -> bool {
        self.reason == NO_ANSWER
    }
}

impl Survey {
    /// The source that gives a package its version is proposed. Its other sources were chosen to fit that one, so
    /// only Debian's fixes for them are, and the rest is a remark.
    fn add<'a>(
        &mut self,
        package: &Package,
        answers: impl Iterator<Item = (&'a Upstream, Answer)>,
        options: Options<'_>,
    ) {
        let name = &package.name;
        let (mut fixes, mut version, mut held) = (Vec::new(), None, Vec::new());
        let (mut unchecked, mut alternatives) = (Vec::new(), BTreeMap::new());
        for (one, answer) in answers {
            let Newer { mut fix, fallbacks, mut latest, objection, preview } = answer.unwrap_or_else(|why| {
                unchecked.push(why);
                Newer::default()
            });
            alternatives.insert(one, fallbacks);
            if let Some(preview) = preview {
                let remark =
                    format!("{preview} is not proposed: it is numbered like a preview; --to takes it");
                self.remarks.push((name.clone(), remark));
            }
            if options.only_fixes {
                latest = None;
            } else if let Some(objection) = objection {
                self.remarks.push((name.clone(), objection));
            }
            let is_debian = matches!(one.origin, Origin::Debian | Origin::DebianBinary);
            fixes.extend(fix.take_if(|_| one.is_main || is_debian).map(|release| (one.clone(), release)));
            // A package such as go-1.24 stays on its branch.
            let may_leave =
                !is_pinned(name, options.branches) || !name.base().ends_with(|c: char| c.is_ascii_digit());
            version = version
                .or(latest.take_if(|_| one.is_main && may_leave).map(|release| (one.clone(), release)));
            held.extend(
                fix.or(latest).map(|release| format!("{} {} → {}", one.name, one.version, release.version)),
            );
        }
        fixes.sort_by_key(|(one, _)| !one.is_main);
        let others = fixes.iter().filter(|(one, _)| !one.is_main).cloned();
        let version: Vec<_> =
            version.map(|main| std::iter::once(main).chain(others).collect()).unwrap_or_default();
        for (moves, is_fix) in [(fixes, true), (version, false)] {
            let is_shared = !is_pinned(name, options.branches)
                && self.proposals.iter().any(|other| {
                    !other.is_fallback
                        && other.has_moves(&moves)
                        && !is_pinned(&other.package, options.branches)
                });
            let Some((first, _)) = moves.first().filter(|_| !is_shared) else { continue };
            let fallbacks = if is_fix { alternatives.remove(first) } else { None };
            self.proposals.push(Proposal::new(name, is_fix, moves.clone()));
            for release in fallbacks.into_iter().flatten() {
                let mut fallback = Proposal { is_fallback: true, ..Proposal::new(name, true, moves.clone()) };
                fallback.moves[0].1 = release;
                self.proposals.push(fallback);
            }
        }
        let shown = if options.named { usize::MAX } else { SHOWN };
        if let Some(reason) = unchecked.first().map(|why| why.reason) {
            let detail = abridged(unchecked.into_iter().map(|why| why.detail).collect(), shown);
            self.unchecked.insert(name.clone(), Unchecked { reason, detail });
        }
        // Whoever wrote the program chose these, and nothing says that a newer one is a fix.
        if !held.is_empty() && (options.named || !options.only_fixes) {
            let by = if upstream::is_list(package) { "its program" } else { "the definition" };
            self.remarks
                .push((name.clone(), format!("newer than what {by} pins: {}", abridged(held, shown))));
        }
    }

    fn add_ca_list(&mut self, packager: &Packager<'_>, name: &Name, list: &Upstream) {
        match ca_list::remark(packager, list) {
            Ok(remark) => self.remarks.extend(remark.map(|remark| (name.clone(), remark))),
            Err(why) => {
                let detail = format!("not compared with Mozilla's list: {}", why.line());
                self.unchecked.insert(name.clone(), Unchecked { reason: NO_ANSWER, detail });
            }
        }
    }

    /// Looks for Debian's patches. A source that has another fix is marked: that may not download, or lack a patch.
    fn add_patches(
        &mut self,
        packager: &Packager<'_>,
        index: &SourceIndex,
        sources: &[(&Package, &Upstream, bool)],
        settled: &Settled,
    ) {
        let fetcher = packager.fetcher_without_mirrors();
        let current = &Packager { fetcher: &fetcher, ..*packager };
        let found = parallel::map(sources, LOOKUPS, |(package, one, _)| {
            patches::find(current, index, one, &settled.definition(package))
        });
        for (&(package, one, has_fix), patches) in sources.iter().zip(found) {
            let package = package.name.clone();
            let is_open = |revision: &str| !has_fix && !settled.has(&package, revision);
            if let Some(patches) =
                patches.filter(|patches| !patches.cves.is_empty() || is_open(patches.upload.revision()))
            {
                let moves = vec![(one.clone(), Release::listed(&patches.upload))];
                self.proposals
                    .push(Proposal { patches: Some(patches), ..Proposal::new(&package, true, moves) });
            } else if let Some(upload) = debian::unused_patches(index, one).filter(|upload| is_open(upload)) {
                let remark = format!(
                    "Debian fixes {} in {upload}; the definition does not use its patches",
                    one.version
                );
                self.remarks.push((package, remark));
            }
        }
        let search = Search { packager, current, index, settled, proposals: &self.proposals };
        let mut users: BTreeMap<_, (&Upstream, Vec<&Package>)> = BTreeMap::new();
        for (package, one, _) in sources {
            users.entry((one.archive().checksum, &one.revision)).or_insert((one, Vec::new())).1.push(package);
        }
        let users = Vec::from_iter(users.into_values());
        let found = parallel::map(&users, LOOKUPS, |(one, packages)| search.run(one, packages));
        for Found { remarks, unread } in found {
            self.remarks.extend(remarks);
            self.unread.extend(unread);
        }
        self.remarks.sort_by(|a, b| a.0.cmp(&b.0));
    }

    /// The last line. `outcome` says what became of the proposals.
    pub fn summary(&self, outcome: &str) -> String {
        let mut reasons: BTreeMap<&str, usize> = BTreeMap::new();
        self.unchecked.values().for_each(|why| *reasons.entry(why.reason).or_default() += 1);
        if self.proposals.is_empty()
            && self.remarks.is_empty()
            && reasons.is_empty()
            && self.outdated.is_empty()
        {
            return "Everything is up to date".to_owned();
        }
        let (unchecked, remarks) = (self.unchecked.len(), count(self.remarks.len(), "remark"));
        let mut line = format!(
            "Checked {} of {}: {outcome}, {remarks}",
            self.total - unchecked,
            count(self.total, "package")
        );
        if unchecked > 0 {
            let reasons: Vec<String> =
                reasons.iter().map(|(reason, number)| format!("{reason}: {number}")).collect();
            line += &format!("; {unchecked} not checked ({})", reasons.join(", "));
        }
        if !self.outdated.is_empty() {
            line += &format!("; indexes not current: {}", Vec::from_iter(self.outdated.clone()).join(", "));
        }
        line
    }
}

pub fn abridged(mut items: Vec<String>, shown: usize) -> String {
    if items.len() > shown {
        let more = items.split_off(shown).len();
        items.push(format!("and {more} more"));
    }
    items.join(", ")
}

/// Proposes the version that the user named, for the package or for one of its sources. It may be an older one.
pub fn named(
    packager: &Packager<'_>,
    package: &Package,
    source: Option<&str>,
    version: &str,
) -> Result<Survey> {
    let all = upstream::of(package, &packager.fetcher.mirrors);
    let one =
        all.iter().find(|one| source.map_or(one.is_main, |name| one.name == name)).ok_or_else(|| {
            let names: Vec<&str> = all.iter().map(|one| one.name.as_str()).collect();
            Failure::usage(format!("{} has no source {}", package.name, source.unwrap_or("with its version")))
                .hint(if names.is_empty() {
                    "update the package that it is made from".to_owned()
                } else {
                    format!("--source takes one of: {}", names.join(" "))
                })
        })?;
    let needs_debian = one.files.iter().any(|file| file.url.starts_with(VARIABLE));
    let index = open_index(packager, [one].into_iter())
        .or_else(|failure| if needs_debian { Err(failure) } else { Ok(SourceIndex::default()) })?;
    let uploads = debian::uploads(&index, one);
    let own = edit::version(&package.recipe.text).filter(|_| one.is_main).unwrap_or(&one.version);
    let is_meant = |upload: &&&IndexEntry| {
        upload.release() == version
            || translate(own, &one.version, upload.release()).as_deref() == Some(version)
    };
    let upload = uploads.iter().find(is_meant).map(|upload| debian::best_upload(&uploads, upload));
    let release = match upload.or_else(|| uploads.iter().copied().find(|upload| upload.revision() == version))
    {
        Some(upload) => Release::listed(upload),
        None if needs_debian => {
            let mut versions: Vec<&str> = uploads.iter().map(|upload| upload.release()).collect();
            versions.dedup();
            return Err(Failure::failed(format!("Debian's indexes do not have {} {version}", one.name))
                .hint(format!("they have: {}", versions.join(" "))));
        }
        None => Release::plain(version),
    };
    let proposal = Proposal::new(&package.name, false, vec![(one.clone(), release)]);
    Ok(Survey { proposals: vec![proposal], total: 1, ..Survey::default() })
}

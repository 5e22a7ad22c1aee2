//! The files that a proposal changes: the definition, those that share its archive, their pallets, lists and tests,
//! and `mirrors.tsv`.

mod spelling;

use self::spelling::{branch_names, build_number, rename, values, with_compression};
use super::edit::{self, Pair, Swap};
use super::patches::Patches;
use super::upstream::{self, Download, Upstream, split_name};
use super::{Proposal, Release};
use crate::Packager;
use crate::mirror_table::{self, Table};
use crate::new::locked;
use crate::version::{is_pinned, translate};
use cairn_core::branches::Branches;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::platform::Platform;
use cairn_core::tree::{Name, Package, RECIPE, TEST, read_text};
use cairn_core::{containerfile, plan};
use cairn_fetch::fetch::debian::{VARIABLE, spelled};
use cairn_fetch::fetch::mirrors::REPACKED;
use cairn_fetch::{index, snapshot};
use cairn_locks::lock::is_version;
use cairn_packed::archive::{self, Limits};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub struct Plan {
    /// The proposal's own package first. Empty if an earlier update has done the same.
    pub edits: Vec<Edit>,
    pub remarks: Vec<String>,
    /// In a list of updates: an index names this fix, but the mirror lacks its files.
    pub is_missing: bool,
    /// New contents, by path in the tree.
    pub(crate) files: BTreeMap<String, String>,
    pub(crate) replacements: Vec<Replacement>,
}

impl Plan {
    /// The file that takes the place of the one with this hash.
    pub(super) fn successor(&self, old: &Digest) -> Option<&Download> {
        Some(&self.replacements.iter().find(|one| one.old == Some(*old))?.new)
    }
}

/// The change to one definition.
pub struct Edit {
    pub package: Name,
    pub from: String,
    pub to: String,
    pub old_text: String,
    pub text: String,
}

pub(crate) struct Replacement {
    /// `None` if the file is an addition.
    pub old: Option<Digest>,
    pub new: Download,
    /// Its lines for `mirrors.tsv`.
    pub places: Vec<String>,
}

/// A `preview` does not contact upstream's site, so a hash that only a download from there can give stays the old one.
///
/// # Errors
///
/// Why a person has to make this change.
pub fn plan(
    packager: &Packager<'_>,
    branches: &Branches,
    proposal: &Proposal,
    preview: bool,
) -> Result<Plan> {
    let mut planner = Planner { packager, proposal, preview, plan: Plan::default() };
    let leader = &packager.tree.packages[&proposal.package];
    if let Some(patches) = &proposal.patches {
        planner.patches(leader, patches)?;
        return Ok(planner.plan);
    }
    planner.package(leader)?;
    if planner.plan.edits.is_empty() {
        return Ok(Plan::default());
    }
    for other in followers(packager, branches, proposal) {
        planner.package(other)?;
    }
    planner.mirrors()?;
    Ok(planner.plan)
}

/// The other packages that have a source of the proposal, and move with it.
pub(super) fn followers<'a>(
    packager: &Packager<'a>,
    branches: &Branches,
    proposal: &Proposal,
) -> Vec<&'a Package> {
    if is_pinned(&proposal.package, branches) {
        return Vec::new();
    }
    let is_moved = |one: &Upstream| proposal.moves.iter().any(|(moved, _)| moved.key() == one.key());
    let others = packager.tree.packages.values().filter(|other| other.name != proposal.package);
    others
        .filter(|other| !upstream::is_list(other) && !is_pinned(&other.name, branches))
        .filter(|other| upstream::of(other, &packager.fetcher.mirrors).iter().any(is_moved))
        .collect()
}

struct Planner<'a> {
    packager: &'a Packager<'a>,
    proposal: &'a Proposal,
    preview: bool,
    plan: Plan,
}

/// What is known so far of the file that replaces a download.
struct Successor {
    url: String,
    checksum: Option<Digest>,
    /// Its path in Debian's archive.
    pool: Option<String>,
    /// For `mirrors.tsv`.
    places: Vec<String>,
}

impl Planner<'_> {
    /// Moves those sources of a package that the proposal is about.
    fn package(&mut self, package: &Package) -> Result<()> {
        let own = edit::version(&package.recipe.text).unwrap_or_default();
        let mut version = (own.to_owned(), own.to_owned());
        let (mut swaps, mut labels, mut renames) = (Vec::new(), Vec::new(), Vec::new());
        let mut upstreams = upstream::of(package, &self.packager.fetcher.mirrors);
        upstreams.sort_by_key(|one| !one.is_main);
        for one in &upstreams {
            let Some((_, release)) = self.proposal.moves.iter().find(|(moved, _)| moved.key() == one.key())
            else {
                continue;
            };
            let unusable =
                || Failure::failed(format!("{:?} cannot replace {}", release.version, one.version));
            let spelled = if one.is_main { own } else { &one.version };
            let new =
                translate(spelled, &one.version, &release.version).filter(|_| is_version(&release.version));
            let values = values(one, release, (spelled.to_owned(), new.ok_or_else(unusable)?));
            let before = swaps.len();
            for file in &one.files {
                swaps.extend(self.swap(file, release, &values)?);
            }
            let Some(label) = values.iter().find(|(old, new)| old != new).filter(|_| swaps.len() > before)
            else {
                continue;
            };
            if one.is_main {
                version = values[0].clone();
                labels.push(label.clone());
            } else {
                let name = release.debian.as_ref().map_or(&one.name, |upload| &upload.name);
                let named = |separator| {
                    (format!("{}{separator}{}", one.name, label.0), format!("{name}{separator}{}", label.1))
                };
                labels.push(named('_'));
                // The directory that the archive unpacks to.
                renames
                    .extend([named('_'), named('-')].into_iter().filter(|(old, new)| !new.starts_with(old)));
            }
            renames.extend(branch_names(one, release));
            renames.extend(build_number(one, release));
        }
        if labels.is_empty() {
            return Ok(());
        }
        let text = rename(&edit::swap_sources(&package.recipe.text, &version, &swaps), &renames);
        verify(package, &text, &swaps)?;
        let (from, to): (Vec<_>, Vec<_>) = labels.into_iter().unzip();
        let moves_version = version.0 != version.1;
        self.record(
            package,
            &if moves_version { version.clone() } else { (from.join(","), to.join(",")) },
            text,
        );
        if moves_version {
            self.test(package, &version, &renames);
            self.variant(package, &version)?;
            self.repackagers(package, &version, &renames)?;
            self.lists(package, &version, &swaps[0])?;
        }
        Ok(())
    }

    /// Adds Debian's patches. A preview lists them even if a person has to make the change.
    fn patches(&mut self, package: &Package, patches: &Patches) -> Result<()> {
        let (upstream, old_text) = (&self.proposal.moves[0].0, &package.recipe.text);
        let source = &upstream.files[0].checksum;
        if !package.needs.sources.contains_key(source)
            || package.needs.sources.contains_key(&patches.checksum)
        {
            // An earlier update has replaced or patched this release.
            return Ok(());
        }
        let text = match patches.add_to(old_text, source) {
            Err(_) if self.preview => old_text.to_string(),
            text => text?,
        };
        self.record(package, &(upstream.version.clone(), patches.upload.revision().to_owned()), text);
        self.plan.remarks.push(patches.remark());
        let pool = &patches.pool;
        self.plan.replacements.push(Replacement {
            old: None,
            new: Download { checksum: patches.checksum, url: spelled(pool), pool: Some(pool.clone()) },
            places: vec![self.packager.snapshot(patches.upload.date, pool)],
        });
        self.mirrors()
    }

    /// The file of `release` that takes the place of `old`; `None` if `old` stays.
    fn swap(&mut self, old: &Download, release: &Release, values: &[Pair]) -> Result<Option<Swap>> {
        let mut url = edit::replace(&old.url, values);
        if let Some((file, (directory, _))) = release.file.as_ref().zip(url.rsplit_once('/')) {
            url = format!("{directory}/{file}");
        }
        let mut next = Successor { url, checksum: release.checksum, pool: None, places: Vec::new() };
        if let Some((upload, old_pool)) = release.debian.as_ref().zip(old.pool.as_ref()) {
            self.follow_debian(&mut next, old, old_pool, upload, values)?;
        }
        let Successor { url, checksum, pool, places } = next;
        let stays = match checksum {
            Some(checksum) => checksum == old.checksum && values[1].0 == values[1].1,
            // Without a hash, only another URL shows that the file is new.
            None => url == old.url,
        };
        if stays {
            return Ok(None);
        }
        let checksum = checksum.map_or_else(|| self.hash(&url, old.checksum), Ok)?;
        let swap = Swap {
            checksum: (old.checksum, checksum),
            url: (old.url.clone(), url.clone()),
            values: values.to_vec(),
        };
        self.plan.replacements.push(Replacement {
            old: Some(old.checksum),
            new: Download { checksum, url, pool },
            places,
        });
        Ok(Some(swap))
    }

    /// Adds what Debian's index knows of the file that follows `old_pool`.
    fn follow_debian(
        &self,
        next: &mut Successor,
        old: &Download,
        old_pool: &str,
        upload: &index::IndexEntry,
        values: &[Pair],
    ) -> Result<()> {
        let role = |path| split_name(path).map(|(_, _, role)| role);
        let missing = || Failure::failed(format!("Debian's index has no successor of {old_pool}"));
        let file = upload.files.iter().find(|file| role(&file.name) == role(old_pool)).ok_or_else(missing)?;
        let (path, mirrors) = (upload.path(file), &self.packager.fetcher.mirrors);
        // An archive that Debian has repacked is not what upstream's URL serves. Its name does not always say so:
        // one that was made from git has only changed its compression.
        let is_named_repacked = index::upstream(&upload.version) != upload.release();
        let seems_repacked =
            with_compression(old_pool, &path) != old_pool || mirrors.repacked.contains_key(&old.checksum);
        let is_upstreams = !is_named_repacked && (file.signature.is_some() || !seems_repacked);
        if is_upstreams {
            let sites = mirrors.locations(&old.checksum).filter(|place| {
                place.starts_with("http") && snapshot::split(place).is_none() && place.contains(&values[0].0)
            });
            next.places.extend(sites.map(|site| with_compression(&edit::replace(site, values), &path)));
        }
        if old.url.starts_with(VARIABLE) {
            next.url = spelled(&path);
        } else if is_upstreams {
            next.url = with_compression(&next.url, &path);
            next.places.push(spelled(&path));
        } else {
            // The definition names upstream's file, so Debian's hash does not apply.
            next.places.push(format!("{REPACKED}{path}"));
            return Ok(());
        }
        next.places.push(self.packager.snapshot(upload.date, &path));
        (next.checksum, next.pool) = (Some(file.digest), Some(path));
        Ok(())
    }

    /// The hash of a file that no index vouches for.
    fn hash(&mut self, url: &str, old: Digest) -> Result<Digest> {
        if let Some(known) = self.plan.replacements.iter().find(|known| known.new.url == url) {
            return Ok(known.new.checksum);
        }
        if self.preview && url.starts_with("http") {
            self.plan.remarks.push(format!("no index has the hash of {url}: --write downloads it"));
            return Ok(old);
        }
        if url.starts_with("http") {
            self.plan.remarks.push(format!(
                "the hash of {url} is that of the download: compare it with what upstream signs"
            ));
        }
        self.packager.download_unhashed(url)
    }

    fn record(&mut self, package: &Package, (from, to): &Pair, text: String) {
        self.plan.files.insert(package.path_of(RECIPE), text.clone());
        self.plan.edits.retain(|edit| edit.package != package.name);
        let old_text = package.recipe.text.to_string();
        self.plan.edits.push(Edit {
            package: package.name.clone(),
            from: from.clone(),
            to: to.clone(),
            old_text,
            text,
        });
    }

    /// Tests often compare the version that a program prints.
    fn test(&mut self, package: &Package, version: &Pair, renames: &[Pair]) {
        let Some(Ok(test)) = self.packager.tree.tests.get(&package.name).filter(|_| !self.preview) else {
            return;
        };
        let mut pairs = vec![version.clone()];
        for (checksum, source) in &test.needs.sources {
            let url = edit::replace(&source.url.to_string(), &pairs[..1]);
            if url != source.url.to_string() {
                match self.hash(&url, *checksum) {
                    Ok(new) => pairs.push((checksum.hex(), new.hex())),
                    Err(why) => {
                        return self.plan.remarks.push(format!("its test is unchanged: {}", why.line()));
                    }
                }
            }
        }
        // A short number can mean anything.
        let is_distinct = version.0.matches('.').count() > 1 || pairs.len() > 1;
        let is_meant =
            |line: &str| is_distinct || line.to_lowercase().contains("version") || line.contains(" -V");
        let text = rename(&edit::replace_in(&test.recipe.text, &pairs, is_meant), renames);
        if text != *test.recipe.text {
            self.plan.files.insert(package.path_of(TEST), text);
        }
    }

    /// `NAME-arm64` has the version of `NAME`. It is not built here, so its sources and test are left to a person.
    fn variant(&mut self, package: &Package, version: &Pair) -> Result<()> {
        let variant = Platform::Arm64.variant_of(&package.name);
        let path = format!("packages/{variant}/{RECIPE}");
        let Some(text) = read_text(self.packager.root, &path).map_err(doing(format!("read {path}")))? else {
            return Ok(());
        };
        if edit::version(&text) == Some(&version.0) {
            self.plan.files.insert(path, edit::set_version(&text, version));
        }
        self.plan.remarks.push(format!(
            "check the hashes and the test of {variant}, then: cairn build --update --platform {} {}",
            Platform::Arm64,
            package.name
        ));
        Ok(())
    }

    /// What repackages `part` has the version of the part with its name or, without one, of any part.
    /// So has `NAME-aarch64`, which cross-compiles the sources in the image of `NAME`.
    fn repackagers(&mut self, part: &Package, version: &Pair, renames: &[Pair]) -> Result<()> {
        let tree = self.packager.tree;
        for name in tree.dependents(&part.name) {
            let package = &tree.packages[name];
            let main = package.dependencies().into_iter().find(|part| part.base() == name.base());
            let is_cross_build = package.needs.sources.is_empty()
                && name.base() == format!("{}-{}", part.name.base(), Platform::Arm64.machine());
            if (is_cross_build || upstream::borrows_version(package))
                && main.is_none_or(|main| *main == part.name)
                && edit::version(&package.recipe.text) == Some(&version.0)
                && self.plan.edits.iter().all(|edit| edit.package != *name)
            {
                self.record(
                    package,
                    version,
                    rename(&edit::set_version(&package.recipe.text, version), renames),
                );
                self.test(package, version, renames);
                self.variant(package, version)?;
                self.repackagers(package, version, renames)?;
            }
        }
        Ok(())
    }

    /// A program's list of dependencies is written again from the lock file in its new archive.
    fn lists(&mut self, program: &Package, version: &Pair, archive: &Swap) -> Result<()> {
        let needs =
            program.dependencies().into_iter().filter_map(|name| self.packager.tree.packages.get(name));
        for list in needs.filter(|list| upstream::is_list(list) && list.name.base() == program.name.base()) {
            let heading = locked::heading(list).unwrap_or_default();
            let text = match heading.split(' ').skip_while(|word| *word != "--lock").nth(1) {
                Some(kind) => {
                    let lock = self.lock_file(archive, kind)?;
                    locked::from_text(self.packager, &list.name, kind, &lock, heading.contains("--omit-dev"))?
                        .recipe
                }
                None => {
                    self.plan.remarks.push(format!(
                        "if {} imports other modules, run tools/go-modules for {}",
                        version.1, list.name
                    ));
                    edit::set_version(&list.recipe.text, version)
                }
            };
            self.record(list, version, text);
        }
        Ok(())
    }

    fn lock_file(&self, archive: &Swap, name: &str) -> Result<String> {
        let (url, mut found) = (&archive.url.1, None);
        let places =
            self.plan.replacements.iter().find(|one| one.new.url == *url).map_or(&[][..], |one| &one.places);
        archive::walk(
            self.packager.download(url, places, &archive.checksum.1)?,
            Limits::default(),
            &mut |path, content| {
                if path.split_once('/').map_or(path, |(_, rest)| rest) == name {
                    found = Some(std::io::read_to_string(content)?);
                }
                Ok(())
            },
        )
        .map_err(doing(format!("read {url}")))?;
        found.ok_or_else(|| Failure::failed(format!("{url} has no {name} for its list of dependencies")))
    }

    fn mirrors(&mut self) -> Result<()> {
        let mut table = Table::read(self.packager.root)?;
        let edited: BTreeSet<&Name> = self.plan.edits.iter().map(|edit| &edit.package).collect();
        for Replacement { old, new, places } in &self.plan.replacements {
            let mut unedited = self.packager.tree.packages.values().filter(|one| !edited.contains(&one.name));
            if let Some(old) = old
                && !unedited.any(|package| package.needs.sources.contains_key(old))
            {
                table.remove(old);
            }
            table.add(&new.checksum, places);
        }
        self.plan.files.extend(table.text().map(|text| (mirror_table::FILE.to_owned(), text)));
        Ok(())
    }
}

/// Fails unless the new text downloads exactly what it should. A second file may have used the same argument.
fn verify(package: &Package, text: &str, swaps: &[Swap]) -> Result<()> {
    let downloads = |needs: &plan::Needs| -> BTreeMap<Digest, String> {
        needs.sources.iter().map(|(checksum, source)| (*checksum, source.url.to_string())).collect()
    };
    let mut expected = downloads(&package.needs);
    for swap in swaps {
        expected.remove(&swap.checksum.0);
        expected.insert(swap.checksum.1, swap.url.1.clone());
    }
    let needs =
        containerfile::parse(RECIPE, text).ok().and_then(|recipe| plan::needs(&recipe, &package.args).ok());
    match needs.is_some_and(|needs| downloads(&needs) == expected) {
        true => Ok(()),
        false => {
            Err(Failure::failed(format!("the ADD lines of {} have to be changed by hand", package.name)))
        }
    }
}

//! RUN: from the plan to the request, from the sandbox to a tree.

use std::ffi::OsStr;
use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use cairn_core::disk::set_mode;
use cairn_core::plan::{self, CopyFrom, MountKind};
use cairn_core::platform::Platform;
use cairn_sandbox::{Outcome, Violation};

use super::stage::{Build, CurrentStep, Files, Made, Output};
use super::worklist::BOOTSTRAP;
use crate::chain::Chain;
use crate::copy::upper::{Attributes, Upper};
use crate::error::Cause;
use crate::owner::{LinkOwners, Ownership};
use crate::progress::Event;
use crate::request::{Mount, Places, RunRequest};
use crate::steps::Key;
use crate::view::View;

mod caches;
mod ownership;

/// Brings links of lower trees into the tree at `root` if the command gave them away:
/// in a store of an ordinary user no system call did, so overlayfs did not either.
fn bring_links_up(root: &Path, below: &View, owners: &LinkOwners) -> Result<(), Cause> {
    let mut upper: Option<Upper> = None;
    for (path, owner) in owners {
        if fs::symlink_metadata(root.join(OsStr::from_bytes(path))).is_ok() {
            continue;
        }
        let node = below.lookup(path, false)?.filter(|node| node.path == *path);
        if let Some(node) = node.filter(|node| node.meta.is_symlink()) {
            let upper = upper.get_or_insert_with(|| Upper::resume(root.to_owned(), below));
            // A directory above it that was removed or replaced took the link with it.
            if upper.view().lookup(path, false)?.is_none_or(|now| now.path != *path) {
                continue;
            }
            let new = Attributes { owner: *owner, mode: 0o777, mtime: below.mtime(&node) };
            upper.symlink(path, &below.read_link(&node)?, &new)?;
        }
    }
    if let Some(upper) = upper {
        upper.finish()?;
    }
    Ok(())
}

/// Whether the file system of `place` has less than a quarter of a MiB left.
fn is_full(place: &Path) -> bool {
    rustix::fs::statvfs(place).is_ok_and(|fs| fs.f_bavail.saturating_mul(fs.f_frsize) < 256 << 10)
}

impl Build<'_> {
    /// Executes a RUN.
    pub(super) fn run_step(
        &mut self,
        at: CurrentStep<'_>,
        op: &plan::Run,
        files: &mut Files,
    ) -> Result<(), Cause> {
        let request = self.request(at, op, files)?;
        let (key, caches) = self.kept_caches(op, self.dated(request.key()))?;
        let below = self.package.engine.trees.view(&request.chain)?;
        self.produce(at, key, files, |build, root| build.execute(at, &request, &caches, &below, root))
    }

    /// The request that a RUN stands for.
    fn request(&self, at: CurrentStep<'_>, op: &plan::Run, files: &Files) -> Result<RunRequest, Cause> {
        let view = self.package.engine.trees.view(&files.chain)?;
        let mut request = RunRequest::by(&op.user, &files.chain, &view, op.env.clone())?;
        let env = &mut request.env;
        let date = self.package.source.date();
        if date != 0 && !env.iter().any(|(name, value)| name == "SOURCE_DATE_EPOCH" && value != "0") {
            env.retain(|(name, _)| name != "SOURCE_DATE_EPOCH");
            env.push(("SOURCE_DATE_EPOCH".to_owned(), date.to_string()));
        }
        // A definition alone cannot ask for a network: the user must have allowed it, too.
        let network = op.wants_network && self.package.engine.options.network;
        if network {
            env.extend(self.package.engine.options.proxies.clone());
        }
        let mut mounts: Vec<Mount> =
            op.mounts.iter().map(|mount| self.mount(mount)).collect::<Result<_, _>>()?;
        // As in BuildKit: what is mounted below another is not hidden by it.
        mounts.sort_by(|a, b| a.target().cmp(b.target()));
        Ok(RunRequest {
            argv: op.argv.clone(),
            cwd: op.cwd.clone(),
            mounts,
            secrets: op.secrets.clone(),
            files: op.files.clone(),
            layer: at.output != Output::Tree,
            is_application: self.package.source.application.is_some(),
            network,
            platform: self.platform(at.stage),
            ..request
        })
    }

    fn mount(&self, mount: &plan::RunMount) -> Result<Mount, Cause> {
        let target = mount.target.clone();
        Ok(match &mount.kind {
            MountKind::Bind { from, source } => {
                let (chain, path) = self.mounted(from, source)?;
                if mount.read_only {
                    Mount::Tree { chain, path, target }
                } else {
                    let from = Some((chain, path));
                    Mount::Scratch { from, mode: 0o755, owner: (0, 0), target }
                }
            }
            MountKind::Cache { id, mode, uid, gid, .. } if self.caches.contains_key(id) => {
                let chain = Chain::of(self.caches[id]);
                Mount::Scratch {
                    from: Some((chain, "/".to_owned())),
                    mode: *mode,
                    owner: (*uid, *gid),
                    target,
                }
            }
            // Whatever an earlier build left in a cache could reach this one's result:
            // so it begins as the recipe says, every time.
            MountKind::Cache { from, source, mode, uid, gid, .. } => {
                let from = from.as_ref().map(|from| self.mounted(from, source)).transpose()?;
                Mount::Scratch { from, mode: *mode, owner: (*uid, *gid), target }
            }
            MountKind::Tmpfs { size } => Mount::Tmpfs { target, size: *size },
        })
    }

    /// The chain and path that `source` of `from` means. Files of the context are
    /// copied into a tree of their own, so that nothing of the host's directory (owners,
    /// times, what the ignore file hides) is seen inside.
    fn mounted(&self, from: &CopyFrom, source: &str) -> Result<(Chain, String), Cause> {
        if let Some(chain) = self.chain_of(from)? {
            return Ok((chain, source.to_owned()));
        }
        let mut key = Key::new("mounted context 1");
        self.add_sources(&mut key, None, &[source.to_owned()])?;
        let (id, view) = (self.dated(key.finish()), self.view_of(None)?);
        self.hold(&id)?;
        if !self.package.engine.trees.has(&id) {
            self.copy_as_tree(&view, source, self.origin(from), &id)?;
        }
        Ok((Chain::of(id), format!("/{}", name_in_copy(&view, source)?)))
    }

    /// Runs the request with `root` as the directory that receives what changes.
    fn execute(
        &mut self,
        at: CurrentStep<'_>,
        request: &RunRequest,
        caches: &[caches::KeptCache<'_>],
        below: &View,
        root: &Path,
    ) -> Result<Made, Cause> {
        let engine = self.package.engine;
        let ownership = engine.trees.ownership();
        // The root of the merged file system shows the attributes of this directory.
        let mut links = Upper::new(root.to_owned(), below)?.finish()?;
        let tmp = engine.store.tmp_dir()?;
        let work = tmp.path().join("work");
        fs::create_dir(&work)?;
        let scratch = self.scratch(request, tmp.path())?;
        let (mut entry, log) = self.logs.start(&self.place(at), &at.step.text)?;
        self.package.tell(&Event::Log { package: self.package.name.clone(), path: entry.path.clone() });
        let places = Places { upper: root.to_owned(), work, scratch: scratch.clone(), log };
        let mut to_run = request.to_sandbox(&engine.trees, places, &engine.circumstances(self.package.name));
        // gcc 3.4.6's libstdc++.a has its members in the order in which `find` lists them, and the recorded
        // chain was built on ext4. Another order needs every digest of the chain anew.
        to_run.conditions.disk_order =
            self.package.name.group() == BOOTSTRAP && request.platform.unless_default().is_none();
        if ownership == Ownership::Logical || request.platform != Platform::NATIVE && request.uid == 0 {
            to_run.below = ownership::below(&engine.store, &request.chain, below, request.uid)?;
        }
        to_run.below.devices = ownership::has_devices(&engine.store, request)?;
        engine.emulate(self.package.name, request.platform, &mut to_run)?;
        let outcome = match engine.options.secrets.provide(&request.secrets, &mut to_run) {
            Ok(()) => self.run_in_sandbox(at, &to_run),
            Err(error) => Err(error.into()),
        };
        self.logs.end(&mut entry, outcome.as_ref().is_ok_and(|outcome| outcome.succeeded()))?;
        let outcome = outcome?;
        if !outcome.succeeded() {
            // Now, since what the command wrote is removed right after.
            let full_disk = is_full(root);
            return Err(Cause::Command { status: outcome.status, refusal: outcome.reason, full_disk });
        }
        if let Some(sizes) = &mut self.sizes {
            sizes.memory = sizes.memory.max(outcome.memory.unwrap_or(0));
        }
        if to_run.below.devices {
            ownership::check_devices(root)?;
        }
        bring_links_up(root, below, &outcome.owners)?;
        links.extend(outcome.owners);
        let user = (request.uid, request.gid);
        let plain = ownership::capture(root, ownership, user, &mut links)?;
        let writable = request.mounts.iter().filter(|mount| matches!(mount, Mount::Scratch { .. }));
        for (mount, place) in writable.zip(&scratch) {
            if let Some(cache) = caches.iter().find(|cache| cache.target == mount.target()) {
                self.keep_cache(cache, place, user)?;
            }
        }
        Ok(Made { links, plain, origins: Default::default(), command_cpu_time: outcome.cpu_time })
    }

    /// Background processes end with the step. Gradle and gpg leave daemons, so that does not fail an application.
    fn run_in_sandbox(
        &self,
        at: CurrentStep<'_>,
        request: &cairn_sandbox::Request,
    ) -> Result<Outcome, Cause> {
        let mut outcome = cairn_sandbox::run_watched(request, &|to| self.warn_of_network(at, to))?;
        // In a package they stay an error, because what they have written by now depends on timing.
        if self.package.source.application.is_some()
            && let Some(Violation::LeftProcesses(names)) = &outcome.reason
        {
            self.package.warn(format!(
                "{} left processes running, which cairn ended: {}",
                self.place(at),
                names.join(", ")
            ));
            outcome.reason = None;
        }
        Ok(outcome)
    }

    /// A package with a recorded digest is known to do without the network, and tests try it on purpose.
    fn warn_of_network(&self, at: CurrentStep<'_>, to: &str) {
        let name = self.package.name;
        let remedy = match self.package.source.application {
            Some(_) => "mount a lock file, or add --allow-network",
            None if name.is_test() || self.package.engine.recorded(name).is_some() => return,
            None => "fetch with ADD --checksum",
        };
        self.package.warn(format!(
            "{} tried to reach {to}, but has no network, and may keep trying. If it needs to download, {remedy}",
            self.place(at)
        ));
    }

    /// Makes what the writable mounts bind.
    fn scratch(&self, request: &RunRequest, tmp: &Path) -> Result<Vec<PathBuf>, Cause> {
        let mut places = Vec::new();
        for mount in &request.mounts {
            let Mount::Scratch { from, mode, owner, .. } = mount else { continue };
            let place = tmp.join(format!("mount{}", places.len()));
            fs::create_dir(&place)?;
            let copy =
                from.as_ref().map(|(chain, path)| self.writable_copy(chain, path, &place)).transpose()?;
            if copy.is_none() || request.is_application {
                self.package.engine.trees.ownership().set(&place, b"", *owner, &mut LinkOwners::new())?;
                set_mode(&place, *mode)?;
            }
            places.push(copy.unwrap_or(place));
        }
        Ok(places)
    }

    fn writable_copy(&self, chain: &Chain, path: &str, place: &Path) -> Result<PathBuf, Cause> {
        let view = self.package.engine.trees.view(chain)?;
        self.copy_alone(&view, path, "the mounted files".to_owned(), place)?;
        let name = name_in_copy(&view, path)?;
        Ok(if name.is_empty() { place.to_owned() } else { place.join(name) })
    }
}

/// What a copy of `path` is called in the directory that it was copied to. Empty for a directory, which gives its
/// contents.
fn name_in_copy<'a>(view: &View, path: &'a str) -> Result<&'a str, Cause> {
    let is_file = view.lookup(path.as_bytes(), true)?.is_some_and(|node| !node.meta.is_dir());
    Ok(path.rsplit('/').find(|part| is_file && !part.is_empty()).unwrap_or_default())
}

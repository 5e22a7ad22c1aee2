//! COPY, ADD and WORKDIR: from the plan to a tree.

use std::fs;
use std::time::Duration;

use cairn_core::digest::Digest;
use cairn_core::plan::{self, CopyFrom, ImageRef};

use super::context::is_root;
use super::package::Package;
use super::stage::{Build, CurrentStep, Files, Made, Output, is_linked};
use crate::chain::Chain;
use crate::copy::upper::Upper;
use crate::copy::{Copy, archive};
use crate::error::Cause;
use crate::owner::Owner;
use crate::steps::Key;
use crate::times::{Origins, Undated};
use crate::users;
use crate::view::{Node, View};

impl Build<'_> {
    /// Executes a COPY, or stacks a whole image or stage.
    pub(super) fn copy_step(
        &mut self,
        at: CurrentStep<'_>,
        op: &plan::Copy,
        files: &mut Files,
    ) -> Result<(), Cause> {
        let from = self.chain_of(&op.from)?;
        if let Some(from) = &from
            && at.output == Output::Tree
            && is_whole(op)
            && from.is_plain()
            && self.stackable(from, &files.chain)?
        {
            files.chain.stack(from);
            self.done(at, None, true);
            return Ok(());
        }
        let (mut key, below, owner) = self.begin("copy 1", at, &op.chown, &files.chain)?;
        key.text(if from.is_some() { "chain" } else { "context" });
        self.add_sources(&mut key, from.as_ref(), &op.sources)?;
        key.texts(&op.sources);
        key.list(&op.inline, |key, file| key.text(&file.name).bytes(&file.data));
        key.texts(&op.exclude);
        key.text(&op.dest).number(op.parents).number(op.unpack);
        add_attributes(&mut key, owner, op.chmod.as_ref());
        let copy = Copy {
            origin: self.origin(&op.from),
            sources: &op.sources,
            inline: &op.inline,
            dest: &op.dest,
            owner,
            mode: op.chmod.as_ref(),
            parents: op.parents,
            exclude: &op.exclude,
            unpack: op.unpack,
            undated: &self.undated(at, from.as_ref()),
        };
        let mut from = self.view_of(from.as_ref())?;
        // For Docker, a directory and a lock file's mount are files that have just been written. The second build of
        // `reproduce` reads no lock file, and knows its mount only as a context that is pinned under its own name.
        from.is_undated = matches!(&op.from, CopyFrom::Image(ImageRef::Digest { name, digest })
            if name == "directory" || self.package.source.recipe.contexts.get(name) == Some(&format!("{name}@{digest}")));
        self.write(at, finish(key, at, op.unpack), files, &below, |_, upper| Ok(copy.run(&from, upper)?))
    }

    /// The start of a copy's key, the files that it is laid over, and its owner.
    fn begin(
        &self,
        kind: &str,
        at: CurrentStep<'_>,
        chown: &Option<plan::Account>,
        chain: &Chain,
    ) -> Result<(Key, View, Option<Owner>), Cause> {
        let trees = &self.package.engine.trees;
        let (mut key, below) = (Key::new(kind), trees.view(chain)?);
        let owner = chown.as_ref().map(|who| users::resolve(who, &below)).transpose()?;
        let link = is_linked(&at.step.op);
        key.number(at.output as u64).number(link);
        // `--link` makes the result independent of the files below, so they stay out of its key.
        if link {
            return Ok((key, trees.nothing(), owner));
        }
        key.digests(&chain.ids());
        Ok((key, below, owner))
    }

    /// [`Build::produce`] for a step that only adds files to `below`, and runs no command.
    fn write(
        &mut self,
        at: CurrentStep<'_>,
        key: Digest,
        files: &mut Files,
        below: &View,
        write: impl FnOnce(&Self, &mut Upper) -> Result<(), Cause>,
    ) -> Result<(), Cause> {
        self.produce(at, self.dated(key), files, |build, root| {
            let mut upper = Upper::new(root.to_owned(), below)?;
            write(build, &mut upper)?;
            let origins = std::mem::take(&mut upper.origins);
            Ok(Made { links: upper.finish()?, origins, plain: true, command_cpu_time: Some(Duration::ZERO) })
        })
    }

    /// Which trees of `from` (or the context) have files whose time is not the same for everybody:
    /// it decides what a layer above others holds. All files of an image are as old as 1970.
    fn undated(&self, at: CurrentStep<'_>, from: Option<&Chain>) -> Vec<Option<Undated>> {
        let engine = self.package.engine;
        let undated = |tree: Digest| {
            let stored = self
                .package
                .source
                .application
                .as_ref()
                .and_then(|_| Origins::load(&engine.store, &tree).ok()?);
            Undated { tree, origins: stored.unwrap_or_default() }
        };
        match from {
            _ if !self.keeps_origins(at) => Vec::new(),
            None => vec![(!engine.options.exact_modes).then(|| undated(Digest::of(b"context")))],
            Some(chain) => {
                let ids = chain.trees().iter().rev().map(|tree| tree.id);
                ids.map(|id| Some(id).filter(|id| !engine.store.has_blob(id)).map(undated)).collect()
            }
        }
    }

    /// Whether copying all of `from` onto `below` gives what stacking gives: nowhere
    /// does a directory meet something else. The answer is remembered.
    fn stackable(&self, from: &Chain, below: &Chain) -> Result<bool, Cause> {
        if below.trees().is_empty() {
            return Ok(true);
        }
        let key = Key::new("stackable 1").digests(&below.ids()).digests(&from.ids()).finish();
        let store = &self.package.engine.store;
        match store.get_step(&key)?.as_deref() {
            Some(b"yes") => return Ok(true),
            Some(b"no") => return Ok(false),
            _ => {}
        }
        let trees = &self.package.engine.trees;
        let (from, below) = (trees.view(from)?, trees.view(below)?);
        let answer = match (from.root()?, below.root()?) {
            (Some(root), Some(place)) => fits(&from, &root, &below, &place)?,
            _ => true,
        };
        store.put_step(&key, if answer { b"yes" } else { b"no" })?;
        Ok(answer)
    }

    /// Executes an ADD from the network.
    pub(super) fn fetch_step(
        &mut self,
        at: CurrentStep<'_>,
        op: &plan::Fetch,
        files: &mut Files,
    ) -> Result<(), Cause> {
        let (mut key, below, owner) = self.begin("fetch 1", at, &op.chown, &files.chain)?;
        key.digest(&op.checksum).text(&op.file_name).text(&op.dest);
        key.number(op.unpack);
        add_attributes(&mut key, owner, op.chmod.as_ref());
        let copy =
            Copy { owner, mode: op.chmod.as_ref(), ..Copy::plain(op.source.to_string(), &[], &op.dest) };
        self.write(at, finish(key, at, op.unpack), files, &below, |build, upper| {
            let Package { engine, name, .. } = build.package;
            let mut told = engine.tell_fetch(name, &op.source);
            let mut file = fs::File::open(engine.sources.fetch(&op.source, &op.checksum, &mut told)?)?;
            if op.unpack && archive::unpack_file(&copy, &mut file, &op.file_name, upper)? {
                return Ok(());
            }
            let origin = Key::new("download").digest(&op.checksum).text(&op.source.to_string()).finish();
            Ok(copy.bytes(upper, op.file_name.as_bytes(), file, 0o600, origin)?)
        })
    }

    /// Executes a WORKDIR.
    pub(super) fn mkdir_step(
        &mut self,
        at: CurrentStep<'_>,
        op: &plan::Mkdir,
        files: &mut Files,
    ) -> Result<(), Cause> {
        let below = self.package.engine.trees.view(&files.chain)?;
        let there = below.locate(op.path.as_bytes())?.1;
        if at.output == Output::Tree && there.is_some_and(|node| node.meta.is_dir()) {
            self.done(at, None, true);
            return Ok(());
        }
        let owner = op.owner.as_ref().map(|who| users::resolve(who, &below)).transpose()?;
        let mut key = Key::new("mkdir 1");
        key.number(at.output as u64).digests(&files.chain.ids()).text(&op.path);
        add_attributes(&mut key, owner, None);
        self.write(at, key.finish(), files, &below, |_, upper| {
            upper.make_directories(op.path.as_bytes(), owner.unwrap_or((0, 0)))?;
            Ok(())
        })
    }
}

/// Copies that unpack, or that make a layer above others, have keys of a second kind.
fn finish(key: Key, at: CurrentStep<'_>, unpack: bool) -> Digest {
    if at.output == Output::Layer || unpack { Key::of("copy 2", &key.finish()) } else { key.finish() }
}

fn add_attributes(key: &mut Key, owner: Option<Owner>, mode: Option<&plan::Mode>) {
    match owner {
        None => key.text("kept"),
        Some((user, group)) => key.number(user).number(group),
    };
    key.text(&format!("{mode:?}"));
}

/// `COPY --from=X . /`: everything to the root, nothing changed on the way.
fn is_whole(op: &plan::Copy) -> bool {
    op.sources.iter().all(|source| is_root(source))
        && op.sources.len() == 1
        && is_root(&op.dest)
        && op.inline.is_empty()
        && op.chown.is_none()
        && op.chmod.is_none()
        && op.exclude.is_empty()
        && !op.parents
}

/// Whether `dir` of `from` can be laid over `place` of `below`.
fn fits(from: &View, dir: &Node, below: &View, place: &Node) -> std::io::Result<bool> {
    for node in from.children(dir)? {
        let Some(there) = below.child(place, node.name())? else { continue };
        if node.meta.is_dir() != there.meta.is_dir() {
            return Ok(false);
        }
        if node.meta.is_dir() && !fits(from, &node, below, &there)? {
            return Ok(false);
        }
    }
    Ok(true)
}

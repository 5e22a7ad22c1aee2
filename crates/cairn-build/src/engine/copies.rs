//! COPY, ADD and WORKDIR: from the plan to a tree.

use std::fs;

use cairn_core::digest::Digest;
use cairn_core::plan::{self, CopyFrom, ImageRef};

use super::context::is_root;
use super::stage::{Build, CurrentStep, Files, Made, Output, is_linked};
use crate::chain::Chain;
use crate::copy::upper::{Content, Upper};
use crate::copy::{Copy, archive};
use crate::error::Cause;
use crate::owner::Owner;
use crate::progress::Event;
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
        let below = self.package.engine.trees.view(&files.chain)?;
        let owner = op.chown.as_ref().map(|who| users::resolve(who, &below)).transpose()?;
        let link = is_linked(&at.step.op);
        let mut key = Key::new("copy 1");
        key.number(at.output as u64).number(link.into());
        // `--link` makes the result independent of the files below, so they stay out of its key.
        if !link {
            key.digests(&files.chain.ids());
        }
        key.text(if from.is_some() { "chain" } else { "context" });
        self.add_sources(&mut key, from.as_ref(), &op.sources)?;
        key.texts(&op.sources);
        key.list(&op.inline, |key, file| {
            key.text(&file.name).bytes(&file.data);
        });
        key.texts(&op.exclude);
        key.text(&op.dest).number(op.parents.into()).number(op.unpack.into());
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
        let nothing = self.package.engine.trees.nothing();
        let key = self.dated(finish(key, at, op.unpack));
        self.produce(at, key, files, |build, root| {
            let mut upper = Upper::new(root.to_owned(), if link { &nothing } else { &below })?;
            copy.run(&from, &mut upper)?;
            build.origins = upper.take_origins();
            Ok(Made::by_copying(upper.finish()?))
        })
    }

    /// Which trees of `from` (or the context) have files whose time is not the same for everybody:
    /// it decides what a layer above others holds. All files of an image are as old as 1970.
    fn undated(&self, at: CurrentStep<'_>, from: Option<&Chain>) -> Vec<Option<Undated>> {
        let engine = self.package.engine;
        let undated = |tree: Digest| {
            let stored = match self.package.source.application {
                Some(_) => engine.store.get_step(&Origins::key(&tree)).ok().flatten(),
                None => None,
            };
            Undated { tree, origins: stored.and_then(|bytes| Origins::decode(&bytes)).unwrap_or_default() }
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
        let mut key = Key::new("stackable 1");
        key.digests(&below.ids()).digests(&from.ids());
        let key = key.finish();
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
        let below = self.package.engine.trees.view(&files.chain)?;
        let owner = op.chown.as_ref().map(|who| users::resolve(who, &below)).transpose()?;
        let link = is_linked(&at.step.op);
        let mut key = Key::new("fetch 1");
        key.number(at.output as u64).number(link.into());
        if !link {
            key.digests(&files.chain.ids());
        }
        key.bytes(op.checksum.as_bytes()).text(&op.file_name).text(&op.dest);
        key.number(op.unpack.into());
        add_attributes(&mut key, owner, op.chmod.as_ref());
        let copy =
            Copy { owner, mode: op.chmod.as_ref(), ..Copy::plain(op.source.to_string(), &[], &op.dest) };
        let nothing = self.package.engine.trees.nothing();
        let key = self.dated(finish(key, at, op.unpack));
        self.produce(at, key, files, |build, root| {
            let mut file = fs::File::open(build.fetch(op)?)?;
            let mut upper = Upper::new(root.to_owned(), if link { &nothing } else { &below })?;
            let unpacked = op.unpack && archive::unpack_file(&copy, &mut file, &op.file_name, &mut upper)?;
            if !unpacked {
                let name = op.file_name.as_bytes();
                let mut origin = Key::new("download");
                origin.bytes(op.checksum.as_bytes()).text(&op.source.to_string());
                copy.bytes(&mut upper, name, &mut Content::File(&file), 0o600, origin.finish())?;
            }
            build.origins = upper.take_origins();
            Ok(Made::by_copying(upper.finish()?))
        })
    }

    fn fetch(&self, op: &plan::Fetch) -> Result<std::path::PathBuf, Cause> {
        let location = op.source.to_string();
        let mut told = |bytes, total| {
            let package = self.package.name.clone();
            let location = location.clone();
            self.package.tell(&Event::Fetch { package, location, bytes, total });
        };
        Ok(self.package.engine.sources.fetch(&op.source, &op.checksum, &mut told)?)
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
        self.produce(at, self.dated(key.finish()), files, |_, root| {
            let mut upper = Upper::new(root.to_owned(), &below)?;
            upper.make_directories(op.path.as_bytes(), owner.unwrap_or((0, 0)))?;
            Ok(Made::by_copying(upper.finish()?))
        })
    }
}

/// Copies that unpack, or that make a layer above others, have keys of a second kind.
fn finish(key: Key, at: CurrentStep<'_>, unpack: bool) -> Digest {
    if at.output != Output::Layer && !unpack {
        return key.finish();
    }
    let mut second = Key::new("copy 2");
    second.bytes(key.finish().as_bytes());
    second.finish()
}

fn add_attributes(key: &mut Key, owner: Option<Owner>, mode: Option<&plan::Mode>) {
    match owner {
        None => key.text("kept"),
        Some((user, group)) => key.number(user.into()).number(group.into()),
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

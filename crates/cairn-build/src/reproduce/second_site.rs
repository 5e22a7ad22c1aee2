//! Another place on this machine: where the second build has its copy of everything.
//!
//! Nobody gets into it but the user who builds there: what is built may have setuid programs.

use super::Same;
use crate::Engine;
use crate::files::checkout::changed;
use crate::layer;
use cairn_core::digests::{Digests, Entry};
use cairn_core::disk::entries;
use cairn_core::disk::file_name;
use cairn_core::disk::set_mode;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::store::remove_all;
use cairn_core::tree::{Name, Package, StatCache, Tree, read_text};
use rustix::fs::{FlockOperation, flock};
use std::fs::{self, DirBuilder, File};
use std::io;
use std::os::unix::fs::{DirBuilderExt, MetadataExt, chown, symlink};
use std::path::{Path, PathBuf};

/// A file that is locked for as long as somebody builds in the directory that it is in.
const IN_USE: &str = "in use";

/// A directory that goes away with the comparison.
pub struct SecondSite {
    root: PathBuf,
    /// Held, so that nobody sweeps the directory away.
    _in_use: File,
    /// Who builds there, if not we.
    pub user: Option<u32>,
    kept: bool,
}

impl SecondSite {
    /// Copies the definitions of `names` (and the tool, if another user must run it).
    pub fn new(engine: &Engine, given: Option<&Path>, same: &[Same], names: &[Name]) -> Result<SecondSite> {
        // Where only root may create a network interface, another user cannot build with a network.
        let is_possible =
            !engine.options.network || fs::metadata("/dev/net/tun").is_ok_and(|tun| tun.mode() & 6 == 6);
        let user = other_user(same).filter(|_| is_possible);
        let root = match given {
            Some(place) => std::path::absolute(place).map_err(doing(format!("find {}", place.display())))?,
            None => place(engine.store.home(), user.is_some()),
        };
        sweep(&root);
        let directory =
            new_directory(&root).map_err(doing(format!("make a directory in {}", root.display())))?;
        let root = directory.join("another place");
        let failed = || doing::<io::Error>(format!("write {}", root.display()));
        let _in_use = lock(&directory).map_err(failed())?;
        if let Some(user) = user {
            chown(&directory, None, Some(user)).map_err(failed())?;
            set_mode(&directory, 0o710).map_err(failed())?;
        }
        fs::create_dir(&root).map_err(failed())?;
        let site = SecondSite { root: root.clone(), _in_use, user, kept: false };
        let packages = site.tree().join("packages");
        for name in names {
            if engine.tree.packages[name].application.is_some() {
                site.copy_application(&engine.tree.packages[name]).map_err(failed())?;
                continue;
            }
            let (from, to) = (&engine.tree.packages[name].dir, packages.join(name.as_str()));
            copy(from, &to).map_err(failed())?;
        }
        open_directories(&root).map_err(failed())?;
        for table in ["times.tsv", "sizes.tsv"] {
            // They tell the second build how many packages fit on this machine at once.
            let packaged =
                names.first().map(|name| &engine.tree.packages[name]).filter(|one| one.application.is_none());
            if let Some(text) = packaged.and_then(|one| read_text(one.dir.ancestors().nth(3)?, table).ok()?) {
                let path = site.tree().join(table);
                fs::write(&path, text).and_then(|()| set_mode(&path, 0o644)).map_err(failed())?;
            }
        }
        site.confirm_copies(engine, names)?;
        site.record_cross_inputs(engine, names)?;
        if user.is_some() {
            let tool = std::env::current_exe().map_err(doing("find this program"))?;
            fs::copy(tool, site.root.join("cairn")).map_err(failed())?;
            set_mode(&site.root.join("cairn"), 0o755).map_err(failed())?;
        }
        Ok(site)
    }

    /// A package that was edited since the command began would count as not reproducible, and stay so.
    fn confirm_copies(&self, engine: &Engine, names: &[Name]) -> Result<()> {
        let originals = names.iter().map(|name| &engine.tree.packages[name]);
        let originals: Vec<_> = originals.filter(|package| package.application.is_none()).collect();
        let Some(first) = originals.first() else { return Ok(()) };
        let copies =
            Tree::load_with(&self.tree().join("packages"), (*first.args).clone(), &StatCache::none())
                .map_err(doing("read the copied packages"))?;
        for Package { name, files, recipe, .. } in originals {
            if copies
                .packages
                .get(name)
                .is_none_or(|copy| copy.files != *files || copy.recipe.text != recipe.text)
            {
                return Err(Failure::failed(changed(name.as_str().as_bytes()).to_string()));
            }
        }
        Ok(())
    }

    /// Copies the context. The Dockerfile goes beside it with an empty ignore file, since nothing is left to hide.
    fn copy_application(&self, package: &Package) -> io::Result<()> {
        crate::drivers::copy_package(package, &self.tree())?;
        for (path, text) in [
            (self.dockerfile(), package.recipe.text.as_str()),
            (self.dockerfile().with_extension("dockerignore"), ""),
        ] {
            fs::write(&path, text)?;
            set_mode(&path, 0o644)?;
        }
        Ok(())
    }

    /// A build for another platform finds its amd64 inputs in `digests/`.
    fn record_cross_inputs(&self, engine: &Engine, names: &[Name]) -> Result<()> {
        let (dir, writing) = (self.tree().join("digests"), "write the digests for the second build");
        for (name, image) in names.iter().flat_map(|name| engine.tree.packages[name].cross_inputs()) {
            let mut digests = Digests::load(&dir).map_err(doing(writing))?;
            digests.set(name.clone(), Entry { image, version: "-".to_owned() });
            digests.save(name.group()).map_err(doing(writing))?;
            set_mode(&dir, 0o755)
                .and(set_mode(&dir.join(format!("{}.txt", name.group())), 0o644))
                .map_err(doing(writing))?;
        }
        Ok(())
    }

    /// An application's Dockerfile there.
    pub fn dockerfile(&self) -> PathBuf {
        self.root.join("Dockerfile")
    }

    /// The project there.
    pub fn tree(&self) -> PathBuf {
        self.root.join("tree")
    }

    /// The store of a witness.
    pub fn store(&self, number: usize) -> PathBuf {
        self.root.join(number.to_string())
    }

    /// The program to run there.
    pub fn tool(&self) -> io::Result<PathBuf> {
        match self.user {
            Some(_) => Ok(self.root.join("cairn")),
            None => std::env::current_exe(),
        }
    }

    /// The directory that it was made in.
    pub fn place(&self) -> &Path {
        self.root.ancestors().nth(2).unwrap_or(&self.root)
    }

    /// Leaves the logs for a person to look at: no later run sweeps them away.
    pub fn keep_logs(&mut self) {
        self.kept = true;
        for part in entries(&self.root) {
            let unwanted = if part.join("logs").is_dir() { entries(&part) } else { vec![part] };
            for path in unwanted.iter().filter(|path| !path.ends_with("logs")) {
                let _ = remove_all(path);
            }
        }
        let _ = fs::remove_file(self.root.with_file_name(IN_USE));
    }
}

impl Drop for SecondSite {
    fn drop(&mut self) {
        if !self.kept {
            // What remains is swept away by the next command.
            let _ = remove_all(self.root.parent().unwrap_or(&self.root));
        }
    }
}

/// Removes the second builds of killed processes from the usual places for `store`.
pub fn sweep_usual(store: &Path) {
    sweep(&place(store, false));
    if rustix::process::geteuid().is_root() {
        sweep(&place(store, true));
    }
}

/// A directory in `place` that was not there before, for nobody but us: others may write to
/// `place`, too.
fn new_directory(place: &Path) -> io::Result<PathBuf> {
    fs::create_dir_all(place)?;
    let mut names = (0..).map(|n| place.join(format!("reproduce-{}-{n}", std::process::id())));
    names
        .find_map(|directory| match DirBuilder::new().mode(0o700).create(&directory) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => None,
            made => Some(made.map(|()| directory)),
        })
        .unwrap_or_else(|| Err(io::ErrorKind::AlreadyExists.into()))
}

/// Marks a directory as used by this process. The file gets its name when it is locked.
fn lock(directory: &Path) -> io::Result<File> {
    let unnamed = directory.join("in use, soon");
    let file = File::create_new(&unnamed)?;
    flock(&file, FlockOperation::NonBlockingLockExclusive)?;
    fs::rename(&unnamed, directory.join(IN_USE))?;
    Ok(file)
}

/// Removes what our killed processes left in `place`; what cannot be removed stays.
fn sweep(place: &Path) {
    let us = rustix::process::geteuid().as_raw();
    for path in entries(place) {
        if file_name(&path).starts_with("reproduce-")
            && path.symlink_metadata().is_ok_and(|meta| meta.is_dir() && meta.uid() == us)
            && let Ok(file) = File::open(path.join(IN_USE))
            && flock(&file, FlockOperation::NonBlockingLockExclusive).is_ok()
        {
            let _ = remove_all(&path);
        }
    }
}

/// Root can become anybody: a number that no account has.
fn other_user(same: &[Same]) -> Option<u32> {
    if !rustix::process::geteuid().is_root() || same.contains(&Same::User) {
        return None;
    }
    let accounts = fs::read_to_string("/etc/passwd").unwrap_or_default();
    let taken = |number: &u32| {
        let number = number.to_string();
        accounts.lines().any(|line| line.split(':').nth(2) == Some(&number))
    };
    (61_705..61_805).find(|number| !taken(number))
}

/// In the store, where another user cannot get.
fn place(store: &Path, another_user: bool) -> PathBuf {
    if another_user { PathBuf::from("/var/tmp") } else { store.join("tmp") }
}

/// Copies a directory and all below it, for everybody who gets there to read; links stay
/// links. Of a file's mode a definition knows only whether it can be executed.
fn copy(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let (kind, target) = (entry.file_type()?, to.join(entry.file_name()));
        if kind.is_dir() {
            copy(&entry.path(), &target)?;
        } else if kind.is_symlink() {
            symlink(fs::read_link(entry.path())?, &target)?;
        } else {
            fs::copy(entry.path(), &target)?;
            set_mode(&target, if entry.metadata()?.mode() & 0o100 == 0 { 0o644 } else { 0o755 })?;
        }
    }
    Ok(())
}

fn open_directories(dir: &Path) -> io::Result<()> {
    layer::walk(dir, b"", &mut |disk, _, meta| if meta.is_dir() { set_mode(disk, 0o755) } else { Ok(()) })?;
    set_mode(dir, 0o755)
}

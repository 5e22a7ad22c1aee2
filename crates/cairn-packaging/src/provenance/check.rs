//! Running the tree's `provenance/check` on an archive. It is built like a package, so each step runs in the sandbox
//! as an ordinary user and is cached.

use super::{diff_path, generators};
use crate::{Packager, variant};
use cairn_build::{Engine, Streams};
use cairn_core::atomic::write_whole;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::store::TempDir;
use cairn_core::tree::{Name, Package, RECIPE, Tree, read_or_empty};
use cairn_fetch::{program, sources};
use std::cell::OnceCell;
use std::fs::{self, File};
use std::process::Command;

const SCRIPTS: &str = "provenance/check";
const MAX_REBUILD_SECONDS: u32 = 300;

pub struct Checker<'a> {
    packager: &'a Packager<'a>,
    engine: &'a Engine,
    downloads: OnceCell<Result<String>>,
}

/// The file is in the store already, so its address is never used.
fn add(checksum: &Digest, name: &str) -> String {
    format!("ADD --checksum={checksum} --chown=1000:1000 https://store.invalid/{name} /{name}\n")
}

impl<'a> Checker<'a> {
    pub fn new(packager: &'a Packager<'a>, engine: &'a Engine) -> Self {
        Checker { packager, engine, downloads: OnceCell::new() }
    }

    /// The packages that would have to be built first.
    pub fn unbuilt(&self) -> Result<Vec<Name>> {
        let (_directory, package) = self.package("", "")?;
        Ok(self.engine.unfinished(&Vec::from_iter(package.dependencies().into_iter().cloned()))?)
    }

    /// Compares the files of a source in the store, and returns its record.
    pub fn compare(&self, source: &Digest, file_name: &str) -> Result<String> {
        self.packager.report.note(&format!("Checking the generated files of {file_name}"));
        let output = self.run(source, "report", file_name)?;
        let output = String::from_utf8_lossy(&output);
        let (record, diffs) = output.split_once("\n\n").unwrap_or((&output, ""));
        write_whole(&diff_path(self.packager.store, source), diffs.as_bytes())?;
        Ok(format!("{record}\n"))
    }

    /// Builds each package that uses a source with its build files replaced. If every image stays the same, returns
    /// the line for the record.
    pub fn rebuild(&self, source: &Digest) -> Result<String> {
        let packages = self.packager.tree.packages.values();
        let users = Vec::from_iter(packages.filter(|package| package.needs.sources.contains_key(source)));
        for (name, seconds) in self.packager.times()? {
            if seconds >= MAX_REBUILD_SECONDS && users.iter().any(|user| user.name == name) {
                return Err(Failure::failed(format!("not rebuilt: {name} takes five minutes or more")));
            }
        }
        let output = self.run(source, "replace", "")?;
        let mut parts = output.splitn(2, |byte| *byte == b'\n');
        let paths = String::from_utf8_lossy(parts.next().unwrap_or_default());
        let scratch = self.packager.scratch()?;
        let file = scratch.path().join("archive");
        write_whole(&file, parts.next().unwrap_or_default())?;
        let replacement = sources::import(self.packager.store, &file)?;
        let images = users.iter().map(|user| self.same_image(user, source, &replacement));
        Ok(format!("rebuilt\t{paths}\t{}\n", images.collect::<Result<Vec<_>>>()?.join(" ")))
    }

    fn same_image(&self, package: &Package, source: &Digest, replacement: &Digest) -> Result<String> {
        let name = &package.name;
        let changed =
            variant::with_text(package, package.recipe.text.replace(&source.hex(), &replacement.hex()))
                .filter(|changed| !changed.needs.sources.contains_key(source))
                .ok_or_else(|| Failure::failed(format!("the source of {name} cannot be replaced")))?;
        let build = |package: Package| {
            variant::image(self.engine, package)?
                .ok_or_else(|| Failure::failed(format!("the rebuild failed; see `cairn log {name}`")))
        };
        let regenerated = build(changed)?;
        let is_recorded = self.engine.recorded(name) == Some(regenerated);
        let shipped = if is_recorded { regenerated } else { build(package.clone())? };
        if shipped != regenerated {
            let failure = Failure::failed(format!("regenerated files give ANOTHER IMAGE of {name}"));
            return Err(failure.cause(format!("{regenerated} instead of {shipped}")));
        }
        Ok(format!("{name}@{shipped}"))
    }

    /// The check as a package, with these instructions in its first two stages.
    fn package(&self, downloads: &str, archive: &str) -> Result<(TempDir, Package)> {
        let (root, scratch) = (self.packager.root, self.packager.scratch()?);
        let directory = scratch.path().join(SCRIPTS);
        fs::create_dir_all(&directory).map_err(doing("use the store"))?;
        program::run(Command::new("cp").arg("-RT").arg(root.join(SCRIPTS)).arg(&directory))?;
        let stages = read_or_empty(root, &format!("{SCRIPTS}/{RECIPE}"))?;
        let text =
            format!("FROM scratch AS downloads\n{downloads}FROM scratch AS archive\n{archive}{stages}");
        write_whole(&directory.join(RECIPE), text.as_bytes())?;
        let mut tree = Tree::load(scratch.path()).map_err(doing(format!("read {SCRIPTS}")))?;
        let broken = tree.problems().fold(Failure::failed(format!("cannot read {SCRIPTS}")), Failure::cause);
        Ok((scratch, tree.packages.pop_first().ok_or(broken)?.1))
    }

    /// What a script prints in the last stage.
    fn run(&self, source: &Digest, script: &str, argument: &str) -> Result<Vec<u8>> {
        let downloads = self.downloads.get_or_init(|| {
            let unbuilt = self.unbuilt()?;
            if !unbuilt.is_empty() {
                self.engine.build(&unbuilt)?;
            }
            Ok(generators::download(self.packager)?
                .iter()
                .map(|(checksum, name)| add(checksum, name))
                .collect())
        });
        let (scratch, package) = self.package(&downloads.clone()?, &add(source, "archive"))?;
        let (name, path) = (package.name.clone(), scratch.path().join("output"));
        let engine = variant::engine(self.engine, package);
        let shell = engine.shell(&name, None)?;
        if let Some(error) = &shell.failed {
            return Err(error.into());
        }
        let command = ["python3".to_owned(), format!("/check/{script}.py"), argument.to_owned()];
        let end =
            shell.open(&command, Streams::Output(File::create(&path).map_err(doing("use the store"))?))?;
        let output = fs::read(&path).map_err(doing("read the store"))?;
        if !end.succeeded() {
            let failure = Failure::failed(format!("{SCRIPTS}/{script}.py failed"));
            return Err(failure.cause(String::from_utf8_lossy(&output).lines().last().unwrap_or_default()));
        }
        Ok(output)
    }
}

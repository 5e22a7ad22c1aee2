//! `cairn new GROUP/NAME SOURCE`: a first definition and a first test.
//!
//! What can be read off the archive is written; what only a person knows is said in a
//! comment. The test fails until somebody has made it fit, so nothing passes by chance. Of a
//! lock file it makes a package with all that the file names ([`locked`]).

pub mod locked;
mod text;

use crate::args::{Global, New};
use crate::error::{Failure, Result, doing};
use crate::output::Output;
use crate::project::{self, Project};
use crate::session;
use crate::sources::StoreSources;
use cairn_build::Sources as _;
use cairn_core::digest::Digest;
use cairn_core::store::Store;
use cairn_core::tree::{Name, RECIPE, TEST};
use cairn_registry::fetch::debian::VARIABLE;
use cairn_registry::fetch::unhashed;
use cairn_registry::index::{self, Index};
use cairn_source::archive::Limits;
use cairn_source::guess;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use text::Draft;
pub use text::untouched;

/// An archive, and how a definition speaks of it.
struct Archive {
    file: PathBuf,
    checksum: Digest,
    url: String,
    /// The name that says the version.
    name: String,
}

pub fn run(global: &Global, args: &New, output: Output) -> Result<()> {
    let project = Project::find(global)?;
    let store = Arc::new(project::store(global)?);
    let tree = session::tree(&project, &store)?;
    let name = project::name(&args.name)?;
    let dir = project.packages().join(name.as_str());
    if dir.exists() {
        return Err(Failure::usage(format!("{} already exists", dir.display())));
    }
    let source = Path::new(&args.source);
    if locked::is_lock(source) {
        let list = locked::list(&name, source, &store, &mut |location| output.note(location))?;
        write(&dir, RECIPE, &list.recipe)?;
        write(&dir, TEST, &list.test)?;
        println!("packages/{name}/{RECIPE}\npackages/{name}/{TEST}");
        // Only their owner can read downloaded files.
        let copy = format!("COPY --from={name} --chown=1000:1000 {0} {0}", list.folder);
        let next = format!("{copy} in the package that is made of them");
        output.note(&format!("{}: {} files\nNext: {next}", args.source, list.count));
        return Ok(());
    }
    let archive = archive(args, &project, &store)?;
    let file = File::open(&archive.file).map_err(doing(format!("open {}", archive.file.display())))?;
    let looked = guess::project(file, Limits::default());
    let looked = looked.map_err(|e| Failure::failed(format!("cannot read {}", archive.url)).because(&e))?;
    let (_, version) = guess::name_and_version(&archive.name).ok_or_else(|| {
        Failure::usage(format!("{} has no version in its name", archive.name))
            .hint("give a file that is called NAME-VERSION.tar.gz, or --url with such an address")
    })?;
    let builds = |name: &str| name.parse::<Name>().is_ok_and(|name| tree.packages.contains_key(&name));
    let draft = Draft {
        name: &name,
        version: &version,
        url: &archive.url,
        checksum: archive.checksum,
        looked: &looked,
    };
    write(&dir, RECIPE, &draft.recipe(&builds))?;
    write(&dir, TEST, &draft.test(&builds))?;
    println!("packages/{name}/{RECIPE}\npackages/{name}/{TEST}");
    output.note(&format!(
        "{}: {}, version {version}, licence {}\n\
         The hash is that of the file as it came: compare it with what upstream signs.\n\
         Next: replace the text in <…> in both files, then  cairn build {name} && cairn test {name} && cairn lint {name}",
        archive.url,
        looked.system.name(),
        looked.licence.unwrap_or("unknown"),
    ));
    Ok(())
}

fn write(dir: &Path, name: &str, text: &str) -> Result<()> {
    fs::create_dir_all(dir).map_err(doing(format!("make {}", dir.display())))?;
    let path = dir.join(name);
    fs::write(&path, text).map_err(doing(format!("write {}", path.display())))
}

/// Brings the archive into the store, whatever it was called on the command line.
fn archive(args: &New, project: &Project, store: &Arc<Store>) -> Result<Archive> {
    let given = &args.source;
    if given.starts_with("https://") || given.starts_with("http://") {
        let file = store.tmp_dir().map_err(doing("use the store"))?;
        let part = file.path().join("archive");
        unhashed(given, &part)
            .map_err(|e| Failure::failed(format!("could not download {given}")).because(&e))?;
        return keep(store, &part, given.clone());
    }
    let path = Path::new(given);
    if path.is_file() {
        let url = args.url.clone().ok_or_else(|| {
            Failure::usage(format!("the definition needs an address for {given}"))
                .hint(format!("cairn new {} {given} --url https://…", args.name))
        })?;
        return keep(store, path, url);
    }
    debian(args, project, store)
}

/// Copies a file into the store under its hash.
fn keep(store: &Store, file: &Path, url: String) -> Result<Archive> {
    let what = || format!("copy {} into the store", file.display());
    let mut source = File::open(file).map_err(doing(what()))?;
    let mut writer = store.source_writer().map_err(doing(what()))?;
    io::copy(&mut source, &mut writer).map_err(doing(what()))?;
    let (checksum, _) = writer.commit(None).map_err(doing(what()))?;
    let name = url.rsplit('/').next().unwrap_or_default().to_owned();
    Ok(Archive { file: store.source_path(&checksum), checksum, url, name })
}

/// The newest upstream archive of a Debian source package that its mirrors still have.
fn debian(args: &New, project: &Project, store: &Arc<Store>) -> Result<Archive> {
    let name = &args.source;
    let index = Index::open(&store.home().join("apt"));
    let known = index.and_then(|index| index.lookup(name)).map_err(|error| {
        let what = format!("can't find {name}: it is neither an address nor a file, and {error}");
        let hint = match error {
            index::Error::NoIndex { fix, .. } => fix,
            _ => format!("cairn new {} https://…/{name}-VERSION.tar.gz", args.name),
        };
        Failure::failed(what).hint(hint)
    })?;
    let sources = StoreSources::new(project, store.clone(), false)?;
    let mut failed = Failure::failed(format!("no version of {name} could be downloaded"))
        .hint(format!("cairn new {} https://…/{name}-VERSION.tar.gz", args.name));
    for version in known.iter().filter(|version| version.is_in_main_archive()) {
        let Some(file) = version.archives().next() else { continue };
        let url = format!("{VARIABLE}/{}/{}", version.directory, file.name);
        let parsed =
            url.parse().map_err(|e| Failure::failed(format!("{url} is not an address: expected {e}")))?;
        match sources.fetch(&parsed, &file.digest, &mut |_, _| {}) {
            Ok(path) => {
                return Ok(Archive { file: path, checksum: file.digest, url, name: file.name.clone() });
            }
            Err(error) => failed = failed.cause(error),
        }
    }
    Err(failed)
}

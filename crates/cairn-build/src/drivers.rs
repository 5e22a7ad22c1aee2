//! The same package built by Docker, Podman or Buildah.
//!
//! ```text
//! Containerfile, its files ─┐
//! sources of the store ─────┼─> plain/run-engine ──> the engine's archive ──> canonical layers
//! images it is built from ──┘                                                 compared with the plan
//! ```
//!
//! Another engine is a witness: it decides what the files are, and nothing else. It is driven by
//! the same script that builds without any tool of ours. The configuration comes from the plan,
//! sources and dependencies from the store, and RUN has no network there either. What comes out is
//! put into canonical bytes ([`normal`]), so that one digest can be compared.

pub mod foreign;
pub mod normal;

use std::fs::{self, File};
use std::io::BufRead;
use std::io::{self, BufReader, BufWriter, Read};
use std::os::unix::fs::symlink;
use std::path::Path;
use std::sync::Arc;

use cairn_core::disk::set_mode;
use cairn_core::image::{self, Image};
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::plan::{Base, CopyFrom, ImageRef, Mode, Op, Plan, Step};
use cairn_core::store::{self, Store, TempDir};
use cairn_core::tar::check_path;
use cairn_core::tar::{Kind, ReadError, Reader, Strictness};
use cairn_core::tree::{FileKind, Package};
use cairn_packed::Packing;

use crate::copy::archive;
use crate::files::checkout::changed;
use crate::sources::{SourceError, Sources};
pub use foreign::Foreign;

/// The name of cairn's own engine.
pub const EMBEDDED: &str = "embedded";

/// The longest list of layers in a docker-archive, in bytes.
const MAX_MANIFEST: u64 = 1 << 20;

/// Why another engine's build gives no image.
#[derive(Debug, thiserror::Error)]
pub enum DriverError {
    /// No engine was asked.
    #[error("{0}")]
    Refused(String),
    #[error("{} is not installed", .0.name())]
    NotInstalled(Foreign),
    /// The end of what it printed.
    #[error("{} failed:\n{}", .0.name(), .1.join("\n"))]
    Failed(Foreign, Vec<String>),
    #[error("the image {0} is not in the store")]
    NoImage(ImageRef),
    #[error(transparent)]
    Source(#[from] SourceError),
    #[error("the engine's image has {have} layers instead of {want}")]
    Layers { have: usize, want: usize },
    #[error("the engine's archive has no usable manifest.json")]
    Manifest,
    #[error("the engine's archive: {0}")]
    Archive(#[from] ReadError),
    #[error("a layer of the engine: {0}")]
    Layer(#[from] normal::NormalError),
    #[error(transparent)]
    Store(#[from] store::Error),
    #[error("an image for the engine: {0}")]
    Export(#[from] layout::Error),
    #[error("{0}")]
    Io(#[from] io::Error),
}

/// Why a step that the engines do in different ways is refused.
fn unsupported(step: &Step, what: &str) -> String {
    format!("line {}: {what} differs between engines ({})", step.line, step.text)
}

/// Gives an image, if it is in the store.
pub type FindImage<'a> = dyn Fn(&ImageRef) -> Option<Arc<Image>> + 'a;

/// What a build by another engine needs.
pub struct Order<'a> {
    /// Which engine.
    pub engine: Foreign,
    /// What to build.
    pub plan: &'a Plan,
    /// Its own files.
    pub package: &'a Package,
    /// Finds what it is built from.
    pub image: &'a FindImage<'a>,
    /// Where images are, and layers go.
    pub store: &'a Store,
    /// Where sources come from.
    pub sources: &'a dyn Sources,
    /// Takes what the engine prints.
    pub log: &'a Path,
}

/// Builds the plan and gives the layers of its last stage, in the store.
pub fn build(order: &Order<'_>) -> Result<Vec<image::Layer>, DriverError> {
    if let Some(reason) = out_of_scope(order.package, order.plan) {
        return Err(DriverError::Refused(reason));
    }
    let (below, steps) = wanted(order)?;
    let tmp = order.store.tmp_dir()?;
    let script = foreign::Script::new(tmp.path(), order.package.platform())?;
    copy_package(order.package, &script.package())?;
    for image in order.package.needs.images.keys() {
        let name = &match image {
            ImageRef::Package(name) => name.clone(),
            ImageRef::Digest { name, .. } => cairn_core::platform::cross_package(name)
                .ok_or_else(|| DriverError::NoImage(image.clone()))?,
        };
        // What only a stage needs that nobody needs is not there.
        let Some(image) = (order.image)(image) else { continue };
        let archive = File::create(script.add_dependency(name, &image.config)?)?;
        let out = BufWriter::with_capacity(1 << 20, archive);
        layout::export(order.store, &[(format!("{name}:plain"), image.manifest)], layout::Tags::Exact, out)?;
    }
    if let Some(reason) = script.translate(&without_modes(&order.package.recipe.text, order.plan))? {
        return Err(DriverError::Refused(reason));
    }
    for step in order.plan.stages.iter().flat_map(|stage| &stage.steps) {
        if let Op::Fetch(fetch) = &step.op {
            let path = order.sources.fetch(&fetch.source, &fetch.checksum, &mut |_, _| {})?;
            let link = script.source(&fetch.checksum);
            if !link.exists() {
                symlink(std::path::absolute(path)?, link)?;
            }
        }
    }
    let archive = script.run(order.engine, order.log)?;
    layers(order, &archive, &below, &steps, &tmp)
}

/// Why the engines cannot be asked to build `plan`, if they cannot.
pub fn refuses(package: &Package, plan: &Plan, store: &Store) -> Result<Option<String>, DriverError> {
    if let Some(reason) = out_of_scope(package, plan) {
        return Ok(Some(reason));
    }
    let tmp = store.tmp_dir()?;
    let script = foreign::Script::new(tmp.path(), package.platform())?;
    Ok(script.translate(&without_modes(&package.recipe.text, plan))?)
}

/// What the engines do in different ways, so that nobody could compare the result.
fn out_of_scope(package: &Package, plan: &Plan) -> Option<String> {
    if package.application.is_some() || package.pins().count() > package.cross_inputs().count() {
        let reason = "cairn does not drive other engines for applications or pinned images; \
                      docs/guides/applications.md has the Docker command";
        return Some(reason.to_owned());
    }
    let layered = layered(plan);
    for (place, stage) in plan.stages.iter().enumerate() {
        for step in &stage.steps {
            let what = match &step.op {
                // They leave host names and mount points behind.
                Op::Run(_) if layered.contains(&place) => "RUN in the last stage",
                Op::Copy(copy) if copy.link && layered.contains(&place) => "COPY --link in the last stage",
                Op::Copy(copy) if copy.unpack && has_archive(package) => "ADD of an archive",
                _ => continue,
            };
            return Some(unsupported(step, what));
        }
    }
    None
}

fn has_archive(package: &Package) -> bool {
    let is_file = |kind: &FileKind| matches!(kind, FileKind::File { .. });
    let mut files = package.files.iter().filter(|entry| is_file(&entry.kind));
    files.any(|entry| archive::is_archive(&package.dir.join(&entry.path)).unwrap_or(true))
}

/// The stages whose steps make the layers of the image, lowest first.
pub(crate) fn layered(plan: &Plan) -> Vec<usize> {
    let below = |place: &usize| match plan.stages[*place].base {
        Base::Stage(below) => Some(below),
        Base::Scratch | Base::Image(_) => None,
    };
    let mut stages: Vec<usize> = std::iter::successors(plan.stages.len().checked_sub(1), below).collect();
    stages.reverse();
    stages
}

/// The layers that the plan asks for: those of an image below, and the steps that make the others.
fn wanted<'a>(order: &Order<'a>) -> Result<(Vec<image::Layer>, Vec<&'a Step>), DriverError> {
    let stages = layered(order.plan);
    let below = match stages.first().map(|place| &order.plan.stages[*place].base) {
        Some(Base::Image(image)) => {
            (order.image)(image).ok_or_else(|| DriverError::NoImage(image.clone()))?.layers.clone()
        }
        _ => Vec::new(),
    };
    Ok((below, stages.iter().flat_map(|place| &order.plan.stages[*place].steps).collect()))
}

/// The package as somebody with the usual umask has it: a definition digest knows two modes.
pub(crate) fn copy_package(package: &Package, target: &Path) -> io::Result<()> {
    fs::create_dir_all(target)?;
    for entry in &package.files {
        let to = target.join(&entry.path);
        if let Some(directory) = to.parent() {
            fs::create_dir_all(directory)?;
        }
        match &entry.kind {
            FileKind::File { executable, digest } => {
                let from =
                    File::open(package.dir.join(&entry.path)).map_err(|_| changed(entry.path.as_bytes()))?;
                if cairn_core::digest::copy(from, File::create(&to)?)?.0 != *digest {
                    return Err(changed(entry.path.as_bytes()));
                }
                set_mode(&to, if *executable { 0o755 } else { 0o644 })?;
            }
            FileKind::Link { target } => symlink(target, &to)?,
            FileKind::EmptyDir => fs::create_dir_all(&to)?,
        }
    }
    Ok(())
}

/// The `--chmod` that a layer gets here, since the oldest engines have none: where its step copies
/// what another stage or image has.
fn own_mode(step: &Step) -> Option<(&str, u32)> {
    match &step.op {
        Op::Copy(copy) if copy.from != CopyFrom::Context => match copy.chmod {
            Some(Mode::Octal(mode)) => Some((&copy.dest, mode)),
            _ => None,
        },
        _ => None,
    }
}

/// The recipe without the flags that [`own_mode`] stands for.
fn without_modes(recipe: &str, plan: &Plan) -> String {
    // With their ends: those of a here-document get into the image.
    let mut lines: Vec<String> = recipe.split_inclusive('\n').map(str::to_owned).collect();
    for step in layered(plan).into_iter().flat_map(|place| &plan.stages[place].steps) {
        if own_mode(step).is_none() {
            continue;
        }
        // The flag may stand in a line that continues the instruction's first.
        let rest = lines.iter_mut().skip((step.line as usize).saturating_sub(1));
        if let Some((line, start)) = rest.filter_map(|line| line.find("--chmod=").map(|at| (line, at))).next()
        {
            let end = line[start..].find(char::is_whitespace).map_or(line.len(), |length| start + length);
            line.replace_range(start..end, "");
        }
    }
    lines.concat()
}

/// The layers of the image in `archive`: one for each of `steps`, and `below` them those that the
/// engine was given.
fn layers(
    order: &Order<'_>,
    archive: &Path,
    below: &[image::Layer],
    steps: &[&Step],
    tmp: &TempDir,
) -> Result<Vec<image::Layer>, DriverError> {
    let saved = tmp.path().join("saved");
    unpack(BufReader::with_capacity(1 << 20, File::open(archive)?), &saved)?;
    let names = layer_names(&saved)?;
    let mut layers = below.to_vec();
    // An image without files still has a layer in some engines.
    let want = layers.len() + steps.len();
    if names.len() != want && (want, names.len()) != (0, 1) {
        return Err(DriverError::Layers { have: names.len(), want });
    }
    let mut stack = normal::Stack::default();
    for layer in below {
        stack.inherit(BufReader::with_capacity(1 << 20, order.store.open_blob(&layer.digest)?))?;
    }
    for (name, step) in names[below.len()..].iter().zip(steps) {
        let from = open_layer(&saved.join(name))?;
        let scratch = normal::scratch(order.store)?;
        let (digest, size) =
            stack.normalise(from, scratch, order.store.blob_writer()?, own_mode(step))?.commit(None)?;
        if stack.has_mount_points() {
            return Err(DriverError::Refused(unsupported(step, "what is in /etc after a RUN")));
        }
        layers.push(image::Layer { digest, size });
    }
    Ok(layers)
}

/// A layer as a tar archive: Docker packs them if containerd keeps its images.
fn open_layer(path: &Path) -> io::Result<Box<dyn Read>> {
    let mut file = BufReader::with_capacity(1 << 20, File::open(path)?);
    Ok(match Packing::of(file.fill_buf()?) {
        Some(packing) => packing.unpack(file),
        None => Box::new(file),
    })
}

/// Unpacks a docker-archive or OCI layout: files, and links between them, whose names the reader has
/// found to be relative and without `..`.
pub fn unpack(archive: impl Read, into: &Path) -> Result<(), DriverError> {
    fs::create_dir(into)?;
    let mut reader = Reader::new(archive, Strictness::Archive);
    let mut links = Vec::new();
    while let Some(entry) = reader.next_entry()? {
        let path = into.join(text(&entry.path)?);
        match &entry.kind {
            Kind::Dir => fs::create_dir_all(&path)?,
            Kind::File { .. } => {
                fs::create_dir_all(path.parent().unwrap_or(into))?;
                io::copy(&mut reader, &mut File::create(&path)?)?;
            }
            Kind::Symlink { target } => links.push((path, text(target)?)),
            Kind::Hardlink { target } => links.push((path, format!("/{}", text(target)?))),
            _ => {}
        }
    }
    for (path, target) in links {
        // A layer that stands twice in an image is a link to the other place.
        let base = if target.starts_with('/') { into } else { path.parent().unwrap_or(into) };
        let from = base.join(target.trim_start_matches('/')).canonicalize()?;
        if !from.starts_with(into.canonicalize()?) {
            return Err(DriverError::Manifest);
        }
        fs::create_dir_all(path.parent().unwrap_or(into))?;
        fs::copy(from, &path)?;
    }
    Ok(())
}

fn text(bytes: &[u8]) -> Result<String, DriverError> {
    String::from_utf8(bytes.to_vec()).map_err(|_| DriverError::Manifest)
}

/// `manifest.json`: `[{"Layers":["…/layer.tar",…]}]`.
fn layer_names(saved: &Path) -> Result<Vec<String>, DriverError> {
    let path = saved.join("manifest.json");
    if fs::metadata(&path)?.len() > MAX_MANIFEST {
        return Err(DriverError::Manifest);
    }
    let value = Value::parse(&fs::read(&path)?).map_err(|_| DriverError::Manifest)?;
    let layers = value.as_array().and_then(|images| images.first()?.get("Layers")?.as_array());
    let inside =
        |name: &Value| name.as_str().filter(|name| check_path(name.as_bytes()).is_ok()).map(str::to_owned);
    layers.and_then(|names| names.iter().map(inside).collect()).ok_or(DriverError::Manifest)
}

//! An application: any directory with a Dockerfile, read as a tree of one package.
//!
//! Its context holds only the files that some instruction can reach, so other files are neither hashed nor
//! part of the definition digest.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::load::invalid;
use super::load::{self, at};
use super::{Error, FileEntry, FileKind, Name, Package, Reach, StatCache, Tree, read_text};
use crate::containerfile::ignore::Patterns;
use crate::containerfile::{self, Recipe};
use crate::digest::Digest;
use crate::disk::entries;
use crate::image::{Config, Date};
use crate::path::clean;
use crate::plan::{self, CopyFrom, ImageRef, Needs, Op, Plan};
use crate::platform::Platform;
use crate::text;

/// The settings of an application, or of a tree that pins images.
pub const SETTINGS: &str = "cairn.toml";
/// The group in the name of every application.
pub const GROUP: &str = "app";

/// The build argument by which `reproduce` gives its second build the date.
pub const DATE_ARGUMENT: &str = "CAIRN_DATE";

/// What to read.
#[derive(Clone, Debug)]
pub struct Selection {
    pub name: Name,
    /// The context.
    pub dir: PathBuf,
    pub target: Option<String>,
    pub args: BTreeMap<String, String>,
    pub locks: BTreeMap<String, String>,
    pub date: Date,
    /// What cairn has written into the context. It is left out unless an instruction names it.
    pub outputs: Vec<String>,
}

/// What an application has beyond a package.
#[derive(Debug)]
pub struct Application {
    /// What the context leaves out.
    pub hidden: Patterns,
    /// cairn's own files that it leaves out although the ignore file does not, and that Docker would copy.
    pub unlisted: Vec<String>,
    /// What its new files and its commands get as the date.
    pub date: Date,
    /// The ignore file that counts. It need not exist.
    pub ignore_file: PathBuf,
    /// The sources of all `COPY` and `ADD` lines, and whether each is in another stage or context.
    copied: Vec<(String, bool)>,
    /// The lock file that each name such as `cargo-lock` stands for.
    pub locks: BTreeMap<String, String>,
    /// The pins that some stage uses on the target platform. The others may be amd64 images in any build.
    pub target_pins: Vec<Digest>,
}

/// The file that Docker, or else Podman, builds in a directory.
pub fn dockerfile(dir: &Path) -> Option<PathBuf> {
    ["Dockerfile", "dockerfile", "Containerfile"]
        .map(|name| dir.join(name))
        .into_iter()
        .find(|path| path.is_file())
}

/// The name under which the logs of the application in `dir` are kept.
pub fn log_name(dir: &Path) -> Name {
    let hash = Digest::of(dir.as_os_str().as_encoded_bytes()).hex();
    format!("{GROUP}/{}", &hash[..16]).parse().expect("hex digits are a valid name")
}

/// Whether `dir` is a package tree. Many applications have a directory `packages` too.
pub fn is_tree(dir: &Path) -> bool {
    let has_package = || {
        entries(dir.join("packages"))
            .iter()
            .flat_map(entries)
            .any(|package| package.join(super::RECIPE).exists())
    };
    dir.join("packages").is_dir()
        && (dockerfile(dir).is_none() && !dir.join(SETTINGS).exists() || has_package())
}

/// The text of a Dockerfile, with its byte order mark.
pub fn read_dockerfile(path: &Path) -> Result<String, Error> {
    let meta = fs::metadata(path).map_err(at(path))?;
    if !meta.is_file() || meta.len() > containerfile::MAX_SIZE as u64 {
        return Err(invalid(path, "not a regular file of at most 4 MiB"));
    }
    let bytes = fs::read(path).map_err(at(path))?;
    Ok(text::utf8(&bytes).map_err(|why| invalid(path, why))?.to_owned())
}

/// The files in `dir` that record and sign its image, and so cannot be among its inputs.
pub fn records(dir: &Path) -> Vec<&'static str> {
    let mut names = Vec::new();
    if Platform::ALL.iter().any(|platform| dir.join(format!("{}/{GROUP}.txt", platform.digests())).exists()) {
        names.extend(["digests", "reproduced.tsv"]);
    }
    if dir.join("trust/keys").exists() {
        names.extend(["signatures", "snapshots", "trust"]);
    }
    names
}

/// What `--build-context NAME=DIRECTORY` provides: all files that the directory's own ignore file leaves.
pub fn named_context(dir: &Path, cache: &StatCache) -> Result<Vec<FileEntry>, Error> {
    let (path, text) = load::ignore_text(dir)?.unwrap_or_default();
    let hidden = Patterns::ignore_file(&text).map_err(|bad| invalid(&path, bad))?;
    load::context(dir, &hidden, Some(&Reach::new(["/"])), cache)
}

impl Tree {
    /// The tree whose only package is this application.
    pub fn of_application(
        selection: Selection,
        mut recipe: Recipe,
        cache: &StatCache,
    ) -> Result<Tree, Error> {
        let Selection { name, dir, target, args, locks, date, outputs } = selection;
        if let Some(target) = &target {
            recipe.stages.truncate(plan::stage_index(&recipe, target)? + 1);
        }
        let (plan, mut reach) = outline(&recipe, &args)?;
        reach.add(locks.values());
        let mut application = Application::read(&dir, Path::new(&recipe.path), &reach, locks, outputs)?;
        let mut files = load::context(&dir, &application.hidden, Some(&reach), cache)?;
        // COPY follows a link that it names, and that may lead anywhere in the context.
        if files.iter().any(|file| matches!(file.kind, FileKind::Link { .. }) && reach.names(&file.path)) {
            reach = Reach::new(["/"]);
            files = load::context(&dir, &application.hidden, Some(&reach), cache)?;
        }
        for step in plan.stages.iter().flat_map(|stage| &stage.steps) {
            if let Op::Copy(copy) = &step.op {
                let is_elsewhere = copy.from != CopyFrom::Context;
                application.copied.extend(copy.sources.iter().map(|source| (source.clone(), is_elsewhere)));
            }
        }
        application.target_pins = target_pins(&recipe, &plan);
        let path = Path::new(&recipe.path);
        let containerfile =
            FileEntry::of_text(&path.strip_prefix(&dir).unwrap_or(path).to_string_lossy(), &recipe.text);
        let mut settings = vec![format!("application stage {}", recipe.stages.len() - 1)];
        settings.extend(recipe.contexts.iter().map(|(name, image)| format!("context {name} {image}")));
        if let Some(epoch) = args.get("SOURCE_DATE_EPOCH").filter(|epoch| *epoch != "0") {
            settings.push(format!("epoch {epoch:?}"));
        }
        if date.seconds != 0 {
            settings.push(format!("date {}", date.text));
        }
        application.date = date;
        let package = Package {
            name: name.clone(),
            dir,
            containerfile,
            files,
            settings,
            needs: Needs::of(&recipe, &plan),
            recipe: recipe.into(),
            args: Arc::new(args),
            application: Some(Arc::new(application)),
        };
        Ok(Tree {
            platform: package.platform(),
            packages: BTreeMap::from([(name, package)]),
            ..Tree::default()
        })
    }
}

impl Application {
    /// Whether an instruction copies this file of a context by its name, perhaps from an earlier stage.
    pub fn names(&self, path: &str) -> bool {
        self.copied.iter().any(|(source, is_elsewhere)| {
            let source = clean(source);
            source.trim_start_matches('/') == path || *is_elsewhere && Path::new(&source).ends_with(path)
        })
    }

    fn read(
        dir: &Path,
        file: &Path,
        reach: &Reach,
        locks: BTreeMap<String, String>,
        outputs: Vec<String>,
    ) -> Result<Application, Error> {
        let own = format!("{}.dockerignore", file.file_name().unwrap_or_default().to_string_lossy());
        let (path, text) = match read_text(file.parent().unwrap_or(dir), &own)? {
            Some(text) => (file.with_file_name(own), text),
            None => load::ignore_text(dir)?.unwrap_or((dir.join(".dockerignore"), String::new())),
        };
        let parse = |text: &str| Patterns::ignore_file(text).map_err(|bad| invalid(&path, bad));
        let mut unlisted: Vec<String> = records(dir).into_iter().map(str::to_owned).collect();
        unlisted.extend(outputs.into_iter().filter(|path| !reach.spells_out(path)));
        let patterns: Vec<String> = unlisted.iter().map(|path| literal_pattern(path)).collect();
        let (ignored, hidden) = (parse(&text)?, parse(&format!("{text}\n{}", patterns.join("\n")))?);
        unlisted.retain(|name| reach.includes(name) && !ignored.fit(name) && dir.join(name).exists());
        Ok(Application {
            hidden,
            unlisted,
            date: Date::default(),
            ignore_file: path,
            copied: Vec::new(),
            locks,
            target_pins: Vec::new(),
        })
    }
}

fn target_pins(recipe: &Recipe, plan: &Plan) -> Vec<Digest> {
    let mut plan = plan.clone();
    plan.stages.retain(|stage| !stage.is_cross);
    let digest = |image| match image {
        ImageRef::Digest { digest, .. } => Some(digest),
        ImageRef::Package(_) => None,
    };
    Needs::of(recipe, &plan).images.into_keys().filter_map(digest).collect()
}

/// The line of an ignore file that matches only this path.
pub fn literal_pattern(path: &str) -> String {
    let escaped = |c: char| if "\\*?[]!#".contains(c) { format!("\\{c}") } else { c.to_string() };
    path.chars().map(escaped).collect()
}

/// Plans without the base images, whose variables are not known yet: once as if they set none, and once as if
/// they set every variable that the file mentions. If that changes what is copied, anything may be.
fn outline(recipe: &Recipe, args: &BTreeMap<String, String>) -> Result<(Plan, Reach), containerfile::Error> {
    let mentioned = recipe.text.split('$').skip(1).filter_map(|rest| {
        rest.trim_start_matches('{').split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next()
    });
    let bare = Config::scratch("amd64");
    // BUILDARCH depends on the base's architecture, so the two plans differ in that too.
    let target = Config::scratch(Platform::of(args).architecture());
    let full = Config { env: mentioned.map(|name| format!("{name}=1")).collect(), ..target };
    match [bare, full].map(|base| plan::plan(recipe, None, args, &|_| Some(base.clone()))) {
        [Ok(first), Ok(second)] if Reach::of(&first) == Reach::of(&second) => Ok((first, Reach::of(&second))),
        [Ok(plan), _] | [_, Ok(plan)] => Ok((plan, Reach::new(["/"]))),
        [Err(error), _] => Err(error),
    }
}

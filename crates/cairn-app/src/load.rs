//! From a directory, its settings and the command line to a tree of one package.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use cairn_client::settings::Settings;
use cairn_core::containerfile::{self, Arg, Kind, Recipe};
use cairn_core::date::show_moment;
use cairn_core::failure::{Failure, Result};
use cairn_core::image::Date;
use cairn_core::platform::{ARGUMENT, Platform};
use cairn_core::tree::application::{self, GROUP, Selection};
use cairn_core::tree::{Name, StatCache, Tree};

use crate::date;

/// What the command line says. It overrides the settings.
#[derive(Debug, Default)]
pub struct Options {
    pub platform: Platform,
    pub file: Option<PathBuf>,
    pub target: Option<String>,
    pub args: BTreeMap<String, String>,
    /// The date of the first build, if this one repeats it.
    pub date: Option<u32>,
    /// Names that stand for pinned images.
    pub contexts: BTreeMap<String, String>,
    /// See [`crate::context::Outputs`].
    pub outputs: Vec<String>,
}

/// The application's name. It does not depend on the directory, which differs between clones.
pub fn name(settings: &Settings) -> Result<Name> {
    let name = format!("{GROUP}/{}", settings.name.as_deref().unwrap_or("main"));
    name.parse().map_err(|error| Failure::failed("the name in cairn.toml is not valid").because(&error))
}

/// The Dockerfile that is built unless `-f` names another.
pub fn dockerfile(dir: &Path, settings: &Settings) -> Result<PathBuf> {
    let missing = || {
        Failure::usage(format!("{} has no Dockerfile or Containerfile", dir.display()))
            .hint("name the file with -f")
    };
    settings
        .file
        .as_ref()
        .map(|file| dir.join(file))
        .or_else(|| application::dockerfile(dir))
        .ok_or_else(missing)
}

pub fn tree(
    dir: &Path,
    name: Name,
    settings: &Settings,
    options: Options,
    cache: &StatCache,
) -> Result<Tree> {
    let unreadable =
        |error: &dyn std::error::Error| Failure::failed("the application cannot be built").because(error);
    let file = options.file.map_or_else(|| dockerfile(dir, settings), Ok)?;
    let text = application::read_dockerfile(&file).map_err(|error| unreadable(&error))?;
    let mut recipe = containerfile::parse_application(&file.to_string_lossy(), &text)
        .map_err(|error| unreadable(&error))?;
    recipe.contexts = options.contexts;
    let locks = cairn_locks::bind(dir, &settings.locks, options.platform, &mut recipe)?;
    let seconds = options.date.map_or_else(|| date::choose(dir, &recipe, settings, &options.args), Ok)?;
    let mut args = settings.args.clone();
    args.extend(options.args);
    if seconds != 0 {
        args.insert(date::VARIABLE.to_owned(), seconds.to_string());
    }
    // As in Docker, an argument that no line declares changes nothing.
    let declared = declared_args(&recipe);
    args.retain(|name, _| declared.contains(name.as_str()) && name != ARGUMENT);
    args.extend(
        options.platform.unless_default().map(|platform| (ARGUMENT.to_owned(), platform.to_string())),
    );
    let target = options.target.or_else(|| settings.target.clone());
    let date = Date { seconds, text: show_moment(seconds) };
    let selection =
        Selection { name, dir: dir.to_owned(), target, args, locks, date, outputs: options.outputs };
    Tree::of_application(selection, recipe, cache).map_err(|error| unreadable(&error))
}

pub(crate) fn declared_args(recipe: &Recipe) -> BTreeSet<&str> {
    arg_lines(recipe).map(|arg| arg.name.as_str()).collect()
}

pub(crate) fn arg_lines(recipe: &Recipe) -> impl Iterator<Item = &Arg> {
    let lines = recipe.stages.iter().flat_map(|stage| &stage.instructions);
    let in_stages = lines.filter_map(|line| if let Kind::Arg(args) = &line.kind { Some(args) } else { None });
    recipe.global_args.iter().chain(in_stages.flatten())
}

//! Whether a command is about an application, and which.
//!
//! It is if an argument is a directory with a Dockerfile that is not a package. It also is if the command names no
//! package and runs in such a directory, or `--tree` is one.

use crate::args::{Application, Cli, Command, Dockerfile, Global, More, PolicyCommand};
use crate::error::{Failure, Result, doing};

use crate::{application, names, session};
use cairn_core::tree::application::{GROUP, SETTINGS, dockerfile, is_tree, records};
use std::path::{Path, PathBuf};

/// Sets [`Global::application`], and puts the application's name in the place of its directory.
pub fn resolve(cli: &mut Cli) -> Result<()> {
    let global = &mut cli.global;
    let mut contexts = Vec::new();
    if let Command::Build(args) = &cli.command {
        (global.is_second_build, contexts) = (args.uncompared, args.build_context.clone());
    }
    let takes_any_directory = matches!(cli.command, Command::Log(_));
    let Some((mut words, options)) = arguments(&mut cli.command) else { return Ok(()) };
    let has_file = options.file.is_some();
    let named: Vec<_> =
        words.iter().map(|word| directory(global, split(word).0, has_file || takes_any_directory)).collect();
    let mut all: Vec<&PathBuf> = named.iter().flatten().collect();
    all.dedup();
    let dir = match all[..] {
        [dir] => Some(dir.clone()),
        [] if words.iter().all(|word| word.starts_with(&format!("{GROUP}/"))) => current(global, has_file),
        [] => None,
        _ => {
            return Err(Failure::usage("a command takes one application")
                .suggest("build -o FILE.tar DIR    # for each"));
        }
    };
    let Some(dir) = dir else {
        let misplaced =
            "-f, --target, --build-arg and --allow-network are for applications, never for packages";
        return if options == Dockerfile::default() {
            Ok(())
        } else {
            Err(Failure::usage(misplaced).suggest("build DIRECTORY"))
        };
    };
    let name = match words.first().filter(|_| global.is_second_build) {
        Some(word) => names::parse(word)?,
        None => application::name(&dir)?,
    };
    for (word, _) in words.iter_mut().zip(&named).filter(|(_, dir)| dir.is_some()) {
        **word = format!("{name}{}", split(word).1);
    }
    let file =
        options.file.as_deref().map(std::path::absolute).transpose().map_err(doing("find the Dockerfile"))?;
    global.application =
        Some(Application { dir, name, dockerfile: Dockerfile { file, ..options }, contexts });
    Ok(())
}

/// The arguments that may name an application, and the options for it. `None`: the command is never about one.
fn arguments(command: &mut Command) -> Option<(Vec<&mut String>, Dockerfile)> {
    let (words, options): (Vec<&mut String>, _) = match command {
        Command::Build(args) => (args.names.iter_mut().collect(), Some(&args.dockerfile)),
        Command::Reproduce(args) => (args.packages.names.iter_mut().collect(), Some(&args.dockerfile)),
        Command::Fetch(args) if args.all.is_none() && args.set_mirror.is_none() => {
            (args.packages.names.iter_mut().collect(), Some(&args.dockerfile))
        }
        Command::Diff(args) => (vec![&mut args.first, &mut args.second], Some(&args.dockerfile)),
        Command::Export(args) => (vec![&mut args.name], Some(&args.dockerfile)),
        Command::Shell(args) => (vec![&mut args.stage], Some(&args.dockerfile)),
        Command::Seeds(args) => (vec![&mut args.name], Some(&args.dockerfile)),
        Command::Log(args) => (vec![&mut args.name], None),
        Command::More(More::Lint(args)) => (args.packages.names.iter_mut().collect(), Some(&args.dockerfile)),
        Command::More(more) => (trust_arguments(more)?.iter_mut().collect(), None),
        _ => return None,
    };
    Some((words, options.cloned().unwrap_or_default()))
}

fn trust_arguments(command: &mut More) -> Option<&mut [String]> {
    let has_records = !records(Path::new(".")).is_empty();
    Some(match command {
        More::Status(args) => &mut args.names,
        More::Verify(args) if args.site.from.is_empty() && args.site.root.is_none() => &mut args.images,
        More::Review(args) => args.name.as_mut_slice(),
        More::Sign(args) => &mut args.packages.names,
        More::Withdraw(args) => &mut args.images,
        // In a directory that only happens to have a Dockerfile, these are about the installed tree.
        More::Publish(args) if has_records || !args.packages.names.is_empty() => &mut args.packages.names,
        More::Push(args) if has_records || !args.packages.names.is_empty() => &mut args.packages.names,
        More::Policy(PolicyCommand::Export { .. }) if !has_records => return None,
        More::Key(_) | More::Policy(_) => &mut [],
        _ => return None,
    })
}

/// A directory, and a `:STAGE` or `@DIGEST` after it.
fn split(word: &str) -> (&str, &str) {
    word.split_at(word.find([':', '@']).filter(|_| !Path::new(word).is_dir()).unwrap_or(word.len()))
}

/// A package's name or directory still means the package.
fn directory(global: &Global, word: &str, has_file: bool) -> Option<PathBuf> {
    let dir = Path::new(word).canonicalize().ok().filter(|dir| dir.is_dir())?;
    let is_path = word.starts_with(['.', '/']);
    let is_in_tree = dir
        .ancestors()
        .nth(2)
        .is_some_and(|top| top.ends_with("packages") && top.with_file_name("digests").is_dir());
    let is_package = || {
        let could_be = !is_path || dir.ancestors().nth(2).is_some_and(|top| top.ends_with("packages"));
        could_be
            && session::read_tree(global).is_ok_and(|tree| {
                names::find(&tree, word).is_ok_and(|name| !is_path || tree.packages.contains_key(&name))
            })
    };
    ((is_path || has_file || dockerfile(&dir).is_some()) && !is_in_tree && !is_package()).then_some(dir)
}

/// `--tree`, or the application that the current directory is in.
fn current(global: &Global, has_file: bool) -> Option<PathBuf> {
    let is_marked =
        |dir: &Path| dir.join(SETTINGS).exists() || !records(dir).is_empty() && dockerfile(dir).is_some();
    let is_application =
        |dir: &Path| !is_tree(dir) && (has_file || dockerfile(dir).is_some() || is_marked(dir));
    let here = std::env::current_dir().ok();
    let nearest = here
        .as_deref()
        .map(|here| here.ancestors().find(|dir| is_marked(dir) || is_tree(dir)).unwrap_or(here));
    // Next to a cairn.toml, CAIRN_TREE only says where the pinned images come from.
    let has_settings = nearest.is_some_and(|dir| dir.join(SETTINGS).exists());
    if let Some(given) = global.tree.as_ref().filter(|_| global.has_tree_option || !has_settings) {
        return given
            .canonicalize()
            .ok()
            .filter(|dir| global.is_second_build && has_file || is_application(dir));
    }
    nearest.filter(|dir| is_application(dir)).map(Path::to_owned)
}

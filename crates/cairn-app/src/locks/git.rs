//! The files of a commit and its submodules.
//!
//! They are read from git's objects. Nothing is checked out, so no filter, hook or line-ending setting applies.

use std::path::Path;
use std::process::{Command, Stdio};

use cairn_build::drivers::normal::{Builder, NormalError};
use cairn_core::tar::Kind;
use cairn_core::text::redact;
use cairn_packaging::Context;

use super::Attempt;

const MAX_DEPTH: usize = 8;

pub(super) struct File {
    pub path: String,
    pub kind: Kind,
    pub mode: u32,
    pub data: Vec<u8>,
}

pub(super) fn files(context: &Context<'_>, url: &str, commit: &str) -> Attempt<Vec<File>> {
    nested(context, url, commit, 0)
}

fn nested(context: &Context<'_>, url: &str, commit: &str, depth: usize) -> Attempt<Vec<File>> {
    if commit.len() != 40 || !commit.bytes().all(|byte| byte.is_ascii_hexdigit()) || depth > MAX_DEPTH {
        return Err(format!(
            "{url}: {commit:?} is not a full commit hash, or submodules are nested too deeply"
        )
        .into());
    }
    context.report.note(&format!("Fetching {}", redact(url)));
    let directory = context.store.tmp_dir()?;
    let repository = Repository(directory.path());
    repository.fetch(url, commit)?;
    let listing = String::from_utf8(repository.git(&[
        "ls-tree",
        "-r",
        "-l",
        "-z",
        &format!("{commit}^{{commit}}"),
    ])?)?;
    let (mut files, mut blobs, mut total) = (Vec::new(), Vec::new(), 0);
    for (facts, path) in listing.split('\0').filter_map(|line| line.split_once('\t')) {
        match facts.split_whitespace().collect::<Vec<_>>()[..] {
            [mode, "blob", object, size] => {
                total += size.parse::<u64>()?;
                blobs.push((path, mode, object, size.parse::<usize>()?));
            }
            [_, "commit", object, _] => {
                let Some(inner) = repository.submodule(commit, path) else { continue };
                let found = nested(context, &resolve(url, &inner), object, depth + 1)?;
                files.extend(
                    found.into_iter().map(|file| File { path: format!("{path}/{}", file.path), ..file }),
                );
            }
            _ => return Err(format!("unexpected output of git ls-tree: {facts}").into()),
        }
    }
    if total > Builder::MAX_BYTES {
        return Err(NormalError::TooLarge.into());
    }
    for batch in blobs.chunks(1000) {
        let objects = batch.iter().map(|(_, _, object, _)| *object);
        let contents =
            repository.git(&["show", "--no-textconv"].into_iter().chain(objects).collect::<Vec<_>>())?;
        let mut rest = &contents[..];
        for (path, mode, _, size) in batch {
            let data = rest.split_off(..*size).ok_or("git's output is truncated")?.to_vec();
            let kind = if *mode == "120000" {
                Kind::Symlink { target: data.clone() }
            } else {
                Kind::File { size: *size as u64 }
            };
            files.push(File {
                path: (*path).to_owned(),
                kind,
                mode: if *mode == "100755" { 0o755 } else { 0o644 },
                data,
            });
        }
    }
    Ok(files)
}

/// A submodule's URL may be relative to that of its parent.
fn resolve(parent: &str, url: &str) -> String {
    let parent = parent.trim_end_matches('/');
    match (url.strip_prefix("../"), url.strip_prefix("./")) {
        (Some(rest), _) => resolve(parent.rsplit_once('/').unwrap_or_default().0, &format!("./{rest}")),
        (_, Some(rest)) if rest.starts_with("../") => resolve(parent, rest),
        (_, Some(rest)) => format!("{parent}/{rest}"),
        _ => url.to_owned(),
    }
}

struct Repository<'a>(&'a Path);

impl Repository<'_> {
    fn fetch(&self, url: &str, commit: &str) -> Attempt<()> {
        self.git(&["init", "--quiet", "--bare"])?;
        // Not every server sends a commit by its hash.
        self.git(&["fetch", "--quiet", "--depth=1", "--", url, commit])
            .or_else(|_| self.git(&["fetch", "--quiet", "--", url, "+refs/*:refs/remote/*"]))
            .map(drop)
    }

    /// The URL of the submodule at `path`, unless it has none or is not to be updated.
    fn submodule(&self, commit: &str, path: &str) -> Option<String> {
        let config = self
            .git(&["config", "-z", "--list", "--no-includes", "--blob", &format!("{commit}:.gitmodules")])
            .ok()?;
        let config = String::from_utf8_lossy(&config);
        let entries = || config.split('\0').filter_map(|entry| entry.split_once('\n'));
        let section =
            entries().find_map(|(key, value)| key.strip_suffix(".path").filter(|_| value == path))?;
        let value = |name: &str| {
            entries().find(|(key, _)| *key == format!("{section}.{name}")).map(|(_, value)| value)
        };
        value("url").filter(|_| value("update") != Some("none")).map(str::to_owned)
    }

    fn git(&self, arguments: &[&str]) -> Attempt<Vec<u8>> {
        let mut git = Command::new("git");
        git.arg("--no-replace-objects").args(arguments).env("GIT_DIR", self.0).env_remove("GIT_WORK_TREE");
        // A stranger's lock file must not read local repositories or run a helper.
        git.env("GIT_ALLOW_PROTOCOL", "git:http:https:ssh").env("GIT_TERMINAL_PROMPT", "0");
        let output = git.stdin(Stdio::null()).output().map_err(|error| format!("cannot run git: {error}"))?;
        match output.status.success() {
            true => Ok(output.stdout),
            false => {
                Err(format!("git {}: {}", arguments[0], String::from_utf8_lossy(&output.stderr).trim())
                    .into())
            }
        }
    }
}

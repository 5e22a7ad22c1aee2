//! The files of a commit and its submodules.
//!
//! They are read from git's objects. Nothing is checked out, so no filter, hook or line-ending setting applies.

use cairn_build::drivers::normal::{Builder, NormalError};
use cairn_core::tar::Kind;
use cairn_core::text::redact;
use cairn_fetch::git::Git;

use super::{Attempt, Context, Downloader};

const MAX_DEPTH: usize = 8;

pub(super) struct File {
    pub path: String,
    pub kind: Kind,
    pub mode: u32,
    pub data: Vec<u8>,
}

pub(super) fn files(downloader: &Downloader<'_>, url: &str, commit: &str) -> Attempt<Vec<File>> {
    downloader.require_network(url)?;
    nested(&downloader.context, url, commit, 0)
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
    let git = Git::Untrusted(directory.path());
    fetch(git, url, commit)?;
    let listing =
        String::from_utf8(git.run(&["ls-tree", "-r", "-l", "-z", &format!("{commit}^{{commit}}")])?)?;
    let (mut files, mut blobs, mut total) = (Vec::new(), Vec::new(), 0);
    for (facts, path) in listing.split('\0').filter_map(|line| line.split_once('\t')) {
        match facts.split_whitespace().collect::<Vec<_>>()[..] {
            [mode, "blob", object, size] => {
                total += size.parse::<u64>()?;
                blobs.push((path, mode, object, size.parse::<usize>()?));
            }
            [_, "commit", object, _] => {
                let Some(inner) = submodule(git, commit, path) else { continue };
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
        let contents = git.run(&["show", "--no-textconv"].into_iter().chain(objects).collect::<Vec<_>>())?;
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

fn fetch(git: Git<'_>, url: &str, commit: &str) -> Attempt<()> {
    git.run(&["init", "--quiet", "--bare"])?;
    // Not every server sends a commit by its hash.
    if git.run(&["fetch", "--quiet", "--depth=1", "--", url, commit]).is_err() {
        git.run(&["fetch", "--quiet", "--", url, "+refs/*:refs/remote/*"])?;
    }
    Ok(())
}

/// The URL of the submodule at `path`, unless it has none or is not to be updated.
fn submodule(git: Git<'_>, commit: &str, path: &str) -> Option<String> {
    let blob = format!("{commit}:.gitmodules");
    let config = git.text(&["config", "-z", "--list", "--no-includes", "--blob", &blob]).ok()?;
    let entries = || config.split('\0').filter_map(|entry| entry.split_once('\n'));
    let section =
        entries().filter(|(_, value)| *value == path).find_map(|(key, _)| key.strip_suffix(".path"))?;
    let value =
        |name: &str| entries().find(|(key, _)| *key == format!("{section}.{name}")).map(|(_, value)| value);
    match value("update") {
        Some("none") => None,
        _ => value("url").map(str::to_owned),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_relative_submodule_is_found_beside_its_parent() {
        for (url, found) in [
            ("../c", "ssh://h/a/c"),
            ("../../c", "ssh://h/c"),
            ("./c", "ssh://h/a/b/c"),
            ("git://i/c", "git://i/c"),
        ] {
            assert_eq!(resolve("ssh://h/a/b/", url), found);
        }
    }
}

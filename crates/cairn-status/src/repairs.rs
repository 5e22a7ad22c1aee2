//! What must be put right with git before anybody signs. These commands decide nothing: whatever they bring back is
//! verified and shown like any other file.

use crate::agenda::{Agenda, Duty, Task};
use cairn_core::text::quote;
use cairn_core::{Digest, Result};
use cairn_fetch::git::Git;
use cairn_review::history::History;
use cairn_sign::policy::Proposal;
use cairn_sign::reviews::Release;
use cairn_trust::directory::{SETS, read_root, root_directory};
use cairn_trust::past::FILE as PAST;
use cairn_trust::{Evidence, Gate, Judge, KnownRoot, MAX_FILE, inputs};
use cairn_workspace::Workspace;
use std::collections::BTreeSet;
use std::path::Path;

/// A task for each file that git could not merge.
pub fn conflicts(root: &Path) -> Vec<Task> {
    let git = Git::Clone(root);
    let unmerged = git.text(&["ls-files", "--unmerged", "-z"]).unwrap_or_default();
    let paths: BTreeSet<&str> =
        unmerged.split('\0').filter_map(|line| Some(line.split_once('\t')?.1)).collect();
    let task = |path: &str| {
        let sides = [2, 3].map(|stage| git.run(&["cat-file", "blob", &format!(":{stage}:./{path}")]).ok());
        let command =
            resolution(path, sides.each_ref().map(Option::as_deref), |side| signatures(root, path, side));
        let by_hand = if command.is_some() { "" } else { " (edit it, then git add it)" };
        let text = format!("a resolution of the merge conflict in {path}{by_hand}");
        Task { command: command.map(|command| at_top(root, command)), ..Task::new(Duty::Resolve, text) }
    };
    paths.into_iter().map(task).collect()
}

/// The command that resolves a conflict in a file that cairn wrote. `sides` are git's "ours" and "theirs".
fn resolution(path: &str, sides: [Option<&[u8]>; 2], signatures: impl Fn(&[u8]) -> usize) -> Option<String> {
    let file = quote(path);
    let take = |side: &str| format!("git checkout --{side} -- {file} && git add -- {file}");
    let generated = ["digests/", "signatures/", "snapshots/", "trust/root/", &format!("trust/{PAST}")];
    if !generated.iter().any(|top| path.starts_with(top)) {
        return None;
    }
    Some(match (sides, path.strip_suffix(".sig")) {
        ([None, None], _) => format!("git rm -- {file}"),
        ([Some(_), None], _) => take("ours"),
        // Either may be an objection, so both stay.
        ([Some(_), Some(theirs)], Some(stem)) => {
            let copy = quote(&format!("{stem}.{:.16}.sig", Digest::of(theirs).hex()));
            format!("git show :3:./{file} >{copy} && git add -- {copy} && {}", take("ours"))
        }
        // One of two roots may be in force already.
        ([Some(ours), Some(theirs)], None) if signatures(ours) > signatures(theirs) => take("ours"),
        // Status asks again for the digests, or the root, that this drops.
        ([_, Some(_)], _) => take("theirs"),
    })
}

/// How many signature files beside `path` contain this version of it.
fn signatures(root: &Path, path: &str, document: &[u8]) -> usize {
    let (evidence, (directory, _)) = (Evidence::tree(root), path.rsplit_once('/').unwrap_or_default());
    let names = evidence.signature_names(directory).unwrap_or_default();
    let files = names.iter().filter_map(|name| evidence.read(&format!("{directory}/{name}"), MAX_FILE).ok());
    let head = head(document);
    files.filter(|file| !head.is_empty() && file.windows(head.len()).any(|part| part == head)).count()
}

/// gpg may split a long root document into packets, but the beginning has its expiry to the second.
fn head(document: &[u8]) -> &[u8] {
    &document[..document.len().min(400)]
}

/// A task for each file that makes this clone's definition differ from everybody else's. Signing that definition would
/// only make the others start another snapshot.
pub fn ignored_files(workspace: &Workspace, agenda: &Agenda) -> Result<Vec<Task>> {
    let due: BTreeSet<_> = agenda.tasks.iter().filter_map(|task| task.package.as_ref()).collect();
    if due.is_empty() {
        return Ok(Vec::new());
    }
    let root = workspace.root()?;
    let task = |(_, path): (_, String)| {
        let (command, to_keep) = match path.ends_with('/') {
            true => ("rmdir", "put a file into it"),
            false => ("git stash push --all", "use git add --force"),
        };
        let text = format!(
            "the removal of {path}, which git ignores and so nobody else gets (to keep it, {to_keep})"
        );
        Task {
            command: Some(at_top(root, format!("{command} -- {}", quote(&path)))),
            ..Task::new(Duty::Repair, text)
        }
    };
    Ok(workspace.ignored_files().into_iter().filter(|(name, _)| due.contains(name)).map(task).collect())
}

/// A task if the tree lacks the snapshot that this machine verified last.
pub fn lost_snapshot(workspace: &Workspace, judge: &Judge) -> Result<Option<Task>> {
    let Some(seen) = workspace.state()?.read()?.snapshot else { return Ok(None) };
    if judge.last_complete().is_some_and(|last| last.number >= seen.number) && !rests_on_memory(judge) {
        return Ok(None);
    }
    let (root, directory) = (workspace.root()?, format!("snapshots/{}", seen.number));
    // Whoever deleted it may have put other signatures in its place since.
    let commit = signing_commits(root, &directory, "A")
        .into_iter()
        .find(|commit| differs(root, commit, "DM", &directory));
    let command = commit.map(|commit| {
        // Files in the other two are named by their contents, so nothing newer is overwritten.
        let mut paths = vec![directory.as_str(), inputs::DIRECTORY, SETS];
        paths.retain(|path| differs(root, &commit, "DM", path));
        at_top(root, format!("git restore --overlay --source={commit} -- {}", paths.join(" ")))
    });
    let how = if command.is_some() { "" } else { " (pull, or merge the branch that has it)" };
    let text = format!("the return of {directory}, which was verified here before{how}");
    Ok(Some(Task { command, ..Task::new(Duty::Recover, text) }))
}

/// Whether the last snapshot is complete only with signatures that were learned from a site. The next command will
/// not have them.
fn rests_on_memory(judge: &Judge) -> bool {
    let complete = |judge: &Judge| judge.recent.iter().find(|one| one.is_complete).map(|one| one.seen.number);
    match &judge.trust.evidence {
        Evidence::Completed(tree, learned) if !learned.files.is_empty() => {
            let alone = Judge::open(tree, Some(judge.trust.known), None, judge.now);
            alone.is_ok_and(|alone| complete(&alone) < complete(judge))
        }
        _ => false,
    }
}

/// The command that brings `trust/` back to the root that this machine accepted last.
pub fn restore_trust(workspace: &Workspace) -> Option<String> {
    let known = workspace.state().ok()?.read().ok()?.root?;
    let root = workspace.root().ok()?;
    let commit = commit_of_root(root, known)?;
    if !differs(root, &commit, "ADM", "trust") {
        return None;
    }
    let (restore, next) = (format!("git restore --source={commit}"), root_directory(known.version + 1));
    let is_overwritten =
        read_root(&Evidence::tree(root), known.version).is_ok_and(|(_, found)| found != known.digest);
    let uncommitted = Git::Clone(root).text(&["ls-files", "--others", "--", &next]).unwrap_or_default();
    let command = if is_overwritten {
        // Somebody proposed a change before they knew that this root was complete. It becomes the next root.
        format!("{restore} -- trust/root")
    } else if uncommitted.is_empty() {
        format!("{restore} -- trust")
    } else {
        // Half of a refused root would stop every command. git cleans only directories that its index lacks.
        format!("{restore} --staged --worktree -- trust && git clean -fdq -- {next} trust/{PAST}")
    };
    Some(at_top(root, command))
}

/// The newest of the commits in which this very root has the most signature files.
fn commit_of_root(root: &Path, known: KnownRoot) -> Option<String> {
    let (git, directory) = (Git::Clone(root), root_directory(known.version));
    let with_count = |commit: String| {
        let document = git.run(&["cat-file", "blob", &format!("{commit}:./{directory}/root.json")]).ok()?;
        if Digest::of(&document) != known.digest {
            return None;
        }
        let head = String::from_utf8_lossy(head(&document));
        let files = git.text(&["grep", "-alF", "-e", &head, &commit, "--", &directory]).unwrap_or_default();
        Some((files.lines().count(), commit))
    };
    let commits = signing_commits(root, &directory, "AM").into_iter().rev().filter_map(with_count);
    commits.max_by_key(|(count, _)| *count).map(|(_, commit)| commit)
}

/// A task if so many people were deleted from `trust/keys` that no next root can be signed.
pub fn lost_people(workspace: &Workspace, proposal: &Proposal) -> Option<Task> {
    let root = proposal.accepted.as_ref()?;
    let left = root.people.keys().filter(|id| proposal.people.get(id).is_some()).count();
    if left >= root.threshold {
        return None;
    }
    let text = format!("the return of the people of root {} to trust/keys", root.version);
    Some(Task { command: restore_trust(workspace), ..Task::new(Duty::Recover, text) })
}

pub fn refusing_a_root(workspace: &Workspace) -> Option<String> {
    restore_trust(workspace).map(|command| format!("To refuse the change to trust/ instead: {command}"))
}

/// The commits that added (A) or modified (M) a signature in a directory, as `kinds` selects, newest first.
fn signing_commits(root: &Path, directory: &str, kinds: &str) -> Vec<String> {
    let signatures = format!("{directory}/*.sig");
    let log =
        ["log", "--full-history", "--no-renames", "--diff-filter", kinds, "--format=%H", "--", &signatures];
    Git::Clone(root).text(&log).unwrap_or_default().lines().map(str::to_owned).collect()
}

/// Whether a file below `path` was added (A), deleted (D) or modified (M) since a commit, as `kinds` selects.
fn differs(root: &Path, commit: &str, kinds: &str, path: &str) -> bool {
    let diff = ["diff", "--name-only", "--no-renames", "--diff-filter", kinds, commit, "--", path];
    Git::Clone(root).text(&diff).is_ok_and(|names| !names.is_empty())
}

/// Gives each step back the command that returns to the last release, if that release is still good. Returns advice
/// for those who mean to go back.
pub fn undo_steps_back(workspace: &Workspace, gate: &Gate, agenda: &mut Agenda) -> Result<Option<String>> {
    if !agenda.has_any(Duty::StepBack) {
        return Ok(None);
    }
    let (root, judge, other) = (workspace.root()?, gate.judge()?, workspace.on(workspace.platform().other()));
    let command = |task: &Task| {
        let (name, gate) = (task.package.as_ref()?, gate.on(task.platform?));
        let subject = gate.subject(name)?;
        let last = Release::all(judge, subject).into_iter().next()?;
        if !last.was_read(judge, subject) || judge.names_withdrawn(last.image) {
            return None;
        }
        let side = if gate.platform() == workspace.platform() { workspace } else { &other };
        History::new(root, side.tree().ok()?.packages.get(name)?).restore_command(&subject.text, &last.text?)
    };
    for task in agenda.tasks.iter_mut().filter(|task| task.duty == Duty::StepBack) {
        task.command = command(task).map(|command| at_top(root, command));
    }
    let advice = "Status asks for no signatures during a step back. If the team does want the older files, \
                  give them a new version number, so that they are reviewed and released like any update.";
    Ok(Some(advice.to_owned()))
}

/// Makes a command with paths from the top of the tree work in the current directory.
fn at_top(root: &Path, command: String) -> String {
    match std::env::current_dir() {
        Ok(here) if here == root => command,
        _ => format!("(cd {} && {command})", quote(&root.to_string_lossy())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_resolved_conflict_loses_no_signature_and_overrides_no_person_s_edit() {
        let (signed, other) = (Some(&b"signed"[..]), Some(&b"other"[..]));
        for (path, sides, start) in [
            ("packages/core/lib/Containerfile", [signed, other], None),
            ("trust/policy.toml", [signed, other], None),
            ("trust/past.txt", [other, other], Some("git checkout --theirs")),
            ("digests/core.txt", [other, other], Some("git checkout --theirs")),
            ("trust/root/2/root.json", [signed, other], Some("git checkout --ours")),
            ("trust/root/2/root.json", [other, signed], Some("git checkout --theirs")),
            (
                "snapshots/2/ada.sig",
                [signed, other],
                Some("git show :3:./snapshots/2/ada.sig >snapshots/2/ada."),
            ),
            ("snapshots/2/ada.sig", [other, None], Some("git checkout --ours")),
            ("snapshots/2/ada.sig", [None, other], Some("git checkout --theirs")),
        ] {
            let command = resolution(path, sides, |side| usize::from(Some(side) == signed));
            assert_eq!(
                command.as_ref().map(|command| &command[..start.map_or(0, str::len)]),
                start,
                "{path}"
            );
        }
    }
}

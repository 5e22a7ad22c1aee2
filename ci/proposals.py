"""Digests that the tree lacks, on a branch at CAIRN_REMOTE that is always one commit ahead of the tree."""

import os
import tempfile

from commands import Failed, cairn, online, output, say
from tree import Package


def resume(architecture: str) -> None:
    """Takes over those of an earlier job, if they are for the same definitions and change no recorded digest."""
    remote, branch = os.environ.get("CAIRN_REMOTE"), f"refs/heads/digests/{architecture}"
    if not remote or branch not in online("git", "ls-remote", remote, branch, timeout=120):
        return
    online("git", "fetch", "--quiet", remote, branch, timeout=600)
    edited = output("git", "diff", "--name-only", "FETCH_HEAD^", "HEAD", "--", "packages", "digests", "ported-*.txt")
    changes = [line.split() for line in output("git", "diff", "--numstat", "HEAD", "FETCH_HEAD", "--", "digests").splitlines()]
    if changes and not edited and all(removed == "0" for _, removed, _ in changes):
        output("git", "restore", "--source=FETCH_HEAD", "--", *(file for _, _, file in changes))


def add(package: Package) -> None:
    """Records the digest of a finished build, and pushes the branch."""
    remote, branch = os.environ.get("CAIRN_REMOTE"), f"digests/{package.architecture}"
    if not remote:
        raise Failed("it has no recorded digest, and there is no CAIRN_REMOTE to propose one to")
    online(*cairn(package.architecture, "--quiet", "build", "--update", package.name))
    with tempfile.TemporaryDirectory() as directory:
        # With an index of its own, so that the commit of the signatures does not get these digests.
        env = os.environ | {"GIT_INDEX_FILE": f"{directory}/index"}
        output("git", "read-tree", "HEAD", env=env)
        output("git", "add", "digests", env=env)
        files = output("git", "write-tree", env=env)
    author = ["-c", "user.name=cairn", "-c", "user.email=cairn@invalid"]
    commit = output("git", *author, "commit-tree", files, "-p", "HEAD", "-m", f"digests: record the missing images for linux/{package.architecture}")
    online("git", "push", "--quiet", "--force", remote, f"{commit}:refs/heads/{branch}", timeout=600)
    say(f"{package.name}: its digest is proposed on the branch {branch}")

"""Asks gpg and skopeo each distinct question once, and signs each image's votes once. All other commands run every time."""

import hashlib
import json
import re
import shutil
from pathlib import Path

from world import ENVIRONMENT, WORK, World, published

# The keyring never changes.
GPG = """#!/bin/sh
case "$*" in
*--list-keys*) for key; do :; done ;;
*) exec {gpg} "$@" ;;
esac
answer="$0.$key"
[ -e "$answer" ] || {{ {gpg} "$@" >"$answer.$$" && mv "$answer.$$" "$answer"; }} || exit
while IFS= read -r line; do printf '%s\\n' "$line"; done <"$answer"
"""
VOTES: dict[str, dict[Path, bytes]] = {}
SKOPEO_ANSWERS: dict[bytes, bool] = {}


def remember_gpg() -> None:
    script = WORK / "memo/gpg"
    script.parent.mkdir()
    script.write_text(GPG.format(gpg=shutil.which("gpg")))
    script.chmod(0o755)
    ENVIRONMENT["PATH"] = f"{script.parent}:{ENVIRONMENT['PATH']}"


def vouch(world: World, name: str, image: str) -> None:
    if image not in VOTES:
        before = set(world.tree.glob("signatures/*/*/*.sig"))
        world.vouch(name)
        VOTES[image] = {file: file.read_bytes() for file in set(world.tree.glob("signatures/*/*/*.sig")) - before}
    for file, content in VOTES[image].items():
        file.parent.mkdir(exist_ok=True)
        file.write_bytes(content)


def policy_for(world: World, image: str) -> object:
    """The exported policy, with the rules for other digests and for tags reduced to their distinct forms."""

    def members(pairs: list[tuple[str, object]]) -> list[tuple[str, str]]:
        assert len(dict(pairs)) == len(pairs), "skopeo refuses a key that appears twice"
        other = rf"(?!{image[7:]})[0-9a-f]{{64}}$|:[0-9]+$"
        return sorted({(re.sub(other, "*", key), repr(value)) for key, value in pairs})

    return json.loads((world.export / "policy-with-keys.json").read_text(), object_pairs_hook=members)


def skopeo_takes(world: World, name: str, image: str) -> bool:
    """The question is the policy and every file that skopeo can ask for."""
    paths = ["/v2/", f"/extensions/v2/{name}/signatures/{image}", f"/v2/{name}/manifests/{image}"]
    manifest = json.loads(published(paths[-1]))
    paths += [f"/v2/{name}/blobs/{blob['digest']}" for blob in (manifest["config"], *manifest["layers"])]
    question = [policy_for(world, image), *paths, *map(published, paths)]
    key = hashlib.sha256(repr(question).encode()).digest()
    if key not in SKOPEO_ANSWERS:
        SKOPEO_ANSWERS[key] = world.skopeo_takes(f"{name}@{image}")
    return SKOPEO_ANSWERS[key]

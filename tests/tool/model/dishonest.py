"""What one party can do with its own key and its own write access. Any of its commands may be refused."""

import json
import random
import re
import shutil
from collections.abc import Callable
from pathlib import Path

import registry
from users import Users
from world import (
    LIB,
    PLATFORMS,
    REGISTRY,
    ROOT,
    SITE,
    SITE_FILES,
    WEB,
    WORK,
    blob,
    clone,
    define,
    digests_file,
    recorded,
)

Move = Callable[[], None]


class Committer:
    """A member, or a build machine, with a key and the right to push."""

    def __init__(self, who: str, users: Users, dice: random.Random) -> None:
        self.who, self.team, self.world, self.dice, self.tree = who, users.team, users.world, dice, clone(who)

    def moves(self) -> list[Move]:
        packages = [self.slip_in, self.slip_in, self.contribute, self.revert, self.vote_for_other_bytes, self.drop]
        return [*packages, self.erase, self.erase, self.undo, self.withdraw, self.take_over, self.weaken, self.litter]

    def make(self, move: Move) -> None:
        self.world.run(self.who, "git fetch -q && git reset -q --hard origin/main")
        # It need not keep its own client's memory.
        for memory in (ROOT / self.who / "store").glob("trust*"):
            remove(memory)
        move()
        self.world.commit(self.who)
        self.world.push(self.who)

    def cairn(self, arguments: str, platform: str = PLATFORMS[0]) -> None:
        self.world.attempt(self.who, f"cairn --platform {platform} {arguments}")

    def sign_something(self) -> None:
        flags = self.dice.choice(["", "--vote", "--propose --vote --snapshot", "--review --vote --snapshot"])
        for platform in PLATFORMS[: self.dice.choice([1, 2, 2])]:
            self.cairn("build --update", platform)
            if flags:
                self.cairn(f"sign --as {self.who} {flags} {LIB} {WEB}", platform)

    def slip_in(self) -> None:
        name, text = self.dice.choice([LIB, WEB]), f"echo {self.world.mark('evil')}"
        define(self.who, name, text + self.dice.choice(["", "\n#\0", "\n" + "\0" * 200, "\r\x1b[2K"]))
        if self.dice.random() < 0.3:
            self.cairn("build --update")
            self.world.commit(self.who)
            self.add_comment(name)
        self.sign_something()

    def add_comment(self, name: str) -> None:
        with (self.tree / "packages" / name / "Containerfile").open("a") as recipe:
            recipe.write("# Only a comment.\n")

    def contribute(self) -> None:
        """A harmless change needs a second reader too."""
        self.team.write(self.who, self.dice.choice([LIB, WEB]))
        self.sign_something()

    def revert(self) -> None:
        paths = self.dice.choice(["packages digests", "packages digests", "packages", "digests", "."])
        self.world.run(self.who, f"git restore --source=first-release -- {paths}")
        if paths != "digests" and self.dice.random() < 0.3:
            self.add_comment(LIB)
        self.cairn(f"sign --as {self.who} --snapshot")

    def vote_for_other_bytes(self) -> None:
        """Signs by hand that the team's definition gave an evil image."""
        self.world.object_to(WEB)
        self.cairn("build")
        before = set(self.tree.glob("signatures/pallet-web/*/*.sig"))
        self.cairn(f"sign --as {self.who} {WEB}")
        real, evil = recorded(self.who, PLATFORMS[0]), recorded("forger", PLATFORMS[0])
        for file in set(self.tree.glob("signatures/pallet-web/*/*.sig")) - before:
            file.write_text(file.read_text().splitlines()[0].replace(real, evil) + "\n")
            armor = self.world.run(self.who, f"ssh-keygen -q -Y sign -n cairn -f ../.ssh/id_ed25519 <{file};")
            file.write_text(file.read_text() + armor)
        if self.dice.random() < 0.5:
            shutil.copy(digests_file("forger", PLATFORMS[0]), digests_file(self.who, PLATFORMS[0]))
            self.cairn(f"sign --as {self.who} --snapshot")

    def drop(self) -> None:
        digests_file(self.who, self.dice.choice(PLATFORMS)).write_text("")
        if self.dice.random() < 0.5:
            remove(self.tree / "packages" / WEB)
        self.cairn(f"sign --as {self.who} --snapshot")

    def erase(self) -> None:
        snapshots = sorted(self.tree.glob("snapshots/*"), key=lambda path: int(path.name))
        news = [*snapshots[len(list(WORK.glob("start/ada/clone/snapshots/*"))) :], self.tree / "signatures/withdrawals"]
        others = [[self.tree / "signatures" / name] for name in ("sets", "definitions", "pallet-web")]
        for path in self.dice.choice([news, news, news, snapshots[-1:], snapshots[:1], *others]):
            remove(path)

    def undo(self) -> None:
        self.cairn(f"withdraw --as {self.who} --undo {LIB} {WEB}")

    def withdraw(self) -> None:
        name = self.dice.choice([LIB, WEB])
        self.world.object_to(name)
        self.cairn(f"withdraw --as {self.who} {name}")

    def take_over(self) -> None:
        """Makes up a team, which signs the next root and an evil release."""
        remove(self.tree / "trust/keys")
        roles = "--role maintainer --role reviewer --role reproducer --role root"
        opinions = {"mallory": "--propose", "mallory2": "--review"}
        for name in opinions:
            self.cairn(f"key add {name} --organisation {name} {roles} --ssh {self.world.ssh_key(self.who, name)}")
        self.cairn("policy propose --threshold 2")
        for name in opinions:
            self.cairn(f"policy sign --as {name}")
        define(self.who, WEB, self.world.mark("evil"))
        self.cairn("build --update")
        for name, opinion in opinions.items():
            self.cairn(f"sign --as {name} {opinion} --vote --snapshot {LIB} {WEB}")

    def weaken(self) -> None:
        policy = self.tree / "trust/policy.toml"
        policy.write_text(re.sub("(reproducers|organisations) = 2", r"\1 = 1", policy.read_text()))
        for line in ["policy propose", f"policy sign --as {self.who}"][: self.dice.randrange(3)]:
            self.cairn(line)

    def litter(self) -> None:
        file = self.tree / "snapshots" / self.dice.choice(["9223372036854775806/note", "3/junk.sig", "40/junk.sig"])
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text("junk")


class Host:
    """Whoever runs the site and the registry. It has no key."""

    def __init__(self, users: Users, dice: random.Random) -> None:
        self.users, self.dice, self.registry_at_start = users, dice, dict(registry.STORED)

    def moves(self) -> list[Move]:
        return [self.replay, self.replay, self.move_tag, self.forge_index, self.lose_evidence]

    def make(self, move: Move) -> None:
        move()

    def forget(self) -> None:
        for place in SITE, REGISTRY:
            self.users.knowledge(place).clear()

    def replay(self) -> None:
        remove(SITE_FILES)
        shutil.copytree(WORK / self.dice.choice(["first-site", "start/site", "start/site"]), SITE_FILES, symlinks=True)
        registry.STORED.update(self.registry_at_start)
        self.forget()

    def lose_evidence(self) -> None:
        remove(SITE_FILES / "evidence.sha256")
        (SITE_FILES / "evidence.gz").write_bytes(b"")
        self.forget()

    def move_tag(self) -> None:
        self.serve_as_latest(blob(recorded("forger", PLATFORMS[0])))

    def forge_index(self) -> None:
        index = json.loads((SITE_FILES / f"v2/{WEB}/manifests/latest").read_bytes())
        for entry in index.get("manifests", [])[:1]:
            entry[self.dice.choice(["digest", "Digest"])] = recorded("forger", PLATFORMS[0])
        self.serve_as_latest(json.dumps(index, separators=(",", ":")).encode())

    def serve_as_latest(self, manifest: bytes) -> None:
        digest, tag, listing = registry.digest(manifest), f"v2/{WEB}/manifests/latest", SITE_FILES / "index.json"
        for file in (ROOT / "forger/store/blobs/sha256").iterdir():
            (SITE_FILES / "blobs/sha256" / file.name).write_bytes(file.read_bytes())
            registry.STORED[f"/v2/{WEB}/blobs/sha256:{file.name}"] = "application/octet-stream", file.read_bytes()
        listing.write_text(listing.read_text().replace(registry.digest((SITE_FILES / tag).read_bytes()), digest))
        for path in tag, f"v2/{WEB}/manifests/{digest}", f"blobs/sha256/{digest[7:]}":
            remove(SITE_FILES / path)
            (SITE_FILES / path).write_bytes(manifest)
        registry.STORED[f"/{tag}"] = json.loads(manifest)["mediaType"], manifest


def remove(path: Path) -> None:
    if path.is_dir():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)

"""Plays random histories with the real cairn, gpg and skopeo, and compares them with a model.

    PYTHONPATH=tests/lib python3 tests/tool/gate/histories.py [FIRST_SEED [COUNT]]

A seed decides the steps and which are killed. Ranges of seeds are independent, so they can run side by side.
Long ranges cost less for each history (memo.py), and so does TMPDIR=/dev/shm.
"""

import dataclasses
import os
import random
import sys
import time

import memo
from world import BASE, HOST, TOP, World, signed

STEPS = 10
WEIGHTS = {"release": 4, "update": 2, "vouch": 2, "snapshot": 3, "dispute": 2, "settle": 2, "withdraw": 1, "expire": 1}


@dataclasses.dataclass(eq=False)
class Image:
    name: str
    digest: str
    below: "Image | None"
    vouched: bool = False
    disputed: bool = False
    was_listed: bool = False
    withdrawn: bool = False

    def chain(self) -> "list[Image]":
        return [self, self.below] if self.below else [self]


class Model:
    """The rule of docs/trust.md for two packages, without files or signatures."""

    def __init__(self) -> None:
        self.images: dict[str, Image] = {}
        self.recorded: dict[str, Image] = {}
        self.listed: list[Image] = []
        self.named: set[Image] = set()
        self.fresh = True

    def current(self) -> list[Image]:
        return list(self.recorded.values()) if BASE in self.recorded else []

    def snapshot(self) -> None:
        objections = {image for image in self.current() + self.listed if image.disputed} - self.named
        listed = [image for image in self.current() if not image.disputed]
        dropped = {image.name for image in self.listed} - {image.name for image in [*listed, *objections]}
        for image in self.images.values():
            image.withdrawn |= image.was_listed and image.name in dropped
        for image in listed:
            image.was_listed, image.withdrawn = True, False
        self.listed, self.named, self.fresh = listed, self.named | objections, True

    def is_rejected(self, image: Image) -> bool:
        return any(one.disputed or one.withdrawn or one.name not in self.recorded for one in image.chain())

    def verdict(self, image: Image) -> str:
        was_trusted = all(one.vouched and one.was_listed for one in image.chain())
        if not self.fresh or self.is_rejected(image) or not was_trusted:
            return "no"
        if any(one in self.current() and one not in self.listed for one in image.chain()):
            return "no"
        return "trusted" if image in self.current() else "replaced"


class History:
    def __init__(self, seed: int) -> None:
        self.random, self.world, self.model = random.Random(seed), World(signed()), Model()
        self.version, self.command_seconds = 1, 0.05
        self.note_recorded()
        for image in self.model.current():
            image.vouched = True
        self.model.snapshot()
        self.published = set(self.model.current())

    def note_recorded(self) -> None:
        below = None
        for name in BASE, TOP:
            digest = self.world.recorded(name)
            below = self.model.recorded[name] = self.model.images.setdefault(digest, Image(name, digest, below))

    def perhaps_kill(self, who: str, *words: object) -> None:
        """Sometimes starts a command and kills it. The store must verify, and tags must name whole images."""
        if self.random.random() < 0.3:
            self.world.attempt(who, *words, kill_after=self.random.uniform(0.2, 2) * self.command_seconds)
            self.world.cairn(who, "fsck")
            self.check_tags()

    def update(self, name: str) -> None:
        self.version += 1
        self.world.define(name, str(self.version))
        self.perhaps_kill("ada", "build", "--update")
        self.world.cairn("ada", "build", "--update")
        self.note_recorded()

    def release(self, name: str) -> None:
        self.update(name)
        self.vouch(BASE, TOP)
        self.snapshot(name)

    def vouch(self, *names: str) -> None:
        for image in self.model.current():
            if image.name in names and not image.vouched:
                memo.vouch(self.world, image.name, image.digest)
                image.vouched = True

    def snapshot(self, _: str) -> None:
        self.perhaps_kill("ada", "sign", "--snapshot")
        self.world.snapshot()
        self.model.snapshot()

    def dispute(self, name: str) -> None:
        image = self.model.recorded.get(name)
        if image in self.model.current() and not image.disputed:
            self.world.dispute(name)
            image.disputed = True

    def settle(self, _: str) -> None:
        for image in self.model.current():
            if image.disputed:
                self.world.cairn("ada", "sign", "--settle", image.digest, image.name)
                image.disputed = False
                self.model.named.discard(image)

    def withdraw(self, name: str) -> None:
        if self.model.recorded.pop(name, None):
            self.world.record(name, None)

    def expire(self, _: str) -> None:
        self.world.days += 31
        self.model.fresh = False

    def check_verify_and_pull(self) -> None:
        model, started = self.model, time.monotonic()
        answers = self.world.verify(*(f"{image.name}@{image.digest}" for image in model.images.values()))
        self.command_seconds = time.monotonic() - started
        assert len(answers) == len(model.images), answers
        for answer in answers:
            said = answer["verdict"] if answer["verdict"] in ("trusted", "replaced") else "no"
            assert said == model.verdict(model.images[answer["image"]]), answer
        for name in BASE, TOP:
            image, unvouched = model.recorded.get(name), self.random.random() < 0.3
            # ada's store has every image, so only the gate can refuse.
            pull = ["pull", name, "--from", f"http://{HOST}", "--from", self.world.root / "ada"]
            self.perhaps_kill("uma", *pull)
            ended = self.world.attempt("uma", *pull, *["--unvouched"] * unvouched)
            may = image and model.fresh and not model.is_rejected(image)
            may = may and (unvouched or model.verdict(image) == "trusted")
            assert (ended.returncode == 0) == bool(may), ended

    def check_tags(self) -> None:
        for name in BASE, TOP:
            image = self.model.images[self.world.tagged(name, "latest")]
            assert image in self.published, f"latest moved to {image}"
            assert (self.world.site / "v2" / name / "blobs" / image.digest).is_file(), image

    def publish(self) -> None:
        self.published |= {image for image in self.model.current() if self.model.verdict(image) == "trusted"}
        self.perhaps_kill("ada", "publish", self.world.site)
        self.world.publish()
        self.world.export_policy()
        self.check_tags()
        for image in self.published:
            may = self.model.verdict(image) != "no"
            assert memo.skopeo_takes(self.world, image.name, image.digest) == may, f"skopeo and {image}"

    def play(self) -> None:
        for number in range(1, STEPS + 1):
            (step,) = self.random.choices(list(WEIGHTS), list(WEIGHTS.values()))
            name = self.random.choice([BASE, TOP])
            print(f" {step} {name};", end="", flush=True)
            getattr(self, step)(name)
            self.check_verify_and_pull()
            if number == STEPS or self.random.random() < 0.25:
                print(" publish;", end="", flush=True)
                self.publish()


def main(first: int = 1, count: int = 5) -> None:
    signed()
    memo.remember_gpg()
    for seed in range(first, first + count):
        print(f"\nseed {seed}:", end="")
        History(seed).play()
    print(f"\n{count} histories passed in {sum(os.times()[:4]):.1f} CPU seconds")


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))

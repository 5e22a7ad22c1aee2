"""A release is all or nothing, in a registry and in a directory, and bad news waits for neither images nor one person."""

import itertools
import json
import shutil
import unittest

from programs import need
from team import HOST, PALLET, SITE, WORK, WORLD, Team, free_port, start_server

DOCS = "core/docs"


def release_both(team: Team) -> None:
    """A release that replaces two images."""
    for name in PALLET, DOCS:
        team.define(name, "second")
    team.turn("ada", "cairn build --update && cairn sign --as ada --propose --vote --snapshot")
    team.turn("bob", "cairn build && cairn review --as bob --due && cairn sign --as bob --review --vote --snapshot")
    team.pull("ada")


class Directory(unittest.TestCase):
    def test_tags_and_snapshot_wait_for_the_last_image(self) -> None:
        team = Team()
        images = f"{PALLET}:latest", f"{PALLET}@{team.image()}", f"{DOCS}:latest"
        release_both(team)
        self.assertIn("users keep the last release", team.run("ada", f"cairn publish {SITE} app"))
        self.assertEqual([team.verdict(image) for image in images], ["trusted"] * 3)
        team.run("ada", f"cairn publish {SITE} docs")
        self.assertEqual([team.verdict(image) for image in images], ["trusted", "replaced", "trusted"])
        self.assertIn(team.image(), team.run("uma", f"cairn verify --json {HOST}/{PALLET}:latest"))


class Registry(unittest.TestCase):
    port = free_port()
    paths = itertools.count()

    @classmethod
    def setUpClass(cls) -> None:
        need("skopeo")
        storage = f"storage: {{filesystem: {{rootdirectory: {WORK}/destinations}}}}"
        (WORK / "destinations.yml").write_text(f'version: 0.1\n{storage}\nhttp: {{addr: "127.0.0.1:{cls.port}"}}\n')
        start_server(cls.port, need("docker-registry"), "serve", WORK / "destinations.yml")

    def setUp(self) -> None:
        self.team, self.place = Team(), f"127.0.0.1:{self.port}/team{next(self.paths)}"
        self.push = f"cairn push http://{self.place}"
        self.team.run("ada", self.push)

    def verdict(self, image: str) -> str:
        said = self.team.run("uma", f"cairn --quiet verify --json {self.place}/{image} --root {self.team.fingerprint}", None)
        return json.loads(said[said.index("{") :].splitlines()[0])["verdict"]

    def test_an_interrupted_push_refuses_nobody_and_the_next_one_finishes_it(self) -> None:
        team, old = self.team, self.team.image()
        release_both(team)
        (WORLD / "faulty").mkdir()
        (WORLD / "faulty/skopeo").write_text(f'#!/bin/sh\ncase "$*" in *copy*docker://*$REFUSED*) exit 1 ;; esac\nexec {shutil.which("skopeo")} "$@"\n')
        (WORLD / "faulty/skopeo").chmod(0o755)
        for refused in f"{PALLET}@", "cairn-evidence:latest":
            team.run("ada", f"REFUSED={refused} PATH={WORLD}/faulty:$PATH {self.push}", 1)
            self.assertEqual([self.verdict(image) for image in (f"{PALLET}@{old}", f"{PALLET}:latest", f"{DOCS}:latest")], ["trusted"] * 3, refused)
        team.run("ada", f"{self.push} --home {WORLD}/empty")
        self.assertEqual([self.verdict(image) for image in (f"{PALLET}@{old}", f"{PALLET}:latest", f"{DOCS}:latest")], ["replaced", "trusted", "trusted"])

    def test_a_withdrawal_does_not_wait_with_the_release(self) -> None:
        team, old = self.team, self.team.image()
        release_both(team)
        team.turn("ada", f"cairn withdraw --as ada {PALLET}@{old}")
        self.assertIn("users keep the last release", team.run("ada", f"{self.push} --home {WORLD}/empty"))
        self.assertEqual([self.verdict(f"{PALLET}@{old}"), self.verdict(f"{DOCS}:latest")], ["withdrawn", "trusted"])

    def test_status_names_every_registry_to_every_maintainer(self) -> None:
        team, other = self.team, f"{self.push}-other"
        team.run("ada", other)
        team.turn("ada", f"echo 'mirrors = [\"{self.place}\"]' >catalogue.toml && cairn withdraw --as ada app")
        self.assertLessEqual({self.push, other}, set(team.status("ada")["next"]["ada"]))
        team.pull("bob")
        self.assertEqual(team.status("bob")["next"]["bob"][0], self.push)
        team.run("bob", self.push)
        self.assertEqual(self.verdict(f"{PALLET}@{team.image()}"), "withdrawn")

"""A vote means that the signer's own machine built the image."""

import shutil
import unittest

from programs import need, static_busybox
from world import TOP, World, run, signed

AGAIN = "building it again"


class Votes(unittest.TestCase):
    def setUp(self) -> None:
        self.world = World(signed())

    def define(self, command: str) -> None:
        """core/top holds what the command prints, as ada's machine got it."""
        stage = f'FROM scratch AS build\nCOPY busybox /\nRUN ["/busybox", "sh", "-c", "/busybox {command} >/out"]\n'
        self.world.define(TOP, "2", stage, "COPY --from=build /out /\n")
        shutil.copy(static_busybox(), self.world.recipe(TOP).parent)
        self.world.cairn("ada", "build", "--update", "--cpus=2", "--no-cache")

    def shell(self, line: str) -> None:
        run("sh", "-ec", f"cd {self.world.root}; {line}").check_returncode()

    def test_one_machines_build_never_becomes_a_second_vote(self) -> None:
        self.define("head -c 16 /dev/urandom")
        for copy in [
            "rm -r bob; cp -a ada bob",
            "cp -a ada/steps ada/blobs bob",
            # Only the steps are left, so bob's build writes a new record.
            "rm -r bob; cp -a ada bob; rm $(grep -l cairnBuildRecord bob/steps/*)",
        ]:
            with self.subTest(copy):
                self.shell(copy)
                self.world.cairn("bob", "build")
                self.assertIn(f"{TOP} dispute bob", self.world.cairn("bob", "sign"))

    def test_nothing_is_built_again_without_need(self) -> None:
        """Every store in a saved world is a copy."""
        world = self.world
        self.assertNotIn(AGAIN, world.cairn("bob", "sign"))
        self.assertIn(AGAIN, world.cairn("bob", "sign", TOP))
        self.shell("rm -rf dan; mv bob dan")
        self.assertNotIn(AGAIN, world.cairn("dan", "sign", TOP))
        world.cairn("ada", "reproduce", "--with=none", TOP)
        self.assertNotIn(AGAIN, world.cairn("ada", "sign", TOP))

    def test_a_machine_disputes_what_differed_once_whoever_agreed_before_or_after(self) -> None:
        world, key = self.world, self.world.root / "key"
        run(need("ssh-keygen"), "-q", "-t", "ed25519", "-N", "", "-f", key)
        world.cairn("ada", "key", "add", "robot", "--role=machine", f"--ssh={key}.pub")
        world.cairn("ada", "policy", "propose", "--threshold=1")
        world.cairn("ada", "policy", "sign", "--yes")
        self.define("nproc")
        for options, status in (["--same=cpus"], 0), ([], 3), (["--same=cpus"], 0):
            world.cairn("robot", "reproduce", "--with=none", "--cpus=2", *options, TOP, status=status)
        world.cairn("robot", "gc")
        said = world.cairn("robot", "sign", "--ssh-key", key)
        self.assertNotIn(f"{TOP} reproduction", said)
        self.assertEqual(world.verdict(TOP), "disputed")

"""Users stay served after an early snapshot, surplus proposals, and damage to a site's tags."""

import json
import os
import subprocess
import unittest

from world import BASE, CAIRN, ENVIRONMENT, HOST, TOP, World, signed

ARM = "--platform=linux/arm64"


class Service(unittest.TestCase):
    def setUp(self) -> None:
        self.world = World(signed())

    def status(self, who: str, *options: str) -> dict:
        return json.loads(self.world.attempt(who, "status", "--json", *options).stdout)

    def is_told_to_publish(self) -> bool:
        return any(" publish " in line for line in self.status("ada")["next"].get("ada", []))

    def decline(self, *words: object, earlier_questions: int = 0) -> str:
        """ada runs a command at a terminal, and answers its last question with no."""
        keyboard, terminal = os.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        os.write(keyboard, b"y\n" * earlier_questions + b"n\n")
        command = [CAIRN, "--tree", World.tree, "--home", World.root / "ada", *words]
        ended = subprocess.run(command, stdin=terminal, env=ENVIRONMENT, capture_output=True, text=True, check=False)
        self.assertEqual(ended.returncode, 1, ended.stderr)
        return ended.stderr

    def test_an_early_snapshot_is_not_published_unless_bad_news_must_go_out(self) -> None:
        world, warning = self.world, f"{TOP} lacks signatures for linux/arm64"
        world.cairn("ada", "build", "--update", ARM)
        world.vouch(ARM, BASE, TOP)
        world.snapshot()
        world.publish(ARM)
        world.define(TOP, "2")
        for platform in [], [ARM]:
            world.cairn("ada", "build", "--update", *platform)
        world.vouch(TOP)
        world.cairn("ada", "sign", "--propose", "--vote", ARM, TOP)
        self.assertIn(warning, self.decline("sign", "--as=ada", "--snapshot", earlier_questions=1))
        self.assertFalse((world.tree / "snapshots/3").exists())

        self.assertIn(warning, world.cairn("ada", "sign", "--snapshot"), "a script is only warned")
        self.assertIn(warning, self.decline("publish", world.site))
        self.assertFalse((world.site / "snapshots/3").exists())
        self.assertFalse(self.is_told_to_publish())
        world.dispute(BASE)
        self.assertTrue(self.is_told_to_publish())

    def test_status_has_a_way_out_when_every_reviewer_has_proposed(self) -> None:
        self.world.define(TOP, "2")
        self.world.cairn("ada", "build", "--update")
        for who, has_advice in ("ada", False), ("bob", True), ("dan", True):
            self.world.cairn(who, "sign", "--propose", TOP)
            self.assertEqual("a new comment" in str(self.status(who)["due"]), has_advice)

    def test_status_finds_a_moved_or_deleted_tag_and_publishing_repairs_it(self) -> None:
        manifests, live = World.site / "v2" / TOP / "manifests", f"--from=http://{HOST}"
        for tag, content in ("latest", (World.site / "v2" / BASE / "manifests/1").read_bytes()), ("1", None):
            (manifests / tag).unlink()
            if content:
                (manifests / tag).write_bytes(content)
            self.assertIn(f"the tag {TOP}:{tag} does not serve", str(self.status("bob", live)["due"]))
            self.assertTrue(self.is_told_to_publish())
            self.world.publish()
            self.assertEqual(self.status("ada", live)["due"], [])

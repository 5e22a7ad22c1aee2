"""Disputes and withdrawals survive edits, merges, stale clones and pending roots."""

import shutil
import unittest

from world import BASE, HOST, TOP, World, published, signed


def forget(world: World) -> None:
    """The tree loses all that has been signed since the first release."""
    for directory in "signatures", "snapshots":
        shutil.rmtree(world.tree / directory)
        shutil.copytree(signed() / "tree" / directory, world.tree / directory)


def withdraw_in_a_stale_clone(world: World) -> None:
    """What a merge leaves of it: the statement, and no recent snapshot that repeats it."""
    world.cairn("dan", "withdraw", BASE)
    shutil.rmtree(world.tree / "snapshots/2")


NEWS = {"withdrawn": withdraw_in_a_stale_clone, "disputed": lambda world: world.dispute(BASE)}


class BadNews(unittest.TestCase):
    def test_a_clone_remembers_what_it_has_seen_and_restores_it(self) -> None:
        for verdict, sign in NEWS.items():
            with self.subTest(verdict):
                world = World(signed())
                sign(world)
                world.cairn("ada", "policy", "export", world.export)
                forget(world)
                self.assertEqual(world.verdict(TOP), "trusted")
                for who in "ada", "dan":
                    world.cairn(who, "verify", TOP, status=4)
                self.assertIn("is restored", world.cairn("ada", "sign", "--snapshot"))
                self.assertEqual(world.verdict(TOP), verdict)

    def test_a_stale_clone_cannot_publish_over_bad_news(self) -> None:
        for verdict, sign in NEWS.items():
            with self.subTest(verdict):
                world = World(signed())
                sign(world)
                world.publish()
                forget(world)
                self.assertIn("stay published", world.publish(who="bob"))
                self.assertEqual(world.verify(TOP, f"--from=http://{HOST}")[0]["verdict"], verdict)
                self.assertNotIn(b"content", published(f"/extensions/v2/{TOP}/signatures/{world.recorded(TOP)}"))

    def test_a_pending_root_delays_no_bad_news(self) -> None:
        for verdict, sign in NEWS.items():
            with self.subTest(verdict):
                world = World(signed())
                # As in a tree that an earlier release set up.
                shutil.rmtree(world.tree / "trust/root/1/files")
                world.cairn("ada", "key", "retire", "dan")
                self.assertEqual(world.verdict(TOP), "trusted")
                sign(world)
                world.publish()
                self.assertEqual(world.verify(TOP, f"--from=http://{HOST}")[0]["verdict"], verdict)
                self.assertIn("this voids dan's", world.cairn("ada", "policy", "sign"))

    def test_only_a_settlement_ends_a_dispute_of_the_same_bytes(self) -> None:
        world = World(signed())
        world.dispute(BASE)
        world.recipe(BASE).write_text("# The same image.\n" + world.recipe(BASE).read_text())
        world.cairn("ada", "build", "--update")
        world.vouch(BASE)
        world.snapshot()
        self.assertEqual(world.verdict(BASE), "disputed")
        world.cairn("ada", "sign", "--settle", world.recorded(BASE), BASE)
        world.snapshot()
        self.assertEqual(world.verdict(TOP), "trusted")

    def test_a_withdrawal_releases_no_other_change_and_needs_no_readable_definition(self) -> None:
        for is_broken in False, True:
            world = World(signed())
            base, top = (f"{name}@{world.recorded(name)}" for name in (BASE, TOP))
            world.define(BASE, "2")
            world.cairn("ada", "build", "--update")
            if is_broken:
                world.recipe(TOP).write_text("nonsense")
            world.cairn("dan", "withdraw", top)
            (snapshot,) = world.tree.glob("snapshots/2/*")
            self.assertIn(base.split("@")[1].encode(), snapshot.read_bytes())
            self.assertEqual(world.verdict(top), "withdrawn")

    def test_an_image_can_be_withdrawn_again_after_an_undo(self) -> None:
        world = World(signed())
        for options, verdict in [([], "withdrawn"), (["--undo"], "trusted")] * 2:
            world.cairn("ada", "withdraw", BASE, *options)
            self.assertEqual(world.verdict(TOP), verdict)

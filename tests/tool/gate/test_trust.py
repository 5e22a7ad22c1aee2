"""What verify, pull, sign and the exported policy accept."""

import shutil
import time
import unittest

from programs import need
from world import BASE, CHECKOUT, TOP, World, run, signed


def second_verifier(world: World, name: str, version: str = "1") -> str:
    (said,) = world.verify(name)
    question = [name, version, said["definition"], said["image"], "linux/amd64", int(time.time())]
    need("gpgv")
    return run("python3", CHECKOUT / "plain/verify.py", world.tree, *question).stdout


class Chain(unittest.TestCase):
    def test_a_dispute_below_refuses_the_image_in_both_verifiers(self) -> None:
        world = World(signed())
        self.assertEqual(second_verifier(world, TOP), "accepted\n")
        world.dispute(BASE)
        self.assertRegex(world.cairn("uma", "verify", "top", status=4), f"built from {BASE} .*dan signed a dispute")
        self.assertIn(f"built from {BASE}", second_verifier(world, TOP))
        shutil.rmtree(world.tree / "signatures/definitions")
        self.assertRegex(second_verifier(world, TOP), "refused\n.*signatures/definitions")
        self.assertIn(f"{TOP}: not taken", world.cairn("uma", "build", "--from-layout", world.site, TOP))

    def test_a_refusal_names_the_lowest_image_at_fault(self) -> None:
        world = World(signed())
        world.define("core/roof", "1", lines=f"COPY --from={TOP} . /top\n")
        world.cairn("ada", "build", "--update")
        next(world.tree.glob("signatures/core-base/*/*.review.sig")).unlink()
        self.assertRegex(world.cairn("uma", "verify", "roof", status=4), f"built from {BASE} .*0 of 1 reviewers")

    def test_a_replaced_version_keeps_its_tag_and_votes(self) -> None:
        world = World(signed())
        old = world.recorded(TOP)
        world.release(TOP, "2~rc1")
        world.publish()
        world.export_policy()
        self.assertIn("replaced", world.cairn("uma", "verify", f"top@{old}", status=4))
        self.assertTrue(world.skopeo_takes(f"{TOP}:1"))
        self.assertTrue(world.skopeo_takes(f"{TOP}:2_rc1"))
        self.assertEqual(second_verifier(world, TOP, "2~rc1"), "accepted\n")
        shutil.rmtree(world.tree / "signatures/definitions")
        self.assertEqual(world.verdict(f"top@{old}"), "refused")

    def test_a_disputed_version_stays_rejected_after_the_next_release(self) -> None:
        world = World(signed())
        old = [f"{name}@{world.recorded(name)}" for name in (BASE, TOP)]
        world.dispute(BASE)
        world.release(BASE, "2")
        for file in world.tree.glob("signatures/*/*/dan.*"):
            file.unlink()
        world.export_policy()
        self.assertEqual([world.verdict(image) for image in old], ["disputed"] * 2)
        self.assertFalse(any(map(world.skopeo_takes, [*old, f"{BASE}:1"])))

    def test_a_withdrawn_image_loses_its_votes(self) -> None:
        world = World(signed())
        old = f"{TOP}@{world.recorded(TOP)}"
        self.assertTrue(world.skopeo_takes(old))
        world.cairn("ada", "withdraw", TOP)
        self.assertIn("loses its votes", world.publish())
        self.assertIn("withdrawn", (world.site / TOP / "index.html").read_text())
        world.release(TOP, "2")
        world.publish()
        self.assertEqual(world.verdict(old), "withdrawn")
        self.assertFalse(world.skopeo_takes(old))


class Unvouched(unittest.TestCase):
    def test_unvouched_accepts_missing_signatures_and_says_so(self) -> None:
        world = World(signed())
        for missing in "signatures", "snapshots", "trust":
            shutil.rmtree(world.tree / missing)
            world.pull(missing, TOP, status=4)
            self.assertRegex(world.pull(missing, "-q", "--json", "--unvouched", TOP), '(?s)"trusted":false.*unvouched')

    def test_unvouched_never_passes_an_objection(self) -> None:
        world = World(signed())
        world.dispute(BASE)
        self.assertNotIn("--unvouched", world.pull("uma", TOP, status=4))
        world.recipe(BASE).write_text("# The same image.\n" + world.recipe(BASE).read_text())
        self.assertIn("dan signed a dispute", world.pull("uma", "--unvouched", TOP, status=4))

    def test_unvouched_never_passes_an_expired_snapshot(self) -> None:
        world = World(signed())
        world.day = 31
        self.assertIn("expired", world.pull("uma", "--unvouched", TOP, status=4))
        (world.tree / "snapshots/2").mkdir()
        self.assertIn("expired", world.pull("uma", "--unvouched", TOP, status=4))

    def test_unvouched_never_passes_a_rollback(self) -> None:
        world = World(signed())
        world.release(TOP, "2")
        shutil.copytree(signed() / "tree", world.tree, dirs_exist_ok=True)
        self.assertIn("rollback", world.pull("uma", "--unvouched", TOP, status=4))
        for removed in "snapshots/2", "snapshots", "trust":
            shutil.rmtree(world.tree / removed)
            self.assertIn("seen here before", world.pull("uma", "--unvouched", TOP, status=4))
        world.publish(status=4)

    def test_nothing_built_on_an_unvouched_image_is_signed(self) -> None:
        world = World(signed())
        review = next(world.tree.glob("signatures/core-base/*/*.review.sig"))
        aside = review.rename(world.root / "review")
        world.pull("dan", "--unvouched", BASE)
        world.cairn("dan", "build", TOP)
        self.assertIn(f"rests on {BASE}", world.cairn("dan", "sign", TOP, status=1))
        aside.rename(review)
        world.cairn("dan", "sign", TOP)
        world.cairn("dan", "sign", BASE, status=1)

"""Which root and which snapshot are in force, and what may replace them."""

import hashlib
import shutil
import unittest

from world import BASE, CAIRN, HOST, TOP, World, run, signed

ARM = "--platform=linux/arm64"


def fingerprint(world: World) -> str:
    return "sha256:" + hashlib.sha256((world.tree / "trust/root/1/root.json").read_bytes()).hexdigest()


def start_over(world: World) -> None:
    """dan replaces the first root with his own."""
    shutil.rmtree(world.tree / "trust/root")
    world.cairn("new", "policy", "propose", "--threshold=1")
    world.cairn("new", "policy", "sign", "--as=dan")


def release(world: World, *platform: str) -> None:
    for who, opinion, last in ("ada", "--propose", []), ("bob", "--review", ["--snapshot"]):
        world.cairn(who, "build", "--update", *platform, BASE, TOP)
        world.cairn(who, "sign", opinion, "--vote", *last, *platform, BASE, TOP)
    world.publish(*platform)


class Roots(unittest.TestCase):
    def test_a_fingerprint_protects_a_fresh_clone(self) -> None:
        world = World(signed())
        root = f"--root={fingerprint(world)}"
        world.cairn("uma", "verify", root)
        start_over(world)
        for command in ["verify"], ["status"], ["sign"], ["policy", "show"], ["publish", world.root / "elsewhere"]:
            self.assertIn("no root with the fingerprint", world.cairn("job", *command, root, status=4))

    def test_another_root_is_never_published_over_the_teams(self) -> None:
        world = World(signed())
        start_over(world)
        for _ in range(2):
            self.assertIn("does not follow", world.publish(who="job", status=4))
            (world.site / "evidence.gz").write_text("damaged")

    def test_a_team_that_cannot_lose_a_key_is_warned(self) -> None:
        world = World(signed())
        for threshold in 2, 3:
            world.cairn("ada", "policy", "propose", f"--threshold={threshold}")
            self.assertEqual("one lost key is final" in world.cairn("ada", "policy", "sign"), threshold == 3)

    def test_no_key_is_added_outside_a_tree(self) -> None:
        world = World()
        ended = run("env", "-C", world.root, CAIRN, "key", "add", "kim", "--ssh=missing.pub")
        self.assertIn("no trust/ to change", ended.stderr)


class Snapshots(unittest.TestCase):
    def test_a_fix_for_one_platform_leaves_the_other_served(self) -> None:
        world = World(signed())
        release(world, ARM)
        site = [f"--from=http://{HOST}", ARM]
        (old,) = world.verify(TOP, *site)
        world.define(BASE, "2")
        for platform, verdict in ([], "trusted"), ([ARM], "replaced"):
            release(world, *platform)
            self.assertEqual(world.verdict(TOP), "trusted")
            self.assertEqual(world.verify(f"{TOP}@{old['image']}", *site)[0]["verdict"], verdict)

    def test_a_stray_directory_does_not_use_up_the_numbers(self) -> None:
        world = World(signed())
        (world.tree / f"snapshots/{2**63 - 2}").mkdir()
        self.assertIn("snapshot 2 ", world.cairn("ada", "sign", "--snapshot", "--renew"))

    def test_snapshots_from_two_branches_merge_and_the_next_one_counts(self) -> None:
        world = World(signed())
        world.cairn("laptop", "sign", "--as=ada", "--snapshot", "--renew")
        branch = (world.tree / "snapshots/2").rename(world.root / "branch")
        world.release(TOP, "2")
        world.cairn("ada", "verify")
        shutil.copytree(branch, world.tree / "snapshots/2", dirs_exist_ok=True)
        self.assertIn("two versions", world.cairn("uma", "verify", status=4))
        world.snapshot()
        self.assertEqual(world.verdict(TOP), "trusted")

    def test_textmode_in_gpg_conf_does_not_prevent_signing(self) -> None:
        world = World(signed())
        settings = world.root.with_name("gnupg") / "gpg.conf"
        settings.write_text("textmode\n")
        self.addCleanup(settings.unlink)
        world.cairn("ada", "sign", TOP)
        self.assertEqual(world.verdict(TOP), "trusted")

    def test_no_snapshot_is_signed_on_top_of_a_rollback(self) -> None:
        world = World(signed())
        world.release(TOP, "2")
        world.cairn("ada", "verify")
        next(world.tree.glob("snapshots/2/*")).write_text("junk")
        for command in ["sign", "--snapshot"], ["withdraw", BASE]:
            self.assertIn("snapshot 2 was seen here", world.cairn("ada", *command, status=1))
        self.assertEqual(world.verdict(BASE), "withdrawn")

    def test_a_cluster_admits_nothing_by_a_policy_that_is_exported_after_the_expiry(self) -> None:
        world = World(signed())
        policy, image = world.export / "kubernetes.json", str(world.recorded(TOP))
        self.assertIn(image, policy.read_text())
        world.day = 31
        world.export_policy()
        self.assertNotIn(image, policy.read_text())

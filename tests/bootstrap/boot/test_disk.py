"""boot/disk writes what cat would, and boot/check notices anything else."""

import contextlib
import hashlib
import random
import runpy
import unittest

import support


class Disk(unittest.TestCase):
    def setUp(self) -> None:
        self.tree = support.Tree()
        self.stage0 = self.tree.top / support.STAGE0

    def assert_refused(self, why: str) -> None:
        done = self.tree.call("boot/check", self.tree.disk)
        self.assertIn(why, done.stdout)
        self.assertEqual(done.returncode, 1)

    def test_the_commands_in_the_readme_make_the_same_disk(self) -> None:
        self.tree.write_disk()
        page = (self.tree.top / "boot/README.md").read_text()
        recipe = next(block for block in page.split("\n\n") if block.startswith("    ") and "truncate" in block)
        done = self.tree.call("sh", "-ec", recipe)
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertEqual((self.tree.top / "out/boot/again").read_bytes(), self.tree.disk.read_bytes())

    def test_no_changed_byte_passes_the_check(self) -> None:
        self.tree.write_disk()
        disk = self.tree.disk.read_bytes()
        checker = runpy.run_path(str(self.tree.top / "boot/check"))
        table = (self.tree.disk.parent / "table").read_bytes()
        at = disk.index(table)
        chance = random.Random(1)
        regions = [range(512), range(512, at), range(at, at + len(table)), range(len(disk)), range(len(disk) - 1, len(disk))]
        with contextlib.chdir(self.tree.top):
            checker["check"](disk)
            for place in [chance.choice(region) for region in regions for _ in range(60)]:
                changed = bytearray(disk)
                changed[place] ^= 1 << chance.randrange(8)
                with self.assertRaises(checker["Refusal"], msg=f"byte {place}"):
                    checker["check"](bytes(changed))

    def test_a_binary_file_in_the_tree_is_refused(self) -> None:
        (self.stage0 / "tools/extra.c").write_bytes(b"\x7fELF")
        self.tree.write_disk()
        self.assert_refused("tools/extra.c is not plain text")

    def test_a_seed_that_is_not_its_listing_is_refused(self) -> None:
        (self.stage0 / "hex0").write_bytes((self.stage0 / "hex0").read_bytes() + b"\x90")
        self.tree.write_disk()
        self.assert_refused("the seed differs from its listing")

    def test_an_archive_that_nothing_pins_is_refused(self) -> None:
        self.tree.write_disk()
        archive = next(support.sources().iterdir())
        other = bytes(archive.stat().st_size)
        row = f"sources/{archive.name}\n".encode(), f"sources/{hashlib.sha256(other).hexdigest()}\n".encode()
        self.tree.disk.write_bytes(self.tree.disk.read_bytes().replace(archive.read_bytes(), other).replace(*row))
        self.assert_refused("no Containerfile pins sources/")

    def test_bytes_behind_the_end_are_refused(self) -> None:
        self.tree.write_disk()
        self.tree.disk.write_bytes(self.tree.disk.read_bytes() + bytes(512))
        self.assert_refused("another length")

"""What cairn and skopeo accept from a site that moves tags and keeps old votes, and what its pages say."""

import hashlib
import shutil
import unittest

from world import BASE, CAIRN, HOST, TOP, World, run, signed


def fingerprint(version: int = 1) -> str:
    return "sha256:" + hashlib.sha256((World.tree / f"trust/root/{version}/root.json").read_bytes()).hexdigest()


def move_tag(tag: str, image: str) -> None:
    file = World.site / "v2" / TOP / "manifests" / tag
    file.unlink(missing_ok=True)
    shutil.copy(file.with_name(image), file)


def verify(reference: str, *options: str) -> int:
    image = f"{HOST}/{TOP}{reference}"
    return run(CAIRN, "--home", World.root / "stranger", "verify", image, "--root", fingerprint(), *options).returncode


class Clients(unittest.TestCase):
    def setUp(self) -> None:
        self.world = World(signed())
        self.first = self.world.recorded(TOP)

    def release(self, name: str, version: str) -> str:
        self.world.release(name, version)
        self.world.publish()
        return self.world.recorded(TOP)

    def withdraw_first_but_serve_its_votes(self) -> None:
        file = self.world.site / "extensions/v2" / TOP / "signatures" / self.first
        votes = file.read_bytes()
        self.world.cairn("ada", "withdraw", f"{TOP}@{self.first}", "--reason=broken")
        self.world.publish()
        file.write_bytes(votes)

    def test_a_moved_tag_fools_neither_cairn_nor_skopeo(self) -> None:
        withdrawn, replaced, current = self.first, self.release(TOP, "2"), self.release(TOP, "3")
        self.withdraw_first_but_serve_its_votes()
        self.world.export_policy()
        for tag, image, by_cairn, by_skopeo in [
            ("latest", current, True, True),
            ("3", current, True, True),
            ("2", replaced, False, True),
            ("latest", replaced, False, False),
            ("3", replaced, False, False),
            ("latest", withdrawn, False, False),
            ("1", withdrawn, False, False),
            ("stable", withdrawn, False, False),
        ]:
            with self.subTest(tag=tag, image=image):
                move_tag(tag, image)
                self.assertEqual(verify(f":{tag}"), 0 if by_cairn else 4)
                self.assertEqual(self.world.skopeo_takes(f"{TOP}:{tag}"), by_skopeo)
        self.assertEqual([verify(""), verify(f":latest@{current}")], [4, 0])

    def test_a_tag_that_cannot_be_read_fails_unless_its_host_may_be_out_of_reach(self) -> None:
        (self.world.site / "v2" / TOP / "manifests/1").unlink()
        for options, status in ([], 1), (["--offline"], 0), ([f"--from={self.world.site}"], 0):
            self.assertEqual(verify(":1", *options), status, options)

    def test_only_digests_tell_a_withdrawn_image_from_a_fix_with_the_same_version(self) -> None:
        world, fixed = self.world, self.release(BASE, "2")
        self.withdraw_first_but_serve_its_votes()
        move_tag("1", self.first)
        self.assertEqual(verify(":1"), 4)
        for options in [], ["--digests-only"]:
            said = world.cairn("ada", "policy", "export", world.export, "--mirror", HOST, *options)
            self.assertIn(f"{TOP}:1 only by digest", said)
            answers = [world.skopeo_takes(TOP + end) for end in (":1", ":latest", f"@{self.first}", f"@{fixed}")]
            self.assertEqual(answers, [False, False, False, True])

    def test_a_page_has_the_changes_every_fingerprint_and_the_teams_own_lines(self) -> None:
        world, settings = self.world, self.world.tree / "catalogue.toml"
        world.cairn("ada", "policy", "propose", "--threshold=1")
        world.cairn("ada", "policy", "sign")
        settings.write_text(f'download = "https://a.example/get"\nusage."{TOP}" = "start {{image}}"\n')
        settings.write_text(settings.read_text() + 'manual = "https://a.example/{package}.html"\n')
        image = self.release(BASE, "2")
        for page, text in [
            (TOP, f'href="https://a.example/{TOP}.html"'),
            (BASE, "Follows version 1. Its own definition changed."),
            (TOP, f"Built with a new image of {BASE}.</li>"),
            (TOP, f"start images.example/{TOP}@{image}"),
            (TOP, f"--root {fingerprint(1)}"),
            (TOP, fingerprint(2)),
            (".", 'href="https://a.example/get"'),
        ]:
            self.assertIn(text, (world.site / page / "index.html").read_text())
        settings.write_text('manual = "javascript:alert(1)"\n')
        self.assertIn("not an HTTP", world.publish(status=1))

    def test_the_export_says_which_skopeo_cannot_check_the_votes(self) -> None:
        said = self.world.cairn("ada", "policy", "export", self.world.export)
        self.assertIn("such as user/skopeo, cannot check the Ed25519 votes of ada, bob, dan", said)

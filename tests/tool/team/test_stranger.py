"""Somebody who has only an address and a fingerprint, or an installed release."""

import gzip
import re
import shutil
import tarfile
import unittest
from pathlib import Path

from programs import need
from team import (
    CAIRN,
    CHECKOUT,
    HOST,
    PALLET,
    SITE,
    WORK,
    WORLD,
    Team,
    first_day,
    free_port,
    start_server,
)


def serve_evidence(tree: Path) -> None:
    """What a dishonest site can do: serve any files as its bundle."""
    tops = "signatures", "snapshots", "trust"
    paths = sorted(str(file.relative_to(tree)) for top in tops for file in tree.glob(f"{top}/**/*") if file.is_file())
    files = [f"{(tree / path).stat().st_size} {path}\n".encode() + (tree / path).read_bytes() for path in paths]
    (SITE / "evidence.gz").write_bytes(gzip.compress(b"".join([b"cairn evidence 1\n", *files])))
    (SITE / "evidence.sha256").unlink(missing_ok=True)


class Site(unittest.TestCase):
    def test_an_export_says_which_trusted_images_podman_will_reject(self) -> None:
        team = Team()
        said = team.run("uma", f"cairn policy export policy --from {HOST} --root {team.fingerprint}")
        rejected = re.search(r"will reject \d+ trusted packages, such as (\S+):", said)[1]
        self.assertEqual((team.skopeo_takes(rejected), team.skopeo_takes(PALLET)), (False, True))

    def test_a_site_is_never_trusted_on_its_own_word(self) -> None:
        team = Team()
        team.run("uma", f"cairn pull {HOST}/{PALLET}", 4)
        self.assertIn("no root with", team.run("uma", f"cairn pull {HOST}/{PALLET} --root sha256:{'0' * 64}", 4))
        team.run("eve", "sed -i 's/^reproducers = 2/reproducers = 1/' trust/policy.toml")
        team.run("eve", "cairn policy propose --threshold 1 && cairn policy sign --as eve")
        serve_evidence(WORLD / "eve")
        self.assertIn("1 of 2 signers of the previous root", team.verdict())

    def test_a_site_cannot_hide_an_input(self) -> None:
        team = Team()
        for file in SITE.glob("signatures/definitions/*"):
            file.write_text(re.sub("image core/ssl .*\n", "", file.read_text()))
        serve_evidence(SITE)
        for name in PALLET, "core/curl":
            self.assertEqual(team.verdict(f"{name}@{team.image(name)}"), "refused")
        team.run("uma", f"cairn pull --unvouched {HOST}/{PALLET}", 4)

    def test_a_site_can_neither_roll_back_nor_freeze(self) -> None:
        team = Team()
        team.day = 25
        team.work()
        self.assertEqual(team.verdict(), "trusted")
        serve_evidence(first_day() / "site")
        self.assertIn("seen here before", team.run("uma", f"cairn pull --unvouched --from http://{HOST}/ app", 4))
        team.run("uma", f"cairn verify --offline {HOST}/{PALLET}")
        team.day = 56
        self.assertIn("expired", team.run("uma", f"cairn verify --offline {HOST}/{PALLET}", 4))

    def test_a_site_cannot_take_back_an_objection_that_was_seen(self) -> None:
        team = Team()
        team.turn("ada", "cairn withdraw docs --as ada")
        team.dispute("eve", "core/curl")
        team.publish()
        for _ in range(3):
            self.assertEqual([team.verdict(), team.verdict("core/docs")], ["disputed", "withdrawn"])
            serve_evidence(first_day() / "site")

    def test_the_lines_of_a_page_work_when_pasted(self) -> None:
        team = Team()
        (WORLD / "ada/catalogue.toml").write_text(f'name = "A <b> team"\nsource = "{WORLD}/origin"\n')
        team.publish()
        page = (SITE / PALLET / "index.html").read_text()
        self.assertIn("A &lt;b&gt; team", page)
        docker, _, source = team.page_commands()
        # tests/interop/publish has the real Docker, and tests/interop/guides has Podman.
        said = team.run("uma", f'docker() {{ echo "$@"; }}; {docker}')
        self.assertIn(f"pull {HOST}/{PALLET}@{team.image()}\n", said)
        self.assertIn(team.image(), team.run("uma", source))

    def test_pushed_images_are_checked_the_same_way(self) -> None:
        need("skopeo")
        team, port = Team(), free_port()
        storage = f"storage: {{filesystem: {{rootdirectory: {WORK}/registry}}}}"
        (WORK / "registry.yml").write_text(f'version: 0.1\n{storage}\nhttp: {{addr: "127.0.0.1:{port}"}}\n')
        start_server(port, need("docker-registry"), "serve", WORK / "registry.yml")
        for path, name, option in ("nested", PALLET, ""), ("flat", "pallet-app", "--flat"):
            push, image = f"cairn push {option} http://127.0.0.1:{port}/{path} app", f"127.0.0.1:{port}/{path}/{name}"
            team.run("ada", push)
            team.run(path, f"cairn pull {image}@{team.image()} --root {team.fingerprint} -o app.tar")
            with tarfile.open(WORLD / path / "app.tar") as archive:
                self.assertIn(f"blobs/sha256/{team.image()[7:]}", archive.getnames())
        team.run("ada", f"cairn withdraw app --as ada && {push}", 4)
        self.assertIn("withdrawn", team.run("flat", f"cairn verify {image}@{team.image()}", 4))
        # bob has not pulled the withdrawal.
        team.run("bob", push.replace(" app", " ssl"))
        self.assertIn("withdrawn", team.run("uma", f"cairn verify {image}@{team.image()} --root {team.fingerprint}", 4))
        # The registry can no longer move the tag.
        tag = WORK / "registry/docker/registry/v2/repositories/nested/cairn-evidence/_manifests/tags/latest/index"
        shutil.rmtree(tag)
        tag.touch()
        self.assertIn("do not learn", team.run("ada", f"cairn push http://127.0.0.1:{port}/nested ssl", 1))


class Release(unittest.TestCase):
    PROGRAM = f'#!/bin/sh\nexec {CAIRN} "$@"\n'
    RELEASE = f"make release VERSION=0.2.0 CAIRN={CAIRN}"

    def setUp(self) -> None:
        """user/cairn stands in for the real one: it names a commit, and its program calls the cairn under test."""
        self.team, tree = Team(), WORLD / "ada"
        source = f"ARG TREE_MIRROR\nADD --checksum=sha256:{'0' * 64} ${{TREE_MIRROR}}/{'0' * 40}.tar /source.tar"
        recipe = f"FROM scratch AS fetch\n{source}\nFROM scratch AS package\nCOPY --from=fetch /source.tar /\n"
        recipe += "LABEL org.opencontainers.image.version=0.1.0\n"
        files = dict.fromkeys(["LICENSE", "README.md", "docs/index"], "") | {
            ".gitignore": "out\n",
            "Cargo.toml": 'version = "0.2.0"\n',
            "packages/user/cairn/Containerfile": recipe + "COPY --chmod=755 cairn /usr/bin/\n",
            "packages/user/cairn/cairn": self.PROGRAM,
        }
        for path, text in files.items():
            (tree / path).parent.mkdir(parents=True, exist_ok=True)
            (tree / path).write_text(text)
        self.team.turn("ada", f"mkdir tools && cp {CHECKOUT}/tools/release tools && cp {CHECKOUT}/Makefile .")
        self.assertIn("must sign user/cairn", self.team.run("ada", self.RELEASE, 2))

    def test_a_release_contains_the_latest_scripts_that_the_program_embeds(self) -> None:
        self.team.run("ada", "mkdir plain && echo fixed >plain/translate && git add plain && git commit -m Fix")
        commit = self.team.run("ada", "git rev-parse HEAD").strip()
        self.team.run("ada", self.RELEASE, 2)
        self.assertIn(commit, (WORLD / "ada/packages/user/cairn/Containerfile").read_text())

    def test_a_release_ships_the_signed_program_and_can_pull_after_its_snapshot_expired(self) -> None:
        team, tree = self.team, WORLD / "ada"
        team.work()
        team.run("ada", self.RELEASE)
        team.run("uma", f"tar -xzf {tree}/out/release/cairn-0.2.0.tar.gz")
        self.assertEqual((WORLD / "uma/bin/cairn").read_text(), self.PROGRAM)
        sources = [f"sha256:{path.name}" for path in (tree / "out/release/sources").iterdir()]
        self.assertTrue(any(source in (tree / "packages/user/cairn/Containerfile").read_text() for source in sources))
        shutil.copy(CAIRN, WORLD / "uma/bin/cairn")
        team.run("uma", "bin/cairn verify app")
        team.day = 40
        team.work()
        team.publish()
        team.run("uma", f"bin/cairn pull --from http://{HOST} app")
        self.assertIn("pulled", team.run("uma", "bin/cairn show app"))

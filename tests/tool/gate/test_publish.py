"""What leaves the machine, and what a published directory keeps."""

import hashlib
import json
import os
import shutil
import socket
import subprocess
import time
import unittest

from programs import need
from world import BASE, HOST, TOP, World, run, signed


def contents(world: World) -> dict[str, bytes]:
    return {str(file.relative_to(world.site)): file.read_bytes() for file in world.site.rglob("*") if file.is_file()}


class Directory(unittest.TestCase):
    def test_an_image_that_differs_or_is_not_recorded_never_leaves(self) -> None:
        world = World()
        for image, status in ("sha256:" + "0" * 64, 3), (None, 4):
            world.record(TOP, image)
            self.assertIn(f"held back: {TOP}", world.publish("-q"))
            world.publish(TOP, status=status)
            world.cairn("ada", "push", f"http://{HOST}", TOP, status=status)
            self.assertFalse((world.site / "v2" / TOP).exists())

    def test_tags_move_only_to_trusted_images(self) -> None:
        world = World(signed())
        old = world.recorded(TOP)
        world.define(TOP, "2")
        world.cairn("ada", "build", "--update")
        self.assertRegex(world.publish(), f"held back: {TOP} .*0 of 2 reproducers")
        world.cairn("ada", "push", f"http://{HOST}", TOP, status=4)
        self.assertEqual((world.tagged(TOP, "latest"), world.tagged(TOP, "2")), (old, None))
        self.assertTrue(world.skopeo_takes(f"{TOP}:1"))

    def test_an_edit_below_takes_no_votes_away(self) -> None:
        world = World(signed())
        world.recipe(BASE).write_text("# Not signed yet.\n" + world.recipe(BASE).read_text())
        world.publish()
        self.assertTrue(world.skopeo_takes(f"{TOP}:1"))

    def test_an_older_clone_cannot_move_tags_back(self) -> None:
        world = World(signed())
        world.release(TOP, "2")
        world.publish()
        shutil.rmtree(world.tree)
        shutil.copytree(signed() / "tree", world.tree)
        world.cairn("dan", "build")
        self.assertIn("snapshot 2", world.publish(who="dan", status=4))

    def test_a_page_remembers_an_objection_whose_file_is_gone(self) -> None:
        world = World(signed())
        world.dispute(TOP)
        world.snapshot()
        for file in world.tree.glob("signatures/*/*/dan.*"):
            file.unlink()
        world.publish(BASE)
        self.assertIn("disputed", (world.site / "index.html").read_text())
        self.assertFalse(world.skopeo_takes(f"{TOP}:1"))

    def test_every_page_says_that_nobody_has_signed(self) -> None:
        world = World()
        self.assertIn("nobody has signed", world.publish("-q"))
        self.assertEqual(["Nobody has signed" in page.read_text() for page in world.site.rglob("*.html")], [True] * 5)

    def test_a_second_store_keeps_all_that_was_published(self) -> None:
        world = World()
        world.publish("--repository", "https://images.example/team/")
        world.define(BASE, "2+dfsg")
        world.cairn("bob", "build", "--update", BASE)
        world.publish(BASE, who="bob")
        files = contents(world)
        self.assertEqual(json.loads(files[f"v2/team/{BASE}/tags/list"])["tags"], ["1", "2_dfsg", "latest"])
        self.assertEqual(len(json.loads(files["index.json"])["manifests"]), 5)
        self.assertIn(b'href="core/top/"', files["index.html"])

    def test_any_damaged_file_is_repaired(self) -> None:
        world = World()
        world.publish()
        whole = contents(world)
        for first in range(3):
            for name in sorted(whole)[first::3]:
                (world.site / name).write_bytes(whole[name][::-1])
            (world.site / ".index.json.123").write_text("left by a killed run")
            world.publish()
            self.assertEqual(contents(world), whole)

    def test_a_planted_manifest_does_not_stop_releases(self) -> None:
        world = World(signed())
        world.publish()
        manifest = next(world.site.glob(f"v2/**/{TOP}/manifests/latest"))
        planted = manifest.read_bytes() + b" "
        manifest.with_name(f"sha256:{hashlib.sha256(planted).hexdigest()}").write_bytes(planted)
        self.assertIn("never released", world.publish())

    def test_a_failed_run_names_no_missing_image(self) -> None:
        world = World()
        world.publish()
        old = world.recorded(TOP)
        world.define(TOP, "2")
        world.cairn("ada", "build", "--update")
        (world.site / f"blobs/sha256/{world.recorded(TOP)[7:]}.gz").mkdir()
        world.publish(status=1)
        self.assertEqual(json.loads(contents(world)[f"{TOP}/image.json"])["image"], old)
        self.assertEqual(world.tagged(TOP, "latest"), old)

    def test_no_password_reaches_a_page(self) -> None:
        world, source = World(), hashlib.sha256(b"source").hexdigest()
        (world.root / "ada/sources/sha256" / source).write_text("source")
        stage = f"FROM scratch AS fetch\nADD --checksum=sha256:{source} https://me:secret@upstream.example/a /\n"
        world.define(TOP, "1", stage, "COPY --from=fetch /a /\n")
        self.assertNotIn("secret", world.cairn("ada", "build", "--offline", "--update"))
        world.publish()
        self.assertIn(b"https://upstream.example/a", contents(world)[f"{TOP}/index.html"])
        self.assertEqual([name for name, data in contents(world).items() if b"secret" in data], [])
        self.assertNotIn("secret", world.cairn("ada", "push", f"me:secret@{HOST}", status=2))

    def test_provenance_names_build_type_and_builder_by_uri(self) -> None:
        world = World()
        world.publish()
        said = next(json.loads(data) for data in contents(world).values() if b"slsa.dev" in data)["predicate"]
        self.assertRegex(said["buildDefinition"]["buildType"], r"^urn:\S+$")
        self.assertRegex(said["runDetails"]["builder"]["id"], r"^urn:\S+$")


class Push(unittest.TestCase):
    def registry(self, world: World) -> str:
        with socket.create_server(("127.0.0.1", 0)) as free:
            address = free.getsockname()
        host, storage = f"127.0.0.1:{address[1]}", {"filesystem": {"rootdirectory": f"{world.root}/registry"}}
        settings = world.root / "registry.yml"
        settings.write_text(json.dumps({"version": "0.1", "storage": storage, "http": {"addr": host}}))
        command = [need("docker-registry"), "serve", settings]
        server = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.STDOUT)
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        while server.poll() is None:
            with socket.socket() as probe:
                if probe.connect_ex(address) == 0:
                    break
            time.sleep(0.1)
        return host

    def test_a_tag_whose_platform_cannot_be_read_is_left_alone(self) -> None:
        world = World()
        host = self.registry(world)
        inspect = [need("skopeo"), "inspect", "--raw", "--tls-verify=false", f"docker://{host}/team/core-base:1"]
        world.cairn("ada", "push", "--flat", f"http://{host}/team", BASE)
        before = run(*inspect).stdout
        config = json.loads(before)["config"]["digest"][7:]
        os.remove(next(world.root.glob(f"registry/**/{config}/data")))
        world.recipe(BASE).with_name("file").write_text("another image")
        world.cairn("ada", "build", "--update")
        world.cairn("ada", "push", "--flat", f"http://{host}/team", BASE, status=1)
        self.assertEqual(run(*inspect).stdout, before)

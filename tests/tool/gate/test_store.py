"""Where the images in a store came from, how they get there, and what gc keeps."""

import concurrent.futures
import hashlib
import shutil
import time
import unittest

from programs import static_busybox
from webserver import serve
from world import BASE, CAIRN, TOP, World, published, run, signed


def unsigned() -> World:
    world = World()
    world.publish()
    return world


class Origins(unittest.TestCase):
    def test_update_never_records_a_pulled_image(self) -> None:
        world = unsigned()
        false = world.recorded(BASE)
        world.recipe(BASE).with_name("file").write_text("what the definition really gives")
        world.pull("uma", "--unvouched", BASE)
        self.assertIn('"imported":true,"origin":"pulled-unvouched"', world.cairn("uma", "build", "--json", BASE))
        self.assertIn("built:  not here", world.cairn("uma", "show", BASE))
        world.cairn("uma", "build", "--update", BASE)
        self.assertNotEqual(world.recorded(BASE), false)

    def test_a_build_on_a_pulled_image_is_recorded(self) -> None:
        world = unsigned()
        right = world.recorded(TOP)
        world.pull("uma", "--unvouched", BASE)
        world.record(TOP, None)
        world.cairn("uma", "build", "--update", TOP)
        self.assertEqual(world.recorded(TOP), right)
        self.assertIn("built:  not here", world.cairn("uma", "show", BASE))

    def test_a_pulled_image_counts_only_while_its_inputs_are_recorded(self) -> None:
        world = unsigned()
        world.pull("uma", "--unvouched", TOP)
        world.record(BASE, "sha256:" + "0" * 64)
        self.assertIn(TOP, world.cairn("uma", "build", "--dry-run", TOP))

    def test_a_pull_keeps_a_differing_build(self) -> None:
        world = World(signed())
        stage = 'FROM scratch AS build\nCOPY busybox /\nRUN ["/busybox", "sh", "-c", "/busybox nproc >/count"]\n'
        world.define("core/count", "1", stage, "COPY --from=build /count /\n")
        shutil.copy(static_busybox(), world.recipe("core/count").parent)
        world.cairn("ada", "build", "--cpus=2", "--update", "count")
        world.vouch("count")
        world.snapshot()
        world.publish()
        world.cairn("dan", "build", "--cpus=1", "count", status=3)
        self.assertIn("your own build", world.pull("dan", "count"))
        world.cairn("dan", "gc")
        world.cairn("dan", "build", "count", status=3)
        self.assertIn("core/count dispute dan", world.cairn("dan", "sign", "count"))

    def test_a_replaced_input_never_agrees_without_a_build(self) -> None:
        world = World(signed())
        world.define("core/other", "1")
        world.cairn("dan", "build", "--build-context=base=other", "--from-layout", world.site, TOP, status=3)
        world.cairn("dan", "build", "--build-context=other=base", TOP, status=2)
        shutil.copytree(world.recipe(BASE).parent, world.recipe("core/twin").parent)
        world.cairn("dan", "build", "--build-context=base=twin", TOP)
        world.cairn("dan", "sign", TOP, status=1)


class Downloads(unittest.TestCase):
    def test_pulls_side_by_side_download_each_blob_once(self) -> None:
        world, asked = unsigned(), []

        def slowly(path: str) -> bytes | None:
            asked.append(path)
            time.sleep(0.2)
            return published(path)

        words = ["pull", "--unvouched", "--from", f"http://{serve(slowly)}", BASE]
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(lambda _: world.cairn("uma", *words), range(3)))
        self.assertEqual(len(asked), 3)

    def test_an_oversized_answer_is_cut_off_and_the_next_mirror_is_used(self) -> None:
        world = unsigned()
        output = world.pull("uma", "--unvouched", BASE, "--from", f"http://me:secret@{serve(lambda _: bytes(9 << 20))}")
        self.assertIn("bytes: refused", output)
        self.assertNotIn("secret", output)
        self.assertEqual(list((world.root / "uma/tmp").iterdir()), [])

    def test_a_pull_repairs_a_damaged_layer(self) -> None:
        world = unsigned()
        world.pull("uma", "--unvouched", BASE)
        layer = max(world.root.glob("uma/blobs/sha256/*"), key=lambda blob: blob.stat().st_size)
        layer.write_bytes(layer.read_bytes()[::-1])
        world.pull("uma", "--unvouched", BASE)
        world.cairn("uma", "fsck")

    def test_a_directory_with_a_space_is_one_place(self) -> None:
        world = unsigned()
        world.cairn("uma", "pull", "--unvouched", "--from", world.site.rename(world.root / "My Disk"), BASE)

    def test_the_right_one_of_two_cached_crates_is_found(self) -> None:
        world = World()
        for registry in "one", "two":
            (world.root / "registry/cache" / registry).mkdir(parents=True)
            (world.root / "registry/cache" / registry / "a-1.0.0.crate").write_text(registry)
        for content in b"one", b"two":
            add = f"ADD --checksum=sha256:{hashlib.sha256(content).hexdigest()} ${{CRATES_MIRROR}}/a/a-1.0.0.crate /"
            world.define(BASE, "1", f"FROM scratch AS fetch\nARG CRATES_MIRROR\n{add}\n", "COPY --from=fetch / /\n")
            ended = run(CAIRN, "--tree", world.tree, "fetch", BASE, CARGO_HOME=str(world.root), PATH="/nowhere")
            self.assertEqual(ended.returncode, 0, ended.stderr)


class Collection(unittest.TestCase):
    def test_gc_keeps_the_work_of_an_unreadable_definition(self) -> None:
        world = unsigned()
        world.pull("uma", "--unvouched", TOP)
        world.day = 100
        for who in "ada", "uma":
            world.recipe(BASE).write_text("<<<<<<< HEAD\n")
            self.assertIn(BASE, world.cairn(who, "gc"))
            world.define(BASE, "1")
            self.assertIn("nothing to build", world.cairn(who, "build", "--dry-run", TOP))

    def test_gc_frees_what_a_log_has_filled(self) -> None:
        world = World()
        log = world.root / "ada/logs/core-base/001.log"
        log.parent.mkdir(exist_ok=True)
        log.write_text("y\n" * (5 << 20) + "the last line\n")
        world.cairn("ada", "gc", "--dry-run")
        self.assertGreater(log.stat().st_size, 10 << 20)
        world.cairn("ada", "gc")
        self.assertLess(log.stat().st_size, 2 << 20)
        self.assertTrue(log.read_text().endswith("the last line\n"))

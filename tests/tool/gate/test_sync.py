"""What a power failure could leave of a publish, worked out from its system calls."""

import dataclasses
import re
import unittest
from pathlib import Path

from programs import need
from world import BASE, CAIRN, TOP, World, run, signed


@dataclasses.dataclass
class Disk:
    """Content is safe after fsync of its file, and a name after fsync of its directory."""

    unsafe_content: set[Path] = dataclasses.field(default_factory=set)
    unsafe_names: set[Path] = dataclasses.field(default_factory=set)
    files: set[Path] = dataclasses.field(default_factory=set)

    def is_safe(self, file: Path) -> bool:
        return file in self.files and not self.unsafe_names & {file, *file.parents}


def named_by(file: Path, images: dict[str, str]) -> set[Path]:
    """The files that a client asks for after it has read this one."""
    site, path = World.site, str(file.relative_to(World.site))
    if path == "evidence.gz":
        mentioned = set(images)
    elif re.search(r"/manifests/|/links/|/referrers/|(index|image)\.json$|\.html$", path):
        text = file.readlink().name if file.is_symlink() else file.read_text()
        mentioned = set(re.findall("[0-9a-f]{64}", text))
    else:
        return set()
    named = {site / f"blobs/sha256/{digest}{ending}" for digest in mentioned for ending in ("", ".gz")}
    if "/manifests/" in path:
        named |= {file.parents[1] / f"blobs/sha256:{digest}" for digest in mentioned}
    elif "/referrers/" not in path:
        named |= {site / f"v2/{images[image]}/manifests/sha256:{image}" for image in mentioned & images.keys()}
    return {one for one in named if one.exists()}


class Sync(unittest.TestCase):
    def test_files_are_synced_before_anything_names_them(self) -> None:
        world = World(signed())
        world.release(BASE, "2")
        images = {world.recorded(name)[7:]: name for name in (BASE, TOP)}
        disk, log, checked = Disk(files=set(world.site.rglob("*"))), world.root / "calls", 0
        strace = [need("strace"), "-fyz", "-o", log, "-e", "trace=write,fsync,/^(rename|mkdir)"]
        ended = run(*strace, CAIRN, "--tree", world.tree, "--home", world.root / "ada", "publish", world.site)
        self.assertEqual(ended.returncode, 0, ended.stderr)
        for line in re.findall(r"(?m)^\d+ +(\w.*)", log.read_text()):
            paths = [Path(path) for path in re.findall(f'[<"]({re.escape(str(world.site))}[^>"]*)', line)]
            if not paths or line.startswith("write") and f"<{paths[0]}>" not in line:
                continue
            if line.startswith("write"):
                self.assertTrue(paths[0].name.startswith("."), f"written in place: {line}")
                disk.unsafe_content.add(paths[0])
            elif line.startswith("fsync"):
                disk.unsafe_content.discard(paths[0])
                disk.unsafe_names = {name for name in disk.unsafe_names if name.parent != paths[0]}
            else:
                self.assertNotIn(paths[0], disk.unsafe_content)
                for file in named_by(paths[-1], images):
                    self.assertTrue(disk.is_safe(file), f"{paths[-1]} names {file} too early")
                    checked += 1
                disk.unsafe_names.add(paths[-1])
                disk.files.add(paths[-1])
        self.assertEqual(disk.unsafe_names, set())
        self.assertGreater(checked, 20)

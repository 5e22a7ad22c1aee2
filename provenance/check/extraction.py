"""Unpacks archives with the same tar as the builds, so that the check sees the files that they see."""

import os
import shlex
import subprocess
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

HOME = Path("/home/user")


class Download(NamedTuple):
    """A line of generators.tsv. Its file is called NUMBER_NAME_VERSION_SUPPLIER."""

    path: Path
    name: str
    version: str
    supplier: str

    def __str__(self) -> str:
        return f"{self.name} {self.version} ({self.supplier})"


def downloads() -> list[Download]:
    return [Download(path, *path.name.split("_")[1:]) for path in sorted(Path("/downloads").iterdir())]


def read(path: Path) -> str:
    """Latin-1 keeps every byte, and no line end is translated."""
    return path.read_bytes().decode("latin-1")


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.unlink(missing_ok=True)
    path.write_bytes(text.encode("latin-1"))


def files(root: Path) -> Iterator[Path]:
    for directory, subdirectories, names in os.walk(root):
        subdirectories.sort()
        yield from (Path(directory, name) for name in sorted(names))


def extract(archive: Path, into: Path, excluded: Iterable[str] = ()) -> Path:
    """Returns the directory that holds all files."""
    into.mkdir(parents=True, exist_ok=True)
    with archive.open("rb") as file:
        magic = file.read(7)
    untar = shlex.join(["tar", "xf", "-", *(f"--exclude=*/{pattern}" for pattern in excluded)])
    if magic == b"!<arch>":
        command = f'ar p "$0" data.tar.xz | xz -d | {untar}'
    elif magic.startswith((b"\xfd7zXZ", b"LZIP")):
        command = f'xz -dT1 <"$0" | {untar}'
    elif magic.startswith(b"PK\3\4"):
        command = 'unzip -q "$0"'
    else:
        command = f'{untar} <"$0"'
    subprocess.run(["sh", "-c", f"{command} && chmod -R u+rwX .", archive], cwd=into, check=True)
    entries = list(into.iterdir())
    return entries[0] if len(entries) == 1 and entries[0].is_dir() else into

"""Helps autoconf to find the macros of projects that do not keep them in the usual places."""

import re
import shutil
from pathlib import Path

from extraction import HOME, extract, read, write
from generators import choose
from inventory import stated


def missing_includes(file: Path) -> list[Path]:
    names = re.findall(r"(?m)^m4_include\(\[([\w./~-]+\.m4)\]\)", read(file)) if file.is_file() else []
    return [file.parent / name for name in names if not (file.parent / name).exists()]


def include_options(tree: Path, directory: Path) -> list[str]:
    """The directories from which the missing includes can be reached."""
    options = []
    for file in missing_includes(directory / "configure.ac") + missing_includes(directory / "configure.in"):
        candidates = [path.parent for path in sorted(tree.rglob(file.name))] + [directory.parent]
        options += [f"-B{start}" for start in candidates if (start / file.relative_to(directory)).exists()]
    return options


def supply(directory: Path) -> None:
    """Adds aclocal.m4, or the files of libtool that it includes, if the archive leaves them out."""
    collection = directory / "aclocal.m4"
    if collection.exists():
        supply_libtool(directory, missing_includes(collection))
    elif macros := sorted(directory.glob("m4/*.m4")) or list(directory.glob("autoconf/aclocal.m4")):
        write(collection, "".join(f"m4_include([{path.relative_to(directory)}])\n" for path in macros))


def supply_libtool(directory: Path, missing: list[Path]) -> None:
    if not missing or not (script := min(directory.rglob("ltmain.sh"), default=None)):
        return
    version = stated(r'(?m)^VERSION="?(.*)', read(script)) or ""
    if libtool := choose("libtool", version.split(" ")[0], "Debian" if "Debian" in version else ""):
        release = extract(libtool.path, HOME / "libtool")
        for path in missing:
            for original in release.rglob(path.name):
                write(path, read(original))
        shutil.rmtree(HOME / "libtool")

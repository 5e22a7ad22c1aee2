"""Finds and parses the file of a unit."""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path

from ac.errors import CompileError, Source
from ac.parse import declarations, syntax

directories: list[Path] = []

# GNAT shortens the file names of its library to eight letters: a-unccon.ads has Ada.Unchecked_Conversion.
SHORTENED = {"ada": "a-*", "gnat": "g-*", "interfaces": "i*", "system": "s-*"}


def read(path: Path) -> Source:
    try:
        return Source(str(path), path.read_bytes().removeprefix(b"\xef\xbb\xbf").decode("latin-1"))
    except OSError as error:
        raise CompileError(f"cannot read {path}: {error.strerror}") from None


@cache
def declared_names(directory: Path, pattern: str) -> dict[str, Path]:
    """The specifications that match a pattern, by the name of the first unit that starts a line in each."""
    heading = re.compile(r"^(?:private |generic )?(?:package|procedure|function) +([\w.]+)", re.MULTILINE)
    matches = {path: heading.search(read(path).text) for path in sorted(directory.glob(pattern + ".ads"))}
    return {match[1].lower(): path for path, match in matches.items() if match}


def find(name: str, suffix: str) -> Path | None:
    """The suffix is `.ads` or `.adb`."""
    pattern = SHORTENED.get(name.partition(".")[0])
    for directory in directories:
        path = directory / (name.replace(".", "-") + ".ads")
        if pattern and not path.exists():
            path = declared_names(directory, pattern).get(name, path)
        if path.with_suffix(suffix).exists():
            return path.with_suffix(suffix)
    return None


def parse(name: str, suffix: str) -> tuple[syntax.Compilation, list[syntax.Item]] | None:
    path = find(name, suffix)
    return declarations.compilation(read(path)) if path else None

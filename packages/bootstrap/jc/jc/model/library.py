"""Finds classes on the source path. A file is parsed when it is first needed; no class file is ever read."""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path

from jc.errors import CompileError
from jc.model import scopes, symbols
from jc.model.types import ClassType
from jc.parse import declarations
from jc.parse.tokens import Tokens, tokenize

SECONDARY_CLASS = re.compile(rb"\n(?:(?:abstract|final) +)?(?:class|enum|interface|record) +(\w+)")

roots: list[Path] = []
"""The source path. The first directory that has a file wins."""


def read(path: Path) -> Tokens:
    try:
        return tokenize(path.read_text(encoding="utf-8-sig"))
    except UnicodeDecodeError:
        raise CompileError("the file is not UTF-8") from None


@cache
def load(path: Path) -> scopes.File:
    return scopes.File(path, declarations.unit(read(path)))


@cache
def files(package: str) -> dict[str, Path]:
    return {path.stem: path for root in reversed(roots) for path in sorted((root / package).glob("*.java"))}


@cache
def secondary_classes(package: str) -> dict[str, Path]:
    """Finds classes that are declared in another class's file. Such a declaration must start a line."""
    paths = files(package).values()
    return {name.decode(): path for path in paths for name in SECONDARY_CLASS.findall(path.read_bytes())}


def find(package: str, name: str, from_package: str | None = None) -> symbols.Class | None:
    """Finds a top-level class."""
    path = files(package).get(name)
    if path is None and package == from_package:
        path = secondary_classes(package).get(name)
    try:
        return load(path).classes.get(name) if path else None
    except CompileError as error:
        raise CompileError(f"{path}:{error.line}: {error}") from None


@cache
def standard(name: str, package: str = "java/lang") -> ClassType:
    """The raw type of a class that the language itself depends on."""
    cls = find(package, name)
    if cls is None:
        raise CompileError(f"cannot find {package}/{name}.java: add the sources of java.base to --source-path")
    return cls.raw

"""Positions in source files, and the translator's only error."""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple


@dataclass(eq=False)
class Source:
    path: str
    text: str


class Position(NamedTuple):
    source: Source
    offset: int

    @property
    def line(self) -> int:
        return self.source.text.count("\n", 0, self.offset) + 1

    def __str__(self) -> str:
        column = self.offset - self.source.text.rfind("\n", 0, self.offset)
        return f"{self.source.path}:{self.line}:{column}"


class CompileError(Exception):
    """Something that ac cannot translate. Without a position, the enclosing statement or declaration supplies one."""

    def __init__(self, message: str, at: Position | None = None) -> None:
        super().__init__(message)
        self.at = at


def unsupported(construct: str, at: Position | None = None) -> CompileError:
    return CompileError(f"not supported: {construct}", at)


reported: dict[str, None] = {}
"""The messages of this run, in order and without repeats."""


def report(error: CompileError, at: Position | None = None) -> None:
    """Records an error, so that translation can go on with the next statement or declaration."""
    reported[f"{error.at or at or 'ac'}: {error}"] = None

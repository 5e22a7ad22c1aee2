"""The C file that is being written.

Translating an expression returns a C expression, and may first write statements that it needs, such as the declaration
of a temporary. Where an expression is evaluated conditionally or repeatedly, `isolated` keeps those statements with it.

Local names look like `count_7_`. No Ada symbol or C keyword ends in an underline, so they cannot clash.
"""

from __future__ import annotations

import itertools
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from ac.emit.elaboration import Used
from ac.model.entities import Entity, Linked, Object, Subprogram

is_atom = re.compile(r"\w+").fullmatch


class File:
    def __init__(self) -> None:
        self.declarations: list[str] = []  # Of types, and of everything with a symbol; written on first use.
        self.definitions: list[str] = []  # Of the unit's own objects and subprograms.
        self.lines: list[str] = []  # The statements of the current block.
        self.names: dict[object, str] = {}
        self.numbers = itertools.count(1)
        self.discriminants: dict[Object, str] = {}  # Their values, in the record whose components are being laid out.
        self.subprogram: Subprogram | None = None
        self.occurrence = ""  # The one that is being handled.
        self.used: set[Used] = set()  # What the current library-level subprogram or elaboration calls or names.
        self.defined: dict[Linked, set[Used]] = {}  # The same, for everything that the current part has defined.
        self.calls = 0  # How many have been translated. If that changes, an expression may have side effects.

    def text(self) -> str:
        return "\n".join(['#include "ac.h"', "", *self.declarations, "", *self.definitions, ""])

    def write(self, line: str) -> None:
        self.lines.append(line)

    def fresh(self, stem: str = "t") -> str:
        return f"{stem if is_atom(stem) else 't'}_{next(self.numbers)}_"

    def local(self, entity: Entity) -> str:
        """Names an entity at its declaration. A default expression is translated for each use, with new names."""
        name = self.names[entity] = self.fresh(entity.name)
        return name

    def save(self, type: str, value: str) -> str:
        """Evaluates a C expression now."""
        name = self.fresh()
        self.write(f"{type} {name} = {value};")
        return name

    def once(self, type: str, value: str) -> str:
        """Makes a C expression safe to repeat."""
        return value if is_atom(value) else self.save(type, value)

    @contextmanager
    def capture(self) -> Iterator[list[str]]:
        outer, self.lines = self.lines, []
        try:
            yield self.lines
        finally:
            self.lines = outer

    @contextmanager
    def block(self, opening: str = "") -> Iterator[None]:
        with self.capture() as lines:
            yield
        self.lines += [f"{opening} {{".lstrip(), *lines, "}"]

    def isolated(self, translate: Callable[[], str]) -> str:
        with self.capture() as lines:
            value = translate()
        return f"({{ {' '.join(lines)} {value}; }})" if lines else value

    @contextmanager
    def knowing(self, discriminants: dict[Object, str]) -> Iterator[None]:
        outer, self.discriminants = self.discriminants, self.discriminants | discriminants
        try:
            yield
        finally:
            self.discriminants = outer


def indented(lines: list[str]) -> list[str]:
    result, depth = [], 0
    for line in lines:
        depth -= line == "}"
        result.append("  " * depth + line)
        depth += line[-1] == "{"
    return result


def string(text: str) -> str:
    """A C string literal. The question mark is escaped because of trigraphs."""
    return '"' + re.sub(r'[^ -~]|["\\?]', lambda match: f"\\{ord(match[0]):03o}", text) + '"'

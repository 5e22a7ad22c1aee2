"""The lexer (RM 2), and the parser's cursor."""

from __future__ import annotations

import re
from collections.abc import Callable
from fractions import Fraction
from typing import TypeVar

from ac.errors import CompileError, Position, Source, unsupported

T = TypeVar("T")

RESERVED = frozenset(
    """abort abs abstract accept access aliased all and array at begin body case constant declare delay delta digits do
    else elsif end entry exception exit for function generic goto if in interface is limited loop mod new not null of or
    others out overriding package pragma private procedure protected raise range record rem renames requeue return
    reverse select separate some subtype synchronized tagged task terminate then type until use when while with xor
    """.split()  # noqa: SIM905
)
END = "end of file"

# An apostrophe directly after a name is a delimiter: Character'('a') does not contain the literal '('.
TOKEN = re.compile(
    r"""(?:\s+|--[^\n]*)*+
    ( [a-z]\w*
    | \d[\d_]* (?: \#[\w.]+\# | \.\d[\d_]* )? (?: e[+-]?\d[\d_]* )?
    | "(?:[^"\n]|"")*"
    | (?<![\w)])'.'
    | => | \.\. | \*\* | := | /= | >= | <= | << | >> | <> | . | \Z
    )""",
    re.VERBOSE | re.ASCII,
)


def number(token: str) -> int | Fraction:
    """The value of a numeric literal (RM 2.4): `16#f.8#e1` is 248.0. Only a real literal gives a fraction."""
    token = token.replace("_", "")
    if "#" in token:
        radix, digits, exponent = token.split("#")
    else:
        radix, (digits, _, exponent) = "10", token.partition("e")
    whole, point, fraction = digits.partition(".")
    base, scale = int(radix), int(exponent.lstrip("e") or 0) - len(fraction)
    mantissa = int(whole + fraction, base)
    if point:
        return mantissa * Fraction(base) ** scale
    if scale < 0:
        raise ValueError(token)
    return mantissa * int(base**scale)


class Tokens:
    """A file's tokens in lower case. `next` is the first one that has not been read."""

    def __init__(self, source: Source) -> None:
        self.source = source
        lowered = source.text.encode("latin-1").lower().decode("latin-1")
        matches = list(TOKEN.finditer(lowered))
        self.texts = [each[1] or END for each in matches] + [END] * 3
        self.offsets = [each.start(1) for each in matches] + [len(lowered)] * 3
        self.index = 0
        self.next = self.texts[0]

    @property
    def at(self) -> Position:
        return Position(self.source, self.offsets[self.index])

    def peek(self, distance: int = 1) -> str:
        return self.texts[self.index + distance]

    def take(self) -> str:
        token = self.next
        if token is END:
            raise CompileError("unexpected end of file", self.at)
        self.index += 1
        self.next = self.texts[self.index]
        return token

    def take_verbatim(self) -> str:
        """The next token with its letters in their original case."""
        start = self.offsets[self.index]
        return self.source.text[start : start + len(self.take())]

    def accept(self, token: str) -> bool:
        if self.next != token:
            return False
        self.take()
        return True

    def expect(self, *tokens: str) -> None:
        for token in tokens:
            if not self.accept(token):
                raise self.expected(token)

    def expected(self, what: str) -> CompileError:
        if self.next in ("!", "%") or self.next == ":" and self.peek(-1)[0].isdigit():  # As in 16:FF: (RM J.2).
            return unsupported("replacement character", self.at)
        if self.next == "@":
            return unsupported("target name", self.at)
        return CompileError(f"expected {what}, found {self.next}", self.at)

    def at_identifier(self) -> bool:
        return "a" <= self.next[0] <= "z" and self.next not in RESERVED and self.next is not END

    def identifier(self) -> str:
        if not self.at_identifier():
            raise self.expected("an identifier")
        return self.take()

    def separated(self, separator: str, item: Callable[[Tokens], T]) -> list[T]:
        items = [item(self)]
        while self.accept(separator):
            items.append(item(self))
        return items

"""Splits source text into tokens, which are plain strings.

`>>` is two tokens, because it may close two lists of type arguments. The expression parser joins them.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from itertools import accumulate
from typing import TypeVar

from jc.errors import CompileError

T = TypeVar("T")

PRIMITIVES = {"boolean", "byte", "char", "double", "float", "int", "long", "short", "void"}
MODIFIERS = {
    "abstract", "default", "final", "native", "non-sealed", "private", "protected", "public", "static", "strictfp",
    "synchronized", "transient", "volatile",
}  # fmt: skip
KEYWORDS = PRIMITIVES | MODIFIERS | {
    "assert", "break", "case", "catch", "class", "continue", "do", "else", "enum", "extends", "false", "finally", "for",
    "if", "implements", "import", "instanceof", "interface", "new", "null", "package", "return", "super", "switch",
    "this", "throw", "throws", "true", "try", "while",
}  # fmt: skip
END = "<end of file>"

UNICODE_ESCAPE = re.compile(r"\\\\|\\u+([0-9a-fA-F]{4})")
TOKEN = re.compile(
    r'''( \s* (?: (?: //[^\n\r]* | /\* .*? \*/ ) \s* )* (
        non-sealed\b | (?!\d) [\w$]+                                      # word
      | 0[xX] (?: [pP][-+] | [\w.] )+ | \.?\d (?: [eE][-+] | [\w.] )*     # number
      | """ (?: [^\\] | \\. )*? """                                       # text block
      | " (?: [^"\\\n] | \\. )* " | ' (?: [^'\\\n] | \\. )+ '             # string, character
      | \.\.\. | -> | :: | \+\+ | -- | && | \|\| | <<=? | [-+*/%&|^<>=!]= | \S | \Z
    ))''',
    re.VERBOSE | re.DOTALL,
)


def tokenize(text: str) -> Tokens:
    if re.search(r"\\u+005[cC]\\\\+u", text):
        raise CompileError("not supported: escaped backslash before a Unicode escape")
    text = UNICODE_ESCAPE.sub(lambda match: chr(int(match[1], 16)) if match[1] else match[0], text)
    matches = TOKEN.findall("\n" + text) + [("", "")] * 3  # Lines count from 1, and the parser looks ahead.
    return Tokens([token or END for _, token in matches], list(accumulate([read.count("\n") for read, _ in matches])))


def is_name(token: str) -> bool:
    return (token[0].isalpha() or token[0] in "_$") and token not in KEYWORDS


@dataclass
class Tokens:
    """A position in the tokens of a file."""

    tokens: list[str]
    lines: list[int]
    position: int = 0

    def copy(self) -> Tokens:
        return Tokens(self.tokens, self.lines, self.position)

    def line(self) -> int:
        return self.lines[self.position]

    def peek(self, ahead: int = 0) -> str:
        return self.tokens[self.position + ahead]

    def next(self) -> str:
        self.position += 1
        return self.tokens[self.position - 1]

    def accept(self, token: str) -> bool:
        if self.tokens[self.position] != token:
            return False
        self.position += 1
        return True

    def expect(self, token: str) -> None:
        if not self.accept(token):
            raise self.expected(token)

    def expected(self, what: str) -> CompileError:
        return CompileError(f"expected {what}, found {self.peek()}", self.line())

    def name(self) -> str:
        if not is_name(self.peek()):
            raise self.expected("a name")
        return self.next()

    def separated(self, item: Callable[[Tokens], T], separator: str = ",") -> list[T]:
        """Parses one or more items."""
        items = [item(self)]
        while self.accept(separator):
            items.append(item(self))
        return items

    def enclosed(self, opening: str, item: Callable[[Tokens], T], closing: str, separator: str = ",") -> list[T]:
        """Parses any number of items in brackets. The last may be followed by a separator."""
        self.expect(opening)
        items = []
        while self.peek() != closing:
            items.append(item(self))
            if not self.accept(separator):
                break
        self.expect(closing)
        return items

    def skip(self, opening: str, closing: str) -> None:
        """Moves past a pair of brackets and everything between them."""
        self.expect(opening)
        depth = 1
        while depth:
            try:
                end = self.tokens.index(closing, self.position)
            except ValueError:
                raise CompileError(f"{opening} is never closed", self.line()) from None
            depth += self.tokens[self.position : end].count(opening) - 1
            self.position = end + 1

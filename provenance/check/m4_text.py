"""Separates what runs from the comments around it."""

import re
from collections.abc import Iterator

MACRO_COMMENTS = re.compile(r"(?:[ \t]*(?:#.*|dnl(?:[ \t].*)?)?\n)*")
SCRIPT_COMMENTS = re.compile(r"\A(#!.*\n)?(?:[ \t]*(?:#.*)?\n)*")
TOKEN = re.compile(r"[][()#\n]|\bdnl\b")
DEFINITION = re.compile(r"(?m)^\s*(?:A[CU]_DEFUN\w*|m4_defun\w*|m4_define)\(\[?(\w+)")


def skip_comments(text: str, position: int) -> int:
    match = MACRO_COMMENTS.match(text, position)
    return match.end() if match else position


def body(text: str, is_macro: bool) -> str:
    """A copied file without its opening comment, in which the tools that copy it rewrite the licence."""
    text = text[skip_comments(text, 0):] if is_macro else SCRIPT_COMMENTS.sub(r"\1", text)
    return text.rstrip("\n") + "\n"


def statement_end(text: str, position: int) -> int:
    quotes = parentheses = 0
    while match := TOKEN.search(text, position):
        token, position = match[0], match.end()
        if token == "[" or quotes:
            quotes += (token == "[") - (token == "]")
        elif token in ("#", "dnl"):
            position = text.index("\n", position)
        elif token == "\n" and parentheses <= 0:
            return position
        else:
            parentheses += (token == "(") - (token == ")")
    return len(text)


def statements(text: str) -> Iterator[str]:
    """The top-level macro calls. Comments between them are dropped; inside quotes, a comment is code."""
    text, end = text + "\n", 0
    while (start := skip_comments(text, end)) < len(text):
        end = statement_end(text, start)
        yield text[start:end]


def heading(statement: str) -> str:
    """What the versions of one statement have in common: the macro and its first argument."""
    return "-".join(re.findall(r"\w+", statement[:100], re.ASCII)[:2])

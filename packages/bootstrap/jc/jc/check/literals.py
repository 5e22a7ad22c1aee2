"""The values of literal tokens (JLS 3.10)."""

import re
import struct
from fractions import Fraction

from jc import ir
from jc.check import constants
from jc.errors import CompileError
from jc.model.library import standard
from jc.model.types import CHAR, DOUBLE, FLOAT, INT, LONG

ESCAPE = re.compile(r"\\([0-3][0-7]{2}|[0-7]{1,2})|\\(.)", re.DOTALL)
ESCAPES = {"b": "\b", "f": "\f", "n": "\n", "r": "\r", "s": " ", "t": "\t", "\n": ""}
INTEGER = re.compile(r"(0x[0-9a-f]+|0b[01]+|(0[0-7]*)|[1-9][0-9]*)(l?)")
HEXADECIMAL_FLOAT = re.compile(r"0x([0-9a-f]*)\.?([0-9a-f]*)p([-+]?[0-9]+)[fd]?")


def value(token: str) -> ir.Value:
    if token == "null":
        return ir.NULL_VALUE
    if token in ("true", "false"):
        return constants.boolean(token == "true")
    if token in ("'", '"'):
        raise CompileError(f"{token} is never closed")
    if token[0] == '"':
        return ir.Constant(standard("String"), unescape(text_block(token) if token[:3] == '"""' else token[1:-1]))
    try:
        if token[0] == "'":
            (character,) = map(ord, unescape(token[1:-1]))
            return ir.Constant(CHAR, character)
        return number(token.lower().replace("_", ""))
    except (ValueError, OverflowError):
        raise CompileError(f"malformed literal {token}") from None


def number(text: str) -> ir.Constant:
    if match := INTEGER.fullmatch(text):
        return constants.number(LONG if match[3] else INT, int(match[1], 8 if match[2] else 0))
    if match := HEXADECIMAL_FLOAT.fullmatch(text):
        exact = int(match[1] + match[2], 16) * Fraction(2) ** (int(match[3]) - 4 * len(match[2]))
    else:
        exact = Fraction(text.rstrip("fd"))
    if text[-1] == "f":
        return ir.Constant(FLOAT, constants.round_to_float(exact))
    return ir.Constant(DOUBLE, float(exact))


def unescape(text: str) -> str:
    """Returns UTF-16 code units."""
    text = ESCAPE.sub(lambda match: chr(int(match[1], 8)) if match[1] else ESCAPES.get(match[2], match[2]), text)
    if text.isascii():
        return text
    return "".join(chr(unit) for (unit,) in struct.iter_unpack(">H", text.encode("utf-16-be", "surrogatepass")))


def text_block(token: str) -> str:
    if re.search(r"[^\S \t\f\n]", token):
        raise CompileError("not supported: Unicode white space in a text block")
    lines = token[:-3].partition("\n")[2].split("\n")
    indent = min(len(line) - len(line.lstrip()) for line in [*filter(str.strip, lines), lines[-1]])
    return "\n".join(line[indent:].rstrip() for line in lines)

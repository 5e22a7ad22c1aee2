"""Package Standard (RM A.1, J.5), as GNAT has it on 64-bit Linux."""

from __future__ import annotations

from ac import ir
from ac.model.entities import EnumerationLiteral, ExceptionName, Kind, Object, Package, Structure, Subtype, Type
from ac.model.scopes import Scope

PACKAGE = Package("standard")
SCOPE = PACKAGE.scope = Scope(PACKAGE)
SCOPE.declare(PACKAGE)

# GNAT's attributes of Standard, from which package System takes its constants.
ATTRIBUTES = {
    "address_size": 64,
    "default_bit_order": 1,
    "max_integer_size": 64,
    "maximum_alignment": 16,
    "storage_unit": 8,
    "word_size": 64,
}

CONTROL_CHARACTERS = """nul soh stx etx eot enq ack bel bs ht lf vt ff cr so si
    dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs us"""
GRAPHIC_CHARACTERS = {
    "exclam": "!",
    "quotation": '"',
    "sharp": "#",
    "dollar": "$",
    "percent": "%",
    "ampersand": "&",
    "colon": ":",
    "semicolon": ";",
    "query": "?",
    "at_sign": "@",
    "l_bracket": "[",
    "back_slash": "\\",
    "r_bracket": "]",
    "circumflex": "^",
    "underline": "_",
    "grave": "`",
    "l_brace": "{",
    "bar": "|",
    "r_brace": "}",
    "tilde": "~",
    **{f"lc_{letter}": letter for letter in "abcdefghijklmnopqrstuvwxyz"},
}


def signed(bits: int) -> Structure:
    return Structure(Kind.SIGNED, bits, -(2 ** (bits - 1)), 2 ** (bits - 1) - 1)


def floating(digits: int) -> Structure:
    bits, mantissa, exponent = (32, 24, 128) if digits <= 6 else (64, 53, 1024) if digits <= 15 else (128, 64, 16384)
    largest = (1 << exponent) - (1 << exponent - mantissa)
    return Structure(Kind.FLOAT, bits, -largest, largest, digits=digits)


def predefined(name: str, structure: Structure) -> Subtype:
    subtype = Type(name, structure, PACKAGE).base
    SCOPE.declare(subtype)
    return subtype


def integers_from(name: str, low: int) -> Subtype:
    subtype = Subtype(name, INTEGER.type, [ir.Range(ir.Literal(INTEGER, low), INTEGER.range.high)])
    SCOPE.declare(subtype)
    return subtype


def character_and_string(prefix: str, bits: int) -> tuple[Subtype, Subtype]:
    high = min(2**bits, 2**31) - 1
    character = predefined(prefix + "character", Structure(Kind.ENUMERATION, bits, 0, high, is_character=True))
    return character, predefined(prefix + "string", Structure(Kind.ARRAY, indexes=[POSITIVE], of=character))


def declare_exceptions() -> None:
    for name in "constraint_error", "program_error", "storage_error", "tasking_error":
        SCOPE.declare(ExceptionName(name, name.upper(), symbol="ac_" + name))


def declare_ascii() -> None:
    package = Package("ascii")
    SCOPE.declare(package)
    package.scope = SCOPE.nested(package)
    package.scope.in_visible_part = True
    codes = {name: code for code, name in enumerate(CONTROL_CHARACTERS.split())} | {"del": 127}
    for name, code in (codes | {name: ord(each) for name, each in GRAPHIC_CHARACTERS.items()}).items():
        package.scope.declare(Object(name, CHARACTER, "constant", stands_for=ir.Literal(CHARACTER, code)))


def declare_other_numeric_types() -> None:
    for prefix, bits in {"short_short_": 8, "short_": 16, "long_": 64, "long_long_": 64, "long_long_long_": 64}.items():
        predefined(prefix + "integer", signed(bits))
    for prefix, digits in {"short_": 6, "": 6, "long_": 15, "long_long_": 18}.items():
        predefined(prefix + "float", floating(digits))


UNIVERSAL_INTEGER = Type("universal_integer", signed(64)).base
UNIVERSAL_REAL = Type("universal_real", floating(18)).base
NO_VALUE = Type("procedure call", Structure(Kind.PRIVATE)).base

BOOLEAN = predefined("boolean", Structure(Kind.ENUMERATION, 8, 0, 1, ["false", "true"], is_boolean=True))
FALSE, TRUE = ir.Literal(BOOLEAN, 0), ir.Literal(BOOLEAN, 1)
BOOLEAN.type.primitives = [EnumerationLiteral("false", BOOLEAN, 0), EnumerationLiteral("true", BOOLEAN, 1)]
for literal in BOOLEAN.type.primitives:
    SCOPE.declare(literal)

INTEGER = predefined("integer", signed(32))
NATURAL, POSITIVE = integers_from("natural", 0), integers_from("positive", 1)
declare_other_numeric_types()

CHARACTER, STRING = character_and_string("", 8)
character_and_string("wide_", 16)
character_and_string("wide_wide_", 32)
declare_ascii()
declare_exceptions()

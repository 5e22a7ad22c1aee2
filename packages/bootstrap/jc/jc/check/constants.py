"""Java's arithmetic, for constant expressions (JLS 15.29)."""

import math
import operator
from collections.abc import Callable
from fractions import Fraction
from typing import Any

from jc import ir
from jc.errors import CompileError
from jc.model.types import BOOLEAN, BYTE, CHAR, DOUBLE, FLOAT, INT, LONG, SHORT, Type

BITS: dict[Type, int] = {BOOLEAN: 8, BYTE: 8, SHORT: 16, CHAR: 16, INT: 32, LONG: 64}
AS_IN_PYTHON: dict[str, Callable[[Any, Any], Any]] = {
    "+": operator.add, "-": operator.sub, "*": operator.mul, "&": operator.and_, "|": operator.or_, "^": operator.xor,
    "==": operator.eq, "!=": operator.ne, "<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge,
}  # fmt: skip


def boolean(value: bool) -> ir.Constant:
    return ir.Constant(BOOLEAN, int(value))


def number(type_: Type, value: float) -> ir.Constant:
    """Converts an int or a float as a cast does."""
    if type_ is FLOAT and value and math.isfinite(value):
        return ir.Constant(FLOAT, round_to_float(Fraction(value)))
    if type_ in (FLOAT, DOUBLE):
        return ir.Constant(type_, float(value))
    if isinstance(value, float):
        limit = 2**63 if type_ is LONG else 2**31
        value = 0 if math.isnan(value) else int(max(-limit, min(limit - 1, value)))
    modulus = 1 << BITS[type_]
    lowest = 0 if type_ is CHAR else -modulus // 2
    return ir.Constant(type_, (value - lowest) % modulus + lowest)


def round_to_float(exact: Fraction) -> float:
    """Rounds to 24 bits in one step. Going through a double would round twice."""
    unit = Fraction(2) ** max(math.frexp(exact)[1] - 24, -149)
    rounded = round(exact / unit) * unit
    return math.copysign(rounded if abs(rounded) < 2**128 else math.inf, exact)


def arithmetic(symbol: str, type_: Type, left: Any, right: Any) -> ir.Constant | None:
    """Returns None for an integer division by zero, which throws at run time."""
    if symbol in AS_IN_PYTHON:
        return number(type_, AS_IN_PYTHON[symbol](left, right))
    if type_ in (FLOAT, DOUBLE):
        if symbol == "%":
            return number(type_, math.fmod(left, right) if right and math.isfinite(left) else math.nan)
        return number(type_, left / right if right else left * math.copysign(math.inf, right))
    if symbol in ("/", "%"):
        if right == 0:
            return None
        quotient = math.trunc(Fraction(left, right))
        return number(type_, quotient if symbol == "/" else left - quotient * right)
    bits = BITS[type_]
    if symbol == ">>>":
        left %= 1 << bits
    return number(type_, left << right % bits if symbol == "<<" else left >> right % bits)


def text(constant: ir.Constant) -> str:
    """The constant as part of a string."""
    if constant.type in (FLOAT, DOUBLE):
        raise CompileError("not supported: floating-point number in a constant string")
    if constant.type is BOOLEAN:
        return "true" if constant.value else "false"
    return chr(int(constant.value)) if constant.type is CHAR else str(constant.value)

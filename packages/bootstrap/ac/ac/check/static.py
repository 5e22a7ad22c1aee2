"""Builds operations, and evaluates those that are static (RM 4.9). Static arithmetic is exact."""

from __future__ import annotations

import operator
from collections.abc import Callable
from fractions import Fraction
from typing import Any

from ac import ir
from ac.errors import CompileError
from ac.model.entities import SCALAR_KINDS, Intervals, Kind, Subtype
from ac.model.standard import BOOLEAN, UNIVERSAL_INTEGER

Number = int | Fraction
INFINITY = 2**128


def quotient(left: Number, right: Number) -> Number:
    """Integer division truncates: -7 / 2 is -3 (RM 4.5.5(5-7))."""
    exact = Fraction(left) / right
    return int(exact) if isinstance(left, int) and isinstance(right, int) else exact


UNARY: dict[str, Callable[[Any], Number]] = {"+": operator.pos, "-": operator.neg, "abs": abs}
BINARY: dict[str, Callable[[Any, Any], Number]] = {
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": quotient,
    "**": operator.pow,
    "mod": operator.mod,
    "rem": lambda left, right: left - right * quotient(left, right),
    "min": min,
    "max": max,
    "and": operator.and_,
    "or": operator.or_,
    "xor": operator.xor,
    "=": operator.eq,
    "/=": operator.ne,
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
}


def operation(subtype: Subtype, name: str, *operands: ir.Expression, check_overflow: bool = False) -> ir.Expression:
    values = [each.value for each in operands if isinstance(each, ir.Literal)]
    if len(values) < len(operands) or name in ("/", "mod", "rem") and not values[1]:
        return ir.Operation(subtype, name, list(operands), check_overflow)
    structure = subtype.type.structure
    if name == "not":
        value = structure.high - values[0]
    else:
        value = UNARY[name](values[0]) if len(values) == 1 else BINARY[name](values[0], values[1])
    if isinstance(value, float):
        raise CompileError("an integer has a negative exponent")
    return ir.Literal(subtype, value % (structure.high + 1) if structure.kind is Kind.MODULAR else +value)


def short_circuit(name: str, operands: list[ir.Expression], subtype: Subtype = BOOLEAN) -> ir.Expression:
    """`and then` or `or else`."""
    neutral = int(name == "and then")
    kept: list[ir.Expression] = []
    for each in operands:
        if isinstance(each, ir.Operation) and each.operator == name:
            kept += each.operands
        elif not isinstance(each, ir.Literal):
            kept.append(each)
        elif each.value != neutral:
            kept.append(each)
            break
    return ir.Operation(subtype, name, kept) if len(kept) > 1 else kept[0] if kept else ir.Literal(subtype, neutral)


def conditional(condition: ir.Expression, then: ir.Expression, otherwise: ir.Expression) -> ir.Expression:
    if isinstance(condition, ir.Literal):
        return then if condition.value else otherwise
    return ir.Conditional(then.subtype.type.base, condition, then, otherwise)


def convert(value: ir.Expression, target: Subtype) -> ir.Expression:
    """Conversion to an integer type rounds away from zero: Integer (-2.5) is -3 (RM 4.6(33))."""
    if isinstance(value, ir.Literal) and target.type.kind in SCALAR_KINDS:
        if target.type.kind is Kind.FLOAT:
            return ir.Literal(target, Fraction(value.value))
        if isinstance(value.value, Fraction):
            return ir.Literal(target, int(value.value + Fraction(1 if value.value > 0 else -1, 2)))
        return ir.Literal(target, value.value)
    return value if value.subtype is target else ir.Conversion(target, value)


def universal(value: int) -> ir.Literal:
    return ir.Literal(UNIVERSAL_INTEGER, value)


def length(bounds: ir.Range) -> ir.Expression:
    low, high = convert(bounds.low, UNIVERSAL_INTEGER), convert(bounds.high, UNIVERSAL_INTEGER)
    count = operation(UNIVERSAL_INTEGER, "+", operation(UNIVERSAL_INTEGER, "-", high, low), universal(1))
    return operation(UNIVERSAL_INTEGER, "max", count, universal(0))


def range_of_length(low: ir.Expression, count: int) -> ir.Range:
    last = operation(UNIVERSAL_INTEGER, "+", convert(low, UNIVERSAL_INTEGER), universal(count - 1))
    return ir.Range(low, convert(last, low.subtype.type.base))


def integer(value: ir.Expression) -> int:
    if not isinstance(value, ir.Literal):
        raise CompileError("the expression is not static")
    return int(value.value)


def intervals(test: ir.Expression) -> Intervals:
    """The values of X that satisfy a static test of X (RM 3.2.4(15-22)): `X in 1 .. 3 | 7` gives 1..3 and 7..7."""
    match test:
        case ir.Literal(value=value):
            return [(-INFINITY, INFINITY)] if value else []
        case ir.Operation(operator="not", operands=[operand]):
            return complement(intervals(operand))
        case ir.Operation(operator="or" | "or else", operands=operands):
            return union([each for operand in operands for each in intervals(operand)])
        case ir.Operation(operator="and" | "and then", operands=operands):
            return complement(union([each for operand in operands for each in complement(intervals(operand))]))
        case ir.Operation(operator=name, operands=[ir.Reference(), ir.Literal(value=int(value))]):
            below, equal, above = [(-INFINITY, value - 1)], [(value, value)], [(value + 1, INFINITY)]
            sides = {"<": below, "<=": below + equal, "=": equal, ">=": equal + above, ">": above, "/=": below + above}
            if name in sides:
                return union(sides[name])
    raise CompileError("the choice is not static")


def union(parts: Intervals) -> Intervals:
    merged: Intervals = []
    for low, high in sorted(parts):
        if merged and low <= merged[-1][1] + 1:
            merged[-1] = merged[-1][0], max(high, merged[-1][1])
        else:
            merged.append((low, high))
    return merged


def complement(parts: Intervals) -> Intervals:
    lows, highs = [-INFINITY, *(high + 1 for _, high in parts)], [*(low - 1 for low, _ in parts), INFINITY]
    return [(low, high) for low, high in zip(lows, highs) if low <= high]

"""Subprogram calls (RM 6.4), and the intrinsic subprograms."""

from __future__ import annotations

from ac import ir
from ac.check import expressions, formals, names, operators, static
from ac.check.meanings import Meaning, Meanings, any_fits, build_alone, choose
from ac.errors import unsupported
from ac.model.entities import Subprogram
from ac.model.scopes import Scope
from ac.model.standard import NO_VALUE
from ac.parse import syntax

Arguments = list[tuple[str, Meanings]]
"""Each has the name of its formal parameter, which is empty if the association is positional."""

SHIFTS = ("shift_left", "shift_right", "shift_right_arithmetic", "rotate_left", "rotate_right")


def arguments(scope: Scope, associations: list[syntax.Association]) -> Arguments:
    return [
        (names.designator(each.choices[0]) if each.choices else "", expressions.interpret(scope, each.value))
        for each in associations
    ]


def associate(scope: Scope, subprogram: Subprogram, given: Arguments) -> list[Meanings | None] | None:
    """The argument for each parameter, with None for a default (RM 6.4.1); or None if they do not match."""
    parameters = subprogram.parameters
    if len(given) > len(parameters) or subprogram.abstract:
        return None
    actuals: list[Meanings | None] = [None] * len(parameters)
    for index, (formal, meanings) in enumerate(given):
        if formal:
            index = next((place for place, each in enumerate(parameters) if each.name == formal), -1)
        if index < 0 or actuals[index] or not any_fits(scope, meanings, parameters[index].subtype.type):
            return None
        actuals[index] = meanings
    if len(given) < len(parameters) and not all(each or formal.initial for each, formal in zip(actuals, parameters)):
        return None
    return actuals


def call(scope: Scope, subprogram: Subprogram, given: Arguments, through: Meaning | None = None) -> Meanings:
    """One meaning, or none."""
    actuals = associate(scope, subprogram, given)
    if actuals is None:
        return []

    def build(_: object) -> ir.Expression:
        values = []
        for meanings, parameter in zip(actuals, subprogram.parameters):
            value = choose(scope, meanings, parameter.subtype) if meanings else parameter.initial
            assert value
            values.append(value)
        if through:
            return ir.Call(subprogram.result or NO_VALUE, subprogram, values, build_alone(through))
        formals.confirm_call(scope, subprogram, values)
        return invoke(subprogram, values)

    return [Meaning((subprogram.result or NO_VALUE).type, build)]


def indirect(scope: Scope, prefixes: Meanings, given: Arguments) -> Meanings:
    profiles = [(each, each.type.structure.profile) for each in prefixes if each.type]
    return [meaning for prefix, profile in profiles if profile for meaning in call(scope, profile, given, prefix)]


def ultimate(subprogram: Subprogram) -> Subprogram:
    return ultimate(subprogram.alias) if subprogram.alias else subprogram


def invoke(subprogram: Subprogram, values: list[ir.Expression]) -> ir.Expression:
    target = ultimate(subprogram)
    if target.expand:
        result = target.expand(values)
    elif target.intrinsic:
        result = intrinsic(target, values)
    else:
        result = ir.Call(target.result or NO_VALUE, target, values)
    if subprogram.result and result.subtype.type is not subprogram.result.type:
        return static.convert(result, subprogram.result)  # The function is inherited (RM 3.4(27)).
    return result


def intrinsic(subprogram: Subprogram, values: list[ir.Expression]) -> ir.Expression:
    """A subprogram with `pragma Import (Intrinsic)` is known by its name (RM 13.7.1, 13.9, 13.11.2, B.2)."""
    name, result = subprogram.intrinsic, subprogram.result or NO_VALUE
    if name == "unchecked_deallocation":
        return ir.Sequence(NO_VALUE, [ir.Free(values[0])], None)
    if name in ("unchecked_conversion", "to_address", "to_integer"):
        return ir.UncheckedConversion(result, values[0])
    if name in SHIFTS:
        return ir.Operation(result, name, values)
    if name[1:-1] in operators.RELATIONAL:
        return static.operation(result, name[1:-1], *values)
    if name[0] == '"':
        return static.operation(result, name[1:-1], *(static.convert(each, result) for each in values))
    raise unsupported(f"intrinsic subprogram {name}")

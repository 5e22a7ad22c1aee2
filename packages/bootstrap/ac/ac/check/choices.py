"""Membership tests (RM 4.5.2) and discrete choices (RM 3.8.1)."""

from __future__ import annotations

from ac import ir
from ac.check import expressions, operators, static, subtypes
from ac.check.meanings import UNIVERSAL, Meanings, any_fits, choose, choose_kind, common_types, typed
from ac.errors import unsupported
from ac.model.entities import ACCESS_KINDS, SCALAR_KINDS, Intervals, Kind, Object, Subtype
from ac.model.scopes import Scope
from ac.model.standard import BOOLEAN, TRUE
from ac.parse import syntax


def membership(scope: Scope, tree: syntax.Membership) -> ir.Expression:
    setup, operand = expressions.evaluated_once(tested(scope, tree))
    result = test_any(scope, operand, tree.choices)
    return expressions.sequence(setup, static.operation(BOOLEAN, "not", result) if tree.negated else result)


def tested(scope: Scope, tree: syntax.Membership) -> ir.Expression:
    """If the operand is overloaded or a literal, the choices decide its type."""
    meanings = expressions.interpret(scope, tree.operand)
    if len(meanings) == 1 and meanings[0].type and meanings[0].type not in UNIVERSAL:
        return choose_kind(scope, meanings)
    types = common_types(scope, [meanings, *(each for choice in tree.choices for each in operands(scope, choice))])
    return choose(scope, meanings, types[0].base) if len(types) == 1 else choose_kind(scope, meanings)


def operands(scope: Scope, choice: syntax.Expression) -> list[Meanings]:
    """What decides the type of a choice: two bounds, a subtype, or a value."""
    if isinstance(choice, syntax.Range):
        return [expressions.interpret(scope, each) for each in (choice.low, choice.high)]
    if subtypes.is_range(scope, choice):
        return [[typed(unknown(subtypes.discrete(scope, choice)))]]
    return [expressions.interpret(scope, choice)]


def test_any(scope: Scope, operand: ir.Expression, choices: list[syntax.Expression]) -> ir.Expression:
    return static.short_circuit("or else", [test(scope, operand, each) for each in choices])


def test(scope: Scope, operand: ir.Expression, choice: syntax.Expression) -> ir.Expression:
    type = operand.subtype.type
    if subtypes.is_range(scope, choice):
        if type.kind in ACCESS_KINDS:  # The subtype may exclude null (RM 4.5.2(30.2)), which the parser forgets.
            raise unsupported("membership in an access subtype")
        return belongs(operand, subtypes.discrete(scope, choice, type.base))
    meanings = expressions.interpret(scope, choice)
    is_limited = type.is_limited_private and scope.kind(type) is Kind.PRIVATE
    if type.kind is Kind.RECORD or is_limited:  # Only these use a declared "=" (RM 4.5.2(28.1)).
        return choose(scope, operators.operation(scope, "=", [[typed(operand)], meanings]), BOOLEAN)
    value = choose(scope, meanings, type.base) if any_fits(scope, meanings, type) else choose_kind(scope, meanings)
    return static.operation(BOOLEAN, "=", operand, value)


def belongs(operand: ir.Expression, subtype: Subtype) -> ir.Expression:
    """Predicates are tested even though assertions are off (RM 4.5.2(29-30))."""
    tests: list[ir.Expression] = [TRUE]
    if subtype.type.kind in SCALAR_KINDS:
        tests.append(static.operation(BOOLEAN, ">=", operand, subtype.range.low))
        tests.append(static.operation(BOOLEAN, "<=", operand, subtype.range.high))
    elif subtype.discriminants:
        for discriminant, value in zip(subtype.type.record.discriminants, subtype.discriminants):
            tests.append(
                static.operation(BOOLEAN, "=", ir.Component(discriminant.subtype, operand, discriminant), value)
            )
    for dimension, bounds in enumerate(subtype.ranges or () if subtype.type.kind is Kind.ARRAY else ()):
        for name, bound in ("first", bounds.low), ("last", bounds.high):
            tests.append(
                static.operation(BOOLEAN, "=", ir.ArrayAttribute(bound.subtype, operand, name, dimension), bound)
            )
    return static.short_circuit("and then", tests + [predicate(operand) for predicate in subtype.predicates])


def is_others(choices: list[syntax.Expression]) -> bool:
    return bool(choices) and isinstance(choices[0], syntax.Others)


def covered(scope: Scope, subtype: Subtype, choices: list[syntax.Expression]) -> Intervals | None:
    """The values that a list of static choices covers, or None for `others`."""
    if is_others(choices):
        return None
    return static.intervals(test_any(scope, unknown(subtype), choices))


def unknown(subtype: Subtype) -> ir.Expression:
    return ir.Reference(subtype, Object("", subtype))


def ranges(scope: Scope, index: Subtype, choice: syntax.Expression) -> list[ir.Range]:
    """The ranges that a choice in an array aggregate covers. It need not be static."""
    if not subtypes.is_range(scope, choice):
        value = expressions.resolve(scope, choice, index)
        return [ir.Range(value, value)]
    subtype = subtypes.discrete(scope, choice, index)
    if not subtype.predicates:
        return [subtype.range]
    parts = static.intervals(belongs(unknown(subtype), subtype))
    return [ir.Range(ir.Literal(index, low), ir.Literal(index, high)) for low, high in parts]

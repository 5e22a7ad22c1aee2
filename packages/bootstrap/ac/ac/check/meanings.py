"""Overload resolution (RM 8.6).

An expression is read once, from the leaves up, into the list of its possible meanings. The context then picks one and
builds it, which picks among the meanings of the operands in turn. Given `function F return Integer` and
`function F return Boolean`, `F` has two meanings, `F + 1` has one, and building that selects the first F.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from ac import ir
from ac.check import static
from ac.errors import CompileError, unsupported
from ac.model.entities import ACCESS_KINDS, INTEGER_KINDS, Kind, Subtype, Type, conformance_key
from ac.model.scopes import Scope
from ac.model.standard import NO_VALUE, UNIVERSAL_INTEGER, UNIVERSAL_REAL
from ac.parse import syntax

UNIVERSAL = (UNIVERSAL_INTEGER.type, UNIVERSAL_REAL.type)


@dataclass(slots=True)
class Meaning:
    """It has a type; or, like `null` or an aggregate, it accepts some types and takes one from its context."""

    type: Type | None
    build: Callable[[Subtype], ir.Expression]
    accepts: Callable[[Type], bool] | None = None
    preferred: bool = False  # It uses an operator of a root numeric type (RM 8.6(29)).


Meanings = list[Meaning]


@dataclass
class Checked(syntax.Expression):
    """Stands in a syntax tree for an operand that already has a type."""

    value: ir.Expression


def typed(value: ir.Expression) -> Meaning:
    if value.subtype.type in UNIVERSAL:
        return Meaning(value.subtype.type, lambda expected: static.convert(value, expected.type.base))
    return Meaning(value.subtype.type, lambda _: value)


def contextual(accepts: Callable[[Type], bool], build: Callable[[Subtype], ir.Expression]) -> Meaning:
    return Meaning(None, build, accepts)


def fits(scope: Scope, meaning: Meaning, expected: Type) -> bool:
    """Whether a meaning can have the expected type (RM 8.6(20-25)).

    `1` fits any integer type, `null` any access type, and an `access T` parameter any named access type for T.
    """
    actual = meaning.type
    if actual is expected:
        return True
    if actual is None:
        return meaning.accepts is not None and meaning.accepts(expected)
    if actual in UNIVERSAL:
        return scope.kind(expected) in (INTEGER_KINDS if actual is UNIVERSAL_INTEGER.type else (Kind.FLOAT,))
    # Two different types fit only if both are access types, one is anonymous, and they designate the same.
    if actual.name and expected.name or actual.kind not in ACCESS_KINDS or actual.kind is not expected.kind:
        return False
    return conformance_key(Type("", actual.structure)) == conformance_key(Type("", expected.structure))


def any_fits(scope: Scope, meanings: Meanings, expected: Type) -> bool:
    for meaning in meanings:
        if fits(scope, meaning, expected):
            return True
    return False


def choose(scope: Scope, meanings: Meanings, expected: Subtype) -> ir.Expression:
    fitting = [each for each in meanings if fits(scope, each, expected.type)]
    if not fitting:
        raise CompileError(f"expected {expected.type.name or 'an anonymous type'}, found {describe(meanings)}")
    if len(fitting) > 1 and expected.type not in UNIVERSAL:
        # In `X : T := 2 + 2`, the operator is T's, so a declared "+" for T overrides it.
        fitting = [each for each in fitting if each.type not in UNIVERSAL]
    return only(scope, fitting).build(expected)


def choose_kind(scope: Scope, meanings: Meanings, kinds: Iterable[Kind] | None = None) -> ir.Expression:
    """Where the context expects any type, or any of some categories, as for the selector of a case statement."""
    values = [each for each in meanings if each.type is not NO_VALUE.type]
    fitting = [each for each in values if each.type and (kinds is None or scope.kind(each.type) in kinds)]
    if not fitting:
        raise CompileError(f"cannot use {describe(meanings)} here")
    return build_alone(only(scope, fitting))


def build_alone(meaning: Meaning) -> ir.Expression:
    assert meaning.type
    return meaning.build(meaning.type.base)


def only(scope: Scope, meanings: Meanings) -> Meaning:
    """The single meaning, or else the single preferred one (RM 8.6(29-30))."""
    if len(meanings) > 1:
        preferred = [each for each in meanings if each.preferred]
        if len(preferred) != 1 and scope.formals:
            raise unsupported("expression that is ambiguous with the actual types of an instance")
        if len(preferred) != 1:
            raise CompileError(f"ambiguous expression: {describe(meanings)}")
        return preferred[0]
    return meanings[0]


def common_types(scope: Scope, operands: list[Meanings]) -> list[Type]:
    """The types, among those that the operands offer, that all of them can have."""
    offered = dict.fromkeys([each.type for meanings in operands for each in meanings if each.type])
    return [type for type in offered if all([any_fits(scope, meanings, type) for meanings in operands])]  # noqa: C419


def describe(meanings: Meanings) -> str:
    names = [each.type.name or "an anonymous type" if each.type else "a literal or an aggregate" for each in meanings]
    return " or ".join(names)

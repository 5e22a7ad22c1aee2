"""Operators (RM 4.5).

Predefined operators are not declared. One is assumed for each type that the operands offer and whose category has the
operator, unless a visible declaration has the same profile and so overrides it.
"""

from __future__ import annotations

from functools import partial

from ac import ir
from ac.check import calls, formals, static
from ac.check.meanings import UNIVERSAL, Meaning, Meanings, any_fits, choose, common_types, contextual, describe
from ac.errors import CompileError, unsupported
from ac.model.entities import (
    ACCESS_KINDS,
    INTEGER_KINDS,
    NUMERIC_KINDS,
    SCALAR_KINDS,
    Entity,
    Kind,
    Subprogram,
    Subtype,
    Type,
)
from ac.model.scopes import Scope
from ac.model.standard import BOOLEAN, CHARACTER, INTEGER, NO_VALUE, STRING, UNIVERSAL_INTEGER, UNIVERSAL_REAL

RELATIONAL = ("=", "/=", "<", "<=", ">", ">=")
LOGICAL = ("and", "or", "xor", "not")
SHORT_CIRCUIT = ("and then", "or else")


def operation(scope: Scope, operator: str, operands: list[Meanings]) -> Meanings:
    return operator_call(scope, operator, [("", each) for each in operands], visible(scope, f'"{operator}"'))


def visible(scope: Scope, symbol: str) -> list[Entity]:
    """A use clause cannot replace Integer's "+", or that of another type of an enclosing region (RM 8.4(10))."""

    def is_hidden(function: Entity) -> bool:
        type = replaced_for(scope, function) if isinstance(function, Subprogram) else None
        if not type:
            return False
        if type.package and not scope.encloses(type.package):
            return not is_primitive(function) and function not in without_use_type(scope).lookup(symbol)
        return function not in scope.lookup(symbol, with_use=False)

    return [each for each in scope.lookup(symbol) if not is_hidden(each)]


def is_primitive(function: Entity) -> bool:
    assert isinstance(function, Subprogram)
    return any(isinstance(type, Type) and function in type.primitives for type in function.signature)


def without_use_type(scope: Scope) -> Scope:
    """`use type P.T` does not give an operator that P declares for a type of another package (RM 8.4(8))."""
    view = scope.view()
    view.used_for_operators = view.used
    return view


def replaced_for(scope: Scope, function: Subprogram) -> Type | None:
    """The type that has a predefined operator with the name and the profile of a declared function."""
    if function.name[0] != '"' or not function.result:
        return None
    operator, operands = function.name[1:-1], [each.subtype.type for each in function.parameters]
    type = function.result.type if operator == "&" else operands[0]
    if operator == "&":
        is_list = scope.kind(type) is Kind.ARRAY and len(type.structure.indexes) == 1
        return type if is_list and {type, type.component.type}.issuperset(operands) else None
    conforms = function.signature == signature(operator, type, len(operands))
    return type if conforms and has_operator(scope, type, operator) else None


def signature(operator: str, type: Type, arity: int) -> tuple[Type, ...]:
    """That of a predefined operator other than "&"."""
    parameters = (type, INTEGER.type) if operator == "**" else (type,) * arity
    return (*parameters, BOOLEAN.type if operator in RELATIONAL else type)


def operator_call(scope: Scope, operator: str, arguments: calls.Arguments, declared: list[Entity]) -> Meanings:
    """The parameters of a predefined operator are Left and Right (RM 4.5(9))."""
    operands = [meanings for _, meanings in (arguments[::-1] if arguments[0][0] == "right" else arguments)]
    found: Meanings = []
    overridden = set()
    for function in declared:
        if isinstance(function, Subprogram):
            found += calls.call(scope, function, arguments)
            overridden.add(function.signature)
    if operator == "&":
        found += concatenation(scope, operands, overridden)
    else:
        for type in operand_types(scope, operator, operands):
            profile = signature(operator, type, len(operands))
            if profile not in overridden:
                build = partial(predefined, scope, operator, operands, type)
                found.append(Meaning(profile[-1], build, preferred=type in UNIVERSAL))
    if not found and not any(each.type for meanings in operands for each in meanings):
        raise unsupported("operator whose operands all need a type from the context")
    if not found:
        raise CompileError(f'no "{operator}" takes ({", ".join(map(describe, operands))})')
    return found


def operand_types(scope: Scope, operator: str, operands: list[Meanings]) -> list[Type]:
    """The types whose predefined operator could be meant: X's for `X + 1`, and universal_integer for `1 + 1`."""
    if operator == "**":
        operands = operands[:1] if any_fits(scope, operands[1], INTEGER.type) else []
    types = common_types(scope, operands)
    offered = {each.type for meanings in operands for each in meanings}
    if operator in ("*", "/") and offered >= set(UNIVERSAL):  # 2 * 0.5 (RM 4.5.5(17))
        types.append(UNIVERSAL_REAL.type)
    if all(type.kind in ACCESS_KINDS for type in types):  # An anonymous access type fits any other like it.
        types = [type for type in types if type.name] or types[:1]
    if offered == {None}:  # Only literals, as in `S = "a" & "b"` inside a generic instance.
        types = [
            type for type in (STRING.type, CHARACTER.type) if all(any_fits(scope, each, type) for each in operands)
        ]
    return [type for type in types if has_operator(scope, type, operator)]


def has_operator(scope: Scope, type: Type, operator: str) -> bool:
    kind = scope.kind(type)
    if operator in ("=", "/="):
        return type is not NO_VALUE.type
    if operator in RELATIONAL:
        return kind in SCALAR_KINDS or kind is Kind.ARRAY and scope.kind(type.component.type) in SCALAR_KINDS
    if operator in LOGICAL or operator in SHORT_CIRCUIT:
        if kind is Kind.ARRAY:
            return type.component.type.structure.is_boolean
        return kind is Kind.MODULAR or type is UNIVERSAL_INTEGER.type or type.structure.is_boolean
    return kind in (INTEGER_KINDS if operator in ("mod", "rem") else NUMERIC_KINDS)


def predefined(scope: Scope, operator: str, operands: list[Meanings], type: Type, expected: Subtype) -> ir.Expression:
    """An operation on literals takes the type of its context: for a `mod 256` type, `not 1` is 254."""
    if operator in RELATIONAL:
        formals.confirm_equality(scope, type)
        return static.operation(BOOLEAN, operator, *[choose(scope, each, type.base) for each in operands])
    subtype = expected.type.base if type in UNIVERSAL else type.base
    if operator == "**":
        values = [choose(scope, operands[0], subtype), choose(scope, operands[1], INTEGER)]
    elif type is UNIVERSAL_REAL.type:
        targets = [subtype if any_fits(scope, each, subtype.type) else UNIVERSAL_INTEGER for each in operands]
        values = [static.convert(choose(scope, each, target), subtype) for each, target in zip(operands, targets)]
    else:
        values = [choose(scope, each, subtype) for each in operands]
    if operator in SHORT_CIRCUIT:
        return static.short_circuit(operator, values, subtype)
    return static.operation(subtype, operator, *values, check_overflow=scope.check_overflow)


def concatenation(scope: Scope, operands: list[Meanings], overridden: set[tuple[object, ...]]) -> Meanings:
    """Either operand is an array or a component (RM 4.5.3(4)), so `'a' & 'b'` gets its type only from the context."""

    def subtypes(type: Type) -> list[Subtype]:
        return [type.base if any_fits(scope, each, type) else type.component for each in operands]

    verdicts: dict[Type, bool] = {}  # Without it, a chain of n operators would take 2**n steps.

    def accepts(type: Type) -> bool:
        if type not in verdicts:
            verdicts[type] = (
                scope.kind(type) is Kind.ARRAY
                and len(type.structure.indexes) == 1
                and all(any_fits(scope, each, subtype.type) for each, subtype in zip(operands, subtypes(type)))
                and (*(each.type for each in subtypes(type)), type) not in overridden
            )
        return verdicts[type]

    def build(expected: Subtype) -> ir.Expression:
        parts: list[ir.Expression] = []
        for meanings, subtype in zip(operands, subtypes(expected.type)):
            part = choose(scope, meanings, subtype)
            is_chain = isinstance(part, ir.Operation) and part.operator == "&" and subtype.type is expected.type
            parts += part.operands if is_chain and isinstance(part, ir.Operation) else [part]
        return joined(expected.type, parts)

    offered = dict.fromkeys(each.type for meanings in operands for each in meanings if each.type)
    found = [Meaning(type, build) for type in offered if accepts(type)]
    return [*found, contextual(lambda type: type not in offered and accepts(type), build)]


def joined(type: Type, parts: list[ir.Expression]) -> ir.Expression:
    """A concatenation of string and character literals is static (RM 4.9(20))."""
    text = ""
    for part in parts:
        if isinstance(part, ir.String) and part.subtype.type is type and part.value:
            text += part.value
        elif isinstance(part, ir.Literal) and part.subtype.type.structure.is_character and part.value < 256:
            text += chr(int(part.value))
        else:
            return ir.Operation(type.base, "&", parts)
    slides = type.structure.is_constrained or not isinstance(parts[0], ir.String)
    first = type.structure.indexes[0] if slides else parts[0].subtype
    return ir.String(Subtype("", type, [static.range_of_length(first.range.low, len(text))]), text)

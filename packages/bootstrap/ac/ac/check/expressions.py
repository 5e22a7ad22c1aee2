"""The meanings of an expression (RM 4.4): the dispatch, literals, allocators and conditional expressions."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace

from ac import ir
from ac.check import aggregates, attributes, choices, loops, names, operators, statements, static, subtypes
from ac.check.meanings import Checked, Meaning, Meanings, any_fits, choose, choose_kind, common_types, contextual, typed
from ac.errors import CompileError
from ac.model.entities import ACCESS_KINDS, DISCRETE_KINDS, Kind, Object, Subtype, Type
from ac.model.scopes import Scope
from ac.model.standard import BOOLEAN, TRUE, UNIVERSAL_INTEGER, UNIVERSAL_REAL
from ac.parse import syntax


def resolve(scope: Scope, tree: syntax.Expression, expected: Subtype) -> ir.Expression:
    return choose(scope, interpret(scope, tree), expected)


def resolve_alone(scope: Scope, tree: syntax.Expression, kinds: Iterable[Kind] | None = None) -> ir.Expression:
    return choose_kind(scope, interpret(scope, tree), kinds)


def condition(scope: Scope, tree: syntax.Expression) -> ir.Expression:
    """It may be of any boolean type (RM 4.5.7(14))."""
    meanings = interpret(scope, tree)
    if any_fits(scope, meanings, BOOLEAN.type):
        return choose(scope, meanings, BOOLEAN)
    derived = [each for each in meanings if each.type and each.type.structure.is_boolean]
    return choose_kind(scope, derived) if derived else choose(scope, meanings, BOOLEAN)


def static_integer(scope: Scope, tree: syntax.Expression) -> int:
    return static.integer(resolve_alone(scope, tree, DISCRETE_KINDS))


def interpret(scope: Scope, tree: syntax.Expression) -> Meanings:
    match tree:
        case syntax.Name() | syntax.Selected():
            return names.name(scope, tree)
        case syntax.Apply():
            return names.apply(scope, tree)
        case syntax.Operation(operator, operands):
            return operators.operation(scope, operator, [interpret(scope, each) for each in operands])
        case syntax.Number(value):
            return [typed(ir.Literal(UNIVERSAL_INTEGER if isinstance(value, int) else UNIVERSAL_REAL, value))]
        case syntax.String(text):
            return [aggregates.string(scope, text)]
        case syntax.Character(text):
            return [character(scope, text)]
        case syntax.Attribute():
            return attributes.attribute(scope, tree)
        case syntax.Membership():
            return [typed(choices.membership(scope, tree))]
        case syntax.Aggregate():
            return [aggregates.aggregate(scope, tree)]
        case syntax.Null():
            return [contextual(lambda type: scope.kind(type) in ACCESS_KINDS, ir.Null)]
        case syntax.Qualified(mark, operand):
            subtype = subtypes.mark(scope, mark)
            result = resolve(scope, operand, subtype)
            return [typed(static.convert(result, subtype) if subtype.ranges else result)]
        case syntax.Allocator(operand):
            return [allocator(scope, operand)]
        case syntax.IfExpression():
            return if_expression(scope, tree)
        case syntax.CaseExpression():
            return case_expression(scope, tree)
        case syntax.Quantified():
            return [typed(loops.quantified(scope, tree))]
        case syntax.RaiseExpression():
            raising = statements.raise_statement(scope, tree)
            return [contextual(lambda _: True, lambda expected: ir.Sequence(expected, [raising], None))]
        case Checked(checked):
            return [typed(checked)]
    raise CompileError("expected an expression")


def character(scope: Scope, text: str) -> Meaning:
    def accepts(type: Type) -> bool:
        structure = type.structure
        return scope.kind(type) is Kind.ENUMERATION and (structure.is_character or f"'{text}'" in structure.literals)

    def build(expected: Subtype) -> ir.Expression:
        literals = expected.type.structure.literals
        return ir.Literal(expected, literals.index(f"'{text}'") if literals else ord(text))

    return contextual(accepts, build)


def allocator(scope: Scope, operand: syntax.Expression) -> Meaning:
    """RM 4.8. The subtype is used on the spot, so its bounds need no constants."""
    setup: list[ir.Statement] = []
    if isinstance(operand, syntax.Qualified):
        subtype = subtypes.mark(scope, operand.mark)
        value = resolve(scope, operand.operand, subtype)
    else:
        subtype, value = subtypes.definite(subtypes.indication(scope, operand, elaborate=False)), None
        if subtype.discriminants and ir.has_call(subtype.discriminants):  # `new R (F)` calls F once (RM 4.8(8)).
            evaluated = [evaluated_once(each) for each in subtype.discriminants]
            setup = [declaration for declarations, _ in evaluated for declaration in declarations]
            subtype = replace(subtype, discriminants=[each for _, each in evaluated])
    return contextual(
        lambda type: scope.kind(type) is Kind.ACCESS and type.designated.type is subtype.type,
        lambda expected: sequence(setup, ir.Allocator(expected, subtype, value)),
    )


def alternatives(
    scope: Scope, dependents: list[Meanings], assemble: Callable[[list[ir.Expression]], ir.Expression]
) -> Meanings:
    """A conditional expression can have any type that all its dependent expressions can have (RM 4.5.7(8))."""

    def build(expected: Subtype) -> ir.Expression:
        return assemble([choose(scope, each, expected) for each in dependents])

    common = [Meaning(type, build) for type in common_types(scope, dependents)]
    return common or [contextual(lambda type: all(any_fits(scope, each, type) for each in dependents), build)]


def if_expression(scope: Scope, tree: syntax.IfExpression) -> Meanings:
    test = condition(scope, tree.condition)
    dependents = [interpret(scope, tree.then), interpret(scope, tree.otherwise or Checked(TRUE))]
    return alternatives(scope, dependents, lambda values: static.conditional(test, *values))


def case_expression(scope: Scope, tree: syntax.CaseExpression) -> Meanings:
    """It becomes a chain of if expressions. The choices cover every value, so the last needs no test."""
    setup, selector = evaluated_once(resolve_alone(scope, tree.selector, DISCRETE_KINDS))
    tests = [choices.test_any(scope, selector, each.choices) for each in tree.alternatives[:-1]]

    def assemble(values: list[ir.Expression]) -> ir.Expression:
        result = values[-1]
        for test, value in reversed(list(zip(tests, values))):
            result = static.conditional(test, value, result)
        return sequence(setup, result)

    return alternatives(scope, [interpret(scope, each.value) for each in tree.alternatives], assemble)


def evaluated_once(value: ir.Expression) -> tuple[list[ir.Statement], ir.Expression]:
    """A declaration, if one is needed, after which the value can be used repeatedly."""
    if isinstance(value, ir.Literal | ir.Reference):
        return [], value
    constant = Object("value", value.subtype.type.base, "constant", value)
    return [ir.Declare(constant)], ir.Reference(constant.subtype, constant)


def sequence(setup: list[ir.Statement], value: ir.Expression) -> ir.Expression:
    return ir.Sequence(value.subtype, setup, value) if setup else value

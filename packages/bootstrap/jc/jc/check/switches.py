"""Switch statements and expressions (JLS 14.11, 15.28). Every selector becomes an int."""

from __future__ import annotations

from jc import ir
from jc.check import calls, conversions, creation, expressions, operators, statements
from jc.check.pending import Alternatives, Pending
from jc.errors import CompileError
from jc.model.library import standard
from jc.model.scopes import Scope
from jc.model.types import INT, Type, as_class, erasure
from jc.parse import syntax


def statement(scope: Scope, exits: statements.Exits, tree: syntax.Switch) -> ir.Node:
    whole = ir.Block([])
    whole.steps.append(switch(scope, exits.with_jumps(whole, "break"), tree))
    return whole


def expression(scope: Scope, tree: syntax.Switch) -> Pending:
    """`yield` stores its value in a temporary and leaves the switch."""
    whole = ir.Block([])
    results: list[Pending] = []
    yields: list[ir.Block] = []

    def on_yield(result: Pending) -> ir.Node:
        results.append(result)
        yields.append(ir.Block([]))
        return yields[-1]

    def assemble(type_: Type, values: list[ir.Value]) -> ir.Value:
        result = ir.Local(type_)
        for block, value in zip(yields, values):
            block.steps = [ir.assign(result, value), ir.Break(whole)]
        return ir.Sequence(type_, [whole], result)

    unmatched = creation.new(scope, standard("IncompatibleClassChangeError"), False, []).alone()
    whole.steps = [switch(scope, statements.Exits(on_yield=on_yield), tree), ir.Throw(unmatched)]
    return Alternatives(results, assemble)


def switch(scope: Scope, exits: statements.Exits, tree: syntax.Switch) -> ir.Node:
    selector = expressions.value(scope, tree.selector)
    cases: list[ir.Node] = []
    indexes: dict[int | float | str, int] = {}
    for index, case in enumerate(tree.cases):
        indexes |= {key(scope, selector.type, label): index for label in case.labels}
        body, after = statements.sequence(scope, exits, case.body)
        cases.append(body)
        # Local variables stay in scope in later cases. Pattern variables and local classes do not.
        declared = [each.name for line in case.body if isinstance(line, syntax.Variables) for each in line.variables]
        scope = scope.with_variables({name: after.variables[name] for name in declared})
    default = next((index for index, case in enumerate(tree.cases) if not case.labels), len(cases))
    if operators.is_string(selector.type):
        return ir.Switch(
            find_string(scope, selector, list(map(str, indexes))), dict(enumerate(indexes.values())), default, cases
        )
    number = (
        conversions.convert(selector, INT)
        if conversions.unboxed(selector.type)
        else calls.simple(scope, selector, "ordinal")
    )
    return ir.Switch(number, {int(value): index for value, index in indexes.items()}, default, cases)


def key(scope: Scope, selector: Type, label: syntax.Expression) -> int | float | str:
    """The key of an enum constant is its ordinal, so a program must run with the enums that it was compiled with."""
    if conversions.unboxed(selector) or operators.is_string(selector):
        value = expressions.value(scope, label)
        if isinstance(value, ir.Constant):
            return value.value
    else:
        fields = list(as_class(erasure(selector)).cls.fields)
        if isinstance(label, syntax.Name) and label.name in fields:
            return fields.index(label.name)
    raise CompileError("not supported: case label that is not a constant")


def find_string(scope: Scope, selector: ir.Value, strings: list[str]) -> ir.Value:
    """The selector's position in the list, or -1."""
    steps: list[ir.Node] = []
    saved = ir.save(conversions.non_null(selector), steps)
    position: ir.Value = ir.Constant(INT, -1)
    for index, string in reversed(list(enumerate(strings))):
        equal = calls.simple(scope, saved, "equals", ir.Constant(standard("String"), string))
        position = ir.Choice(INT, equal, ir.Constant(INT, index), position)
    return ir.Sequence(INT, steps, position)

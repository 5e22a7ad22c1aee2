"""Loops. Each becomes `whole: { start; forever { if (!condition) break whole; iteration: { body } step } }`."""

from __future__ import annotations

from jc import ir
from jc.check import calls, conversions, expressions, flow, operators, statements
from jc.errors import CompileError
from jc.model import members, subtyping
from jc.model.library import standard
from jc.model.scopes import Scope
from jc.model.types import BOOLEAN, INT, ArrayType, element_type, erasure
from jc.parse import syntax, types


def iteration(scope: Scope, exits: statements.Exits, body: syntax.Statement, labels: tuple[str, ...]) -> ir.Node:
    block = ir.Block([])
    exits = exits.with_jumps(block, "continue", *(f"continue {each}" for each in labels))
    block.steps.append(statements.nested(scope, exits, body))
    return block


def basic(scope: Scope, exits: statements.Exits, tree: syntax.Loop, labels: tuple[str, ...]) -> tuple[ir.Node, Scope]:
    start, inner = statements.sequence(scope, exits, tree.start)
    condition = expressions.assigned(inner, tree.condition, BOOLEAN)
    if isinstance(condition, ir.Constant) and condition.value and not isinstance(tree.condition, syntax.Literal):
        raise CompileError("not supported: constant loop condition other than `true`")  # flow.py would miss it.
    if tree.tests_first:
        inner = flow.given(inner, condition, True)
    whole = ir.Block([start])
    test = ir.If(condition, ir.NOTHING, ir.Break(whole))
    body = iteration(inner, exits.with_jumps(whole, "break"), tree.body, labels)
    step, _ = statements.sequence(inner, exits, tree.step)
    whole.steps.append(ir.Forever(ir.Block([test, body, step] if tree.tests_first else [body, test])))
    after = flow.given(scope, condition, False)
    if after is not scope and any(each.startswith("break") for each in flow.endings(tree.body)):
        return whole, scope
    return whole, after


def for_each(scope: Scope, exits: statements.Exits, tree: syntax.ForEach, labels: tuple[str, ...]) -> ir.Node:
    whole = ir.Block([])
    source = conversions.exact(expressions.value(scope, tree.source))
    is_array = isinstance(erasure(source.type), ArrayType)
    more, element = over_array(source, whole.steps) if is_array else over_iterable(scope, source, whole.steps)
    local = ir.Local(
        element.type if tree.variable.type == types.VAR else scope.resolve(tree.variable.type), scope.depth
    )
    advance = ir.If(more, ir.assign(local, conversions.convert(element, local.type)), ir.Break(whole))
    scope = scope.with_variables({tree.variable.name: local})
    body = iteration(scope, exits.with_jumps(whole, "break"), tree.body, labels)
    whole.steps.append(ir.Forever(ir.Block([advance, body])))
    return whole


def over_array(source: ir.Value, start: list[ir.Node]) -> tuple[ir.Value, ir.Value]:
    """Returns `++index < array.length` and `array[index]`."""
    array, index = ir.save(source, start), ir.save(ir.Constant(INT, -1), start)
    increment = ir.assign(index, operators.binary("+", index, ir.Constant(INT, 1)))
    more = operators.compare("<", increment, ir.Operation(INT, "arraylength", [array]))
    return more, ir.Element(element_type(array.type), [array, index])


def over_iterable(scope: Scope, source: ir.Value, start: list[ir.Node]) -> tuple[ir.Value, ir.Value]:
    """Returns `iterator.hasNext()` and `iterator.next()`."""
    iterable = members.supertype(subtyping.capture(source.type), standard("Iterable").cls)
    if iterable is None:
        raise CompileError(f"cannot iterate over {source.type}")
    iterator = ir.save(calls.simple(scope, ir.Sequence(iterable, [], source), "iterator"), start)
    return calls.simple(scope, iterator, "hasNext"), calls.simple(scope, iterator, "next")

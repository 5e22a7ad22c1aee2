"""The statements that need exception handlers: `try` and `synchronized` (JLS 14.19, 14.20)."""

from __future__ import annotations

from jc import ir
from jc.check import calls, expressions, operators, statements
from jc.model import lattice
from jc.model.library import standard
from jc.model.scopes import Scope
from jc.model.types import VOID
from jc.parse import syntax


def synchronized(scope: Scope, exits: statements.Exits, tree: syntax.Synchronized) -> ir.Node:
    steps: list[ir.Node] = []
    lock = ir.save(expressions.value(scope, tree.lock), steps)
    enter, leave = ir.Operation(VOID, "monitorenter", [lock]), ir.Operation(VOID, "monitorexit", [lock])
    return ir.Block([*steps, enter, ir.Finally(statements.nested(scope, exits, tree.body), leave)])


def try_statement(scope: Scope, exits: statements.Exits, tree: syntax.Try) -> ir.Node:
    node = with_resources(scope, exits, tree.resources, tree.body)
    if tree.catches:
        node = ir.Try(node, [catch(scope, exits, each) for each in tree.catches])
    return ir.Finally(node, statements.nested(scope, exits, tree.cleanup)) if tree.cleanup else node


def catch(scope: Scope, exits: statements.Exits, tree: syntax.Catch) -> ir.Catch:
    types = [scope.resolve(each) for each in tree.types]
    variable = ir.Local(lattice.least_upper(types), scope.depth)
    return ir.Catch(types, variable, statements.nested(scope.with_variables({tree.name: variable}), exits, tree.body))


def with_resources(
    scope: Scope, exits: statements.Exits, resources: list[syntax.Variable], body: syntax.Block
) -> ir.Node:
    """The translation in JLS 14.20.3.1."""
    if not resources:
        return statements.nested(scope, exits, body)
    opening, scope = statements.declare(scope, resources[0])
    resource = scope.variables[resources[0].name]
    throwable = standard("Throwable")
    primary, suppressed = ir.Local(throwable), ir.Local(throwable)
    guarded = ir.Try(
        with_resources(scope, exits, resources[1:], body), [ir.Catch([throwable], primary, ir.Throw(primary))]
    )
    close = calls.simple(scope, resource, "close")
    suppress = ir.Catch([throwable], suppressed, calls.simple(scope, primary, "addSuppressed", suppressed))
    cleanup = ir.If(is_null(resource), ir.NOTHING, ir.If(is_null(primary), close, ir.Try(close, [suppress])))
    return ir.Block([opening, ir.assign(primary, ir.NULL_VALUE), ir.Finally(guarded, cleanup)])


def is_null(value: ir.Value) -> ir.Value:
    return operators.compare("==", value, ir.NULL_VALUE)

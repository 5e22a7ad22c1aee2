"""Blocks, declarations, `if` and jumps (JLS 14). A check returns the tree, and the scope for the next statement."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace

from jc import ir
from jc.check import constants, conversions, expressions, flow, handlers, loops, switches
from jc.check.pending import Pending
from jc.errors import CompileError
from jc.model.scopes import Scope
from jc.model.symbols import Class
from jc.model.types import BOOLEAN, Primitive
from jc.parse import syntax, types


@dataclass
class Exits:
    """What `return`, `yield`, `break` and `continue` mean at a point."""

    on_return: Callable[[Pending], ir.Node] | None = None
    on_yield: Callable[[Pending], ir.Node] | None = None
    jumps: dict[str, ir.Block] = field(default_factory=dict)

    def with_jumps(self, block: ir.Block, *jumps: str) -> Exits:
        return replace(self, jumps=self.jumps | dict.fromkeys(jumps, block))


def nested(scope: Scope, exits: Exits, tree: syntax.Statement) -> ir.Node:
    return sequence(scope, exits, [tree])[0]


def sequence(scope: Scope, exits: Exits, trees: list[syntax.Statement]) -> tuple[ir.Node, Scope]:
    steps: list[ir.Node] = []
    for tree in trees:
        try:
            node, scope = statement(scope, exits, tree)
        except CompileError as error:
            error.line = error.line or tree.line
            raise
        steps.append(ir.Block([node], tree.line))
    return ir.Block(steps), scope


def statement(
    scope: Scope, exits: Exits, tree: syntax.Statement, labels: tuple[str, ...] = ()
) -> tuple[ir.Node, Scope]:
    match tree:
        case syntax.Evaluate(syntax.Assignment(postfix=True) as update):  # The old value is not needed.
            return expressions.value(scope, replace(update, postfix=False)), scope
        case syntax.Evaluate():
            return expressions.value(scope, tree.expression), scope
        case syntax.Block():
            return sequence(scope, exits, tree.statements)[0], scope
        case syntax.Variables():
            steps = []
            for variable in tree.variables:
                step, scope = declare(scope, variable)
                steps.append(step)
            return ir.Block(steps), scope
        case syntax.If():
            return if_statement(scope, exits, tree)
        case syntax.Exit():
            return exit_statement(scope, exits, tree), scope
        case syntax.Jump() if tree.text in exits.jumps:
            return ir.Break(exits.jumps[tree.text]), scope
        case syntax.Labeled():
            block = ir.Block([])
            body, scope = statement(
                scope, exits.with_jumps(block, f"break {tree.label}"), tree.body, (*labels, tree.label)
            )
            block.steps.append(body)
            return block, scope
        case syntax.Loop():
            return loops.basic(scope, exits, tree, labels)
        case syntax.ForEach():
            return loops.for_each(scope, exits, tree, labels), scope
        case syntax.Switch():
            return switches.statement(scope, exits, tree), scope
        case syntax.Try():
            return handlers.try_statement(scope, exits, tree), scope
        case syntax.Synchronized():
            return handlers.synchronized(scope, exits, tree), scope
        case syntax.Class():
            return ir.NOTHING, Class(tree, scope, local=True).around
    raise CompileError("break or continue has no target")


def declare(scope: Scope, tree: syntax.Variable) -> tuple[ir.Node, Scope]:
    inferred = (
        conversions.exact(expressions.value(scope, tree.value)) if tree.type == types.VAR and tree.value else None
    )
    local = ir.Local(inferred.type if inferred else scope.resolve(tree.type), scope.depth)
    scope = scope.with_variables({tree.name: local})
    if tree.value is None:  # The JVM cannot follow every path on which Java knows a variable to be set.
        return ir.assign(
            local, constants.number(local.type, 0) if isinstance(local.type, Primitive) else ir.NULL_VALUE
        ), scope
    value = inferred or expressions.assigned(scope, tree.value, local.type)
    if "final" in tree.modifiers and isinstance(value, ir.Constant) and value.type == local.type:
        local.constant = value
    return ir.assign(local, value), scope


def if_statement(scope: Scope, exits: Exits, tree: syntax.If) -> tuple[ir.Node, Scope]:
    condition = expressions.assigned(scope, tree.condition, BOOLEAN)
    if_true, if_false = flow.given(scope, condition, True), flow.given(scope, condition, False)
    node = ir.If(condition, nested(if_true, exits, tree.then), nested(if_false, exits, tree.otherwise))
    if if_true is if_false or flow.completes(tree.then) == flow.completes(tree.otherwise):
        return node, scope
    return node, if_true if flow.completes(tree.then) else if_false


def exit_statement(scope: Scope, exits: Exits, tree: syntax.Exit) -> ir.Node:
    if tree.value is None:
        return ir.Return(None)
    if tree.keyword == "throw":
        return ir.Throw(conversions.exact(expressions.value(scope, tree.value)))
    leave = exits.on_return if tree.keyword == "return" else exits.on_yield
    if leave is None:
        raise CompileError(f"{tree.keyword} is not allowed here")
    return leave(expressions.prepare(scope, tree.value))

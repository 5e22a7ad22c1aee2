"""Statements (RM 5, 6.5, 11)."""

from __future__ import annotations

from pathlib import PurePath

from ac import ir
from ac.check import choices, declarations, expressions, library, loops, names, representation
from ac.check.meanings import any_fits, choose, choose_kind
from ac.errors import CompileError, report
from ac.model.entities import DISCRETE_KINDS, ExceptionName, Label, Object
from ac.model.scopes import Scope
from ac.model.standard import FALSE, NO_VALUE, SCOPE, STRING
from ac.parse import syntax


def block(scope: Scope, tree: syntax.Block, return_object: str = "") -> ir.Block:
    """The scope is the block's own."""
    result, outer = ir.Block(), scope.output
    scope.output = result.declarations
    declarations.declarative_part(scope, tree.declarations)
    scope.output = outer
    if return_object:
        scope.return_object = expressions.resolve_alone(scope, syntax.Name(return_object))
    result.statements = sequence(scope, tree.statements)
    result.handlers = [handler(scope.local(), each) for each in tree.handlers]
    return result


def handler(scope: Scope, tree: syntax.Alternative) -> ir.Handler:
    parameter = None
    if tree.parameter:
        parameter = Object(tree.parameter, library.language_defined("ada.exceptions", "exception_occurrence"))
        scope.declare(parameter)
    handled = [] if choices.is_others(tree.choices) else [exception(scope, each) for each in tree.choices]
    return ir.Handler(handled, parameter, sequence(scope, tree.statements))


def exception(scope: Scope, tree: syntax.Expression) -> ExceptionName:
    found = names.entity(scope, tree)
    if not isinstance(found, ExceptionName):
        raise CompileError(f"{names.text(tree)} is not an exception")
    return found


def sequence(scope: Scope, items: list[syntax.Item]) -> list[ir.Statement]:
    """A goto can reach only the labels of the sequences that enclose it (RM 5.8(4))."""
    labels = [Label(each.name) for each in items if isinstance(each, syntax.Label)]
    if labels:
        scope = scope.local()
        for label in labels:
            scope.declare(label)
    result: list[ir.Statement] = []
    for item in items:
        try:
            result.append(ir.Located(item.at, statement(scope, item)))
        except CompileError as error:
            report(error, item.at)
    return result


def statement(scope: Scope, tree: syntax.Item) -> list[ir.Statement]:
    match tree:
        case syntax.Call():
            return [ir.Evaluate(expressions.resolve(scope, tree.call, NO_VALUE))]
        case syntax.If():
            return [if_statement(scope, tree)]
        case syntax.Assignment():
            return [assignment(scope, tree)]
        case syntax.Return(value=None):
            return [ir.Return(scope.return_object)]
        case syntax.Return(value=syntax.Expression() as value) if scope.subprogram and scope.subprogram.result:
            return [ir.Return(expressions.resolve(scope, value, scope.subprogram.result))]
        case syntax.Pragma():
            representation.pragma(scope, tree)
            return []
        case syntax.Block():
            return [block(named_region(scope, tree.name), tree)]
        case syntax.Loop():
            return loops.loop(scope, tree)
        case syntax.Exit():
            return [loops.exit_statement(scope, tree)]
        case syntax.Case():
            selector = expressions.resolve_alone(scope, tree.selector, DISCRETE_KINDS)
            covered = [choices.covered(scope, selector.subtype, each.choices) for each in tree.alternatives]
            return [
                ir.Case(selector, list(zip(covered, (sequence(scope, each.statements) for each in tree.alternatives))))
            ]
        case syntax.Raise():
            return [raise_statement(scope, tree.what)]
        case syntax.Label():
            return [ir.Mark(label(scope, tree.name))]
        case syntax.Goto():
            return [ir.Goto(label(scope, tree.label))]
        case syntax.ExtendedReturn():
            inner = scope.local()
            body = block(inner, tree.block, tree.name)
            handled = ir.Block([], body.statements, body.handlers)
            return [ir.Block(body.declarations, [handled, ir.Return(inner.return_object)])]
    raise CompileError("only a function can return a value")


def named_region(scope: Scope, name: str) -> Scope:
    """The region of a block or a loop. Its name can be the prefix of an expanded name."""
    owner = Label(name)
    if name:
        scope = scope.local()
        scope.declare(owner)
    inner = scope.local(owner)
    inner.path = scope.path
    return inner


def label(scope: Scope, name: str) -> Label:
    found = names.entity(scope, syntax.Name(name))
    if not isinstance(found, Label):
        raise CompileError(f"{name} is not a label")
    return found


def assignment(scope: Scope, tree: syntax.Assignment) -> ir.Statement:
    targets, values = expressions.interpret(scope, tree.target), expressions.interpret(scope, tree.value)
    if len(targets) > 1:
        targets = [each for each in targets if each.type and any_fits(scope, values, each.type)]
    target = choose_kind(scope, targets)
    # The bounds of a component may depend on a discriminant, so an aggregate takes them from the target itself.
    is_static = all(each.static for each in target.subtype.ranges or ())
    return ir.Assign(target, choose(scope, values, target.subtype if is_static else target.subtype.type.base))


def if_statement(scope: Scope, tree: syntax.If) -> ir.Statement:
    branches = []
    for at, condition, items in tree.branches:
        try:
            test = expressions.condition(scope, condition)
        except CompileError as error:
            report(error, at)
            test = FALSE
        branches.append((test, sequence(scope, items)))
    return ir.If(branches, sequence(scope, tree.otherwise))


def raise_statement(scope: Scope, tree: syntax.RaiseExpression) -> ir.Statement:
    """The default message is the implementation's choice (RM 11.4.1(10.1)). Like GNAT's, it names the line."""
    if not tree.exception:
        return ir.Raise(None, None)
    raised = exception(scope, tree.exception)
    suffix = " explicit raise" if raised in SCOPE.declared_here(raised.name) else ""
    default = syntax.String(f"{PurePath(tree.at.source.path).name}:{tree.at.line}{suffix}")
    return ir.Raise(raised, expressions.resolve(scope, tree.message or default, STRING))

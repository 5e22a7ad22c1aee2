"""Loops (RM 5.5, 5.7) and quantified expressions (RM 4.5.8)."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from ac import ir
from ac.check import choices, declarations, expressions, names, statements, static, subtypes
from ac.check.meanings import Checked, choose_kind
from ac.errors import CompileError, unsupported
from ac.model.entities import Kind, Label, Object
from ac.model.scopes import Scope
from ac.model.standard import BOOLEAN, TRUE
from ac.parse import syntax

Body = Callable[[], list[ir.Statement]]


def loop(outer: Scope, tree: syntax.Loop) -> list[ir.Statement]:
    scope = statements.named_region(outer, tree.name)
    assert isinstance(scope.owner, Label)
    scope.loops += (scope.owner,)
    result: ir.Statement
    if isinstance(tree.scheme, syntax.Iteration):
        result = iterate(scope, tree.scheme, lambda: statements.sequence(scope, tree.statements))
    else:
        condition = expressions.condition(scope, tree.scheme) if tree.scheme else TRUE
        result = ir.While(condition, statements.sequence(scope, tree.statements))
    return [result, ir.Mark(scope.owner)]


def exit_statement(scope: Scope, tree: syntax.Exit) -> ir.Statement:
    exited = [each for each in scope.loops if tree.loop in ("", each.name)]
    if not exited:
        raise CompileError("there is no such loop to exit")
    jump = ir.Goto(exited[-1])
    return ir.If([(expressions.condition(scope, tree.condition), [jump])]) if tree.condition else jump


def iterate(scope: Scope, tree: syntax.Iteration, body: Body) -> ir.Statement:
    """Declares the loop parameter in the scope, and then checks the body."""
    if tree.over_elements:
        return over_elements(scope, tree, body)
    domain = tree.domain
    if isinstance(domain, syntax.Attribute) and domain.name == "range" and not subtypes.named(scope, domain.prefix):
        array = choose_kind(scope, names.dereferenced(scope, expressions.interpret(scope, domain.prefix)), [Kind.ARRAY])
        if ir.has_call(array):  # `for I in F'Range` calls F once.
            scope.output = []
            renamed = Checked(names.reference(declarations.rename(scope, "Array", array)))
            return ir.Block(scope.output, [iterate(scope, replace(tree, domain=replace(domain, prefix=renamed)), body)])
    subtype = subtypes.discrete(scope, domain)
    parameter = Object(tree.name, subtype.type.base, "constant")
    scope.declare(parameter)
    inside = body()
    bounds = subtype.range
    if subtype.predicates:  # RM 5.5(9)
        test = choices.belongs(names.reference(parameter), subtype)
        inside = [ir.If([(test, inside)])]
        if parts := static.intervals(test):
            bounds = ir.Range(ir.Literal(subtype, parts[0][0]), ir.Literal(subtype, parts[-1][1]))
    return ir.For(parameter, bounds, tree.reverse, inside)


def over_elements(scope: Scope, tree: syntax.Iteration, body: Body) -> ir.Statement:
    """RM 5.5.2: `for E of A` is `for I in A'Range`, where E stands for A (I)."""
    domain = choose_kind(scope, names.dereferenced(scope, expressions.interpret(scope, tree.domain)))
    type = domain.subtype.type
    if type.kind is not Kind.ARRAY or len(type.structure.indexes) > 1:
        raise unsupported("iteration over anything but a one-dimensional array")
    scope.output = []
    array = names.reference(declarations.rename(scope, "Array", domain))
    index = Object("index", type.structure.indexes[0].type.base, "constant")
    scope.declare(
        Object(tree.name, type.component, stands_for=ir.Index(type.component, array, [names.reference(index)]))
    )
    bounds = ir.Range(*(ir.ArrayAttribute(index.subtype, array, name, 0) for name in ("first", "last")))
    return ir.Block(scope.output, [ir.For(index, bounds, tree.reverse, body())])


def quantified(outer: Scope, tree: syntax.Quantified) -> ir.Expression:
    """A loop that stops at the first value that decides the result."""
    scope, done = outer.local(), Label("")
    result = Object("result", BOOLEAN, initial=ir.Literal(BOOLEAN, int(tree.for_all)))

    def body() -> list[ir.Statement]:
        test = expressions.condition(scope, tree.predicate)
        decided = ir.Assign(names.reference(result), ir.Literal(BOOLEAN, int(not tree.for_all)))
        return [ir.If([(static.operation(BOOLEAN, "not", test) if tree.for_all else test, [decided, ir.Goto(done)])])]

    search = [ir.Declare(result), iterate(scope, tree.iteration, body), ir.Mark(done)]
    return ir.Sequence(BOOLEAN, search, names.reference(result))

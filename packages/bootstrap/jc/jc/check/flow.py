"""Control flow, as far as it decides the scope of pattern variables (JLS 6.3.1) and the shape of a lambda."""

from jc import ir
from jc.model.scopes import Scope
from jc.parse import statements, syntax

NORMAL = "normal"


def given(scope: Scope, condition: ir.Value, outcome: bool) -> Scope:
    """Adds the pattern variables that are set when the condition has this outcome."""
    match condition:
        case ir.Match() if outcome:
            return scope.with_variables({condition.name: condition.variable})
        case ir.Not():
            return given(scope, condition.operand, not outcome)
        case ir.Logical() if outcome != condition.decisive:
            return given(given(scope, condition.left, outcome), condition.right, outcome)
    return scope


def children(tree: syntax.Statement) -> list[syntax.Statement]:
    match tree:
        case syntax.Block():
            return tree.statements
        case syntax.If():
            return [tree.then, tree.otherwise]
        case syntax.Loop() | syntax.ForEach() | syntax.Labeled() | syntax.Synchronized():
            return [tree.body]
        case syntax.Switch():
            return [syntax.Block(case.body) for case in tree.cases]
        case syntax.Try():
            return [tree.body, *(each.body for each in tree.catches), tree.cleanup or syntax.Block([])]
    return []


def first_return(tree: syntax.Statement) -> syntax.Exit | None:
    if isinstance(tree, syntax.Exit) and tree.keyword == "return":
        return tree
    return next(filter(None, map(first_return, children(tree))), None)


def completes(tree: syntax.Statement) -> bool:
    """Whether the next statement can be reached (JLS 14.22)."""
    return NORMAL in endings(tree)


def endings(tree: syntax.Statement, labels: tuple[str, ...] = ()) -> set[str]:
    """The jumps that leave a statement, and NORMAL if it can complete."""
    if isinstance(tree, syntax.Labeled):
        return landing(endings(tree.body, (*labels, tree.label)), f"break {tree.label}")
    parts = [endings(each) for each in children(tree)]
    jumps = {each for part in parts for each in part} - {NORMAL}
    normal = [NORMAL in part for part in parts]
    match tree:
        case syntax.Jump():
            return {tree.text}
        case syntax.Exit():
            return set()
        case syntax.If():
            reaches_end = any(normal)
        case syntax.Switch():
            jumps = landing(jumps, "break")
            reaches_end = all(case.labels for case in tree.cases) or normal[-1]
        case syntax.Loop() | syntax.ForEach():
            continues = jumps & {"continue", *(f"continue {each}" for each in labels)}
            jumps = landing(jumps - continues, "break")
            reaches_end = isinstance(tree, syntax.ForEach) or (
                tree.condition != statements.TRUE and (tree.tests_first or normal[0] or bool(continues))
            )
        case syntax.Try():
            if not normal[-1]:
                return parts[-1]
            reaches_end = any(normal[:-1])
        case _:
            reaches_end = all(normal)
    return jumps | {NORMAL} if reaches_end else jumps


def landing(found: set[str], jump: str) -> set[str]:
    return {NORMAL if each == jump else each for each in found}

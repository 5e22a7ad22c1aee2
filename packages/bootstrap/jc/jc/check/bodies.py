"""The code of a class: methods, constructors and initializers (JLS 8.4.7, 8.8.7, 12.4, 12.5)."""

from functools import cache

from jc import ir
from jc.check import creation, expressions, names, statements
from jc.errors import CompileError
from jc.model.scopes import Scope
from jc.model.symbols import Class, Field, Method
from jc.model.types import VOID
from jc.parse import syntax
from jc.parse.statements import block


@cache
def method_body(method: Method) -> ir.Function:
    """A body is checked only once, because checking declares the local classes in it."""
    assert method.tree.body, "the method is neither abstract nor native"
    parameters = [ir.Local(each, method.scope.depth) for each in method.parameters]
    scope = method.scope.with_variables({tree.name: each for tree, each in zip(method.tree.parameters, parameters)})
    trees = block(method.tree.body.copy()).statements
    steps: list[ir.Node] = []
    if method.forwards_to:
        steps += [creation.forward(method.owner, method.forwards_to, parameters), initializers(method.owner, False)]
    elif method.name == "<init>" and method.owner.supertypes:
        steps += prologue(scope, trees)
    exits = statements.Exits(lambda result: ir.Return(result.assign_to(method.result)))
    steps.append(statements.sequence(scope, exits, trees)[0])
    if "compact" in method.modifiers:
        steps += [store(method.owner.fields[name], parameter) for name, parameter in scope.variables.items()]
    return ir.Function(parameters, method.result, ir.Block(steps))


def prologue(scope: Scope, trees: list[syntax.Statement]) -> list[ir.Node]:
    """What runs before a constructor's own statements. Removes `this(…)` or `super(…)` from them."""
    match trees:
        case [syntax.Evaluate(syntax.Call(name="this" | "super") as call), *_]:
            del trees[0]
        case _:
            call = syntax.Call(None, "super", [])
    return [creation.chain(scope, call), initializers(scope.cls, False) if call.name == "super" else ir.NOTHING]


def static_initializer(cls: Class) -> ir.Function:
    return ir.Function([], VOID, initializers(cls, True))


def initializing_members(cls: Class, static: bool) -> list[syntax.Member]:
    """The JVM itself sets static constants."""
    return [
        each
        for each in cls.tree.members
        if ("static" in each.modifiers) == static
        and (
            isinstance(each, syntax.Initializer)
            or isinstance(each, syntax.Variable)
            and each.value
            and not (static and names.constant(cls.fields[each.name]))
        )
    ]


@cache
def initializers(cls: Class, static: bool) -> ir.Node:
    steps: list[ir.Node] = []
    for tree in initializing_members(cls, static):
        if isinstance(tree, syntax.Initializer):
            steps.append(statements.nested(cls.scope, statements.Exits(), tree.body))
        elif isinstance(tree, syntax.Variable) and tree.value:
            field = cls.fields[tree.name]
            try:
                steps.append(
                    ir.Block([store(field, expressions.assigned(cls.scope, tree.value, field.type))], tree.line)
                )
            except CompileError as error:
                error.line = error.line or tree.line
                raise
    return ir.Block(steps)


def store(field: Field, value: ir.Value) -> ir.Node:
    cls = field.owner
    return ir.assign(names.field_value(cls.scope, names.Receiver(cls.type, cls.this), field), value)

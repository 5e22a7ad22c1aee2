"""The variables that a lambda or a nested class needs from the code around it.

An enclosing instance is the variable `this` of its class, and is captured like any other. Captured values are passed
before a constructor's declared parameters, and kept in fields.
"""

from collections.abc import Iterator
from contextlib import suppress
from functools import cache

from jc import ir
from jc.check import bodies
from jc.errors import CompileError
from jc.model.symbols import Class, Method
from jc.model.types import VOID, descriptor, erasure, method_descriptor


@cache
def of_class(cls: Class) -> list[ir.Local]:
    if cls.is_inner_member and cls.outer:
        return [cls.outer.this]
    return list(dict.fromkeys(used_by_class(cls, cls.scope.depth, set()))) if cls.is_local else []


def of_closure(closure: ir.Closure) -> list[ir.Local]:
    return list(dict.fromkeys(used(closure.function, closure.depth, set())))


def used(node: object, depth: int, seen: set[tuple[Class, int]]) -> Iterator[ir.Local]:
    """The variables below `depth` in a tree, and in the local classes that it instantiates."""
    if isinstance(node, ir.Local):
        if node.depth < depth:
            yield node
    elif isinstance(node, (list, ir.Node)) and not isinstance(node, ir.Break):
        for child in node if isinstance(node, list) else vars(node).values():
            yield from used(child, depth, seen)
        if isinstance(node, ir.Construct) and node.constructor.owner.is_local:
            yield from used_by_class(node.constructor.owner, depth, seen)


def used_by_class(cls: Class, depth: int, seen: set[tuple[Class, int]]) -> Iterator[ir.Local]:
    depth = min(depth, cls.scope.depth)
    if (cls, depth) in seen:
        return
    seen.add((cls, depth))
    for method in cls.all_methods():
        if method.tree.body:
            with suppress(CompileError):  # Reported when the method is emitted.
                yield from used(bodies.method_body(method), depth, seen)
    for member in cls.classes.values():
        yield from used_by_class(member, depth, seen)


def field(owner: str, this: ir.Local, captured: list[ir.Local], variable: ir.Local) -> ir.FieldValue:
    """The field in which `this` keeps a variable."""
    member = ir.Member("getfield", owner, f"captured${captured.index(variable)}", descriptor(variable.type))
    return ir.FieldValue(variable.type, member, [this], erasure(variable.type))


def find(user: Class, variable: ir.Local) -> ir.Value:
    """Reaches a variable that is not in the current method's frame."""
    for cls in user.outward():
        if variable in of_class(cls):
            return field(cls.name, cls.this, of_class(cls), variable)
    raise CompileError("a variable is used before it is set, or `this` in a static context")


def constructor_descriptor(constructor: Method) -> str:
    return method_descriptor([each.type for each in of_class(constructor.owner)] + constructor.parameters, VOID)

"""Method calls (JLS 15.12)."""

from __future__ import annotations

from jc import ir
from jc.check import conversions, expressions, names, overloads
from jc.check.overloads import Candidate
from jc.check.pending import Pending, Typed
from jc.errors import CompileError
from jc.model import members
from jc.model.library import standard
from jc.model.scopes import Scope
from jc.model.symbols import Method
from jc.model.types import ArrayType, ClassType, Type, Wildcard, erasure, jvm_name
from jc.parse import syntax


def prepare(scope: Scope, tree: syntax.Call) -> Pending:
    bases = [names.receiver(scope, tree.base)] if tree.base else implicit_receivers(scope, tree.name)
    arguments = [expressions.prepare(scope, each) for each in tree.arguments]
    return call(scope, bases, tree.name, arguments, [scope.resolve(each) for each in tree.type_arguments or []])


def simple(scope: Scope, value: ir.Value, name: str, *arguments: ir.Value) -> ir.Value:
    """A call that a statement implies, such as `iterator()` or `close()`."""
    return call(scope, [names.Receiver(value.type, value)], name, [Typed(each) for each in arguments], []).alone()


def implicit_receivers(scope: Scope, name: str) -> list[names.Receiver]:
    """The innermost class that has a method of this name, or else the classes that it is imported from."""
    for cls in scope.cls.outward():
        if members.methods(cls, name):
            return [names.Receiver(cls.type, cls.this)]
    imported = scope.file.static_imports(name) + scope.file.static_imports("*")
    return [names.Receiver(cls.raw) for cls in imported if any(each.is_static for each in members.methods(cls, name))]


def accessible(scope: Scope, base: names.Receiver, name: str) -> list[Method]:
    found = dict.fromkeys(
        method for each in members.classes_of(base.site) for method in members.methods(each.cls, name)
    )
    return [method for method in found if base.allows(scope, method) or is_array_clone(base, name)]


def is_array_clone(base: names.Receiver, name: str) -> bool:
    return name == "clone" and isinstance(erasure(base.site), ArrayType)


def candidate(base: names.Receiver, method: Method, type_arguments: list[Type]) -> Candidate:
    """Two methods of Object have a result type that depends on the receiver."""
    found = Candidate.of(method, base.site, type_arguments)
    if is_array_clone(base, method.name):
        found.result = base.site
    elif method.name == "getClass" and not method.parameters:
        found.result = ClassType(standard("Class").cls, (Wildcard(erasure(base.site)),))
    return found


def call(
    scope: Scope, bases: list[names.Receiver], name: str, arguments: list[Pending], type_arguments: list[Type]
) -> Pending:
    found = {
        method: base for base in bases for method in accessible(scope, base, name) if base.value or method.is_static
    }

    def assemble(method: Method, result: Type, values: list[ir.Value]) -> ir.Value:
        return invoke(scope, found[method], method, result, values)

    candidates = [candidate(base, method, type_arguments) for method, base in found.items()]
    return overloads.apply(name, candidates, arguments, assemble)


def invoke(scope: Scope, base: names.Receiver, method: Method, result: Type, values: list[ir.Value]) -> ir.Value:
    if "@PolymorphicSignature" in method.modifiers:
        raise CompileError(f"not supported: signature-polymorphic call of {method.owner.tree.name}.{method.name}")
    if base.value and is_array_clone(base, method.name):
        member = ir.Member("invokevirtual", jvm_name(base.site), method.name, method.descriptor)
        return ir.Invoke(result, member, [conversions.exact(base.value)], method.result)
    owner = base.owner(method)
    kind = (
        "static"
        if method.is_static
        else "special"
        if base.super_of
        else "interface"
        if owner.is_interface
        else "virtual"
    )
    member = ir.Member(
        "invoke" + kind, owner.name, method.name, method.descriptor, owner.is_interface, base.host(scope, method)
    )
    return base.evaluated_before(
        method, ir.Invoke(result, member, base.operands(method) + values, erasure(method.result))
    )

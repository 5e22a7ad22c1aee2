"""What lambdas and method references share: matching a functional interface (JLS 9.9, 15.27.3, 18.2.1)."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass, replace

from jc import ir
from jc.check.pending import Context, Mode, Pending, Waiting
from jc.errors import CompileError
from jc.model import inference, lattice, members, subtyping
from jc.model.scopes import Scope
from jc.model.symbols import Method
from jc.model.types import (
    VOID,
    ClassType,
    Intersection,
    Primitive,
    Type,
    Unknown,
    Variable,
    Wildcard,
    erasure,
    known,
    mentions,
    unknowns,
)


@dataclass
class Signature:
    interface: ClassType  # Without wildcards.
    methods: list[Method]
    parameters: list[Type]
    result: Type


def signature_of(target: Type, declared: list[Type] | None = None) -> Signature | None:
    """The function type of a target. A lambda's declared parameter types take the place of wildcards (JLS 18.5.3)."""
    types = target.members if isinstance(target, Intersection) else (target,)
    found = [each for each in types if isinstance(each, ClassType) and members.functional_methods(each.cls)]
    if len(found) > 1:
        raise CompileError("not supported: intersection of several functional interfaces")
    if not found:
        return None
    cls = found[0].cls
    methods = members.functional_methods(cls)
    written = dict(zip(instantiate(cls.type, methods).parameters, declared)) if declared else {}

    def ground(argument: Type, parameter: Variable) -> Type:
        if not isinstance(argument, Wildcard):
            return argument
        bound = erasure(parameter) if mentions(parameter.upper, cls.parameters) else parameter.upper
        if argument.upper:
            bound = argument.upper if unknowns([argument.upper]) else lattice.greatest_lower([argument.upper, bound])
        return written.get(parameter) or argument.lower or bound

    return instantiate(ClassType(cls, tuple(map(ground, found[0].arguments, cls.parameters))), methods)


def instantiate(interface: ClassType, methods: list[Method]) -> Signature:
    """Of several inherited methods, the one with the most specific result counts."""
    signatures = []
    for method in methods:
        bindings = members.bindings(interface, method)
        parameters = [members.instantiate(each, bindings) for each in method.parameters]
        signatures.append(Signature(interface, methods, parameters, members.instantiate(method.result, bindings)))
    return max(signatures, key=lambda one: sum(lattice.is_below(one.result, other.result) for other in signatures))


class Functional(Pending):
    target: Type
    signature: Signature

    def __init__(self, scope: Scope) -> None:
        self.scope = replace(scope, depth=scope.depth + 1)
        self.declared: list[Type] | None = None
        self.is_explicit = False  # Whether the results are known without a target, and so count in overloading.
        self.results: list[Pending] = []

    @abstractmethod
    def has_shape(self, signature: Signature) -> bool:
        """The check that needs no types (JLS 15.12.2.1)."""

    @abstractmethod
    def takes(self, parameters: list[Type]) -> bool:
        """Constrains the parameter types. Called only if `is_explicit`."""

    @abstractmethod
    def check_body(self, parameters: list[Type]) -> None:
        """Sets `results`, once the parameter types are known."""

    @abstractmethod
    def function(self, parameters: list[Type], result: Type) -> ir.Function:
        """Completes the body."""

    def constrain(self, target: Type, context: Context) -> bool:
        self.target = target = known(target)
        if isinstance(target, Unknown):
            context.waiting.append(Waiting([target], [], lambda later: self.constrain(inference.solve(target), later)))
            return True
        signature = signature_of(target, self.declared)
        if signature is None or not self.has_shape(signature):
            return False
        self.signature = signature
        if not self.is_explicit:
            context.waiting.append(Waiting(signature.parameters, [signature.result], self.resume))
            return True
        if self.declared and isinstance(target, ClassType) and not subtyping.is_subtype(signature.interface, target):
            return False
        return self.takes(signature.parameters) and self.constrain_results(context)

    def resume(self, context: Context) -> bool:
        self.check_body([inference.solve(each) for each in self.signature.parameters])
        return self.constrain_results(context)

    def constrain_results(self, context: Context) -> bool:
        result, inner = self.signature.result, Context(Mode.ASSIGNMENT, context.waiting)
        return result is VOID or all(each.constrain(result, inner) for each in self.results)

    def build(self, target: Type) -> ir.Value:
        parameters = [inference.solve(each) for each in self.signature.parameters]
        function = self.function(parameters, inference.solve(self.signature.result))
        return ir.Closure(inference.solve(self.target), self.signature.methods, function, self.scope.depth)

    def alone(self) -> ir.Value:
        raise CompileError(f"a {self} needs a target type")

    def prefers(self, target: Type, other: Type) -> bool:
        one, two = signature_of(target), signature_of(other)
        if not (self.is_explicit and one and two) or lattice.is_below(target, other) or lattice.is_below(other, target):
            return super().prefers(target, other)
        if not all(map(subtyping.is_same, one.parameters, two.parameters)):
            return False
        if VOID in (one.result, two.result):
            return two.result is VOID
        primitive = isinstance(one.result, Primitive)
        if primitive != isinstance(two.result, Primitive):
            return bool(self.results) and all(each.is_primitive() == primitive for each in self.results)
        if not self.results:
            return subtyping.is_subtype(one.result, two.result)
        return all(each.prefers(one.result, two.result) for each in self.results)

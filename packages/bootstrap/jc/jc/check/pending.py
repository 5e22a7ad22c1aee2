"""Expressions that wait for their target type (JLS 15.2).

Every expression is checked once, in three steps:

1. `expressions.prepare` does what is independent of the target, and returns a Pending.
2. `constrain` says whether it fits a target, and adds bounds to unknowns. Overload resolution tries several targets.
   A lambda whose parameter types are not yet known is put on a waiting list, which `Context.finish` works through.
3. `build` solves the remaining unknowns and returns the typed tree.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable
from dataclasses import dataclass, field
from enum import Enum, auto

from jc import ir
from jc.check import conversions
from jc.errors import CompileError
from jc.model import inference, subtyping
from jc.model.types import VOID, Primitive, Type, Unknown, known, unknowns


class Mode(Enum):
    STRICT = auto()  # Subtyping only.
    LOOSE = auto()  # Also boxing and unboxing.
    ASSIGNMENT = auto()  # Also the narrowing of constants.


@dataclass(eq=False)
class Waiting:
    """A constraint that needs its inputs solved, and may then bound its outputs (JLS 18.5.2.2)."""

    inputs: list[Type]
    outputs: list[Type]
    resume: Callable[[Context], bool]


@dataclass
class Context:
    mode: Mode
    waiting: list[Waiting] = field(default_factory=list)
    unchecked: bool = False

    def finish(self) -> None:
        while self.waiting:
            first = next(filter(self.is_ready, self.waiting), self.waiting[0])
            self.waiting.remove(first)
            if not first.resume(self):
                raise CompileError("a lambda or method reference does not fit its inferred type")

    def is_ready(self, constraint: Waiting) -> bool:
        needed = set(inference.dependencies(unknowns(constraint.inputs)))
        return all(other is constraint or needed.isdisjoint(unknowns(other.outputs)) for other in self.waiting)

    def accepts(self, source: Type, target: Type) -> bool:
        source, target = known(source), known(target)
        if source is VOID:
            return False
        if isinstance(source, Primitive) == isinstance(target, Primitive):
            self.unchecked |= subtyping.is_unchecked(source, target)
            return subtyping.is_assignable(source, target)
        if self.mode is Mode.STRICT:
            return False
        if isinstance(source, Primitive):
            return subtyping.is_subtype(conversions.boxed(source), target)
        if isinstance(source, Unknown):
            if not any(map(conversions.unboxed, inference.proper(source.lower + source.upper))):
                return subtyping.is_same(source, conversions.boxed(target))
            source = inference.solve(source)
        primitive = conversions.unboxed(source)
        return primitive is not None and subtyping.is_subtype(primitive, target)


class Pending(ABC):
    @abstractmethod
    def constrain(self, target: Type, context: Context) -> bool:
        """The last call before `build` must be the one with the real target."""

    @abstractmethod
    def build(self, target: Type) -> ir.Value:
        """Converts the result to `target`, which may be erased."""

    @abstractmethod
    def alone(self) -> ir.Value:
        """Completes an expression that has no target."""

    def prefers(self, target: Type, other: Type) -> bool:
        """Whether a parameter type is at least as specific as another, for this argument (JLS 15.12.2.5)."""
        return subtyping.is_subtype(target, other)

    def is_primitive(self) -> bool:
        return False

    def assign_to(self, target: Type) -> ir.Value:
        context = Context(Mode.ASSIGNMENT)
        if not self.constrain(target, context):
            raise CompileError(f"cannot convert {self} to {target}")
        context.finish()
        return self.build(target)


class Typed(Pending):
    """An expression whose type does not depend on its target."""

    def __init__(self, value: ir.Value) -> None:
        self.value = value
        self.type = subtyping.capture(value.type)

    def constrain(self, target: Type, context: Context) -> bool:
        if self.value.type is target or context.mode is Mode.ASSIGNMENT and conversions.narrows(self.value, target):
            return True
        return context.accepts(self.type, target)

    def build(self, target: Type) -> ir.Value:
        return conversions.convert(self.value, target)

    def alone(self) -> ir.Value:
        return self.value

    def is_primitive(self) -> bool:
        return isinstance(self.type, Primitive)

    def __str__(self) -> str:
        return str(self.value.type)


@dataclass
class Alternatives(Pending):
    """The results of a conditional or a switch expression. `assemble` puts their final values in place."""

    options: list[Pending]
    assemble: Callable[[Type, list[ir.Value]], ir.Value]

    def constrain(self, target: Type, context: Context) -> bool:
        return all(each.constrain(target, context) for each in self.options)

    def build(self, target: Type) -> ir.Value:
        return self.assemble(target, [each.build(target) for each in self.options])

    def alone(self) -> ir.Value:
        values = [each.alone() for each in self.options]
        common = conversions.common_type(values)
        return self.assemble(common, [conversions.convert(each, common) for each in values])

    def prefers(self, target: Type, other: Type) -> bool:
        return all(each.prefers(target, other) for each in self.options)

    def __str__(self) -> str:
        return " or ".join(map(str, self.options))

"""Chooses among overloaded methods or constructors, and infers their type arguments (JLS 15.12.2, 18.5)."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from jc import ir
from jc.check.pending import Context, Mode, Pending, Typed
from jc.errors import CompileError
from jc.model import inference, lattice, members, subtyping
from jc.model.symbols import Method
from jc.model.types import (
    ClassType,
    Primitive,
    Type,
    Unknown,
    Variable,
    Wildcard,
    element_type,
    erasure,
    known,
    mentions,
)

PHASES = [(Mode.STRICT, False), (Mode.LOOSE, False), (Mode.LOOSE, True)]

Assemble = Callable[[Method, Type, list[ir.Value]], ir.Value]
"""Makes the call from the chosen method, the type of its result and the converted arguments."""


@dataclass(eq=False)
class Candidate:
    method: Method
    bindings: dict[Type, Type] | None  # None for a member of a raw type.
    inferred: list[Variable]
    result: Type

    @staticmethod
    def of(method: Method, site: Type, type_arguments: list[Type]) -> Candidate:
        bindings = members.bindings(site, method)
        if bindings is None:
            return Candidate(method, None, [], method.result)
        bindings.update(zip(method.type_parameters, type_arguments))
        return Candidate(method, bindings, [] if type_arguments else method.type_parameters, method.result)

    def with_unknowns(self) -> dict[Type, Type] | None:
        return inference.introduce(self.inferred, self.bindings or {}) if self.inferred else self.bindings

    def takes(self, count: int, spread: bool) -> bool:
        """With `spread`, the last parameter stands for any number of arguments."""
        declared = len(self.method.tree.parameters)
        return self.method.is_varargs and count >= declared - 1 if spread else count == declared

    def parameters(self, bindings: dict[Type, Type] | None, count: int, spread: bool) -> list[Type]:
        types = [members.instantiate(each, bindings) for each in self.method.parameters]
        return types[:-1] + [element_type(types[-1])] * (count - len(types) + 1) if spread else types


class Application(Pending):
    """A candidate that is applied to arguments. It stays pending if its result type is being inferred."""

    def __init__(self, candidate: Candidate, arguments: list[Pending], spread: bool, assemble: Assemble) -> None:
        self.method = candidate.method
        self.arguments = arguments
        self.spread = spread
        self.assemble = assemble
        self.bindings = candidate.with_unknowns()
        self.result = members.instantiate(candidate.result, self.bindings)
        self.context = Context(Mode.LOOSE)
        if not fit(arguments, candidate.parameters(self.bindings, len(arguments), spread), self.context):
            raise not_applicable(self.method.name, arguments)

    def constrain(self, target: Type, context: Context) -> bool:
        context.waiting += self.context.waiting
        result = known(self.result)
        if isinstance(result, Unknown) and must_solve_first(result, known(target)):
            result = inference.solve(result)
        return context.accepts(subtyping.capture(result), target)

    def build(self, target: Type) -> ir.Value:
        return Typed(self.call()).build(target)

    def alone(self) -> ir.Value:
        Context(Mode.LOOSE, self.context.waiting).finish()
        return self.call()

    def call(self) -> ir.Value:
        result = inference.solve(self.result)
        fixed = self.method.erased[:-1] if self.spread else self.method.erased
        values = [argument.build(parameter) for argument, parameter in zip(self.arguments, fixed)]
        if self.spread:
            array = erasure(inference.solve(members.instantiate(self.method.parameters[-1], self.bindings)))
            values.append(ir.ArrayOf(array, [each.build(element_type(array)) for each in self.arguments[len(fixed) :]]))
        return self.assemble(self.method, erasure(result) if self.context.unchecked else result, values)

    def __str__(self) -> str:
        return str(self.result)


def must_solve_first(result: Unknown, target: Type) -> bool:
    """Whether the result may need a capture or an unchecked conversion to reach its target (JLS 18.5.2.1)."""
    if isinstance(target, (Primitive, Unknown)) or Wildcard in map(type, target.parts()):
        return False
    bounds = [each for each in inference.proper(result.lower) if isinstance(each, ClassType)]
    return any(Wildcard in map(type, each.arguments) or subtyping.is_unchecked(each, target) for each in bounds)


def fit(arguments: list[Pending], parameters: list[Type], context: Context) -> bool:
    return all(argument.constrain(parameter, context) for argument, parameter in zip(arguments, parameters))


def not_applicable(name: str, arguments: list[Pending]) -> CompileError:
    return CompileError(f"cannot find method {name}({', '.join(map(str, arguments))})")


def apply(name: str, candidates: list[Candidate], arguments: list[Pending], assemble: Assemble) -> Pending:
    candidates = [each for each in candidates if each.method.is_varargs or each.takes(len(arguments), False)]
    is_obvious = len(candidates) == 1 and not candidates[0].method.is_varargs
    chosen = (candidates[0], False) if is_obvious else choose(candidates, arguments)
    if chosen is None:
        raise not_applicable(name, arguments)
    candidate, spread = chosen
    application = Application(candidate, arguments, spread, assemble)
    if mentions(candidate.result, candidate.inferred) and not application.context.unchecked:
        return application
    return Typed(application.alone())


def choose(candidates: list[Candidate], arguments: list[Pending]) -> tuple[Candidate, bool] | None:
    """Returns the best candidate, and whether its last parameter is spread."""
    for mode, spread in PHASES:
        if applicable := [each for each in candidates if is_applicable(each, arguments, mode, spread)]:
            return most_specific(applicable, arguments, spread), spread
    return None


def is_applicable(candidate: Candidate, arguments: list[Pending], mode: Mode, spread: bool) -> bool:
    if not candidate.takes(len(arguments), spread):
        return False
    with subtyping.trial():
        return fit(arguments, candidate.parameters(candidate.with_unknowns(), len(arguments), spread), Context(mode))


def most_specific(candidates: list[Candidate], arguments: list[Pending], spread: bool) -> Candidate:
    best = [one for one in candidates if all(is_as_specific(one, other, arguments, spread) for other in candidates)]
    # Several remain if one signature is inherited more than once. The most specific result type decides.
    results = {each: erasure(members.instantiate(each.result, each.bindings)) for each in best}
    for each in sorted(best, key=lambda each: each.method.is_abstract):
        if all(lattice.is_below(results[each], other) for other in results.values()):
            return each
    raise CompileError(f"the call of {candidates[0].method.name} is ambiguous")


def is_as_specific(one: Candidate, other: Candidate, arguments: list[Pending], spread: bool) -> bool:
    if one is other:
        return True
    count = max(len(arguments), len(one.method.parameters), len(other.method.parameters))
    padded = [*arguments, Typed(ir.NULL_VALUE)]  # A spread parameter counts even if it has no argument.
    with subtyping.trial():
        pairs = zip(one.parameters(one.bindings, count, spread), other.parameters(other.with_unknowns(), count, spread))
        return all(argument.prefers(*pair) for argument, pair in zip(padded, pairs))

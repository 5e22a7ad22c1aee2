"""Creates unknowns for type parameters, and chooses their solutions from the bounds (JLS 18.4)."""

from __future__ import annotations

from jc.errors import CompileError
from jc.model import lattice, subtyping
from jc.model.types import Type, Unknown, Variable, erasure, known, substitute, unknowns


def introduce(parameters: list[Variable], bindings: dict[Type, Type]) -> dict[Type, Type]:
    """Extends the bindings with a new unknown for each parameter."""
    bindings = {**bindings, **{each: Unknown(each) for each in parameters}}
    for each in parameters:
        subtyping.is_subtype(bindings[each], substitute(each.upper, bindings))
    return bindings


def solve(type_: Type) -> Type:
    """Solves the unknowns in a type, after those that they depend on."""
    while unsolved := unknowns([type_]):
        # The smallest closure is a group of unknowns that depend only on each other.
        solve_one(min((dependencies([each]) for each in dependencies(unsolved)), key=len))
    return known(type_)


def dependencies(start: list[Unknown]) -> list[Unknown]:
    """The given unknowns, and all that can be reached through their bounds."""
    found: dict[Unknown, None] = {}
    waiting = list(start)
    while waiting:
        unknown = waiting.pop(0)
        if unknown not in found:
            found[unknown] = None
            waiting += unknowns(unknown.equal + unknown.lower + unknown.upper)
    return list(found)


def proper(bounds: list[Type]) -> list[Type]:
    return [known(each) for each in bounds if not unknowns([each])]


def solve_one(group: list[Unknown]) -> None:
    unknown, solution = choose(group)
    if not subtyping.add_equal(unknown, solution):
        raise CompileError(f"cannot infer type argument {unknown.parameter}: {solution} is outside its bounds")


def choose(group: list[Unknown]) -> tuple[Unknown, Type]:
    for unknown in group:
        if bounds := proper(unknown.equal):
            return unknown, bounds[0]
    for unknown in group:
        if bounds := proper(unknown.lower):
            return unknown, lattice.least_upper(bounds)
    unknown = next((each for each in group if proper(each.upper)), group[0])
    bounds = proper(unknown.upper)
    for candidate in bounds:
        with subtyping.trial():
            if all(subtyping.is_subtype(candidate, each) for each in unknown.upper):
                return unknown, candidate
    # A recursive bound, as in `T extends Comparable<T>`, is met by the raw type.
    return unknown, lattice.greatest_lower(bounds + [erasure(each) for each in unknown.upper])

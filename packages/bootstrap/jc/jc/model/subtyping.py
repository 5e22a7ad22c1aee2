"""Subtyping (JLS 4.10) and capture conversion (JLS 5.1.10).

A question about a type that contains unknowns is answered by adding the bounds that make it true (JLS 18.2). Each new
bound is checked against the earlier ones (JLS 18.3). A caller that only wants to ask wraps the question in `trial`.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial

from jc.model import lattice, library, members
from jc.model.types import (
    NULL,
    ArrayType,
    ClassType,
    Intersection,
    Primitive,
    Type,
    Unknown,
    Variable,
    Wildcard,
    erasure,
    known,
    substitute,
    unknowns,
)

trail: list[list[Type]] = []
"""The lists of bounds that were extended, in order."""


@contextmanager
def trial() -> Iterator[None]:
    """Retracts the bounds that are added inside."""
    mark = len(trail)
    try:
        yield
    finally:
        while len(trail) > mark:
            trail.pop().pop()


def capture(type_: Type) -> Type:
    """Replaces wildcard arguments with new type variables."""
    if not isinstance(type_, ClassType) or Wildcard not in map(type, type_.arguments):
        return type_

    def upper(wildcard: Wildcard, parameter: Variable) -> Type:
        declared = substitute(parameter.upper, captured.bindings())
        return lattice.greatest_lower([known(wildcard.upper), declared]) if wildcard.upper else declared

    arguments = [
        Variable(f"capture of {parameter}", partial(upper, each, parameter), each.lower)
        if isinstance(each, Wildcard)
        else each
        for each, parameter in zip(type_.arguments, type_.cls.parameters)
    ]
    captured: ClassType = ClassType(type_.cls, tuple(arguments))
    return captured


def is_subtype(sub: Type, sup: Type) -> bool:
    if sub is sup:
        return True
    if isinstance(sub, Primitive) or isinstance(sup, Primitive):
        return isinstance(sub, Primitive) and isinstance(sup, Primitive) and sup.descriptor in sub.widens_to
    sub, sup = known(sub), known(sup)
    if sub is NULL or sub == sup or sup == library.standard("Object"):
        return True
    if isinstance(sup, Intersection):
        return all(is_subtype(sub, each) for each in sup.members)
    if isinstance(sub, Unknown):
        return add_upper(sub, sup) and (not isinstance(sup, Unknown) or add_lower(sup, sub))
    if isinstance(sup, Unknown):
        return add_lower(sup, sub)
    if isinstance(sup, Variable) and sup.lower and not lattice.is_below(sub, sup):
        return is_subtype(sub, sup.lower)
    if isinstance(sub, Variable):
        return is_subtype(sub.upper, sup)
    if isinstance(sup, ClassType):
        found = members.supertype(capture(sub), sup.cls)
        if found is None or len(found.arguments) < len(sup.arguments):
            return False
        return all(map(contains, sup.arguments, capture(found).parts()))
    if isinstance(sub, ArrayType) and isinstance(sup, ArrayType):
        return (
            sub.element is sup.element if isinstance(sub.element, Primitive) else is_subtype(sub.element, sup.element)
        )
    return isinstance(sub, Intersection) and any(is_subtype(each, sup) for each in sub.members)


def contains(argument: Type, actual: Type) -> bool:
    if not isinstance(argument, Wildcard):
        return is_same(argument, actual)
    if argument.lower:
        return is_subtype(argument.lower, actual)
    return argument.upper is None or is_subtype(actual, argument.upper)


def is_same(left: Type, right: Type) -> bool:
    left, right = known(left), known(right)
    if left == right:
        return True
    if isinstance(left, Unknown):
        return add_equal(left, right) and (not isinstance(right, Unknown) or add_equal(right, left))
    if isinstance(right, Unknown):
        return add_equal(right, left)
    same_shape = left.map(lambda _: NULL) == right.map(lambda _: NULL)
    return same_shape and all(map(is_same, explicit_parts(left), explicit_parts(right)))


def explicit_parts(type_: Type) -> list[Type]:
    """Spells out `?` as `? extends` the bound of its parameter."""
    if not isinstance(type_, ClassType):
        return list(type_.parts())
    return [
        Wildcard(erasure(parameter)) if each == Wildcard() else each for parameter, each in type_.bindings().items()
    ]


def is_unchecked(sub: Type, sup: Type) -> bool:
    """Whether a raw type would be converted to a parameterized one (JLS 5.1.9)."""
    if isinstance(sub, ArrayType) and isinstance(sup, ArrayType):
        return is_unchecked(sub.element, sup.element)
    if not isinstance(sup, ClassType) or not sup.arguments or isinstance(sub, Unknown):
        return False
    found = members.supertype(sub, sup.cls)
    return found is not None and not found.arguments


def is_assignable(sub: Type, sup: Type) -> bool:
    return is_unchecked(known(sub), known(sup)) or is_subtype(sub, sup)


def record(bounds: list[Type], bound: Type) -> bool:
    """Adds a bound, and says whether it is new."""
    if bound in bounds:
        return False
    bounds.append(bound)
    trail.append(bounds)
    return True


def add_lower(unknown: Unknown, bound: Type) -> bool:
    return not record(unknown.lower, bound) or all(is_assignable(bound, each) for each in unknown.equal + unknown.upper)


def add_upper(unknown: Unknown, bound: Type) -> bool:
    others = list(unknown.upper)
    return not record(unknown.upper, bound) or (
        all(is_assignable(each, bound) for each in unknown.equal + unknown.lower)
        and all(have_same_arguments(bound, each) for each in others)
    )


def add_equal(unknown: Unknown, bound: Type) -> bool:
    if isinstance(bound, (Primitive, Wildcard)) or unknown in unknowns([bound]):
        return False
    if not unknowns([bound]) and not unknown.solution:
        record(unknown.solution, known(bound))
    return not record(unknown.equal, bound) or (
        all(is_same(bound, each) for each in unknown.equal[:-1])
        and all(is_assignable(each, bound) for each in list(unknown.lower))
        and all(is_assignable(bound, each) for each in list(unknown.upper))
    )


def have_same_arguments(left: Type, right: Type) -> bool:
    """Two upper bounds must agree on the type arguments of every generic ancestor that they share."""
    if isinstance(left, ClassType) and isinstance(right, ClassType):
        for cls in left.cls.ancestors:
            if cls in right.cls.ancestors:
                for pair in zip(lattice.arguments_as(left, cls), lattice.arguments_as(right, cls)):
                    if Wildcard not in map(type, pair) and not is_same(*pair):
                        return False
    return True

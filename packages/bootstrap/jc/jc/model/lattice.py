"""The least upper bound (JLS 4.10.4) and the greatest lower bound (JLS 5.1.10) of reference types."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jc.model import library, members, subtyping
from jc.model.types import (
    NULL,
    ArrayType,
    ClassType,
    Intersection,
    Primitive,
    Type,
    Variable,
    Wildcard,
    intersect,
    known,
    mentions,
    substitute,
)

if TYPE_CHECKING:
    from jc.model.symbols import Class


def least_upper(types: list[Type], depth: int = 2) -> Type:
    """The exact result can be infinite, so type arguments that differ below `depth` become `?`."""
    types = [each for each in types if each is not NULL] or [NULL]
    for candidate in types:
        with subtyping.trial():
            if all(subtyping.is_subtype(each, candidate) for each in types):
                return candidate
    if any(isinstance(each, Variable) for each in types):
        return least_upper([known(each.upper) if isinstance(each, Variable) else each for each in types], depth)
    elements = [
        each.element for each in types if isinstance(each, ArrayType) and not isinstance(each.element, Primitive)
    ]
    if len(elements) == len(types):
        return ArrayType(least_upper(elements, depth))
    ancestors = dict.fromkeys(cls for each in members.classes_of(types[0]) for cls in each.cls.ancestors)
    shared = [cls for cls in ancestors if all(members.supertype(each, cls) for each in types)]
    minimal = [cls for cls in shared if not any(other is not cls and cls in other.ancestors for other in shared)]
    merged: list[Type] = []
    for cls in sorted(minimal, key=lambda cls: cls.is_interface):
        columns = zip(*(arguments_as(each, cls) for each in types))
        merged.append(ClassType(cls, tuple(merge_arguments(column, depth) for column in columns)))
    return intersect(merged)


def merge_arguments(arguments: tuple[Type, ...], depth: int) -> Type:
    if len(set(arguments)) == 1:
        return arguments[0]
    uppers = [each.upper if isinstance(each, Wildcard) else each for each in arguments]
    if depth == 0 or None in uppers:
        return Wildcard()
    return Wildcard(least_upper([each for each in uppers if each], depth - 1))


def arguments_as(type_: Type, cls: Class) -> list[Type]:
    """The type arguments of an ancestor, without capturing wildcards."""
    found = next(each for each in members.classes_of(type_) if cls in each.cls.ancestors)
    if found.is_raw():
        return []
    wild = [parameter for parameter, each in zip(found.cls.parameters, found.arguments) if isinstance(each, Wildcard)]
    return [
        Wildcard() if each not in wild and mentions(each, wild) else substitute(each, found.bindings())
        for each in found.cls.ancestors[cls].arguments
    ]


def greatest_lower(types: list[Type]) -> Type:
    kept: list[Type] = [library.standard("Object")]
    for type_ in types:
        for each in type_.members if isinstance(type_, Intersection) else [type_]:
            if not any(is_below(other, each) for other in kept):
                kept = [other for other in kept if not is_below(each, other)] + [each]
    return intersect(sorted(kept, key=lambda each: isinstance(each, ClassType) and each.cls.is_interface))


def is_below(sub: Type, sup: Type) -> bool:
    """Subtyping that ignores type arguments. It adds no bounds, and is safe while a bound is being computed."""
    if sub == sup or sup == library.standard("Object"):
        return True
    if isinstance(sup, ClassType):
        return any(sup.cls in each.cls.ancestors for each in members.classes_of(sub))
    if isinstance(sub, ArrayType) and isinstance(sup, ArrayType):
        return is_below(sub.element, sup.element)
    return isinstance(sub, Variable) and is_below(known(sub.upper), sup)

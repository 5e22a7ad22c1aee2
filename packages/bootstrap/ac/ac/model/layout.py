"""Which objects C can declare as they are.

A subtype is *fixed* if all its objects have one size that is known statically. The components of a record that are not
fixed form its *tail*: they follow the C struct in memory, at offsets that are computed from the discriminants.
"""

from __future__ import annotations

from functools import cache

from ac import ir
from ac.model.entities import Kind, Object, Record, Subtype


def is_fixed(subtype: Subtype) -> bool:
    type = subtype.type
    if type.kind is Kind.ARRAY:
        return subtype.ranges is not None and all(each.static for each in subtype.ranges) and is_fixed(type.component)
    return type.kind is not Kind.RECORD or not tail(type.record)


@cache
def tail(record: Record) -> list[Object]:
    return [each for each in record.components.values() if not is_fixed(each.subtype)]


def constraint(subtype: Subtype) -> list[ir.Expression]:
    return [bound for each in subtype.ranges or () for bound in (each.low, each.high)] + (subtype.discriminants or [])


def depends_on(subtype: Subtype, discriminants: list[Object]) -> bool:
    """A discriminant in a constraint must stand alone (RM 3.8(12))."""
    return any(isinstance(each, ir.Reference) and each.object in discriminants for each in constraint(subtype))


def is_sized_by_discriminants(record: Record) -> bool:
    return any(depends_on(each.subtype, record.discriminants) for each in tail(record))


def is_unconstrained_array(subtype: Subtype) -> bool:
    return subtype.type.kind is Kind.ARRAY and subtype.ranges is None


def has_static_size(subtype: Subtype) -> bool:
    """Whether this is a record with a tail whose size C can compute, so that it can have a symbol of its own."""
    if subtype.type.kind is not Kind.RECORD or not subtype.discriminants:
        return False
    record = subtype.type.record
    return all(isinstance(each, ir.Literal) for each in subtype.discriminants) and all(
        each.subtype.type.kind is Kind.ARRAY
        and is_fixed(each.subtype.type.component)
        and all(
            isinstance(bound, ir.Literal) or isinstance(bound, ir.Reference) and bound.object in record.discriminants
            for bound in constraint(each.subtype)
        )
        for each in tail(record)
    )

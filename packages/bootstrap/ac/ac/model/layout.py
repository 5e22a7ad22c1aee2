"""Which objects C can declare as they are.

A subtype is *fixed* if all its objects have one size that is known statically. The components of a record that are not
fixed form its *tail*: they follow the C struct in memory, at offsets that are computed from the discriminants.
"""

from __future__ import annotations

import math
from functools import cache

from ac import ir
from ac.errors import unsupported
from ac.model.entities import Kind, Object, Record, Subtype, Type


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


def bits(subtype: Subtype) -> int | None:
    """The size of an object, in the cases where it is plain how C pads it."""
    structure = subtype.type.structure
    if structure.record and any(each.subtype.type.structure.alignment for each in structure.record.components.values()):
        return None
    if structure.kind is Kind.ARRAY:
        component, ranges = bits(subtype.type.component), [each.static for each in subtype.ranges or ()]
        lengths = [max(each[1] - each[0] + 1, 0) for each in ranges if each]
        return component * math.prod(lengths) if component and is_fixed(subtype) else None
    if not structure.record:
        return structure.bits or None
    sizes = [bits(each.subtype) or 0 for each in structure.record.components.values()]
    if structure.record.positions:  # C rounds the size up to that of the largest component.
        end = max(start + width for start, width in structure.record.positions.values())
        return end + -end % max(sizes)
    return sum(sizes) if len(set(sizes)) == 1 and not structure.record.fields.variants else None


def expose(type: Type) -> None:
    """Pack, Unchecked_Union and some Size clauses have no effect, so nothing may look at the bits of such an object."""
    if type.structure.unmet:
        raise unsupported(f"dependence on the layout of a type with aspect {type.structure.unmet}")
    if type.kind is Kind.ARRAY:
        expose(type.component.type)
    elif type.kind is Kind.RECORD:
        for each in type.record.components.values():
            expose(each.subtype.type)


def expose_target(value: ir.Expression) -> None:
    """`X'Address` shows the bits of X to an overlay or to C."""
    if isinstance(value, ir.AccessTo) and isinstance(value.target, ir.Expression):
        expose(value.target.subtype.type)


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

"""Records: their structs, their tails, and their aggregates."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from ac import ir
from ac.emit import arrays, objects, storage, values
from ac.emit.file import File
from ac.errors import unsupported
from ac.model import layout
from ac.model.entities import Kind, Object, Record, Subtype, Variant

Discriminants = dict[Object, str]


def struct(c: File, record: Record) -> str:
    if record not in c.names:
        members = placed(c, record) if record.positions else fields(c, record.discriminants, record.fields)
        c.names[record] = f"struct {c.fresh('record')}"
        c.declarations.append(f"{c.names[record]} {{ {members} }};")
    return c.names[record]


def fields(c: File, first: list[Object], variant: Variant) -> str:
    fixed = [each for each in first + variant.components if layout.is_fixed(each.subtype)]
    members = [f"{storage.c_type(c, each.subtype)} {each.name}_{storage.aligned(each)};" for each in fixed]
    if variant.variants:
        members += ["union {", *(f"struct {{ {fields(c, [], each)} }};" for each in variant.variants), "};"]
    return " ".join(members)


def placed(c: File, record: Record) -> str:
    """The members of a record that has a record representation clause."""
    members, end = [], 0
    for component, (start, width) in sorted(record.positions.items(), key=lambda each: each[1]):
        bits = component.subtype.type.structure.bits
        is_whole = width == bits and start % bits == 0
        if start % bits + width > bits:
            raise unsupported("record clause with a component that is not aligned")
        members += ["u8 : 1;"] * (start - end)
        members.append(f"{storage.c_type(c, component.subtype)} {component.name}_{'' if is_whole else f' : {width}'};")
        end = start + width
    return " ".join(members)


def constraint(c: File, subtype: Subtype) -> Discriminants:
    return {
        name: values.value(c, each)
        for name, each in zip(subtype.type.record.discriminants, subtype.discriminants or ())
    }


def stored(record: Record, place: str) -> Discriminants:
    return {each: f"{place}.{each.name}_" for each in record.discriminants}


def alignment(c: File, subtype: Subtype) -> str:
    if subtype.type.kind is Kind.ARRAY:
        return alignment(c, subtype.type.component)
    return f"_Alignof({storage.c_type(c, subtype)})" if layout.is_fixed(subtype) else "8"


def offset(c: File, record: Record, discriminants: Discriminants, component: Object | None) -> str:
    """That of a component in the tail, or else of the end. The variants do not share storage there."""
    result = f"sizeof({struct(c, record)})"
    with c.knowing(discriminants):
        for each in layout.tail(record):
            result = f"AC_ALIGN({result}, {alignment(c, each.subtype)})"
            if each is component:
                return result
            result += f" + {storage.size(c, each.subtype)}"
    return f"AC_ALIGN({result}, 8)"


def size(c: File, record: Record, discriminants: Discriminants) -> str:
    return offset(c, record, discriminants, None) if layout.tail(record) else f"sizeof({struct(c, record)})"


def stable(c: File, value: ir.Expression) -> str:
    """A record as a C lvalue that is safe to repeat."""
    if isinstance(value, ir.Reference):
        return values.value(c, value)
    return storage.at(c, c.save("void *", values.address(c, value)), value.subtype)


def copy(c: File, subtype: Subtype, place: str, allocate: Callable[[File, str], str]) -> str:
    """The address of a new copy of a record that has a tail."""
    record = subtype.type.record
    bytes = c.save("i64", size(c, record, stored(record, place)))
    pointer = allocate(c, bytes)
    c.write(f"__builtin_memcpy({pointer}, &{place}, {bytes});")
    return pointer


def from_heap(c: File, pointer: str, subtype: Subtype) -> str:
    """Moves a function's result to a temporary."""
    pointer = c.save("void *", pointer)
    moved = copy(c, subtype, storage.at(c, pointer, subtype), storage.on_stack)
    c.write(f"ac_free({pointer});")
    return storage.at(c, moved, subtype)


def member(c: File, record: Record, place: str, component: Object) -> str:
    """A component of the record at a place. `N : Integer` is `place.n_`; `S : String (1 .. D)` follows the struct."""
    if layout.is_fixed(component.subtype):
        return f"{place}.{component.name}_"
    pointer = f"((char *)&{place} + {offset(c, record, stored(record, place), component)})"
    return storage.at(c, pointer, component.subtype)


def component(c: File, value: ir.Component) -> str:
    is_simple = layout.is_fixed(value.component.subtype)
    place = values.value(c, value.record) if is_simple else stable(c, value.record)
    return member(c, value.record.subtype.type.record, place, value.component)


def array_component(c: File, value: ir.Component) -> arrays.View:
    record, subtype = value.record.subtype.type.record, value.component.subtype
    is_name = isinstance(value.record, ir.Reference | ir.Component | ir.Index | ir.Dereference)
    place = values.value(c, value.record) if is_name and layout.is_fixed(subtype) else stable(c, value.record)
    with c.knowing(stored(record, place)):
        return arrays.View(member(c, record, place, value.component), arrays.bounds_of(c, subtype))


def discriminants_of(c: File, aggregate: ir.RecordAggregate) -> Discriminants:
    found = {}
    for each in aggregate.subtype.type.record.discriminants:
        given = aggregate.values[each]
        assert given
        found[each] = c.once(storage.c_type(c, each.subtype), values.value(c, given))
    return found


def fill(c: File, place: str, aggregate: ir.RecordAggregate, discriminants: Discriminants) -> None:
    """Builds an aggregate in a place that it does not read."""
    record = aggregate.subtype.type.record
    for each, value in discriminants.items():
        c.write(f"{place}.{each.name}_ = {value};")
    with c.knowing(stored(record, place)):
        for each, given in aggregate.values.items():
            if each not in discriminants:
                objects.initialize(c, member(c, record, place, each), each.subtype, given)


def temporary(c: File, aggregate: ir.RecordAggregate) -> str:
    discriminants, subtype = discriminants_of(c, aggregate), aggregate.subtype
    if layout.is_fixed(subtype):
        place = c.save(storage.c_type(c, subtype), "{}")
    else:
        place = storage.at(c, storage.on_stack(c, size(c, subtype.type.record, discriminants)), subtype)
    fill(c, place, aggregate, discriminants)
    return place


def initialize_by_default(c: File, place: str, subtype: Subtype) -> None:
    """RM 3.3.1(10-15)."""
    record = subtype.type.record
    given = constraint(c, subtype)
    for each in record.discriminants:
        if each in given:
            c.write(f"{place}.{each.name}_ = {given[each]};")
        else:
            objects.initialize(c, f"{place}.{each.name}_", each.subtype, each.initial)

    def components(variant: Variant) -> None:
        for each in variant.components:
            objects.initialize(c, member(c, record, place, each), each.subtype, each.initial)
        for index, each_variant in enumerate(variant.variants):
            with c.block(f"{'else ' * bool(index)}if ({selects(place, variant, each_variant)})"):
                components(each_variant)

    with c.knowing(stored(record, place)):
        components(record.fields)


def selects(place: str, part: Variant, variant: Variant) -> str:
    """Whether a record has a variant, given that it has none of the earlier ones."""
    assert part.discriminant
    if variant.choices is None:
        return "1"
    governing = f"{place}.{part.discriminant.name}_"
    return " || ".join(f"({governing} >= {low} && {governing} <= {high})" for low, high in variant.choices) or "0"


def equal(c: File, record: Record, left: str, right: str) -> str:
    """Padding and absent variants may differ, so this compares components (RM 4.5.2(24))."""

    def same(each: Object) -> str:
        return values.equal_components(c, each.subtype, member(c, record, left, each), member(c, record, right, each))

    def components(first: list[Object], variant: Variant) -> str:
        tests = [c.isolated(partial(same, each)) for each in first + variant.components]
        cases = "".join(f"{selects(left, variant, each)} ? {components([], each)} : " for each in variant.variants)
        return f"({' && '.join([*tests, f'({cases}1)'])})"

    with c.knowing(stored(record, left)):
        return components(record.discriminants, record.fields)

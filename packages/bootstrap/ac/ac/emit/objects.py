"""Creating objects and giving them values (RM 3.3.1, 4.8, 5.2)."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache

from ac import ir
from ac.emit import arrays, records, storage, values
from ac.emit.file import File
from ac.model import layout
from ac.model.entities import ACCESS_KINDS, SCALAR_KINDS, Kind, Object, Subtype, Type

Allocate = Callable[[File, str], str]


def declare(c: File, entity: Object) -> None:
    """An object with a symbol is a C global, which its unit's elaboration function initializes."""
    subtype, initial = entity.subtype, entity.initial
    if entity.external or isinstance(entity.address, ir.AccessTo):
        layout.expose(subtype.type)
    if entity.imported and not entity.address:
        return
    if entity.symbol:
        c.defined[entity] = set()
    if storage.is_reference(entity):
        reference = referent(c, entity)
        if entity.symbol:
            c.definitions.append(f"{storage.variable(c, entity, storage.name(c, entity))};")
            c.write(f"{storage.name(c, entity)} = {reference};")
        else:
            c.write(f"{storage.variable(c, entity, c.local(entity))} = {reference};")
    elif entity.symbol:
        is_static = isinstance(initial, ir.Literal)
        suffix = f" = {values.value(c, initial)}" if initial and is_static else ""
        c.definitions.append(f"{storage.variable(c, entity, storage.name(c, entity))}{suffix};")
        if not is_static and (initial or subtype.type.kind not in ACCESS_KINDS) and not isinstance(initial, ir.Null):
            with c.block():
                initialize(c, storage.at(c, f"&{storage.name(c, entity)}", subtype), subtype, initial)
    elif subtype.type.kind in (Kind.ARRAY, Kind.RECORD):
        c.write(f"{storage.variable(c, entity, c.local(entity))};")
        initialize(c, storage.name(c, entity), subtype, initial)
    else:  # One without an initial value starts as zero, so that every run behaves the same.
        start = values.value(c, initial) if initial else "{0}"
        c.write(f"{storage.variable(c, entity, c.local(entity))} = {start};")


def referent(c: File, entity: Object) -> str:
    """Finds or creates the object that a C variable is to refer to."""
    subtype = entity.subtype
    if entity.address:
        layout.expose_target(entity.address)
        pointer = c.save("void *", f"(void *){values.value(c, entity.address)}")
        if not entity.imported:
            initialize(c, storage.at(c, pointer, subtype), subtype, entity.initial)
        return pointer
    if entity.renames and layout.is_unconstrained_array(subtype):
        array = arrays.view(c, entity.renames)
        if entity.symbol:
            array = array._replace(stored_bounds=arrays.allocate(c, subtype, array.bounds, False).stored_bounds)
        return arrays.reference(array, subtype)
    if entity.renames:
        return values.address(c, entity.renames)
    if entity.symbol:
        return on_heap(c, subtype, entity.initial)
    if entity.initial and layout.is_unconstrained_array(subtype):
        source = arrays.view(c, entity.initial)
        if isinstance(entity.initial, ir.Call | ir.Operation | ir.ArrayAggregate):  # Nothing else refers to these.
            return arrays.reference(source, subtype)
        target = arrays.temporary(c, subtype.type, source.bounds)
        arrays.copy(c, subtype.type, target, source)
        return arrays.reference(target, subtype)
    return create(c, subtype, entity.initial, storage.on_stack)


def on_heap(c: File, subtype: Subtype, initial: ir.Expression | None) -> str:
    if initial and subtype.type.kind is Kind.ARRAY:
        return arrays.on_heap(c, subtype, initial)
    return create(c, subtype, initial, storage.on_heap)


def create(c: File, subtype: Subtype, initial: ir.Expression | None, allocate: Allocate) -> str:
    """The address of a new object, which is not an unconstrained array."""
    if initial and subtype.type.kind is Kind.RECORD and not layout.is_fixed(subtype):
        return records.copy(c, subtype, records.stable(c, initial), allocate)
    pointer = allocate(c, storage.size(c, subtype))
    initialize(c, storage.at(c, pointer, subtype), subtype, initial)
    return pointer


def allocator(c: File, tree: ir.Allocator) -> str:
    subtype, designated = tree.designated, tree.subtype.type.designated
    c.calls += 1
    if subtype.type.kind is not Kind.ARRAY or not subtype.ranges and tree.value:
        return on_heap(c, designated if subtype.type.kind is Kind.ARRAY else subtype, tree.value)
    target = arrays.allocate(c, designated, arrays.bounds_of(c, subtype))
    initialize_array(c, target, subtype.type, tree.value)
    return arrays.reference(target, designated)


def free(c: File, access: ir.Expression) -> None:
    """RM 13.11.2."""
    place = records.stable(c, access)
    c.write(f"ac_free({place}{'.bounds' * storage.is_fat(access.subtype)});")
    c.write(f"{place} = {values.null(access.subtype)};")


def initialize(c: File, place: str, subtype: Subtype, value: ir.Expression | None) -> None:
    """Gives a new object its first value. The place is what `storage.at` returns."""
    kind = subtype.type.kind
    if kind is Kind.ARRAY:
        initialize_array(c, arrays.through(c, place, subtype), subtype.type, value)
    elif isinstance(value, ir.RecordAggregate):
        records.fill(c, place, value, records.discriminants_of(c, value))
    elif value and not layout.is_fixed(subtype):
        c.write(f"__builtin_memmove(&{place}, {values.address(c, value)}, {storage.size(c, subtype)});")
    elif value:
        c.write(f"{place} = {values.value(c, value)};")
    elif kind in ACCESS_KINDS:
        c.write(f"{place} = {values.null(subtype)};")
    elif kind is Kind.RECORD and has_defaults(subtype.type):
        records.initialize_by_default(c, place, subtype)


def initialize_array(c: File, target: arrays.View, type: Type, value: ir.Expression | None) -> None:
    if value or has_defaults(type):
        arrays.store(c, target, value or ir.ArrayAggregate(type.base, None, has_others=True))


@cache
def has_defaults(type: Type) -> bool:
    if type.kind is Kind.RECORD:
        parts = type.record.components.values()
        return bool(type.record.discriminants) or any(each.initial or has_defaults(each.subtype.type) for each in parts)
    return has_defaults(type.component.type) if type.kind is Kind.ARRAY else type.kind not in SCALAR_KINDS


def size(c: File, value: ir.Expression) -> str:
    type = value.subtype.type
    if type.kind is Kind.ARRAY:
        return arrays.size(c, type, arrays.view(c, value).bounds)
    if layout.is_fixed(value.subtype):
        return storage.size(c, value.subtype)
    return records.size(c, type.record, records.stored(type.record, records.stable(c, value)))


def assign(c: File, target: ir.Expression, value: ir.Expression) -> None:
    """The value comes first: in `Table (I) := F`, F may move the table."""
    type = target.subtype.type
    if isinstance(value, ir.ArrayAggregate):
        place = arrays.stable(c, target)
        if isinstance(value.others, ir.Literal | ir.Null) and not value.positional and not value.named:
            arrays.store(c, place, value)
        else:  # It may read the target, as in `A := (A (2), A (1))`.
            built = arrays.temporary(c, type, place.bounds)
            arrays.store(c, built, value)
            arrays.copy(c, type, place, built)
    elif type.kind is Kind.ARRAY:
        source = arrays.stable(c, value)
        arrays.copy(c, type, arrays.view(c, target), source)
    elif not layout.is_fixed(target.subtype):
        record = records.stable(c, value)
        bytes = records.size(c, type.record, records.stored(type.record, record))
        c.write(f"__builtin_memmove({values.address(c, target)}, &{record}, {bytes});")
    else:
        result = values.value(c, value) if isinstance(target, ir.Reference) else values.settled(c, value)
        c.write(f"{values.value(c, target)} = {result};")

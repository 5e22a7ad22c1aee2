"""How Ada types and entities are represented in C.

| Ada | C |
|---|---|
| scalar | an integer or floating type of the same size |
| access value, or a *reference* to an object | `ac_fat` if it is to an unconstrained array, otherwise `void *` |
| record | a struct, with a union for each variant part, and then its tail (see `model.layout`) |
| array | its components in row-major order |
"""

from __future__ import annotations

from ac.emit import arrays, records
from ac.emit.file import File, string
from ac.errors import unsupported
from ac.model import layout
from ac.model.entities import SCALAR_KINDS, Kind, Linked, Object, Subprogram, Subtype, Type

FLOATS = {32: "float", 64: "double", 128: "long double"}


def c_type(c: File, subtype: Subtype) -> str:
    """For an array, the subtype must be fixed."""
    type = subtype.type
    structure = type.structure
    match structure.kind:
        case Kind.SIGNED:
            return f"i{structure.bits}"
        case Kind.ENUMERATION | Kind.MODULAR:
            return f"u{structure.bits}"
        case Kind.FLOAT:
            return FLOATS[structure.bits]
        case Kind.ACCESS:
            return reference_type(type.designated)
        case Kind.SUBPROGRAM_ACCESS:
            return "void *"
        case Kind.RECORD:
            return records.struct(c, type.record)
        case Kind.ARRAY:
            return f"__typeof__({c_type(c, type.component)}[{arrays.count(arrays.bounds_of(c, subtype))}])"
    raise unsupported(f"object of type {type.name}, which is not complete")


def reference_type(designated: Subtype) -> str:
    return "ac_fat" if layout.is_unconstrained_array(designated) else "void *"


def is_fat(subtype: Subtype) -> bool:
    return subtype.type.kind is Kind.ACCESS and layout.is_unconstrained_array(subtype.type.designated)


def bound_type(array: Type) -> str:
    """The C type in which an `ac_fat` keeps the bounds of every dimension."""
    structures = [each.type.structure for each in array.structure.indexes]
    return "i32" if all(each.high < 2**31 for each in structures) else "i64"


def size(c: File, subtype: Subtype) -> str:
    """The bytes in an object of a definite subtype."""
    if layout.is_fixed(subtype):
        return f"sizeof({c_type(c, subtype)})"
    if subtype.type.kind is Kind.ARRAY:
        return arrays.size(c, subtype.type, arrays.bounds_of(c, subtype))
    return records.size(c, subtype.type.record, records.constraint(c, subtype))


def at(c: File, pointer: str, subtype: Subtype) -> str:
    """The object at an address. That of an array is just the address, as it is in C."""
    return pointer if subtype.type.kind is Kind.ARRAY else f"(*({c_type(c, subtype)} *){pointer})"


def on_stack(c: File, bytes: str) -> str:
    """Storage that lasts until the end of the current C block."""
    name = c.fresh()
    c.write(f"char {name}[{bytes}] __attribute__((aligned(16)));")
    return name


def on_heap(c: File, bytes: str) -> str:
    return c.save("void *", f"ac_allocate({bytes})")


def by_reference(parameter: Object) -> bool:
    """A parameter that is passed by copy and can be changed is a reference to a copy that the caller makes."""
    type = parameter.subtype.type
    if parameter.mode != "in" or type.kind is Kind.ARRAY:
        return True
    if type.kind is not Kind.RECORD:
        return False
    # The language allows either way (RM 6.2(11)). A copy is safer, since the actual may be in a table that moves.
    return is_inherently_limited(type) or any(
        each.subtype.type.kind is Kind.ARRAY or not layout.is_fixed(each.subtype)
        for each in type.record.components.values()
    )


def is_inherently_limited(type: Type) -> bool:
    """A limited record is never copied, and so neither is anything that contains one (RM 6.2(7-8))."""
    if type.kind is Kind.RECORD:
        parts = type.record.components.values()
        return type.record.limited or any(is_inherently_limited(each.subtype.type) for each in parts)
    return type.kind is Kind.ARRAY and is_inherently_limited(type.component.type)


def is_reference(entity: Object) -> bool:
    """Whether its C variable refers to the object, rather than being it."""
    if entity.mode in ("in", "out", "in out"):
        return by_reference(entity)
    if entity.renames or entity.address:
        return True
    return not (layout.is_fixed(entity.subtype) or entity.symbol and layout.has_static_size(entity.subtype))


def parameter_type(c: File, subprogram: Subprogram, parameter: Object) -> str:
    """Convention C passes arrays and records as plain pointers (RM B.3(69-70))."""
    if subprogram.convention == "c":
        layout.expose(parameter.subtype.type)
    if subprogram.convention == "c" and parameter.subtype.type.kind in (Kind.ARRAY, Kind.RECORD):
        return "void *"
    return reference_type(parameter.subtype) if by_reference(parameter) else c_type(c, parameter.subtype)


def result_type(c: File, subprogram: Subprogram) -> str:
    """An array, or a record with a tail, is returned as a reference to a copy on the heap. The caller frees it."""
    result = subprogram.result
    if not result:
        return "void"
    return reference_type(result) if returns_reference(result) else c_type(c, result)


def returns_reference(result: Subtype) -> bool:
    return result.type.kind is Kind.ARRAY or not layout.is_fixed(result)


def prototype(c: File, subprogram: Subprogram, declarator: str) -> str:
    parameters = ", ".join(parameter_type(c, subprogram, each) for each in subprogram.parameters)
    return f"{result_type(c, subprogram)} {declarator}({parameters or 'void'})"


def variable(c: File, entity: Object, name: str) -> str:
    """The declaration of the C variable."""
    if entity.volatile and (is_reference(entity) or entity.subtype.type.kind not in SCALAR_KINDS):
        raise unsupported("volatile object that is not scalar, or has an address clause")
    if is_reference(entity):
        return f"{reference_type(entity.subtype)} {name}"
    if layout.is_fixed(entity.subtype):
        return f"{'volatile ' * entity.volatile}{c_type(c, entity.subtype)} {name}{aligned(entity)}"
    return f"_Alignas(16) char {name}[{size(c, entity.subtype)}]"


def aligned(entity: Object) -> str:
    """What follows the name of a C variable or member."""
    bytes = entity.alignment or entity.subtype.type.structure.alignment
    return f" __attribute__((aligned({bytes})))" if bytes else ""


def name(c: File, entity: Linked) -> str:
    """The C name. An entity with a symbol is declared when it is first used."""
    if entity.symbol and isinstance(entity, Object):
        c.used.add(entity)
    if entity in c.names:
        return c.names[entity]
    if not entity.symbol:
        raise unsupported(f"use of {entity.name} in a local body that precedes its full declaration")
    # Several Ada declarations can name one external symbol, each with types of its own, so each gets a name of its own.
    found = c.names[entity] = c.fresh(entity.name) if entity.external else entity.symbol
    if isinstance(entity, Object):
        declaration = variable(c, entity, found)
    else:
        declaration = prototype(c, entity, found) if isinstance(entity, Subprogram) else f"const char {found}[]"
    label = f" __asm__({string(entity.symbol)})" if entity.external else ""
    c.declarations.append(f"extern {declaration}{label};")
    return found

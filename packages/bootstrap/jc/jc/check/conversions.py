"""Conversions between types (JLS 5): numeric, boxing, and the casts that erasure makes necessary."""

from jc import ir
from jc.check import constants
from jc.errors import CompileError
from jc.model import lattice, members
from jc.model.library import standard
from jc.model.types import (
    BOOLEAN,
    BYTE,
    CHAR,
    DOUBLE,
    FLOAT,
    INT,
    LONG,
    NULL,
    PRIMITIVES,
    SHORT,
    VOID,
    Primitive,
    Type,
    erasure,
    jvm_name,
    method_descriptor,
)

UNBOXED = {f"java/lang/{each.box}": each for each in PRIMITIVES.values() if each is not VOID}


def boxed(type_: Type) -> Type:
    return standard(type_.box) if isinstance(type_, Primitive) else type_


def unboxed(type_: Type) -> Primitive | None:
    if isinstance(type_, Primitive):
        return type_
    return next((UNBOXED[each.cls.name] for each in members.classes_of(type_) if each.cls.name in UNBOXED), None)


def promoted(*values: ir.Value) -> Primitive:
    """The type in which an operator works on the values (JLS 5.6)."""
    types = {unboxed(each.type) for each in values}
    if types == {BOOLEAN}:
        return BOOLEAN
    if types & {None, BOOLEAN, VOID}:
        raise CompileError(f"expected a number, found {' and '.join(str(each.type) for each in values)}")
    return next((each for each in (DOUBLE, FLOAT, LONG) if each in types), INT)


def narrows(value: ir.Value, target: Type) -> bool:
    """Whether a constant may be assigned to a smaller type, as in `byte b = 1`."""
    if not isinstance(value, ir.Constant) or value.type not in (BYTE, SHORT, CHAR, INT):
        return False
    small = unboxed(target) or VOID
    return small in (BYTE, SHORT, CHAR) and constants.number(small, int(value.value)).value == value.value


def common_type(values: list[ir.Value]) -> Type:
    """The type of a conditional or a switch expression that has no target (JLS 15.25, 15.28.1)."""
    if all(each.type == values[0].type for each in values):
        return values[0].type
    primitives = {unboxed(each.type) for each in values}
    if None in primitives or BOOLEAN in primitives and len(primitives) > 1:
        return lattice.least_upper([boxed(each.type) for each in values])
    for small, accepted in (BYTE, [BYTE]), (SHORT, [BYTE, SHORT]), (CHAR, [CHAR]):
        others = [each for each in values if unboxed(each.type) not in accepted]
        if small in primitives and all(each.type is INT and narrows(each, small) for each in others):
            return small
    return promoted(*values)


def convert(value: ir.Value, target: Type) -> ir.Value:
    """Converts as a cast does. The caller decides whether the conversion is allowed."""
    source = value.type
    if isinstance(target, Primitive):
        return convert_primitive(value if isinstance(source, Primitive) else unbox(value, target), target)
    if isinstance(source, Primitive):
        return box(convert_primitive(value, unboxed(target) or source))
    actual = jvm_type(value)
    if actual is NULL or lattice.is_below(actual, erasure(target)):
        return value
    return ir.Operation(target, "checkcast", [value], target)


def jvm_type(value: ir.Value) -> Type:
    """For a List<String>, `get` has the type String, but the JVM only knows that it is an Object."""
    if isinstance(value, ir.Sequence):
        return jvm_type(value.value)
    return value.erased if isinstance(value, (ir.Invoke, ir.FieldValue)) else erasure(value.type)


def exact(value: ir.Value) -> ir.Value:
    """Makes the value's type known to the JVM."""
    return convert(value, value.type)


def convert_primitive(value: ir.Value, target: Primitive) -> ir.Value:
    source = value.type
    if source is target:
        return value
    if {source, target} & {BOOLEAN, VOID}:
        raise CompileError(f"cannot convert {source} to {target}")
    if isinstance(value, ir.Constant) and not isinstance(value.value, str):
        return constants.number(target, value.value)
    if source.prefix != target.prefix:
        value = ir.Operation(target, f"{source.prefix}2{target.prefix}", [value])
    if target in (BYTE, SHORT, CHAR):
        value = ir.Operation(target, f"i2{target.name[0]}", [value])
    return ir.Sequence(target, [], value)


def box(value: ir.Value) -> ir.Value:
    result = boxed(value.type)
    return ir.call(result, "invokestatic", jvm_name(result), "valueOf", method_descriptor([value.type], result), value)


def unbox(value: ir.Value, target: Primitive) -> ir.Value:
    result = unboxed(value.type) or target
    owner, descriptor = boxed(result), method_descriptor([], result)
    return ir.call(result, "invokevirtual", jvm_name(owner), f"{result}Value", descriptor, convert(value, owner))


def non_null(value: ir.Value) -> ir.Value:
    """Throws NullPointerException if the value is null."""
    steps: list[ir.Node] = []
    saved = ir.save(exact(value), steps)
    steps.append(
        ir.call(standard("Class"), "invokevirtual", "java/lang/Object", "getClass", "()Ljava/lang/Class;", saved)
    )
    return ir.Sequence(value.type, steps, saved)

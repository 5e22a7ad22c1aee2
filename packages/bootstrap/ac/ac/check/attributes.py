"""Attributes (RM 4.1.4, K.2), with GNAT's own `Img`, `Object_Size`, `Range_Length` and `Unrestricted_Access`."""

from __future__ import annotations

from ac import ir
from ac.check import calls, choices, expressions, library, names, representation, static, subtypes
from ac.check.meanings import Meanings, any_fits, choose, choose_kind, contextual, typed
from ac.errors import CompileError, unsupported
from ac.model import layout, standard
from ac.model.entities import (
    DISCRETE_KINDS,
    INTEGER_KINDS,
    SCALAR_KINDS,
    ExceptionName,
    Kind,
    Object,
    Subprogram,
    Subtype,
    Type,
)
from ac.model.scopes import Scope
from ac.model.standard import STRING, UNIVERSAL_INTEGER
from ac.parse import syntax

ACCESS = ("access", "unchecked_access", "unrestricted_access")
ARITY = {"pos": 1, "val": 1, "succ": 1, "pred": 1, "image": 1, "value": 1, "mod": 1, "min": 2, "max": 2}


def attribute(scope: Scope, tree: syntax.Attribute) -> Meanings:
    if tree.name in ACCESS:
        return access(scope, tree.prefix)
    if tree.name in standard.ATTRIBUTES:
        return [typed(static.universal(standard.ATTRIBUTES[tree.name]))]
    if tree.name in ("address", "identity"):
        return [typed(address(scope, tree))]
    if tree.name in ("first", "last", "length", "range_length"):
        return [typed(bound(scope, tree))]
    subtype = subtypes.named(scope, tree.prefix)
    if subtype is None and tree.arguments:  # `X'Img (2 .. 3)` is a slice of `X'Img`.
        indexes = [syntax.Association([], each) for each in tree.arguments]
        return names.apply(scope, syntax.Apply(syntax.Attribute(tree.prefix, tree.name, []), indexes))
    if subtype is None:
        return [typed(of_object(tree.name, expressions.resolve_alone(scope, tree.prefix)))]
    if ARITY.get(tree.name) == len(tree.arguments):
        return [typed(function(scope, tree.name, subtype.type.base, tree.arguments))]
    return [typed(of_subtype(tree.name, subtype))]


def access(scope: Scope, prefix: syntax.Expression) -> Meanings:
    """RM 3.10.2(2). `P.all'Access` is P, as a value of another access type."""
    if isinstance(prefix, syntax.Selected) and prefix.selector == "all":
        pointers = expressions.interpret(scope, prefix.prefix)
        if any(each.type and each.type.structure.profile for each in pointers):
            pointer = choose_kind(scope, pointers, [Kind.SUBPROGRAM_ACCESS])
            return [typed(ir.Conversion(Type("", pointer.subtype.type.structure).base, pointer))]
    subprograms = {each.signature: each for each in names.denoted(scope, prefix) or () if isinstance(each, Subprogram)}
    objects = [] if subprograms else in_memory(scope, prefix)

    def accepts(type: Type) -> bool:
        if type.structure.profile:
            return type.structure.profile.signature in subprograms
        return type.kind is Kind.ACCESS and any_fits(scope, objects, type.designated.type)

    def build(expected: Subtype) -> ir.Expression:
        if profile := expected.type.structure.profile:
            return ir.AccessTo(expected, with_code(subprograms[profile.signature]))
        return ir.AccessTo(expected, choose(scope, objects, expected.type.designated))

    return [contextual(accepts, build)]


def in_memory(scope: Scope, prefix: syntax.Expression) -> Meanings:
    """The name of a static constant must denote the object here, and not be replaced with its value."""
    for each in names.denoted(scope, prefix) or ():
        if isinstance(each, Object) and each.elaboration:
            return [typed(ir.Reference(each.subtype, each))]
    return expressions.interpret(scope, prefix)


def with_code(subprogram: Subprogram) -> Subprogram:
    target = calls.ultimate(subprogram)
    if target.expand or target.intrinsic:
        raise unsupported("access to an intrinsic subprogram")
    return target


def address(scope: Scope, tree: syntax.Attribute) -> ir.Expression:
    """`'Address`, or the `'Identity` of an exception."""
    first = next(iter(names.denoted(scope, tree.prefix) or ()), None)
    if isinstance(first, ExceptionName):
        return ir.AccessTo(library.language_defined("ada.exceptions", "exception_id"), first)
    target = with_code(first) if isinstance(first, Subprogram) else choose_kind(scope, in_memory(scope, tree.prefix))
    return ir.AccessTo(library.language_defined("system", "address"), target)


def bounds(scope: Scope, tree: syntax.Attribute) -> tuple[ir.Range, ir.Expression]:
    """The range of a scalar subtype or of one index of an array (RM 3.5(12), 3.6.2), and its length."""
    dimension = expressions.static_integer(scope, tree.arguments[0]) - 1 if tree.arguments else 0
    subtype = subtypes.named(scope, tree.prefix)
    if subtype is None:
        prefixes = names.dereferenced(scope, expressions.interpret(scope, tree.prefix))
        array = choose_kind(scope, prefixes, [Kind.ARRAY])
        subtype = array.subtype
        if not (subtype.ranges and subtype.ranges[dimension].static):
            index = subtype.type.structure.indexes[dimension].type.base
            low, high = (ir.ArrayAttribute(index, array, name, dimension) for name in ("first", "last"))
            return ir.Range(low, high), ir.ArrayAttribute(UNIVERSAL_INTEGER, array, "length", dimension)
    if subtype.type.kind in SCALAR_KINDS:
        return subtype.range, static.length(subtype.range)
    if not subtype.ranges:
        raise CompileError(f"{subtype.name} has no bounds")
    return subtype.ranges[dimension], static.length(subtype.ranges[dimension])


def bound(scope: Scope, tree: syntax.Attribute) -> ir.Expression:
    found, length = bounds(scope, tree)
    return {"first": found.low, "last": found.high}.get(tree.name, length)


def function(scope: Scope, name: str, base: Subtype, arguments: list[syntax.Expression]) -> ir.Expression:
    """The attributes of a scalar subtype that are functions (RM 3.5, 3.5.5)."""
    if name in ("val", "mod"):
        number = expressions.resolve_alone(scope, arguments[0], INTEGER_KINDS)
        if name == "mod" and isinstance(number, ir.Literal):
            return ir.Literal(base, number.value % (base.type.structure.high + 1))
        if name == "mod" and base.type.structure.high + 1 != 2**base.type.structure.bits:
            raise unsupported("attribute Mod of a type that does not fill its objects")
        return static.convert(number, base)
    if name == "value":
        return ir.Value(base, expressions.resolve(scope, arguments[0], STRING))
    values = [expressions.resolve(scope, each, base) for each in arguments]
    if name == "pos":
        return static.convert(values[0], UNIVERSAL_INTEGER)
    if name == "image":
        return ir.Image(STRING, values[0])
    if name in ("succ", "pred"):
        if base.type.kind is Kind.FLOAT:
            raise unsupported("attribute Succ or Pred of a real type")
        return static.operation(base, "+" if name == "succ" else "-", values[0], ir.Literal(base, 1))
    return static.operation(base, name, *values)


def of_object(name: str, value: ir.Expression) -> ir.Expression:
    if name in ("img", "image"):
        return ir.Image(STRING, value)
    if name == "valid":
        setup, operand = expressions.evaluated_once(value)
        return expressions.sequence(setup, choices.belongs(operand, value.subtype))
    if name == "size" and value.subtype.type.kind not in SCALAR_KINDS and not value.subtype.type.structure.unmet:
        return in_bits(value)
    return of_subtype("object_size" if name == "size" else name, value.subtype)


def of_subtype(name: str, subtype: Subtype) -> ir.Expression:
    structure = subtype.type.structure
    if name in ("size", "value_size") and structure.kind in DISCRETE_KINDS:
        return static.universal(subtype.size or bits_needed(*subtype.range.static or (structure.low, structure.high)))
    if name in representation.SIZES and structure.unmet:
        layout.expose(subtype.type)
    if name in ("size", "value_size", "object_size"):
        return static.universal(structure.bits) if structure.kind in SCALAR_KINDS else in_bits(subtype)
    if name == "component_size":
        component = subtype.type.component
        return static.universal(component.type.structure.bits) if component.type.structure.bits else in_bits(component)
    if name == "modulus":
        return static.universal(structure.high + 1)
    if name == "digits":
        return static.universal(structure.digits)
    raise unsupported(f"attribute {name}")


def in_bits(of: ir.Expression | Subtype) -> ir.Expression:
    return static.operation(UNIVERSAL_INTEGER, "*", ir.Size(UNIVERSAL_INTEGER, of), static.universal(8))


def bits_needed(low: int, high: int) -> int:
    """The Size of a discrete subtype (RM 13.3(55)): Natural'Size is 31."""
    return high.bit_length() if low >= 0 else max((-low - 1).bit_length(), max(high, 0).bit_length()) + 1

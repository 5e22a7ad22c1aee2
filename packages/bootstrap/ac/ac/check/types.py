"""Type and subtype declarations (RM 3.2 to 3.10, 7.3)."""

from __future__ import annotations

from dataclasses import replace

from ac import ir
from ac.check import choices, expressions, representation, static, subprograms, subtypes
from ac.errors import CompileError, unsupported
from ac.model import standard
from ac.model.entities import (
    INTEGER_KINDS,
    Entity,
    EnumerationLiteral,
    Kind,
    Object,
    Package,
    Record,
    Structure,
    Subprogram,
    Subtype,
    Type,
    Variant,
)
from ac.model.scopes import Scope
from ac.parse import syntax

SIZES = (8, 16, 32, 64)


def type_declaration(scope: Scope, tree: syntax.Type) -> None:
    """A full declaration completes the type of an earlier private or incomplete one, which others may already use."""
    first = next((each for each in scope.declared_here(tree.name) if isinstance(each, Subtype)), None)
    if not first:
        package = scope.owner if isinstance(scope.owner, Package) and scope.in_specification else None
        first = Subtype(tree.name, Type(tree.name, Structure(Kind.PRIVATE), package))
        scope.declare(first)
    if isinstance(tree.definition, syntax.Private):
        first.type.private_in, first.type.is_limited_private = first.type.package, tree.definition.limited
    elif isinstance(tree.definition, syntax.Record):
        first.type.structure = Structure(Kind.RECORD, record=record(scope, tree.discriminants, tree.definition))
    elif not isinstance(tree.definition, syntax.Incomplete):
        if tree.discriminants:
            raise unsupported("derived type with discriminants of its own")
        define(scope, first, tree.definition)
    for early in first.type.early_subtypes:
        early.ranges, early.discriminants = first.ranges, first.discriminants
    representation.aspects(scope, first, tree.aspects)


def subtype_declaration(scope: Scope, tree: syntax.Subtype) -> None:
    subtype = replace(subtypes.indication(scope, tree.indication), name=tree.name)
    if subtype.type.kind is Kind.PRIVATE:
        subtype.type.early_subtypes.append(subtype)
    scope.declare(subtype)
    representation.aspects(scope, subtype, tree.aspects)


def anonymous(scope: Scope, tree: syntax.Definition) -> Subtype:
    first = Subtype("", Type("", Structure(Kind.PRIVATE)))
    define(scope, first, tree)
    return first


def define(scope: Scope, first: Subtype, tree: syntax.Definition) -> None:
    """Gives a type its structure, and its first subtype its constraint."""
    type = first.type
    match tree:
        case syntax.Enumeration(literals):
            type.structure = Structure(Kind.ENUMERATION, size_for(len(literals) - 1), 0, len(literals) - 1, literals)
            type.primitives += [EnumerationLiteral(name, first, index) for index, name in enumerate(literals)]
            for literal in type.primitives[-len(literals) :]:
                scope.declare(literal)
        case syntax.SignedInteger(syntax.Range() as bounds):
            low, high = (
                static.integer(expressions.resolve_alone(scope, each, INTEGER_KINDS))
                for each in (bounds.low, bounds.high)
            )
            type.structure = standard.signed(size_for(2 * max(high, -low - 1, 0)))
            first.ranges = [ir.Range(ir.Literal(first, low), ir.Literal(first, high))]
        case syntax.Modular(modulus):
            high = expressions.static_integer(scope, modulus) - 1
            if high & (high + 1) and high >= 2**31:
                raise unsupported("large modulus that is not a power of two")
            type.structure = Structure(Kind.MODULAR, size_for(high), 0, high)
        case syntax.FloatingPoint(digits, real_range):
            type.structure = standard.floating(expressions.static_integer(scope, digits))
            if isinstance(real_range, syntax.Range):
                ends = [expressions.resolve_alone(scope, each) for each in (real_range.low, real_range.high)]
                first.ranges = [ir.Range(*(static.convert(each, first) for each in ends))]
        case syntax.Array():
            array(scope, first, tree)
        case syntax.Access(syntax.Profile() as profile):
            type.structure = Structure(Kind.SUBPROGRAM_ACCESS, profile=subprograms.profile(scope, "", profile))
        case syntax.Access(syntax.Expression() as designated):
            type.structure = Structure(Kind.ACCESS, of=subtypes.indication(scope, designated))
        case syntax.Derived(parent):
            derive(scope, first, subtypes.indication(scope, parent))
        case _:
            raise CompileError("malformed type definition")


def size_for(largest: int) -> int:
    for bits in SIZES:
        if largest < 2**bits:
            return bits
    raise unsupported("integer type of more than 64 bits")


def array(scope: Scope, first: Subtype, tree: syntax.Array) -> None:
    marks = [
        each.mark
        for each in tree.indexes
        if isinstance(each, syntax.RangeConstraint) and isinstance(each.constraint, syntax.Box)
    ]
    if marks:
        indexes = [subtypes.mark(scope, each) for each in marks]
    else:
        indexes = [subtypes.elaborated(scope, subtypes.discrete(scope, each)) for each in tree.indexes]
        first.ranges = [each.range for each in indexes]
    component = subtypes.definite(subtypes.indication(scope, tree.component))
    if component.type.structure.alignment:
        raise unsupported("array of components with an alignment clause")
    first.type.structure = Structure(Kind.ARRAY, indexes=indexes, is_constrained=not marks, of=component)


def record(scope: Scope, discriminants: list[syntax.Object], tree: syntax.Record) -> Record:
    result = Record([], tree.limited)
    inner = scope.local()  # Only the discriminants are declared in it: no expression can name another component.

    def components(declarations: list[syntax.Object], mode: str = "") -> list[Object]:
        found = []
        for each in declarations:
            assert each.subtype
            representation.aspects(inner, Entity(each.names[0]), each.aspects)
            subtype = subtypes.definite(subtypes.indication(inner, each.subtype, elaborate=False))
            subtype = subtypes.elaborated(scope, subtype)  # In `String (V .. D)`, V is read now (RM 3.8(18)).
            default = expressions.resolve(inner, each.value, subtype) if each.value else None
            found += [Object(name, subtype, mode, default) for name in each.names]
        result.components |= {each.name: each for each in found}
        return found

    def variant(tree: syntax.Components, selected_by: list[tuple[int, int]] | None) -> Variant:
        representation.aspects(inner, Entity(""), dict.fromkeys(tree.pragmas))
        found = Variant(selected_by, components(tree.items))
        if tree.discriminant:
            found.discriminant = governing = result.components[tree.discriminant]
            found.variants = [
                variant(items, choices.covered(inner, governing.subtype, when)) for when, items in tree.variants
            ]
        return found

    result.discriminants = components(discriminants, "constant")
    for discriminant in result.discriminants:
        inner.declare(discriminant)
    result.fields = variant(tree.components, None)
    return result


def derive(scope: Scope, first: Subtype, parent: Subtype) -> None:
    """RM 3.4. The representation stays the same, so an inherited subprogram can be the parent's own code."""
    type = first.type
    if parent.type.kind is Kind.PRIVATE:
        raise unsupported("type derived from one that is not yet complete")
    if parent.formals & scope.formals and any(isinstance(each, Subprogram) for each in parent.type.primitives):
        raise unsupported("type derived from a formal type whose actual has primitive subprograms")
    type.structure = replace(parent.type.structure)
    if scope.kind(parent.type) is Kind.PRIVATE:
        type.private_in = parent.type.private_in
    first.ranges, first.discriminants, first.size = parent.ranges, parent.discriminants, parent.size
    first.predicates = parent.predicates
    if first.ranges and type.kind is not Kind.ARRAY:
        first.ranges = [
            ir.Range(static.convert(parent.range.low, type.base), static.convert(parent.range.high, type.base))
        ]

    def corresponding(subtype: Subtype) -> Subtype:
        return replace(subtype, type=type) if subtype.type is parent.type else subtype

    for primitive in parent.type.primitives:
        inherited: Subprogram | EnumerationLiteral
        if isinstance(primitive, EnumerationLiteral):
            inherited = EnumerationLiteral(primitive.name, first, primitive.position)
        else:
            parameters = [replace(each, subtype=corresponding(each.subtype)) for each in primitive.parameters]
            result = primitive.result and corresponding(primitive.result)
            inherited = Subprogram(primitive.name, parameters, result, primitive, inherited=True)
        earlier = [each for each in scope.declared_here(inherited.name) if isinstance(each, Subprogram)]
        if all(each.signature != inherited.signature for each in earlier):  # Otherwise it is overridden (RM 8.3(10)).
            type.primitives.append(inherited)
            scope.declare(inherited)

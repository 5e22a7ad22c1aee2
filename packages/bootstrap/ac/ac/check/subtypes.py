"""Subtype indications, constraints and discrete ranges (RM 3.2.2, 3.6.1, 3.7.1)."""

from __future__ import annotations

from dataclasses import replace

from ac import ir
from ac.check import attributes, expressions, names, types
from ac.check.meanings import choose, common_types
from ac.errors import CompileError, unsupported
from ac.model import layout
from ac.model.entities import DISCRETE_KINDS, Kind, Object, Subtype
from ac.model.scopes import Scope
from ac.model.standard import CHARACTER, INTEGER, UNIVERSAL_INTEGER
from ac.parse import syntax


def named(scope: Scope, tree: syntax.Expression) -> Subtype | None:
    """The subtype that a name denotes, if it denotes one."""
    if isinstance(tree, syntax.Attribute):
        if tree.name == "class":
            raise unsupported("tagged type")
        if tree.name != "base":
            return None
        prefix = mark(scope, tree.prefix)
        return replace(prefix.type.base, formals=prefix.formals) if prefix.formals else prefix.type.base
    found = names.denoted(scope, tree)
    return found[0] if found and isinstance(found[0], Subtype) else None


def mark(scope: Scope, tree: syntax.Expression) -> Subtype:
    found = named(scope, tree)
    if not found:
        raise CompileError(f"{names.text(tree)} is not a subtype")
    return found


def is_range(scope: Scope, tree: syntax.Expression) -> bool:
    """Whether this is a range or a subtype, rather than a value."""
    if isinstance(tree, syntax.Attribute):
        return tree.name in ("range", "base")
    return isinstance(tree, syntax.Range | syntax.RangeConstraint) or named(scope, tree) is not None


def discrete(scope: Scope, tree: syntax.Expression, expected: Subtype | None = None) -> Subtype:
    """The subtype that a discrete range defines. Its bounds are evaluated wherever they are used."""
    match tree:
        case syntax.Range(low, high):
            bounds = [expressions.interpret(scope, low), expressions.interpret(scope, high)]
            if not expected:
                found = [each.base for each in common_types(scope, bounds) if scope.kind(each) in DISCRETE_KINDS]
                # `1 .. 10` is a range of Integer (RM 3.6(18)).
                expected = INTEGER if UNIVERSAL_INTEGER in found else found[0] if found else CHARACTER
            return Subtype("", expected.type, [ir.Range(*(choose(scope, each, expected) for each in bounds))])
        case syntax.RangeConstraint(name, constraint):
            parent = mark(scope, name)
            return replace(parent, ranges=[discrete(scope, constraint, parent).range], size=None)
        case syntax.Attribute(name="range"):
            found_range, _ = attributes.bounds(scope, tree)
            if ir.has_call(found_range):  # The call would be made for each bound.
                raise unsupported("attribute Range of a name that contains a call")
            return Subtype("", found_range.low.subtype.type, [found_range])
    return mark(scope, tree)


def indication(scope: Scope, tree: syntax.Expression, elaborate: bool = True) -> Subtype:
    match tree:
        case syntax.Array() | syntax.Access():
            return types.anonymous(scope, tree)
        case syntax.RangeConstraint():
            subtype = discrete(scope, tree)
        case syntax.Apply(prefix, arguments):
            subtype = constrained(scope, mark(scope, prefix), arguments)
        case _:
            return mark(scope, tree)
    return elaborated(scope, subtype) if elaborate else subtype


def constrained(scope: Scope, parent: Subtype, arguments: list[syntax.Association]) -> Subtype:
    structure = parent.type.structure
    if structure.kind is Kind.ARRAY and len(arguments) == len(structure.indexes):
        ranges = [discrete(scope, each.value, index).range for each, index in zip(arguments, structure.indexes)]
        return replace(parent, ranges=ranges)
    if structure.kind is not Kind.RECORD:
        raise unsupported("constraint on a type that is not known to be an array or a record")
    discriminants = parent.type.record.discriminants
    given = {each.name: argument.value for each, argument in zip(discriminants, arguments) if not argument.choices}
    given |= {names.designator(choice): each.value for each in arguments for choice in each.choices}
    if given.keys() != {each.name for each in discriminants}:
        raise CompileError(f"the constraint does not match the discriminants of {parent.name}")
    values = [expressions.resolve(scope, given[each.name], each.subtype) for each in discriminants]
    return replace(parent, discriminants=values)


def elaborated(scope: Scope, subtype: Subtype) -> Subtype:
    """A constraint is evaluated once: after `S : String (1 .. N)`, a change to N does not move S'Last (RM 3.2.2(9))."""

    def fixed(value: ir.Expression) -> ir.Expression:
        if isinstance(value, ir.Literal) or isinstance(value, ir.Reference) and value.object.mode in ("constant", "in"):
            return value
        constant = Object("Bound", value.subtype, "constant", value)
        scope.define(constant)
        scope.output.append(ir.Declare(constant))
        return names.reference(constant)

    return replace(
        subtype,
        ranges=subtype.ranges and [ir.Range(fixed(each.low), fixed(each.high)) for each in subtype.ranges],
        discriminants=subtype.discriminants and [fixed(each) for each in subtype.discriminants],
    )


def definite(subtype: Subtype) -> Subtype:
    """The subtype of a variable or a component that is declared without a constraint.

    If default discriminants decide its size, assignment could change that size (RM 3.7.2), unless the type is limited.
    """
    if subtype.type.kind is not Kind.RECORD or subtype.discriminants:
        return subtype
    if not layout.is_sized_by_discriminants(subtype.type.record):
        return subtype
    defaults = [each.initial for each in subtype.type.record.discriminants if each.initial]
    if defaults and not subtype.type.record.limited:
        raise unsupported("variable whose size can change")
    return replace(subtype, discriminants=defaults or None)

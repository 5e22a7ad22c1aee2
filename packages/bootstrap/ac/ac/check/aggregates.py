"""Aggregates (RM 4.3) and string literals (RM 4.2)."""

from __future__ import annotations

from collections.abc import Iterator

from ac import ir
from ac.check import choices, expressions, names, static
from ac.check.meanings import Meaning, contextual
from ac.errors import CompileError, unsupported
from ac.model.entities import Kind, Object, Subtype, Type, Variant
from ac.model.scopes import Scope
from ac.parse import syntax


def string(scope: Scope, text: str) -> Meaning:
    def accepts(type: Type) -> bool:
        if scope.kind(type) is not Kind.ARRAY or len(type.structure.indexes) > 1:
            return False
        component = type.component.type.structure
        return component.is_character or any(each[0] == "'" for each in component.literals)

    def build(expected: Subtype) -> ir.Expression:
        if not expected.type.component.type.structure.is_character:  # Such as `type Roman is ('I', 'V', 'X')`.
            return array(scope, syntax.String(text), expected, 0, [])
        bounds = static.range_of_length(lower_bound(expected, 0), len(text))
        return ir.String(Subtype("", expected.type, [bounds]), text)

    return contextual(accepts, build)


def lower_bound(expected: Subtype, dimension: int) -> ir.Expression:
    """That of a positional aggregate comes from the index constraint, or else the index subtype (RM 4.3.3(26))."""
    return (expected.ranges[dimension] if expected.ranges else expected.type.structure.indexes[dimension].range).low


def aggregate(scope: Scope, tree: syntax.Aggregate) -> Meaning:
    """Its contents play no part in finding its type (RM 4.3(3))."""

    def build(expected: Subtype) -> ir.Expression:
        if expected.type.kind is Kind.RECORD:
            return record(scope, tree, expected)
        setup: list[ir.Statement] = []
        return expressions.sequence(setup, array(scope, tree, expected, 0, setup))

    return contextual(lambda type: scope.kind(type) in (Kind.ARRAY, Kind.RECORD), build)


def array(
    scope: Scope, tree: syntax.Expression, expected: Subtype, dimension: int, setup: list[ir.Statement]
) -> ir.ArrayAggregate:
    """Adds to `setup` what evaluates the choices, once each: `(1 .. 9 => (F => 0))` calls F once (RM 4.3.3(22))."""
    if isinstance(tree, syntax.String):  # A row of a two-dimensional array of characters.
        tree = syntax.Aggregate([syntax.Association([], syntax.Character(each)) for each in tree.value])
    if not isinstance(tree, syntax.Aggregate):
        raise CompileError("expected a subaggregate")
    indexes = expected.type.structure.indexes

    def element(value: syntax.Expression) -> ir.Expression:
        if dimension + 1 < len(indexes):
            return array(scope, value, expected, dimension + 1, setup)
        return expressions.resolve(scope, value, expected.type.component)

    def once(bound: ir.Expression) -> ir.Expression:
        declared, value = expressions.evaluated_once(bound) if ir.has_call(bound) else ([], bound)
        setup.extend(declared)
        return value

    result = ir.ArrayAggregate(expected.type.base, None)
    for each in tree.associations:
        if not each.choices:
            result.positional.append(element(each.value))
            continue
        value = None if isinstance(each.value, syntax.Box) else element(each.value)
        if choices.is_others(each.choices):
            result.has_others, result.others = True, value
        else:
            for part in [part for choice in each.choices for part in choices.ranges(scope, indexes[dimension], choice)]:
                low = once(part.low)
                result.named.append((ir.Range(low, low if part.high is part.low else once(part.high)), value))
    if result.has_others:
        result.range = expected.ranges[dimension] if expected.ranges else None
    elif result.named:
        result.range = extent([part for part, _ in result.named])
    else:
        result.range = static.range_of_length(lower_bound(expected, dimension), len(result.positional))
    return result


def extent(parts: list[ir.Range]) -> ir.Range:
    """A choice that is not static must be the only one (RM 4.3.3(17))."""
    if len(parts) == 1:
        return parts[0]
    lows, highs = [each.low for each in parts], [each.high for each in parts]
    return ir.Range(min(lows, key=static.integer), max(highs, key=static.integer))


def record(scope: Scope, tree: syntax.Aggregate, expected: Subtype) -> ir.Expression:
    definition = expected.type.record
    positional = [each.value for each in tree.associations if not each.choices]
    named = {
        "others" if isinstance(choice, syntax.Others) else names.designator(choice): each.value
        for each in tree.associations
        for choice in each.choices
    }
    values: dict[Object, ir.Expression | None] = {}
    for component in needed(definition.discriminants, definition.fields, values):
        value = positional.pop(0) if positional else named.pop(component.name, named.get("others"))
        if value is None:
            raise CompileError(f"the aggregate has no value for {component.name}")
        if isinstance(value, syntax.Box):
            values[component] = component.initial
        else:  # Bounds that depend on a discriminant are known only where the value is stored.
            subtype = component.subtype
            is_static = all(each.static for each in subtype.ranges or ())
            values[component] = expressions.resolve(scope, value, subtype if is_static else subtype.type.base)
    if positional or named.keys() - {"others"}:
        raise CompileError("the aggregate has too many values")
    return ir.RecordAggregate(expected.type.base, values)


def needed(first: list[Object], variant: Variant, values: dict[Object, ir.Expression | None]) -> Iterator[Object]:
    """The components in order. The caller fills in `values` as it goes, and the discriminants select the variants."""
    yield from first + variant.components
    if variant.discriminant:
        governing = values[variant.discriminant]
        if not isinstance(governing, ir.Literal):
            raise unsupported("aggregate whose variant is not static")
        for each in variant.variants:
            if each.choices is None or any(low <= governing.value <= high for low, high in each.choices):
                yield from needed([], each, values)
                break

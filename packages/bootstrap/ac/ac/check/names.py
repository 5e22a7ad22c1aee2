"""Names (RM 4.1), and type conversions, which look like them (RM 4.6)."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from ac import ir
from ac.check import calls, choices, expressions, operators, static, subtypes
from ac.check.meanings import Meaning, Meanings, any_fits, build_alone, choose, choose_kind, describe, typed
from ac.errors import CompileError, unsupported
from ac.model.entities import Entity, EnumerationLiteral, Generic, Kind, Label, Object, Package, Subprogram, Subtype
from ac.model.scopes import Scope
from ac.parse import syntax


def denoted(scope: Scope, tree: syntax.Expression) -> list[Entity] | None:
    """What a direct or an expanded name can denote; None for any other name, such as a record component."""
    if isinstance(tree, syntax.Name):
        found = operators.visible(scope, tree.name) if tree.name[0] == '"' else scope.lookup(tree.name)
    elif isinstance(tree, syntax.Selected) and tree.selector != "all" and (prefix := region(scope, tree.prefix)):
        found = scope.select(prefix, tree.selector)
    else:
        return None
    if not found and designator(tree) == "duration":
        raise unsupported("fixed point type")
    if not found and designator(tree)[0] != '"':  # Predefined operators have no declarations.
        raise CompileError(f"cannot find {text(tree)}")
    return found


def region(scope: Scope, tree: syntax.Expression) -> Entity | None:
    """Inside a function F, `F.X` is its own X and never a component of its result (RM 4.1.3(4))."""
    for entity in denoted(scope, tree) or ():
        if isinstance(entity, Package) or isinstance(entity, Subprogram | Label) and scope.encloses(entity):
            return entity
        if isinstance(entity, Generic):  # Inside a generic unit, its name denotes the current instance (RM 8.6(18)).
            return region(scope, syntax.Name(entity.name)) if isinstance(tree, syntax.Selected) else None
    return None


def entity(scope: Scope, tree: syntax.Expression) -> Entity:
    found = denoted(scope, tree)
    if not found or len(found) > 1:
        raise CompileError(f"{text(tree)} does not denote exactly one declaration")
    return found[0]


def designator(tree: syntax.Expression) -> str:
    return tree.name if isinstance(tree, syntax.Name) else tree.selector if isinstance(tree, syntax.Selected) else ""


def text(tree: syntax.Expression) -> str:
    """For messages."""
    return f"{text(tree.prefix)}.{tree.selector}" if isinstance(tree, syntax.Selected) else designator(tree) or "…"


def reference(target: Object) -> ir.Expression:
    return target.stands_for or ir.Reference(target.subtype, target)


def name(scope: Scope, tree: syntax.Name | syntax.Selected) -> Meanings:
    entities = denoted(scope, tree)
    if entities is not None:
        found = values(scope, entities)
    else:
        assert isinstance(tree, syntax.Selected)
        found = selected(scope, expressions.interpret(scope, tree.prefix), tree.selector)
    if not found:
        raise CompileError(f"{text(tree)} is not a value, or needs parameters")
    return found


def values(scope: Scope, entities: list[Entity]) -> Meanings:
    found = []
    for each in entities:
        if isinstance(each, Object):
            found.append(typed(reference(each)))
        elif isinstance(each, EnumerationLiteral):
            found.append(typed(ir.Literal(each.result, each.position)))
        elif isinstance(each, Subprogram):
            found += calls.call(scope, each, [])
    return found


def derived(subtype: Subtype, prefix: Meaning, build: Callable[[ir.Expression], ir.Expression]) -> Meaning:
    return Meaning(subtype.type, lambda _: build(build_alone(prefix)))


def dereferenced(scope: Scope, prefixes: Meanings) -> Meanings:
    """Replaces each access value with the object that it designates (RM 4.1(9))."""
    return [
        derived(each.type.designated, each, partial(ir.Dereference, each.type.designated))
        if each.type and scope.kind(each.type) is Kind.ACCESS
        else each
        for each in prefixes
    ]


def selected(scope: Scope, prefixes: Meanings, selector: str) -> Meanings:
    if selector == "all":
        objects = [each for each in prefixes if each.type and each.type.kind is Kind.ACCESS]
        return dereferenced(scope, objects) + calls.indirect(scope, prefixes, [])
    found = []
    for prefix in dereferenced(scope, prefixes):
        if prefix.type and prefix.type.kind is Kind.RECORD and (part := prefix.type.record.components.get(selector)):
            found.append(derived(part.subtype, prefix, partial(component, part)))
    return found


def component(part: Object, record: ir.Expression) -> ir.Expression:
    return ir.Component(part.subtype, record, part)


def apply(scope: Scope, tree: syntax.Apply) -> Meanings:
    """`A (B)` is a conversion, a slice, a call or an indexed component, depending on what A and B are."""
    entities = denoted(scope, tree.prefix)
    first = tree.arguments[0].value
    target = entities[0] if entities else subtypes.named(scope, tree.prefix)
    if isinstance(target, Subtype):
        return [typed(conversion(scope, target, first))]
    if len(tree.arguments) == 1 and subtypes.is_range(scope, first):
        return slices(scope, expressions.interpret(scope, tree.prefix), first)
    arguments = calls.arguments(scope, tree.arguments)
    symbol = designator(tree.prefix)
    if entities is not None and symbol[0] == '"':
        return operators.operator_call(scope, symbol[1:-1], arguments, entities)
    found: Meanings = []
    for each in entities or ():
        found += calls.call(scope, each, arguments) if isinstance(each, Subprogram) else []
    if prefixes := prefix_values(scope, tree.prefix) if entities is None else values(scope, entities):
        found += calls.indirect(scope, prefixes, arguments) + indexed(scope, prefixes, arguments)
    if not found:
        given = ", ".join(describe(meanings) for _, meanings in arguments)
        raise CompileError(f"no {text(tree.prefix)} takes ({given})")
    return found


def prefix_values(scope: Scope, prefix: syntax.Expression) -> Meanings:
    """A subprogram is not a value, so `P.all (X)` is read as `P (X)` if P designates one."""
    if not isinstance(prefix, syntax.Selected) or prefix.selector != "all":
        return expressions.interpret(scope, prefix)
    return dereferenced(scope, expressions.interpret(scope, prefix.prefix))


def arrays(scope: Scope, prefixes: Meanings) -> list[tuple[Meaning, Subtype]]:
    if not any(each.type for each in prefixes):
        raise unsupported("component or slice of a concatenation of literals")
    found = dereferenced(scope, prefixes)
    return [(each, each.type.base) for each in found if each.type and scope.kind(each.type) is Kind.ARRAY]


def indexed(scope: Scope, prefixes: Meanings, arguments: calls.Arguments) -> Meanings:
    def build(array: ir.Expression) -> ir.Expression:
        type = array.subtype.type
        indexes = [choose(scope, meanings, index) for (_, meanings), index in zip(arguments, type.structure.indexes)]
        return ir.Index(type.component, array, indexes)

    def accepts(indexes: list[Subtype]) -> bool:
        return len(indexes) == len(arguments) and all(
            not formal and any_fits(scope, meanings, index.type)
            for (formal, meanings), index in zip(arguments, indexes)
        )

    return [
        derived(array.type.component, prefix, build)
        for prefix, array in arrays(scope, prefixes)
        if accepts(array.type.structure.indexes)
    ]


def slices(scope: Scope, prefixes: Meanings, bounds: syntax.Expression) -> Meanings:
    def build(array: ir.Expression) -> ir.Expression:
        type = array.subtype.type
        return ir.Slice(type.base, array, subtypes.discrete(scope, bounds, type.structure.indexes[0]).range)

    def accepts(indexes: list[Subtype]) -> bool:
        ends = choices.operands(scope, bounds) if len(prefixes) > 1 else []
        return len(indexes) == 1 and all(any_fits(scope, each, indexes[0].type) for each in ends)

    candidates = arrays(scope, prefixes)
    found = [derived(array, prefix, build) for prefix, array in candidates if accepts(array.type.structure.indexes)]
    if not found:
        raise CompileError(f"cannot slice {describe(prefixes)}")
    return found


def conversion(scope: Scope, target: Subtype, operand: syntax.Expression) -> ir.Expression:
    meanings = expressions.interpret(scope, operand)
    if not any(each.type for each in meanings):  # A concatenation or a conditional expression of literals.
        return choose(scope, meanings, target)
    return static.convert(choose_kind(scope, meanings), target)

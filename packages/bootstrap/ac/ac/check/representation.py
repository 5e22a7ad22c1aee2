"""Pragmas (RM 2.8), aspects (RM 13.1.1) and representation clauses (RM 13): three ways to say the same things."""

from __future__ import annotations

from ac import ir
from ac.check import declarations, expressions, library, names, static, subtypes, types
from ac.errors import CompileError, unsupported
from ac.model import layout
from ac.model.entities import (
    DISCRETE_KINDS,
    Entity,
    Generic,
    Kind,
    Linked,
    Object,
    Package,
    Subprogram,
    Subtype,
)
from ac.model.scopes import Scope
from ac.model.standard import STRING
from ac.parse import syntax
from ac.parse.types import CONTRACTS

ASSERTIONS = """
    assert assert_and_cut assume check debug default_initial_condition initial_condition invariant
    loop_invariant loop_variant postcondition precondition predicate_failure type_invariant"""
FOR_OTHER_TOOLS = """
    abstract_state always_terminates annotate compile_time_error compile_time_warning ghost gnat_annotate initializes
    obsolescent ordered refined_state spark_mode style_checks unmodified unreferenced unreferenced_objects unused
    warnings"""
ABOUT_LEGALITY = """
    ada_05 ada_12 ada_2005 ada_2012 ada_2022 compiler_unit_warning implementation_defined no_body
    no_elaboration_code_all preelaborable_initialization preelaborate pure restrictions"""
ABOUT_SPEED_AND_SPACE = """
    inline inline_always no_inline no_return no_strict_aliasing optimize pure_function storage_size suppress
    suppress_initialization universal_aliasing"""
IGNORED = CONTRACTS.union(*map(str.split, [ASSERTIONS, FOR_OTHER_TOOLS, ABOUT_LEGALITY, ABOUT_SPEED_AND_SPACE]))

SIZES = ("size", "object_size", "value_size", "component_size")
INTERFACING = ("convention", "entity", "external_name", "link_name")


def pragma(scope: Scope, tree: syntax.Pragma, unit: Entity | None = None) -> None:
    """A pragma that follows a library unit applies to that unit."""
    if tree.name in IGNORED:
        return
    words = [names.designator(each.value) for each in tree.arguments]
    if tree.name == "unsuppress":
        if words != ["overflow_check"]:
            raise unsupported("pragma Unsuppress of anything but Overflow_Check")
        scope.check_overflow = True
    elif tree.name in ("assertion_policy", "check_policy"):
        if {"check", "on"}.intersection(words):
            raise unsupported("policy that turns assertions on")
    elif tree.name == "elaborate_body":
        aspects(scope, unit or scope.owner or Entity(""), {tree.name: None})
    elif tree.name in ("pack", "unchecked_union", "volatile") and words:
        aspects(scope, local(scope, words[0])[-1], {tree.name: None})
    elif tree.name in ("import", "export", "convention") and len(tree.arguments) >= 2:
        given: syntax.Aspects = {tree.name: None}
        for name, each in zip(INTERFACING, tree.arguments):
            given[names.designator(each.choices[0]) if each.choices else name] = each.value
        target = given.pop("entity")
        local_name = (
            f'"{target.value}"' if isinstance(target, syntax.String) else names.designator(target or syntax.Null())
        )
        for entity in [unit] if unit else local(scope, local_name):
            if not (isinstance(entity, Subprogram) and (entity.imported or entity.alias)):
                aspects(scope, entity, given)
    else:
        raise unsupported(f"pragma {tree.name}")


def local(scope: Scope, name: str) -> list[Entity]:
    """A pragma in a package body does not apply to homonyms in the specification (RM 13.1(5))."""
    found = [entity for serial, entity in scope.names.get(name, ()) if serial > scope.limit]
    if not found:
        raise CompileError(f"cannot find {name} in this declarative part")
    return found


def aspects(scope: Scope, entity: Entity, given: syntax.Aspects) -> None:
    if given.keys() & {"import", "export", "convention"}:
        interfacing(scope, entity, given)
    for name, value in given.items():
        if name in IGNORED or name in ("import", "export", *INTERFACING):
            continue
        if name in ("predicate", "static_predicate", "dynamic_predicate") and isinstance(entity, Subtype) and value:
            predicate(scope, entity, value)
        elif name in SIZES and isinstance(entity, Subtype) and value:
            size(entity, name, expressions.static_integer(scope, value))
        elif name in ("pack", "unchecked_union") and isinstance(entity, Subtype):
            entity.type.structure.unmet = name
        elif name == "alignment" and isinstance(entity, Subtype | Object) and value:
            alignment(entity, expressions.static_integer(scope, value))
        elif name == "volatile" and isinstance(entity, Object):
            entity.volatile = True
        elif name == "elaborate_body":
            if isinstance(entity, Package):
                entity.elaborate_body = True
        elif name == "address" and isinstance(entity, Object) and value:
            entity.address = expressions.resolve(scope, value, library.language_defined("system", "address"))
            entity.stands_for = None
        else:
            raise unsupported(f"aspect {name}")
    if isinstance(entity, Object) and entity.address:  # Import then only suppresses its initialization (RM B.1(24)).
        entity.symbol, entity.external = "" if scope.prefix is None else scope.prefix + entity.name, False


def interfacing(scope: Scope, entity: Entity, given: syntax.Aspects) -> None:
    """RM B.1."""
    convention = names.designator(given.get("convention") or syntax.Name("ada"))
    external = given.get("link_name") or given.get("external_name")
    if convention not in ("ada", "c", "intrinsic"):
        raise unsupported(f"convention {convention}")
    if convention == "intrinsic" and not external and isinstance(entity, Subprogram | Generic):
        entity.intrinsic = entity.name
    elif isinstance(entity, Linked):
        entity.convention = "ada" if convention == "ada" else "c"
        entity.imported |= "import" in given
        entity.external |= "import" in given or "export" in given
        if external:
            symbol = expressions.resolve(scope, external, STRING)
            if not isinstance(symbol, ir.String):
                raise CompileError("the external name is not static")
            entity.symbol = symbol.value.removeprefix("__builtin_")
        elif given.keys() & {"import", "export"}:
            entity.symbol = entity.name
    elif isinstance(entity, Subtype) and convention == "c":
        structure = entity.type.structure
        if structure.profile:
            structure.profile.convention = "c"
        elif structure.kind is Kind.ENUMERATION and not (entity.size or structure.is_boolean or structure.is_character):
            structure.bits = 32  # That of a C enum.


def size(subtype: Subtype, aspect: str, bits: int) -> None:
    """Discrete objects grow to the size, but never shrink below that of the base type. Nothing else changes."""
    structure = subtype.type.structure
    if aspect == "component_size":
        is_met = layout.bits(subtype.type.component) == bits
    elif structure.kind in DISCRETE_KINDS:
        subtype.size = bits
        if aspect != "value_size":
            structure.bits = max(structure.bits, types.size_for(2**bits - 1))
        is_met = aspect == "value_size" or structure.bits == types.size_for(2**bits - 1)
    else:
        is_met = layout.bits(subtype) == bits
    if not is_met:
        structure.unmet = aspect


def alignment(entity: Subtype | Object, bytes: int) -> None:
    """RM 13.3(22-26). The heap and objects of dynamic size are aligned to 16 bytes."""
    if bytes > 16 or isinstance(entity, Subtype) and not layout.is_fixed(entity):
        raise unsupported("alignment above 16, or of a type whose size is not static")
    (entity if isinstance(entity, Object) else entity.type.structure).alignment = bytes


def predicate(scope: Scope, subtype: Subtype, tree: syntax.Expression) -> None:
    """It is checked anew for each tested value, which the subtype's name then denotes (RM 8.6(17))."""
    place = scope.view()

    def test(value: ir.Expression) -> ir.Expression:
        inner = place.local()
        inner.declare(
            Object(
                subtype.name,
                subtype,
                stands_for=static.convert(value, subtype) if value.subtype.type is not subtype.type else value,
            )
        )
        return expressions.condition(inner, tree)

    subtype.predicates += (test,)


def attribute_clause(scope: Scope, tree: syntax.AttributeClause) -> None:
    entity = local(scope, tree.name)[-1]
    if not tree.attribute:
        codes = [each.value for each in tree.value.associations] if isinstance(tree.value, syntax.Aggregate) else []
        if [expressions.static_integer(scope, each) for each in codes] != list(range(len(codes))):
            raise unsupported("enumeration whose codes are not its positions")
        return
    aspects(scope, entity, {tree.attribute: tree.value})
    if tree.attribute == "address" and isinstance(entity, Object):
        declarations.elaborate(scope, entity)


def record_clause(scope: Scope, tree: syntax.RecordClause) -> None:
    """RM 13.5.1."""
    record = subtypes.mark(scope, syntax.Name(tree.name)).type.record
    for name, position, bits in tree.components:
        bounds = subtypes.discrete(scope, bits).range
        first, last = static.integer(bounds.low), static.integer(bounds.high)
        start = 8 * expressions.static_integer(scope, position) + first
        record.positions[record.components[name]] = start, last - first + 1
    if record.fields.variants or any(
        each not in record.positions or each.subtype.type.kind not in DISCRETE_KINDS
        for each in record.components.values()
    ):
        raise unsupported("record clause that leaves out a component, or places one that is not discrete")

"""Library units, context clauses and subunits (RM 10.1)."""

from __future__ import annotations

from collections import deque
from dataclasses import dataclass, field
from functools import partial

from ac import ir
from ac.check import declarations, names, representation
from ac.errors import CompileError, Position, unsupported
from ac.model import sources, standard
from ac.model.entities import Entity, Package, Subprogram, Subtype
from ac.model.scopes import Scope
from ac.parse import syntax


@dataclass(eq=False)
class Part:
    """The specification or the body of a library unit."""

    statements: list[ir.Statement] = field(default_factory=list)
    needs: list[Unit] = field(default_factory=list)
    elaborate: list[tuple[str, Unit]] = field(default_factory=list)  # Its pragmas Elaborate and Elaborate_All.


@dataclass(eq=False)
class Unit:
    name: str
    scope: Scope = field(init=False)  # It holds the unit's declaration and its context.
    parent: Unit | None = None
    entity: Entity | None = None
    specification: Part = field(default_factory=Part)
    body: Part | None = None
    at: Position | None = None


units: dict[str, Unit] = {}


def load(name: str) -> Unit:
    """Checks the declaration of a unit, once."""
    if name not in units:
        # A subprogram body can be its own declaration (RM 10.1.4(4)).
        specification = sources.parse(name, ".ads")
        parsed = specification or sources.parse(name, ".adb")
        if not parsed or not parsed[0].unit:
            raise CompileError(f"cannot find unit {name}")
        unit = units[name] = Unit(name, body=None if specification else Part(), at=parsed[0].unit.at)
        declare(unit, parsed[0], parsed[0].unit, parsed[1])
    if not units[name].entity:
        raise CompileError(f"unit {name} has errors or depends on itself")
    return units[name]


def declare(unit: Unit, file: syntax.Compilation, tree: syntax.Unit, pragmas: list[syntax.Item]) -> None:
    if tree.name != unit.name:
        raise CompileError(f"expected unit {unit.name}, found {tree.name}", tree.at)
    parent_name, _, name = unit.name.rpartition(".")
    unit.parent = load(parent_name) if parent_name else None
    parent = unit.parent.entity if unit.parent else standard.PACKAGE
    if not isinstance(parent, Package):
        raise unsupported("child of a generic unit", tree.at)
    scope = unit.scope = parent.scope.nested()
    scope.limit = parent.end or scope.limit  # A child does not see what its parent's body declares.
    if unit.parent:
        scope.inherit_context(unit.parent.scope)
    scope.output, scope.deferred = unit.specification.statements, deque()
    scope.private_parts = scope.enclosing_packages() if file.is_private else frozenset()  # RM 8.2(4)
    scope.require_body = lambda: load_body(unit)
    unit.specification.needs += [unit.parent] if unit.parent else []
    context_clause(scope, file.context, unit.specification)
    declarations.declarative_part(scope, [tree])
    if not scope.declared_here(name):
        return
    unit.entity = scope.declared_here(name)[0]
    if isinstance(unit.entity, Subprogram) and not unit.entity.imported:
        unit.entity.symbol = "_ada_" + unit.entity.symbol
    for pragma in pragmas:
        assert isinstance(pragma, syntax.Pragma)
        declarations.located(scope, pragma.at, partial(representation.pragma, scope, pragma, unit.entity))


def context_clause(scope: Scope, items: list[syntax.Item], part: Part) -> None:
    for item in items:
        if isinstance(item, syntax.With):
            for name in item.names:
                declarations.located(scope, item.at, partial(with_clause, scope, name, part))
        elif isinstance(item, syntax.Pragma) and item.name in ("elaborate", "elaborate_all"):
            named = [names.text(each.value) for each in item.arguments]
            part.elaborate += [(item.name, units[each]) for each in named if each in units]
        else:
            declarations.declarative_part(scope, [item])


def with_clause(scope: Scope, name: str, part: Part) -> None:
    """`with A.B` also mentions A (RM 10.1.2(6))."""
    unit: Unit | None = load(name)
    while unit and unit.entity:
        part.needs.append(unit)
        parent = unit.parent.entity if unit.parent else standard.PACKAGE
        assert parent
        scope.add_library_unit(parent, declarations.simple(unit.name), unit.entity)
        unit = unit.parent


def load_body(unit: Unit) -> Part:
    """Checks the declarations in the body, if there is one, but not yet the bodies among them."""
    if not unit.body:
        unit.body = Part()
        parsed = sources.parse(unit.name, ".adb")
        if parsed and parsed[0].unit:
            scope = unit.scope.view()
            scope.output = unit.body.statements
            if isinstance(unit.entity, Package):
                scope.inherit_context(unit.entity.scope)
            scope.private_parts |= scope.enclosing_packages()
            context_clause(scope, parsed[0].context, unit.body)
            declarations.declarative_part(scope, [parsed[0].unit])
    return unit.body


def complete(unit: Unit) -> Part:
    """Checks all that is left of a unit, and returns its body."""
    body = load_body(unit)
    while unit.scope.deferred:
        unit.scope.deferred.popleft()()
    return body


def subunit(scope: Scope, stub: syntax.Stub) -> None:
    """RM 10.1.3: the proper body is checked in the place of its stub, with its own context added."""
    name = f"{scope.path}.{stub.name}"
    parsed = sources.parse(name, ".adb")
    if not parsed or not parsed[0].unit:
        raise CompileError(f"cannot find subunit {name}")
    while name not in units:  # Finds the enclosing library unit, whose body needs whatever the subunit names.
        name = name.rpartition(".")[0]
    place = scope.view()
    context_clause(place, parsed[0].context, load_body(units[name]))
    declarations.declarative_part(place, [parsed[0].unit])


def language_defined(package: str, name: str) -> Subtype:
    """A type that the language refers to without a with clause, such as System.Address."""
    entity = load(package).entity
    found = entity.scope.declared_here(name) if isinstance(entity, Package) else []
    if not found or not isinstance(found[0], Subtype):
        raise CompileError(f"cannot find {package}.{name}")
    return found[0]

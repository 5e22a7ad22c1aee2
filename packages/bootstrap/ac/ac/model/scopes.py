"""Declarative regions and visibility (RM 8).

Bodies are checked after the declarations around them. So that a body does not see what follows it, declarations are
numbered, and a scope sees only those of its parent that are older than itself.
"""

from __future__ import annotations

import copy
import itertools
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from ac import ir
from ac.model.entities import (
    Entity,
    EnumerationLiteral,
    Generic,
    Kind,
    Label,
    Linked,
    Package,
    Subprogram,
    Subtype,
    Type,
)

OVERLOADABLE = (Subprogram, EnumerationLiteral)
OPERATOR_SYMBOLS = {
    **{f'"{word}"': "O" + word for word in ("abs", "and", "mod", "not", "or", "rem", "xor")},
    '"="': "Oeq",
    '"/="': "One",
    '"<"': "Olt",
    '"<="': "Ole",
    '">"': "Ogt",
    '">="': "Oge",
    '"&"': "Oconcat",
    '"+"': "Oadd",
    '"-"': "Osubtract",
    '"*"': "Omultiply",
    '"/"': "Odivide",
    '"**"': "Oexpon",
}

serials = itertools.count()

exported: dict[str, dict[Entity, list[Entity]]] = {}
"""For each name, the packages that declare it in their visible parts, and what they declare."""


class Declaration(NamedTuple):
    serial: int
    entity: Entity


@dataclass(eq=False)
class Scope:
    """A place in a declarative region. The specification and the body of a package are scopes with the same `names`."""

    owner: Entity | None = None
    parent: Scope | None = None
    limit: int = 0  # The parent's declarations from this serial number on are not visible.
    names: dict[str, list[Declaration]] = field(default_factory=dict)
    in_visible_part: bool = False
    in_specification: bool = False

    withed: dict[str, tuple[tuple[Entity, Entity], ...]] = field(default_factory=dict)  # Parents, and library units.
    used: frozenset[Entity] = frozenset()
    used_for_operators: frozenset[Entity] = frozenset()  # Also the packages of the types in `use type` clauses.
    private_parts: frozenset[Package] = frozenset()  # The packages whose private parts are visible.
    formals: frozenset[Subtype] = frozenset()  # The formal types of the enclosing instances.

    path: str = ""  # The expanded name.
    prefix: str | None = ""  # What symbols begin with; None where declarations are local.
    subprogram: Subprogram | None = None
    loops: tuple[Label, ...] = ()
    return_object: ir.Expression | None = None
    check_overflow: bool = False

    output: list[ir.Statement] = field(default_factory=list)  # Where elaboration and statements go.
    deferred: deque[Callable[[], None]] = field(default_factory=deque)  # The unit's bodies that wait to be checked.
    require_body: Callable[[], object] = lambda: None  # Checks the package body that completes this region.

    def view(self) -> Scope:
        """The same region, in which visibility can be extended without affecting this scope."""
        return copy.copy(self)

    def nested(self, owner: Entity | None = None) -> Scope:
        inner = self.view()
        inner.owner, inner.parent, inner.limit, inner.names = owner, self, next(serials), {}
        inner.in_visible_part = inner.in_specification = False
        if owner and owner.name:
            inner.path = f"{self.path}.{owner.name}".lstrip(".")
        return inner

    def local(self, owner: Entity | None = None) -> Scope:
        """A nested region whose objects are on the stack."""
        inner = self.nested(owner)
        inner.prefix = None
        return inner

    def outward(self) -> Iterator[tuple[Scope, float]]:
        """Each enclosing scope, with the serial number that its visible declarations are below."""
        scope: Scope | None = self
        limit = float("inf")
        while scope:
            yield scope, limit
            limit, scope = scope.limit, scope.parent

    def kind(self, type: Type) -> Kind:
        """The category of the view that is visible here (RM 7.3(15))."""
        return Kind.PRIVATE if type.private_in and type.private_in not in self.private_parts else type.structure.kind

    def declare(self, entity: Entity, name: str = "") -> None:
        """Under another name, this renames the entity."""
        name = name or entity.name
        self.names.setdefault(name, []).append(Declaration(next(serials), entity))
        if self.in_visible_part and self.owner:
            exported.setdefault(name, {}).setdefault(self.owner, []).insert(0, entity)

    def define(self, entity: Linked) -> None:
        """Declares an entity that needs a symbol. Like GNAT, numbers homonyms: `p__f`, `p__f__2`."""
        self.declare(entity)
        if self.prefix is not None:
            count = len(self.names[entity.name])
            suffix = f"__{count}" if count > 1 else ""
            entity.symbol = self.prefix + OPERATOR_SYMBOLS.get(entity.name, entity.name) + suffix

    def declared_here(self, name: str) -> list[Entity]:
        return [each.entity for each in self.names.get(name, ())]

    def exports(self, entity: Entity) -> bool:
        return self.owner is not None and entity in exported.get(entity.name, {}).get(self.owner, ())

    def add_library_unit(self, parent: Entity, name: str, unit: Entity) -> None:
        if (parent, unit) not in self.withed.get(name, ()):
            self.withed = self.withed | {name: (*self.withed.get(name, ()), (parent, unit))}

    def inherit_context(self, other: Scope) -> None:
        """Adds what the context clauses and use clauses of another scope have made visible."""
        for name, units in other.withed.items():
            for parent, unit in units:
                self.add_library_unit(parent, name, unit)
        self.used |= other.used
        self.used_for_operators |= other.used_for_operators
        self.private_parts |= other.private_parts

    def lookup(self, name: str, with_use: bool = True) -> list[Entity]:
        """What a direct name can denote: one entity, or any number of overloadable ones (RM 8.3, 8.4)."""
        units = self.withed.get(name)
        found: list[Entity] = []
        scope: Scope | None = self
        limit = float("inf")
        while scope:  # The translator's hottest loop, which is why it does not call `outward`.
            if units or name in scope.names:
                for entity in scope.immediate(name, limit, units):
                    if isinstance(entity, OVERLOADABLE):
                        found.append(entity)
                    elif not (found and isinstance(entity, Generic)):  # Its body sees it as a subprogram (RM 8.6(18)).
                        return without_homographs(found) or [entity]
            limit, scope = scope.limit, scope.parent
        return self.with_use_visible(name, without_homographs(found)) if with_use else without_homographs(found)

    def in_scope(self, name: str) -> list[Entity]:
        """The declarations that `lookup` chooses from, including the hidden ones."""
        units = self.withed.get(name)
        found = [each for scope, limit in self.outward() for each in scope.immediate(name, limit, units)]
        return found + self.with_use_visible(name, [])

    def immediate(self, name: str, limit: float, units: Iterable[tuple[Entity, Entity]] | None) -> list[Entity]:
        """This region's declarations of a name, newest first. Those of a library package include its children."""
        found = [entity for serial, entity in reversed(self.names.get(name, ())) if serial < limit]
        return found + [unit for parent, unit in units if parent is self.owner] if units else found

    def with_use_visible(self, name: str, direct: list[Entity]) -> list[Entity]:
        """A use clause never hides anything: `use P` adds P.F only if no homograph of it is in scope (RM 8.4(10))."""
        used = self.used_for_operators if name[0] == '"' else self.used
        candidates = [unit for parent, unit in self.withed.get(name, ()) if parent in used]
        for package, entities in exported.get(name, {}).items():
            if package in used:
                candidates += without_homographs(entities)
        if not direct:
            return candidates if len(candidates) < 2 else list(dict.fromkeys(candidates))
        hidden = {each.signature for each in direct if isinstance(each, OVERLOADABLE)}
        return direct + [each for each in candidates if isinstance(each, OVERLOADABLE) and each.signature not in hidden]

    def select(self, prefix: Entity, name: str) -> list[Entity]:
        """What the expanded name `prefix.name` can denote (RM 4.1.3(10))."""
        units = self.withed.get(name, ())
        inner = self
        for scope, limit in self.outward():
            if scope.owner is prefix:  # A library unit that is being checked is in a scope of its own, just inside.
                return without_homographs(scope.immediate(name, limit, units)) or inner.declared_here(name)
            inner = scope
        children = [unit for parent, unit in units if parent is prefix]
        return children or without_homographs(exported.get(name, {}).get(prefix, []))

    def encloses(self, entity: Entity) -> bool:
        return any(scope.owner is entity for scope, _ in self.outward())

    def enclosing_packages(self) -> frozenset[Package]:
        return frozenset(scope.owner for scope, _ in self.outward() if isinstance(scope.owner, Package))


def without_homographs(entities: list[Entity]) -> list[Entity]:
    """Of declarations with the same profile, the first hides or overrides the rest (RM 8.3(8))."""
    if len(entities) < 2:
        return entities
    first: dict[object, Entity] = {}
    for entity in entities:
        first.setdefault(entity.signature if isinstance(entity, OVERLOADABLE) else entity, entity)
    return list(first.values())

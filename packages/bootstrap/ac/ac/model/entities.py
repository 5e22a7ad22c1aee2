"""What a name can denote (RM 3.1), and types (RM 3.2)."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from enum import Enum, auto
from functools import cached_property
from typing import TYPE_CHECKING

from ac import ir
from ac.parse import syntax

if TYPE_CHECKING:
    from ac.model.scopes import Scope

Intervals = list[tuple[int, int]]


class Kind(Enum):
    """The categories of types. PRIVATE is also that of an incomplete type."""

    PRIVATE = auto()
    ENUMERATION = auto()
    SIGNED = auto()
    MODULAR = auto()
    FLOAT = auto()
    ARRAY = auto()
    RECORD = auto()
    ACCESS = auto()
    SUBPROGRAM_ACCESS = auto()


INTEGER_KINDS = (Kind.SIGNED, Kind.MODULAR)
NUMERIC_KINDS = (*INTEGER_KINDS, Kind.FLOAT)
DISCRETE_KINDS = (*INTEGER_KINDS, Kind.ENUMERATION)
SCALAR_KINDS = (*DISCRETE_KINDS, Kind.FLOAT)
ACCESS_KINDS = (Kind.ACCESS, Kind.SUBPROGRAM_ACCESS)


@dataclass(eq=False)
class Structure:
    """What a type definition says. A derived type starts with a copy of its parent's."""

    kind: Kind
    bits: int = 0  # The size of a scalar object.
    low: int = 0  # The base range (RM 3.5(6)).
    high: int = 0
    literals: list[str] = field(default_factory=list)
    is_boolean: bool = False
    is_character: bool = False  # A predefined character type, or one derived from it.
    indexes: list[Subtype] = field(default_factory=list)
    is_constrained: bool = False  # An array type whose definition has bounds.
    digits: int = 0
    of: Subtype | None = None  # The component subtype or the designated subtype.
    profile: Subprogram | None = None
    record: Record | None = None
    alignment: int = 0  # From an Alignment clause.
    unmet: str = ""  # An aspect that the layout does not follow; see `layout.expose`.


class Type:
    """A type is its identity. Completing a private or incomplete type replaces its structure."""

    def __init__(self, name: str, structure: Structure, package: Package | None = None) -> None:
        self.name = name  # Empty for an anonymous type.
        self.structure = structure
        self.package = package  # The one whose specification declares it, and its primitive subprograms.
        self.private_in: Package | None = None  # The one in whose private part the structure is visible.
        self.is_limited_private = False
        self.primitives: list[Subprogram | EnumerationLiteral] = []
        self.early_subtypes: list[Subtype] = []  # Declared before the completion, whose constraint they get.
        self.base = Subtype(name, self)

    @property
    def kind(self) -> Kind:
        return self.structure.kind

    @property
    def component(self) -> Subtype:
        assert self.structure.of
        return self.structure.of

    designated = component

    @property
    def record(self) -> Record:
        assert self.structure.record
        return self.structure.record


@dataclass(eq=False)
class Variant:
    """A component list (RM 3.8), and the values of the discriminant that select it: None for `others`."""

    choices: Intervals | None = None
    components: list[Object] = field(default_factory=list)
    discriminant: Object | None = None
    variants: list[Variant] = field(default_factory=list)


@dataclass(eq=False)
class Record:
    discriminants: list[Object]
    limited: bool
    fields: Variant = field(default_factory=Variant)
    components: dict[str, Object] = field(default_factory=dict)  # All of them, with the discriminants.
    positions: dict[Object, tuple[int, int]] = field(default_factory=dict)  # First bit and width (RM 13.5.1).


@dataclass(eq=False)
class Entity:
    name: str


@dataclass(eq=False)
class Subtype(Entity):
    """A type with a constraint: one range for a scalar, one for each index of an array, or discriminant values."""

    type: Type
    ranges: list[ir.Range] | None = None
    discriminants: list[ir.Expression] | None = None
    predicates: tuple[Callable[[ir.Expression], ir.Expression], ...] = ()
    size: int | None = None  # From a Size clause.
    formals: frozenset[Subtype] = frozenset()  # The formal types through which it was named; see `check.formals`.

    @property
    def range(self) -> ir.Range:
        if self.ranges:
            return self.ranges[0]
        return ir.Range(ir.Literal(self, self.type.structure.low), ir.Literal(self, self.type.structure.high))


@dataclass(eq=False)
class Linked(Entity):
    """An entity that exists at run time."""

    symbol: str = field(default="", kw_only=True)  # Its name for the linker, unless it is local.
    external: bool = field(default=False, kw_only=True)  # It is imported or exported.
    imported: bool = field(default=False, kw_only=True)
    convention: str = field(default="ada", kw_only=True)


@dataclass(eq=False)
class Object(Linked):
    """Also a named number, a parameter or a component."""

    subtype: Subtype
    mode: str = ""  # `constant`, or that of a parameter.
    initial: ir.Expression | None = None  # Also a default expression.
    stands_for: ir.Expression | None = None  # A static value or a renamed name, which replaces each use.
    renames: ir.Expression | None = None  # A renamed name that must be evaluated once.
    address: ir.Expression | None = None  # From an Address clause.
    alignment: int = 0
    volatile: bool = False
    elaboration: ir.Declare | None = None  # The one that counts, if it has several declarations.


@dataclass(eq=False)
class ExceptionName(Linked):
    full_name: str


@dataclass(eq=False)
class Subprogram(Linked):
    parameters: list[Object]
    result: Subtype | None
    alias: Subprogram | None = None  # The one that it renames or is inherited from.
    expand: Callable[[list[ir.Expression]], ir.Expression] | None = None  # Replaces a call, if there is no body.
    intrinsic: str = ""
    predefined: str = ""  # The symbol of the predefined operator that it renames.
    completed: bool = False
    abstract: bool = False
    inherited: bool = False

    @cached_property
    def signature(self) -> tuple[object, ...]:
        """Equal for profiles that are type conformant (RM 6.3.1(15))."""
        subtypes = [*(each.subtype for each in self.parameters), self.result]
        return tuple(each and conformance_key(each.type) for each in subtypes)


def conformance_key(type: Type) -> object:
    """Each `access T` in a profile is a type of its own, yet they all conform."""
    if type.name or type.kind not in ACCESS_KINDS:
        return type
    return ("access", type.structure.profile.signature if type.structure.profile else type.designated.type)


@dataclass(eq=False)
class EnumerationLiteral(Entity):
    """For overloading, it is a function without parameters (RM 3.5.1(6))."""

    result: Subtype
    position: int

    @cached_property
    def signature(self) -> tuple[object, ...]:
        return (self.result.type,)


@dataclass(eq=False)
class Package(Entity):
    scope: Scope = field(init=False)  # As it is at the end of the specification.
    end: int = 0  # The serial number there. Child units see nothing later.
    elaborate_body: bool = False


@dataclass(eq=False)
class Generic(Entity):
    tree: syntax.Generic
    scope: Scope
    body: tuple[syntax.Unit, Scope] | None = None
    intrinsic: str = ""


class Label(Entity):
    """Also the name of a loop or a block."""

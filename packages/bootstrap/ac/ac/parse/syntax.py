"""The syntax tree. Identifiers are in lower case; an operator symbol or a character keeps its quotes.

Nothing changes a tree once it is parsed, so every instance of a generic unit is checked from the same one.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from fractions import Fraction

from ac.errors import Position

# Names and expressions (RM 4)


class Expression:
    """Also a name, a range or a subtype indication: the grammar alone cannot tell `A (B)` from `A (B)`."""


@dataclass
class Name(Expression):
    name: str


@dataclass
class Number(Expression):
    value: int | Fraction


@dataclass
class String(Expression):
    value: str


@dataclass
class Character(Expression):
    value: str


class Null(Expression):
    pass


class Others(Expression):
    pass


class Box(Expression):
    """`<>`"""


@dataclass
class Selected(Expression):
    """`prefix.selector`, where the selector may be `all`."""

    prefix: Expression
    selector: str


@dataclass
class Association:
    """`choice | choice => value`, or only a value."""

    choices: list[Expression]
    value: Expression


@dataclass
class Apply(Expression):
    """A call, an indexed component, a slice, a conversion, or a subtype mark with a composite constraint."""

    prefix: Expression
    arguments: list[Association]


@dataclass
class Attribute(Expression):
    prefix: Expression
    name: str
    arguments: list[Expression]


@dataclass
class Qualified(Expression):
    mark: Expression
    operand: Expression


@dataclass
class Aggregate(Expression):
    associations: list[Association]


@dataclass
class Operation(Expression):
    """A unary or binary operator, `and then` or `or else`."""

    operator: str
    operands: list[Expression]


@dataclass
class Membership(Expression):
    operand: Expression
    choices: list[Expression]
    negated: bool


@dataclass
class Range(Expression):
    low: Expression
    high: Expression


@dataclass
class RangeConstraint(Expression):
    """`mark range constraint`, where the constraint may be a box."""

    mark: Expression
    constraint: Expression


@dataclass
class Allocator(Expression):
    operand: Expression


@dataclass
class IfExpression(Expression):
    condition: Expression
    then: Expression
    otherwise: Expression | None


@dataclass
class CaseExpression(Expression):
    selector: Expression
    alternatives: list[Association]


@dataclass
class Iteration:
    """`name in domain`, or `name of domain`."""

    name: str
    over_elements: bool
    reverse: bool
    domain: Expression


@dataclass
class Quantified(Expression):
    for_all: bool
    iteration: Iteration
    predicate: Expression


@dataclass
class RaiseExpression(Expression):
    at: Position
    exception: Expression | None
    message: Expression | None


# Type definitions (RM 3)

Aspects = dict[str, Expression | None]


class Definition:
    pass


@dataclass
class Enumeration(Definition):
    literals: list[str]


@dataclass
class SignedInteger(Definition):
    range: Expression


@dataclass
class Modular(Definition):
    modulus: Expression


@dataclass
class FloatingPoint(Definition):
    digits: Expression
    range: Expression | None


@dataclass
class Array(Definition, Expression):
    indexes: list[Expression]
    component: Expression


@dataclass
class Access(Definition, Expression):
    designated: Expression | Profile


@dataclass
class Components:
    """A component list, with the name that governs its variant part, and the variants."""

    items: list[Object]
    discriminant: str = ""
    variants: list[tuple[list[Expression], Components]] = field(default_factory=list)
    pragmas: list[str] = field(default_factory=list)


@dataclass
class Record(Definition):
    components: Components
    limited: bool


@dataclass
class Derived(Definition):
    parent: Expression


@dataclass
class Private(Definition):
    """Also the definition of a formal scalar type: an instance needs only the actual."""

    limited: bool = False


class Incomplete(Definition):
    pass


# Declarations


@dataclass
class Item:
    """A declaration, a clause or a statement."""

    at: Position


@dataclass
class Pragma(Item):
    name: str
    arguments: list[Association]


@dataclass
class Object(Item):
    """Also a number, a component, a discriminant or a parameter. The mode is `constant`, `in`, `out` or `in out`."""

    names: list[str]
    mode: str
    subtype: Expression | None
    value: Expression | None
    aspects: Aspects


@dataclass
class ExceptionDeclaration(Item):
    names: list[str]


@dataclass
class Type(Item):
    name: str
    discriminants: list[Object]
    definition: Definition
    aspects: Aspects


@dataclass
class Subtype(Item):
    name: str
    indication: Expression
    aspects: Aspects


@dataclass
class Profile:
    parameters: list[Object]
    result: Expression | None


@dataclass
class Unit(Item):
    """A declaration that can be a library unit. The name of a child unit contains dots."""

    name: str


@dataclass
class Subprogram(Unit):
    """A declaration, a body or a renaming. An expression function and a null procedure are given a body."""

    profile: Profile
    aspects: Aspects
    body: Block | None = None
    renames: Expression | None = None  # Also the default of a generic formal subprogram.
    abstract: bool = False


@dataclass
class Package(Unit):
    visible: list[Item]
    private: list[Item]
    aspects: Aspects


@dataclass
class PackageBody(Unit):
    body: Block


@dataclass
class Stub(Unit):
    pass


@dataclass
class Generic(Unit):
    formals: list[Item]
    unit: Package | Subprogram


@dataclass
class Instance(Unit):
    generic: Expression
    actuals: list[Association]


@dataclass
class Renaming(Unit):
    """Of an object, if there is a subtype mark; otherwise of an exception, a package or a generic unit."""

    mark: Expression | None
    renamed: Expression


@dataclass
class With(Item):
    names: list[str]


@dataclass
class Use(Item):
    names: list[Expression]
    types: bool


@dataclass
class AttributeClause(Item):
    """An enumeration representation clause has no attribute."""

    name: str
    attribute: str
    value: Expression


@dataclass
class RecordClause(Item):
    name: str
    components: list[tuple[str, Expression, Expression]]  # The name, the position and the range of bits.


@dataclass
class Compilation:
    context: list[Item]
    unit: Unit | None  # None in a file that has only `pragma No_Body`.
    is_private: bool = False


# Statements (RM 5)


@dataclass
class Assignment(Item):
    target: Expression
    value: Expression


@dataclass
class Call(Item):
    call: Expression


@dataclass
class If(Item):
    branches: list[tuple[Position, Expression, list[Item]]]
    otherwise: list[Item]


@dataclass
class Alternative:
    """Of a case statement; or an exception handler, which may have a choice parameter."""

    choices: list[Expression]
    statements: list[Item]
    parameter: str = ""


@dataclass
class Case(Item):
    selector: Expression
    alternatives: list[Alternative]


@dataclass
class Loop(Item):
    name: str
    scheme: Iteration | Expression | None
    statements: list[Item]


@dataclass
class Block(Item):
    name: str
    declarations: list[Item]
    statements: list[Item]
    handlers: list[Alternative]


@dataclass
class Exit(Item):
    loop: str
    condition: Expression | None


@dataclass
class Label(Item):
    name: str


@dataclass
class Goto(Item):
    label: str


@dataclass
class Return(Item):
    value: Expression | None


@dataclass
class ExtendedReturn(Item):
    name: str
    block: Block  # It declares the return object.


@dataclass
class Raise(Item):
    what: RaiseExpression

"""The typed tree. Names are resolved, static expressions are folded, and what C lacks is spelled out."""

from __future__ import annotations

from dataclasses import dataclass, field
from fractions import Fraction
from typing import TYPE_CHECKING

from ac.errors import Position

if TYPE_CHECKING:
    from ac.model.entities import ExceptionName, Label, Object, Subprogram, Subtype

# Expressions


@dataclass
class Expression:
    subtype: Subtype


@dataclass
class Range:
    low: Expression
    high: Expression

    @property
    def static(self) -> tuple[int, int] | None:
        if isinstance(self.low, Literal) and isinstance(self.high, Literal):
            return int(self.low.value), int(self.high.value)
        return None


@dataclass
class Literal(Expression):
    """A static value. That of an enumeration type is its position number."""

    value: int | Fraction


@dataclass
class String(Expression):
    """Its subtype is constrained."""

    value: str


class Null(Expression):
    pass


@dataclass
class Reference(Expression):
    object: Object


@dataclass
class Component(Expression):
    record: Expression
    component: Object


@dataclass
class Index(Expression):
    array: Expression
    indexes: list[Expression]


@dataclass
class Slice(Expression):
    array: Expression
    range: Range


@dataclass
class Dereference(Expression):
    access: Expression


@dataclass
class Call(Expression):
    """With one argument for each parameter. If the call is indirect, the subprogram is only a profile."""

    subprogram: Subprogram
    arguments: list[Expression]
    through: Expression | None = None


@dataclass
class Operation(Expression):
    """A predefined operator, `min`, `max`, or a shift. `and then`, `or else` and `&` take any number of operands."""

    operator: str
    operands: list[Expression]
    check_overflow: bool = False


@dataclass
class Conversion(Expression):
    operand: Expression


@dataclass
class UncheckedConversion(Expression):
    operand: Expression


@dataclass
class Conditional(Expression):
    condition: Expression
    then: Expression
    otherwise: Expression


@dataclass
class Sequence(Expression):
    """Runs the statements, then has the value. One without a value raises an exception, or is a procedure call."""

    statements: list[Statement]
    value: Expression | None


@dataclass
class RecordAggregate(Expression):
    """A component with no value is initialized by default."""

    values: dict[Object, Expression | None]


@dataclass
class ArrayAggregate(Expression):
    """One dimension of an aggregate. Without a range it takes the bounds of the object that it is stored in."""

    range: Range | None
    positional: list[Expression] = field(default_factory=list)
    named: list[tuple[Range, Expression | None]] = field(default_factory=list)
    has_others: bool = False
    others: Expression | None = None


@dataclass
class Allocator(Expression):
    designated: Subtype
    value: Expression | None


@dataclass
class AccessTo(Expression):
    """`'Access` or `'Address`, as the subtype says."""

    target: Expression | Subprogram | ExceptionName


@dataclass
class ArrayAttribute(Expression):
    """`first`, `last` or `length`. Dimensions count from 0."""

    array: Expression
    attribute: str
    dimension: int


@dataclass
class Size(Expression):
    """The number of bytes that an object takes, or that one of a subtype would take."""

    of: Expression | Subtype


@dataclass
class Image(Expression):
    operand: Expression


@dataclass
class Value(Expression):
    """The inverse of `Image`."""

    operand: Expression


def has_call(tree: object) -> bool:
    """Whether it could be noticed if an expression were evaluated twice, or not at all."""
    if isinstance(tree, Call | Allocator | Sequence):
        return True
    if isinstance(tree, Expression | Range | dict):
        tree = list((tree if isinstance(tree, dict) else vars(tree)).values())
    return isinstance(tree, list | tuple) and any(map(has_call, tree))


# Statements. Declarations are elaborated in order (RM 3.11), so they are statements too.


class Statement:
    pass


@dataclass
class Located(Statement):
    """What one statement or declaration of the source became. It is not a scope."""

    at: Position
    statements: list[Statement]


@dataclass
class Declare(Statement):
    declared: Object | Subprogram | ExceptionName


@dataclass
class Handler:
    exceptions: list[ExceptionName]  # Empty for `others`.
    parameter: Object | None
    statements: list[Statement]


@dataclass
class Block(Statement):
    declarations: list[Statement] = field(default_factory=list)
    statements: list[Statement] = field(default_factory=list)
    handlers: list[Handler] = field(default_factory=list)


@dataclass
class Body(Statement):
    subprogram: Subprogram
    block: Block


@dataclass
class Assign(Statement):
    target: Expression
    value: Expression


@dataclass
class Evaluate(Statement):
    call: Expression


@dataclass
class Free(Statement):
    access: Expression


@dataclass
class If(Statement):
    branches: list[tuple[Expression, list[Statement]]]
    otherwise: list[Statement] = field(default_factory=list)


@dataclass
class Case(Statement):
    selector: Expression
    alternatives: list[tuple[list[tuple[int, int]] | None, list[Statement]]]  # None for `others`.


@dataclass
class While(Statement):
    condition: Expression
    statements: list[Statement]


@dataclass
class For(Statement):
    parameter: Object
    range: Range
    reverse: bool
    statements: list[Statement]


@dataclass
class Mark(Statement):
    label: Label


@dataclass
class Goto(Statement):
    label: Label


@dataclass
class Return(Statement):
    value: Expression | None


@dataclass
class Raise(Statement):
    """Without an exception, it raises again the occurrence that is being handled."""

    exception: ExceptionName | None
    message: Expression | None

"""The typed tree that the checker makes and the emitter reads.

Names are resolved, every conversion is explicit, and most of Java's constructs are rewritten into the few below.
"""

from __future__ import annotations

import sys
from dataclasses import dataclass
from typing import TYPE_CHECKING

from jc.model.types import NULL, Type

if TYPE_CHECKING:
    from jc.model.symbols import Class, Method


class Node:
    """A statement, or a value that is computed and dropped."""


@dataclass(eq=False)
class Value(Node):
    type: Type


@dataclass(eq=False)
class Constant(Value):
    """A boolean or a character is an int, and a string consists of UTF-16 code units."""

    value: int | float | str


@dataclass(eq=False)
class Local(Value):
    """A local variable, a parameter or the `this` of a class. Every use is the same object."""

    depth: int = sys.maxsize  # The classes and lambdas around it. The default is for temporaries: never captured.
    constant: Constant | None = None


@dataclass(eq=False)
class Member:
    """An instruction that uses a field or a method."""

    instruction: str
    owner: str
    name: str
    descriptor: str
    interface: bool = False
    host: Class | None = None  # If set, the JVM allows the instruction only in this class.


@dataclass(eq=False)
class FieldValue(Value):
    member: Member
    operands: list[Value]  # The object, unless the field is static.
    erased: Type  # The type as the JVM knows it.


@dataclass(eq=False)
class Element(Value):
    operands: list[Value]  # The array and the index.


@dataclass(eq=False)
class Assign(Value):
    target: Local | FieldValue | Element
    value: Value


@dataclass(eq=False)
class Invoke(Value):
    member: Member
    operands: list[Value]
    erased: Type


@dataclass(eq=False)
class Construct(Value):
    """Runs a constructor on `this`, or else on a new object. `outer` is the enclosing instance of a member class."""

    constructor: Method
    this: Local | None
    outer: Value | None
    operands: list[Value]


@dataclass(eq=False)
class NewArray(Value):
    lengths: list[Value]


@dataclass(eq=False)
class ArrayOf(Value):
    elements: list[Value]


@dataclass(eq=False)
class Operation(Value):
    """A single instruction that takes its operands from the stack, and may name a class."""

    instruction: str
    operands: list[Value]
    named: Type | None = None


@dataclass(eq=False)
class Compare(Value):
    operator: str
    left: Value
    right: Value


@dataclass(eq=False)
class Not(Value):
    operand: Value


@dataclass(eq=False)
class Logical(Value):
    """The right side is skipped if the left is `decisive`: true for ||, false for `&&`."""

    decisive: bool
    left: Value
    right: Value


@dataclass(eq=False)
class Match(Value):
    """`instanceof` with a pattern."""

    operand: Value
    name: str
    variable: Local


@dataclass(eq=False)
class Choice(Value):
    condition: Value
    then: Value
    otherwise: Value


@dataclass(eq=False)
class Sequence(Value):
    steps: list[Node]
    value: Value


@dataclass(eq=False)
class Function(Node):
    parameters: list[Local]
    result: Type
    body: Node


@dataclass(eq=False)
class Closure(Value):
    """An object that implements `methods` by calling a function. It captures the variables of a lower depth."""

    methods: list[Method]
    function: Function
    depth: int


@dataclass(eq=False)
class Block(Node):
    steps: list[Node]
    line: int = 0


@dataclass(eq=False)
class Break(Node):
    """Continues after an enclosing block."""

    block: Block


@dataclass(eq=False)
class If(Node):
    condition: Value
    then: Node
    otherwise: Node


@dataclass(eq=False)
class Forever(Node):
    body: Node


@dataclass(eq=False)
class Switch(Node):
    """Enters a list of cases at the index for an int. The index after the last case skips them all."""

    selector: Value
    indexes: dict[int, int]
    default: int
    cases: list[Node]


@dataclass(eq=False)
class Return(Node):
    value: Value | None


@dataclass(eq=False)
class Throw(Node):
    value: Value


@dataclass(eq=False)
class Catch(Node):
    types: list[Type]
    variable: Local
    body: Node


@dataclass(eq=False)
class Try(Node):
    body: Node
    catches: list[Catch]


@dataclass(eq=False)
class Finally(Node):
    body: Node
    cleanup: Node


def assign(target: Local | FieldValue | Element, value: Value) -> Assign:
    return Assign(target.type, target, value)


def save(value: Value, steps: list[Node]) -> Local:
    """Adds a step that stores the value in a new temporary."""
    temporary = Local(value.type)
    steps.append(assign(temporary, value))
    return temporary


def call(result: Type, instruction: str, owner: str, name: str, descriptor: str, *operands: Value) -> Invoke:
    """Calls a library method that the language itself depends on."""
    member = Member(instruction, owner, name, descriptor, instruction == "invokeinterface")
    return Invoke(result, member, list(operands), result)


NULL_VALUE = Operation(NULL, "aconst_null", [])
NOTHING = Block([])

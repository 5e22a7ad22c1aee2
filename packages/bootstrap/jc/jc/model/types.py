"""Types, substitution and erasure. Section numbers throughout refer to the Java Language Specification (JLS), 17."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING

from jc.errors import CompileError

if TYPE_CHECKING:
    from jc.model.symbols import Class


class Type:
    size = 1  # In slots of the JVM's stack.
    prefix = "a"  # Of the instructions that handle the type.

    def parts(self) -> tuple[Type, ...]:
        """The types that this one is made of."""
        return ()

    def map(self, change: Callable[[Type], Type]) -> Type:
        """The same kind of type, made of changed parts."""
        return self


@dataclass(eq=False)
class Primitive(Type):
    name: str
    descriptor: str
    box: str
    widens_to: str  # Descriptors.
    prefix: str = "i"
    size: int = 1

    def __str__(self) -> str:
        return self.name


class NullType(Type):
    def __str__(self) -> str:
        return "null"


BOOLEAN = Primitive("boolean", "Z", "Boolean", "")
BYTE = Primitive("byte", "B", "Byte", "SIJFD")
SHORT = Primitive("short", "S", "Short", "IJFD")
CHAR = Primitive("char", "C", "Character", "IJFD")
INT = Primitive("int", "I", "Integer", "JFD")
LONG = Primitive("long", "J", "Long", "FD", "l", 2)
FLOAT = Primitive("float", "F", "Float", "D", "f")
DOUBLE = Primitive("double", "D", "Double", "", "d", 2)
VOID = Primitive("void", "V", "Void", "", "", 0)
PRIMITIVES = {each.name: each for each in (BOOLEAN, BYTE, SHORT, CHAR, INT, LONG, FLOAT, DOUBLE, VOID)}
NULL = NullType()


@dataclass(frozen=True)
class ClassType(Type):
    """The arguments match `cls.parameters`, so they include those of enclosing classes. A raw type has none."""

    cls: Class
    arguments: tuple[Type, ...] = ()

    def is_raw(self) -> bool:
        return not self.arguments and bool(self.cls.parameters)

    def bindings(self) -> dict[Type, Type]:
        return dict(zip(self.cls.parameters, self.arguments))

    def parts(self) -> tuple[Type, ...]:
        return self.arguments

    def map(self, change: Callable[[Type], Type]) -> ClassType:
        return ClassType(self.cls, tuple(map(change, self.arguments))) if self.arguments else self

    def __str__(self) -> str:
        return self.cls.name + (f"<{', '.join(map(str, self.arguments))}>" if self.arguments else "")


@dataclass(frozen=True)
class ArrayType(Type):
    element: Type

    def parts(self) -> tuple[Type, ...]:
        return (self.element,)

    def map(self, change: Callable[[Type], Type]) -> Type:
        return ArrayType(change(self.element))

    def __str__(self) -> str:
        return f"{self.element}[]"


@dataclass(frozen=True)
class Wildcard(Type):
    upper: Type | None = None
    lower: Type | None = None

    def parts(self) -> tuple[Type, ...]:
        return tuple(bound for bound in (self.upper, self.lower) if bound)

    def map(self, change: Callable[[Type], Type]) -> Type:
        return Wildcard(self.upper and change(self.upper), self.lower and change(self.lower))

    def __str__(self) -> str:
        return f"? extends {self.upper}" if self.upper else f"? super {self.lower}" if self.lower else "?"


@dataclass(frozen=True)
class Intersection(Type):
    members: tuple[Type, ...]

    def parts(self) -> tuple[Type, ...]:
        return self.members

    def map(self, change: Callable[[Type], Type]) -> Type:
        return Intersection(tuple(map(change, self.members)))

    def __str__(self) -> str:
        return " & ".join(map(str, self.members))


@dataclass(eq=False)
class Variable(Type):
    """A type parameter, or a captured wildcard. The bound is computed on first use, since it may name the variable."""

    name: str
    find_upper: Callable[[], Type]
    lower: Type | None = None

    @cached_property
    def upper(self) -> Type:
        return self.find_upper()

    def __str__(self) -> str:
        return self.name


class Unknown(Type):
    """A type argument that is being inferred, and the bounds found so far (JLS 18.1)."""

    def __init__(self, parameter: Variable) -> None:
        self.parameter = parameter
        self.equal: list[Type] = []
        self.lower: list[Type] = []
        self.upper: list[Type] = []
        self.solution: list[Type] = []  # At most one. It is a list so that it can be retracted like a bound.

    def __str__(self) -> str:
        return str(self.solution[0] if self.solution else self.parameter)


def known(type_: Type) -> Type:
    """Replaces solved unknowns with their solutions."""
    return type_.solution[0] if isinstance(type_, Unknown) and type_.solution else type_.map(known)


def unknowns(types: Iterable[Type]) -> list[Unknown]:
    """The unsolved unknowns in the types. A type without any is called proper."""
    found = []
    for each in types:
        if isinstance(each, Unknown) and not each.solution:
            found.append(each)
        elif parts := each.parts():
            found += unknowns(parts)
    return found


def mentions(type_: Type, variables: list[Variable]) -> bool:
    return type_ in variables or any(mentions(part, variables) for part in type_.parts())


def substitute(type_: Type, bindings: Mapping[Type, Type]) -> Type:
    if isinstance(type_, Variable):
        return bindings.get(type_, type_)
    return type_.map(lambda part: substitute(part, bindings)) if bindings else type_


def intersect(members: list[Type]) -> Type:
    return members[0] if len(members) == 1 else Intersection(tuple(members))


def components(type_: Type) -> list[Type]:
    """The class, array or primitive types that a value is known to have."""
    if isinstance(type_, Variable):
        return components(known(type_.upper))
    if isinstance(type_, Intersection):
        return [each for member in type_.members for each in components(member)]
    if isinstance(type_, Unknown):
        return components(type_.solution[0] if type_.solution else erasure(type_.parameter))
    return [type_]


def erasure(type_: Type) -> Type:
    if isinstance(type_, ClassType):
        return type_.cls.raw
    if isinstance(type_, (Variable, Intersection, Unknown)):
        return erasure(components(type_)[0])
    return type_.map(erasure)


def element_type(type_: Type) -> Type:
    array = components(type_)[0]
    if not isinstance(array, ArrayType):
        raise CompileError(f"{type_} is not an array")
    return array.element


def as_class(type_: Type) -> ClassType:
    if not isinstance(type_, ClassType):
        raise CompileError(f"{type_} is not a class")
    return type_


def descriptor(type_: Type) -> str:
    if isinstance(type_, Primitive):
        return type_.descriptor
    name = jvm_name(type_)
    return name if name[0] == "[" else f"L{name};"


def jvm_name(type_: Type) -> str:
    """The name of a class or an array type in a class file."""
    erased = erasure(type_)
    return "[" + descriptor(erased.element) if isinstance(erased, ArrayType) else as_class(erased).cls.name


def method_descriptor(parameters: Iterable[Type], result: Type) -> str:
    return f"({''.join(map(descriptor, parameters))}){descriptor(result)}"

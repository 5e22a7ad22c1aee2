"""Scopes, imports, and the meaning of a type's name (JLS 6.5.5)."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path

from jc import ir
from jc.errors import CompileError
from jc.model import library, members, symbols
from jc.model.types import PRIMITIVES, ArrayType, ClassType, Type, Variable, Wildcard, as_class, erasure, intersect
from jc.parse import syntax


class File:
    """The outermost scope."""

    def __init__(self, path: Path, tree: syntax.Unit) -> None:
        self.path = path
        self.package = tree.package
        self.imports = [*tree.imports, syntax.Import(False, ["java", "lang"], "*")]
        self.classes = {each.name: symbols.Class(each, Scope(self)) for each in tree.classes}
        self.found: dict[str, symbols.Class | None] = dict(self.classes)

    def find_class(self, name: str) -> symbols.Class | None:
        if name not in self.found:
            self.found[name] = self.imported(name, name) or self.within(self.package, name) or self.imported("*", name)
        return self.found[name]

    def imported(self, pattern: str, name: str) -> symbols.Class | None:
        for each in self.imports:
            if each.name == pattern:
                container = self.container(each.path)
                # Only a static import brings in inherited classes.
                cls = (
                    self.within(container, name)
                    if each.static or isinstance(container, str)
                    else container.classes.get(name)
                )
                if cls and self.can_import(cls) and not (each.static and cls.is_inner_member):
                    return cls
        return None

    def can_import(self, cls: symbols.Class) -> bool:
        return "public" in cls.modifiers or "private" not in cls.modifiers and cls.file.package == self.package

    def static_imports(self, pattern: str) -> list[symbols.Class]:
        """The classes that a name, or `*`, is imported from."""
        containers = [self.container(each.path) for each in self.imports if each.static and each.name == pattern]
        return [each for each in containers if isinstance(each, symbols.Class)]

    def container(self, path: list[str]) -> symbols.Class | str:
        """The class or package with a fully qualified name."""
        if len(path) == 1:
            return path[0]
        return self.within(self.container(path[:-1]), path[-1]) or "/".join(path)

    def within(self, container: symbols.Class | str, name: str) -> symbols.Class | None:
        if isinstance(container, str):
            return library.find(container, name, self.package)
        return members.member_class(container, name)


@dataclass
class Scope:
    """The names declared since the start of the enclosing class. A declaration makes a new scope."""

    file: File
    enclosing: symbols.Class | None = None
    depth: int = 0  # The number of enclosing classes and lambdas.
    variables: dict[str, ir.Local] = field(default_factory=dict)
    types: dict[str, Type] = field(default_factory=dict)

    @property
    def cls(self) -> symbols.Class:
        assert self.enclosing, "code is always inside a class"
        return self.enclosing

    def with_variables(self, variables: dict[str, ir.Local]) -> Scope:
        return replace(self, variables=self.variables | variables) if variables else self

    def with_types(self, types: dict[str, Type]) -> Scope:
        return replace(self, types=self.types | types) if types else self

    def with_type_parameters(self, trees: list[syntax.TypeParameter]) -> tuple[Scope, list[Variable]]:
        def bound(tree: syntax.TypeParameter) -> Type:
            return intersect([inner.resolve(each) for each in tree.bounds] or [library.standard("Object")])

        parameters = [Variable(tree.name, partial(bound, tree)) for tree in trees]
        inner: Scope = self.with_types({each.name: each for each in parameters})
        return inner, parameters

    def find_type(self, name: str) -> Type | None:
        """Finds a type variable or a raw class type."""
        if name in self.types:
            return self.types[name]
        if self.enclosing is None:
            cls = self.file.find_class(name)
            return cls.raw if cls else None
        cls = members.member_class(self.enclosing, name)
        return cls.raw if cls else self.enclosing.around.find_type(name)

    def select_type(self, container: Type | str, name: str) -> Type | str:
        """The type or package `container.name`."""
        cls = self.file.within(container if isinstance(container, str) else as_class(erasure(container)).cls, name)
        return cls.raw if cls else f"{container}/{name}"

    def resolve(self, tree: syntax.TypeTree) -> Type:
        if isinstance(tree, syntax.ArrayOf):
            return ArrayType(self.resolve(tree.element))
        if isinstance(tree, syntax.Wildcard):
            upper = self.resolve(tree.upper) if tree.upper else None
            lower = self.resolve(tree.lower) if tree.lower else None
            return Wildcard(None if upper == library.standard("Object") else upper, lower)
        found = PRIMITIVES.get(tree.name) or self.type_or_package(tree)
        if isinstance(found, str):
            raise CompileError(f"cannot find class {found}")
        return found

    def type_or_package(self, tree: syntax.TypeName) -> Type | str:
        container = self.type_or_package(tree.qualifier) if tree.qualifier else None
        found = self.select_type(container, tree.name) if container else self.find_type(tree.name) or tree.name
        if not isinstance(found, ClassType) or not found.cls.parameters:
            return found
        return self.parameterize(found.cls, tree, container if isinstance(container, Type) else None)

    def parameterize(self, cls: symbols.Class, tree: syntax.TypeName, container: Type | None) -> ClassType:
        """Applies the written type arguments, and those of an inner class's enclosing type."""
        arguments = tuple(self.resolve(each) for each in tree.arguments or [])
        if cls.is_inner_member and cls.outer and cls.outer.parameters:
            sites = [container] if container else (each.type for each in self.cls.outward()) if self.enclosing else []
            outer = next(filter(None, (members.supertype(site, cls.outer) for site in sites)), cls.outer.raw)
            arguments += outer.arguments
        return ClassType(cls, arguments) if len(arguments) == len(cls.parameters) else cls.raw

"""Classes, fields and methods. The types in a declaration are resolved on first use."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property

from jc import ir
from jc.model import library, scopes
from jc.model.types import ClassType, Type, Variable, as_class, erasure, method_descriptor, substitute
from jc.parse import syntax

ACCESS = {"public", "protected", "private"}


class Class:
    def __init__(self, tree: syntax.Class, around: scopes.Scope, local: bool = False) -> None:
        """`around` is the scope of the declaration. An anonymous class counts as local."""
        self.tree = tree
        self.modifiers = tree.modifiers
        self.file: scopes.File = around.file
        self.outer: Class | None = around.enclosing
        self.top: Class = self.outer.top if self.outer else self
        self.is_local = local
        self.is_interface = "interface" in tree.modifiers
        self.is_inner_member = self.outer is not None and not local and "static" not in tree.modifiers
        self.name: str = self.choose_name()
        self.raw = ClassType(self)
        self.nest: list[Class] = []  # For a top-level class: itself and the classes in it.
        self.top.nest.append(self)

        self.around: scopes.Scope = around.with_types({tree.name: self.raw}) if local else around
        header, own_parameters = self.around.with_type_parameters(tree.type_parameters)
        self.header: scopes.Scope = header
        self.own_parameters: list[Variable] = own_parameters
        inherited = self.outer.parameters if self.outer and self.is_inner_member else []
        self.parameters: list[Variable] = own_parameters + inherited
        self.type = ClassType(self, tuple(self.parameters))
        self.scope: scopes.Scope = scopes.Scope(self.file, self, around.depth + 1)
        self.scope.types = {each.name: each for each in own_parameters}
        self.this: ir.Local = ir.Local(self.type, self.scope.depth)

        members = tree.members
        self.fields = {each.name: Field(self, each) for each in members if isinstance(each, syntax.Variable)}
        self.classes = {each.name: Class(each, self.scope) for each in members if isinstance(each, syntax.Class)}

    def choose_name(self) -> str:
        if self.outer is None:
            return f"{self.file.package}/{self.tree.name}".lstrip("/")
        if not self.is_local:
            return f"{self.outer.name}${self.tree.name}"
        namesakes = [each for each in self.top.nest if each.outer is self.outer and each.tree.name == self.tree.name]
        return f"{self.outer.name}${len(namesakes) + 1}{self.tree.name}"

    def outward(self) -> Iterator[Class]:
        """This class and those around it."""
        yield self
        if self.outer:
            yield from self.outer.outward()

    @cached_property
    def supertypes(self) -> list[ClassType]:
        """The superclass, which is Object for an interface, and then the interfaces."""
        if self.name == "java/lang/Object":
            return []
        superclass = self.header.resolve(self.tree.superclass) if self.tree.superclass else library.standard("Object")
        return [as_class(each) for each in (superclass, *map(self.header.resolve, self.tree.interfaces))]

    @cached_property
    def parents(self) -> list[Class]:
        """The classes of the supertypes. Type arguments are not resolved: they may name an inherited member class."""
        if not self.tree.name:
            return [each.cls for each in self.supertypes]
        trees = [each for each in (self.tree.superclass, *self.tree.interfaces) if isinstance(each, syntax.TypeName)]
        self.parents = []  # Seen if the search passes through an import of this class's own members.
        try:
            return [as_class(self.header.resolve(syntax.TypeName(each.name, each.qualifier))).cls for each in trees]
        finally:
            del self.parents

    @cached_property
    def ancestors(self) -> dict[Class, ClassType]:
        """This class and all its supertypes, in terms of its type parameters."""
        found = {self: self.type}
        for parent in self.supertypes:
            for cls, ancestor in parent.cls.ancestors.items():
                seen = cls.raw if parent.is_raw() else as_class(substitute(ancestor, parent.bindings()))
                found.setdefault(cls, seen)
        return found

    @cached_property
    def methods(self) -> dict[str, list[Method]]:
        """The declared methods and constructors, by name."""
        found: dict[str, list[Method]] = {}
        for tree in self.tree.members:
            if isinstance(tree, syntax.Method):
                method, overloads = Method(self, tree), found.setdefault(tree.name, [])
                if "implicit" not in tree.modifiers or all(each.erased != method.erased for each in overloads):
                    overloads.append(method)
        return found

    def all_methods(self) -> list[Method]:
        return [method for overloads in self.methods.values() for method in overloads]


class Field:
    def __init__(self, owner: Class, tree: syntax.Variable) -> None:
        self.owner = owner
        self.tree = tree
        self.name = tree.name
        self.modifiers = tree.modifiers
        self.is_static = "static" in tree.modifiers

    @cached_property
    def type(self) -> Type:
        return self.owner.scope.resolve(self.tree.type)


class Method:
    def __init__(self, owner: Class, tree: syntax.Method) -> None:
        self.owner = owner
        self.tree = tree
        self.name = tree.name
        self.modifiers = tree.modifiers
        if "implicit" in tree.modifiers and not tree.modifiers & ACCESS:
            self.modifiers |= owner.modifiers & ACCESS
        self.is_static = "static" in tree.modifiers
        self.is_abstract = "abstract" in tree.modifiers
        self.is_varargs = bool(tree.parameters) and "varargs" in tree.parameters[-1].modifiers
        self.scope, self.type_parameters = owner.scope.with_type_parameters(tree.type_parameters)
        self.forwards_to: Method | None = None  # For the constructor of an anonymous class: that of the superclass.

    @cached_property
    def parameters(self) -> list[Type]:
        return [self.scope.resolve(each.type) for each in self.tree.parameters]

    @cached_property
    def erased(self) -> list[Type]:
        return [erasure(each) for each in self.parameters]

    @cached_property
    def result(self) -> Type:
        return self.scope.resolve(self.tree.result)

    @cached_property
    def descriptor(self) -> str:
        return method_descriptor(self.parameters, self.result)

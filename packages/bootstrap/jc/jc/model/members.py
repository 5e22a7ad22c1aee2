"""Inheritance: which members a class has, who may use them, and their types in a subclass (JLS 6.6, 8.2, 8.4.8)."""

from __future__ import annotations

from functools import cache
from typing import TYPE_CHECKING

from jc.model import library, subtyping
from jc.model.types import ArrayType, ClassType, Type, Variable, as_class, components, erasure, substitute

if TYPE_CHECKING:
    from jc.model.symbols import Class, Field, Method


def classes_of(type_: Type) -> list[ClassType]:
    """The class types that supply a type's members."""
    if isinstance(type_, ClassType):
        return [type_]
    found = components(type_)
    if isinstance(found[0], ArrayType):
        return [library.standard("Object"), library.standard("Cloneable"), library.standard("Serializable", "java/io")]
    return [each for each in found if isinstance(each, ClassType)]


def supertype(type_: Type, cls: Class) -> ClassType | None:
    """Views a type as one of its ancestors: ArrayList<String> as List is List<String>."""
    for each in classes_of(type_):
        if each.cls is cls:
            return each
        if ancestor := each.cls.ancestors.get(cls):
            if each.is_raw() or not ancestor.arguments:
                return cls.raw
            return as_class(substitute(ancestor, as_class(subtyping.capture(each)).bindings()))
    return None


def bindings(site: Type, member: Field | Method) -> dict[Type, Type] | None:
    """The type arguments of the member's class, as seen from `site`. None means that the member's type is erased."""
    if member.is_static or not member.owner.parameters:
        return {}
    owner = supertype(site, member.owner)
    return as_class(subtyping.capture(owner)).bindings() if owner and owner.arguments else None


def instantiate(type_: Type, arguments: dict[Type, Type] | None) -> Type:
    return erasure(type_) if arguments is None else substitute(type_, arguments)


def inherits(cls: Class, modifiers: set[str], owner: Class) -> bool:
    if "public" in modifiers or "protected" in modifiers:
        return True
    return "private" not in modifiers and cls.file.package == owner.file.package


def member_class(cls: Class, name: str) -> Class | None:
    if name in cls.classes:
        return cls.classes[name]
    inherited = (member_class(parent, name) for parent in cls.parents)
    return next((each for each in inherited if each and inherits(cls, each.modifiers, each)), None)


@cache
def field(cls: Class, name: str) -> Field | None:
    if name in cls.fields:
        return cls.fields[name]
    inherited = (field(parent.cls, name) for parent in cls.supertypes)
    return next((each for each in inherited if each and inherits(cls, each.modifiers, each.owner)), None)


@cache
def methods(cls: Class, name: str) -> list[Method]:
    """The declared methods with a name, and the inherited ones that are not overridden."""
    found = list(cls.methods.get(name, []))
    for parent in cls.supertypes:
        for each in methods(parent.cls, name):
            withheld = each.is_static and each.owner.is_interface or cls.is_interface and "public" not in each.modifiers
            if not withheld and each not in found and inherits(cls, each.modifiers, each.owner):
                found.append(each)
    return [each for each in found if not any(overrides(cls, other, each) for other in found)]


def overrides(cls: Class, method: Method, other: Method) -> bool:
    """Whether `method` takes the place of `other` in a class that inherits or declares both."""
    if method.owner is other.owner:
        return False
    if method.owner.is_interface == other.owner.is_interface or cls.is_interface:
        wins = other.owner in method.owner.ancestors
    else:
        wins = other.owner.is_interface and (not method.is_abstract or other.owner in method.owner.ancestors)
    return wins and same_signature(cls, method, other)


def same_signature(cls: Class, method: Method, other: Method) -> bool:
    if len(method.tree.parameters) != len(other.tree.parameters):
        return False
    return method.erased == other.erased or erased_in(cls, method) == erased_in(cls, other)


@cache
def erased_in(cls: Class, method: Method) -> list[Type]:
    """The erased parameter types of a method, after the type arguments that a subclass supplies."""
    arguments = bindings(cls.type, method) or {}

    def rebound(parameter: Variable) -> Variable:
        return Variable(parameter.name, lambda: substitute(parameter.upper, arguments))

    arguments.update({each: rebound(each) for each in method.type_parameters})
    return [erasure(substitute(each, arguments)) for each in method.parameters]


def is_accessible(user: Class, member: Field | Method, site: Type) -> bool:
    if "private" in member.modifiers:
        return user.top is member.owner.top
    if "public" in member.modifiers or user.file.package == member.owner.file.package:
        return True
    return protected_host(user, member, site) is not None


def protected_host(user: Class, member: Field | Method, site: Type) -> Class | None:
    """The enclosing subclass that gives `user` access to a protected member from another package."""
    if "protected" in member.modifiers and user.file.package != member.owner.file.package:
        for cls in user.outward():
            if member.owner in cls.ancestors and (member.is_static or supertype(site, cls)):
                return cls
    return None


@cache
def functional_methods(cls: Class) -> list[Method]:
    """The abstract methods of a functional interface, which all have one signature. Empty for any other class."""
    if not cls.is_interface:
        return []
    of_object = library.standard("Object").cls.all_methods()
    names = dict.fromkeys(each.name for parent in cls.ancestors for each in parent.all_methods() if each.is_abstract)
    given = [(each.name, each.erased) for each in of_object if "public" in each.modifiers]
    found = [
        each for name in names for each in methods(cls, name) if each.is_abstract and (name, each.erased) not in given
    ]
    return found if all(each.name == found[0].name and same_signature(cls, each, found[0]) for each in found) else []

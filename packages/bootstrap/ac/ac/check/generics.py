"""Generic units (RM 12).

An instance is made by checking the generic unit's syntax tree again, in the scope of the generic unit, with each formal
parameter declared as a name for its actual. A generic unit that has no instance is never checked.
"""

from __future__ import annotations

from dataclasses import replace
from functools import cache

from ac.check import declarations, expressions, names, representation, subprograms, subtypes
from ac.errors import CompileError, unsupported
from ac.model.entities import Generic, Kind, Package, Subprogram, Subtype
from ac.model.scopes import OPERATOR_SYMBOLS, Scope, serials
from ac.parse import syntax


def take_body(scope: Scope, tree: syntax.Subprogram | syntax.PackageBody) -> bool:
    """If this is the body of a generic unit, keeps it for the instances."""
    for each in scope.declared_here(declarations.simple(tree.name)):
        if isinstance(each, Generic):
            each.body = tree, scope.nested()
            return True
    return False


def instantiate(scope: Scope, tree: syntax.Instance) -> None:
    generic = template(scope, tree.generic)
    around = generic.scope.view()
    around.names = {}  # It has only the generic unit's name, which denotes the instance (RM 8.6(18)).
    if isinstance(generic.tree.unit, syntax.Package):
        package_instance(scope, tree, generic, generic.tree.unit, around)
    else:
        subprogram_instance(scope, tree, generic, generic.tree.unit, around)


def template(scope: Scope, tree: syntax.Expression) -> Generic:
    found = names.entity(scope, tree)
    if not isinstance(found, Generic):
        raise CompileError(f"{names.text(tree)} is not a generic unit")
    return found


def package_instance(
    scope: Scope, tree: syntax.Instance, generic: Generic, unit: syntax.Package, around: Scope
) -> None:
    """The formals and the specification are checked now, and the body later.

    In `package I is new G (N)`, N is looked up in `scope`. The names in G's text are looked up from `around`, so a
    declaration beside I cannot capture them (RM 12.3(14)).
    """
    package = Package(declarations.simple(tree.name))
    around.declare(package, generic.name)
    package.scope = declarations.continue_in(scope, around.nested(package), package.name)
    bind(scope, package.scope, generic, tree.actuals)
    scope.declare(package)
    place = scope.view()

    @cache  # It runs once: at the end of the unit, or earlier if a generic unit in this instance is instantiated.
    def check_body() -> None:
        if found := body_scope(generic, place, around):
            body, outer = found
            assert isinstance(body, syntax.PackageBody)
            declarations.package_body(outer, package, body)

    package.scope.require_body = check_body
    declarations.package_specification(package, unit)
    declarations.defer(place, tree.at, check_body)


def subprogram_instance(
    scope: Scope, tree: syntax.Instance, generic: Generic, unit: syntax.Subprogram, around: Scope
) -> None:
    name = declarations.simple(tree.name)
    label = f"{OPERATOR_SYMBOLS.get(name, name)}G{len(scope.declared_here(name))}"  # For the symbols of formal objects.
    formals = declarations.continue_in(scope, around.nested(), label)
    bind(scope, formals, generic, tree.actuals)
    subprogram = subprograms.profile(formals, name, unit.profile)
    subprogram.intrinsic = generic.intrinsic
    around.declare(subprogram, generic.name)
    subprograms.declare(scope, subprogram)
    representation.aspects(formals, subprogram, unit.aspects)
    place = scope.view()

    def check_body() -> None:
        body, outer = body_scope(generic, place, around) or (unit, around)
        if not isinstance(body, syntax.Subprogram) or not body.body:
            raise CompileError(f"cannot find the body of {generic.name}")
        # The formals were declared below the generic declaration. The body needs them below its own surroundings.
        inner = formals.view()
        inner.parent, inner.limit, inner.output, inner.path = outer, next(serials), place.output, place.path
        inner.inherit_context(outer)
        subprograms.body(inner, subprogram, body.body)

    if not generic.intrinsic:
        declarations.defer(place, tree.at, check_body)


def body_scope(generic: Generic, place: Scope, around: Scope) -> tuple[syntax.Unit, Scope] | None:
    """The generic body, and a scope that sees what it sees but is elaborated at the place of the instance."""
    generic.scope.require_body()
    if not generic.body:
        return None
    body, scope = generic.body[0], generic.body[1].view()
    scope.names, scope.output, scope.deferred = around.names, place.output, place.deferred
    return body, scope


def bind(outer: Scope, inner: Scope, generic: Generic, associations: list[syntax.Association]) -> None:
    """RM 12.3. An actual is resolved at the instantiation, and a default where the formal is declared."""
    positional = [each.value for each in associations if not each.choices]
    named = [(formal_name(each.choices[0]), each.value) for each in associations if each.choices]

    def actual(name: str) -> syntax.Expression | None:
        if positional:
            return positional.pop(0)
        index = next((index for index, each in enumerate(named) if each[0] == name), None)
        return None if index is None else named.pop(index)[1]

    for formal in generic.tree.formals:
        match formal:
            case syntax.Object():
                for name in formal.names:
                    bind_object(outer, inner, name, formal, actual(name))
            case syntax.Subprogram():
                bind_subprogram(outer, inner, formal, actual(formal.name))
            case syntax.Type(definition=syntax.Derived()):
                raise unsupported("formal derived type")
            case syntax.Type(name=name):
                bind_type(inner, formal, subtypes.mark(outer, required(name, actual(name))))
            case syntax.Instance(name=name):
                if any(isinstance(each.value, syntax.Box) for each in formal.actuals):
                    raise unsupported("formal package with a box")
                inner.declare(names.entity(outer, required(name, actual(name))), name)
            case _:
                declarations.declaration(inner, formal)
    if positional or named:
        raise CompileError(f"too many actual parameters for {generic.name}")


def formal_name(choice: syntax.Expression) -> str:
    return f'"{choice.value.lower()}"' if isinstance(choice, syntax.String) else names.designator(choice)


def required(name: str, actual: syntax.Expression | None) -> syntax.Expression:
    if not actual:
        raise CompileError(f"no actual parameter for {name}")
    return actual


def bind_type(inner: Scope, formal: syntax.Type, actual: Subtype) -> None:
    """RM 12.5."""
    discriminants = [name for each in formal.discriminants for name in each.names]
    record = actual.type.structure.record
    if discriminants and record and discriminants != [each.name for each in record.discriminants]:
        raise unsupported("formal type whose discriminants have other names than its actual's")
    subtype = replace(actual)
    subtype.formals |= {subtype}
    if actual.type.kind is Kind.PRIVATE:
        actual.type.early_subtypes.append(subtype)
    inner.formals |= {subtype}
    inner.declare(subtype, formal.name)


def bind_object(outer: Scope, inner: Scope, name: str, formal: syntax.Object, actual: syntax.Expression | None) -> None:
    """RM 12.4(10): a constant for mode `in`, a renaming for `in out`."""
    subtype = subtypes.indication(inner, required(name, formal.subtype))
    value = expressions.resolve(outer if actual else inner, required(name, actual or formal.value), subtype)
    if formal.mode == "in out":
        declarations.rename(inner, name, value)
    else:
        declarations.declare_object(inner, name, subtype, "constant", value)


def bind_subprogram(outer: Scope, inner: Scope, formal: syntax.Subprogram, actual: syntax.Expression | None) -> None:
    """RM 12.6. The default `<>` means the subprogram of the same name at the instantiation."""
    subprogram: Subprogram = subprograms.profile(inner, formal.name, formal.profile)
    if actual or isinstance(formal.renames, syntax.Box):
        subprograms.rename(outer, subprogram, actual or syntax.Name(formal.name))
    elif not formal.body:
        subprograms.rename(inner, subprogram, required(formal.name, formal.renames))
    subprograms.declare(inner, subprogram)
    if formal.body and not actual:  # The default `null`.
        subprograms.body(inner, subprogram, formal.body)

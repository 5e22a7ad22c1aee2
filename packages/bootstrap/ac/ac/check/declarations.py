"""Declarative parts (RM 3.11): the dispatch, objects, renamings, packages and use clauses."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from ac import ir
from ac.check import expressions, generics, library, names, representation, statements, subprograms, subtypes, types
from ac.check.meanings import choose
from ac.errors import CompileError, Position, report, unsupported
from ac.model.entities import NUMERIC_KINDS, ExceptionName, Generic, Kind, Object, Package, Subtype
from ac.model.scopes import Scope, serials
from ac.model.standard import UNIVERSAL_INTEGER, UNIVERSAL_REAL
from ac.parse import syntax


def located(scope: Scope, at: Position, check: Callable[[], object]) -> None:
    """Checks one declaration or statement. An error in it does not stop the ones that follow."""
    outer, scope.output = scope.output, []
    outer.append(ir.Located(at, scope.output))
    try:
        check()
    except CompileError as error:
        report(error, at)
    scope.output = outer


def defer(scope: Scope, at: Position, check: Callable[[], object]) -> None:
    """Leaves a body until its unit is translated, so that a unit that is only withed costs little."""
    place = ir.Located(at, [])
    scope.output.append(place)
    scope.output = place.statements
    scope.deferred.append(lambda: located(scope, at, check))


def declarative_part(scope: Scope, items: list[syntax.Item]) -> None:
    for item in items:
        located(scope, item.at, lambda: declaration(scope, item))  # noqa: B023 - it is called at once.


def declaration(scope: Scope, tree: syntax.Item) -> None:
    match tree:
        case syntax.Object():
            object_declaration(scope, tree)
        case syntax.Pragma():
            representation.pragma(scope, tree)
        case syntax.Subprogram() | syntax.PackageBody() if generics.take_body(scope, tree):
            pass
        case syntax.Subprogram():
            subprograms.declaration(scope, tree)
        case syntax.Type():
            types.type_declaration(scope, tree)
        case syntax.Subtype():
            types.subtype_declaration(scope, tree)
        case syntax.ExceptionDeclaration():
            for name in tree.names:
                exception = ExceptionName(name, f"{scope.path}.{name}".upper())
                scope.define(exception)
                scope.output.append(ir.Declare(exception))
        case syntax.Package():
            package_specification(new_package(scope, tree.name), tree)
        case syntax.PackageBody():
            completed = [each for each in scope.declared_here(simple(tree.name)) if isinstance(each, Package)]
            if not completed:
                raise CompileError(f"cannot find the specification of {tree.name}")
            package_body(scope, completed[0], tree)
        case syntax.Generic():
            scope.declare(Generic(simple(tree.name), tree, scope.nested()))
        case syntax.Instance():
            generics.instantiate(scope, tree)
        case syntax.Renaming(name=name, mark=None):
            scope.declare(names.entity(scope, tree.renamed), simple(name))
        case syntax.Renaming(name=name, mark=syntax.Expression() as mark):
            meanings = expressions.interpret(scope, tree.renamed)
            if isinstance(mark, syntax.Access):  # The object must be of an anonymous type, too (RM 8.5.1(3)).
                meanings = [each for each in meanings if each.type and not each.type.name]
            rename(scope, name, choose(scope, meanings, subtypes.indication(scope, mark)))
        case syntax.Stub():
            library.subunit(scope, tree)
        case syntax.Use():
            use_clause(scope, tree)
        case syntax.AttributeClause():
            representation.attribute_clause(scope, tree)
        case syntax.RecordClause():
            representation.record_clause(scope, tree)


def simple(name: str) -> str:
    """The last part of the name of a child unit."""
    return name.rpartition(".")[2]


def object_declaration(scope: Scope, tree: syntax.Object) -> None:
    for name in tree.names:
        if tree.subtype:
            subtype = subtypes.indication(scope, tree.subtype)
            initial = expressions.resolve(scope, tree.value, subtype) if tree.value else None
            representation.aspects(scope, declare_object(scope, name, subtype, tree.mode, initial), tree.aspects)
        elif tree.value:  # A named number (RM 3.3.2).
            scope.declare(number(scope, name, tree.value))


def number(scope: Scope, name: str, tree: syntax.Expression) -> Object:
    value = expressions.resolve_alone(scope, tree, NUMERIC_KINDS)
    if not isinstance(value, ir.Literal):
        raise CompileError("the expression is not static")
    subtype = UNIVERSAL_REAL if value.subtype.type.kind is Kind.FLOAT else UNIVERSAL_INTEGER
    return Object(name, subtype, "constant", stands_for=ir.Literal(subtype, value.value))


def declare_object(scope: Scope, name: str, subtype: Subtype, mode: str, initial: ir.Expression | None) -> Object:
    """RM 3.3.1. A static constant also stands for its value: after `N : constant T := 2`, `N + 1` is the literal 3."""
    if initial and subtype.type.kind is Kind.ARRAY and not subtype.ranges:
        subtype = replace(subtype, ranges=static_bounds(initial))
    elif mode != "constant":
        subtype = subtypes.definite(subtype)
    deferred = [each for each in scope.declared_here(name) if isinstance(each, Object)]
    if deferred:  # This is the full declaration of a deferred constant (RM 7.4).
        declared = deferred[0]
        declared.subtype, declared.initial = subtype, initial
    else:
        declared = Object(name, subtype, mode, initial)
        scope.define(declared)
    elaborate(scope, declared)
    if mode == "constant" and isinstance(initial, ir.Literal):
        declared.stands_for = ir.Literal(subtype, initial.value)
    elif mode == "constant" and isinstance(initial, ir.String) and subtype.ranges and subtype.range.static:
        declared.stands_for = ir.String(subtype, initial.value)
    return declared


def elaborate(scope: Scope, declared: Object) -> None:
    """A full declaration or an Address clause moves the elaboration of an object to its own place."""
    declared.elaboration = ir.Declare(declared)
    scope.output.append(declared.elaboration)


def static_bounds(value: ir.Expression) -> list[ir.Range] | None:
    """An object of an unconstrained subtype is constrained by its initial value (RM 3.3.1(9))."""
    ranges = value.subtype.ranges
    if isinstance(value, ir.ArrayAggregate) and value.range and len(value.subtype.type.structure.indexes) == 1:
        ranges = [value.range]
    return ranges if ranges and all(each.static for each in ranges) else None


def rename(scope: Scope, name: str, renamed: ir.Expression) -> Object:
    """RM 8.5.1. The name is evaluated once: after `X : T renames A (I)`, a change to I does not move X."""
    root = renamed
    while isinstance(root, ir.Component):
        root = root.record
    subtype = renamed.subtype
    if subtype.type.kind is Kind.ARRAY and not static_bounds(renamed):
        subtype = subtype.type.base
    if isinstance(root, ir.Reference | ir.Literal | ir.String):
        declared = Object(name, subtype, stands_for=renamed)
        scope.declare(declared)
    elif isinstance(root, ir.Index | ir.Slice | ir.Dereference | ir.Conversion):
        if scope.prefix is not None and is_temporary(root):  # It would end with the unit's elaboration function.
            raise unsupported("library-level renaming of part of a function's result")
        declared = Object(name, subtype, renames=renamed)
        scope.define(declared)
        scope.output.append(ir.Declare(declared))
    else:
        declared = declare_object(scope, name, subtype, "constant", renamed)
    return declared


def is_temporary(name: ir.Expression) -> bool:
    """`F (1) (2 .. 3)` is part of a value that has no object of its own. `F (1).all (2 .. 3)` is not."""
    match name:
        case ir.Component(record=whole) | ir.Index(array=whole) | ir.Slice(array=whole) | ir.Conversion(operand=whole):
            return is_temporary(whole)
    return not isinstance(name, ir.Reference | ir.Dereference | ir.String)


def new_package(scope: Scope, name: str) -> Package:
    package = Package(simple(name))
    scope.declare(package)
    package.scope = continue_in(scope, scope.nested(package), package.name)
    return package


def continue_in(outer: Scope, inner: Scope, name: str) -> Scope:
    """Makes the declarations of `inner` part of the elaboration of `outer`, with symbols that begin with its own."""
    inner.output, inner.deferred, inner.subprogram = outer.output, outer.deferred, outer.subprogram
    inner.path = f"{outer.path}.{name}".lstrip(".")
    inner.prefix = None if outer.prefix is None else f"{outer.prefix}{name}__"
    inner.private_parts |= outer.private_parts
    return inner


def package_specification(package: Package, tree: syntax.Package) -> None:
    scope = package.scope
    representation.aspects(scope, package, tree.aspects)
    scope.in_visible_part = scope.in_specification = True
    declarative_part(scope, tree.visible)
    scope.in_visible_part = False
    # The private part of a child unit sees those of its ancestors (RM 8.2(4)).
    scope.private_parts |= scope.enclosing_packages()
    declarative_part(scope, tree.private)
    package.end = next(serials)


def package_body(outer: Scope, package: Package, tree: syntax.PackageBody) -> None:
    """RM 7.2. It continues the region of the specification, but also sees what was declared between the two."""
    scope = package.scope.view()
    scope.parent, scope.limit, scope.in_specification = outer, next(serials), False
    scope.output, scope.deferred = outer.output, outer.deferred
    scope.inherit_context(outer)
    declarative_part(scope, tree.body.declarations)
    if tree.body.statements:
        inner = scope.local()
        defer(inner, tree.at, lambda: inner.output.append(statements.block(inner, replace(tree.body, declarations=[]))))


def use_clause(scope: Scope, tree: syntax.Use) -> None:
    """RM 8.4. `use type T` makes all the operators in T's package visible, of which valid code uses only T's."""
    for name in tree.names:
        package = subtypes.mark(scope, name).type.package if tree.types else names.entity(scope, name)
        if package:
            scope.used_for_operators |= {package}
            if not tree.types:
                scope.used |= {package}

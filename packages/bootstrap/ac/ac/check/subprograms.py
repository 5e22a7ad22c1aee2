"""Subprogram declarations, bodies and renamings (RM 6.1, 6.3, 8.5.4)."""

from __future__ import annotations

from dataclasses import replace

from ac import ir
from ac.check import calls, declarations, expressions, formals, names, representation, statements, static, subtypes
from ac.check.meanings import Checked
from ac.errors import CompileError, unsupported
from ac.model.entities import Kind, Object, Subprogram
from ac.model.scopes import Scope
from ac.model.standard import BOOLEAN, NO_VALUE
from ac.parse import syntax


def profile(scope: Scope, name: str, tree: syntax.Profile) -> Subprogram:
    parameters = []
    for each in tree.parameters:
        if not each.subtype:
            raise CompileError("a parameter needs a subtype")
        subtype = subtypes.indication(scope, each.subtype)
        default = expressions.resolve(scope, each.value, subtype) if each.value else None
        parameters += [Object(parameter, subtype, each.mode or "in", default) for parameter in each.names]
    return Subprogram(
        declarations.simple(name), parameters, subtypes.indication(scope, tree.result) if tree.result else None
    )


def declaration(scope: Scope, tree: syntax.Subprogram) -> None:
    subprogram = profile(scope, tree.name, tree.profile)
    earlier = completed_by(scope, subprogram) if tree.body or tree.renames else None
    if tree.renames:
        rename(scope, subprogram, tree.renames)
        if earlier:
            forward(scope, earlier, subprogram)
    if not earlier:
        refuse_homograph(scope, subprogram)
        subprogram.abstract = tree.abstract
        declare(scope, subprogram)
    representation.aspects(scope, earlier or subprogram, tree.aspects)
    if tree.body:
        body(scope, earlier or subprogram, tree.body)


def completed_by(scope: Scope, body: Subprogram) -> Subprogram | None:
    """The earlier declaration that a body completes (RM 6.3(4)). An inherited subprogram is overridden instead."""
    for each in scope.declared_here(body.name):
        if isinstance(each, Subprogram) and each.signature == body.signature and not (each.completed or each.alias):
            return each
    return None


def refuse_homograph(scope: Scope, subprogram: Subprogram) -> None:
    """`F (X : Formal)` and `F (X : Integer)` get the same profile in an instance for Integer (RM 8.3(26))."""
    for each in scope.declared_here(subprogram.name):
        if not isinstance(each, Subprogram) or each.signature != subprogram.signature:
            continue
        if not each.inherited:
            raise unsupported(f"two subprograms named {each.name} with the same profile")
        if scope.in_specification and not scope.in_visible_part and scope.exports(each):
            raise unsupported("private subprogram that overrides a visible one")


def declare(scope: Scope, subprogram: Subprogram) -> None:
    scope.define(subprogram)
    if not (subprogram.alias or subprogram.expand):
        scope.output.append(ir.Declare(subprogram))
    if scope.in_specification:  # It is primitive, and overrides an inherited homograph (RM 3.2.3(6-7)).
        key = subprogram.name, subprogram.signature
        used = [*(each.subtype for each in subprogram.parameters), subprogram.result or NO_VALUE]
        for type in dict.fromkeys(each.type for each in used if each.type.package is scope.owner):
            kept = [each for each in type.primitives if (each.name, each.signature) != key]
            type.primitives = [*kept, subprogram]
    if subprogram.name == '"="' and subprogram.result and subprogram.result.type is BOOLEAN.type:  # RM 6.6(6)
        inequality = Subprogram('"/="', subprogram.parameters, BOOLEAN, abstract=subprogram.abstract)
        inequality.expand = lambda values: static.operation(BOOLEAN, "not", calls.invoke(subprogram, values))
        inequality.predefined = '"/="' if calls.ultimate(subprogram).predefined == '"="' else ""
        declare(scope, inequality)


def body(outer: Scope, subprogram: Subprogram, tree: syntax.Block) -> None:
    subprogram.completed = True
    scope = outer.local(subprogram)
    scope.subprogram, scope.loops, scope.return_object = subprogram, (), None
    for parameter in subprogram.parameters:
        scope.declare(parameter)
    declarations.defer(scope, tree.at, lambda: scope.output.append(ir.Body(subprogram, statements.block(scope, tree))))


def rename(scope: Scope, subprogram: Subprogram, renamed: syntax.Expression) -> None:
    """Also binds a generic formal subprogram to its actual (RM 12.6)."""
    if isinstance(renamed, syntax.String):
        renamed = syntax.Name(f'"{renamed.value.lower()}"')
    elif isinstance(renamed, syntax.Name) and renamed.name[0] == "'":
        renamed = syntax.Character(renamed.name[1])
    parameters = [names.reference(each) for each in subprogram.parameters]
    for each in names.denoted(scope, renamed) or ():
        if isinstance(each, Subprogram) and each.signature == subprogram.signature:
            formals.confirm_call(scope, each, parameters)
            subprogram.alias = each
            for own, original in zip(subprogram.parameters, each.parameters):
                if own.subtype.type.kind is Kind.ARRAY:  # The bounds are those of the original (RM 8.5.4(7)).
                    own.subtype = replace(own.subtype, ranges=original.subtype.ranges)
            return
    place = scope.local()

    def expand(values: list[ir.Expression]) -> ir.Expression:
        """A predefined operator, an attribute or a literal has no code, so each call is checked as if it named it."""
        operands: list[syntax.Expression] = [Checked(each) for each in values]
        call = renamed
        if isinstance(renamed, syntax.Attribute):
            call = syntax.Attribute(renamed.prefix, renamed.name, operands)
        elif operands:
            call = syntax.Apply(renamed, [syntax.Association([], each) for each in operands])
        return expressions.resolve(place, call, subprogram.result or NO_VALUE)

    sample = expand(parameters)  # Reports a mismatch here.
    if isinstance(sample, ir.Call) and sample.through:  # The access value would be read again for each call.
        raise unsupported("renaming of a dereferenced subprogram")
    subprogram.expand, subprogram.predefined = expand, names.designator(renamed)


def forward(scope: Scope, subprogram: Subprogram, renaming: Subprogram) -> None:
    """A renaming-as-body needs code, because callers see only the first declaration."""
    subprogram.completed = True
    call = calls.invoke(renaming, [names.reference(each) for each in subprogram.parameters])
    scope.output.append(
        ir.Body(subprogram, ir.Block([], [ir.Return(call) if subprogram.result else ir.Evaluate(call)]))
    )

"""Refuses the calls that could go wrong because an instance does not tell a formal type from its actual (RM 12.3(14)).

In a generic unit, `Put (X : Formal)` and `Put (X : Integer)` overload each other, and `Formal` has a "+" of its own. In
an instance for Integer, one would hide the other. So a subtype remembers the formal types that it was named by.
"""

from __future__ import annotations

from ac import ir
from ac.check import calls, operators
from ac.errors import unsupported
from ac.model.entities import Kind, Subprogram, Subtype, Type
from ac.model.scopes import Scope
from ac.model.standard import NO_VALUE


def named_through(scope: Scope, subtype: Subtype) -> frozenset[Subtype]:
    """The formal types of the enclosing instances that the generic unit sees in a subtype."""
    is_anonymous_access = subtype.type.kind is Kind.ACCESS and not subtype.type.name
    return (subtype.type.designated if is_anonymous_access else subtype).formals & scope.formals


def is_actual(scope: Scope, type: Type | None) -> bool:
    return any(each.type is type for each in scope.formals)


def confirm_call(scope: Scope, called: Subprogram, arguments: list[ir.Expression]) -> None:
    """Refuses a call if the generic unit could have meant another subprogram.

    That is so if a homograph differs from it only in the formal types that name its profile, or if it replaces a
    predefined operator of an actual type. Such an operator is confirmed by an operand that is named through the same
    formal type as its parameter. With `">"` as the actual for a formal `"<" (A, B : T)`, and Integer for T, `X < Y` is
    accepted if X is declared as a T, and refused if X and Y are declared as Integer.
    """

    def profile(subprogram: Subprogram) -> list[frozenset[Subtype]]:
        subtypes = [*(each.subtype for each in subprogram.parameters), subprogram.result or NO_VALUE]
        return [named_through(scope, each) for each in subtypes]

    if not scope.formals or called not in scope.lookup(called.name):
        return
    own, target = profile(called), calls.ultimate(called)
    is_doubtful = any(
        isinstance(each, Subprogram)
        and each.signature == called.signature
        and profile(each) != own
        and calls.ultimate(each) is not target
        for each in scope.in_scope(called.name)
    )
    if is_actual(scope, operators.replaced_for(scope, called)) and target.predefined != called.name:
        given = [named_through(scope, each.subtype) for each in arguments]
        is_doubtful |= not any(formals and formals == found for formals, found in zip(own, given))
    if is_doubtful:
        raise unsupported(f"call of {called.name} that depends on telling a formal type from its actual")


def confirm_equality(scope: Scope, type: Type) -> None:
    """A formal type gets the declared "=" of a record type, even though that is not visible (RM 12.5(8))."""
    if type.kind is Kind.RECORD and is_actual(scope, type) and any(each.name == '"="' for each in type.primitives):
        raise unsupported("equality of a formal type whose actual record type declares its own")

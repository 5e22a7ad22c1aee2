"""The grammar of types, objects and profiles (RM 3, 6.1)."""

from __future__ import annotations

from ac.errors import unsupported
from ac.parse import syntax
from ac.parse.expressions import choice_list, expression, name, pragma, range_from, simple_expression, simple_range
from ac.parse.tokens import Tokens

UNSUPPORTED = {
    "abstract": "tagged type",
    "tagged": "tagged type",
    "interface": "interface type",
    "synchronized": "interface type",
    "delta": "fixed point type",
}
# These are never evaluated, and use syntax that nothing else needs.
CONTRACTS = frozenset(["pre", "post", "contract_cases", "depends", "global", "subprogram_variant"])


def aspects(tokens: Tokens) -> syntax.Aspects:
    return dict(tokens.separated(",", aspect)) if tokens.accept("with") else {}


def aspect(tokens: Tokens) -> tuple[str, syntax.Expression | None]:
    mark = tokens.identifier()
    if not tokens.accept("=>"):
        return mark, None
    if mark not in CONTRACTS:
        return mark, expression(tokens)
    depth = 0
    while depth or tokens.next not in (",", ";", "is"):
        depth += {"(": 1, ")": -1}.get(tokens.take(), 0)
    return mark, None


def skip_null_exclusion(tokens: Tokens) -> None:
    if tokens.accept("not"):
        tokens.expect("null")


def indication(tokens: Tokens) -> syntax.Expression:
    """A subtype indication, or the definition of an anonymous array or access type."""
    skip_null_exclusion(tokens)
    if tokens.next == "access":
        return access(tokens)
    if tokens.next == "array":
        return array(tokens)
    mark = name(tokens)
    if tokens.next in ("digits", "delta"):
        raise unsupported("digits or delta constraint", tokens.at)
    return range_from(tokens, mark)


def access(tokens: Tokens) -> syntax.Access:
    tokens.expect("access")
    if tokens.accept("procedure") or tokens.accept("function"):
        return syntax.Access(profile(tokens))
    if tokens.next in ("all", "constant"):
        tokens.take()
    return syntax.Access(indication(tokens))


def array(tokens: Tokens) -> syntax.Array:
    tokens.expect("array", "(")
    indexes = tokens.separated(",", simple_range)
    tokens.expect(")", "of")
    tokens.accept("aliased")
    return syntax.Array(indexes, indication(tokens))


def profile(tokens: Tokens) -> syntax.Profile:
    return syntax.Profile(parameters(tokens), indication(tokens) if tokens.accept("return") else None)


def parameters(tokens: Tokens) -> list[syntax.Object]:
    """A formal part or a discriminant part, if there is one."""
    if not tokens.accept("("):
        return []
    result = [] if tokens.accept("<>") else tokens.separated(";", parameter)
    tokens.expect(")")
    return result


def parameter(tokens: Tokens) -> syntax.Object:
    return object_declaration(tokens, is_parameter=True)


def object_declaration(tokens: Tokens, is_parameter: bool = False) -> syntax.Object:
    """Everything of the form `names : mode subtype := value`, without the semicolon."""
    at, names = tokens.at, tokens.separated(",", Tokens.identifier)
    tokens.expect(":")
    if tokens.accept("aliased") and is_parameter:  # Even a scalar would have to be passed by reference (RM 6.2(3)).
        raise unsupported("aliased parameter", at)
    mode = " ".join([word for word in ("constant", "in", "out") if tokens.accept(word)])
    subtype = None if tokens.next in (":=", "exception") else indication(tokens)
    value = expression(tokens) if tokens.accept(":=") else None
    return syntax.Object(at, names, mode, subtype, value, aspects(tokens))


def type_declaration(tokens: Tokens) -> syntax.Type:
    at = tokens.at
    tokens.expect("type")
    identifier, discriminants = tokens.identifier(), parameters(tokens)
    what = definition(tokens) if tokens.accept("is") else syntax.Incomplete()
    return syntax.Type(at, identifier, discriminants, what, aspects(tokens))


def definition(tokens: Tokens) -> syntax.Definition:
    limited = tokens.accept("limited")
    skip_null_exclusion(tokens)
    if tokens.next in UNSUPPORTED:
        raise unsupported(UNSUPPORTED[tokens.next], tokens.at)
    if tokens.peek() == "<>":  # A formal scalar type: `(<>)`, `range <>`, `mod <>` or `digits <>`.
        closing = [")"] if tokens.take() == "(" else []
        tokens.expect("<>", *closing)
        return syntax.Private()
    if tokens.next == "access":
        return access(tokens)
    if tokens.next == "array":
        return array(tokens)
    if tokens.accept("("):
        literals = tokens.separated(",", enumeration_literal)
        tokens.expect(")")
        return syntax.Enumeration(literals)
    if tokens.accept("range"):
        return syntax.SignedInteger(simple_range(tokens))
    if tokens.accept("mod"):
        return syntax.Modular(expression(tokens))
    if tokens.accept("digits"):
        return syntax.FloatingPoint(simple_expression(tokens), simple_range(tokens) if tokens.accept("range") else None)
    if tokens.accept("private"):
        return syntax.Private(limited)
    if tokens.accept("new"):
        parent = indication(tokens)
        if tokens.next == "with" and tokens.peek() in ("record", "null", "private"):
            raise unsupported("tagged type", tokens.at)
        return syntax.Derived(parent)
    if tokens.accept("null"):
        tokens.expect("record")
        return syntax.Record(syntax.Components([]), limited)
    tokens.expect("record")
    result = syntax.Record(components(tokens), limited)
    tokens.expect("end", "record")
    return result


def enumeration_literal(tokens: Tokens) -> str:
    return tokens.take_verbatim() if tokens.next[0] == "'" else tokens.identifier()


def components(tokens: Tokens) -> syntax.Components:
    result = syntax.Components([])
    while tokens.next not in ("end", "when"):
        if tokens.next == "pragma":
            result.pragmas.append(pragma(tokens).name)
            continue
        if tokens.accept("case"):
            result.discriminant = tokens.identifier()
            tokens.expect("is")
            while tokens.accept("when"):
                result.variants.append((choice_list(tokens), components(tokens)))
            tokens.expect("end", "case")
        elif not tokens.accept("null"):
            result.items.append(object_declaration(tokens))
        tokens.expect(";")
    return result


def representation_clause(tokens: Tokens) -> syntax.Item:
    """RM 13.1, without the semicolon."""
    at = tokens.at
    tokens.expect("for")
    identifier = tokens.identifier()
    attribute = tokens.take() if tokens.accept("'") else ""
    tokens.expect("use")
    if not tokens.accept("record"):
        return syntax.AttributeClause(at, identifier, attribute, expression(tokens))
    clause = syntax.RecordClause(at, identifier, [])
    while not tokens.accept("end"):
        component = tokens.identifier()
        tokens.expect("at")
        position = simple_expression(tokens)
        tokens.expect("range")
        clause.components.append((component, position, simple_range(tokens)))
        tokens.expect(";")
    tokens.expect("record")
    return clause

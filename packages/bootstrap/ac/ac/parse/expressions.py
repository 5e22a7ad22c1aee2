"""The grammar of names and expressions (RM 4)."""

from __future__ import annotations

from ac.errors import CompileError, unsupported
from ac.parse import syntax
from ac.parse.syntax import Association, Expression
from ac.parse.tokens import Tokens, number

RELATIONAL = frozenset(["=", "/=", "<", "<=", ">", ">="])


def expression(tokens: Tokens) -> Expression:
    left = relation(tokens)
    while tokens.next in ("and", "or", "xor"):
        operator = tokens.take()
        if tokens.next in ("then", "else"):
            operator += " " + tokens.take()
        left = syntax.Operation(operator, [left, relation(tokens)])
    return left


def relation(tokens: Tokens) -> Expression:
    if tokens.next == "raise":
        return raise_expression(tokens)
    left = simple_expression(tokens)
    if tokens.next in RELATIONAL:
        return syntax.Operation(tokens.take(), [left, simple_expression(tokens)])
    if tokens.next in ("in", "not"):
        negated = tokens.accept("not")
        tokens.expect("in")
        return syntax.Membership(left, tokens.separated("|", simple_range), negated)
    return left


def raise_expression(tokens: Tokens) -> syntax.RaiseExpression:
    at = tokens.at
    tokens.expect("raise")
    exception = None if tokens.next == ";" else name(tokens)
    return syntax.RaiseExpression(at, exception, expression(tokens) if tokens.accept("with") else None)


def simple_expression(tokens: Tokens) -> Expression:
    """A sign applies to the whole first term: `-7 mod 3` is -1 (RM 4.4(4))."""
    left = syntax.Operation(tokens.take(), [term(tokens)]) if tokens.next in ("+", "-") else term(tokens)
    while tokens.next in ("+", "-", "&"):
        left = syntax.Operation(tokens.take(), [left, term(tokens)])
    return left


def term(tokens: Tokens) -> Expression:
    left = factor(tokens)
    while tokens.next in ("*", "/", "mod", "rem"):
        left = syntax.Operation(tokens.take(), [left, factor(tokens)])
    return left


def factor(tokens: Tokens) -> Expression:
    if tokens.next in ("abs", "not"):
        return syntax.Operation(tokens.take(), [primary(tokens)])
    left = primary(tokens)
    return syntax.Operation(tokens.take(), [left, primary(tokens)]) if tokens.next == "**" else left


def primary(tokens: Tokens) -> Expression:
    if tokens.at_identifier():
        return suffixes(tokens, syntax.Name(tokens.take()))
    first = tokens.next[0]
    if first in "([":
        return parenthesized(tokens)
    if "0" <= first <= "9":
        try:
            value = number(tokens.next)
        except ValueError:
            raise CompileError(f"malformed literal {tokens.next}", tokens.at) from None
        tokens.take()
        return syntax.Number(value)
    if first == '"' and len(tokens.next) > 1:
        if tokens.peek() in ("(", "'"):
            return name(tokens)
        return syntax.String(tokens.take_verbatim()[1:-1].replace('""', '"'))
    if first == "'" and len(tokens.next) == 3:
        return syntax.Character(tokens.take_verbatim()[1])
    if tokens.accept("null"):
        return syntax.Null()
    if tokens.accept("new"):
        return syntax.Allocator(name(tokens))
    raise tokens.expected("an expression")


def designator(tokens: Tokens) -> str:
    """An identifier, an operator symbol or a character literal."""
    if tokens.next[0] == "'":
        return tokens.take_verbatim()
    return tokens.take() if tokens.next[0] == '"' else tokens.identifier()


def name(tokens: Tokens) -> Expression:
    return suffixes(tokens, syntax.Name(designator(tokens)))


def suffixes(tokens: Tokens, prefix: Expression) -> Expression:
    while True:
        if tokens.next == "(":
            prefix = syntax.Apply(prefix, associations(tokens))
        elif tokens.next == ".":
            tokens.take()
            prefix = syntax.Selected(prefix, tokens.take() if tokens.next == "all" else designator(tokens))
        elif tokens.next != "'":
            return prefix
        else:
            prefix = after_apostrophe(tokens, prefix)


def after_apostrophe(tokens: Tokens, prefix: Expression) -> Expression:
    tokens.expect("'")
    if tokens.next in ("(", "["):
        return syntax.Qualified(prefix, parenthesized(tokens))
    attribute = tokens.take()
    arguments = associations(tokens) if tokens.next == "(" and attribute != "base" else []
    return syntax.Attribute(prefix, attribute, [each.value for each in arguments])


def parenthesized(tokens: Tokens) -> Expression:
    """An aggregate, or an expression in parentheses: `(1)` is never an aggregate (RM 4.3.3(3))."""
    if tokens.peek() == "null" and tokens.peek(2) == "record":
        tokens.expect("(", "null", "record", ")")
        return syntax.Aggregate([])
    if tokens.accept("["):
        items = [] if tokens.next == "]" else tokens.separated(",", association)
        tokens.expect("]")
        return syntax.Aggregate(items)
    items = associations(tokens)
    return items[0].value if len(items) == 1 and not items[0].choices else syntax.Aggregate(items)


def associations(tokens: Tokens) -> list[Association]:
    tokens.expect("(")
    if tokens.next == "declare":
        raise unsupported("declare expression", tokens.at)
    if tokens.next in ("if", "case", "for"):
        items = [Association([], compound_expression(tokens))]
    else:
        items = tokens.separated(",", association)
    if tokens.next == "with":
        raise unsupported("extension or delta aggregate", tokens.at)
    tokens.expect(")")
    return items


def association(tokens: Tokens) -> Association:
    first = choice(tokens)
    if tokens.next not in ("|", "=>"):
        return Association([], first)
    choices = [first, *tokens.separated("|", choice)] if tokens.accept("|") else [first]
    tokens.expect("=>")
    return Association(choices, choice(tokens))


def choice(tokens: Tokens) -> Expression:
    """An expression, a discrete range, `others` or a box."""
    if tokens.next in ("others", "<>"):
        return syntax.Others() if tokens.take() == "others" else syntax.Box()
    return range_from(tokens, expression(tokens))


def simple_range(tokens: Tokens) -> Expression:
    return range_from(tokens, simple_expression(tokens))


def range_from(tokens: Tokens, first: Expression) -> Expression:
    if tokens.next == "..":
        tokens.take()
        return syntax.Range(first, simple_expression(tokens))
    if tokens.next == "range":
        tokens.take()
        return syntax.RangeConstraint(first, syntax.Box() if tokens.accept("<>") else simple_range(tokens))
    return first


def compound_expression(tokens: Tokens) -> Expression:
    """A conditional or a quantified expression (RM 4.5.7, 4.5.8)."""
    keyword = tokens.take()
    if keyword == "for":
        if tokens.next not in ("all", "some"):
            raise unsupported("iterated component association", tokens.at)
        for_all, loop = tokens.take() == "all", iteration(tokens)
        tokens.expect("=>")
        return syntax.Quantified(for_all, loop, expression(tokens))
    subject = expression(tokens)
    if keyword == "case":
        tokens.expect("is")
        return syntax.CaseExpression(subject, tokens.separated(",", case_alternative))
    tokens.expect("then")
    then = expression(tokens)
    if tokens.next == "elsif":
        return syntax.IfExpression(subject, then, compound_expression(tokens))
    return syntax.IfExpression(subject, then, expression(tokens) if tokens.accept("else") else None)


def case_alternative(tokens: Tokens) -> Association:
    tokens.expect("when")
    return association(tokens)


def choice_list(tokens: Tokens) -> list[Expression]:
    """The choices between `when` and the arrow."""
    choices = tokens.separated("|", choice)
    tokens.expect("=>")
    return choices


def iteration(tokens: Tokens) -> syntax.Iteration:
    parameter = tokens.identifier()
    if tokens.accept(":"):
        name(tokens)  # It can only repeat the subtype of the elements (RM 5.5.2(5)).
    over_elements = tokens.accept("of")
    if not over_elements:
        tokens.expect("in")
    result = syntax.Iteration(parameter, over_elements, tokens.accept("reverse"), simple_range(tokens))
    if tokens.next == "when":
        raise unsupported("iterator filter", tokens.at)
    return result


def pragma(tokens: Tokens) -> syntax.Pragma:
    at = tokens.at
    tokens.expect("pragma")
    result = syntax.Pragma(at, tokens.take(), associations(tokens) if tokens.next == "(" else [])
    tokens.expect(";")
    return result

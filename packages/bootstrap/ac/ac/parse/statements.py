"""The grammar of statements (RM 5, 6.5, 11.2)."""

from __future__ import annotations

from ac.errors import Position, unsupported
from ac.parse import declarations, syntax, types
from ac.parse.expressions import choice_list, designator, expression, iteration, name, pragma, raise_expression
from ac.parse.tokens import Tokens

TERMINATORS = frozenset(["end", "else", "elsif", "when", "exception"])
TASKING = frozenset(["abort", "accept", "delay", "requeue", "select"])


def sequence(tokens: Tokens) -> list[syntax.Item]:
    items: list[syntax.Item] = []
    while tokens.next not in TERMINATORS:
        at = tokens.at
        if tokens.next == "pragma":
            items.append(pragma(tokens))
        elif tokens.accept("<<"):
            items.append(syntax.Label(at, tokens.identifier()))
            tokens.expect(">>")
        else:
            if not tokens.accept("null"):
                items.append(statement(tokens, at))
            tokens.expect(";")
    return items


def statement(tokens: Tokens, at: Position) -> syntax.Item:
    """A statement without its semicolon."""
    label = ""
    if tokens.peek() == ":":
        label = tokens.identifier()
        tokens.take()
    if tokens.at_identifier():
        target = name(tokens)
        return syntax.Assignment(at, target, expression(tokens)) if tokens.accept(":=") else syntax.Call(at, target)
    match tokens.next:
        case "if":
            return if_statement(tokens, at)
        case "case":
            return case_statement(tokens, at)
        case "for" | "while" | "loop":
            return loop(tokens, at, label)
        case "declare" | "begin":
            tokens.accept("declare")
            return block(tokens, label)
        case "raise":
            return syntax.Raise(at, raise_expression(tokens))
        case "return":
            return return_statement(tokens, at)
    if tokens.accept("exit"):
        exited = tokens.take() if tokens.at_identifier() else ""
        return syntax.Exit(at, exited, expression(tokens) if tokens.accept("when") else None)
    if tokens.accept("goto"):
        return syntax.Goto(at, tokens.identifier())
    raise unsupported("tasking", at) if tokens.next in TASKING else tokens.expected("a statement")


def if_statement(tokens: Tokens, at: Position) -> syntax.If:
    branches = []
    while tokens.next in ("if", "elsif"):
        tokens.take()
        start, condition = tokens.at, expression(tokens)
        tokens.expect("then")
        branches.append((start, condition, sequence(tokens)))
    otherwise = sequence(tokens) if tokens.accept("else") else []
    tokens.expect("end", "if")
    return syntax.If(at, branches, otherwise)


def case_statement(tokens: Tokens, at: Position) -> syntax.Case:
    tokens.expect("case")
    selector = expression(tokens)
    tokens.expect("is")
    result = syntax.Case(at, selector, alternatives(tokens))
    tokens.expect("end", "case")
    return result


def alternatives(tokens: Tokens) -> list[syntax.Alternative]:
    result = []
    while tokens.next == "pragma":
        pragma(tokens)
    while tokens.accept("when"):
        parameter = ""
        if tokens.peek() == ":":
            parameter = tokens.identifier()
            tokens.take()
        result.append(syntax.Alternative(choice_list(tokens), sequence(tokens), parameter))
    return result


def loop(tokens: Tokens, at: Position, label: str) -> syntax.Loop:
    scheme = iteration(tokens) if tokens.accept("for") else expression(tokens) if tokens.accept("while") else None
    tokens.expect("loop")
    result = syntax.Loop(at, label, scheme, sequence(tokens))
    tokens.expect("end", "loop")
    tokens.accept(label)
    return result


def block(tokens: Tokens, label: str = "") -> syntax.Block:
    """What follows `declare` in a block statement, or `is` in a body."""
    result = syntax.Block(tokens.at, label, declarations.declarative_part(tokens), [], [])
    if tokens.accept("begin"):
        handled_sequence(tokens, result)
    end(tokens)
    return result


def handled_sequence(tokens: Tokens, owner: syntax.Block) -> None:
    owner.statements = sequence(tokens)
    if tokens.accept("exception"):
        owner.handlers = alternatives(tokens)


def end(tokens: Tokens) -> None:
    tokens.expect("end")
    if tokens.next != ";":
        tokens.separated(".", designator)


def return_statement(tokens: Tokens, at: Position) -> syntax.Item:
    tokens.expect("return")
    if tokens.peek() != ":":
        return syntax.Return(at, None if tokens.next == ";" else expression(tokens))
    declaration = types.object_declaration(tokens)
    body = syntax.Block(at, "", [declaration], [], [])
    if tokens.accept("do"):
        handled_sequence(tokens, body)
        tokens.expect("end", "return")
    return syntax.ExtendedReturn(at, declaration.names[0], body)

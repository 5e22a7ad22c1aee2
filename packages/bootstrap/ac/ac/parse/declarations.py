"""The grammar of declarations and compilation units (RM 3.1, 6, 7, 8, 10, 12)."""

from __future__ import annotations

from ac.errors import Position, Source, unsupported
from ac.parse import statements, syntax, types
from ac.parse.expressions import designator, name, parenthesized, pragma
from ac.parse.tokens import END, Tokens


def compilation(source: Source) -> tuple[syntax.Compilation, list[syntax.Item]]:
    """A file's unit, and the pragmas that follow it."""
    tokens = Tokens(source)
    context: list[syntax.Item] = []
    while tokens.next in ("with", "use", "pragma", "limited", "private"):
        if tokens.next == "limited":
            raise unsupported("limited with clause", tokens.at)
        if not tokens.accept("private"):
            context.append(with_clause(tokens) if tokens.next == "with" else declaration(tokens))
    if tokens.next == END:
        return syntax.Compilation(context, None), []
    is_private = tokens.peek(-1) == "private"
    if tokens.accept("separate"):
        parenthesized(tokens)
    if tokens.next not in ("package", "procedure", "function", "generic"):
        raise tokens.expected("a compilation unit")
    unit = declaration(tokens)
    assert isinstance(unit, syntax.Unit)
    pragmas: list[syntax.Item] = []
    while tokens.next != END:
        pragmas.append(pragma(tokens))
    return syntax.Compilation(context, unit, is_private), pragmas


def unit_name(tokens: Tokens) -> str:
    return ".".join(tokens.separated(".", designator))


def with_clause(tokens: Tokens) -> syntax.With:
    at = tokens.at
    tokens.expect("with")
    clause = syntax.With(at, tokens.separated(",", unit_name))
    tokens.expect(";")
    return clause


def declarative_part(tokens: Tokens) -> list[syntax.Item]:
    items = []
    while tokens.next not in ("begin", "end", "private"):
        items.append(declaration(tokens))
    return items


def declaration(tokens: Tokens) -> syntax.Item:
    if tokens.next == "pragma":
        return pragma(tokens)
    item = unterminated_declaration(tokens, tokens.at)
    tokens.expect(";")
    return item


def unterminated_declaration(tokens: Tokens, at: Position) -> syntax.Item:
    match tokens.next:
        case "procedure" | "function" | "overriding" | "not":
            return subprogram(tokens, at)
        case "package":
            return package(tokens, at)
        case "generic":
            return generic(tokens, at)
        case "type":
            return types.type_declaration(tokens)
        case "for":
            return types.representation_clause(tokens)
        case "task" | "protected":
            raise unsupported("tasking", at)
    if tokens.accept("subtype"):
        identifier = tokens.identifier()
        tokens.expect("is")
        return syntax.Subtype(at, identifier, types.indication(tokens), types.aspects(tokens))
    if tokens.accept("use"):
        if tokens.next == "all":
            raise unsupported("use all type", at)
        of_types = tokens.accept("type")
        return syntax.Use(at, tokens.separated(",", name), of_types)
    item = types.object_declaration(tokens)
    is_exception = tokens.accept("exception")
    if tokens.accept("renames"):
        return renaming(tokens, at, item.names[0], item.subtype)
    return syntax.ExceptionDeclaration(at, item.names) if is_exception else item


def renaming(tokens: Tokens, at: Position, identifier: str, mark: syntax.Expression | None = None) -> syntax.Renaming:
    result = syntax.Renaming(at, identifier, mark, name(tokens))
    types.aspects(tokens)
    return result


def instance(tokens: Tokens, at: Position, identifier: str) -> syntax.Instance:
    """What follows `is new`."""
    template = name(tokens)
    types.aspects(tokens)
    if isinstance(template, syntax.Apply):
        return syntax.Instance(at, identifier, template.prefix, template.arguments)
    return syntax.Instance(at, identifier, template, [])


def subprogram(tokens: Tokens, at: Position, formal: bool = False) -> syntax.Unit:
    tokens.accept("not")
    tokens.accept("overriding")
    tokens.take()
    result = syntax.Subprogram(at, unit_name(tokens), types.profile(tokens), types.aspects(tokens))
    if tokens.accept("renames"):
        result.renames = name(tokens)
    elif tokens.accept("is"):
        if tokens.accept("new"):
            return instance(tokens, at, result.name)
        if tokens.accept("separate"):
            return syntax.Stub(at, result.name)
        if tokens.accept("abstract"):
            result.abstract = True
        elif tokens.accept("null"):
            result.body = syntax.Block(at, "", [], [], [])
        elif tokens.next == "(":
            result.body = syntax.Block(at, "", [], [syntax.Return(at, parenthesized(tokens))], [])
        elif formal:
            result.renames = syntax.Box() if tokens.accept("<>") else name(tokens)
        else:
            result.body = statements.block(tokens)
    result.aspects |= types.aspects(tokens)
    return result


def package(tokens: Tokens, at: Position) -> syntax.Unit:
    tokens.expect("package")
    is_body, identifier = tokens.accept("body"), unit_name(tokens)
    if tokens.accept("renames"):
        return renaming(tokens, at, identifier)
    aspects = types.aspects(tokens)
    tokens.expect("is")
    if tokens.accept("new"):
        return instance(tokens, at, identifier)
    if tokens.accept("separate"):
        return syntax.Stub(at, identifier)
    if is_body:
        return syntax.PackageBody(at, identifier, statements.block(tokens))
    visible = declarative_part(tokens)
    private = declarative_part(tokens) if tokens.accept("private") else []
    statements.end(tokens)
    return syntax.Package(at, identifier, visible, private, aspects)


def generic(tokens: Tokens, at: Position) -> syntax.Unit:
    tokens.expect("generic")
    formals: list[syntax.Item] = []
    while tokens.next not in ("package", "procedure", "function"):
        start = tokens.at
        if not tokens.accept("with") or tokens.next == "package":
            formals.append(declaration(tokens))
        else:
            formals.append(subprogram(tokens, start, formal=True))
            tokens.expect(";")
    unit = package(tokens, at) if tokens.next == "package" else subprogram(tokens, at)
    if isinstance(unit, syntax.Subprogram) and unit.renames:
        return syntax.Renaming(at, unit.name, None, unit.renames)
    return (
        syntax.Generic(at, unit.name, formals, unit) if isinstance(unit, syntax.Package | syntax.Subprogram) else unit
    )

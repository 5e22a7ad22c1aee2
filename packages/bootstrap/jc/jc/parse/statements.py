"""The grammar of statements."""

from jc.errors import CompileError
from jc.parse import declarations, expressions, syntax, types
from jc.parse.tokens import Tokens, is_name

TRUE = syntax.Literal("true")


def block(tokens: Tokens) -> syntax.Block:
    tokens.expect("{")
    found = []
    while not tokens.accept("}"):
        found.append(statement(tokens))
    return syntax.Block(found)


def statement(tokens: Tokens) -> syntax.Statement:
    line = tokens.line()
    tree = compound(tokens)
    if tree is None:
        tree = simple(tokens)
        tokens.expect(";")
    tree.line = line
    return tree


def compound(tokens: Tokens) -> syntax.Statement | None:
    """Parses a statement that does not end with its own semicolon, if one is next."""
    match tokens.peek():
        case "{":
            return block(tokens)
        case "if":
            condition, then = head(tokens, "if"), statement(tokens)
            return syntax.If(condition, then, statement(tokens) if tokens.accept("else") else syntax.Block([]))
        case "while":
            return syntax.Loop([], head(tokens, "while"), [], statement(tokens))
        case "for":
            return for_statement(tokens)
        case "switch":
            return switch(tokens, yields=False)
        case "synchronized":
            return syntax.Synchronized(head(tokens, "synchronized"), block(tokens))
        case "try":
            return try_statement(tokens)
        case label if tokens.peek(1) == ":" and is_name(label):
            tokens.position += 2
            return syntax.Labeled(label, statement(tokens))
    ahead = tokens.copy()
    types.modifiers(ahead)
    if declarations.starts_class(ahead):
        return declarations.class_declaration(tokens, types.modifiers(tokens))
    return None


def simple(tokens: Tokens) -> syntax.Statement:
    token = tokens.peek()
    if token == ";":
        return syntax.Block([])
    if token in ("break", "continue"):
        return syntax.Jump(tokens.next() if tokens.peek(1) == ";" else f"{tokens.next()} {tokens.name()}")
    if token in ("return", "throw") or token == "yield" and tokens.peek(1) not in ("=", ".", "["):
        return syntax.Exit(tokens.next(), None if tokens.peek() == ";" else expressions.expression(tokens))
    if tokens.accept("do"):
        body = statement(tokens)
        return syntax.Loop([], head(tokens, "while"), [], body, tests_first=False)
    if tokens.accept("assert"):  # Assertions are always disabled.
        tokens.separated(expressions.expression, ":")
        return syntax.Block([])
    return variables_or_expression(tokens)


def head(tokens: Tokens, keyword: str) -> syntax.Expression:
    tokens.expect(keyword)
    return expressions.parenthesized(tokens)


def variables_or_expression(tokens: Tokens) -> syntax.Variables | syntax.Evaluate:
    modifiers = types.modifiers(tokens)
    ahead = tokens.copy()
    if types.try_type(ahead) and is_name(ahead.peek()):
        return syntax.Variables(declarations.variables(tokens, modifiers, types.type_tree(tokens)))
    return syntax.Evaluate(expressions.expression(tokens))


def for_statement(tokens: Tokens) -> syntax.Statement:
    tokens.expect("for")
    tokens.expect("(")
    start: list[syntax.Statement] = [] if tokens.peek() == ";" else tokens.separated(variables_or_expression)
    if start and isinstance(start[0], syntax.Variables) and tokens.accept(":"):
        source = expressions.expression(tokens)
        tokens.expect(")")
        return syntax.ForEach(start[0].variables[0], source, statement(tokens))
    tokens.expect(";")
    condition = TRUE if tokens.peek() == ";" else expressions.expression(tokens)
    return syntax.Loop(start, condition, tokens.enclosed(";", variables_or_expression, ")"), statement(tokens))


def switch(tokens: Tokens, yields: bool) -> syntax.Switch:
    tree = syntax.Switch(head(tokens, "switch"), [])
    tokens.expect("{")
    while not tokens.accept("}"):
        labels = []
        if not tokens.accept("default"):
            tokens.expect("case")
            labels = tokens.separated(expressions.conditional)
        if is_name(tokens.peek()):
            raise CompileError("not supported: pattern in a switch", tokens.line())
        tree.cases.append(syntax.Case(labels, case_body(tokens, yields)))
    return tree


def case_body(tokens: Tokens, yields: bool) -> list[syntax.Statement]:
    if tokens.accept(":"):
        body = []
        while tokens.peek() not in ("case", "default", "}"):
            body.append(statement(tokens))
        return body
    tokens.expect("->")
    if not yields:
        return [statement(tokens), syntax.Jump("break")]
    if tokens.peek() in ("{", "throw"):
        return [statement(tokens)]
    value = expressions.expression(tokens)
    tokens.expect(";")
    return [syntax.Exit("yield", value)]


def try_statement(tokens: Tokens) -> syntax.Try:
    tokens.expect("try")
    resources = tokens.enclosed("(", resource, ")", ";") if tokens.peek() == "(" else []
    body = block(tokens)
    catches = []
    while tokens.accept("catch"):
        tokens.expect("(")
        types.modifiers(tokens)
        caught, name = tokens.separated(types.type_tree, "|"), tokens.name()
        tokens.expect(")")
        catches.append(syntax.Catch(caught, name, block(tokens)))
    return syntax.Try(resources, body, catches, block(tokens) if tokens.accept("finally") else None)


def resource(tokens: Tokens) -> syntax.Variable:
    tree = variables_or_expression(tokens)
    if isinstance(tree, syntax.Variables):
        return tree.variables[0]
    return syntax.Variable(set(), types.VAR, "<resource>", tree.expression)

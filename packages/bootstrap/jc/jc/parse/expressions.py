"""The grammar of expressions."""

from jc.errors import CompileError
from jc.parse import declarations, statements, syntax, types
from jc.parse.tokens import PRIMITIVES, Tokens, is_name

LEVELS = ["||", "&&", "|", "^", "&", "== !=", "< > <= >= instanceof", "<< >> >>>", "+ -", "* / %"]
PRECEDENCE = {operator: level for level, operators in enumerate(LEVELS) for operator in operators.split()}
ASSIGNMENTS = {"=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>=", ">>>="}
ONE = syntax.Literal("1")


def expression(tokens: Tokens) -> syntax.Expression:
    if starts_lambda(tokens):
        return lambda_expression(tokens)
    left = conditional(tokens)
    operator, length = peek_operator(tokens)
    if operator not in ASSIGNMENTS:
        return left
    tokens.position += length
    return syntax.Assignment(operator[:-1], left, expression(tokens))


def initializer(tokens: Tokens) -> syntax.Expression:
    if tokens.peek() == "{":
        return syntax.ArrayInitializer(None, tokens.enclosed("{", initializer, "}"))
    return expression(tokens)


def parenthesized(tokens: Tokens) -> syntax.Expression:
    tokens.expect("(")
    inner = expression(tokens)
    tokens.expect(")")
    return inner


def arguments(tokens: Tokens) -> list[syntax.Expression]:
    return tokens.enclosed("(", expression, ")")


def starts_lambda(tokens: Tokens) -> bool:
    if tokens.peek() != "(":
        return tokens.peek(1) == "->"
    ahead = tokens.copy()
    ahead.skip("(", ")")
    return ahead.peek() == "->"


def lambda_expression(tokens: Tokens) -> syntax.Expression:
    parameters = tokens.enclosed("(", types.parameter, ")") if tokens.peek() == "(" else [types.parameter(tokens)]
    tokens.expect("->")
    return syntax.Lambda(parameters, statements.block(tokens) if tokens.peek() == "{" else expression(tokens))


def conditional(tokens: Tokens) -> syntax.Expression:
    condition = binary(tokens)
    if not tokens.accept("?"):
        return condition
    then = expression(tokens)
    tokens.expect(":")
    return syntax.Conditional(condition, then, expression(tokens))


def peek_operator(tokens: Tokens) -> tuple[str, int]:
    """The next operator, and the number of tokens in it."""
    operator, length = tokens.peek(), 1
    while operator in (">", ">>") and tokens.peek(length) in (">", ">="):
        operator += tokens.peek(length)
        length += 1
    return operator, length


def binary(tokens: Tokens, lowest: int = 0) -> syntax.Expression:
    left = unary(tokens)
    while True:
        operator, length = peek_operator(tokens)
        level = PRECEDENCE.get(operator, -1)
        if level < lowest:
            return left
        tokens.position += length
        if operator == "instanceof":
            types.modifiers(tokens)
            left = syntax.InstanceOf(left, types.type_tree(tokens), tokens.next() if is_name(tokens.peek()) else None)
        else:
            left = syntax.Binary(operator, left, binary(tokens, level + 1))


def unary(tokens: Tokens) -> syntax.Expression:
    token = tokens.peek()
    if token in ("+", "-", "!", "~"):
        return syntax.Unary(tokens.next(), unary(tokens))
    if token in ("++", "--"):
        return syntax.Assignment(tokens.next()[0], unary(tokens), ONE)
    if token == "(" and starts_cast(tokens.copy()):
        primitive = tokens.peek(1) in PRIMITIVES  # `case (int) A -> …` has no lambda.
        targets = tokens.enclosed("(", types.type_tree, ")", "&")
        operand = lambda_expression if not primitive and starts_lambda(tokens) else unary
        return syntax.Cast(targets, operand(tokens))
    return suffixes(tokens, primary(tokens))


def starts_cast(ahead: Tokens) -> bool:
    ahead.expect("(")
    primitive = ahead.peek() in PRIMITIVES
    if not all(ahead.separated(types.try_type, "&")) or not ahead.accept(")"):
        return False
    token = ahead.peek()
    is_word = is_name(token) or token.isalpha() and token != "instanceof"
    return primitive or is_word or is_literal(token) or token in ("(", "!", "~")


def is_literal(token: str) -> bool:
    return token[0] in "0123456789'\"" or token in ("true", "false", "null") or token[0] == "." and token[1:2].isdigit()


def primary(tokens: Tokens) -> syntax.Expression:
    token = tokens.peek()
    if is_literal(token):
        return syntax.Literal(tokens.next())
    if token == "(":
        return parenthesized(tokens)
    if token == "new":
        return creation(tokens, None)
    if token == "switch":
        return syntax.SwitchExpression(statements.switch(tokens, yields=True))
    if token in PRIMITIVES or starts_type_expression(tokens):
        return syntax.TypeExpression(types.type_tree(tokens))
    if not is_name(token) and token not in ("this", "super", "<"):
        raise tokens.expected("an expression")
    return member(tokens, None)


def starts_type_expression(tokens: Tokens) -> bool:
    """Recognizes `a.B<C>::` and `a.B[].class`."""
    length = 1
    while tokens.peek(length) == ".":
        length += 2
    if tokens.peek(length) != "<" and tokens.peek(length + 1) != "]":
        return False
    ahead = tokens.copy()
    return types.try_type(ahead) is not None and (ahead.peek() == "::" or ahead.peek(1) == "class")


def member(tokens: Tokens, base: syntax.Expression | None) -> syntax.Expression:
    type_arguments = types.type_arguments(tokens)
    name = tokens.next()
    if tokens.peek() == "(":
        return syntax.Call(base, name, arguments(tokens), type_arguments)
    return syntax.Select(base, name) if base else syntax.Name(name)


def suffixes(tokens: Tokens, base: syntax.Expression) -> syntax.Expression:
    while tokens.peek() in (".", "[", "::", "++", "--"):
        token = tokens.next()
        if token == ".":
            base = creation(tokens, base) if tokens.peek() == "new" else member(tokens, base)
        elif token == "[":
            base = syntax.Index(base, expression(tokens))
            tokens.expect("]")
        elif token == "::":
            type_arguments = types.type_arguments(tokens)
            base = syntax.MethodReference(base, tokens.next(), type_arguments)
        else:
            base = syntax.Assignment(token[0], base, ONE, postfix=True)
    return base


def creation(tokens: Tokens, outer: syntax.Expression | None) -> syntax.Expression:
    tokens.expect("new")
    if tokens.peek() == "<":
        raise CompileError("not supported: type arguments for a constructor", tokens.line())
    name = types.type_name(tokens)
    if tokens.peek() != "[":
        return syntax.New(outer, name, arguments(tokens), declarations.anonymous_class(tokens))
    tree: syntax.TypeTree = name
    lengths = []
    while tokens.peek() == "[":
        lengths += tokens.enclosed("[", expression, "]")
        tree = syntax.ArrayOf(tree)
    if lengths:
        return syntax.NewArray(tree, lengths)
    return syntax.ArrayInitializer(tree, tokens.enclosed("{", initializer, "}"))

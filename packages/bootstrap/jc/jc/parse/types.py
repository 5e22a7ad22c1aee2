"""The grammar of types, modifiers and parameters."""

from jc.errors import CompileError
from jc.parse import syntax
from jc.parse.tokens import MODIFIERS, PRIMITIVES, Tokens, is_name

VAR = syntax.TypeName("var")
AFTER_SEALED = MODIFIERS | {"class", "interface", "@"}


def modifiers(tokens: Tokens) -> set[str]:
    """Parses modifiers and annotations. Only the simple name of an annotation is kept."""
    found: set[str] = set()
    while True:
        token = tokens.peek()
        if token in MODIFIERS or token == "sealed" and tokens.peek(1) in AFTER_SEALED:
            found.add(tokens.next())
        elif token == "@" and tokens.peek(1) != "interface":
            found.add(tokens.next() + tokens.separated(Tokens.name, ".")[-1])
            if tokens.peek() == "(":
                tokens.skip("(", ")")
        else:
            return found


def type_tree(tokens: Tokens) -> syntax.TypeTree:
    return dimensions(tokens, type_name(tokens))


def try_type(tokens: Tokens) -> syntax.TypeTree | None:
    """For looking ahead, on a copy of the position."""
    try:
        return type_tree(tokens)
    except CompileError:
        return None


def type_name(tokens: Tokens) -> syntax.TypeName:
    if tokens.peek() in PRIMITIVES:
        return syntax.TypeName(tokens.next())
    if tokens.peek() == "@":
        raise CompileError("not supported: type annotation", tokens.line())
    tree = syntax.TypeName(tokens.name(), None, type_arguments(tokens))
    while is_name(tokens.peek(1)) and tokens.accept("."):
        tree = syntax.TypeName(tokens.name(), tree, type_arguments(tokens))
    return tree


def dimensions(tokens: Tokens, tree: syntax.TypeTree) -> syntax.TypeTree:
    while tokens.peek() == "[" and tokens.peek(1) == "]":
        tokens.position += 2
        tree = syntax.ArrayOf(tree)
    return tree


def type_arguments(tokens: Tokens) -> list[syntax.TypeTree] | None:
    return tokens.enclosed("<", type_argument, ">") if tokens.peek() == "<" else None


def type_argument(tokens: Tokens) -> syntax.TypeTree:
    if not tokens.accept("?"):
        return type_tree(tokens)
    upper = type_tree(tokens) if tokens.accept("extends") else None
    lower = type_tree(tokens) if tokens.accept("super") else None
    return syntax.Wildcard(upper, lower)


def type_parameters(tokens: Tokens) -> list[syntax.TypeParameter]:
    return tokens.enclosed("<", type_parameter, ">") if tokens.peek() == "<" else []


def type_parameter(tokens: Tokens) -> syntax.TypeParameter:
    return syntax.TypeParameter(tokens.name(), clause(tokens, "extends", "&"))


def clause(tokens: Tokens, keyword: str, separator: str = ",") -> list[syntax.TypeTree]:
    """Parses an optional list such as `implements A, B`."""
    return tokens.separated(type_tree, separator) if tokens.accept(keyword) else []


def parameter(tokens: Tokens) -> syntax.Variable:
    """Parses a parameter of a method or a lambda. One with `...` is an array with the modifier "varargs"."""
    if tokens.peek(1) in (",", ")", "->"):
        return syntax.Variable(set(), VAR, tokens.name())
    found = modifiers(tokens)
    tree = type_tree(tokens)
    if tokens.accept("..."):
        found.add("varargs")
        tree = syntax.ArrayOf(tree)
    if tokens.peek() == "this" or tokens.peek(1) == ".":
        raise CompileError("not supported: receiver parameter", tokens.line())
    name = tokens.name()
    return syntax.Variable(found, dimensions(tokens, tree), name)

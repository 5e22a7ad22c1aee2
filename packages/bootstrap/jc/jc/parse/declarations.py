"""The grammar of source files, classes and members."""

from jc.parse import expressions, implicit, statements, syntax, types
from jc.parse.tokens import END, Tokens, is_name

VOID = syntax.TypeName("void")


def unit(tokens: Tokens) -> syntax.Unit:
    tree = syntax.Unit("", [], [])
    while tokens.peek() != END:
        modifiers = types.modifiers(tokens)
        if tokens.accept("package"):
            tree.package = "/".join(tokens.separated(Tokens.name, "."))
        elif tokens.accept("import"):
            static = tokens.accept("static")
            *path, name = tokens.separated(Tokens.next, ".")
            tree.imports.append(syntax.Import(static, path, name))
        elif starts_class(tokens):
            tree.classes.append(class_declaration(tokens, modifiers))
        elif not tokens.accept(";"):
            raise tokens.expected("a class")
    return tree


def starts_class(tokens: Tokens) -> bool:
    return tokens.peek() in ("class", "interface", "enum", "@") or tokens.peek() == "record" and is_name(tokens.peek(1))


def class_declaration(tokens: Tokens, modifiers: set[str]) -> syntax.Class:
    if tokens.accept("@"):
        modifiers.add("annotation")
    kind = tokens.next()
    tree = syntax.Class(modifiers | {kind}, tokens.name(), [], types.type_parameters(tokens))
    tree.line = tokens.line()
    components = tokens.enclosed("(", types.parameter, ")") if kind == "record" else []
    if kind == "class" and tokens.accept("extends"):
        tree.superclass = types.type_tree(tokens)
    tree.interfaces = types.clause(tokens, "extends" if kind == "interface" else "implements")
    types.clause(tokens, "permits")
    tokens.expect("{")
    if kind == "enum":
        enum_constants(tokens, tree)
    tree.members += members(tokens)
    implicit.complete(tree, components)
    return tree


def anonymous_class(tokens: Tokens) -> syntax.Class | None:
    return syntax.Class({"class"}, "", members(tokens)) if tokens.accept("{") else None


def enum_constants(tokens: Tokens, enum: syntax.Class) -> None:
    """Each constant becomes a field. Its name and ordinal are the constructor's first arguments."""
    own = syntax.TypeName(enum.name)
    while tokens.peek() not in (";", "}"):
        modifiers = types.modifiers(tokens) | {"public", "static", "final", "enum"}
        line, name = tokens.line(), tokens.name()
        arguments = expressions.arguments(tokens) if tokens.peek() == "(" else []
        arguments = [syntax.Literal(f'"{name}"'), syntax.Literal(str(len(enum.members))), *arguments]
        value = syntax.New(None, own, arguments, anonymous_class(tokens))
        enum.members.append(syntax.Variable(modifiers, own, name, value, line))
        tokens.accept(",")


def members(tokens: Tokens) -> list[syntax.Member]:
    """Parses members and the brace that ends them."""
    found: list[syntax.Member] = []
    while not tokens.accept("}"):
        if not tokens.accept(";"):
            found += member(tokens)
    return found


def member(tokens: Tokens) -> list[syntax.Member]:
    modifiers = types.modifiers(tokens)
    if tokens.peek() == "{":
        return [syntax.Initializer(modifiers, statements.block(tokens))]
    if starts_class(tokens):
        return [class_declaration(tokens, modifiers)]
    type_parameters = types.type_parameters(tokens)
    tree = types.type_tree(tokens)
    if tokens.peek() == "{":
        return [syntax.Method(modifiers | {"compact"}, [], VOID, "<init>", [], method_body(tokens))]
    if tokens.peek() == "(":
        tree, name = VOID, "<init>"
    elif tokens.peek(1) == "(":
        name = tokens.name()
    else:
        fields = variables(tokens, modifiers, tree)
        tokens.expect(";")
        return [*fields]
    parameters = tokens.enclosed("(", types.parameter, ")")
    result = types.dimensions(tokens, tree)
    types.clause(tokens, "throws")
    if tokens.accept("default"):  # The default value of an annotation's element is ignored.
        while tokens.peek() not in (";", END):
            tokens.next()
    return [syntax.Method(modifiers, type_parameters, result, name, parameters, method_body(tokens))]


def method_body(tokens: Tokens) -> Tokens | None:
    if tokens.accept(";"):
        return None
    start = tokens.copy()
    tokens.skip("{", "}")
    return start


def variables(tokens: Tokens, modifiers: set[str], base: syntax.TypeTree) -> list[syntax.Variable]:
    def variable(tokens: Tokens) -> syntax.Variable:
        line, name = tokens.line(), tokens.name()
        tree = types.dimensions(tokens, base)
        value = expressions.initializer(tokens) if tokens.accept("=") else None
        return syntax.Variable(modifiers, tree, name, value, line)

    return tokens.separated(variable)

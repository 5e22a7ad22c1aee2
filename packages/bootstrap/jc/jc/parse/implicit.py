"""Adds the modifiers, supertypes and members that a class has without declaring them."""

from jc.errors import CompileError
from jc.parse import declarations, syntax, types
from jc.parse.tokens import tokenize


def complete(tree: syntax.Class, components: list[syntax.Variable]) -> None:
    if "class" not in tree.modifiers:
        tree.modifiers.add("static")
    if "interface" in tree.modifiers:
        complete_interface(tree)
    elif "record" in tree.modifiers:
        complete_record(tree, components)
    elif not constructors(tree):
        tree.members.append(empty_constructor({"implicit"}))
    if "enum" in tree.modifiers:
        complete_enum(tree)


def constructors(tree: syntax.Class) -> list[syntax.Method]:
    return [member for member in tree.members if isinstance(member, syntax.Method) and member.name == "<init>"]


def empty_constructor(modifiers: set[str]) -> syntax.Method:
    return syntax.Method(modifiers, [], declarations.VOID, "<init>", [], tokenize("{}"))


def parse_members(text: str) -> list[syntax.Member]:
    return declarations.members(tokenize(text + "}"))


def complete_interface(tree: syntax.Class) -> None:
    tree.modifiers.add("abstract")
    if "annotation" in tree.modifiers:
        tree.interfaces.append(types.type_tree(tokenize("java.lang.annotation.Annotation")))
    for member in tree.members:
        if "private" not in member.modifiers:
            member.modifiers.add("public")
        match member:
            case syntax.Variable():
                member.modifiers |= {"static", "final"}
            case syntax.Class():
                member.modifiers.add("static")
            case syntax.Method(body=None):
                member.modifiers.add("abstract")


def complete_enum(tree: syntax.Class) -> None:
    name = tree.name
    tree.superclass = types.type_tree(tokenize(f"java.lang.Enum<{name}>"))
    for constructor in constructors(tree):
        constructor.modifiers.add("private")
        constructor.parameters[:0] = tokenize("java.lang.String $name, int $ordinal").separated(types.parameter)
    constants = [each.name for each in tree.members if isinstance(each, syntax.Variable) and "enum" in each.modifiers]
    if any(isinstance(each, syntax.Variable) and each.name == "$VALUES" for each in tree.members):
        raise CompileError("not supported: field named $VALUES in an enum", tree.line)
    tree.members[len(constants) : len(constants)] = parse_members(f"""
        private static final {name}[] $VALUES = {{ {", ".join(constants)} }};
        public static {name}[] values() {{ return $VALUES.clone(); }}
        public static {name} valueOf(java.lang.String name) {{ return valueOf({name}.class, name); }}
    """)


def complete_record(tree: syntax.Class, components: list[syntax.Variable]) -> None:
    """An "implicit" method is dropped later if the record declares one with the same parameter types."""
    tree.modifiers.add("final")
    tree.superclass = types.type_tree(tokenize("java.lang.Record"))
    tree.members.append(empty_constructor({"implicit", "compact"}))
    for constructor in constructors(tree):
        if "compact" in constructor.modifiers:
            constructor.parameters = components
    for each in components:
        getter = tokenize(f"{{ return {each.name}; }}")
        tree.members.append(syntax.Variable({"private", "final"}, each.type, each.name))
        tree.members.append(syntax.Method({"public", "implicit"}, [], each.type, each.name, [], getter))
    names = [each.name for each in components]
    shown = ", ".join(f'{name}=" + {name} + "' for name in names)
    hashed = "".join(f"hash = 31 * hash + java.util.Objects.hashCode(this.{name});" for name in names)
    equal = "".join(f" && java.util.Objects.equals(this.{name}, that.{name})" for name in names)
    for method in parse_members(f"""
        public final java.lang.String toString() {{ return "{tree.name}[{shown}]"; }}
        public final int hashCode() {{ int hash = 0; {hashed} return hash; }}
        public final boolean equals(java.lang.Object other) {{ return other instanceof {tree.name} that {equal}; }}
    """):
        method.modifiers.add("implicit")
        tree.members.append(method)

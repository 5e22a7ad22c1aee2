"""Rewrites Rust so that each of its mutants can be switched on by number. switch.rs has the switch.

| what | becomes |
|---|---|
| each condition, and each part of one | always true; always false |
| `<`, `<=`, `>`, `>=` | the same with the other answer for equal values |
| a call or an assignment that is a statement | left out |
| the check in `.and(…)` | passes |
| `min`, `max` and their `_by_key` | the other one |
| a number in a function | one more |
"""

import importlib
import re
from collections.abc import Iterator
from typing import Any

Node = Any
PREDICATES = {"all", "any", "extract_if", "filter", "find", "is_none_or", "is_ok_and", "is_some_and", "is_sorted_by"}
PREDICATES |= {"partition", "retain", "take_while"}
BOUNDARIES = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}
OPPOSITES = {"min": "max", "max": "min", "min_by_key": "max_by_key", "max_by_key": "min_by_key"}
EFFECTS = {"call_expression", "try_expression", "assignment_expression", "compound_assignment_expr"}


def text(node: Node) -> str:
    return str(node.text.decode()) if node else ""


def field(node: Node, name: str) -> Node:
    return node.child_by_field_name(name) if node else None


def method(call: Node) -> str:
    return text(field(field(call, "function"), "field"))


def operator(node: Node) -> str:
    return text(field(node, "operator")) if node.type == "binary_expression" else ""


def is_logical(node: Node) -> bool:
    return operator(node) in ("&&", "||") or node.type == "let_chain"


def is_condition(node: Node) -> bool:
    """Whether its operator or its place shows that it is a bool."""
    parent = node.parent
    if operator(node) in ("==", "!=", *BOUNDARIES) or is_logical(parent) or node == field(parent, "condition"):
        return True
    if node.type == "unary_expression":
        if text(node).startswith("!"):
            return True
    elif node.type == "macro_invocation" and text(node).startswith("matches!"):
        return True
    if parent.type == "closure_expression" and node == field(parent, "body"):
        return parent.parent.type == "arguments" and method(parent.parent.parent) in PREDICATES
    if parent.type == "block" and node == parent.named_children[-1]:
        return is_condition(parent) or text(field(parent.parent, "return_type")) == "bool"
    if parent.type == "tuple_expression" and node == parent.named_children[0]:
        return parent.parent.type == "array_expression" and text(parent.parent.parent.parent).startswith("Fault::unless")
    return parent.type == "parenthesized_expression" and is_condition(parent)


def refills(statement: Node) -> bool:
    """Whether it assigns to a variable that has been moved, so that nothing would compile without it."""
    variable = field(statement.named_children[0], "left")
    return bool(variable) and f"{text(variable)}.into_iter()" in text(statement.parent)


def changes(node: Node) -> Iterator[tuple[str, str, str]]:
    """What each mutant of a node does, and the code before and after the node. `#` stands for its number."""
    if other := BOUNDARIES.get(operator(node)):
        # `rewrite` has put a comma in the operator's place, so that each side is computed once.
        yield other, "(match (&(", f")) {{ (l, r) => crate::switch::choose(#, l {operator(node)} r, l {other} r) }})"
    is_whole = is_logical(node) or node.type in ("let_condition", "block", "parenthesized_expression", "line_comment")
    if not is_whole and is_condition(node):
        for value in sorted({"true", "false"} - {text(node)}, reverse=True):
            yield value, "crate::switch::choose(#, ", f", {value})"
    if node.type == "expression_statement" and node.named_children[0].type in EFFECTS and not refills(node):
        yield "left out", "if !crate::switch::is_on(#) { ", " }"
    if node.parent.type == "arguments" and method(node.parent.parent) == "and" and not text(node).startswith("Some"):
        yield "passes", "crate::switch::pass(#, ", ")"
    if node.type == "call_expression" and (other := OPPOSITES.get(method(node))):
        changed = f"{text(field(field(node, 'function'), 'value'))}.{other}{text(field(node, 'arguments'))}"
        yield other, f"(if crate::switch::is_on(#) {{ {changed} }} else {{ ", " })"
    if node.type == "integer_literal" and node.parent.type != "field_expression" and "pattern" not in node.parent.type:
        yield "one more", "(", " + if crate::switch::is_on(#) { 1 } else { 0 })"


def mutate(source: bytes, file: str, mutants: list[str]) -> bytes:
    """Appends a description of each mutant in a file's functions to `mutants`, at the place of its number."""

    def rewrite(node: Node, function: str) -> bytes:
        if node.type in ("mod_item", "token_tree", "const_item", "static_item"):
            return bytes(node.text)
        if node.type == "function_item":
            function = text(field(node, "name"))
        code, done = b"", node.start_byte
        for child in node.named_children:
            is_right_side = function and operator(node) in BOUNDARIES and child == field(node, "right")
            code += (b"), &(" if is_right_side else source[done : child.start_byte]) + rewrite(child, function)
            done = child.end_byte
        code += source[done : node.end_byte]
        for change, before, after in changes(node) if function else ():
            shown = node.parent if node.type == "integer_literal" else node
            description = "\t".join([file, function, re.sub(r"\s+", " ", text(shown))[:90].strip(), change])
            while description in mutants:
                description += "'"
            before, after = (part.replace("(#", f"({len(mutants)}") for part in (before, after))
            code = before.encode() + code + after.encode()
            mutants.append(description)
        return code

    tree_sitter, rust = map(importlib.import_module, ["tree_sitter", "tree_sitter_rust"])
    return rewrite(tree_sitter.Parser(tree_sitter.Language(rust.language())).parse(source).root_node, "")

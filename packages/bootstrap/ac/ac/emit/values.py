"""Expressions that are not of array types. A name of a variable becomes an lvalue."""

from __future__ import annotations

from collections.abc import Callable
from fractions import Fraction
from functools import partial

from ac import ir
from ac.emit import arrays, calls, images, objects, records, statements, storage
from ac.emit.elaboration import AccessTaken, Converted
from ac.emit.file import File
from ac.errors import unsupported
from ac.model import layout
from ac.model.entities import ACCESS_KINDS, SCALAR_KINDS, ExceptionName, Kind, Subprogram, Subtype

INFIX = {
    "+": "+",
    "-": "-",
    "*": "*",
    "/": "/",
    "rem": "%",
    "mod": "%",
    "and": "&",
    "or": "|",
    "xor": "^",
    "=": "==",
    "/=": "!=",
    "<": "<",
    "<=": "<=",
    ">": ">",
    ">=": ">=",
    "and then": "&&",
    "or else": "||",
}
CHECKED = {"+": "add", "-": "sub", "*": "mul"}


def value(c: File, tree: ir.Expression) -> str:
    match tree:
        case ir.Reference(object=entity):
            if entity in c.discriminants:
                return c.discriminants[entity]
            name = storage.name(c, entity)
            is_direct = entity.subtype.type.kind in SCALAR_KINDS or layout.is_fixed(entity.subtype)
            return name if is_direct and not storage.is_reference(entity) else storage.at(c, name, entity.subtype)
        case ir.Call():
            result = calls.call(c, tree)
            return records.from_heap(c, result, tree.subtype) if storage.returns_reference(tree.subtype) else result
        case ir.Literal():
            return literal(c, tree)
        case ir.Operation():
            return operation(c, tree)
        case ir.Component():
            return records.component(c, tree)
        case ir.Index():
            return arrays.index(c, tree)
        case ir.Dereference(access=access):
            return storage.at(c, value(c, access), tree.subtype)
        case ir.Conversion() | ir.UncheckedConversion():
            if profile := tree.subtype.type.structure.profile:
                c.used.add(Converted(profile.signature))
            if isinstance(tree, ir.UncheckedConversion):
                return unchecked_conversion(c, tree)
            return conversion(c, tree.subtype, tree.operand.subtype, value(c, tree.operand))
        case ir.Sequence():
            statements.sequence(c, tree.statements)
            return value(c, tree.value) if tree.value else storage.at(c, "0", tree.subtype)
        case ir.Conditional() if not layout.is_fixed(tree.subtype):
            pointer = conditional(c, tree, lambda each: objects.on_heap(c, tree.subtype, each))
            return records.from_heap(c, pointer, tree.subtype)
        case ir.Conditional():
            return conditional(c, tree, lambda each: value(c, each))
        case ir.ArrayAttribute():
            return arrays.attribute(c, tree)
        case ir.RecordAggregate():
            return records.temporary(c, tree)
        case ir.Null():
            return null(tree.subtype)
        case ir.Allocator():
            return objects.allocator(c, tree)
        case ir.AccessTo():
            return access_to(c, tree)
        case ir.Size(of=of):
            return f"((i64){storage.size(c, of) if isinstance(of, Subtype) else objects.size(c, of)})"
        case ir.Value():
            return images.value(c, tree)
    raise AssertionError(tree)


def settled(c: File, tree: ir.Expression) -> str:
    """The value, with any calls in it made now."""
    before, result = c.calls, value(c, tree)
    return result if c.calls == before else c.once(storage.c_type(c, tree.subtype), result)


def address(c: File, tree: ir.Expression) -> str:
    """That of the object, or else of a temporary with the value."""
    if tree.subtype.type.kind is Kind.ARRAY:
        return arrays.view(c, tree).data
    result = value(c, tree)
    if is_lvalue(tree) or not layout.is_fixed(tree.subtype):
        return f"(&{result})"
    return f"(&{c.save(storage.c_type(c, tree.subtype), result)})"


def is_lvalue(tree: ir.Expression) -> bool:
    match tree:
        case ir.Component(record=record):
            return not is_bit_field(tree) and (is_lvalue(record) or not layout.is_fixed(record.subtype))
        case ir.Conversion(operand=operand):
            return tree.subtype.type.kind is Kind.RECORD and is_lvalue(operand)
    return isinstance(tree, ir.Reference | ir.Index | ir.Dereference | ir.RecordAggregate)


def is_bit_field(tree: ir.Component) -> bool:
    bits = tree.component.subtype.type.structure.bits
    return tree.record.subtype.type.record.positions.get(tree.component, (0, bits))[1] != bits


def null(subtype: Subtype) -> str:
    return "((ac_fat){0, 0})" if storage.is_fat(subtype) else "((void *)0)"


def literal(c: File, tree: ir.Literal) -> str:
    number, structure = tree.value, tree.subtype.type.structure
    if structure.kind is Kind.FLOAT:
        ratio = Fraction(number)
        return f"(({storage.c_type(c, tree.subtype)})({ratio.numerator:#x}p0L / {ratio.denominator:#x}p0L))"
    suffix = ("U" if structure.low == 0 and structure.bits >= 32 else "") + ("L" if structure.bits == 64 else "")
    # In C, -2147483648 is the negation of a number that is too large for an int.
    return f"{number}{suffix}" if number >= 0 else f"({number + 1}{suffix} - 1)"


def conditional(c: File, tree: ir.Conditional, branch: Callable[[ir.Expression], str]) -> str:
    test = value(c, tree.condition)
    then, otherwise = c.isolated(lambda: branch(tree.then)), c.isolated(lambda: branch(tree.otherwise))
    return f"({test} ? {then} : {otherwise})"


def conversion(c: File, target: Subtype, source: Subtype, operand: str) -> str:
    if target.type.kind in SCALAR_KINDS:
        rounds = source.type.kind is Kind.FLOAT and target.type.kind is not Kind.FLOAT
        return f"(({storage.c_type(c, target)}){f'ac_round({operand})' if rounds else operand})"
    if storage.is_fat(source) != storage.is_fat(target):
        raise unsupported("conversion between access to constrained and to unconstrained arrays")
    return operand


def unchecked_conversion(c: File, tree: ir.UncheckedConversion) -> str:
    """RM 13.9. Like GNAT, it extends or truncates a discrete value, and takes the data pointer of a fat pointer."""
    source, target = tree.operand.subtype, tree.subtype
    words = [
        each.type.kind in (*SCALAR_KINDS, *ACCESS_KINDS) and each.type.kind is not Kind.FLOAT
        for each in (source, target)
    ]
    are_pointers = source.type.kind is target.type.kind is Kind.ACCESS
    for each in (source, target) if are_pointers or not all(words) else ():
        layout.expose((each.type.designated if are_pointers else each).type)
    if not all(words):
        return storage.at(c, address(c, tree.operand), target)
    operand = value(c, tree.operand)
    if storage.is_fat(target):
        if not storage.is_fat(source):
            raise unsupported("unchecked conversion that would have to invent bounds")
        return operand
    return f"(({storage.c_type(c, target)})(u64){operand}{'.data' * storage.is_fat(source)})"


def access_to(c: File, tree: ir.AccessTo) -> str:
    target = tree.target
    if isinstance(target, Subprogram | ExceptionName):
        pointer = storage.name(c, target)
        if isinstance(target, Subprogram):
            c.used.add(AccessTaken(tree.subtype.type.structure.profile or target, target))
    elif storage.is_fat(tree.subtype):
        array, designated = arrays.view(c, target), tree.subtype.type.designated
        stored = array.stored_bounds or arrays.allocate(c, designated, array.bounds, components=False).stored_bounds
        return arrays.reference(array._replace(stored_bounds=stored), designated)
    else:
        pointer = address(c, target)
    return f"(({storage.c_type(c, tree.subtype)}){pointer})"


def equal_components(c: File, subtype: Subtype, left: str, right: str) -> str:
    """A declared "=" of a record type would have to be called here (RM 4.5.2(24))."""
    if subtype.type.kind is Kind.RECORD and any(each.name == '"="' for each in subtype.type.primitives):
        raise unsupported("equality of components whose record type declares its own")
    return equal(c, subtype, left, right)


def equal(c: File, subtype: Subtype, left: str, right: str) -> str:
    """Predefined equality of two objects of a definite subtype."""
    type = subtype.type
    if type.kind is Kind.ARRAY:
        return arrays.equal(c, type, arrays.through(c, left, subtype), arrays.through(c, right, subtype))
    if type.kind is Kind.RECORD:
        return records.equal(c, type.record, left, right)
    return f"({left}.data == {right}.data)" if storage.is_fat(subtype) else f"({left} == {right})"


def operation(c: File, tree: ir.Operation) -> str:
    operator, first = tree.operator, tree.operands[0]
    kind = first.subtype.type.kind
    if operator in ("and then", "or else"):
        rest = [c.isolated(partial(value, c, each)) for each in tree.operands[1:]]
        return f"({f' {INFIX[operator]} '.join([value(c, first), *rest])})"
    if kind is Kind.ARRAY:
        return arrays.comparison(c, tree)
    if operator in ("=", "/=") and kind not in SCALAR_KINDS:
        left, right = (records.stable(c, each) if kind is Kind.RECORD else value(c, each) for each in tree.operands)
        return f"({'!' * (operator == '/=')}{equal(c, first.subtype, left, right)})"
    operands = [value(c, each) for each in tree.operands]
    if operator in ("=", "/=", "<", "<=", ">", ">="):
        return f"({operands[0]} {INFIX[operator]} {operands[1]})"
    return arithmetic(c, tree, operands)


def arithmetic(c: File, tree: ir.Operation, operands: list[str]) -> str:
    operator, structure, type = tree.operator, tree.subtype.type.structure, storage.c_type(c, tree.subtype)
    left, right = operands[0], operands[-1]
    if tree.check_overflow and structure.kind is Kind.SIGNED and operator in ("/", "**", "abs"):
        raise unsupported(f"overflow check of {operator}")
    if operator == "not":
        return f"(!{left})" if structure.is_boolean else f"(({type})({structure.high}UL - {left}))"
    if operator == "abs" and structure.kind is Kind.MODULAR:
        return left
    if operator in ("abs", "min", "max"):
        left = c.once(type, left)
        right = f"(-{left})" if operator == "abs" else c.once(type, right)
        return f"({left} {'<' if operator == 'min' else '>'} {right} ? {left} : {right})"
    if operator.startswith(("shift", "rotate")):
        return shift(c, tree, c.once(type, left), c.once("i32", right))
    if len(operands) == 1:
        left = "0"
    if structure.kind is Kind.MODULAR:
        return modular(operator, type, structure.high + 1, left, right)
    if operator == "**":
        return (
            f"(({type})ac_real_power({left}, {right}))"
            if structure.kind is Kind.FLOAT
            else f"(({type})ac_power({left}, {right}, 0))"
        )
    if operator == "mod":
        return f"(({type})ac_mod({left}, {right}))"
    if tree.check_overflow and operator in CHECKED and structure.kind is Kind.SIGNED:
        return f"AC_CHECKED({CHECKED[operator]}, {type}, {left}, {right})"
    return f"({left} {INFIX[operator]} {right})"


def modular(operator: str, type: str, modulus: int, left: str, right: str) -> str:
    """The result is reduced: with a modulus of 10, 3 - 5 is 8 (RM 3.5.4(19))."""
    if modulus & (modulus - 1) == 0:
        exact = f"ac_power({left}, {right}, 0)" if operator == "**" else f"((u64){left} {INFIX[operator]} {right})"
        return f"(({type})({exact} & {modulus - 1}UL))"
    if operator == "**":
        return f"(({type})ac_power({left}, {right}, {modulus}))"
    return f"(({type})ac_mod((i64){left} {INFIX[operator]} (i64){right}, {modulus}))"


def shift(c: File, tree: ir.Operation, operand: str, amount: str) -> str:
    """RM B.2(9). In C, a shift by the whole width is undefined."""
    bits = tree.subtype.type.structure.bits
    word = f"(u64)(u{bits}){operand}"
    if tree.operator == "shift_right_arithmetic":
        result = f"(i{bits}){operand} >> ({amount} < {bits} ? {amount} : {bits - 1})"
    elif tree.operator.startswith("shift"):
        result = f"{amount} < {bits} ? {word} {'<<' if tree.operator == 'shift_left' else '>>'} {amount} : 0"
    else:
        forward, back = ("<<", ">>") if tree.operator == "rotate_left" else (">>", "<<")
        result = f"{word} {forward} ({amount} & {bits - 1}) | {word} {back} (-{amount} & {bits - 1})"
    return f"(({storage.c_type(c, tree.subtype)})({result}))"

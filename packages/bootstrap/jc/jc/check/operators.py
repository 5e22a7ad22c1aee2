"""Unary and binary operators and assignments (JLS 15.14 to 15.26)."""

from dataclasses import replace

from jc import ir
from jc.check import constants
from jc.check.conversions import convert, promoted
from jc.check.pending import Pending
from jc.errors import CompileError
from jc.model import lattice
from jc.model.library import standard
from jc.model.types import BOOLEAN, BYTE, INT, SHORT, Primitive, Type, method_descriptor

SHIFTS = {"<<": "shl", ">>": "shr", ">>>": "ushr"}
ARITHMETIC = SHIFTS | {"+": "add", "-": "sub", "*": "mul", "/": "div", "%": "rem", "&": "and", "|": "or", "^": "xor"}


class Concatenation(ir.Invoke):
    """The final `toString` of a StringBuilder that a further `+` can still append to."""


def unary(symbol: str, operand: ir.Value) -> ir.Value:
    type_ = BOOLEAN if symbol == "!" else promoted(operand)
    operand = convert(operand, type_)
    if symbol == "+":
        return operand
    if symbol == "~":
        return binary("^", operand, ir.Constant(INT, -1))
    if symbol == "!":
        return constants.boolean(not operand.value) if isinstance(operand, ir.Constant) else ir.Not(BOOLEAN, operand)
    if isinstance(operand, ir.Constant):
        return binary("*", operand, ir.Constant(INT, -1))
    return ir.Operation(type_, type_.prefix + "neg", [operand])


def logical(decisive: bool, left: ir.Value, right: ir.Value) -> ir.Value:
    if isinstance(left, ir.Constant) and isinstance(right, ir.Constant):
        return left if left.value == decisive else right
    return ir.Logical(BOOLEAN, decisive, left, right)


def binary(symbol: str, left: ir.Value, right: ir.Value) -> ir.Value:
    if symbol not in ARITHMETIC:
        return compare(symbol, left, right)
    if symbol == "+" and (is_string(left.type) or is_string(right.type)):
        return concatenate(left, right)
    type_ = promoted(left) if symbol in SHIFTS else promoted(left, right)
    left, right = convert(left, type_), convert(right, INT if symbol in SHIFTS else type_)
    operation = ir.Operation(type_, type_.prefix + ARITHMETIC[symbol], [left, right])
    if isinstance(left, ir.Constant) and isinstance(right, ir.Constant):
        return constants.arithmetic(symbol, type_, left.value, right.value) or operation
    return operation


def compare(symbol: str, left: ir.Value, right: ir.Value) -> ir.Value:
    if symbol not in ("==", "!=") or isinstance(left.type, Primitive) or isinstance(right.type, Primitive):
        type_ = promoted(left, right)
        left, right = convert(left, type_), convert(right, type_)
    if isinstance(left, ir.Constant) and isinstance(right, ir.Constant):
        return constants.boolean(constants.AS_IN_PYTHON[symbol](left.value, right.value))
    return ir.Compare(BOOLEAN, symbol, left, right)


def is_string(type_: Type) -> bool:
    return not isinstance(type_, Primitive) and lattice.is_below(type_, standard("String"))


def concatenate(left: ir.Value, right: ir.Value) -> ir.Value:
    string, builder = standard("String"), standard("StringBuilder")
    if isinstance(left, ir.Constant) and isinstance(right, ir.Constant):
        return ir.Constant(string, constants.text(left) + constants.text(right))
    if isinstance(left, Concatenation):
        start = left.operands[0]
    else:
        constructor = next(each for each in builder.cls.methods["<init>"] if not each.parameters)
        start = append(ir.Construct(builder, constructor, None, None, []), left)
    member = ir.Member("invokevirtual", builder.cls.name, "toString", method_descriptor([], string))
    return Concatenation(string, member, [append(start, right)], string)


def append(builder: ir.Value, value: ir.Value) -> ir.Value:
    type_ = INT if value.type in (BYTE, SHORT) else value.type
    if not isinstance(type_, Primitive):
        type_ = standard("String" if is_string(type_) else "Object")
    descriptor, value = method_descriptor([type_], builder.type), convert(value, type_)
    return ir.call(builder.type, "invokevirtual", "java/lang/StringBuilder", "append", descriptor, builder, value)


def assign(symbol: str, target: ir.Value, right: Pending, postfix: bool) -> ir.Value:
    """`a[i()] += b` becomes `t = a; u = i(); t[u] = (T) (t[u] + b)`."""
    if isinstance(target, ir.Sequence):  # A static field after an expression.
        return replace(target, value=assign(symbol, target.value, right, postfix))
    if not isinstance(target, (ir.Local, ir.FieldValue, ir.Element)):
        raise CompileError("expected a variable before the assignment operator")
    if not symbol:
        return ir.assign(target, right.assign_to(target.type))
    steps: list[ir.Node] = []
    if not isinstance(target, ir.Local):
        target.operands = [ir.save(each, steps) for each in target.operands]
    old = ir.save(convert(target, target.type), steps) if postfix else target
    update = ir.assign(target, convert(binary(symbol, old, right.alone()), target.type))
    return ir.Sequence(target.type, [*steps, update], old) if postfix else ir.Sequence(target.type, steps, update)

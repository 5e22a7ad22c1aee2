"""Code for expressions."""

import struct
from dataclasses import replace

from jc import ir
from jc.emit import captures, control, synthetic
from jc.emit.assembler import Label
from jc.emit.frame import Frame
from jc.model.types import BOOLEAN, BYTE, CHAR, DOUBLE, FLOAT, INT, LONG, SHORT, VOID, Type, element_type, jvm_name

ARRAY_CODES: dict[Type, int] = {BOOLEAN: 4, CHAR: 5, FLOAT: 6, DOUBLE: 7, BYTE: 8, SHORT: 9, INT: 10, LONG: 11}
ARRAY_PREFIXES: dict[Type, str] = {BOOLEAN: "b", BYTE: "b", CHAR: "c", SHORT: "s"}
CONDITIONS = {"==": "eq", "!=": "ne", "<": "lt", "<=": "le", ">": "gt", ">=": "ge"}
OPPOSITES = {"==": "!=", "!=": "==", "<": ">=", "<=": ">", ">": "<=", ">=": "<"}


def push(frame: Frame, value: ir.Value) -> None:
    if not frame.reachable:
        return
    match value:
        case ir.Local() if value in frame.slots:
            frame.load(value)
        case ir.Local():
            push(frame, captures.find(frame.cls, value))
        case ir.Constant():
            constant(frame, value)
        case ir.Invoke() | ir.FieldValue():
            push_all(frame, value.operands)
            use(frame, value.member, value.operands, value.erased)
        case ir.Operation():
            named = frame.pool.named(jvm_name(value.named)) if value.named else b""
            frame.emit(value.instruction, value.type.size - push_all(frame, value.operands), named)
        case ir.Sequence():
            control.run(frame, ir.Block(value.steps))
            push(frame, value.value)
        case ir.Element():
            frame.emit(array_prefix(value.type) + "aload", value.type.size - push_all(frame, value.operands))
        case ir.Assign():
            assign(frame, value, keep=True)
        case ir.Construct():
            construct(frame, value)
        case ir.NewArray():
            new_array(frame, value.type, value.lengths)
        case ir.ArrayOf():
            filled_array(frame, value)
        case ir.Closure():
            synthetic.closure(frame, value)
        case ir.Choice():
            control.choose(
                frame, value.condition, lambda: push(frame, value.then), lambda: push(frame, value.otherwise)
            )
        case _:
            push(frame, ir.Choice(BOOLEAN, value, ir.Constant(BOOLEAN, 1), ir.Constant(BOOLEAN, 0)))


def push_all(frame: Frame, operands: list[ir.Value]) -> int:
    """Returns the number of slots that the operands take."""
    for each in operands:
        push(frame, each)
    return sum(each.type.size for each in operands)


def constant(frame: Frame, value: ir.Constant) -> None:
    if value.type.prefix == "i" and -0x8000 <= int(value.value) < 0x8000:
        frame.emit("sipush", 1, struct.pack(">h", value.value))
    else:
        frame.emit("ldc2_w" if value.type.size == 2 else "ldc_w", value.type.size, frame.pool.constant(value))


def use(frame: Frame, member: ir.Member, operands: list[ir.Value], result: Type) -> None:
    """Emits the instruction for a field or a method. The operands are already on the stack."""
    if member.host and member.host is not frame.cls:
        member = synthetic.accessor(frame.nest, member.host, member, operands, result)
    size = sum(each.type.size for each in operands)
    count = bytes([size, 0]) if member.instruction == "invokeinterface" else b""
    frame.emit(member.instruction, result.size - size, frame.pool.member(member) + count)


def assign(frame: Frame, node: ir.Assign, keep: bool) -> None:
    target, size = node.target, node.type.size
    below = 0 if isinstance(target, ir.Local) else push_all(frame, target.operands)
    push(frame, node.value)
    if keep:
        frame.emit(("dup2" if size == 2 else "dup") + (f"_x{below}" if below else ""), size)
    if isinstance(target, ir.Local):
        frame.store(target)
    elif isinstance(target, ir.Element):
        frame.emit(array_prefix(target.type) + "astore", -below - size)
    else:
        member = replace(target.member, instruction=target.member.instruction.replace("get", "put"))
        use(frame, member, [*target.operands, node.value], VOID)


def construct(frame: Frame, node: ir.Construct) -> None:
    cls, descriptor = node.constructor.owner, captures.constructor_descriptor(node.constructor)
    operands = [node.outer, *node.operands] if node.outer else [*captures.of_class(cls), *node.operands]
    if node.this:
        push(frame, ir.call(VOID, "invokespecial", cls.name, "<init>", descriptor, node.this, *operands))
    else:
        new_object(frame, cls.name, descriptor, operands)


def new_object(frame: Frame, name: str, descriptor: str, operands: list[ir.Value]) -> None:
    frame.emit("new", 1, frame.pool.named(name))
    frame.emit("dup", 1)
    constructor = frame.pool.member(ir.Member("invokespecial", name, "<init>", descriptor))
    frame.emit("invokespecial", -1 - push_all(frame, operands), constructor)


def array_prefix(element: Type) -> str:
    return ARRAY_PREFIXES.get(element, element.prefix)


def new_array(frame: Frame, array: Type, lengths: list[ir.Value]) -> None:
    count, element = push_all(frame, lengths), element_type(array)
    if count > 1:
        frame.emit("multianewarray", 1 - count, frame.pool.named(jvm_name(array)) + bytes([count]))
    elif element in ARRAY_CODES:
        frame.emit("newarray", 0, bytes([ARRAY_CODES[element]]))
    else:
        frame.emit("anewarray", 0, frame.pool.named(jvm_name(element)))


def filled_array(frame: Frame, node: ir.ArrayOf) -> None:
    new_array(frame, node.type, [ir.Constant(INT, len(node.elements))])
    store = array_prefix(element_type(node.type)) + "astore"
    for index, element in enumerate(node.elements):
        frame.emit("dup", 1)
        frame.emit(store, -1 - push_all(frame, [ir.Constant(INT, index), element]))


def branch(frame: Frame, condition: ir.Value, outcome: bool, label: Label) -> None:
    """Jumps if the condition has this outcome."""
    match condition:
        case ir.Compare():
            compare(frame, condition, outcome, label)
        case ir.Not():
            branch(frame, condition.operand, not outcome, label)
        case ir.Logical():
            end = Label()
            branch(frame, condition.left, condition.decisive, label if outcome == condition.decisive else end)
            branch(frame, condition.right, outcome, label)
            frame.place(end)
        case ir.Constant():
            if condition.value == outcome:
                frame.jump("goto", 0, label)
        case ir.Choice(_, test, then, otherwise):
            control.choose(
                frame,
                test,
                lambda: branch(frame, then, outcome, label),
                lambda: branch(frame, otherwise, outcome, label),
            )
        case ir.Sequence():
            control.run(frame, ir.Block(condition.steps))
            branch(frame, condition.value, outcome, label)
        case ir.Match(_, operand, _, variable):
            saved = ir.Local(operand.type)
            test = ir.Operation(BOOLEAN, "instanceof", [ir.assign(saved, operand)], variable.type)
            bind = ir.assign(variable, ir.Operation(variable.type, "checkcast", [saved], variable.type))
            matched = ir.Sequence(BOOLEAN, [bind], ir.Constant(BOOLEAN, 1))
            branch(frame, ir.Logical(BOOLEAN, False, test, matched), outcome, label)
        case _:
            push(frame, condition)
            frame.jump("ifne" if outcome else "ifeq", -1, label)


def compare(frame: Frame, node: ir.Compare, outcome: bool, label: Label) -> None:
    prefix, size = node.left.type.prefix, push_all(frame, [node.left, node.right])
    condition = CONDITIONS[node.operator if outcome else OPPOSITES[node.operator]]
    if prefix in ("i", "a"):
        frame.jump(f"if_{prefix}cmp{condition}", -size, label)
    else:
        # With NaN, cmpg gives 1 and cmpl gives -1. Either way the comparison must come out false.
        variant = "" if prefix == "l" else "g" if node.operator in ("<", "<=") else "l"
        frame.emit(f"{prefix}cmp{variant}", 1 - size)
        frame.jump("if" + condition, -1, label)

"""Calls and parameter passing (RM 6.4.1)."""

from __future__ import annotations

from ac import ir
from ac.emit import arrays, records, storage, values
from ac.emit.elaboration import Converted, IndirectCall
from ac.emit.file import File
from ac.model import layout
from ac.model.entities import Kind, Object


def call(c: File, tree: ir.Call) -> str:
    """The C call; or, if it has been made already so that parameters could be copied back, its result."""
    subprogram = tree.subprogram
    copy_back: list[str] = []
    arguments = [argument(c, tree, *each, copy_back) for each in zip(subprogram.parameters, tree.arguments)]
    if tree.through:
        function = f"(({storage.prototype(c, subprogram, '(*)')}){values.value(c, tree.through)})"
        c.used.add(IndirectCall(subprogram))
        if not tree.through.subtype.type.name:  # A value becomes one of an anonymous type without a conversion.
            c.used.add(Converted(subprogram.signature))
    else:
        function = storage.name(c, subprogram)
        c.used.add(subprogram)
    c.calls += 1
    result = f"{function}({', '.join(arguments)})"
    if not copy_back:
        return result
    if subprogram.result:
        result = c.save(storage.result_type(c, subprogram), result)
    else:
        c.write(result + ";")
    c.lines += copy_back
    return result if subprogram.result else ""


def argument(c: File, tree: ir.Call, parameter: Object, actual: ir.Expression, copy_back: list[str]) -> str:
    """The C argument. For an elementary `out` or `in out` parameter, adds the assignment that follows the call."""
    subtype, is_c = parameter.subtype, tree.subprogram.convention == "c"
    if is_c:
        layout.expose_target(actual)
    if subtype.type.kind is Kind.ARRAY:
        array = arrays.view(c, actual)
        return array.data if is_c else arrays.reference(array, subtype)
    if subtype.type.kind is Kind.RECORD:
        return values.address(c, actual) if is_c or storage.by_reference(parameter) else values.value(c, actual)
    if parameter.mode == "in":
        return values.value(c, actual)
    # The callee works on a copy: in `Next (Global)`, Global does not change until Next returns (RM 6.2(3)).
    while isinstance(actual, ir.Conversion):
        actual = actual.operand
    place = variable(c, actual)
    copy = c.save(storage.c_type(c, subtype), values.conversion(c, subtype, actual.subtype, place))
    copy_back.append(f"{place} = {values.conversion(c, actual.subtype, subtype, copy)};")
    return f"&{copy}"


def variable(c: File, name: ir.Expression) -> str:
    """An lvalue that still denotes the same variable after the call."""
    if isinstance(name, ir.Component):  # It may be a bit-field, which has no address.
        return records.member(c, name.record.subtype.type.record, records.stable(c, name.record), name.component)
    return records.stable(c, name)

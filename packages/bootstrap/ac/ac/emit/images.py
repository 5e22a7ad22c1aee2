"""The attributes Image and Value (RM 3.5)."""

from __future__ import annotations

from ac import ir
from ac.emit import arrays, storage, values
from ac.emit.file import File, string
from ac.errors import unsupported
from ac.model.entities import Kind, Structure


def table(c: File, structure: Structure) -> str:
    """The images of an enumeration type's literals."""
    if structure not in c.names:
        name = c.names[structure] = c.fresh("images")
        listed = ", ".join(string(each if each[0] == "'" else each.upper()) for each in structure.literals)
        c.declarations.append(f"static const char *const {name}[] = {{{listed}}};")
    return c.names[structure]


def image(c: File, value: ir.Image) -> arrays.View:
    structure, operand = value.operand.subtype.type.structure, values.value(c, value.operand)
    if structure.literals:
        text = c.save("void *", f"(void *){table(c, structure)}[{operand}]")
        return arrays.View(text, [(1, c.save("i32", f"__builtin_strlen({text})"))])
    function = {Kind.SIGNED: "signed", Kind.MODULAR: "unsigned"}.get(structure.kind)
    if not function and not (structure.is_character and structure.bits == 8):
        raise unsupported("image of a real number, a wide character or a composite value")
    buffer = storage.on_stack(c, "AC_IMAGE_SIZE")
    return arrays.View(buffer, [(1, c.save("i32", f"ac_{function or 'character'}_image((u8 *){buffer}, {operand})"))])


def value(c: File, value: ir.Value) -> str:
    structure, text = value.subtype.type.structure, arrays.view(c, value.operand)
    given = f"(u8 *){text.data}, {arrays.count(text.bounds)}"
    if structure.literals:
        return f"ac_enumeration_value({given}, {table(c, structure)}, {len(structure.literals)})"
    if structure.kind not in (Kind.SIGNED, Kind.MODULAR) or structure.high >= 2**63:
        raise unsupported("attribute Value of this type")
    return f"ac_integer_value({given}, {structure.low + 1}L - 1, {structure.high}L)"

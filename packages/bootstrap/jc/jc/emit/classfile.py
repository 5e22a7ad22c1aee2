"""The class file format (The Java Virtual Machine Specification, JVMS, chapter 4)."""

import math
import struct
from collections.abc import Iterable

from jc import ir
from jc.errors import CompileError
from jc.model.types import DOUBLE, FLOAT, LONG, Type

VERSION = 61
NUMBERS: dict[Type, tuple[str, str]] = {LONG: ("Long", ">q"), FLOAT: ("Float", ">f"), DOUBLE: ("Double", ">d")}
FLAGS = {
    "public": 0x1, "private": 0x2, "protected": 0x4, "static": 0x8, "final": 0x10, "synchronized": 0x20, "super": 0x20,
    "volatile": 0x40, "bridge": 0x40, "transient": 0x80, "varargs": 0x80, "native": 0x100, "interface": 0x200,
    "abstract": 0x400, "synthetic": 0x1000, "annotation": 0x2000, "enum": 0x4000, "module": 0x8000,
}  # fmt: skip
TAGS = {
    "Utf8": 1, "Integer": 3, "Float": 4, "Long": 5, "Double": 6, "Class": 7, "String": 8, "Fieldref": 9,
    "Methodref": 10, "InterfaceMethodref": 11, "NameAndType": 12, "Module": 19, "Package": 20,
}  # fmt: skip


def u2(number: int) -> bytes:
    if number > 0xFFFF:
        raise CompileError("too large for a class file")
    return number.to_bytes(2, "big")


def table(entries: Iterable[bytes]) -> bytes:
    entries = list(entries)
    return u2(len(entries)) + b"".join(entries)


def flags(modifiers: set[str]) -> bytes:
    return u2(sum(FLAGS.get(each, 0) for each in modifiers))


class Pool:
    """The constant pool. Each method returns the index of an entry, as two bytes."""

    def __init__(self) -> None:
        self.indexes: dict[bytes, bytes] = {}
        self.count = 1

    def add(self, kind: str, content: bytes) -> bytes:
        entry = bytes([TAGS[kind]]) + content
        if entry not in self.indexes:
            self.indexes[entry] = u2(self.count)
            self.count += 2 if kind in ("Long", "Double") else 1
        return self.indexes[entry]

    def text(self, text: str) -> bytes:
        if not text.isascii() and max(text) > "\uffff":
            raise CompileError("not supported: supplementary character in a name")
        encoded = text.encode("utf-8", "surrogatepass").replace(b"\0", b"\xc0\x80")
        return self.add("Utf8", u2(len(encoded)) + encoded)

    def named(self, name: str, kind: str = "Class") -> bytes:
        return self.add(kind, self.text(name))

    def member(self, member: ir.Member) -> bytes:
        kind = "Fieldref" if member.descriptor[0] != "(" else "InterfaceMethodref" if member.interface else "Methodref"
        signature = self.add("NameAndType", self.text(member.name) + self.text(member.descriptor))
        return self.add(kind, self.named(member.owner) + signature)

    def constant(self, constant: ir.Constant) -> bytes:
        value = constant.value
        if isinstance(value, str):
            return self.named(value, "String")
        kind, layout = NUMBERS.get(constant.type, ("Integer", ">i"))
        return self.add(kind, struct.pack(layout, math.nan if math.isnan(value) else value))  # NaN has one encoding.

    def attribute(self, name: str, content: bytes) -> bytes:
        return self.text(name) + struct.pack(">I", len(content)) + content


class ClassFile:
    def __init__(self, name: str, modifiers: set[str], supertypes: list[str]) -> None:
        self.name = name
        self.pool = pool = Pool()
        superclass = pool.named(supertypes[0]) if supertypes else u2(0)
        self.header = flags(modifiers) + pool.named(name) + superclass + table(map(pool.named, supertypes[1:]))
        self.fields: dict[tuple[str, str], bytes] = {}
        self.methods: dict[tuple[str, str], bytes] = {}
        self.attributes: list[bytes] = []

    def add_member(self, modifiers: set[str], name: str, descriptor: str, attributes: list[bytes]) -> None:
        members = self.methods if descriptor[0] == "(" else self.fields
        if (name, descriptor) in members:
            raise CompileError(f"{name} is declared twice")
        members[name, descriptor] = (
            flags(modifiers) + self.pool.text(name) + self.pool.text(descriptor) + table(attributes)
        )

    def add_attribute(self, name: str, content: bytes) -> None:
        self.attributes.append(self.pool.attribute(name, content))

    def encode(self) -> bytes:
        start = b"\xca\xfe\xba\xbe" + u2(0) + u2(VERSION) + u2(self.pool.count) + b"".join(self.pool.indexes)
        return start + self.header + table(self.fields.values()) + table(self.methods.values()) + table(self.attributes)

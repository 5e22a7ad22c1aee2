"""Instructions, labels and the Code attribute (JVMS 4.7.3, 6.5). Instructions that cannot be reached are dropped."""

import struct
from dataclasses import dataclass

from jc import ir
from jc.emit.classfile import Pool, table, u2
from jc.errors import CompileError

# Runs of consecutive opcodes.
RUNS = {
    1: "aconst_null",
    17: "sipush ldc ldc_w ldc2_w iload lload fload dload aload",
    42: "aload_0",
    46: "iaload laload faload daload aaload baload caload saload istore lstore fstore dstore astore",
    79: "iastore lastore fastore dastore aastore bastore castore sastore",
    87: "pop pop2 dup dup_x1 dup_x2 dup2 dup2_x1 dup2_x2",
    96: "iadd ladd fadd dadd isub lsub fsub dsub imul lmul fmul dmul idiv ldiv fdiv ddiv irem lrem frem drem",
    116: "ineg lneg fneg dneg ishl lshl ishr lshr iushr lushr iand land ior lor ixor lxor",
    133: "i2l i2f i2d l2i l2f l2d f2i f2l f2d d2i d2l d2f i2b i2c i2s lcmp fcmpl fcmpg dcmpl dcmpg",
    153: "ifeq ifne iflt ifge ifgt ifle if_icmpeq if_icmpne if_icmplt if_icmpge if_icmpgt if_icmple",
    165: "if_acmpeq if_acmpne goto",
    171: "lookupswitch ireturn lreturn freturn dreturn areturn return getstatic putstatic getfield putfield",
    182: "invokevirtual invokespecial invokestatic invokeinterface",
    187: "new newarray anewarray arraylength athrow checkcast instanceof monitorenter monitorexit wide multianewarray",
}
OPCODES = {name: opcode for first, names in RUNS.items() for opcode, name in enumerate(names.split(), first)}
FINAL = {"goto", "lookupswitch", "athrow", "ireturn", "lreturn", "freturn", "dreturn", "areturn", "return"}


@dataclass
class Label:
    address: int = 0
    depth: int | None = None  # Of the stack. None until something jumps here.


class Assembler:
    def __init__(self, pool: Pool) -> None:
        self.pool = pool
        self.code = bytearray()
        self.reachable = True
        self.depth = 0
        self.max_depth = 0
        self.slots: dict[ir.Local, int] = {}  # A slot is never reused.
        self.frame_size = 0
        self.offsets: list[tuple[int, int, int, Label]] = []  # To fill in: position, size, origin, destination.
        self.handlers: list[bytes] = []
        self.lines: dict[int, int] = {}

    def emit(self, instruction: str, growth: int, operands: bytes = b"") -> None:
        """`growth` is the change in the depth of the stack."""
        if self.reachable:
            self.code.append(OPCODES[instruction])
            self.code += operands
            self.depth += growth
            self.max_depth = max(self.max_depth, self.depth)
            self.reachable = instruction not in FINAL

    def allocate(self, local: ir.Local) -> int:
        if local not in self.slots:
            self.slots[local] = self.frame_size
            self.frame_size += local.type.size
        return self.slots[local]

    def load(self, local: ir.Local) -> None:
        self.access(local.type.prefix + "load", local.type.size, self.allocate(local))

    def store(self, local: ir.Local) -> None:
        self.access(local.type.prefix + "store", -local.type.size, self.allocate(local))

    def access(self, instruction: str, growth: int, slot: int) -> None:
        if (instruction, slot) == ("aload", 0):
            self.emit("aload_0", growth)
        elif slot < 256:
            self.emit(instruction, growth, bytes([slot]))
        else:
            self.emit("wide", growth, bytes([OPCODES[instruction]]) + u2(slot))

    def jump(self, instruction: str, growth: int, label: Label) -> None:
        if self.reachable:
            self.emit(instruction, growth)
            self.offset(2, len(self.code) - 1, label)

    def switch(self, labels: dict[int, Label], default: Label) -> None:
        if self.reachable:
            origin = len(self.code)
            self.emit("lookupswitch", -1, bytes(3 - origin % 4))
            self.offset(4, origin, default)
            self.code += struct.pack(">i", len(labels))
            for key in sorted(labels):
                self.code += struct.pack(">i", key)
                self.offset(4, origin, labels[key])

    def offset(self, size: int, origin: int, label: Label) -> None:
        label.depth = self.depth
        self.offsets.append((len(self.code), size, origin, label))
        self.code += bytes(size)

    def place(self, label: Label) -> None:
        label.address = len(self.code)
        if label.depth is not None:
            self.reachable, self.depth = True, label.depth

    def start_handler(self, bounds: list[int], caught: str | None) -> None:
        """Handles a class of exceptions, or all, here. `bounds` alternates between starts and ends of ranges."""
        for start, end in zip(bounds[::2], bounds[1::2]):
            if start < end:
                self.handlers.append(
                    u2(start) + u2(end) + u2(len(self.code)) + (self.pool.named(caught) if caught else u2(0))
                )
                self.reachable, self.depth, self.max_depth = True, 1, max(self.max_depth, 1)

    def attribute(self) -> bytes:
        for position, size, origin, label in self.offsets:
            if size == 2 and abs(label.address - origin) > 0x7FFF:
                raise CompileError("not supported: jump over more than 32 KB of code")
            self.code[position : position + size] = (label.address - origin).to_bytes(size, "big", signed=True)
        lines = table(u2(address) + u2(line) for address, line in self.lines.items() if address < len(self.code))
        sizes = u2(self.max_depth) + u2(self.frame_size) + u2(0) + u2(len(self.code))
        tables = table(self.handlers) + table([self.pool.attribute("LineNumberTable", lines)])
        return self.pool.attribute("Code", sizes + self.code + tables)

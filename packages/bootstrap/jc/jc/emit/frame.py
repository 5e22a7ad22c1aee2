"""The emitter's state."""

from dataclasses import dataclass, field
from itertools import count

from jc import ir
from jc.emit.assembler import Assembler, Label
from jc.emit.classfile import ClassFile
from jc.model.symbols import Class


class Nest:
    """The class files of a top-level class. They may use each other's private members (JVMS 5.4.4)."""

    def __init__(self) -> None:
        self.files: dict[str, ClassFile] = {}
        self.numbers = count(1)  # For the names of synthetic methods and classes.


@dataclass
class Region:
    """A block or the body of a `try` that is being emitted."""

    node: ir.Node
    end: Label = field(default_factory=Label)
    bounds: list[int] = field(default_factory=list)  # See Assembler.start_handler.


class Frame(Assembler):
    """A method that is being emitted, for code that is written in `cls`."""

    def __init__(self, nest: Nest, cls: Class, file: ClassFile) -> None:
        super().__init__(file.pool)
        self.nest = nest
        self.cls = cls
        self.regions: list[Region] = []

"""Assembles the class files of a top-level class and of all the classes in it."""

from collections.abc import Callable
from dataclasses import replace

from jc import ir
from jc.check import bodies, creation, names
from jc.check.pending import Typed
from jc.emit import captures, control, synthetic
from jc.emit.classfile import ClassFile, flags, table, u2
from jc.emit.frame import Frame, Nest
from jc.errors import CompileError
from jc.model.library import standard
from jc.model.symbols import Class, Method
from jc.model.types import VOID, Type, descriptor
from jc.parse import syntax

# HotSpot needs these annotations on the methods of java.base. All others are dropped.
ANNOTATIONS = {
    "@CallerSensitive": "Ljdk/internal/reflect/CallerSensitive;",
    "@IntrinsicCandidate": "Ljdk/internal/vm/annotation/IntrinsicCandidate;",
}

Report = Callable[[int, str], None]
"""Receives the line and the message for a method that cannot be compiled."""


def compile_nest(top: Class, report: Report) -> list[ClassFile]:
    nest = Nest()
    for cls in top.nest:  # The list grows as local classes are found.
        ClassEmitter(nest, cls, report).emit()
    for cls in top.nest:
        describe_nesting(nest.files[cls.name], cls)
    host, *others = nest.files.values()
    host.add_attribute("NestMembers", table(host.pool.named(each.name) for each in others))
    for each in others:
        each.add_attribute("NestHost", each.pool.named(host.name))
    return [host, *others]


def class_modifiers(cls: Class) -> set[str]:
    """An enum is abstract or final without saying so."""
    if "enum" not in cls.modifiers:
        return cls.modifiers
    if any(each.is_abstract for each in cls.all_methods()):
        return cls.modifiers | {"abstract"}
    values = [each.tree.value for each in cls.fields.values() if "enum" in each.modifiers]
    return (
        cls.modifiers
        if any(isinstance(each, syntax.New) and each.body for each in values)
        else cls.modifiers | {"final"}
    )


def describe_nesting(file: ClassFile, cls: Class) -> None:
    """The attributes behind Class.getSimpleName and Class.getEnclosingClass."""
    pool, entries = file.pool, []
    for each in cls.top.nest:
        if each.outer and cls in (each, each.outer):
            outer = u2(0) if each.is_local else pool.named(each.outer.name)
            name = pool.text(each.tree.name) if each.tree.name else u2(0)
            entries.append(pool.named(each.name) + outer + name + flags(class_modifiers(each)))
    file.add_attribute("InnerClasses", table(entries))
    if cls.is_local and cls.outer:
        file.add_attribute("EnclosingMethod", pool.named(cls.outer.name) + u2(0))


class ClassEmitter:
    def __init__(self, nest: Nest, cls: Class, report: Report) -> None:
        self.nest = nest
        self.cls = cls
        self.report = report
        modifiers = {"public" if each == "protected" else each for each in class_modifiers(cls)} - {"private", "static"}
        if not cls.is_interface:
            modifiers.add("super")
        if cls.name in nest.files:
            raise CompileError(f"{cls.name} is declared twice")
        self.file = nest.files[cls.name] = ClassFile(cls.name, modifiers, [each.cls.name for each in cls.supertypes])
        self.captured = captures.of_class(cls)
        self.captured_fields = synthetic.keep_captured(self.file, cls.this, self.captured)

    def emit(self) -> None:
        cls, file, pool = self.cls, self.file, self.file.pool
        for field in cls.fields.values():
            value = names.constant(field)
            attributes = [pool.attribute("ConstantValue", pool.constant(value))] if value else []
            file.add_member(field.modifiers, field.name, descriptor(field.type), attributes)
        if bodies.initializing_members(cls, True):
            code = self.code("<clinit>", cls.tree.line, [], [], lambda: bodies.static_initializer(cls))
            file.add_member({"static"}, "<clinit>", "()V", [code])
        for method in cls.all_methods():
            self.add_method(method)
        synthetic.add_bridges(self.nest, cls)
        file.add_attribute("SourceFile", pool.text(cls.file.path.name))
        if "record" in cls.modifiers:
            components = [each for each in cls.fields.values() if not each.is_static]
            entries = [pool.text(each.name) + pool.text(descriptor(each.type)) + table([]) for each in components]
            file.add_attribute("Record", table(entries))

    def add_method(self, method: Method) -> None:
        pool, is_constructor = self.file.pool, method.name == "<init>"
        captured = self.captured if is_constructor else []

        def check() -> ir.Function:
            # Captured variables are stored first: the superclass's constructor may call a method that uses them.
            function = bodies.method_body(method)
            return replace(function, body=ir.Block([*map(ir.assign, self.captured_fields, captured), function.body]))

        attributes = []
        if method.tree.body:
            leading = [] if method.is_static else [self.cls.this, *captured]
            attributes.append(self.code(method.name, method.tree.body.line(), leading, method.parameters, check))
        if kept := [
            pool.text(name) + table([]) for modifier, name in ANNOTATIONS.items() if modifier in method.modifiers
        ]:
            attributes.append(pool.attribute("RuntimeVisibleAnnotations", table(kept)))
        modifiers = method.modifiers | {"varargs"} if method.is_varargs else method.modifiers
        signature = captures.constructor_descriptor(method) if is_constructor else method.descriptor
        self.file.add_member(modifiers, method.name, signature, attributes)

    def code(
        self, name: str, line: int, leading: list[ir.Local], parameters: list[Type], check: Callable[[], ir.Function]
    ) -> bytes:
        """A method that cannot be compiled is reported, and throws the same message if it is ever called."""
        try:
            return control.code(Frame(self.nest, self.cls, self.file), leading, check())
        except CompileError as error:
            message = f"{self.cls.name}.{name}: {error}"
            self.report(error.line or line, message)
        text = Typed(ir.Constant(standard("String"), f"not compiled by jc: {message}"))
        failure = ir.Throw(creation.new(self.cls.scope, standard("UnknownError"), False, [text]).alone())
        stub = ir.Function([ir.Local(each) for each in parameters], VOID, failure)
        return control.code(Frame(self.nest, self.cls, self.file), leading, stub)

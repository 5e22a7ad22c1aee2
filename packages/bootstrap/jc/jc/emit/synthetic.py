"""Methods and classes that are not in the source: those of lambdas, accessors and bridges."""

from dataclasses import replace

from jc import ir
from jc.check import conversions
from jc.emit import captures, control, values
from jc.emit.classfile import ClassFile
from jc.emit.frame import Frame, Nest
from jc.model import members
from jc.model.library import standard
from jc.model.symbols import Class, Method
from jc.model.types import NULL, VOID, Type, erasure, method_descriptor


def returning(parameters: list[ir.Local], result: Type, value: ir.Value) -> ir.Function:
    return ir.Function(parameters, result, value if result is VOID else ir.Return(conversions.convert(value, result)))


def static_method(nest: Nest, cls: Class, prefix: str, function: ir.Function) -> ir.Member:
    file, name = nest.files[cls.name], f"{prefix}${next(nest.numbers)}"
    descriptor = method_descriptor([each.type for each in function.parameters], function.result)
    code = control.code(Frame(nest, cls, file), [], function)
    file.add_member({"private", "static", "synthetic"}, name, descriptor, [code])
    return ir.Member("invokestatic", cls.name, name, descriptor, cls.is_interface)


def adapter(
    method: Method, target: ir.Member, leading: list[ir.Value], expected: list[Type], result: Type
) -> ir.Function:
    """Implements a method by casting its arguments to the expected types and calling `target`."""
    parameters = [ir.Local(each) for each in method.erased]
    call = ir.Invoke(result, target, leading + list(map(conversions.convert, parameters, expected)), erasure(result))
    return returning(parameters, method.result, call)


def keep_captured(file: ClassFile, this: ir.Local, captured: list[ir.Local]) -> list[ir.FieldValue]:
    """Declares the fields for captured variables."""
    fields = [captures.field(file.name, this, captured, each) for each in captured]
    for each in fields:
        file.add_member({"final", "synthetic"}, each.member.name, each.member.descriptor, [])
    return fields


def closure(frame: Frame, node: ir.Closure) -> None:
    """Pushes a lambda. Its body becomes a static method, and a new class passes the captured variables to that."""
    nest, cls, function = frame.nest, frame.cls, node.function
    captured = captures.of_closure(node)
    body = static_method(nest, cls, "lambda", replace(function, parameters=captured + function.parameters))
    interfaces = [each.cls.name for each in members.classes_of(node.type) if each.cls.is_interface]
    file = ClassFile(f"{cls.name}$${body.name}", {"final", "super", "synthetic"}, ["java/lang/Object", *interfaces])
    nest.files[file.name] = file
    this = ir.Local(standard("Object"))
    fields = keep_captured(file, this, captured)

    def add(name: str, descriptor: str, implementation: ir.Function) -> None:
        file.add_member({"public"}, name, descriptor, [control.code(Frame(nest, cls, file), [this], implementation)])

    for descriptor, method in {each.descriptor: each for each in node.methods}.items():
        expected = [each.type for each in function.parameters]
        add(method.name, descriptor, adapter(method, body, [*fields], expected, function.result))
    constructor = method_descriptor([each.type for each in captured], VOID)
    start = ir.call(VOID, "invokespecial", "java/lang/Object", "<init>", "()V", this)
    add("<init>", constructor, ir.Function(captured, VOID, ir.Block([start, *map(ir.assign, fields, captured)])))
    values.new_object(frame, file.name, constructor, [*captured])


def accessor(nest: Nest, host: Class, member: ir.Member, operands: list[ir.Value], result: Type) -> ir.Member:
    """Moves an instruction into the enclosing class that may use a protected member, or `super`."""
    types = [conversions.jvm_type(each) for each in operands]
    parameters = [ir.Local(standard("Object") if each is NULL else each) for each in types]
    passed: list[ir.Value] = [
        ir.NULL_VALUE if each is NULL else parameter for each, parameter in zip(types, parameters)
    ]
    return static_method(nest, host, "access", returning(parameters, result, ir.Invoke(result, member, passed, result)))


def add_bridges(nest: Nest, cls: Class) -> None:
    """For the JVM, a method overrides only those with the same descriptor. A bridge stands in for each other one."""
    file = nest.files[cls.name]
    for overridden in [each for ancestor in cls.ancestors if ancestor is not cls for each in ancestor.all_methods()]:
        method = bridge_target(cls, overridden)
        if method and (method.name, overridden.descriptor) not in file.methods:
            is_inherited = method.owner is not cls and not method.is_abstract
            kind = "special" if is_inherited else "interface" if cls.is_interface else "virtual"
            owner = cls.supertypes[0].cls if is_inherited else cls
            target = ir.Member("invoke" + kind, owner.name, method.name, method.descriptor, owner.is_interface)
            function = adapter(overridden, target, [cls.this], method.erased, method.result)
            modifiers = method.modifiers & {"public", "protected"} | {"bridge", "synthetic"}
            code = control.code(Frame(nest, cls, file), [cls.this], function)
            file.add_member(modifiers, method.name, overridden.descriptor, [code])


def bridge_target(cls: Class, overridden: Method) -> Method | None:
    """The overriding method, if its descriptor differs and no superclass has the bridge already."""
    for method in members.methods(cls, overridden.name) if can_override(cls, overridden) else []:
        differs = method.descriptor != overridden.descriptor and members.same_signature(cls, method, overridden)
        if differs and (
            method.owner is cls or not (method.owner.is_interface or inherits_bridge(cls, method, overridden))
        ):
            return method
    return None


def inherits_bridge(cls: Class, method: Method, overridden: Method) -> bool:
    superclass = cls.supertypes[0].cls
    return any(
        each.descriptor == overridden.descriptor
        and can_override(superclass, each)
        and members.same_signature(superclass, method, each)
        for ancestor in superclass.ancestors
        for each in ancestor.methods.get(method.name, [])
    )


def can_override(cls: Class, method: Method) -> bool:
    if method.is_static or method.name == "<init>" or cls.is_interface and not method.owner.is_interface:
        return False
    return members.inherits(cls, method.modifiers, method.owner)

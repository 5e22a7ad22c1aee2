"""The meaning of names in expressions: variables, fields, types and packages (JLS 6.5, 15.11)."""

from __future__ import annotations

from dataclasses import dataclass

from jc import ir
from jc.check import conversions, expressions
from jc.errors import CompileError
from jc.model import members
from jc.model.library import standard
from jc.model.scopes import Scope
from jc.model.symbols import Class, Field, Method
from jc.model.types import INT, ArrayType, ClassType, Primitive, Type, as_class, descriptor, erasure, jvm_name
from jc.parse import syntax

field_constants: dict[Field, ir.Constant | None] = {}


@dataclass
class Receiver:
    """What stands before the dot: a value, only a type, or the `super` of a class."""

    site: Type
    value: ir.Value | None = None
    super_of: Class | None = None

    def allows(self, scope: Scope, member: Field | Method) -> bool:
        return members.is_accessible(scope.cls, member, self.super_of.type if self.super_of else self.site)

    def host(self, scope: Scope, member: Field | Method) -> Class | None:
        return self.super_of or members.protected_host(scope.cls, member, self.site)

    def owner(self, member: Field | Method) -> Class:
        """The class that the instruction names (JLS 13.1)."""
        if not member.owner.supertypes:
            return member.owner
        return next(each.cls for each in members.classes_of(self.site) if member.owner in each.cls.ancestors)

    def operands(self, member: Field | Method) -> list[ir.Value]:
        if member.is_static:
            return []
        if self.value is None:
            raise CompileError(f"{member.name} is not static")
        return [conversions.convert(self.value, self.owner(member).raw)]

    def evaluated_before(self, member: Field | Method, use: ir.Value) -> ir.Value:
        """An expression in front of a static member is evaluated and dropped."""
        if member.is_static and self.value and not isinstance(self.value, ir.Local):
            return ir.Sequence(use.type, [self.value], use)
        return use


def receiver(scope: Scope, tree: syntax.Expression) -> Receiver:
    match tree:
        case syntax.Name("super"):
            return Receiver(scope.cls.supertypes[0], scope.cls.this, scope.cls)
        case syntax.Select(base, "super"):
            cls = as_class(receiver(scope, base).site).cls
            if cls.is_interface:
                return Receiver(scope.cls.ancestors[cls], scope.cls.this, scope.cls)
            return Receiver(cls.supertypes[0], cls.this, cls)
    found = meaning(scope, tree)
    if isinstance(found, str):
        raise CompileError(f"cannot find {found}")
    return Receiver(found.type, found) if isinstance(found, ir.Value) else Receiver(found)


def meaning(scope: Scope, tree: syntax.Expression) -> ir.Value | Type | str:
    """A name that is neither a variable nor a type is taken for a package."""
    match tree:
        case syntax.Name("this"):
            return scope.cls.this
        case syntax.Name(name):
            return variable(scope, name) or scope.find_type(name) or name
        case syntax.Select(base, "this"):
            return as_class(receiver(scope, base).site).cls.this
        case syntax.Select(base, "class"):
            return class_literal(receiver(scope, base).site)
        case syntax.Select(syntax.Name("super") | syntax.Select(_, "super") as base, name):
            return select_field(scope, receiver(scope, base), name) or name
        case syntax.Select(base, name):
            return select(scope, meaning(scope, base), name)
        case syntax.TypeExpression():
            return scope.resolve(tree.type)
    return expressions.value(scope, tree)


def variable(scope: Scope, name: str) -> ir.Value | None:
    around = scope
    while cls := around.enclosing:
        if local := around.variables.get(name):
            return local.constant or local
        if field := members.field(cls, name):
            return constant(field) or field_value(scope, Receiver(cls.type, cls.this), field)
        around = cls.around
    for cls in scope.file.static_imports(name) + scope.file.static_imports("*"):
        field = members.field(cls, name)
        if field and field.is_static and members.is_accessible(scope.cls, field, cls.raw):
            return select_field(scope, Receiver(cls.raw), name)
    return None


def select(scope: Scope, base: ir.Value | Type | str, name: str) -> ir.Value | Type | str:
    if isinstance(base, str):
        return scope.select_type(base, name)
    if isinstance(base, Type):
        return select_field(scope, Receiver(base), name) or scope.select_type(base, name)
    if name == "length" and isinstance(erasure(base.type), ArrayType):
        return ir.Operation(INT, "arraylength", [conversions.exact(base)])
    return select_field(scope, Receiver(base.type, base), name) or f"{base.type}.{name}"


def select_field(scope: Scope, base: Receiver, name: str) -> ir.Value | None:
    for each in members.classes_of(base.site):
        if field := members.field(each.cls, name):
            value = constant(field)
            if value and base.value and not field.is_static:
                return ir.Sequence(value.type, [conversions.non_null(base.value)], value)
            return base.evaluated_before(field, value or field_value(scope, base, field))
    return None


def field_value(scope: Scope, base: Receiver, field: Field) -> ir.FieldValue:
    instruction = "getstatic" if field.is_static else "getfield"
    member = ir.Member(
        instruction, base.owner(field).name, field.name, descriptor(field.type), host=base.host(scope, field)
    )
    type_ = members.instantiate(field.type, members.bindings(base.site, field))
    return ir.FieldValue(type_, member, base.operands(field), erasure(field.type))


def class_literal(named: Type) -> ir.Value:
    raw = standard("Class")
    type_ = ClassType(raw.cls, (conversions.boxed(named),))
    if isinstance(named, Primitive):
        return ir.FieldValue(
            type_, ir.Member("getstatic", jvm_name(standard(named.box)), "TYPE", descriptor(raw)), [], raw
        )
    return ir.Operation(type_, "ldc_w", [], named)


def constant(field: Field) -> ir.Constant | None:
    """The value of a constant field (JLS 4.12.4)."""
    if field not in field_constants:
        field_constants[field] = None  # A field that depends on itself is not constant.
        tree = field.tree.value
        if "final" in field.modifiers and tree and may_be_constant(tree):
            try:
                value = expressions.assigned(field.owner.scope, tree, field.type)
            finally:
                del field_constants[field]  # After an error, the next use must fail too.
            field_constants[field] = value if isinstance(value, ir.Constant) and value.type == field.type else None
    return field_constants[field]


def may_be_constant(tree: syntax.Expression) -> bool:
    kinds = (syntax.Literal, syntax.Name, syntax.Select, syntax.Unary, syntax.Binary, syntax.Conditional, syntax.Cast)
    parts = [each for each in vars(tree).values() if isinstance(each, syntax.Expression)]
    return isinstance(tree, kinds) and all(map(may_be_constant, parts))

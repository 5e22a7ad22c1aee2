"""Constructor calls: `new`, anonymous classes, `this(…)` and `super(…)` (JLS 15.9, 8.8.7.1)."""

from jc import ir
from jc.check import conversions, expressions, overloads
from jc.check.overloads import Candidate
from jc.check.pending import Pending, Typed
from jc.errors import CompileError
from jc.model import members
from jc.model.library import standard
from jc.model.scopes import Scope
from jc.model.symbols import Class, Method
from jc.model.types import VOID, ClassType, Type, as_class
from jc.parse import implicit, syntax


def prepare(scope: Scope, tree: syntax.New) -> Pending:
    if tree.outer:
        outer = conversions.non_null(expressions.value(scope, tree.outer))
        found = scope.select_type(outer.type, tree.type.name)
        if isinstance(found, str):
            raise CompileError(f"cannot find class {found}")
        type_ = scope.parameterize(as_class(found).cls, tree.type, outer.type)
    else:
        outer, type_ = None, as_class(scope.resolve(tree.type))
    arguments = [expressions.prepare(scope, each) for each in tree.arguments]
    return new(scope, type_, tree.type.arguments == [], arguments, outer, tree.body)


def new(
    scope: Scope,
    type_: ClassType,
    diamond: bool,
    arguments: list[Pending],
    outer: ir.Value | None = None,
    body: syntax.Class | None = None,
) -> Pending:
    cls = type_.cls
    outer = outer or enclosing_instance(scope.cls, cls)

    def candidate(constructor: Method) -> Candidate:
        if not diamond:
            bindings = None if type_.is_raw() else type_.bindings()
            return Candidate(constructor, bindings, [] if bindings is None else constructor.type_parameters, cls.type)
        around = members.supertype(outer.type, cls.outer) if outer and cls.outer else None
        inferred = cls.own_parameters + constructor.type_parameters
        return Candidate(constructor, around.bindings() if around else {}, inferred, cls.type)

    def assemble(constructor: Method, inferred: Type, values: list[ir.Value]) -> ir.Value:
        creation = ir.Construct(inferred if diamond else type_, constructor, None, outer, values)
        return anonymous(scope, body, creation) if body else creation

    found = constructors(scope, standard("Object").cls if cls.is_interface else cls, for_subclass=body is not None)
    return overloads.apply(cls.name, [candidate(each) for each in found], arguments, assemble)


def constructors(scope: Scope, cls: Class, for_subclass: bool = False) -> list[Method]:
    return [
        each
        for each in cls.methods.get("<init>", [])
        if members.is_accessible(scope.cls, each, cls.raw) or for_subclass and "protected" in each.modifiers
    ]


def enclosing_instance(user: Class | None, cls: Class) -> ir.Value | None:
    if not cls.is_inner_member:
        return None
    for each in user.outward() if user else []:
        if cls.outer in each.ancestors:
            return each.this
    raise CompileError(f"cannot find an enclosing instance for {cls.name}")


def anonymous(scope: Scope, body: syntax.Class, creation: ir.Construct) -> ir.Value:
    """Declares a subclass whose constructor passes on its arguments, including the superclass's enclosing instance."""
    parent = as_class(creation.type)
    cls = Class(body, scope, local=True)
    cls.modifiers |= parent.cls.modifiers & {"enum"}
    cls.supertypes = [standard("Object"), parent] if parent.cls.is_interface else [parent]
    outer = [creation.outer] if creation.outer else []
    constructor = Method(cls, implicit.empty_constructor(set()))
    constructor.parameters = [each.type for each in outer] + creation.constructor.erased
    constructor.forwards_to = creation.constructor
    cls.methods["<init>"] = [constructor]
    return ir.Construct(cls.type, constructor, None, None, outer + creation.operands)


def forward(cls: Class, target: Method, parameters: list[ir.Local]) -> ir.Value:
    """The call that the constructor of an anonymous class starts with."""
    operands: list[ir.Value] = list(parameters)
    outer = operands.pop(0) if target.owner.is_inner_member else None
    return ir.Construct(VOID, target, cls.this, outer, operands)


def chain(scope: Scope, tree: syntax.Call) -> ir.Value:
    """The call that any other constructor starts with."""
    cls = scope.cls
    target = cls.type if tree.name == "this" else cls.supertypes[0]
    outer = (
        conversions.non_null(expressions.value(scope, tree.base))
        if tree.base
        else enclosing_instance(cls.outer, target.cls)
    )
    arguments = [expressions.prepare(scope, each) for each in tree.arguments]
    if "enum" in cls.modifiers:
        arguments[:0] = [Typed(scope.variables["$name"]), Typed(scope.variables["$ordinal"])]

    def assemble(constructor: Method, result: Type, values: list[ir.Value]) -> ir.Value:
        return ir.Construct(result, constructor, cls.this, outer, values)

    type_arguments = [scope.resolve(each) for each in tree.type_arguments or []]
    candidates = [
        Candidate.of(each, target, type_arguments) for each in constructors(scope, target.cls, for_subclass=True)
    ]
    return overloads.apply(target.cls.name, candidates, arguments, assemble).alone()

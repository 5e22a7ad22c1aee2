"""Dispatches on the kind of expression, and checks the small kinds: arrays, casts, `instanceof` and `?:`."""

from jc import ir
from jc.check import calls, conversions, creation, flow, lambdas, literals, names, operators, references, switches
from jc.check.functional import Functional
from jc.check.pending import Alternatives, Pending, Typed
from jc.errors import CompileError
from jc.model.scopes import Scope
from jc.model.types import BOOLEAN, INT, NULL, Type, element_type, intersect
from jc.parse import syntax


def prepare(scope: Scope, tree: syntax.Expression) -> Pending:
    """Checks an expression whose target type will follow."""
    match tree:
        case syntax.Call():
            return calls.prepare(scope, tree)
        case syntax.New():
            return creation.prepare(scope, tree)
        case syntax.Conditional():
            return conditional(scope, tree)
        case syntax.Lambda():
            return lambdas.Lambda(scope, tree)
        case syntax.MethodReference():
            return references.MethodReference(scope, tree)
        case syntax.SwitchExpression():
            return switches.expression(scope, tree.switch)
    return Typed(standalone(scope, tree))


def value(scope: Scope, tree: syntax.Expression) -> ir.Value:
    """Checks an expression that has no target type."""
    return prepare(scope, tree).alone()


def assigned(scope: Scope, tree: syntax.Expression, target: Type) -> ir.Value:
    """Checks an expression whose target type is known."""
    if isinstance(tree, syntax.ArrayInitializer) and tree.type is None:
        return array(scope, tree, target)
    return prepare(scope, tree).assign_to(target)


def standalone(scope: Scope, tree: syntax.Expression) -> ir.Value:
    match tree:
        case syntax.Name() | syntax.Select():
            found = names.meaning(scope, tree)
            if not isinstance(found, ir.Value):
                raise CompileError(f"cannot find variable {found}")
            return found
        case syntax.Literal():
            return literals.value(tree.token)
        case syntax.Binary("&&" | "||"):
            decisive, left = tree.operator == "||", assigned(scope, tree.left, BOOLEAN)
            return operators.logical(
                decisive, left, assigned(flow.given(scope, left, not decisive), tree.right, BOOLEAN)
            )
        case syntax.Binary():
            return operators.binary(tree.operator, value(scope, tree.left), value(scope, tree.right))
        case syntax.Assignment():
            return operators.assign(tree.operator, value(scope, tree.target), prepare(scope, tree.value), tree.postfix)
        case syntax.Unary():
            return operators.unary(tree.operator, value(scope, tree.operand))
        case syntax.Index():
            indexed = conversions.exact(value(scope, tree.array))
            return ir.Element(element_type(indexed.type), [indexed, assigned(scope, tree.index, INT)])
        case syntax.Cast():
            return cast(prepare(scope, tree.operand), [scope.resolve(each) for each in tree.types])
        case syntax.InstanceOf():
            operand, tested = value(scope, tree.operand), scope.resolve(tree.type)
            if tree.binding:
                return ir.Match(BOOLEAN, operand, tree.binding, ir.Local(tested, scope.depth))
            return ir.Operation(BOOLEAN, "instanceof", [operand], tested)
        case syntax.NewArray():
            return ir.NewArray(scope.resolve(tree.type), [assigned(scope, each, INT) for each in tree.lengths])
        case syntax.ArrayInitializer() if tree.type:
            return array(scope, tree, scope.resolve(tree.type))
    raise CompileError("expected an expression")


def array(scope: Scope, tree: syntax.ArrayInitializer, type_: Type) -> ir.Value:
    return ir.ArrayOf(type_, [assigned(scope, each, element_type(type_)) for each in tree.elements])


def cast(operand: Pending, types: list[Type]) -> ir.Value:
    target = intersect(types)
    result = operand.assign_to(target) if isinstance(operand, Functional) else operand.alone()
    for each in reversed(types):
        result = conversions.convert(result, each)
    return result if isinstance(result, ir.Constant) and result.type == target else ir.Sequence(target, [], result)


def conditional(scope: Scope, tree: syntax.Conditional) -> Pending:
    condition = assigned(scope, tree.condition, BOOLEAN)
    then = prepare(flow.given(scope, condition, True), tree.then)
    otherwise = prepare(flow.given(scope, condition, False), tree.otherwise)

    def assemble(type_: Type, values: list[ir.Value]) -> ir.Value:
        if isinstance(condition, ir.Constant) and all(isinstance(each, ir.Constant) for each in values):
            return values[0 if condition.value else 1]
        return ir.Choice(type_, condition, *values)

    result = Alternatives([then, otherwise], assemble)
    # A conditional of numbers or booleans ignores its target.
    if all(
        isinstance(each, Typed) and (each.type is NULL or conversions.unboxed(each.type)) for each in result.options
    ):
        return Typed(result.alone())
    return result

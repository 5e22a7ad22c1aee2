"""Lambda expressions (JLS 15.27)."""

from jc import ir
from jc.check import expressions, flow, statements
from jc.check.functional import Functional, Signature
from jc.check.pending import Pending
from jc.model import subtyping
from jc.model.scopes import Scope
from jc.model.types import VOID, Type
from jc.parse import syntax, types


class Lambda(Functional):
    def __init__(self, scope: Scope, tree: syntax.Lambda) -> None:
        super().__init__(scope)
        self.tree = tree
        self.returns: list[ir.Return] = []  # One for each result. They get their values last.
        self.is_explicit = all(each.type != types.VAR for each in tree.parameters)
        if self.is_explicit:
            self.declared = [scope.resolve(each.type) for each in tree.parameters]
            self.check_body(self.declared)

    def has_shape(self, signature: Signature) -> bool:
        body, is_void = self.tree.body, signature.result is VOID
        if len(signature.parameters) != len(self.tree.parameters):
            return False
        if isinstance(body, syntax.Expression):
            return not is_void or isinstance(body, (syntax.Call, syntax.New, syntax.Assignment))
        if first := flow.first_return(body):
            return is_void == (first.value is None)
        return is_void or not flow.completes(body)

    def takes(self, parameters: list[Type]) -> bool:
        return all(map(subtyping.is_same, parameters, self.declared or []))

    def check_body(self, parameters: list[Type]) -> None:
        self.parameters = [ir.Local(each, self.scope.depth) for each in parameters]
        scope = self.scope.with_variables(
            {tree.name: each for tree, each in zip(self.tree.parameters, self.parameters)}
        )
        if isinstance(self.tree.body, syntax.Expression):
            self.body = self.add_result(expressions.prepare(scope, self.tree.body))
        else:
            self.body = statements.nested(scope, statements.Exits(self.add_result), self.tree.body)

    def add_result(self, result: Pending) -> ir.Node:
        self.results.append(result)
        self.returns.append(ir.Return(None))
        return self.returns[-1]

    def function(self, parameters: list[Type], result: Type) -> ir.Function:
        if result is VOID and self.results:
            return ir.Function(self.parameters, result, self.results[0].alone())
        for statement, pending in zip(self.returns, self.results):
            statement.value = pending.build(result)
        return ir.Function(self.parameters, result, self.body)

    def __str__(self) -> str:
        return "lambda"

"""Method references (JLS 15.13). Each becomes a lambda that makes the call."""

from jc import ir
from jc.check import calls, conversions, creation, names, overloads
from jc.check.functional import Functional, Signature
from jc.check.pending import Context, Mode, Pending, Typed
from jc.model import lattice, members, subtyping
from jc.model.scopes import Scope
from jc.model.types import INT, VOID, ArrayType, ClassType, Primitive, Type, as_class
from jc.parse import syntax


class MethodReference(Functional):
    def __init__(self, scope: Scope, tree: syntax.MethodReference) -> None:
        super().__init__(scope)
        self.name = tree.name
        self.type_arguments = [scope.resolve(each) for each in tree.type_arguments or []]
        self.base = base = names.receiver(scope, tree.base)
        self.before: list[ir.Node] = []
        if base.value and not base.super_of:  # The receiver is evaluated once, where the reference stands.
            base.value = ir.save(conversions.non_null(base.value), self.before)
            base.value.depth = scope.depth
        self.is_raw = not base.value and isinstance(base.site, ClassType) and base.site.is_raw()
        self.candidates: list[overloads.Candidate] = []
        if self.name == "new" and isinstance(base.site, ArrayType):
            self.make_exact([INT], base.site)
        else:
            self.find_candidates()

    def find_candidates(self) -> None:
        base, is_new = self.base, self.name == "new"
        methods = (
            creation.constructors(self.scope, as_class(base.site).cls)
            if is_new
            else calls.accessible(self.scope, base, self.name)
        )
        self.candidates = [calls.candidate(base, each, self.type_arguments) for each in methods]
        match self.candidates:
            case [only] if not (only.inferred or only.method.is_varargs or self.is_raw):
                receiver = [base.site] if self.is_unbound(only) else []
                parameters = [members.instantiate(each, only.bindings) for each in only.method.parameters]
                self.make_exact(
                    receiver + parameters, base.site if is_new else members.instantiate(only.result, only.bindings)
                )

    def make_exact(self, parameters: list[Type], result: Type) -> None:
        """The reference can mean only one method. Until the call is made, a variable stands for its result."""
        self.is_explicit = True
        self.expected = parameters
        self.results = [Typed(ir.Local(result))]

    def is_unbound(self, candidate: overloads.Candidate) -> bool:
        """Whether the first parameter is the receiver, as in String::length."""
        return not (self.base.value or self.name == "new" or candidate.method.is_static)

    def has_shape(self, signature: Signature) -> bool:
        count = len(signature.parameters)
        if self.is_explicit:
            return count == len(self.expected)
        return any(each.takes(count - self.is_unbound(each), each.method.is_varargs) for each in self.candidates)

    def takes(self, parameters: list[Type]) -> bool:
        if any(map(self.is_unbound, self.candidates)) and isinstance(parameters[0], Primitive):
            return False
        return all(map(Context(Mode.LOOSE).accepts, parameters, self.expected))

    def check_body(self, parameters: list[Type]) -> None:
        self.parameters = [ir.Local(each, self.scope.depth) for each in parameters]
        self.results = [self.call([Typed(each) for each in self.parameters])]

    def call(self, arguments: list[Pending]) -> Pending:
        site = self.base.site
        if self.name == "new":
            if isinstance(site, ArrayType):
                return Typed(ir.NewArray(site, [arguments[0].assign_to(INT)]))
            return creation.new(self.scope, as_class(site), self.is_raw, arguments)
        if not self.base.value and arguments and lattice.is_below(self.parameters[0].type, site):
            if self.is_raw:
                site = members.supertype(subtyping.capture(self.parameters[0].type), as_class(site).cls) or site
            base = names.Receiver(site, self.parameters[0])
            candidates = [calls.candidate(base, each.method, self.type_arguments) for each in self.candidates]
            chosen = overloads.choose(candidates, arguments[1:])
            if chosen and self.is_unbound(chosen[0]):
                return calls.call(self.scope, [base], self.name, arguments[1:], self.type_arguments)
        return calls.call(self.scope, [self.base], self.name, arguments, self.type_arguments)

    def function(self, parameters: list[Type], result: Type) -> ir.Function:
        if self.is_explicit:
            self.check_body(parameters)
        call = self.results[0]
        return ir.Function(self.parameters, result, call.alone() if result is VOID else ir.Return(call.build(result)))

    def build(self, target: Type) -> ir.Value:
        closure = super().build(target)
        return ir.Sequence(closure.type, self.before, closure)

    def __str__(self) -> str:
        return "method reference"

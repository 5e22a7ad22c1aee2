"""The syntax tree."""

from __future__ import annotations

from dataclasses import dataclass, field

from jc.parse.tokens import Tokens

# Types


@dataclass
class TypeName:
    """`a.B<C>.D` is D, qualified by B<C>, qualified by a. Primitive types and `var` are names too."""

    name: str
    qualifier: TypeName | None = None
    arguments: list[TypeTree] | None = None  # The empty list is the diamond.


@dataclass
class ArrayOf:
    element: TypeTree


@dataclass
class Wildcard:
    upper: TypeTree | None
    lower: TypeTree | None


TypeTree = TypeName | ArrayOf | Wildcard


# Expressions


class Expression:
    """Parentheses are not represented."""


@dataclass
class Literal(Expression):
    token: str


@dataclass
class Name(Expression):
    """An identifier, `this` or `super`."""

    name: str


@dataclass
class Select(Expression):
    """`base.name`, where the name may also be `this`, `super` or `class`."""

    base: Expression
    name: str


@dataclass
class TypeExpression(Expression):
    """A type before `::` or `.class` that cannot be read as a name, such as `int[]`."""

    type: TypeTree


@dataclass
class Index(Expression):
    array: Expression
    index: Expression


@dataclass
class Call(Expression):
    """A method call, or a constructor call if the name is `this` or `super`."""

    base: Expression | None
    name: str
    arguments: list[Expression]
    type_arguments: list[TypeTree] | None = None


@dataclass
class New(Expression):
    outer: Expression | None
    type: TypeName
    arguments: list[Expression]
    body: Class | None


@dataclass
class NewArray(Expression):
    type: TypeTree
    lengths: list[Expression]


@dataclass
class ArrayInitializer(Expression):
    type: TypeTree | None
    elements: list[Expression]


@dataclass
class Unary(Expression):
    operator: str
    operand: Expression


@dataclass
class Binary(Expression):
    operator: str
    left: Expression
    right: Expression


@dataclass
class Assignment(Expression):
    """`a = b` has no operator. `++a` is `a += 1`, and `a++` is the same with `postfix`."""

    operator: str
    target: Expression
    value: Expression
    postfix: bool = False


@dataclass
class Conditional(Expression):
    condition: Expression
    then: Expression
    otherwise: Expression


@dataclass
class Cast(Expression):
    types: list[TypeTree]
    operand: Expression


@dataclass
class InstanceOf(Expression):
    operand: Expression
    type: TypeTree
    binding: str | None


@dataclass
class Lambda(Expression):
    """A parameter without a type has the type `var`."""

    parameters: list[Variable]
    body: Expression | Block


@dataclass
class MethodReference(Expression):
    base: Expression
    name: str
    type_arguments: list[TypeTree] | None


@dataclass
class SwitchExpression(Expression):
    switch: Switch


# Statements


class Statement:
    line = 0


@dataclass
class Block(Statement):
    statements: list[Statement]


@dataclass
class Variables(Statement):
    variables: list[Variable]


@dataclass
class Evaluate(Statement):
    expression: Expression


@dataclass
class If(Statement):
    condition: Expression
    then: Statement
    otherwise: Statement


@dataclass
class Loop(Statement):
    """`for`, `while` or `do`."""

    start: list[Statement]
    condition: Expression
    step: list[Statement]
    body: Statement
    tests_first: bool = True


@dataclass
class ForEach(Statement):
    variable: Variable
    source: Expression
    body: Statement


@dataclass
class Labeled(Statement):
    label: str
    body: Statement


@dataclass
class Jump(Statement):
    """`break`, `continue`, `break LABEL` or `continue LABEL`."""

    text: str


@dataclass
class Exit(Statement):
    """`return`, `throw` or `yield`."""

    keyword: str
    value: Expression | None


@dataclass
class Case:
    """`default` has no labels. A case with an arrow ends in an explicit `break` or `yield`."""

    labels: list[Expression]
    body: list[Statement]


@dataclass
class Switch(Statement):
    selector: Expression
    cases: list[Case]


@dataclass
class Synchronized(Statement):
    lock: Expression
    body: Block


@dataclass
class Catch:
    types: list[TypeTree]
    name: str
    body: Block


@dataclass
class Try(Statement):
    resources: list[Variable]
    body: Block
    catches: list[Catch]
    cleanup: Block | None


# Declarations. Modifiers include the names of annotations, such as "@Native".


@dataclass
class Variable:
    """A field, a parameter or a local variable."""

    modifiers: set[str]
    type: TypeTree
    name: str
    value: Expression | None = None
    line: int = 0


@dataclass
class TypeParameter:
    name: str
    bounds: list[TypeTree]


@dataclass
class Method:
    """A method, or a constructor named <init>. The body is parsed only when it is compiled."""

    modifiers: set[str]
    type_parameters: list[TypeParameter]
    result: TypeTree
    name: str
    parameters: list[Variable]
    body: Tokens | None


@dataclass
class Initializer:
    modifiers: set[str]
    body: Block


@dataclass
class Class(Statement):
    """The modifiers include the kind: class, interface, enum, record or annotation. An anonymous class has no name."""

    modifiers: set[str]
    name: str
    members: list[Member]
    type_parameters: list[TypeParameter] = field(default_factory=list)
    superclass: TypeTree | None = None
    interfaces: list[TypeTree] = field(default_factory=list)


Member = Variable | Method | Initializer | Class


@dataclass
class Import:
    """`import a.b.C` has the path [a, b] and the name C. The name may be `*`."""

    static: bool
    path: list[str]
    name: str


@dataclass
class Unit:
    """A source file. The package is written with slashes."""

    package: str
    imports: list[Import]
    classes: list[Class]

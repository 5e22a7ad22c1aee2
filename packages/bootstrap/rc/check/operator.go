// This file checks operators. Each goes through its trait, and becomes built-in at the end if it has scalar operands.

package check

import (
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// operator is a unary, binary or compound assignment operator whose operands' types may still be unknown.
type operator struct {
	op          syntax.Op
	assigns     bool
	callee      *thir.Expr
	left, right *thir.Expr
	uncoerced   *types.Type // The type of the right side as it is written.
}

// operatorMethods names each operator's method. Except for comparisons, the trait's lang item has the same name.
var operatorMethods = [...]string{
	syntax.Add: "add", syntax.Sub: "sub", syntax.Mul: "mul", syntax.Div: "div", syntax.Rem: "rem",
	syntax.BitAnd: "bitand", syntax.BitOr: "bitor", syntax.BitXor: "bitxor", syntax.Shl: "shl", syntax.Shr: "shr",
	syntax.Eq: "eq", syntax.Ne: "ne", syntax.Lt: "lt", syntax.Le: "le", syntax.Gt: "gt", syntax.Ge: "ge",
	syntax.Neg: "neg", syntax.Not: "not",
}

func (o *operator) compares() bool { return syntax.Eq <= o.op && o.op <= syntax.Ge }

func (o *operator) method() (trait, method string) {
	method = operatorMethods[o.op]
	switch {
	case o.op == syntax.Eq || o.op == syntax.Ne:
		return "eq", method
	case o.compares():
		return "partial_ord", method
	case o.assigns:
		method += "_assign"
	}
	return method, method
}

// requireOperator registers the operator's trait, and returns the type of the result.
func (b *body) requireOperator(at syntax.Node, o *operator, operands ...*types.Type) *types.Type {
	trait, method := o.method()
	callee, signature := b.traitMethod(at, trait, method, operands...)
	o.callee = callee
	b.infer.Solve()
	return signature.Result()
}

func (b *body) unary(e *syntax.UnaryExpr, want expectation) *thir.Expr {
	if e.Op == syntax.Deref {
		return b.deref(e)
	}
	o := &operator{op: e.Op, left: b.expr(e.Operand, want)}
	t := b.known(e, o.left.Type)
	if !t.IsNumeric() && t != types.BoolType {
		t = b.requireOperator(e, o, t)
	}
	return node(e, t, o)
}

func (b *body) binary(e *syntax.BinaryExpr) *thir.Expr {
	if e.Op == syntax.And || e.Op == syntax.Or {
		left := b.coerced(e.Left, types.BoolType)
		leftDiverges := b.diverges
		right := b.coerced(e.Right, types.BoolType)
		b.diverges = leftDiverges
		return node(e, types.BoolType, &thir.Binary{Op: e.Op, Left: left, Right: right})
	}
	o := &operator{op: e.Op, left: b.expr(e.Left, anything)}
	if o.left.Type == types.NeverType {
		b.coerce(o.left, b.infer.NewVar())
	}
	result, builtin := b.rightOperand(e, o, e.Right)
	if builtin != nil {
		b.unify(e, builtin, result)
	}
	return node(e, result, o)
}

func (b *body) assignOp(e *syntax.AssignOpExpr) *thir.Expr {
	o := &operator{op: e.Op, assigns: true, left: b.expr(e.Left, anything)}
	b.rightOperand(e, o, e.Right)
	b.makeMutable(o.left)
	return node(e, types.Unit, o)
}

// rightOperand registers the trait with a variable for the right side, so that a single impl decides what that side is
// coerced to. It returns the trait's result, and the built-in operator's if there is one.
func (b *body) rightOperand(at syntax.Node, o *operator, e syntax.Expr) (result, builtin *types.Type) {
	left, right := o.left.Type, b.infer.NewVar()
	result = b.requireOperator(at, o, left, right)
	o.right = b.expr(e, hasType(right))
	o.uncoerced = o.right.Type
	b.coerce(o.right, b.resolve(right))
	return result, b.builtinResult(o, behindSharedRef(left), behindSharedRef(b.resolve(right)))
}

// builtinResult applies the rule for scalars, which settles `1 + x` although many impls match.
// It returns nil for other operands.
func (b *body) builtinResult(o *operator, left, right *types.Type) *types.Type {
	integers := left.IsInteger() && right.IsInteger()
	switch {
	case o.compares() && left.IsScalar() && right.IsScalar():
		b.unify(o.right, left, right)
		return types.BoolType
	case integers && (o.op == syntax.Shl || o.op == syntax.Shr):
		return left
	case integers || left.IsFloat() && right.IsFloat() || left == types.BoolType && right == left:
		b.unify(o.right, left, right)
		return left
	}
	return nil
}

func behindSharedRef(t *types.Type) *types.Type {
	if t.Kind == types.Ref && !t.Mutable {
		return t.Elem()
	}
	return t
}

func (b *body) assign(e *syntax.AssignExpr, want expectation) *thir.Expr {
	if !b.isPlace(e.Left) {
		return b.expr(b.desugarAssignment(e), want)
	}
	left := b.unread(e.Left, anything, true)
	return node(e, types.Unit, &thir.Assign{Left: left, Right: b.coerced(e.Right, left.Type)})
}

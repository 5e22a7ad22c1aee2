// This file ends inference, and writes the final types and operators into the tree.

package check

import (
	"slices"

	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// finish keeps rustc's order: obligations, fallback, obligations, casts, obligations.
func (b *body) finish(tree *thir.Body) {
	b.infer.Solve()
	b.fallback()
	b.infer.Solve()
	for _, cast := range b.casts {
		b.finishCast(cast.operand, cast.to)
	}
	b.infer.Solve()
	b.finishTree(tree)
	for _, nested := range b.nested {
		b.finishTree(nested)
	}
	tree.Nested, tree.Hidden = b.nested, b.infer.Hidden()
}

// fallback gives all undecided numbers and diverging expressions their default types at once.
func (b *body) fallback() {
	for _, v := range b.infer.Unbound() {
		switch v.Kind {
		case types.IntVar:
			b.infer.Unify(v, types.I32)
		case types.FloatVar:
			b.infer.Unify(v, b.floatFallback(v))
		}
	}
	diverged := types.Unit
	if b.root.Crate.Edition >= 2024 {
		diverged = types.NeverType
	}
	for _, v := range b.diverging {
		if b.infer.Shallow(v).Kind == types.Var {
			b.infer.Unify(v, diverged)
		}
	}
}

// floatFallback is f64, unless `f32: From<v>` is required.
func (b *body) floatFallback(v *types.Type) *types.Type {
	for _, pending := range b.infer.Pending() {
		p := pending.Predicate
		if p.Def != nil && p.Def.Lang == "From" && slices.Equal(b.infer.ResolveArgs(p.Args), types.Args{types.F32, v}) {
			return types.F32
		}
	}
	return types.F64
}

func (b *body) final(at syntax.Node, t *types.Type) *types.Type {
	if t = b.infer.Resolve(t); t.Has(types.HasVar) {
		syntax.Fail(at, "cannot infer the type `%s`", t)
	}
	return t
}

func (b *body) finishTree(tree *thir.Body) {
	tree.Walk(thir.Visitor{Expr: b.finishExpr, Pat: b.finishPattern})
	tree.Result = b.final(tree.Value, tree.Result)
}

func (b *body) finishPattern(p *thir.Pat) {
	p.Type = b.final(p, p.Type)
	if binding, ok := p.Kind.(*thir.BindingPat); ok {
		binding.Variable.Type = b.final(p, binding.Variable.Type)
	}
}

// finishExpr runs before the walk enters e, so the walk sees the nodes that replace an operator.
func (b *body) finishExpr(e *thir.Expr) {
	e.Type = b.final(e, e.Type)
	switch kind := e.Kind.(type) {
	case *thir.Const:
		kind.Value = b.final(e, kind.Value)
	case *thir.Coerce:
		if e.Type == types.NeverType {
			*e = *kind.Operand
			b.finishExpr(e)
		}
	case *operator:
		e.Kind = b.finishOperator(kind)
	case *thir.Deref:
		// An index whose type was unknown may have turned out to be the built-in one.
		p := b.overloaded[kind.Operand]
		if p.index != nil && isSequence(b.final(e, p.base.Type)) && b.final(e, p.index.Type) == types.Usize {
			e.Kind = &thir.Index{Base: p.base, Index: p.index}
		}
	}
}

// finishOperator looks at the right side before its coercion, as rustc does, so `pointer == &x` is a call.
func (b *body) finishOperator(o *operator) thir.ExprKind {
	if b.final(o.left, o.left.Type).IsScalar() && (o.right == nil || b.final(o.right, o.uncoerced).IsScalar()) {
		return o.builtin()
	}
	operands := []*thir.Expr{o.left, o.right}
	if o.right == nil {
		operands = operands[:1]
	}
	if o.assigns || o.compares() {
		operands[0] = borrowed(o.left, o.assigns)
	}
	if o.compares() {
		operands[1] = borrowed(o.right, false)
	}
	return &thir.Call{Callee: o.callee, Args: operands, Operator: true}
}

func (o *operator) builtin() thir.ExprKind {
	switch literal, _ := o.left.Kind.(*thir.Literal); {
	case o.assigns:
		return &thir.AssignOp{Op: o.op, Left: o.left, Right: o.right}
	case o.right != nil:
		return &thir.Binary{Op: o.op, Left: o.left, Right: o.right}
	case o.op == syntax.Neg && literal != nil:
		return &thir.Literal{Lit: literal.Lit, Negated: true}
	}
	return &thir.Unary{Op: o.op, Operand: o.left}
}

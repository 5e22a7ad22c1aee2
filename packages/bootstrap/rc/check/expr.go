// This file has the ways to check an expression, and hands each kind of expression to its rule.

package check

import (
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// expr checks an expression. The expectation guides inference, but the result need not meet it.
func (b *body) expr(e syntax.Expr, want expectation) *thir.Expr {
	before := b.diverges
	b.diverges = false
	typed := b.operation(e, want)
	typed.Type = b.resolve(typed.Type)
	b.diverges = b.diverges || before || typed.Type == types.NeverType
	return typed
}

// coerced checks an expression and coerces it to t.
func (b *body) coerced(e syntax.Expr, t *types.Type) *thir.Expr {
	typed := b.expr(e, hasType(t))
	b.coerce(typed, b.resolve(t))
	return typed
}

// exactly checks an expression that must have type t or diverge.
func (b *body) exactly(e syntax.Expr, t *types.Type) *thir.Expr {
	typed := b.expr(e, hasType(t))
	if typed.Type == types.NeverType {
		b.coerce(typed, t)
	}
	b.unify(e, t, typed.Type)
	return typed
}

// unread checks an expression whose value is not read. Naming a place of type `!` does not diverge.
func (b *body) unread(e syntax.Expr, want expectation, mutable bool) *thir.Expr {
	before := b.diverges
	typed := b.expr(e, want)
	if typed.Type == types.NeverType && b.isPlace(e) {
		b.diverges = before
	}
	if mutable {
		b.makeMutable(typed)
	}
	return typed
}

func (b *body) operation(e syntax.Expr, want expectation) *thir.Expr {
	switch e := e.(type) {
	case *syntax.PathExpr:
		return b.value(e, b.valuePath(e.Path))
	case *resolvedExpr:
		return b.value(e, b.instantiate(e, e.res))
	case *syntax.ParenExpr:
		return b.parenthesized(e, want)
	case *syntax.CallExpr:
		return b.call(e, want)
	case *syntax.MethodCallExpr:
		return b.methodCall(e, want)
	case *syntax.FieldExpr:
		return b.field(e)
	case *syntax.IndexExpr:
		return b.index(e)
	case *syntax.BorrowExpr:
		return b.borrow(e, want)
	case *syntax.UnaryExpr:
		return b.unary(e, want)
	case *syntax.BinaryExpr:
		return b.binary(e)
	case *syntax.AssignExpr:
		return b.assign(e, want)
	case *syntax.AssignOpExpr:
		return b.assignOp(e)
	case *syntax.CastExpr:
		return b.cast(e)
	}
	return b.construction(e, want)
}

func (b *body) construction(e syntax.Expr, want expectation) *thir.Expr {
	switch e := e.(type) {
	case *syntax.LitExpr:
		return node(e, b.literalType(e, want), &thir.Literal{Lit: e})
	case *syntax.TupleExpr:
		return b.tuple(e, want)
	case *syntax.ArrayExpr:
		return b.array(e, want)
	case *syntax.RepeatExpr:
		return b.repeat(e, want)
	case *syntax.StructExpr:
		return b.structLiteral(e, b.structPath(e.Path), want)
	case *syntax.RangeExpr:
		return b.rangeLiteral(e, want)
	case *syntax.ClosureExpr:
		return b.closure(e, want)
	case *syntax.ConstBlockExpr:
		return b.constBlock(e, want)
	case *syntax.OffsetOfExpr:
		return b.offsetOf(e)
	}
	return b.controlFlow(e, want)
}

func (b *body) controlFlow(e syntax.Expr, want expectation) *thir.Expr {
	switch e := e.(type) {
	case *syntax.Block:
		return b.block(e, want)
	case *syntax.LetExpr:
		pat, value := b.declare(e.Pat, b.infer.NewVar(), e.Value)
		return node(e, types.BoolType, &thir.Let{Pat: pat, Value: value})
	case *syntax.IfExpr:
		return b.conditional(e, want)
	case *syntax.MatchExpr:
		return b.match(e, want)
	case *syntax.LoopExpr:
		return b.loop(e, e.Body, merge{expected: b.target(want)})
	case *unitLoop:
		return b.loop(e.Expr, e.body, merge{expected: types.Unit, common: types.Unit})
	case *syntax.WhileExpr:
		return b.expr(desugarWhile(e), want)
	case *syntax.ForExpr:
		loop := b.expr(b.desugarFor(e), want)
		return node(e, loop.Type, &thir.DropTemps{Operand: loop})
	case *syntax.BreakExpr:
		return b.leave(e, b.names.Target(b.owner, e), e.Value)
	case *resolvedBreak:
		return b.leave(e, e.target, e.value)
	case *syntax.ContinueExpr:
		return node(e, types.NeverType, &thir.Continue{Label: b.breakables[b.names.Target(b.owner, e)].label})
	case *syntax.ReturnExpr:
		return b.returnFrom(e)
	case *syntax.TryExpr:
		return b.expr(b.desugarTry(e), want)
	case *syntax.YeetExpr:
		return b.expr(b.exitWith(b.langCall(e.Span, "from_yeet", orUnit(e.Value, e.Span))), want)
	case *syntax.TryBlockExpr:
		return b.tryBlock(e, want)
	case *syntax.UnsupportedExpr:
		syntax.Fail(e, "%s is not supported", e.What)
	}
	syntax.Fail(e, "this kind of expression is not allowed here")
	return nil
}

// parenthesized gives the inner expression the position of its parentheses, which panic messages show.
func (b *body) parenthesized(e *syntax.ParenExpr, want expectation) *thir.Expr {
	inner := b.operation(e.Expr, want)
	if e.Lo <= inner.Lo && inner.Hi <= e.Hi {
		inner.Lo, inner.Hi = e.Lo, e.Hi
	}
	return inner
}

func unparen(e syntax.Expr) syntax.Expr {
	if paren, ok := e.(*syntax.ParenExpr); ok {
		return unparen(paren.Expr)
	}
	return e
}

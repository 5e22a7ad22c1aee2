// This file checks blocks, statements, branches and loops, and tracks whether they diverge.

package check

import (
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// breakable is a loop or block.
type breakable struct {
	label  *thir.Label
	values merge
	left   bool // A `break` that can be reached leaves it.
}

func (b *body) block(e *syntax.Block, want expectation) *thir.Expr {
	exit := &breakable{values: merge{expected: b.target(want)}}
	if e.Label != nil {
		exit.label = &thir.Label{Name: e.Label.Name}
		b.breakables[e] = exit
	}
	block := &thir.Block{Label: exit.label}
	for _, stmt := range e.Stmts {
		switch stmt := stmt.(type) {
		case *syntax.LetStmt:
			block.Stmts = append(block.Stmts, b.let(stmt))
		case *syntax.ExprStmt:
			block.Stmts = append(block.Stmts, b.exprStmt(stmt))
		}
	}
	if e.Tail != nil {
		block.Tail = b.expr(e.Tail, want)
		b.mergeValue(&exit.values, block.Tail)
	} else if !b.diverges {
		b.mergeUnit(&exit.values, e)
	}
	b.diverges = b.diverges && !exit.left
	return node(e, exit.values.result(), block)
}

func (b *body) exprStmt(s *syntax.ExprStmt) *thir.Stmt {
	if s.Semicolon {
		return &thir.Stmt{Span: s.Span, Value: b.expr(s.Expr, anything)}
	}
	return &thir.Stmt{Span: s.Span, Value: b.exactly(s.Expr, types.Unit)}
}

func (b *body) let(s *syntax.LetStmt) *thir.Stmt {
	stmt := &thir.Stmt{Span: s.Span, Super: s.Super}
	stmt.Pat, stmt.Value = b.declare(s.Pat, b.written(s.Type), s.Init)
	if s.Else != nil {
		before := b.diverges
		stmt.Else = b.expr(s.Else, anything)
		b.unify(s.Else, types.NeverType, stmt.Else.Type)
		b.diverges = before
	}
	return stmt
}

// declare checks `let pat: t = init`. A `ref` binding points into the initializer, which must then not be coerced.
func (b *body) declare(pat syntax.Pat, t *types.Type, init syntax.Expr) (*thir.Pat, *thir.Expr) {
	var value *thir.Expr
	switch mode := explicitMode(pat); {
	case init == nil:
	case mode != thir.ByValue:
		value = b.unread(init, anything, mode == thir.ByMutRef)
		b.unify(init, t, value.Type)
	case isWild(pat) && b.isPlace(init):
		if value = b.unread(init, hasType(t), false); value.Type != types.NeverType {
			b.coerce(value, t)
		}
		b.unify(init, t, value.Type)
	default:
		value = b.coerced(init, t)
	}
	return b.pattern(pat, t, thir.ByValue), value
}

func (b *body) conditional(e *syntax.IfExpr, want expectation) *thir.Expr {
	typed := &thir.If{Cond: b.exactly(e.Cond, types.BoolType)}
	condDiverges := b.diverges
	want = b.forBranches(want)
	branches := merge{expected: b.target(want)}

	b.diverges = false
	typed.Then = b.expr(e.Then, want)
	b.mergeValue(&branches, typed.Then)
	thenDiverges := b.diverges

	b.diverges = false
	if e.Else == nil {
		b.mergeUnit(&branches, e)
	} else {
		typed.Else = b.expr(e.Else, want)
		b.mergeValue(&branches, typed.Else)
	}
	b.diverges = condDiverges || thenDiverges && b.diverges
	return node(e, branches.result(), typed)
}

// match checks all patterns before any guard or arm.
func (b *body) match(e *syntax.MatchExpr, want expectation) *thir.Expr {
	typed := &thir.Match{Value: b.scrutinee(e)}
	valueDiverges, armsDiverge := b.diverges, true
	for _, arm := range e.Arms {
		typed.Arms = append(typed.Arms, &thir.Arm{Pat: b.pattern(arm.Pat, typed.Value.Type, thir.ByValue)})
	}
	want = b.forBranches(want)
	arms := merge{expected: b.target(want)}
	if b.infer.Shallow(arms.expected) == types.Unit {
		arms.expected = b.infer.NewVar()
	}
	for i, arm := range e.Arms {
		b.diverges = false
		if arm.Guard != nil {
			typed.Arms[i].Guard = b.exactly(arm.Guard, types.BoolType)
		}
		typed.Arms[i].Body = b.expr(arm.Body, want)
		b.mergeValue(&arms, typed.Arms[i].Body)
		armsDiverge = armsDiverge && b.diverges
	}
	b.diverges = valueDiverges || armsDiverge
	return node(e, arms.result(), typed)
}

func (b *body) scrutinee(e *syntax.MatchExpr) *thir.Expr {
	mode, ignored := thir.ByValue, false
	for _, arm := range e.Arms {
		mode, ignored = max(mode, explicitMode(arm.Pat)), ignored || isWild(arm.Pat)
	}
	if mode != thir.ByValue || len(e.Arms) == 0 || ignored && b.isPlace(e.Value) {
		return b.unread(e.Value, anything, mode == thir.ByMutRef)
	}
	return b.exactly(e.Value, b.infer.NewVar())
}

func (b *body) loop(e syntax.Expr, code *syntax.Block, values merge) *thir.Expr {
	exit := &breakable{label: &thir.Label{Name: "loop"}, values: values}
	b.breakables[e] = exit
	typed := &thir.Loop{Label: exit.label, Body: b.expr(code, hasType(types.Unit))}
	b.diverges = !exit.left
	return node(e, exit.values.result(), typed)
}

// leave checks `break`.
func (b *body) leave(at syntax.Node, target, value syntax.Expr) *thir.Expr {
	exit := b.breakables[target]
	typed := &thir.Break{Label: exit.label, Value: b.mergedOrUnit(&exit.values, at, value)}
	exit.left = exit.left || !b.diverges
	return node(at, types.NeverType, typed)
}

func (b *body) returnFrom(e *syntax.ReturnExpr) *thir.Expr {
	if b.returns == nil {
		syntax.Fail(e, "`return` is outside a function")
	}
	return node(e, types.NeverType, &thir.Return{Value: b.mergedOrUnit(b.returns, e, e.Value)})
}

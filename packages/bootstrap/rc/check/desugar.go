// This file rewrites loops, `?`, ranges and destructuring assignments to simpler syntax. The forms are rustc's, since
// they decide both inference and when temporaries are dropped.

package check

import (
	"rc/defs"
	"rc/syntax"
	"rc/thir"
)

// The rewritten syntax bypasses name resolution with these nodes.
type (
	resolvedExpr struct {
		syntax.Span
		res defs.Res
	}
	resolvedBinding struct {
		syntax.Span
		local *defs.Local
	}
	resolvedVariant struct {
		syntax.Span
		def   *defs.Def
		elems []syntax.Pat
	}
	resolvedBreak struct {
		syntax.Span
		target, value syntax.Expr
	}
	// unitLoop is the `loop` that stands for a `while` or `for`.
	unitLoop struct {
		syntax.Expr
		body *syntax.Block
	}
)

// temporary returns the declaration and the use of a variable that the source cannot name.
func temporary(at syntax.Span, name string) (syntax.Pat, syntax.Expr) {
	local := &defs.Local{Name: syntax.Ident{Span: at, Name: name}}
	return &resolvedBinding{at, local}, &resolvedExpr{at, defs.Res{Local: local}}
}

func (b *body) langCall(at syntax.Span, name string, args ...syntax.Expr) syntax.Expr {
	return &syntax.CallExpr{Span: at, Callee: &resolvedExpr{at, defs.Res{Def: b.items.Lang(name)}}, Args: args}
}

func (b *body) langPattern(at syntax.Span, name string, elems ...syntax.Pat) syntax.Pat {
	return &resolvedVariant{at, b.items.Lang(name), elems}
}

func blockOf(at syntax.Span, statement syntax.Expr) *syntax.Block {
	return &syntax.Block{Span: at, Stmts: []syntax.Stmt{&syntax.ExprStmt{Span: at, Expr: statement}}}
}

func orUnit(e syntax.Expr, at syntax.Span) syntax.Expr {
	if e == nil {
		return &syntax.TupleExpr{Span: at}
	}
	return e
}

// desugarWhile gives `loop { if cond { body } else { break } }`.
func desugarWhile(e *syntax.WhileExpr) syntax.Expr {
	exit := blockOf(e.Span, &resolvedBreak{Span: e.Span, target: e})
	round := &syntax.IfExpr{Span: e.Span, Cond: e.Cond, Then: e.Body, Else: exit}
	return &unitLoop{e, &syntax.Block{Span: e.Span, Tail: round}}
}

// desugarFor gives `match into_iter(x) { mut iter => loop { match next(&mut iter) { None => break, Some(p) => … } } }`.
func (b *body) desugarFor(e *syntax.ForExpr) syntax.Expr {
	head := e.Iter.Where()
	declared, iter := temporary(head, "iter")
	next := b.langCall(head, "next", &syntax.BorrowExpr{Span: head, Mutable: true, Operand: iter})
	round := &syntax.MatchExpr{Span: head, Value: next, Arms: []*syntax.Arm{
		{Pat: b.langPattern(e.Span, "None"), Body: &resolvedBreak{Span: e.Span, target: e}},
		{Pat: b.langPattern(e.Pat.Where(), "Some", e.Pat), Body: e.Body},
	}}
	return &syntax.MatchExpr{Span: e.Span, Value: b.langCall(head, "into_iter", e.Iter), Arms: []*syntax.Arm{
		{Pat: declared, Body: &unitLoop{e, blockOf(e.Span, round)}},
	}}
}

// tryScope is a `try` block.
type tryScope struct {
	block      *syntax.Block
	conversion string // The lang item that makes the block's value from a residual.
}

// desugarTry gives `match branch(x) { Break(residual) => return from_residual(residual), Continue(val) => val }`.
func (b *body) desugarTry(e *syntax.TryExpr) syntax.Expr {
	conversion := "from_residual"
	if b.try != nil {
		conversion = b.try.conversion
	}
	residualPat, residual := temporary(e.Span, "residual")
	valuePat, value := temporary(e.Span, "val")
	return &syntax.MatchExpr{Span: e.Span, Value: b.langCall(e.Span, "branch", e.Operand), Arms: []*syntax.Arm{
		{Pat: b.langPattern(e.Span, "Break", residualPat), Body: b.exitWith(b.langCall(e.Span, conversion, residual))},
		{Pat: b.langPattern(e.Span, "Continue", valuePat), Body: value},
	}}
}

// exitWith leaves the innermost `try` block, or else the function.
func (b *body) exitWith(value syntax.Expr) syntax.Expr {
	if b.try != nil {
		return &resolvedBreak{value.Where(), b.try.block, value}
	}
	return &syntax.ReturnExpr{Span: value.Where(), Value: value}
}

// tryBlock checks `'try: { statements; from_output(tail) }`. Unless its type is written, `?` does not convert errors.
func (b *body) tryBlock(e *syntax.TryBlockExpr, want expectation) *thir.Expr {
	block, tail := *e.Body, orUnit(e.Body.Tail, e.Body.Span)
	block.Label, block.Tail = &syntax.Ident{Name: "try"}, b.langCall(tail.Where(), "from_output", tail)
	defer func(outer *tryScope) { b.try = outer }(b.try)
	if e.Type != nil {
		b.try = &tryScope{&block, "from_residual"}
		return b.exactly(&block, b.written(e.Type))
	}
	b.try = &tryScope{&block, "into_try_type"}
	return b.expr(&block, want)
}

func (b *body) rangeLiteral(e *syntax.RangeExpr, want expectation) *thir.Expr {
	start := &syntax.ExprField{Name: syntax.Ident{Span: e.Span, Name: "start"}, Value: e.Lo}
	end := &syntax.ExprField{Name: syntax.Ident{Span: e.Span, Name: "end"}, Value: e.Hi}
	literal := func(lang string, fields ...*syntax.ExprField) *thir.Expr {
		variant := b.instantiate(e, defs.Res{Def: b.items.Lang(lang)})
		return b.structLiteral(&syntax.StructExpr{Span: e.Span, Fields: fields}, variant, want)
	}
	switch {
	case e.Lo == nil && e.Hi == nil:
		return literal("RangeFull")
	case e.Hi == nil:
		return literal("RangeFrom", start)
	case e.Lo == nil && e.Inclusive:
		return literal("RangeToInclusive", end)
	case e.Lo == nil:
		return literal("RangeTo", end)
	case e.Inclusive:
		return b.expr(b.langCall(e.Span, "range_inclusive_new", e.Lo, e.Hi), want)
	}
	return literal("Range", start, end)
}

// desugarAssignment turns `(a, b) = x` into `{ let (lhs1, lhs2) = x; a = lhs1; b = lhs2; }`.
func (b *body) desugarAssignment(e *syntax.AssignExpr) syntax.Expr {
	let := &syntax.LetStmt{Span: e.Span, Init: e.Right}
	block := &syntax.Block{Span: e.Span, Stmts: []syntax.Stmt{let}}
	let.Pat = b.assignee(e.Left, block)
	return block
}

// assignee returns the pattern for a part of an assignment's left side, and adds an assignment for each place in it.
func (b *body) assignee(e syntax.Expr, block *syntax.Block) syntax.Pat {
	at := e.Where()
	if b.isPlace(e) {
		declared, value := temporary(at, "lhs")
		assignment := &syntax.AssignExpr{Span: at, Left: e, Right: value}
		block.Stmts = append(block.Stmts, &syntax.ExprStmt{Span: at, Expr: assignment})
		return declared
	}
	switch e := e.(type) {
	case *syntax.UnderscoreExpr:
		return &syntax.WildPat{Span: at}
	case *syntax.RangeExpr:
		return &syntax.RestPat{Span: at}
	case *syntax.PathExpr:
		return &syntax.PathPat{Span: at, Path: e.Path}
	case *syntax.ParenExpr:
		inner := b.assignee(e.Expr, block)
		if isRest(inner) {
			return &syntax.TuplePat{Span: at, Elems: []syntax.Pat{inner}}
		}
		return inner
	case *syntax.TupleExpr:
		return &syntax.TuplePat{Span: at, Elems: b.assignees(e.Elems, block)}
	case *syntax.ArrayExpr:
		return &syntax.SlicePat{Span: at, Elems: b.assignees(e.Elems, block)}
	case *syntax.CallExpr:
		if callee, ok := e.Callee.(*syntax.PathExpr); ok {
			return &syntax.TupleStructPat{Span: at, Path: callee.Path, Elems: b.assignees(e.Args, block)}
		}
	case *syntax.StructExpr:
		pat := &syntax.StructPat{Span: at, Path: e.Path, Rest: e.Rest}
		for _, field := range e.Fields {
			pat.Fields = append(pat.Fields, &syntax.PatField{Name: field.Name, Pat: b.assignee(field.Value, block)})
		}
		return pat
	}
	syntax.Fail(e, "cannot assign to this expression")
	return nil
}

func (b *body) assignees(list []syntax.Expr, block *syntax.Block) (patterns []syntax.Pat) {
	for _, e := range list {
		patterns = append(patterns, b.assignee(e, block))
	}
	return patterns
}

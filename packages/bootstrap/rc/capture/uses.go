// This file finds the places that a closure reads, writes and moves, in the order of rustc's expr_use_visitor.rs.

package capture

import (
	"slices"

	"rc/thir"
	"rc/types"
)

// consume visits an expression whose value is copied or moved.
func (a *analysis) consume(e *thir.Expr) {
	if e != nil {
		a.record(a.place(e), thir.ByValue)
	}
}

// place visits an expression without using its result, and returns its path.
func (a *analysis) place(e *thir.Expr) path {
	switch k := e.Kind.(type) {
	case *thir.Var:
		if k.Variable.Owner == a.closure.Def {
			return nil
		}
		variable := path{{Span: e.Span, Type: e.Type, Kind: k}}
		a.mentioned = append(a.mentioned, variable)
		return variable
	case *thir.Field:
		return a.place(k.Base).part(k.Index, e.Type)
	case *thir.Deref:
		return a.place(k.Operand).part(noField, e.Type)
	case *thir.Index:
		base := a.place(k.Base)
		a.record(base, thir.ByRef)
		a.consume(k.Index)
		return base.part(noField, e.Type)
	}
	a.value(e)
	return nil
}

// value visits an expression that is not a place.
func (a *analysis) value(e *thir.Expr) {
	switch k := e.Kind.(type) {
	case *thir.Borrow:
		if k.Mutable {
			a.record(a.place(k.Operand), thir.ByMutRef)
		} else {
			a.record(a.place(k.Operand), thir.ByRef)
		}
	case *thir.Assign:
		a.record(a.place(k.Left), thir.ByMutRef)
		a.consume(k.Right)
	case *thir.AssignOp:
		a.record(a.place(k.Left), thir.ByMutRef)
		a.consume(k.Right)
	case *thir.Adt:
		a.adt(k)
	case *thir.Closure:
		for _, captured := range k.Body.Captures {
			a.record(a.place(captured.Place), captured.Mode)
		}
	case *thir.Block:
		a.block(k)
	case *thir.Let:
		// Unlike `match`, `if let` borrows the whole of its scrutinee.
		scrutinee := a.place(k.Value)
		a.record(scrutinee, thir.ByRef)
		a.pattern(scrutinee, k.Pat)
	case *thir.Match:
		scrutinee := a.place(k.Value)
		for _, arm := range k.Arms {
			a.pattern(scrutinee, arm.Pat)
			a.consume(arm.Guard)
			a.consume(arm.Body)
		}
	default:
		e.Children(thir.Visitor{Expr: a.consume})
	}
}

func (a *analysis) block(block *thir.Block) {
	for _, stmt := range block.Stmts {
		if stmt.Pat == nil {
			a.consume(stmt.Value)
		} else if stmt.Value != nil {
			a.pattern(a.place(stmt.Value), stmt.Pat)
			a.consume(stmt.Else)
		}
	}
	a.consume(block.Tail)
}

// adt visits a struct expression, which takes only the missing fields from its base.
func (a *analysis) adt(adt *thir.Adt) {
	for _, field := range adt.Fields {
		a.consume(field.Value)
	}
	if adt.Base == nil {
		return
	}
	base := a.place(adt.Base)
	for i, t := range a.FieldTypes(adt.Base.Type, 0) {
		if !slices.ContainsFunc(adt.Fields, func(field thir.FieldInit) bool { return field.Index == i }) {
			a.record(base.part(i, t), thir.ByValue)
		}
	}
}

// pattern records the parts of a place that a pattern tests or binds.
func (a *analysis) pattern(p path, pat *thir.Pat) {
	if p == nil || pat == nil {
		return
	}
	switch k := pat.Kind.(type) {
	case *thir.BindingPat:
		a.record(p, k.Mode)
		a.pattern(p, k.Sub)
	case *thir.ConstPat, *thir.RangePat:
		a.record(p, thir.ByRef)
	case *thir.DerefPat:
		a.pattern(p.part(noField, k.Sub.Type), k.Sub)
	case *thir.FieldsPat:
		if adt := pat.Type.Def; pat.Type.IsEnum() && (len(adt.Children) > 1 || adt.Attrs.Has("non_exhaustive")) {
			a.record(p, thir.ByRef)
		}
		for _, field := range k.Fields {
			a.pattern(p.part(field.Index, field.Pat.Type), field.Pat)
		}
	case *thir.SlicePat:
		if pat.Type.Kind == types.Slice && (k.Rest == nil || len(k.Prefix)+len(k.Suffix) > 0) {
			a.record(p, thir.ByRef)
		}
		pat.Children(thir.Visitor{Pat: func(part *thir.Pat) { a.pattern(p.part(noField, part.Type), part) }})
	case *thir.OrPat:
		for _, alternative := range k.Alternatives {
			a.pattern(p, alternative)
		}
	}
}

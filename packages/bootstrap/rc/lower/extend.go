// This file finds the temporaries that live as long as the variables of a `let`, as in `let x = Some(&temp());`.
// The rules are the Reference's "temporary lifetime extension". They are about syntax, and ignore adjustments.

package lower

import "rc/thir"

// extend gives a scope the temporaries that a `let` extends.
func (b *builder) extend(let *thir.Stmt, s *scope) {
	b.extendBorrows(let.Value, s)
	if bindsInPlace(let.Pat, thir.ByRef) || bindsInPlace(let.Pat, thir.ByMutRef) {
		b.extendPlace(let.Value, s)
	}
}

// extendBorrows extends the operand of each `&` that is an extending expression.
func (b *builder) extendBorrows(e *thir.Expr, s *scope) {
	if e == nil {
		return
	}
	for e.Implicit && placeOperand(e) != nil {
		e = placeOperand(e)
	}
	switch k := e.Kind.(type) {
	case *thir.Borrow:
		b.extendBorrows(k.Operand, s)
		b.extendPlace(k.Operand, s)
	case *thir.Tuple, *thir.Array, *thir.Cast:
		e.Children(thir.Visitor{Expr: func(part *thir.Expr) { b.extendBorrows(part, s) }})
	case *thir.Adt:
		for _, field := range k.Fields {
			b.extendBorrows(field.Value, s)
		}
	case *thir.Block:
		for _, stmt := range k.Stmts {
			if stmt.Super {
				b.extended[stmt] = s
			}
		}
		b.extendBorrows(k.Tail, s)
	case *thir.If:
		b.extendBorrows(k.Then, s)
		b.extendBorrows(k.Else, s)
	case *thir.Match:
		for _, arm := range k.Arms {
			b.extendBorrows(arm.Body, s)
		}
	}
}

// extendPlace extends the temporary of an expression, and those that it is a part of.
func (b *builder) extendPlace(e *thir.Expr, s *scope) {
	for ; e != nil; e = placeOperand(e) {
		b.extended[e] = s
	}
}

// placeOperand returns the x of `x.f`, `x[i]`, `*x`, `&x` or an adjustment of x, and otherwise nil.
func placeOperand(e *thir.Expr) *thir.Expr {
	switch k := e.Kind.(type) {
	case *thir.Field:
		return k.Base
	case *thir.Index:
		return k.Base
	case *thir.Borrow:
		return k.Operand
	case *thir.Coerce:
		return k.Operand
	case *thir.Deref:
		if call, ok := k.Operand.Kind.(*thir.Call); ok && call.Operator {
			switch call.Callee.Type.Def.Parent.Lang {
			case "deref", "deref_mut", "index", "index_mut":
				return call.Args[0]
			}
		}
		return k.Operand
	}
	return nil
}

// bindsInPlace reports whether a pattern has a binding in this mode that is not behind a reference.
func bindsInPlace(pat *thir.Pat, mode thir.Mode) (found bool) {
	if binding, ok := pat.Kind.(*thir.BindingPat); ok && binding.Mode == mode {
		return true
	}
	if _, ok := pat.Kind.(*thir.DerefPat); ok && !pat.Type.IsBox() {
		return false
	}
	pat.Children(thir.Visitor{Pat: func(part *thir.Pat) { found = found || bindsInPlace(part, mode) }})
	return found
}

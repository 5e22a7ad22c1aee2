// This file finds the branches that can give a block, `if`, `match` or loop its value. If there is only one, rustc's
// graph assigns the result once, and so promotes it like that branch alone: `&if ready { 1 } else { return }`.
// rustc counts the assignments in `Collector::visit_local` (rustc_mir_transform/src/promote_consts.rs).

package lower

import (
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

func isControlFlow(e *thir.Expr) bool {
	switch k := e.Kind.(type) {
	case *thir.Block, *thir.If, *thir.Match, *thir.Loop:
		return true
	case *thir.Binary:
		return isLazy(k.Op)
	}
	return false
}

// soleOutcome returns the only expression that can be the value of some control flow, or nil.
func soleOutcome(e *thir.Expr) *thir.Expr {
	if outcomes := (reachedBreaks{}).outcomes(e); len(outcomes) == 1 {
		return outcomes[0]
	}
	return nil
}

// reachedBreaks has the values of the `break`s that can be reached, for each target.
type reachedBreaks map[*thir.Label][]*thir.Expr

// outcomes lists the branches whose end can be reached. An implicit `()` is nil.
func (r reachedBreaks) outcomes(e *thir.Expr) (list []*thir.Expr) {
	add := func(reached bool, branch *thir.Expr) {
		if reached && r.completes(branch) {
			list = append(list, branch)
		}
	}
	switch k := e.Kind.(type) {
	case *thir.Block:
		add(r.allComplete(k.Stmts), k.Tail)
		list = append(list, r[k.Label]...)
	case *thir.Loop:
		r.completes(k.Body)
		list = r[k.Label]
	case *thir.If:
		reached := r.completes(k.Cond)
		add(reached, k.Then)
		add(reached, k.Else)
	case *thir.Match:
		reached := r.completes(k.Value)
		for _, arm := range k.Arms {
			add(reached && r.completes(arm.Guard), arm.Body)
		}
	case *thir.Binary:
		reached, shortcut := r.completes(k.Left), &syntax.LitExpr{Kind: syntax.BoolLit}
		if k.Op == syntax.Or {
			shortcut.Bits.Lo = 1
		}
		add(reached, &thir.Expr{Span: e.Span, Type: e.Type, Kind: &thir.Literal{Lit: shortcut}})
		add(reached, k.Right)
	}
	return list
}

func (r reachedBreaks) allComplete(stmts []*thir.Stmt) bool {
	for _, stmt := range stmts {
		if !r.completes(stmt.Value) {
			return false
		}
		r.completes(stmt.Else)
	}
	return true
}

// completes reports whether the end of an expression can be reached, and notes the `break`s on the way.
func (r reachedBreaks) completes(e *thir.Expr) bool {
	if e == nil {
		return true
	}
	if isControlFlow(e) {
		return len(r.outcomes(e)) > 0
	}
	operands := true // Each is visited, because an assignment evaluates its right side first.
	e.Children(thir.Visitor{Expr: func(operand *thir.Expr) { operands = r.completes(operand) && operands }})
	if leave, ok := e.Kind.(*thir.Break); ok && operands {
		r[leave.Label] = append(r[leave.Label], leave.Value)
	}
	return operands && e.Type != types.NeverType
}

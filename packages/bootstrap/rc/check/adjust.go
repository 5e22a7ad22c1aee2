// This file spells out implicit steps as nodes of the tree, and finds the steps of autoderef.

package check

import (
	"slices"

	"rc/syntax"
	"rc/thir"
	"rc/types"
)

type adjustmentKind uint8

const (
	derefBuiltin adjustmentKind = iota
	derefOverloaded
	autoref // The target says which kind of pointer.
	convert
)

// adjustment is one implicit step, with the type that it leads to.
type adjustment struct {
	kind     adjustmentKind
	coercion thir.Coercion
	target   *types.Type
}

func borrowing(pointer *types.Type) adjustment { return adjustment{kind: autoref, target: pointer} }

func converting(coercion thir.Coercion, target *types.Type) adjustment {
	return adjustment{convert, coercion, target}
}

// reborrowing turns a reference into another pointer to the same place.
func reborrowing(pointer *types.Type) []adjustment {
	return []adjustment{{kind: derefBuiltin, target: pointer.Elem()}, borrowing(pointer)}
}

// adjust wraps an expression in place, so that it also works on one that already has a parent.
func (b *body) adjust(e *thir.Expr, adjustments ...adjustment) {
	if len(adjustments) == 0 {
		return
	}
	if coerce, ok := e.Kind.(*thir.Coerce); ok && coerce.Coercion == thir.NeverToAny {
		e.Type = adjustments[len(adjustments)-1].target
		return
	}
	for _, step := range adjustments {
		b.wrap(e, step)
	}
}

func (b *body) wrap(e *thir.Expr, step adjustment) {
	operand := *e
	e.Type, e.Implicit = step.target, true
	switch step.kind {
	case derefBuiltin:
		e.Kind = &thir.Deref{Operand: &operand}
	case derefOverloaded:
		b.overload(e, overloadedPlace{base: &operand})
	case autoref:
		e.Kind = &thir.Borrow{Raw: e.Type.Kind == types.Ptr, Mutable: e.Type.Mutable, Operand: &operand}
		if e.Type.Kind == types.Ref && e.Type.Mutable {
			b.makeMutable(&operand)
		}
	case convert:
		e.Kind = &thir.Coerce{Coercion: step.coercion, Operand: &operand}
	}
}

// borrowed returns the implicit borrow of an operator's operand.
func borrowed(e *thir.Expr, mutable bool) *thir.Expr {
	borrow := node(e, types.NewRef(e.Type, mutable), &thir.Borrow{Mutable: mutable, Operand: e})
	borrow.Implicit = true
	return borrow
}

// autoderefLimit is rustc's default recursion limit. It ends a cycle of Deref impls.
const autoderefLimit = 128

// autoderef yields t and each type that it dereferences to, with the steps that lead there.
func (b *body) autoderef(at syntax.Node, t *types.Type) func(func(*types.Type, []adjustment) bool) {
	return func(yield func(*types.Type, []adjustment) bool) {
		var steps []adjustment
		for t = b.infer.Resolve(t); yield(t, slices.Clip(steps)) && len(steps) < autoderefLimit; {
			step := b.derefStep(at, b.infer.Resolve(t))
			if step.target == nil {
				return
			}
			t, steps = step.target, append(steps, step)
		}
	}
}

// derefStep returns a step without a target if t cannot be dereferenced implicitly.
func (b *body) derefStep(at syntax.Node, t *types.Type) adjustment {
	switch {
	case t.Kind == types.Ref || t.IsBox():
		return adjustment{kind: derefBuiltin, target: t.Elem()}
	case t.Kind == types.Var || t.IsScalar() || isSequence(t):
		return adjustment{}
	}
	return adjustment{kind: derefOverloaded, target: b.infer.Target(at, b.items.Lang("deref"), t)}
}

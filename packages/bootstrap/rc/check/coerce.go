// This file converts a value to the type that its context needs, implicitly or with `as`.

package check

import (
	"slices"

	"rc/syntax"
	"rc/thir"
	"rc/types"
)

func (b *body) coerce(e *thir.Expr, to *types.Type) {
	if !b.tryCoerce(e, to) {
		b.mismatch(e, to, e.Type)
	}
}

func (b *body) tryCoerce(e *thir.Expr, to *types.Type) bool {
	adjustments, ok := b.coercion(e, b.resolve(e.Type), b.infer.Shallow(to))
	if ok {
		b.adjust(e, adjustments...)
	}
	return ok
}

// coercion finds the steps from one type to another, and has no effect if there are none.
// The order of the rules is rustc's.
func (b *body) coercion(at syntax.Node, from, to *types.Type) (steps []adjustment, ok bool) {
	if from == types.NeverType {
		if to.Kind == types.Var {
			b.diverging = append(b.diverging, to)
		}
		return []adjustment{converting(thir.NeverToAny, to)}, true
	}
	// Between two variables rustc leaves an obligation, but all that it ever does is make them equal.
	if from.IsVar() || to.IsVar() {
		return nil, b.infer.Unify(to, from)
	}
	if steps = b.unsizing(at, from, to); steps != nil {
		return steps, true
	}
	switch {
	case from.IsPointer() && to.IsPointer() && to.Mutable && !from.Mutable:
		return nil, false
	case from.IsPointer() && to.Kind == types.Ptr:
		return toRawPointer(from, to), b.infer.Unify(to.Elem(), from.Elem())
	case from.Kind == types.Ref && to.Kind == types.Ref:
		return b.toReference(at, from, to)
	case to.Kind == types.FnPtr && (isFunction(from) || from.Kind == types.FnPtr && to.Unsafe && !from.Unsafe):
		return b.toFnPointer(at, from, to)
	}
	return nil, b.infer.Unify(to, from)
}

// unsizing returns the steps of a coercion through CoerceUnsized, or nil. A reference is reborrowed first.
func (b *body) unsizing(at syntax.Node, from, to *types.Type) []adjustment {
	if !b.mayUnsize(from, b.infer.Resolve(to)) {
		return nil
	}
	var steps []adjustment
	if from.Kind == types.Ref && to.IsPointer() {
		from = to.WithArgs(from.Args)
		steps = reborrowing(from)
	}
	if !b.infer.CoerceUnsized(at, from, to) {
		return nil
	}
	return append(steps, converting(thir.Unsize, to))
}

// mayUnsize spares nearly all coercions the search for an impl.
func (b *body) mayUnsize(from, to *types.Type) bool {
	switch to.Kind {
	case types.Ref, types.Ptr:
		if !from.IsPointer() {
			return from.Kind == types.Param
		}
		return (from.Mutable || !to.Mutable) && mayBeUnsizeTarget(to, from.Elem() != to.Elem())
	case types.Adt, types.Pattern:
		return from.SameHead(to) && mayBeUnsizeTarget(to, from != to)
	}
	return from != to && (to.Kind == types.Param || to.Kind == types.Projection)
}

// mayBeUnsizeTarget reports whether t mentions a type that another can be unsized to. Only dyn unsizes to itself.
func mayBeUnsizeTarget(t *types.Type, differs bool) bool {
	return t.Kind == types.Dyn || differs && (t.Kind == types.Slice || t.Kind == types.Param) ||
		slices.ContainsFunc(t.Args, func(arg *types.Type) bool { return mayBeUnsizeTarget(arg, differs) })
}

func toRawPointer(from, to *types.Type) []adjustment {
	switch {
	case from.Kind == types.Ref:
		return reborrowing(to)
	case from.Mutable != to.Mutable:
		return []adjustment{converting(thir.MutToConstPointer, to)}
	}
	return nil
}

// toReference borrows the first place behind the reference that has the right type. It does so even between equal
// types: `&mut` must not be moved, and a closure must capture the referent rather than the reference.
func (b *body) toReference(at syntax.Node, from, to *types.Type) (steps []adjustment, ok bool) {
	if b.infer.Unify(to.Elem(), from.Elem()) {
		return reborrowing(to), true
	}
	ok = b.infer.Try(func() bool {
		for t, derefs := range b.autoderef(at, from) {
			if len(derefs) > 1 && b.infer.Unify(to.Elem(), t) {
				steps = append(derefs, borrowing(to))
				return true
			}
		}
		return false
	})
	return steps, ok
}

var fnPointerCoercions = map[types.Kind]thir.Coercion{
	types.FnDef:   thir.ReifyFnPointer,
	types.Closure: thir.ClosureFnPointer,
	types.FnPtr:   thir.UnsafeFnPointer,
}

func (b *body) toFnPointer(at syntax.Node, from, to *types.Type) ([]adjustment, bool) {
	return []adjustment{converting(fnPointerCoercions[from.Kind], to)}, b.infer.Try(func() bool {
		signature := b.signature(at, from)
		return b.infer.Unify(to, signature.WithUnsafe(signature.Unsafe || to.Unsafe))
	})
}

// pendingCast waits until after fallback, so that `as` does not decide the type of a number.
type pendingCast struct {
	operand *thir.Expr
	to      *types.Type
}

func (b *body) cast(e *syntax.CastExpr) *thir.Expr {
	to := b.written(e.Type)
	operand := b.expr(e.Operand, expectation{expectsCast, to})
	b.casts = append(b.casts, pendingCast{operand, to})
	return node(e, to, &thir.Cast{Operand: operand})
}

// finishCast prefers a coercion. Otherwise it leaves a cast between numbers, enums, raw pointers and function pointers.
func (b *body) finishCast(e *thir.Expr, to *types.Type) {
	from := b.known(e, e.Type)
	switch to = b.known(e, to); {
	case b.tryCoerce(e, to):
	case from.Kind == types.FnDef && to.IsScalar():
		b.coerce(e, b.signature(e, from))
	case from.Kind == types.Ref && from.Elem().Kind == types.Array && to.Kind == types.Ptr:
		b.unify(e, to.Elem(), from.Elem().Elem())
		b.coerce(e, types.NewPtr(from.Elem(), from.Mutable))
		b.adjust(e, converting(thir.ArrayToPointer, to))
	case !to.IsScalar() || !from.IsScalar() && !from.IsEnum():
		syntax.Fail(e, "cannot cast `%s` to `%s`", from, to)
	}
}

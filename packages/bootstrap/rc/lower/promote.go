// This file promotes borrowed constant expressions, such as the operand of `&[1, 2]`, to static memory.
//
// It must promote all that rustc_mir_transform/src/promote_consts.rs does, since a program may keep such a reference
// for ever. It must promote nothing whose evaluation can fail, or whose value is dropped or changed.

package lower

import (
	"slices"

	"rc/defs"
	"rc/items"
	"rc/mir"
	"rc/solve"
	"rc/thir"
	"rc/types"
)

// promotedOrTemporary stores a value that nothing writes to.
// The body of a constant needs no promotion, because the interpreter never frees a local.
func (b *builder) promotedOrTemporary(e *thir.Expr) *mir.Place {
	if b.constant || !b.promotable(e) || b.mayHave(b.env, e, b.interiorMutability) {
		return b.temporary(e)
	}
	if !withoutControlFlow(e) { // Its statements and conditions stay in the original body.
		b.fresh(e)
	}
	inner := b.newBuilder(b.Body.Def, e.Type)
	inner.constant, inner.promoted = true, true
	inner.push(forTemporaries)
	inner.into(mir.Local(0).Place(), e)
	reference := types.NewRef(e.Type, false)
	return b.Compute(reference, &mir.Promoted{Type: reference, Body: inner.finish()}).Deref(e.Type)
}

func withoutControlFlow(e *thir.Expr) bool {
	return !isControlFlow(e) && allChildren(e, withoutControlFlow)
}

// promotable reports whether an expression is computed from constants alone, cannot fail, and leaves nothing to drop.
func (b *builder) promotable(e *thir.Expr) bool {
	return e.Type != types.NeverType && b.promotableOperation(e) && !b.mayHave(b.env, e, b.solver.NeedsDrop)
}

func (b *builder) promotableOperation(e *thir.Expr) bool {
	if isControlFlow(e) {
		outcome := soleOutcome(e)
		return outcome != nil && b.promotable(outcome)
	}
	operands := func() bool { return allChildren(e, b.promotable) }
	switch k := e.Kind.(type) {
	case *thir.Literal, *thir.FnItem, *thir.Const, *thir.ConstBlock:
		return true
	case *thir.Tuple, *thir.Array, *thir.Repeat, *thir.Adt, *thir.Unary, *thir.Coerce, *thir.DropTemps:
		return operands()
	case *thir.Closure:
		return len(k.Body.Captures) == 0
	case *thir.Field:
		return !k.Base.Type.IsUnion() && operands()
	case *thir.Index:
		return operands() && b.knownValue(k.Index) != nil && inBounds(b.knownValue(k.Index), k.Base.Type)
	case *thir.Cast:
		return !(isAddress(k.Operand.Type) && e.Type.IsInteger()) && operands()
	case *thir.Binary:
		return !isAddress(k.Left.Type) && operands() && b.cannotPanic(k)
	case *thir.Call:
		return k.Callee.Type.Kind == types.FnDef && k.Callee.Type.Def.Attrs.Has("rustc_promotable") && operands()
	case *thir.Borrow:
		if deref, ok := k.Operand.Kind.(*thir.Deref); ok {
			return deref.Operand.Type.Kind == types.Ref && b.promotable(deref.Operand)
		}
		return !k.Raw && (!k.Mutable || isEmptyArray(k.Operand.Type)) && operands() &&
			!b.mayHave(b.env, k.Operand, b.interiorMutability)
	}
	return false
}

func isAddress(t *types.Type) bool {
	return t.Kind == types.Ptr || t.Kind == types.FnPtr || t.Kind == types.FnDef
}

func (b *builder) cannotPanic(k *thir.Binary) bool {
	t := k.Left.Type
	if divisionPanics[k.Op] == "" || !t.IsInteger() {
		return true
	}
	divisor := b.knownValue(k.Right)
	if divisor != nil && t.Kind == types.Int && *divisor == *integer(t, -1) {
		dividend := b.knownValue(k.Left)
		return dividend != nil && *dividend != *least(t)
	}
	return divisor != nil && !divisor.Bits.IsZero()
}

// knownValue is like evaluated, but also tries a generic constant, which may not use its parameters.
func (b *builder) knownValue(e *thir.Expr) *mir.Scalar {
	if k, ok := e.Kind.(*thir.Const); ok && k.Value.Kind == types.Unevaluated && k.Value.Has(types.HasParam) {
		if value := b.solver.Later.Evaluate(k.Value); value != nil {
			return &mir.Scalar{Type: e.Type, Bits: value.Bits}
		}
	}
	return b.evaluated(e)
}

// quality reports whether some values of a type have drop glue, or interior mutability.
type quality func(*solve.Env, *types.Type) bool

func (l *Lowerer) interiorMutability(env *solve.Env, t *types.Type) bool {
	return !l.solver.IsFreeze(env, t)
}

// mayHave reports whether the value of an expression may have a quality. That is more precise than its type:
// `None::<Cell<u8>>` has no interior mutability, nor has a constant that is defined as that.
//
//	const NONE: Option<Cell<u8>> = { let x = None; x };
//	let a: &'static Option<Cell<u8>> = &NONE; // Promoted.
//	let b = &Some(Cell::new(1));              // A temporary, because b can change it.
//
// It must match rustc's `qualif_local` (rustc_mir_transform/src/promote_consts.rs), which calls `in_rvalue` and
// `in_operand` (rustc_const_eval/src/check_consts/qualifs.rs). For the body of a constant, rustc runs the data-flow
// analysis of resolver.rs there. Here, the union over a body's outcomes and variableMayHave stand for that.
func (l *Lowerer) mayHave(env *solve.Env, e *thir.Expr, has quality) bool {
	if e == nil || isPrimitive(e.Type) || isEmptyArray(e.Type) || !has(env, e.Type) {
		return false
	}
	// Some part may have it, which is to say that not all parts lack it.
	inParts := func() bool { return !allChildren(e, func(part *thir.Expr) bool { return !l.mayHave(env, part, has) }) }
	inBody := func(def *defs.Def) bool { return l.mayHave(l.solver.Env(items.Root(def)), l.typed(def).Value, has) }
	switch k := e.Kind.(type) {
	case *thir.Tuple, *thir.Array, *thir.Repeat, *thir.Field, *thir.Index, *thir.Cast, *thir.Coerce:
		return inParts()
	case *thir.Adt:
		return e.Type.IsUnion() || e.Type.IsLang("unsafe_cell") || l.solver.Items.DropImpl(e.Type.Def) != nil ||
			inParts()
	case *thir.Block, *thir.If, *thir.Match, *thir.Loop:
		return slices.ContainsFunc(reachedBreaks{}.outcomes(e), func(outcome *thir.Expr) bool {
			return l.mayHave(env, outcome, has)
		})
	case *thir.Var:
		return l.variableMayHave(env, k.Variable, has)
	case *thir.ConstBlock:
		return inBody(k.Body.Def)
	case *thir.Const:
		return k.Value.Kind != types.Unevaluated || k.Value.Def.Parent.Kind == defs.Trait || inBody(k.Value.Def)
	}
	return true
}

// variableMayHave looks at the initializer of a variable in a constant, if the variable is named only once.
func (l *Lowerer) variableMayHave(env *solve.Env, variable *thir.Variable, has quality) bool {
	var initializer *thir.Expr
	uses := 0
	l.typed(variable.Owner).Walk(thir.Visitor{Expr: func(e *thir.Expr) {
		if use, ok := e.Kind.(*thir.Var); ok && use.Variable == variable {
			uses++
		} else if block, ok := e.Kind.(*thir.Block); ok {
			for _, stmt := range block.Stmts {
				if stmt.Pat != nil && plainVariable(stmt.Pat) == variable {
					initializer = stmt.Value
				}
			}
		}
	}})
	return uses > 1 || initializer == nil || l.mayHave(env, initializer, has)
}

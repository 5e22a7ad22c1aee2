// This file lowers expressions for their values.

package lower

import (
	"slices"

	"rc/capture"
	"rc/mir"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// into evaluates an expression into a place that holds no value, and that the expression cannot name.
func (b *builder) into(dest *mir.Place, e *thir.Expr) {
	e = b.simplified(e)
	switch k := e.Kind.(type) {
	case *thir.Call:
		b.call(dest, e, k)
	case *thir.Assign:
		b.assign(k)
	case *thir.AssignOp:
		value := b.pending(k.Right, !isInert(k.Left))
		place := b.place(k.Left)
		b.Assign(place, b.arithmetic(e, k.Op, place, value))
	case *thir.Block:
		b.block(dest, e, k)
	case *thir.DropTemps:
		b.terminating(dest, k.Operand)
	case *thir.If:
		b.ifElse(dest, e, k)
	case *thir.Match:
		b.match(dest, k)
	case *thir.Loop:
		b.loop(dest, k)
	case *thir.Break:
		b.jump(b.breaks[k.Label], k.Value)
	case *thir.Continue:
		b.jump(b.continues[k.Label], nil)
	case *thir.Return:
		b.jump(b.breaks[nil], k.Value)
	default:
		// A constant of type `()` is an assertion, and is kept so that it is evaluated.
		value := b.rvalue(e)
		if _, isConstant := value.(*mir.Const); hasValue(e.Type) || isConstant && e.Type == types.Unit {
			b.Assign(dest, value)
		}
	}
	if e.Type == types.NeverType {
		b.End(&mir.Unreachable{})
	}
}

func hasValue(t *types.Type) bool { return t != types.Unit && t != types.NeverType }

// simplified removes the conversions of a value that need no code.
// In a promoted constant, it also removes all control flow.
func (b *builder) simplified(e *thir.Expr) *thir.Expr {
	for b.promoted && isControlFlow(e) {
		e = soleOutcome(e)
	}
	switch k := e.Kind.(type) {
	case *thir.Borrow:
		// `&*p` is p, unless a closure has captured only `*p`.
		deref, ok := k.Operand.Kind.(*thir.Deref)
		if ok && deref.Operand.Type == e.Type && (len(b.captures) == 0 || !isPlace(deref.Operand)) {
			return b.simplified(deref.Operand)
		}
	case *thir.Cast:
		if k.Operand.Type == e.Type {
			return b.simplified(k.Operand)
		}
	case *thir.Coerce:
		if k.Coercion == thir.NeverToAny {
			return b.simplified(k.Operand)
		}
	}
	return e
}

// rvalue lowers an expression whose last step is an assignment.
func (b *builder) rvalue(e *thir.Expr) mir.Rvalue {
	switch k := e.Kind.(type) {
	case *thir.Borrow:
		return b.borrow(k)
	case *thir.Unary:
		return &mir.Unary{Op: k.Op, Operand: b.operand(k.Operand)}
	case *thir.Binary:
		if isLazy(k.Op) {
			return b.truthValue(e)
		}
		left := b.pending(k.Left, !isInert(k.Right))
		return b.arithmetic(e, k.Op, left, b.operand(k.Right))
	case *thir.Cast:
		return b.cast(k.Operand, e.Type)
	case *thir.Coerce:
		return &mir.Cast{Kind: coercions[k.Coercion], Operand: b.operand(k.Operand)}
	case *thir.Tuple:
		return b.aggregate(k.Elems)
	case *thir.Array:
		return b.aggregate(k.Elems)
	case *thir.Repeat:
		return b.repeat(e.Type, k.Elem)
	case *thir.Adt:
		return b.adt(e.Type, k)
	case *thir.Closure:
		fields := make([]*thir.Expr, len(k.Body.Captures))
		for i, captured := range k.Body.Captures {
			fields[i] = capture.Value(captured)
		}
		return b.aggregate(fields)
	}
	if isPlace(e) {
		return b.read(e)
	}
	constant := b.constantOperand(e)
	if constant == nil {
		syntax.Fail(e, "an expression of the kind %T is not supported here", e.Kind)
	}
	return constant
}

// fresh evaluates an expression into a new local, which no scope owns.
func (b *builder) fresh(e *thir.Expr) *mir.Place {
	temp := b.Temp(e.Type)
	b.into(temp, e)
	return temp
}

// operand returns a value that must be used before anything is written, since it may be a variable.
func (b *builder) operand(e *thir.Expr) mir.Operand {
	inner := b.simplified(e)
	switch {
	case !hasValue(inner.Type):
		b.into(b.nowhere, inner)
		return &mir.ZeroSized{Type: e.Type}
	case isPlace(inner):
		return b.read(inner)
	}
	if constant := b.constantOperand(inner); constant != nil {
		return constant
	}
	return b.fresh(inner)
}

// pending returns a value that is used after other expressions. If those are disruptive, they may write to variables
// or jump away, so the value is copied, and given to the innermost scope if it needs dropping.
func (b *builder) pending(e *thir.Expr, disruptive bool) mir.Operand {
	switch {
	case disruptive && b.needsDrop(e.Type):
		temp := b.fresh(e)
		b.innermost().locals = append(b.innermost().locals, temp.Local)
		return temp
	case disruptive && isPlace(b.simplified(e)):
		return b.fresh(e)
	}
	return b.operand(e)
}

// isInert reports whether an expression is certain to neither write to memory nor jump.
func isInert(e *thir.Expr) bool {
	switch k := e.Kind.(type) {
	case *thir.Literal, *thir.FnItem, *thir.Const, *thir.ConstBlock, *thir.Static, *thir.Var, *thir.Closure:
		return true
	case *thir.Binary:
		return !isLazy(k.Op) && allChildren(e, isInert)
	case *thir.Field, *thir.Index, *thir.Deref, *thir.Borrow, *thir.Unary, *thir.Cast, *thir.Coerce, *thir.Tuple,
		*thir.Array, *thir.Adt:
		return allChildren(e, isInert)
	}
	return false
}

func allChildren(e *thir.Expr, holds func(*thir.Expr) bool) bool {
	all := true
	e.Children(thir.Visitor{Expr: func(child *thir.Expr) { all = all && holds(child) }})
	return all
}

// operands evaluates expressions from left to right with evaluate, which is pending or is built on it.
func (b *builder) operands(list []*thir.Expr, evaluate func(*thir.Expr, bool) mir.Operand) []mir.Operand {
	lastDisruptive := len(list) - 1
	for lastDisruptive > 0 && isInert(list[lastDisruptive]) {
		lastDisruptive--
	}
	values := make([]mir.Operand, len(list))
	b.push(forOperands)
	for i, e := range list {
		values[i] = evaluate(e, i < lastDisruptive)
	}
	b.pop()
	return values
}

func (b *builder) aggregate(fields []*thir.Expr) mir.Rvalue {
	return &mir.Aggregate{Fields: b.operands(fields, b.pending)}
}

// adt evaluates the written fields in source order, and then takes the others from the base.
func (b *builder) adt(t *types.Type, k *thir.Adt) mir.Rvalue {
	if t.IsUnion() {
		return &mir.Aggregate{Variant: k.Fields[0].Index, Fields: []mir.Operand{b.operand(k.Fields[0].Value)}}
	}
	var parts []*thir.Expr
	for _, field := range k.Fields {
		parts = append(parts, field.Value)
	}
	var declared types.Args
	if k.Base != nil {
		parts, declared = append(parts, k.Base), b.solver.Fields(b.env, k.Base.Type, 0)
	}
	values := b.operands(parts, func(part *thir.Expr, disruptive bool) mir.Operand {
		if part == k.Base {
			return b.place(part)
		}
		return b.pending(part, disruptive)
	})
	fields := make([]mir.Operand, max(len(k.Fields), len(declared)))
	for i, field := range k.Fields {
		fields[field.Index] = values[i]
	}
	for i, fieldType := range declared {
		if fields[i] == nil {
			taken := b.field(values[len(k.Fields)].(*mir.Place), 0, i, fieldType)
			b.noteMoved(taken)
			fields[i] = taken
		}
	}
	return &mir.Aggregate{Variant: k.Variant, Fields: fields}
}

// repeat lowers `[elem; N]`. With a length of 0, the element is dropped at once unless it is a constant.
func (b *builder) repeat(t *types.Type, elem *thir.Expr) mir.Rvalue {
	if isEmptyArray(t) && !b.isCoercedConstant(elem) {
		b.Emit(&mir.Drop{Place: b.fresh(elem)})
		return &mir.Aggregate{}
	}
	return &mir.Repeat{Elem: b.operand(elem)}
}

// isCoercedConstant reports whether an expression is a constant, apart from unsizing.
func (b *builder) isCoercedConstant(e *thir.Expr) bool {
	e = b.simplified(e)
	if k, ok := e.Kind.(*thir.Coerce); ok && k.Coercion == thir.Unsize {
		return b.isCoercedConstant(k.Operand)
	}
	return b.constantOperand(e) != nil
}

func (b *builder) call(dest *mir.Place, e *thir.Expr, k *thir.Call) {
	values := b.operands(slices.Concat([]*thir.Expr{k.Callee}, k.Args), b.argument)
	// This intrinsic of `vec!` belongs to the building of MIR in rustc, too.
	if def := k.Callee.Type.Def; def != nil && def.Name == "write_box_via_move" && def.Attrs.Has("rustc_intrinsic") {
		box := b.Compute(e.Type, values[1])
		b.Assign(b.deref(box, e.Type, k.Args[1].Type), values[2])
		b.Assign(dest, box)
		return
	}
	if e.Type == types.NeverType {
		dest = b.nowhere
	}
	// The location of a method call is that of the method's name.
	span := e.Span
	if !k.Operator && k.Callee.Context == e.Context {
		span = k.Callee.Span
	}
	b.Emit(&mir.Call{Span: span, Result: dest, Callee: values[0], Args: values[1:]})
}

// argument is like pending, but returns a place only if the callee may overwrite it.
func (b *builder) argument(e *thir.Expr, disruptive bool) mir.Operand {
	inner := b.simplified(e)
	switch {
	case isPrimitive(e.Type) || !isPlace(inner) || !hasValue(inner.Type):
		return b.pending(e, disruptive)
	case !b.solver.IsSized(b.env, e.Type):
		return b.read(inner)
	case disruptive:
		return b.pending(e, true)
	}
	place := b.read(inner)
	if len(place.Steps) == 0 && !b.solver.IsCopy(b.env, e.Type) {
		return place
	}
	return b.Compute(e.Type, place)
}

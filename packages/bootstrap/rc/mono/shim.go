// Shims: the functions that have no source. They are written for concrete types.

package mono

import (
	"rc/defs"
	"rc/items"
	"rc/mir"
	"rc/syntax"
	"rc/types"
)

type shimKind uint8

const (
	constructorShim    shimKind = iota + 1 // A tuple struct or variant as a function.
	dropShim                               // Drop glue.
	cloneShim                              // Clone::clone of a tuple, closure or function.
	addressShim                            // FnPtr::addr.
	spreadShim                             // The method of an Fn trait for a function item or pointer.
	callOnceShim                           // FnOnce::call_once of a closure that takes itself by reference.
	closurePointerShim                     // A closure without captures as a function pointer.
	reifyShim                              // A function with an address, for a callee that is not called as usual.
	vtableShim                             // A method that takes `self` by value, given a pointer to it.
)

// shimWriter writes the body of one shim.
type shimWriter struct {
	*mir.Builder
	*Program
	at     syntax.Span
	result *mir.Place
}

func (p *Program) shimBody(instance *Instance) *mir.Body {
	function := types.NewFnDef(instance.Def, instance.Args)
	if instance.shim == closurePointerShim {
		function = types.Intern(types.Type{Kind: types.Closure, Def: instance.Def, Args: instance.Args})
	}
	signature := p.Solver.Signature(nil, function)
	params := signature.Params().With()
	if instance.shim == vtableShim {
		params[0] = types.NewPtr(params[0], true)
	}
	builder := mir.NewBuilder(instance.Def, signature.Result(), params...)
	w := &shimWriter{builder, p, instance.Def.Where(), mir.Local(0).Place()}
	w.write(instance.shim, function, params)
	w.End(&mir.Return{})
	return builder.Body
}

func (w *shimWriter) write(kind shimKind, function *types.Type, params types.Args) {
	first := mir.Local(1).Place()
	args := make([]mir.Operand, len(params))
	for i := range args {
		args[i] = mir.Local(i + 1).Place()
	}
	switch kind {
	case constructorShim:
		w.Assign(w.result, &mir.Aggregate{Variant: items.VariantIndex(function.Def), Fields: args})
	case dropShim:
		w.drop(first.Deref(function.Args[0]), function.Args[0])
	case cloneShim:
		w.clone(first.Deref(function.Args[0]), function.Args[0])
	case addressShim:
		w.Assign(w.result, &mir.Cast{Kind: mir.Transmute, Operand: first})
	case spreadShim:
		if params[0].Kind == types.Ref {
			first = first.Deref(function.Args[0])
		}
		call := &mir.Call{Span: w.at, Result: w.result, Callee: first}
		for i, t := range params[1].Args {
			call.Args = append(call.Args, mir.Local(2).Place().Field(0, i, t))
		}
		w.Emit(call)
	case callOnceShim:
		w.call(w.result, w.method("fn_mut", "call_mut"), function.Args, w.borrow(first), args[1])
		w.Emit(&mir.Drop{Place: first})
	case closurePointerShim:
		tuple := types.NewTuple(params...)
		w.call(w.result, w.method("fn_once", "call_once"), types.Args{function, tuple},
			&mir.ZeroSized{Type: function}, w.Compute(tuple, &mir.Aggregate{Fields: args}))
	case vtableShim:
		args[0] = first.Deref(function.Args[0])
		w.call(w.result, function.Def, function.Args, args...)
	case reifyShim:
		w.at = w.Resolve(function.Def, function.Args).Def.Where()
		w.call(w.result, function.Def, function.Args, args...)
	}
}

func (w *shimWriter) method(trait, name string) *defs.Def {
	return items.Member(w.items.Lang(trait), name)
}

func (w *shimWriter) call(result *mir.Place, def *defs.Def, generics types.Args, args ...mir.Operand) {
	callee := &mir.ZeroSized{Type: types.NewFnDef(def, generics)}
	w.Emit(&mir.Call{Span: w.at, Result: result, Callee: callee, Args: args})
}

func (w *shimWriter) borrow(place *mir.Place) *mir.Place {
	return w.Compute(types.NewRef(w.Builder.Body.TypeOf(place), true), &mir.Address{Place: place})
}

// clone clones each field, even of a type that is Copy, as rustc does.
func (w *shimWriter) clone(self *mir.Place, t *types.Type) {
	if t.Kind != types.Tuple && t.Kind != types.Closure {
		w.Assign(w.result, self)
		return
	}
	clones := &mir.Aggregate{}
	for i, field := range w.Solver.Fields(nil, t, 0) {
		clone := w.Temp(field)
		w.call(clone, w.method("clone", "clone"), types.Args{field}, w.borrow(self.Field(0, i, field)))
		clones.Fields = append(clones.Fields, clone)
	}
	w.Assign(w.result, clones)
}

// drop runs a value's Drop impl, and then drops its parts in order. A Box first drops its content.
func (w *shimWriter) drop(self *mir.Place, t *types.Type) {
	if !w.Solver.NeedsDrop(nil, t) {
		return
	}
	if t.IsBox() {
		w.Emit(&mir.Drop{Place: self.Field(0, 0, types.NewPtr(t.Elem(), true)).Deref(t.Elem())})
	}
	if t.Kind == types.Adt && w.items.DropImpl(t.Def) != nil {
		w.call(w.Temp(types.Unit), w.method("drop", "drop"), types.Args{t}, w.borrow(self))
	}
	switch {
	case t.Kind == types.Array || t.Kind == types.Slice:
		w.dropElements(self, t.Elem())
	case t.IsEnum():
		w.dropVariants(self, t)
	case !t.IsUnion():
		w.dropFields(self, t, 0)
	}
}

func (w *shimWriter) dropFields(self *mir.Place, t *types.Type, variant int) {
	for i, field := range w.Solver.Fields(nil, t, variant) {
		if w.Solver.NeedsDrop(nil, field) {
			w.Emit(&mir.Drop{Place: self.Field(variant, i, field)})
		}
	}
}

func (w *shimWriter) dropVariants(self *mir.Place, t *types.Type) {
	choice := &mir.Switch{Value: w.Compute(types.U32, &mir.VariantOf{Place: self}), Otherwise: w.NewBlock()}
	w.End(choice)
	for i := range t.Def.Children {
		w.Block = w.NewBlock()
		w.dropFields(self, t, i)
		if len(w.Block.Stmts) > 0 {
			choice.Cases = append(choice.Cases, mir.Case{Bits: syntax.U128(uint64(i)), Target: w.Block})
		}
		w.Enter(choice.Otherwise)
	}
	w.Block = choice.Otherwise
}

func (w *shimWriter) dropElements(self *mir.Place, elem *types.Type) {
	length := w.Compute(types.Usize, &mir.Len{Place: self})
	index := w.Compute(types.Usize, &mir.Scalar{Type: types.Usize})
	test, next, done := w.NewBlock(), w.NewBlock(), w.NewBlock()
	w.Enter(test)
	w.If(w.Compute(types.BoolType, &mir.Binary{Op: syntax.Lt, Left: index, Right: length}), next, done)
	w.Block = next
	w.Emit(&mir.Drop{Place: self.With(mir.Step{Kind: mir.Index, Index: int(index.Local), Type: elem})})
	one := &mir.Scalar{Type: types.Usize, Bits: syntax.U128(1)}
	w.Assign(index, &mir.Binary{Op: syntax.Add, Left: index, Right: one})
	w.Goto(test)
	w.Block = done
}

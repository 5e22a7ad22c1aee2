// This file lowers expressions that denote memory.

package lower

import (
	"rc/mir"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

func isPlace(e *thir.Expr) bool {
	switch e.Kind.(type) {
	case *thir.Var, *thir.Static, *thir.Field, *thir.Index, *thir.Deref:
		return true
	}
	return false
}

// place returns the memory that an expression denotes. A value is put in a temporary.
func (b *builder) place(e *thir.Expr) *mir.Place { return b.placeWith(e, b.temporary) }

// placeWith is like place, but calls store for a value of which e is the whole, a field or an element.
func (b *builder) placeWith(e *thir.Expr, store func(*thir.Expr) *mir.Place) *mir.Place {
	switch k := e.Kind.(type) {
	case *thir.Var:
		if b.variables[k.Variable] == nil {
			b.variables[k.Variable] = mir.Local(-1 - len(b.variables)).Place()
		}
		return b.resolveCapture(b.variables[k.Variable])
	case *thir.Static:
		pointer := types.NewPtr(e.Type, true)
		return b.Compute(pointer, &mir.StaticAddress{Type: pointer, Def: k.Def}).Deref(e.Type)
	case *thir.Field:
		return b.field(b.placeWith(k.Base, store), 0, k.Index, e.Type)
	case *thir.Index:
		return b.element(e, b.placeWith(k.Base, store), k)
	case *thir.Deref:
		return b.deref(b.place(k.Operand), k.Operand.Type, e.Type)
	}
	return store(e)
}

// capturedPlace says which field of the closure stands for a place outside it.
//
// An outer variable has a negative local. That is replaced as soon as enough steps lead to a captured place, and the
// closure never touches the places on the way.
type capturedPlace struct{ outer, field *mir.Place }

func (b *builder) resolveCapture(place *mir.Place) *mir.Place {
	for _, captured := range b.captures {
		if captured.outer.Same(place) {
			return captured.field
		}
	}
	return place
}

func (b *builder) field(base *mir.Place, variant, index int, t *types.Type) *mir.Place {
	return b.resolveCapture(base.Field(variant, index, t))
}

// deref returns what a reference, raw pointer or Box points to.
func (b *builder) deref(base *mir.Place, pointer, pointee *types.Type) *mir.Place {
	if pointer.IsBox() {
		base = base.Field(0, 0, types.NewPtr(pointee, true))
	}
	return b.resolveCapture(base.Deref(pointee))
}

// element checks an index against the bounds of an array or slice.
func (b *builder) element(e *thir.Expr, base *mir.Place, k *thir.Index) *mir.Place {
	value := b.operand(k.Index)
	if number, ok := value.(*mir.Scalar); ok && inBounds(number, k.Base.Type) {
		return base.With(mir.Step{Kind: mir.Element, Index: int(number.Bits.Lo), Type: e.Type})
	}
	index := b.Compute(types.Usize, value)
	length := b.length(base)
	b.assert(e, b.compare(syntax.Lt, index, length), "panic_bounds_check", index, length)
	return base.With(mir.Step{Kind: mir.Index, Index: int(index.Local), Type: e.Type})
}

func (b *builder) length(place *mir.Place) *mir.Place {
	return b.Compute(types.Usize, &mir.Len{Place: place})
}

// knownLength returns the length of an array that is the same in every instance.
func knownLength(t *types.Type) (length int, ok bool) {
	if t.Kind != types.Array || t.Len().Kind != types.Value {
		return 0, false
	}
	return int(t.Len().Bits.Lo), true
}

func isEmptyArray(t *types.Type) bool {
	length, ok := knownLength(t)
	return ok && length == 0
}

func inBounds(index *mir.Scalar, array *types.Type) bool {
	length, _ := knownLength(array)
	return index.Bits.Lo < uint64(length)
}

// read returns a place whose value is about to be copied or moved.
func (b *builder) read(e *thir.Expr) *mir.Place {
	place := b.placeWith(e, func(base *thir.Expr) *mir.Place {
		// Reading from a constant table need not copy the table.
		if _, ok := base.Kind.(*thir.Const); ok && base.Type.Kind == types.Array {
			return b.promotedOrTemporary(base)
		}
		return b.temporary(base)
	})
	b.noteMoved(place)
	return place
}

// borrow takes the address of an expression. Only `&` and `&mut []` can refer to a promoted constant.
func (b *builder) borrow(k *thir.Borrow) mir.Rvalue {
	if !k.Raw && (!k.Mutable || isEmptyArray(k.Operand.Type)) {
		return b.address(b.placeWith(k.Operand, b.promotedOrTemporary), k.Mutable)
	}
	return b.address(b.place(k.Operand), true)
}

func (b *builder) address(place *mir.Place, writable bool) mir.Rvalue {
	if writable {
		b.noteBorrowed(place)
	}
	return &mir.Address{Place: place}
}

// assign evaluates the right side, then the left side, then drops the old value and stores the new one.
func (b *builder) assign(k *thir.Assign) {
	drops := b.needsDrop(k.Left.Type)
	// The two sides can overlap in part, through a union or raw pointers. A primitive is loaded in one piece.
	mayOverlap := !isPrimitive(k.Left.Type)
	b.push(forOperands)
	value := b.pending(k.Right, drops || mayOverlap || !isInert(k.Left))
	place := b.place(k.Left)
	b.pop()
	if drops {
		b.Emit(b.dropOf(place))
		b.noteInitialized(place)
	}
	b.Assign(place, value)
}

// Operands and places, and the sizes of unsized places.

package llvm

import (
	"rc/layout"
	"rc/mir"
	"rc/mono"
	"rc/types"
)

func (f *function) operand(operand mir.Operand) value {
	if place, ok := operand.(*mir.Place); ok {
		return f.place(place)
	}
	l := f.layout(f.body.TypeOf(operand))
	switch o := operand.(type) {
	case *mir.Scalar:
		return inRegisters(l, literal(l.Scalars[0], o.Bits))
	case *mir.Bytes:
		return inRegisters(l, f.address(f.symbol, mono.Text(o.Data)), word(len(o.Data)))
	case *mir.Const:
		return f.constant(f.constants.Const(o.Value, f.args), l)
	case *mir.Promoted:
		return inRegisters(l, f.address(f.symbol, f.constants.Promoted(o.Body, f.args)))
	case *mir.StaticAddress:
		return inRegisters(l, f.address(f.symbol, o.Def))
	}
	return inRegisters(l)
}

func (f *function) operands(operands []mir.Operand) []value {
	values := make([]value, len(operands))
	for i, operand := range operands {
		values[i] = f.operand(operand)
	}
	return values
}

// local returns a local, and gives it a stack slot on its first use if it needs one.
func (f *function) local(local mir.Local) value {
	v := &f.locals[local]
	if v.Layout == nil {
		if v.Layout = f.layout(f.body.Locals[local]); v.InMemory || f.needsSlot[local] && v.Type != types.Unit {
			*v = f.temporary(v.Layout)
		}
	}
	return *v
}

func (f *function) place(place *mir.Place) value {
	v := f.local(place.Local)
	for _, step := range place.Steps {
		switch l := f.layout(step.Type); step.Kind {
		case mir.Deref:
			v = f.deref(v, l)
		case mir.Field:
			v = f.field(v, v.Variants[step.Variant].Fields[step.Index].Offset, l)
		case mir.Index:
			v = f.element(v, f.scalar(f.local(mir.Local(step.Index))))
		case mir.Element:
			v = f.inMemory(v).at(step.Index*l.Size, l)
		case mir.ElementFromEnd:
			v = f.element(v, f.operate("sub", length(v), word(step.Index)))
		case mir.Subslice:
			if v = f.inMemory(v).at(step.Index*v.Elem.Size, l); l.Tail != nil {
				v.metadata = f.operate("sub", v.metadata, word(step.Index+step.Suffix))
			}
		}
	}
	return v
}

func (f *function) deref(pointer value, pointee *layout.Layout) value {
	pointer = f.load(pointer)
	return value{Layout: pointee, base: pointer.parts[0], metadata: pointer.parts[1]}
}

// reference returns a pointer to a place.
func (f *function) reference(place value, pointer *layout.Layout) value {
	return inRegisters(pointer, f.addressOf(place, 0), place.metadata)
}

func (f *function) field(v value, offset int, l *layout.Layout) value {
	if v.Pack > 0 && (v.aligned == 0 || v.Pack < v.aligned) {
		v.aligned = v.Pack
	}
	if offset > 0 && l.Tail != nil && l.Tail.Kind == types.Dyn {
		_, align := f.sizeAndAlign(l, v.metadata)
		v.base, offset = f.advance(v.base, f.alignUp(word(offset), f.packed(align, v.Pack)), 1), 0
	}
	return v.at(offset, l)
}

func (f *function) element(v value, index register) value {
	v = f.inMemory(v)
	v.base = f.advance(v.base, index, v.Elem.Size)
	return v.at(0, v.Elem)
}

func length(v value) register {
	if v.Tail != nil {
		return v.metadata
	}
	return word(v.Count)
}

func (f *function) vtableWord(kind string, vtable register, slot int) register {
	return f.read(kind, f.advance(vtable, word(slot*layout.Word), 1))
}

// sizeAndAlign computes the size and alignment of a value from its metadata.
func (f *function) sizeAndAlign(l *layout.Layout, metadata register) (size, align register) {
	switch {
	case l.Tail == nil:
		return word(l.Size), word(l.Align)
	case l.Elem != nil:
		return f.operate("mul", metadata, word(l.Elem.Size)), word(l.Align)
	case l.Type.Kind == types.Dyn:
		return f.vtableWord("i64", metadata, mono.SizeSlot), f.vtableWord("i64", metadata, mono.AlignSlot)
	case l.Type.Kind == types.Foreign:
		f.fail("the extern type `%s` has no size", l.Type)
	}
	fields := l.Variants[0].Fields
	size, align = f.sizeAndAlign(fields[len(fields)-1].Layout, metadata)
	align = f.packed(align, l.Pack)
	size = f.operate("add", f.alignUp(word(l.Size), align), size)
	align = f.choose(f.compare("ugt", align, word(l.Align)), align, word(l.Align))
	return f.alignUp(size, align), align
}

// packed limits an alignment as repr(packed) does.
func (f *function) packed(align register, pack int) register {
	if pack == 0 {
		return align
	}
	return f.choose(f.compare("ult", align, word(pack)), align, word(pack))
}

func (f *function) alignUp(offset, align register) register {
	last := f.operate("sub", f.operate("add", offset, align), word(1))
	return f.operate("and", last, f.operate("sub", word(0), align))
}

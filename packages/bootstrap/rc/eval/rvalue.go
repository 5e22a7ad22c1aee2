// This file computes the right side of an assignment.

package eval

import (
	"rc/layout"
	"rc/mir"
	"rc/syntax"
	"rc/types"
)

func (f *frame) compute(dest place, value mir.Rvalue) {
	switch v := value.(type) {
	case *mir.Address:
		p := f.place(v.Place)
		f.setPointer(dest, p.address, p.metadata)
	case *mir.Unary:
		f.unary(dest, v.Op, f.bits(f.operand(v.Operand)))
	case *mir.Binary:
		f.binary(dest, v.Op, f.operand(v.Left), f.operand(v.Right))
	case *mir.Cast:
		f.cast(dest, v.Kind, f.operand(v.Operand))
	case *mir.Aggregate:
		f.aggregate(dest, v)
	case *mir.Repeat:
		elem := f.operand(v.Elem)
		for offset := 0; offset < dest.Size; offset += elem.Size {
			f.copy(dest.address.plus(offset), elem.address, elem.Size)
		}
	case *mir.Len:
		f.setInt(dest, f.place(v.Place).length())
	case *mir.VariantOf:
		f.setInt(dest, f.variantOf(f.place(v.Place)))
	case *mir.Discriminant:
		f.setBits(dest, f.discriminant(f.place(v.Place)))
	default:
		f.assign(dest, f.operand(value))
	}
}

// aggregate first clears the destination, so that no old address stays in its padding.
func (f *frame) aggregate(dest place, v *mir.Aggregate) {
	f.region(dest.address, dest.Size).fill(0)
	for i, field := range v.Fields {
		switch {
		case dest.Type.Kind == types.Array:
			f.assign(dest.element(i), f.operand(field))
		case dest.Type.IsUnion():
			f.assign(dest.field(0, v.Variant), f.operand(field))
		default:
			f.assign(dest.field(v.Variant, i), f.operand(field))
		}
	}
	f.setVariant(dest, v.Variant)
}

func (e *Evaluator) unary(dest place, op syntax.Op, bits syntax.Uint128) {
	switch {
	case dest.Type.IsFloat():
		e.setBits(dest, bits.Xor(mir.FormatOf(dest.Type).Sign()))
	case dest.Type.Kind == types.Bool:
		e.setBool(dest, bits.IsZero())
	case op == syntax.Neg:
		e.setBits(dest, bits.Neg())
	default:
		e.setBits(dest, bits.Not())
	}
}

func (e *Evaluator) binary(dest place, op syntax.Op, left, right place) {
	switch {
	case op >= syntax.Eq && op <= syntax.Ge:
		e.setBool(dest, e.compare(op, left, right))
	case left.Type.IsFloat():
		e.setFloat(dest, floatArithmetic(op, e.float(left), e.float(right)))
	default:
		e.setBits(dest, e.wrapping(op, left, right))
	}
}

func isAddress(t *types.Type) bool { return t.IsPointer() || t.Kind == types.FnPtr }

func (e *Evaluator) compare(op syntax.Op, left, right place) bool {
	switch {
	case isAddress(left.Type) && (op == syntax.Eq || op == syntax.Ne):
		leftAddress, leftMetadata := e.pointer(left)
		rightAddress, rightMetadata := e.pointer(right)
		return (leftAddress == rightAddress && leftMetadata == rightMetadata) == (op == syntax.Eq)
	case left.Type.IsFloat():
		x, y := e.float(left), e.float(right)
		if x == nil || y == nil {
			return op == syntax.Ne
		}
		return accepts(op, x.Cmp(y))
	}
	return accepts(op, e.order(left, right))
}

// accepts reports whether a comparison is true of operands that are in this order.
func accepts(op syntax.Op, order int) bool {
	switch {
	case order < 0:
		return op == syntax.Lt || op == syntax.Le || op == syntax.Ne
	case order > 0:
		return op == syntax.Gt || op == syntax.Ge || op == syntax.Ne
	}
	return op == syntax.Eq || op == syntax.Le || op == syntax.Ge
}

func (e *Evaluator) cast(dest place, kind mir.CastKind, source place) {
	switch {
	case kind == mir.FnPointer:
		e.setPointer(dest, scalar{target: e.program.FnPointer(source.Type)}, scalar{})
	case kind == mir.Unsize:
		e.unsize(dest, source)
	case kind == mir.Transmute, isAddress(source.Type) && isAddress(dest.Type):
		e.assign(dest, source)
	case source.Type.IsFloat() || dest.Type.IsFloat():
		e.convertFloat(dest, source)
	default:
		e.setBits(dest, e.extended(source))
	}
}

func (e *Evaluator) unsize(dest, source place) {
	how := e.program.Unsize(source.Type, dest.Type)
	for _, other := range how.Copies {
		e.copy(dest.address.plus(other.To), source.address.plus(other.From), other.Size)
	}
	metadata := word(how.Length)
	if how.Upcast {
		metadata = e.load(source.address.plus(how.From+layout.Word), layout.Word)
		if how.Slot != 0 {
			metadata = e.slot(metadata, how.Slot)
		}
	} else if how.Vtable != nil {
		metadata = scalar{target: how.Vtable}
	}
	e.copy(dest.address.plus(how.To), source.address.plus(how.From), layout.Word)
	e.store(dest.address.plus(how.To+layout.Word), layout.Word, metadata)
}

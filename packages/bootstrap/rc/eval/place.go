// This file gives memory its types: fields, elements, variants and wide pointers.

package eval

import (
	"rc/layout"
	"rc/mono"
	"rc/syntax"
	"rc/types"
)

// place is typed memory. Every value that the interpreter handles is in one.
type place struct {
	*layout.Layout
	address  scalar
	metadata scalar // The length or vtable of an unsized place.
}

// maxAllocation turns a huge constant into an error, before it exhausts the memory.
const maxAllocation = 1 << 30

func newMemory(size, align int) scalar {
	if size > maxAllocation {
		fail("a constant of %d bytes is too large", size)
	}
	return scalar{target: &mono.Memory{Bytes: make([]byte, size), Align: align}}
}

func allocate(l *layout.Layout) place { return place{Layout: l, address: newMemory(l.Size, l.Align)} }

func (e *Evaluator) assign(dest, source place) { e.copy(dest.address, source.address, dest.Size) }

func (e *Evaluator) duplicate(source place) place {
	result := allocate(source.Layout)
	e.assign(result, source)
	return result
}

// bits reads a number, extended with zeros.
func (e *Evaluator) bits(p place) syntax.Uint128 {
	value := e.load(p.address, p.Size)
	if value.target != nil {
		fail("a constant uses an address as a number")
	}
	return value.bits
}

// int reads a usize or isize, or a smaller unsigned number.
func (e *Evaluator) int(p place) int { return int(e.bits(p).Lo) }

func (e *Evaluator) setBits(p place, bits syntax.Uint128) {
	e.store(p.address, p.Size, scalar{bits: bits})
}

func (e *Evaluator) setInt(p place, n int) { e.setBits(p, syntax.I128(int64(n))) }

func (e *Evaluator) setBool(p place, value bool) {
	if value {
		e.setInt(p, 1)
	} else {
		e.setInt(p, 0)
	}
}

// pointer reads a thin or wide pointer.
func (e *Evaluator) pointer(p place) (address, metadata scalar) {
	return e.load(p.address, layout.Word), e.load(p.address.plus(layout.Word), p.Size-layout.Word)
}

// setPointer writes a pointer. A thin one ignores the metadata.
func (e *Evaluator) setPointer(p place, address, metadata scalar) {
	e.store(p.address, layout.Word, address)
	if p.Size > layout.Word {
		e.store(p.address.plus(layout.Word), layout.Word, metadata)
	}
}

// deref returns what a reference or raw pointer points to.
func (e *Evaluator) deref(p place) place {
	address, metadata := e.pointer(p)
	return place{e.program.Layouts.Of(p.Type.Elem()), address, metadata}
}

func (p place) field(variant, index int) place {
	field := p.Variants[variant].Fields[index]
	return place{field.Layout, p.address.plus(field.Offset), p.metadata}
}

// alignedField is like field, but also right for a field that ends in a trait object.
func (e *Evaluator) alignedField(p place, variant, index int) place {
	field := p.field(variant, index)
	if field.Tail != nil {
		_, align := e.sizeAndAlign(field)
		field.address = p.address.plus(layout.AlignUp(p.Variants[variant].Fields[index].Offset, p.packed(align)))
	}
	return field
}

// packed returns the alignment that a field has inside p.
func (p place) packed(align int) int {
	if p.Pack > 0 {
		return min(align, p.Pack)
	}
	return align
}

func (p place) element(index int) place {
	return place{Layout: p.Elem, address: p.address.plus(index * p.Elem.Size)}
}

func (p place) length() int {
	if p.Tail != nil {
		return p.metadata.int()
	}
	return p.Count
}

// sizeAndAlign measures a value, which may be unsized.
func (e *Evaluator) sizeAndAlign(p place) (size, align int) {
	switch {
	case p.Tail == nil || p.Type.Kind == types.Foreign:
		return p.Size, p.Align
	case p.Elem != nil:
		return p.length() * p.Elem.Size, p.Align
	case p.Type.Kind == types.Dyn:
		return e.slot(p.metadata, mono.SizeSlot).int(), e.slot(p.metadata, mono.AlignSlot).int()
	}
	last := len(p.Variants[0].Fields) - 1
	size, align = e.sizeAndAlign(p.field(0, last))
	size += layout.AlignUp(p.Variants[0].Fields[last].Offset, p.packed(align))
	align = max(p.Align, p.packed(align))
	return layout.AlignUp(size, align), align
}

func (e *Evaluator) slot(vtable scalar, index int) scalar {
	return e.load(vtable.plus(index*layout.Word), layout.Word)
}

func (e *Evaluator) variantOf(p place) int {
	if p.Tag != nil {
		// An address is never null, so it is not in a niche.
		if tag := e.load(p.address.plus(p.Tag.Offset), p.Tag.Size); tag.target == nil {
			return p.VariantOf(tag.bits)
		}
	}
	return p.Untagged
}

func (e *Evaluator) setVariant(p place, variant int) {
	if p.Tag != nil && variant != p.Untagged {
		e.store(p.address.plus(p.Tag.Offset), p.Tag.Size, scalar{bits: p.Variants[variant].Tag})
	}
}

// discriminant returns the discriminant of an enum, and 0 for any other value.
func (e *Evaluator) discriminant(p place) syntax.Uint128 {
	if !p.Type.IsEnum() {
		return syntax.Uint128{}
	}
	return p.Variants[e.variantOf(p)].Discriminant
}

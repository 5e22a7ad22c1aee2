// The layout of types with fields.

package layout

import (
	"slices"

	"rc/items"
	"rc/syntax"
	"rc/types"
)

func (t *Table) aggregate(ty *types.Type) *Layout {
	var repr items.Repr
	variants := 1
	if ty.Kind == types.Adt {
		repr, variants = t.solver.Items.Repr(ty.Def), len(items.Variants(ty.Def))
	}
	if repr.Simd {
		syntax.Fail(ty.Def, "SIMD types are not supported")
	}
	l := &Layout{Type: ty, Align: 1, Pack: repr.Pack, Variants: make([]Variant, variants), Uninhabited: !ty.IsUnion()}
	for i := range l.Variants {
		variant := &l.Variants[i]
		for _, field := range t.solver.Fields(nil, ty, i) {
			variant.Fields = append(variant.Fields, Field{Layout: t.Of(field)})
		}
		l.Uninhabited = l.Uninhabited && variant.Uninhabited()
	}
	switch {
	case ty.IsEnum():
		t.enum(l, repr)
	case ty.IsUnion():
		for i := range l.Variants[0].Fields {
			l.arrange(l.Variants[0].Fields[i:i+1], 0)
		}
		l.InMemory = l.Size > 0 && !repr.Transparent
	default:
		if repr.C {
			l.arrange(l.Variants[0].Fields, 0)
		} else {
			l.arrangeTightly(l.Variants[0].Fields)
		}
		// A value that can change behind a shared reference must not hold the tag of an enum around it.
		if !ty.IsLang("unsafe_cell") && !ty.IsLang("unsafe_pinned") {
			l.niche = l.Variants[0].largestNiche()
		}
	}
	l.Align = max(l.Align, repr.Align)
	if l.Tail == nil {
		l.Size = AlignUp(l.Size, l.Align)
	}
	l.findScalars()
	return l
}

// Uninhabited reports whether one of the variant's fields has no values.
func (v *Variant) Uninhabited() bool {
	return slices.ContainsFunc(v.Fields, func(field Field) bool { return field.Uninhabited })
}

// arrange puts fields one after the other, as C does, and makes room for them.
func (l *Layout) arrange(fields []Field, offset int) {
	for i := range fields {
		field := &fields[i]
		align := field.Align
		if l.Pack > 0 {
			align = min(align, l.Pack)
		}
		offset = AlignUp(offset, align)
		field.Offset, l.Align, l.Tail = offset, max(l.Align, align), field.Tail
		if field.Tail == nil {
			offset += field.Size
		}
	}
	l.Size = max(l.Size, offset)
}

// arrangeTightly avoids padding by putting the most aligned fields first. The last field stays last, because a
// coercion may make it unsized.
func (l *Layout) arrangeTightly(fields []Field) {
	order := make([]int, len(fields))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order[:max(0, len(order)-1)], func(a, b int) int { return fields[b].Align - fields[a].Align })
	for _, i := range order {
		l.arrange(fields[i:i+1], l.Size)
	}
}

// findScalars keeps a type in registers if its tag and all its variants together have at most two separate scalars.
func (l *Layout) findScalars() {
	var scalars []Scalar
	if l.Tag != nil {
		scalars = append(scalars, l.Tag.Scalar)
	}
	for _, variant := range l.Variants {
		for _, field := range variant.Fields {
			l.InMemory = l.InMemory || field.InMemory
			for _, scalar := range field.Scalars {
				if scalar.Offset += field.Offset; !slices.Contains(scalars, scalar) {
					scalars = append(scalars, scalar)
				}
			}
		}
	}
	slices.SortFunc(scalars, func(a, b Scalar) int { return a.Offset - b.Offset })
	overlap := len(scalars) == 2 && scalars[0].Offset+scalars[0].Size > scalars[1].Offset
	if l.InMemory = l.InMemory || len(scalars) > 2 || overlap; !l.InMemory {
		l.Scalars = scalars
	}
}

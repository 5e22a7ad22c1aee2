// The layout of enums: tags and niches.

package layout

import (
	"slices"

	"rc/items"
	"rc/syntax"
	"rc/types"
)

// Tag is the scalar that tells an enum's variants apart. If all variants store it, it holds the discriminant.
// Otherwise it is a niche of the untagged variant.
type Tag struct {
	Scalar
	First, Last int  // The range of the variants that store it.
	Consecutive bool // Each of those stores one more than the one before.
}

// VariantOf returns the variant of a value whose tag has these bits.
func (l *Layout) VariantOf(tag syntax.Uint128) int {
	if l.Tag != nil {
		for i := l.Tag.First; i <= l.Tag.Last; i++ {
			if l.Variants[i].Tag == tag {
				return i
			}
		}
	}
	return l.Untagged
}

func (t *Table) enum(l *Layout, repr items.Repr) {
	fixed := repr.C || repr.Int != nil
	integer := t.solver.Items.DiscriminantType(l.Type)
	var empty, withData []int
	for i, discriminant := range t.solver.Discriminants(l.Type.Def) {
		if integer.Kind == types.Int {
			discriminant = discriminant.SignExtend(uint(integer.Width()))
		}
		variant := &l.Variants[i]
		variant.Discriminant = discriminant
		switch {
		case slices.ContainsFunc(variant.Fields, func(field Field) bool { return field.Size > 0 }):
			withData = append(withData, i)
		case variant.Uninhabited() && !fixed:
			variant.Absent = true
		default:
			empty = append(empty, i)
		}
		l.arrange(variant.Fields, 0)
	}
	l.Untagged = -1
	switch present := slices.Concat(withData, empty); {
	case len(present) == 0:
	case len(present) == 1 && !fixed:
		l.Untagged, l.niche = present[0], l.Variants[present[0]].largestNiche()
	case len(withData) == 1 && !fixed && l.useNiche(withData[0], empty[0], empty[len(empty)-1]):
	default:
		l.addTag(repr)
	}
}

// useNiche stores the variants from first to last in spare values of the untagged one, if it has enough.
func (l *Layout) useNiche(untagged, first, last int) bool {
	spare, needed := l.Variants[untagged].largestNiche(), syntax.U128(uint64(last-first+1))
	if spare.count().Cmp(needed) < 0 {
		return false
	}
	tag := spare.take(needed)
	for i := first; i <= last; i++ {
		l.Variants[i].Tag = tag.Truncate(spare.Width())
		tag = tag.Add(syntax.U128(1))
	}
	l.Untagged, l.niche, l.Tag = untagged, spare, &Tag{spare.Scalar, first, last, true}
	return true
}

// addTag puts the discriminant before each variant's fields.
func (l *Layout) addTag(repr items.Repr) {
	order := func(a, b Variant) int { return a.Discriminant.CmpSigned(b.Discriminant) }
	least, greatest := slices.MinFunc(l.Variants, order).Discriminant, slices.MaxFunc(l.Variants, order).Discriminant
	tag := &Tag{Scalar: tagScalar(repr, least, greatest), Last: len(l.Variants) - 1, Consecutive: true}
	start := tag.Size
	if repr.C { // The variants form a union, which is aligned as a whole.
		start = AlignUp(start, l.Align)
	}
	for i := range l.Variants {
		variant := &l.Variants[i]
		variant.Tag = variant.Discriminant.Truncate(tag.Width())
		tag.Consecutive = tag.Consecutive && variant.Discriminant == least.Add(syntax.U128(uint64(i)))
		l.arrange(variant.Fields, start)
	}
	l.Tag, l.Align, l.niche = tag, max(l.Align, tag.Size), niche{tag.Scalar, greatest.Add(syntax.U128(1)), least}
}

// tagScalar returns the integer that repr names, or else the smallest one for a range of discriminants.
func tagScalar(repr items.Repr, least, greatest syntax.Uint128) Scalar {
	tag, extend := Scalar{Size: 1}, syntax.Uint128.Truncate
	if least.IsNegative() {
		tag.Class, extend = Signed, syntax.Uint128.SignExtend
	}
	if repr.Int != nil {
		tag.Size = repr.Int.Width() / 8
	} else if repr.C {
		tag.Size = 4
	}
	for extend(least, tag.Width()) != least || extend(greatest, tag.Width()) != greatest {
		tag.Size *= 2
	}
	return tag
}

// niche is the values from start up to end, which a scalar never has. The range may wrap around.
type niche struct {
	Scalar
	start, end syntax.Uint128
}

func (n niche) count() syntax.Uint128 { return n.end.Sub(n.start).Truncate(n.Width()) }

// take removes some consecutive values and returns the first. It prefers zero, since None of a NonZero must be zero.
func (n *niche) take(count syntax.Uint128) syntax.Uint128 {
	if n.end == syntax.U128(1) {
		n.end = n.end.Sub(count)
		return n.end
	}
	n.start = n.start.Add(count)
	return n.start.Sub(count)
}

// without notes that the first scalar never has the values from start up to end.
func (l *Layout) without(start, end syntax.Uint128) *Layout {
	if spare := (niche{l.Scalars[0], start, end}); spare.count().Cmp(l.niche.count()) > 0 {
		l.niche = spare
	}
	return l
}

func (l *Layout) withoutNull() *Layout { return l.without(syntax.U128(0), syntax.U128(1)) }

func (v *Variant) largestNiche() (largest niche) {
	for _, field := range v.Fields {
		if field.niche.count().Cmp(largest.count()) > 0 {
			largest = field.niche
			largest.Offset += field.Offset
		}
	}
	return largest
}

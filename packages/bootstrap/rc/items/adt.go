// Structs, enums and unions: their variants and their `repr`.

package items

import (
	"cmp"
	"strconv"

	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// Variants returns an enum's variants. A struct or union is its own only variant.
func Variants(adt *defs.Def) []*defs.Def {
	if adt.Kind == defs.Enum {
		return adt.Children
	}
	return []*defs.Def{adt}
}

// AdtOf returns the type to which one of Variants belongs.
func AdtOf(variant *defs.Def) *defs.Def {
	if variant.Kind == defs.Variant {
		return variant.Parent
	}
	return variant
}

// VariantIndex returns a variant's place in Variants.
func VariantIndex(variant *defs.Def) int {
	if variant.Kind == defs.Variant {
		return variant.Index
	}
	return 0
}

// ShapeOf returns how the fields of a variant, struct or union are written.
func ShapeOf(variant *defs.Def) syntax.Shape {
	if written, ok := variant.Node.(*syntax.Variant); ok {
		return written.Shape
	}
	return itemKind(variant).(*syntax.StructItem).Shape
}

// LastField returns the type of the last field of a struct or tuple, which alone may be unsized, or nil.
func (t *Table) LastField(of *types.Type) *types.Type {
	switch {
	case of.Kind == types.Tuple && len(of.Args) > 0:
		return of.Args.Last()
	case of.IsStruct() && len(of.Def.Children) > 0:
		return t.TypeOf(of.Def.Children[len(of.Def.Children)-1]).Subst(of.Args)
	}
	return nil
}

// Repr is the sum of a type's `repr` attributes. What they do not give is zero.
type Repr struct {
	C, Transparent, Simd bool
	Int                  *types.Type
	Pack, Align          int
}

// Repr reads the attributes of a struct, enum or union.
func (t *Table) Repr(adt *defs.Def) (repr Repr) {
	for _, hint := range adt.Attrs.List("repr") {
		switch hint.Name {
		case "C":
			repr.C = true
		case "transparent":
			repr.Transparent = true
		case "simd":
			repr.Simd = true
		case "packed":
			repr.Pack = alignment(adt, hint)
		case "align":
			repr.Align = max(repr.Align, alignment(adt, hint))
		default:
			repr.Int = cmp.Or(repr.Int, types.Primitive(hint.Name))
		}
	}
	return repr
}

// alignment reads the number of `packed(n)` or `align(n)`. Without one, it is 1.
func alignment(adt *defs.Def, hint syntax.Meta) int {
	if len(hint.List) == 0 {
		return 1
	}
	n, err := strconv.ParseInt(hint.List[0].Value, 0, 32)
	if err != nil {
		syntax.Fail(adt, "`%s` is not an alignment", hint.List[0].Value)
	}
	return int(n)
}

// DiscriminantType returns the type of `discriminant_value`. It enters rustc's stable hashes, so it must be exact.
func (t *Table) DiscriminantType(of *types.Type) *types.Type {
	if !of.IsEnum() {
		return types.U8
	}
	return cmp.Or(t.Repr(of.Def).Int, types.Isize)
}

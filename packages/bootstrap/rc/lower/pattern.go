// This file takes patterns apart into tests and bindings.

package lower

import (
	"slices"

	"rc/mir"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// row is what remains to be matched of one pattern. Rows are values: no function changes the lists of another's.
type row struct {
	tests    []test
	choices  []test // The or-patterns, which wait until no other test is left.
	bindings []binding
	outcome  *outcome
}

// test is a pattern whose outermost part can fail: a variant, literal, range, slice or or-pattern.
type test struct {
	place *mir.Place
	pat   *thir.Pat
}

// withPattern adds a pattern to a row. The parts of a pattern that can fail are added only after its test.
func (b *builder) withPattern(r row, place *mir.Place, pat *thir.Pat) row {
	refutable := false
	switch k := pat.Kind.(type) {
	case *thir.OrPat:
		r.choices = append(slices.Clip(r.choices), test{place, pat})
	case *thir.BindingPat:
		r.bindings = append(slices.Clip(r.bindings), binding{k, place})
	case *thir.ConstPat:
		if constant, ok := k.Value.Kind.(*thir.Const); ok {
			return b.withPattern(r, place, b.constantPattern(pat.Type, constant))
		}
		if lit := k.Value.Kind.(*thir.Literal).Lit; lit.Kind == syntax.ByteStrLit {
			return b.withPattern(r, place, bytesPattern(pat.Type, lit.Text))
		}
		refutable = true
	case *thir.RangePat:
		refutable = true
	case *thir.FieldsPat:
		refutable = pat.Type.IsEnum() && len(pat.Type.Def.Children) > 1
	case *thir.SlicePat:
		refutable = pat.Type.Kind == types.Slice && (k.Rest == nil || len(k.Prefix)+len(k.Suffix) > 0)
	}
	if refutable {
		r.tests = append(slices.Clip(r.tests), test{place, pat})
		return r
	}
	return b.withParts(r, place, pat)
}

// withParts adds the direct parts of a pattern to a row.
func (b *builder) withParts(r row, place *mir.Place, pat *thir.Pat) row {
	switch k := pat.Kind.(type) {
	case *thir.BindingPat:
		if k.Sub != nil {
			return b.withPattern(r, place, k.Sub)
		}
	case *thir.DerefPat:
		return b.withPattern(r, b.deref(place, pat.Type, k.Sub.Type), k.Sub)
	case *thir.FieldsPat:
		for _, field := range k.Fields {
			r = b.withPattern(r, b.field(place, k.Variant, field.Index, field.Pat.Type), field.Pat)
		}
	case *thir.SlicePat:
		for i, elem := range k.Prefix {
			r = b.withPattern(r, place.With(mir.Step{Kind: mir.Element, Index: i, Type: elem.Type}), elem)
		}
		if k.Rest != nil {
			step := mir.Step{Kind: mir.Subslice, Index: len(k.Prefix), Suffix: len(k.Suffix), Type: k.Rest.Type}
			r = b.withPattern(r, place.With(step), k.Rest)
		}
		for i, elem := range k.Suffix {
			step := mir.Step{Kind: mir.ElementFromEnd, Index: len(k.Suffix) - i, Type: elem.Type}
			// Each element of an array has only one name, so that its moves can be tracked.
			if length, ok := knownLength(pat.Type); ok {
				step.Kind, step.Index = mir.Element, length-step.Index
			}
			r = b.withPattern(r, place.With(step), elem)
		}
	}
	return r
}

// passed returns what remains of a row after one of its tests has succeeded.
func (b *builder) passed(r row, index int) row {
	done := r.tests[index]
	r.tests = slices.Concat(r.tests[:index], r.tests[index+1:])
	return b.withParts(r, done.place, done.pat)
}

// constantPattern spells out a constant as a pattern of type t. Its value is compared by structure, not by PartialEq.
func (b *builder) constantPattern(t *types.Type, constant *thir.Const) *thir.Pat {
	pat := b.asPattern(constant.Value)
	// A constant of type &[T; N] also matches a &[T].
	if deref, ok := pat.Kind.(*thir.DerefPat); ok && t.Kind == types.Ref && t != pat.Type {
		return &thir.Pat{Type: t, Kind: &thir.DerefPat{Sub: &thir.Pat{Type: t.Elem(), Kind: deref.Sub.Kind}}}
	}
	return pat
}

// bytesPattern spells out a byte string as a pattern for an array or slice, or for a reference to one.
func bytesPattern(t *types.Type, text string) *thir.Pat {
	if t.Kind == types.Ref {
		return &thir.Pat{Type: t, Kind: &thir.DerefPat{Sub: bytesPattern(t.Elem(), text)}}
	}
	elems := make([]*thir.Pat, len(text))
	for i := range elems {
		lit := &thir.Literal{Lit: &syntax.LitExpr{Kind: syntax.ByteLit, Bits: syntax.U128(uint64(text[i]))}}
		elems[i] = &thir.Pat{Type: types.U8, Kind: &thir.ConstPat{Value: &thir.Expr{Type: types.U8, Kind: lit}}}
	}
	return &thir.Pat{Type: t, Kind: &thir.SlicePat{Prefix: elems}}
}

// This file has the paths from a captured variable to its parts.

package capture

import (
	"slices"

	"rc/thir"
	"rc/types"
)

// path is a variable from outside the closure, then each place on the way to one of its parts.
// It is nil for any other place.
type path []*thir.Expr

func (p path) last() *thir.Expr { return p[len(p)-1] }

func (p path) variable() *thir.Variable { return p[0].Kind.(*thir.Var).Variable }

// part returns the path one step further: to a field, or to the pointee or an element if p has no fields.
func (p path) part(field int, t *types.Type) path {
	if p == nil {
		return nil
	}
	base := p.last()
	next := &thir.Expr{Span: base.Span, Type: t, Kind: &thir.Deref{Operand: base}}
	if field != noField {
		next.Kind = &thir.Field{Base: base, Index: field}
	}
	return append(slices.Clip(p), next)
}

const noField = -1

// fields lists the number of the field that each step selects.
func (p path) fields() []int {
	numbers := make([]int, len(p))
	for i, step := range p {
		numbers[i] = noField
		if field, ok := step.Kind.(*thir.Field); ok {
			numbers[i] = field.Index
		}
	}
	return numbers
}

func (p path) overlaps(other path) bool {
	common := min(len(p), len(other))
	return p.variable() == other.variable() && slices.Equal(p[:common].fields(), other[:common].fields())
}

// until ends the path at the first place whose type satisfies stop.
func (p path) until(stop func(*types.Type) bool) path {
	for i, step := range p {
		if stop(step.Type) {
			return p[:i+1]
		}
	}
	return p
}

// withoutSharedFields ends the path after its last dereference, if that is of a shared reference.
func (p path) withoutSharedFields() path {
	for i := len(p) - 2; i >= 0; i-- {
		if t := p[i].Type; t.Kind == types.Ref && !t.Mutable {
			return p[:i+2]
		} else if isPointer(t) {
			break
		}
	}
	return p
}

func isPointer(t *types.Type) bool { return t.IsPointer() || t.IsBox() }

// isIndivisible reports whether a closure never captures only a part of such a place.
func isIndivisible(t *types.Type) bool {
	return t.Kind == types.Ptr || t.Kind == types.Array || t.Kind == types.Slice || t.IsUnion()
}

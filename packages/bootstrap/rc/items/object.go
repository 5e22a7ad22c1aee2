// Trait objects. Each has one form, however its bounds are ordered or repeated.

package items

import (
	"cmp"
	"slices"

	"rc/syntax"
	"rc/types"
)

// erasedSelf stands for Self while the bounds of a trait object are read.
var erasedSelf = types.Intern(types.Type{Kind: types.Dyn})

func (s *Scope) object(bounds []*syntax.Bound) *types.Type {
	return s.table.objectOf(s.bounds(nil, erasedSelf, bounds))
}

// objectOf builds a trait object. It leaves out the bindings that the principal's supertraits already imply.
func (t *Table) objectOf(predicates []types.Predicate) *types.Type {
	var principal, bindings, autos types.Args
	for _, p := range t.expandAliases(predicates) {
		part := types.Predicate{Def: p.Def, Args: p.Args[1:], Equals: p.Equals}.Key()
		switch {
		case p.Self() != erasedSelf:
		case p.Equals != nil:
			bindings = append(bindings, part)
		case types.IsAutoTrait(p.Def):
			autos = append(autos, part)
		default:
			principal = types.Args{part}
		}
	}
	if len(bindings) > 0 {
		for _, implied := range t.Elaborate([]types.Predicate{principal[0].WithSelf(erasedSelf)}) {
			bindings = slices.DeleteFunc(bindings, func(binding *types.Type) bool {
				return binding.WithSelf(erasedSelf).Key() == implied.Key()
			})
		}
	}
	return erasedSelf.WithArgs(slices.Concat(principal, sortedByPath(bindings), sortedByPath(autos)))
}

func (t *Table) expandAliases(predicates []types.Predicate) (expanded []types.Predicate) {
	for _, p := range predicates {
		if p.Equals == nil && IsTraitAlias(p.Def) {
			expanded = append(expanded, t.expandAliases(t.Implied(p))...)
		} else {
			expanded = append(expanded, p)
		}
	}
	return expanded
}

func sortedByPath(parts types.Args) types.Args {
	slices.SortStableFunc(parts, func(a, b *types.Type) int { return cmp.Compare(a.Def.String(), b.Def.String()) })
	return slices.Compact(parts)
}

// ObjectBounds returns all that a trait object's bounds say about it.
func (t *Table) ObjectBounds(object *types.Type) []types.Predicate {
	var bounds []types.Predicate
	for _, part := range object.Args {
		bounds = append(bounds, part.WithSelf(object))
	}
	return t.Elaborate(bounds)
}

// Written bounds as predicates.

package items

import (
	"slices"

	"rc/defs"
	"rc/syntax"
	"rc/types"
)

func writtenGenerics(def *defs.Def) syntax.Generics {
	if item, ok := def.Node.(*syntax.Item); ok && def.Kind != defs.TypeParam {
		return item.Generics
	}
	return syntax.Generics{}
}

func isSelfParam(def *defs.Def) bool {
	return def.Kind == defs.TypeParam && def.Parent.Kind == defs.Trait && def.Index == 0
}

// inlineBounds returns the bounds at the declaration of a parameter, associated type or opaque type.
// Those of a trait's Self are the supertraits.
func inlineBounds(def *defs.Def) []*syntax.Bound {
	if isSelfParam(def) {
		return itemKind(def.Parent).(*syntax.TraitItem).Bounds
	}
	switch node := def.Node.(type) {
	case *syntax.GenericParam:
		return node.Bounds
	case *syntax.ImplType:
		return node.Bounds
	}
	return itemKind(def).(*syntax.TypeItem).Bounds
}

// boundsOn returns the bounds that the scope's owner itself puts on a parameter.
func (s *Scope) boundsOn(param *defs.Def) (bounds []*syntax.Bound) {
	if param.Parent == s.owner {
		bounds = inlineBounds(param)
	}
	for _, clause := range writtenGenerics(s.owner).Where {
		if s.namedDef(clause.Subject) == param {
			bounds = slices.Concat(bounds, clause.Bounds)
		}
	}
	return bounds
}

// traitOf returns the trait that a bound names, or nil for a lifetime.
func (s *Scope) traitOf(bound *syntax.Bound) *defs.Def {
	if bound.Trait == nil {
		return nil
	}
	return s.trait(bound.Trait)
}

func (s *Scope) trait(path *syntax.Path) *defs.Def {
	res := s.resolve(path)
	if res.Def == nil || res.Def.Kind != defs.Trait || res.Rest > 0 {
		syntax.Fail(path, "`%s` is not a trait", lastSegment(path).Name)
	}
	return res.Def
}

// relaxesSized reports whether a trait is one of those below Sized. They always hold, and mean `?Sized`.
func relaxesSized(trait *defs.Def) bool {
	return trait.Lang == "meta_sized" || trait.Lang == "pointee_sized"
}

// implicitSized appends `self: Sized`, unless one of the bounds relaxes it.
func (s *Scope) implicitSized(list []types.Predicate, self *types.Type, bounds []*syntax.Bound) []types.Predicate {
	for _, bound := range bounds {
		if trait := s.traitOf(bound); trait != nil && (bound.Maybe && trait.Lang == "sized" || relaxesSized(trait)) {
			return list
		}
	}
	return append(list, types.Implements(s.table.Lang("sized"), self))
}

// bounds appends the predicates of `self: bounds`.
func (s *Scope) bounds(list []types.Predicate, self *types.Type, bounds []*syntax.Bound) []types.Predicate {
	for _, bound := range bounds {
		if trait := s.traitOf(bound); trait != nil && !bound.Maybe && !relaxesSized(trait) && trait.Lang != "destruct" {
			list = s.traitBound(list, self, trait, lastSegment(bound.Trait), false)
		}
	}
	return list
}

// traitBound appends `self: Trait<…>`, and then what the segment says about associated types.
func (s *Scope) traitBound(
	list []types.Predicate, self *types.Type, trait *defs.Def, segment syntax.Segment, inExpr bool,
) []types.Predicate {
	bound := types.Implements(trait, s.args(trait, types.Args{self}, segment, inExpr)...)
	bound.HasLifetime = s.sawLifetime
	list = append(list, bound)
	if segment.Args == nil {
		return list
	}
	for _, constraint := range segment.Args.Constraints {
		assoc, args := s.table.assocOfTrait(bound, constraint.Name)
		if assoc == nil {
			syntax.Fail(constraint, "%s has no associated type `%s`", trait, constraint.Name)
		}
		args = s.args(assoc, args, constraint.Segment, false)
		if constraint.Equals != nil {
			list = append(list, types.Predicate{Def: assoc, Args: args, Equals: s.Type(constraint.Equals)})
		}
		list = s.bounds(list, types.NewProjection(assoc, args), constraint.Bounds)
	}
	return list
}

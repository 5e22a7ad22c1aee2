// Paths as types, and the search for the trait behind `T::Name`.

package items

import (
	"slices"

	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// Prefix returns the type that the first n segments name, in the path of an expression or pattern.
func (s *Scope) Prefix(path *syntax.Path, n int) *types.Type { return s.path(path, n, true) }

func (s *Scope) path(path *syntax.Path, n int, inExpr bool) *types.Type {
	res := s.resolve(path)
	resolved := len(path.Segments) - res.Rest
	var base *types.Type
	if resolved == 0 {
		base = s.Type(path.Self)
		res = defs.Res{Def: s.namedDef(path.Self)}
	} else {
		base = s.resolvedType(path, res, resolved-1, inExpr)
	}
	if resolved >= n {
		return base
	}
	segment := path.Segments[resolved]
	assoc, args := s.shorthand(res.Def, segment.Name)
	if assoc == nil || resolved+1 < n {
		syntax.Fail(segment, "no bound of `%s` has an associated type `%s`", base, segment.Name)
	}
	return types.NewProjection(assoc, s.args(assoc, args, segment, inExpr))
}

// namedDef returns the definition to which a whole written type resolves, or nil.
func (s *Scope) namedDef(written syntax.Node) *defs.Def {
	if named, ok := written.(*syntax.PathType); ok {
		if res := s.resolve(named.Path); res.Rest == 0 {
			return res.Def
		}
	}
	return nil
}

// resolvedType returns the type that name resolution found for the segments up to last.
func (s *Scope) resolvedType(path *syntax.Path, res defs.Res, last int, inExpr bool) *types.Type {
	def, segment := res.Def, path.Segments[last]
	switch {
	case res.Primitive != "":
		return types.Primitive(res.Primitive)
	case def == nil:
		syntax.Fail(path, "`%s` is not a type", segment.Name)
	case res.IsSelf:
		s.sawLifetime = s.sawLifetime || hasLifetimeParams(def)
		return s.table.TypeOf(def)
	}
	switch def.Kind {
	case defs.TypeParam, defs.ForeignType:
		return s.table.TypeOf(def)
	case defs.Struct, defs.Enum, defs.Union:
		return types.NewAdt(def, s.args(def, nil, segment, inExpr))
	case defs.Variant:
		return types.NewAdt(def.Parent, s.PathArgs(path, def))
	case defs.TypeAlias:
		return s.table.TypeOf(def).Subst(s.args(def, nil, segment, inExpr))
	case defs.AssocType:
		return types.NewProjection(def, s.args(def, s.traitArgs(path, last-1, def.Parent), segment, inExpr))
	case defs.Trait: // Before 2021, `dyn` may be left out.
		if path.Self == nil {
			return s.table.objectOf(s.traitBound(nil, erasedSelf, def, segment, inExpr))
		}
	}
	syntax.Fail(path, "`%s` is not a type", segment.Name)
	return nil
}

func hasLifetimeParams(def *defs.Def) bool {
	return slices.ContainsFunc(writtenGenerics(def).Params, func(param *syntax.GenericParam) bool {
		return param.Kind == syntax.LifetimeParam
	})
}

// shorthand finds the associated type of `T::name` or `Self::name`, and the arguments of its trait.
// The base is a type parameter or an impl.
func (s *Scope) shorthand(base *defs.Def, name string) (*defs.Def, types.Args) {
	t := s.table
	switch {
	case base == nil:
	case base.Kind == defs.Impl && t.ImplTrait(base).Def != nil:
		return t.assocOfTrait(t.ImplTrait(base), name)
	case base.Kind == defs.TypeParam:
		if trait := base.Parent; trait.Kind == defs.Trait && base.Index == 0 && MemberType(trait, name) != nil {
			return MemberType(trait, name), t.Generics(trait).Identity
		}
		for owner := s.owner; owner != nil; owner = genericParent(owner) {
			if assoc, args := t.assocOfParam(owner, base, name); assoc != nil {
				return assoc, args
			}
		}
	}
	return nil, nil
}

// assocOfTrait finds an associated type in a trait or its supertraits.
func (t *Table) assocOfTrait(bound types.Predicate, name string) (*defs.Def, types.Args) {
	if assoc := MemberType(bound.Def, name); assoc != nil {
		return assoc, bound.Args
	}
	assoc, args := t.assocOfParam(bound.Def, bound.Def.Params[0], name)
	return assoc, args.Subst(bound.Args)
}

// assocOfParam finds an associated type in the bounds that owner puts on a parameter. Like rustc, it reads only
// a bound that has the name, because the others may mention this very type: `T: Iterator + Extend<T::Item>`.
func (t *Table) assocOfParam(owner, param *defs.Def, name string) (*defs.Def, types.Args) {
	s := t.Scope(owner, nil)
	for _, bound := range s.boundsOn(param) {
		if trait := s.traitOf(bound); trait != nil && t.hasAssoc(trait, name) {
			args := s.args(trait, types.Args{t.Param(param)}, lastSegment(bound.Trait), false)
			return t.assocOfTrait(types.Implements(trait, args...), name)
		}
	}
	return nil, nil
}

func (t *Table) hasAssoc(trait *defs.Def, name string) bool {
	s := t.Scope(trait, nil)
	for _, bound := range s.boundsOn(trait.Params[0]) {
		if super := s.traitOf(bound); super != nil && t.hasAssoc(super, name) {
			return true
		}
	}
	return MemberType(trait, name) != nil
}

func lastSegment(path *syntax.Path) syntax.Segment { return path.Segments[len(path.Segments)-1] }

// From a trait's item to the one that implements it, with specialization.

package solve

import (
	"slices"

	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/types"
)

// ResolvedKind says where the code of a function or constant comes from.
type ResolvedKind uint8

// The kinds of results. For all but Item, the definition and arguments remain those of the trait's item.
const (
	Item    ResolvedKind = iota // The definition has the body.
	Virtual                     // It is in the vtable of Self.
	Builtin                     // The compiler makes it.
	Unknown                     // It depends on a parameter.
)

// Resolved is the function or constant that a use denotes.
type Resolved struct {
	Kind ResolvedKind
	Def  *defs.Def
	Args types.Args
}

// Resolve selects again, now with concrete and normalized arguments. What is no trait's item resolves to itself.
func (s *Solver) Resolve(def *defs.Def, args types.Args) Resolved {
	if def.Kind != defs.Fn && def.Kind != defs.Const || def.Parent.Kind != defs.Trait {
		return Resolved{Item, def, args}
	}
	key := types.NewFnDef(def, args)
	resolved, known := s.resolved[key]
	if !known {
		resolved = s.resolve(def, key.Args)
		s.resolved[key] = resolved
	}
	return resolved
}

func (s *Solver) resolve(def *defs.Def, args types.Args) Resolved {
	goal := items.TraitOf(def, args)
	q := s.query(nil, goal.Key())
	switch chosen := s.choose(q); chosen.source {
	case fromObject:
		return Resolved{Virtual, def, args}
	case fromBuiltin:
		if items.HasValue(def) {
			return Resolved{Item, def, args}
		}
		return Resolved{Builtin, def, args}
	case fromImpl:
		in := s.start(q)
		member, memberArgs, final := in.implMember(chosen.impl, def, args)
		if member != nil && in.SolveNew() && (final || !goal.Has(types.HasParam)) {
			if memberArgs = in.ResolveArgs(memberArgs); memberArgs.Flags()&types.HasVar == 0 {
				return Resolved{Item, member, memberArgs}
			}
		}
	}
	if !goal.Has(types.HasParam) {
		syntax.Fail(def, "no single impl proves `%s`", goal)
	}
	return Resolved{Unknown, def, args}
}

// implMember finds the item that an impl has or inherits for one of its trait's, or nil if the impl does not match.
// It is final unless the impl itself allows a more specific one to override it.
func (in *Infer) implMember(
	impl *items.Impl, declared *defs.Def, args types.Args,
) (member *defs.Def, memberArgs types.Args, final bool) {
	goal := items.TraitOf(declared, args)
	member = items.Implementation(impl.Def, declared)
	final = member == nil || !items.IsDefault(member)
	if member == nil {
		if impl = in.Solver.inheritedFrom(impl, declared, goal); impl == nil {
			return declared, args, final
		}
		member = items.Implementation(impl.Def, declared)
	}
	implArgs, ok := in.implArgs(impl, goal)
	if !ok {
		return nil, nil, false
	}
	return member, implArgs.With(args[len(goal.Args):]...), final
}

// inheritedFrom returns the most specific of the more general impls that have an item, or nil.
func (s *Solver) inheritedFrom(impl *items.Impl, declared *defs.Def, goal types.Predicate) (nearest *items.Impl) {
	for _, general := range s.Items.Impls(goal, impl.Def.Crate) {
		if general != impl && items.Implementation(general.Def, declared) != nil && s.specializes(impl, general) &&
			(nearest == nil || s.specializes(general, nearest)) {
			nearest = general
		}
	}
	return nearest
}

// specializes reports whether one impl applies to strictly fewer types than another.
// Two that differ only in lifetimes cover each other here, so neither is chosen.
func (s *Solver) specializes(specific, general *items.Impl) bool {
	key := [2]*defs.Def{specific.Def, general.Def}
	result, known := s.specializing[key]
	if !known {
		result = s.covers(general, specific) && (items.IsDefault(general.Def) || !s.covers(specific, general))
		s.specializing[key] = result
	}
	return result
}

// covers reports whether the general impl applies wherever the specific one does.
func (s *Solver) covers(general, specific *items.Impl) bool {
	goal := s.Items.ImplTrait(specific.Def)
	in := s.start(query{env: s.Env(specific.Def), goal: goal.Key()})
	return in.would(func() bool {
		return in.confirm(goal.Map(in.normalize), candidate{source: fromImpl, impl: general}) == yes &&
			in.SolveNew() && len(in.pending) == 0
	})
}

// PredicatesHold reports whether a definition can be used with these concrete arguments.
// A vtable omits the methods that cannot.
func (s *Solver) PredicatesHold(def *defs.Def, args types.Args) bool {
	return !slices.ContainsFunc(s.Items.Predicates(def), func(p types.Predicate) bool {
		return !s.Holds(nil, p.Subst(args))
	})
}

// RequiresSized reports whether the bounds of a trait's item imply `Self: Sized`, so that trait objects lack it.
func (s *Solver) RequiresSized(member *defs.Def) bool {
	return slices.ContainsFunc(s.Items.Elaborate(s.Items.Predicates(member)), func(p types.Predicate) bool {
		return p.Def.Lang == "sized" && p.Self().Kind == types.Param && p.Self().Index == 0
	})
}

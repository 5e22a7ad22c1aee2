// Auto traits, such as Send. Whatever a valid program requires of them holds, so they are examined only inside a
// probe, where the answer can choose between methods or impls.

package solve

import (
	"slices"

	"rc/items"
	"rc/syntax"
	"rc/types"
)

// evaluateAuto decides a goal about an auto trait.
func (s *Solver) evaluateAuto(q query) answer {
	search := autoSearch{s.start(q), map[*types.Type]bool{}}
	switch {
	case search.fails(q.predicate(), 0):
		return no
	case q.goal.Has(types.HasVar):
		return maybe
	}
	return yes
}

// autoSearch looks for a part of a type that lacks an auto trait.
type autoSearch struct {
	*Infer
	failed map[*types.Type]bool // Every goal so far. One that needs itself holds, as in rustc.
}

// fails reports whether a predicate is false, whatever its variables become.
func (a autoSearch) fails(goal types.Predicate, depth int) bool {
	if !types.IsAutoTrait(goal.Def) {
		return !a.MayHold(goal)
	}
	if depth > maxDepth {
		syntax.Fail(goal.Def, "a proof about %s does not end", goal.Def)
	}
	goal = goal.Map(a.normalize).Map(a.Resolve)
	key := goal.Key()
	if _, seen := a.failed[key]; !seen && !goal.Self().IsVar() {
		a.failed[key] = false
		isAssumed := func(from source) bool { return a.assembleAssumed(from, goal) != nil }
		a.failed[key] = !slices.ContainsFunc(assumptionSources, isAssumed) && a.lacksImpl(goal, depth+1)
	}
	return a.failed[key]
}

// lacksImpl asks the written impls if there is any for the head of the type, even one that does not match.
// Otherwise it asks the parts of the type.
func (a autoSearch) lacksImpl(goal types.Predicate, depth int) bool {
	s, self := a.Solver, goal.Self()
	if s.Items.HasImplForHead(goal.Def, self) {
		applies := func(impl *items.Impl) bool { return !impl.Negative && a.applies(impl, goal, depth) }
		return !slices.ContainsFunc(s.Items.Impls(goal, a.Env.crate), applies)
	}
	switch self.Kind {
	case types.Param, types.Projection, types.Dyn, types.Foreign:
		return true
	}
	return slices.ContainsFunc(s.autoParts(self), func(part *types.Type) bool {
		return a.fails(types.Implements(goal.Def, part), depth)
	})
}

func (a autoSearch) applies(impl *items.Impl, goal types.Predicate, depth int) bool {
	return a.would(func() bool {
		args, ok := a.matchImpl(impl, goal)
		return ok && !slices.ContainsFunc(a.Solver.Items.Predicates(impl.Def), func(p types.Predicate) bool {
			return a.fails(p.Subst(args), depth)
		})
	})
}

// autoParts returns the types from which a type inherits its auto traits. An opaque type does not hide them.
// A closure in the body that is being checked has no captures yet; rustc too lets it pass a probe.
func (s *Solver) autoParts(t *types.Type) (parts types.Args) {
	switch t.Kind {
	case types.Ref, types.Ptr, types.Slice, types.Array, types.Pattern:
		return t.Args[:1]
	case types.Str:
		return types.Args{types.NewSlice(types.U8)}
	case types.Tuple:
		return t.Args
	case types.Closure:
		_, parts = s.captures(t)
	case types.Opaque:
		defer s.suspend()()
		return types.Args{s.Later.Hidden(t.Def).Subst(t.Args)}
	case types.Adt:
		if t.IsLang("phantom_data") {
			return t.Args
		}
		for _, variant := range items.Variants(t.Def) {
			for _, field := range variant.Children {
				parts = append(parts, s.Items.TypeOf(field).Subst(t.Args))
			}
		}
	}
	return parts
}

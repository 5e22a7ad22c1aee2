// Selection: which impl, bound or built-in rule proves a trait goal. Inference depends on each of these choices, so
// they must be rustc's.

package solve

import (
	"slices"

	"rc/items"
	"rc/types"
)

// source is where a candidate comes from.
type source uint8

const (
	ambiguous source = iota
	noCandidate
	fromClause // A where-clause.
	fromAlias  // A bound of an associated or opaque type.
	fromObject // A bound of a trait object.
	fromImpl
	fromBuiltin
)

var assumptionSources = []source{fromClause, fromAlias, fromObject}

// candidate is one way to prove a goal.
type candidate struct {
	source source
	holds  answer // maybe, unless it had to be evaluated.
	global bool   // It is a where-clause that mentions no parameter.
	index  int32  // Its place among the assumptions of its source.
	impl   *items.Impl
}

func (in *Infer) choose(goal types.Predicate) candidate {
	if in.Shallow(goal.Self()).Kind == types.Var { // Even if only one type implements the trait.
		return candidate{}
	}
	return in.Solver.choose(in.query(goal.Key()))
}

func (s *Solver) choose(q query) candidate {
	return compute(s, s.choices, q, choosing, func(q query) candidate {
		in, goal := s.start(q), q.predicate()
		candidates := in.assemble(goal)
		// A single candidate is taken without a look at its where-clauses.
		if len(candidates) > 1 {
			for i := range candidates {
				candidates[i].holds = in.evaluateCandidate(goal, candidates[i])
			}
			candidates = slices.DeleteFunc(candidates, func(c candidate) bool { return c.holds == no })
		}
		switch len(candidates) {
		case 0:
			return candidate{source: noCandidate}
		case 1:
			return candidates[0]
		}
		return s.prefer(goal, candidates)
	})
}

// assemble lists the candidates that match a goal.
func (in *Infer) assemble(goal types.Predicate) (candidates []candidate) {
	switch in.hasBuiltin(goal) {
	case maybe:
		return []candidate{{source: ambiguous}}
	case yes:
		candidates = append(candidates, candidate{source: fromBuiltin})
	}
	for _, impl := range in.Solver.Items.Impls(goal, in.Env.crate) {
		if !items.IsDefault(impl.Def) && !in.lacksFnPointer(impl, goal) &&
			in.would(func() bool { _, ok := in.matchImpl(impl, goal); return ok }) {
			if !in.Env.reveal { // After type checking, the methods are already chosen.
				CheckHeader(impl.Def, impl.Args, goal.Args)
			}
			candidates = append(candidates, candidate{source: fromImpl, impl: impl})
		}
	}
	for _, source := range assumptionSources {
		candidates = append(candidates, in.assembleAssumed(source, goal)...)
	}
	return candidates
}

// assembleAssumed lists the assumptions from one source that match. Those that normalize to the same count once.
func (in *Infer) assembleAssumed(source source, goal types.Predicate) (candidates []candidate) {
	var seen types.Args
	for i, assumption := range in.assumptions(source, goal) {
		in.Probe(func() {
			if !in.matchAssumption(source, assumption, goal) {
				return
			}
			if matched := in.Resolve(goal.Key()); !slices.Contains(seen, matched) {
				seen = append(seen, matched)
				global := source == fromClause && isGlobal(assumption)
				candidates = append(candidates, candidate{source: source, index: int32(i), global: global})
			}
		})
	}
	return candidates
}

// lacksFnPointer reports whether an impl is for any `F: FnPtr`, and Self is not one. Such an impl does not count as
// a second candidate.
func (in *Infer) lacksFnPointer(impl *items.Impl, goal types.Predicate) bool {
	if impl.Args[0].Kind == types.Param {
		for _, p := range in.Solver.Items.Predicates(impl.Def) {
			if p.Def.Lang == "fn_ptr_trait" && p.Self() == impl.Args[0] {
				return in.evaluate(types.Implements(p.Def, goal.Self())) == no
			}
		}
	}
	return false
}

// assumptions lists the predicates from one source that are about a resolved goal's trait or associated type.
func (in *Infer) assumptions(source source, goal types.Predicate) (found []types.Predicate) {
	var all []types.Predicate
	switch self := goal.Self(); {
	case source == fromAlias:
		return in.aliasBounds(goal)
	case source == fromClause:
		all = in.Env.Clauses
	case self.Kind == types.Dyn:
		all = in.Solver.Items.ObjectBounds(self)
	}
	for i := range all {
		if all[i].Def == goal.Def {
			found = append(found, all[i])
		}
	}
	return found
}

// aliasBounds lists the bounds of Self. For `T::A::B` it adds those from `type A: Trait<B: Bound>`.
func (in *Infer) aliasBounds(goal types.Predicate) (found []types.Predicate) {
	for alias := goal.Self(); alias.Kind == types.Projection || alias.Kind == types.Opaque; alias = alias.Args[0] {
		for _, bound := range in.Solver.Items.Bounds(alias.Def) {
			if bound.Def != goal.Def {
				continue
			}
			if bound = instantiateBound(bound, alias); (bound.Self() == alias) == (alias == goal.Self()) {
				found = append(found, bound)
			}
		}
		if alias.Kind == types.Opaque {
			break
		}
	}
	return found
}

// prefer picks among several candidates that may hold. It must match rustc's `winnow_candidates`
// (rustc_trait_selection/src/traits/select/mod.rs), because the choice binds the goal's variables:
//
//	fn f<T: Into<u64>>(x: T) -> u32 { x.into().count_ones() }
//	fn g<T: Into<u64> + Into<u32>>(x: T) -> u32 { x.into().count_ones() }
//
// The goal is `T: Into<?U>`. In f, the where-clause beats core's blanket impl, so ?U is u64. In g, two where-clauses
// apply, so the type stays unknown and the call is an error. The empty candidate stands for that: its source is
// ambiguous, and the goal waits until more is known.
//
// The order is: for Sized, the built-in rule and then an alias's bound; a where-clause that mentions a parameter; an
// alias's bound; an object's bound; a built-in rule; an impl. rustc also puts an alias's bound first for the other
// sizedness traits and for auto traits. Those have no argument but Self, so the choice has no other type to infer.
func (s *Solver) prefer(goal types.Predicate, candidates []candidate) candidate {
	var by [fromBuiltin + 1][]candidate
	for _, c := range candidates {
		by[c.source] = append(by[c.source], c)
	}
	closed := !goal.Has(types.HasVar)
	firstIf := func(source source, unambiguous bool) candidate {
		if unambiguous {
			return by[source][0]
		}
		return candidate{}
	}
	switch isSized := goal.Def.Lang == "sized"; {
	case isSized && by[fromBuiltin] != nil:
		return firstIf(fromBuiltin, by[fromBuiltin][0].holds == yes)
	case isSized && by[fromAlias] != nil:
		return by[fromAlias][0]
	case slices.ContainsFunc(by[fromClause], func(c candidate) bool { return !c.global }):
		return firstIf(fromClause, len(by[fromClause]) == 1)
	case by[fromAlias] != nil:
		return firstIf(fromAlias, closed || len(by[fromAlias]) == 1)
	case by[fromObject] != nil:
		return firstIf(fromObject, closed || len(by[fromObject]) == 1 && by[fromImpl] == nil)
	case by[fromBuiltin] != nil:
		return firstIf(fromBuiltin, by[fromImpl] == nil)
	}
	return s.preferImpl(by[fromImpl], closed && goal.Def.Attrs.Has("marker"))
}

// preferImpl picks an impl that is known to apply and specializes all the others. Those of a marker trait may overlap.
func (s *Solver) preferImpl(impls []candidate, mayOverlap bool) candidate {
	for _, c := range impls {
		rivals := func(other candidate) bool { return other != c && !s.specializes(c.impl, other.impl) }
		if c.holds == yes && (mayOverlap || !slices.ContainsFunc(impls, rivals)) {
			return c
		}
	}
	return candidate{}
}

// Confirmation: unifying a goal with its candidate, and registering what that candidate requires.

package solve

import (
	"slices"

	"rc/items"
	"rc/types"
)

// confirm applies a candidate to a resolved goal.
func (in *Infer) confirm(goal types.Predicate, c candidate) answer {
	switch c.source {
	case ambiguous:
		return maybe
	case noCandidate:
		return no
	case fromBuiltin:
		return answerOf(in.confirmBuiltin(goal))
	case fromImpl:
		args, ok := in.matchImpl(c.impl, goal)
		if ok {
			in.RequirePredicates(in.at, c.impl.Def, args)
		}
		return answerOf(ok)
	}
	return answerOf(in.matchAssumption(c.source, in.assumptions(c.source, goal)[c.index], goal))
}

func (in *Infer) matchAssumption(source source, assumption, goal types.Predicate) bool {
	return slices.EqualFunc(assumption.Args, goal.Args, func(assumed, wanted *types.Type) bool {
		if source != fromClause && assumed != wanted {
			assumed = in.normalize(assumed)
		}
		return in.equate(assumed, wanted)
	})
}

// matchImpl unifies an impl's header with a goal, and returns the impl's arguments.
func (in *Infer) matchImpl(impl *items.Impl, goal types.Predicate) (types.Args, bool) {
	m := matcher{in: in, args: make(types.Args, len(impl.Def.Params))}
	if !slices.EqualFunc(impl.Args, goal.Args, m.match) {
		return nil, false
	}
	m.fill()
	for _, equation := range m.projections {
		equation.Args = equation.Args.Subst(m.args)
		in.require(equation)
	}
	return m.args, true
}

// matcher has the effect of unifying with a header whose parameters are new variables, but rarely needs to make any.
type matcher struct {
	in          *Infer
	args        types.Args        // nil where not yet known.
	projections []types.Predicate // In the header. They become obligations.
}

func (m *matcher) match(pattern, t *types.Type) bool {
	switch t = m.in.Shallow(t); {
	case !pattern.Has(types.HasParam):
		return m.in.equate(m.in.normalize(pattern), t)
	case pattern.Kind == types.Param:
		if m.args[pattern.Index] == nil {
			m.args[pattern.Index] = t
		}
		return m.in.equate(m.args[pattern.Index], t)
	case pattern.Kind == types.Projection:
		m.projections = append(m.projections, types.Predicate{Def: pattern.Def, Args: pattern.Args, Equals: t})
		return true
	case t.Kind == types.Var || pattern.Kind == types.Opaque:
		m.fill()
		return m.in.equate(m.in.normalize(pattern.Subst(m.args)), t)
	}
	return pattern.SameHead(t) && slices.EqualFunc(pattern.Args, t.Args, m.match)
}

func (m *matcher) fill() {
	for i, arg := range m.args {
		if arg == nil {
			m.args[i] = m.in.NewVar()
		}
	}
}

// implArgs returns the arguments of the impl that was chosen for a goal. It registers only the predicates that can
// infer something: without variables in the goal, those are projections like `F: Fn() -> R`, which gives R.
func (in *Infer) implArgs(impl *items.Impl, goal types.Predicate) (types.Args, bool) {
	args, ok := in.matchImpl(impl, goal)
	if args.Flags()&types.HasVar != 0 {
		for _, p := range in.Solver.Items.Predicates(impl.Def) {
			if goal.Has(types.HasVar) || p.Equals != nil && p.Equals.Subst(args).Has(types.HasVar) {
				in.require(p.Subst(args))
			}
		}
	}
	return args, ok
}

// Evaluation: whether a goal can hold, without learning anything from it.

package solve

import "rc/types"

// MayHold reports whether a predicate holds or is ambiguous.
func (in *Infer) MayHold(p types.Predicate) bool { return in.test(p) != no }

func (in *Infer) test(p types.Predicate) answer {
	if p.Equals == nil && !p.Has(in.aliasFlags()) {
		return in.evaluate(p)
	}
	return in.evaluateAfter(func() answer { in.require(p); return yes })
}

// evaluateAfter evaluates the obligations that begin registers, and then undoes everything.
// As in rustc, projections bind variables for the other goals, and trait goals do not.
func (in *Infer) evaluateAfter(begin func() answer) (result answer) {
	in.Probe(func() {
		if result = begin(); result != yes {
			return
		}
		_, ok := in.fixpoint(func(kind obligationKind, p types.Predicate) answer {
			if kind == provePredicate && p.Equals == nil {
				return in.evaluate(p)
			}
			return in.process(kind, p)
		})
		if !ok {
			result = no
		} else if len(in.pending) > in.firstNew {
			result = maybe
		}
	})
	return result
}

// evaluate decides a normalized trait goal.
func (in *Infer) evaluate(goal types.Predicate) answer {
	switch {
	case in.obvious(goal) && !types.IsAutoTrait(goal.Def):
		return yes
	case in.Shallow(goal.Self()).Kind == types.Var:
		return maybe
	}
	return in.Solver.evaluate(in.query(goal.Key()))
}

func (s *Solver) evaluate(q query) answer {
	return compute(s, s.answers, q, evaluating, func(q query) answer {
		if types.IsAutoTrait(q.goal.Def) {
			return s.evaluateAuto(q)
		}
		chosen := s.choose(q)
		switch {
		case chosen.source == noCandidate:
			return no
		case chosen.source == ambiguous || chosen.holds == yes:
			return chosen.holds
		}
		return s.start(q).evaluateCandidate(q.predicate(), chosen)
	})
}

func (in *Infer) evaluateCandidate(goal types.Predicate, c candidate) answer {
	return in.evaluateAfter(func() answer { return in.confirm(goal, c) })
}

// Obligations: what a body has yet to prove. Proving them is how bounds infer types.

package solve

import (
	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// Obligation is a normalized predicate that must hold.
type Obligation struct {
	At        syntax.Node
	Predicate types.Predicate

	kind    obligationKind
	depth   int32
	waitsOn *types.Type // It is ambiguous until a variable in this type is bound.
}

type obligationKind uint8

const (
	provePredicate  obligationKind = iota
	proveWellFormed                // Of Predicate.Args[0].
)

// answer says whether a goal holds.
type answer uint8

const (
	maybe answer = iota
	yes
	no
)

func answerOf(holds bool) answer {
	if holds {
		return yes
	}
	return no
}

func (in *Infer) register(kind obligationKind, p types.Predicate) {
	in.pending = append(in.pending, Obligation{At: in.at, Predicate: p, kind: kind, depth: int32(in.depth)})
}

func (in *Infer) require(p types.Predicate) {
	if p = p.Map(in.normalize); p.Equals != nil || !in.obvious(p) {
		in.register(provePredicate, p)
	}
}

// Require registers a predicate, which need not be normalized.
func (in *Infer) Require(at syntax.Node, p types.Predicate) {
	in.at = at
	in.require(p)
}

// RequirePredicates registers all predicates of a definition.
func (in *Infer) RequirePredicates(at syntax.Node, def *defs.Def, args types.Args) {
	for _, p := range in.Solver.Items.Predicates(def) {
		in.Require(at, p.Subst(args))
	}
}

// WellFormed registers the bounds that make a type valid, wherever they might infer something.
func (in *Infer) WellFormed(at syntax.Node, t *types.Type) {
	in.at = at
	if t = in.Resolve(t); !t.Has(types.HasVar) {
		return
	}
	switch t.Kind {
	case types.Var:
		in.register(proveWellFormed, types.Predicate{Args: types.Args{t}})
	case types.Slice, types.Array:
		in.require(in.Solver.sized(t.Elem()))
	case types.Projection:
		in.RequirePredicates(at, t.Def, t.Args)
	case types.Adt, types.FnDef:
		if in.done[t] != nil {
			return
		}
		in.markDone(t, t)
		in.RequirePredicates(at, t.Def, t.Args)
	}
	for _, arg := range t.Args {
		in.WellFormed(at, arg)
	}
}

// Solve works on the pending obligations until all that remain are ambiguous. It fails if one cannot hold.
func (in *Infer) Solve() {
	if in.snapshot() == in.settled {
		return
	}
	if failed, ok := in.fixpoint(in.process); !ok {
		syntax.Fail(failed.At, "`%s` does not hold", failed.Predicate.Map(in.Resolve))
	}
	in.settled = in.snapshot()
}

// SolveNew is Solve for the obligations of the innermost Try or Probe. If it returns false, that must be undone.
func (in *Infer) SolveNew() bool {
	_, ok := in.fixpoint(in.process)
	return ok
}

// fixpoint applies a step to each obligation of the innermost snapshot, in order, and keeps the ambiguous ones.
// Those that a step adds get their turn in the same round.
func (in *Infer) fixpoint(step func(obligationKind, types.Predicate) answer) (failed Obligation, ok bool) {
	at, depth := in.at, in.depth
	defer func() { in.at, in.depth = at, depth }()
	for bound := -1; bound != len(in.bound); {
		bound = len(in.bound)
		kept := in.firstNew
		for i := kept; i < len(in.pending); i++ {
			if waitsOn := in.pending[i].waitsOn; waitsOn == nil || in.changed(waitsOn) {
				switch in.attempt(i, step) {
				case yes:
					continue
				case no:
					return in.pending[i], false
				}
			}
			if kept != i {
				in.pending[kept] = in.pending[i]
			}
			kept++
		}
		in.pending = in.pending[:kept]
	}
	return Obligation{}, true
}

func (in *Infer) attempt(index int, step func(obligationKind, types.Predicate) answer) answer {
	o := in.pending[index]
	if in.at, in.depth = o.At, int(o.depth)+1; in.depth > maxDepth {
		syntax.Fail(o.At, "the proof of a bound does not end")
	}
	p := o.Predicate.Map(in.Resolve)
	result := step(o.kind, p)
	if result == maybe {
		if o.Predicate, o.waitsOn = p, p.Self(); o.waitsOn.Kind != types.Var {
			o.waitsOn = p.Args.Key()
		}
		in.pending[index] = o
	}
	return result
}

// changed reports whether any variable in a type is bound.
func (in *Infer) changed(t *types.Type) bool {
	if t.IsVar() {
		return in.values[t.Index] != t
	}
	for _, arg := range t.Args {
		if arg.Has(types.HasVar) && in.changed(arg) {
			return true
		}
	}
	return false
}

// process reduces a resolved obligation to simpler ones.
func (in *Infer) process(kind obligationKind, p types.Predicate) answer {
	switch {
	case p.Self().Kind == types.Var:
		return maybe
	case kind == proveWellFormed:
		in.WellFormed(in.at, p.Self())
		return yes
	case p.Equals != nil:
		value, result := in.project(types.NewProjection(p.Def, p.Args))
		if result != yes {
			return result
		}
		return answerOf(in.Unify(value, p.Equals))
	case in.obvious(p):
		return yes
	case types.IsAutoTrait(p.Def):
		return in.evaluate(p)
	}
	goal := p.Key()
	if !goal.Has(types.HasVar) && !(goal.Has(types.HasOpaque) && goal.Any(in.mayDefine)) {
		return in.evaluate(p)
	}
	if in.done[goal] != nil {
		return yes
	}
	result := in.confirm(p, in.choose(p))
	if result == yes {
		in.markDone(goal, goal)
	}
	return result
}

// Pending returns the predicates that are not yet proved.
func (in *Infer) Pending() (obligations []Obligation) {
	for _, o := range in.pending {
		if o.kind == provePredicate {
			o.Predicate = o.Predicate.Map(in.Resolve)
			obligations = append(obligations, o)
		}
	}
	return obligations
}

// PendingOn returns the pending predicates whose Self is a variable, oldest first.
func (in *Infer) PendingOn(v *types.Type) (predicates []types.Predicate) {
	v = in.Shallow(v)
	for i := range in.pending {
		if o := &in.pending[i]; o.kind == provePredicate && in.Shallow(o.Predicate.Self()) == v {
			predicates = append(predicates, o.Predicate.Map(in.Resolve))
		}
	}
	return predicates
}

// Inference variables, snapshots and unification.

package solve

import (
	"slices"

	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/types"
)

// Infer is the state of inference for one body and its closures, or for one query.
type Infer struct {
	Solver       *Solver
	Env          *Env
	ClosureKinds map[*defs.Def]types.ClosureKind // The checker notes a closure's expected kind here.

	owner      *defs.Def // nil in a query.
	inferring  bool
	values     types.Args // Of each variable; an unbound one is its own value.
	bound      types.Args // The variables that have been bound, in order.
	pending    []Obligation
	firstNew   int // The first obligation that belongs to the innermost snapshot.
	probes     int // How many calls of Probe are open.
	settled    snapshot
	done       map[*types.Type]*types.Type // Goals whose obligations are registered, and the values of projections.
	doneOrder  types.Args
	hidden     []hiddenType
	at         syntax.Node // The cause and depth of the obligations that are being registered.
	depth      int
	renumbered types.Args
}

// Infer begins inference for a body.
func (s *Solver) Infer(owner *defs.Def) *Infer {
	return &Infer{
		Solver: s, Env: s.Env(owner), ClosureKinds: s.closureKinds,
		owner: items.Root(owner), inferring: true, at: owner.Node,
	}
}

// variables holds the interned variables of each kind, by index.
var variables [types.FloatVar + 1]types.Args

func variable(kind types.Kind, index int) *types.Type {
	for next := len(variables[kind]); next <= index; next++ {
		variables[kind] = append(variables[kind], types.Intern(types.Type{Kind: kind, Index: next}))
	}
	return variables[kind][index]
}

func (in *Infer) newVar(kind types.Kind) *types.Type {
	in.values = append(in.values, variable(kind, len(in.values)))
	return in.values.Last()
}

// NewVar returns a variable for any type or constant.
func (in *Infer) NewVar() *types.Type { return in.newVar(types.Var) }

// NewIntVar returns a variable for an integer type.
func (in *Infer) NewIntVar() *types.Type { return in.newVar(types.IntVar) }

// NewFloatVar returns a variable for a floating-point type.
func (in *Infer) NewFloatVar() *types.Type { return in.newVar(types.FloatVar) }

// FreshArgs returns a new variable for each parameter of a definition.
func (in *Infer) FreshArgs(def *defs.Def) types.Args {
	return in.Solver.Items.Generics(def).Identity.Map(func(*types.Type) *types.Type { return in.NewVar() })
}

// Unbound returns the variables that have no value, oldest first.
func (in *Infer) Unbound() (unbound []*types.Type) {
	for index, value := range in.values {
		if value.IsVar() && value.Index == index {
			unbound = append(unbound, value)
		}
	}
	return unbound
}

// Shallow returns a variable's value, or else the one variable that stands for all that were unified with it.
func (in *Infer) Shallow(t *types.Type) *types.Type {
	for t.IsVar() && in.values[t.Index] != t {
		t = in.values[t.Index]
	}
	return t
}

// Resolve replaces all bound variables by their values.
func (in *Infer) Resolve(t *types.Type) *types.Type {
	if t = in.Shallow(t); !t.Has(types.HasVar) || t.IsVar() {
		return t
	}
	return t.Map(in.Resolve)
}

// ResolveArgs resolves each type.
func (in *Infer) ResolveArgs(args types.Args) types.Args { return args.Map(in.Resolve) }

// snapshot is the lengths of the lists that only grow while it is open.
type snapshot struct{ bound, pending, done, hidden int }

func (in *Infer) snapshot() snapshot {
	return snapshot{len(in.bound), len(in.pending), len(in.doneOrder), len(in.hidden)}
}

func (in *Infer) rollBack(to snapshot) {
	for _, v := range in.bound[to.bound:] {
		in.values[v.Index] = v
	}
	for _, goal := range in.doneOrder[to.done:] {
		delete(in.done, goal)
	}
	in.bound, in.pending = in.bound[:to.bound], in.pending[:to.pending]
	in.doneOrder, in.hidden = in.doneOrder[:to.done], in.hidden[:to.hidden]
}

func (in *Infer) markDone(goal, value *types.Type) {
	if in.done == nil {
		in.done = map[*types.Type]*types.Type{}
	}
	in.done[goal], in.doneOrder = value, append(in.doneOrder, goal)
}

// Try undoes the bindings and obligations of an attempt that returns false. Its new variables stay valid, unbound.
func (in *Infer) Try(attempt func() bool) bool {
	before, firstNew, settled := in.snapshot(), in.firstNew, in.settled
	in.firstNew = before.pending
	ok := attempt()
	if !ok {
		in.rollBack(before)
	}
	in.firstNew, in.settled = firstNew, settled
	return ok
}

// Probe runs work, and then undoes it as Try does.
func (in *Infer) Probe(work func()) {
	in.probes++
	in.Try(func() bool { work(); return false })
	in.probes--
}

// would reports whether an attempt succeeds, and undoes it.
func (in *Infer) would(attempt func() bool) (ok bool) {
	in.Probe(func() { ok = attempt() })
	return ok
}

// Unify makes two types equal, or changes nothing and returns false. It may define the body's opaque types.
func (in *Infer) Unify(a, b *types.Type) bool {
	return a == b || in.Try(func() bool { return in.relate(a, b, true) })
}

// equate is unification for matching candidates: it defines no opaque type, and does not undo a failure.
func (in *Infer) equate(a, b *types.Type) bool { return in.relate(a, b, false) }

func (in *Infer) relate(a, b *types.Type, define bool) bool {
	a, b = in.Shallow(a), in.Shallow(b)
	if a.IsVar() && a.Kind == b.Kind && a.Index < b.Index { // The older variable stands for both.
		a, b = b, a
	}
	switch {
	case a == b:
		return true
	case admits(a, b):
		return in.bind(a, b)
	case admits(b, a):
		return in.bind(b, a)
	case a.SameHead(b):
		return in.relateAll(a.Args, b.Args, define)
	case define && in.mayDefine(a):
		return in.define(a, b)
	case define && in.mayDefine(b):
		return in.define(b, a)
	}
	return false
}

func (in *Infer) relateAll(a, b types.Args, define bool) bool {
	return slices.EqualFunc(a, b, func(a, b *types.Type) bool { return in.relate(a, b, define) })
}

// admits reports whether v is a variable that can have this value.
func admits(v, value *types.Type) bool {
	return v.Kind == types.Var || v.Kind == types.IntVar && value.IsInteger() ||
		v.Kind == types.FloatVar && value.IsFloat()
}

func (in *Infer) bind(v, value *types.Type) bool {
	if value = in.Resolve(value); value.Contains(v) {
		return false
	}
	in.values[v.Index], in.bound = value, append(in.bound, v)
	return true
}

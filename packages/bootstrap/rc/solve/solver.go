// Package solve infers types and proves predicates, with the choices of rustc's old solver.
//
// An Infer holds the variables and pending obligations of one body. To make progress on a goal it asks the Solver
// which candidate applies, and then confirms that candidate, which binds variables and adds obligations. The Solver
// works on a copy of the goal with renumbered variables, so its answers are shared by all bodies.
//
// Read infer.go, fulfill.go, select.go, confirm.go and project.go first. Phases after type checking use concrete.go
// and resolve.go, where a nil Env means that all types are concrete and opaque types are revealed.
package solve

import (
	"cmp"
	"slices"

	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/types"
)

// Solver answers and remembers all questions that do not depend on the state of one body's inference.
type Solver struct {
	Items *items.Table
	Later types.Later

	empty, revealed *Env
	envOf           map[*defs.Def]*Env
	envs            map[envKey]*Env
	closureKinds    map[*defs.Def]types.ClosureKind
	stack           []frame

	choices       map[query]candidate
	answers       map[query]answer
	projections   map[query]projected
	normalized    map[query]*types.Type
	needsDrop     map[query]bool
	freeze        map[query]bool
	resolved      map[*types.Type]Resolved
	specializing  map[[2]*defs.Def]bool
	sizedIf       map[*defs.Def]*types.Type
	discriminants map[*defs.Def][]syntax.Uint128
}

// New returns a solver for the items in a table.
func New(table *items.Table, later types.Later) *Solver {
	return &Solver{
		Items:         table,
		Later:         later,
		empty:         &Env{},
		revealed:      &Env{reveal: true},
		envOf:         map[*defs.Def]*Env{},
		envs:          map[envKey]*Env{},
		closureKinds:  map[*defs.Def]types.ClosureKind{},
		choices:       map[query]candidate{},
		answers:       map[query]answer{},
		projections:   map[query]projected{},
		normalized:    map[query]*types.Type{},
		needsDrop:     map[query]bool{},
		freeze:        map[query]bool{},
		resolved:      map[*types.Type]Resolved{},
		specializing:  map[[2]*defs.Def]bool{},
		sizedIf:       map[*defs.Def]*types.Type{},
		discriminants: map[*defs.Def][]syntax.Uint128{},
	}
}

// Env is what may be assumed inside a definition. Definitions with the same assumptions share one.
type Env struct {
	Clauses []types.Predicate // Elaborated and normalized.

	crate     *defs.Crate // Whose impls are visible; nil for all.
	provided  *defs.Def   // A trait's method with a body, in which its own `impl Trait` is an opaque type.
	reveal    bool
	hasClosed bool // Some clause is about types without parameters.
}

type envKey struct {
	crate    *defs.Crate
	provided *defs.Def
	clauses  *types.Type
}

// Env returns the assumptions inside a definition.
func (s *Solver) Env(def *defs.Def) *Env {
	def = items.Root(def)
	if env := s.envOf[def]; env != nil {
		return env
	}
	written := s.Items.Predicates(def)
	if def.Kind == defs.AnonConst { // It may be part of a where-clause, which cannot be normalized without it.
		written = slices.DeleteFunc(slices.Clone(written), hasUnevaluated)
	}
	key := envKey{crate: def.Crate, clauses: clausesKey(written)}
	if def.Kind == defs.Fn && def.Parent.Kind == defs.Trait && s.Items.Signature(def).Any(isUnnamedProjection) {
		key.provided = def
	}
	if s.envs[key] == nil {
		defer s.suspend()()
		s.envs[key] = s.normalizeEnv(key, s.Items.Elaborate(written))
	}
	s.envOf[def] = s.envs[key]
	return s.envs[key]
}

func hasUnevaluated(p types.Predicate) bool {
	return p.Key().Any(func(t *types.Type) bool { return t.Kind == types.Unevaluated })
}

func clausesKey(clauses []types.Predicate) *types.Type {
	var keys types.Args
	for _, clause := range clauses {
		if keys = append(keys, clause.Key()); isGlobal(clause) {
			keys = append(keys, types.Unit)
		}
	}
	return keys.Key()
}

// isGlobal reports whether a where-clause mentions no parameter, not even a lifetime.
func isGlobal(clause types.Predicate) bool { return !clause.Has(types.HasParam) && !clause.HasLifetime }

func newEnv(key envKey, clauses []types.Predicate) *Env {
	isClosed := func(p types.Predicate) bool { return p.Args.Flags()&types.HasParam == 0 }
	hasClosed := slices.ContainsFunc(clauses, isClosed)
	return &Env{Clauses: clauses, crate: key.crate, provided: key.provided, hasClosed: hasClosed}
}

// normalizeEnv normalizes each clause while assuming all of them as written, as rustc does.
// Clauses that become equal are merged, or selection would find them ambiguous.
func (s *Solver) normalizeEnv(key envKey, written []types.Predicate) *Env {
	raw := newEnv(key, written)
	var clauses []types.Predicate
	seen := map[*types.Type]bool{}
	for _, clause := range written {
		clause = clause.Map(func(t *types.Type) *types.Type { return cmp.Or(s.tryNormalize(raw, t), t) })
		if !seen[clause.Key()] {
			seen[clause.Key()] = true
			clauses = append(clauses, clause)
		}
	}
	return newEnv(key, clauses)
}

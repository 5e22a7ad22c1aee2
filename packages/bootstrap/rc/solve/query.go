// Queries: goals in a form that is independent of any body, and the stack of those in progress.

package solve

import (
	"slices"

	"rc/syntax"
	"rc/types"
)

// query is a type or a predicate's key, with its variables numbered from 0 in order of appearance.
type query struct {
	env       *Env
	goal      *types.Type
	inferring bool // It has closures whose captures are not yet known.
}

// query makes the query for a goal without variables. One that no clause can affect is shared by all environments.
func (s *Solver) query(env *Env, goal *types.Type) query {
	switch {
	case env == nil:
		env = s.revealed
	case !env.reveal && !env.hasClosed && !goal.Has(types.HasParam|types.HasVar):
		env = s.empty
	}
	return query{env: env, goal: goal}
}

func (in *Infer) query(goal *types.Type) query {
	in.renumbered = in.renumbered[:0]
	q := in.Solver.query(in.Env, in.renumber(goal))
	q.inferring = in.inferring && q.goal.Has(types.HasClosure)
	return q
}

func (in *Infer) renumber(t *types.Type) *types.Type {
	switch t = in.Shallow(t); {
	case !t.Has(types.HasVar):
		return t
	case !t.IsVar():
		return t.Map(in.renumber)
	}
	index := slices.Index(in.renumbered, t)
	if index < 0 {
		index, in.renumbered = len(in.renumbered), append(in.renumbered, t)
	}
	return variable(t.Kind, index)
}

// start returns an inference context that has just the query's variables.
func (s *Solver) start(q query) *Infer {
	in := &Infer{Solver: s, Env: q.env, inferring: q.inferring, at: syntax.Span{}}
	in.declare(q.goal)
	return in
}

func (in *Infer) declare(t *types.Type) {
	if t.IsVar() && t.Index == len(in.values) {
		in.newVar(t.Kind)
	} else if t.Has(types.HasVar) {
		for _, arg := range t.Args {
			in.declare(arg)
		}
	}
}

func (q query) predicate() types.Predicate { return types.Implements(q.goal.Def, q.goal.Args...) }

// task is what is being computed for a query.
type task uint8

const (
	choosing task = iota
	evaluating
	projecting
)

// frame is a query in progress.
type frame struct {
	query
	task        task
	provisional bool // Its result rests on a query below it that is unfinished, so it must not be remembered.
}

// maxDepth bounds every recursion that a program can make endless.
const maxDepth = 1024

// compute does the work for a query, and remembers the result. A query that needs itself gets the zero value, which
// means ambiguous for each kind of result.
func compute[T any](s *Solver, cache map[query]T, q query, task task, work func(query) T) T {
	result, known := cache[q]
	if known || s.recurs(q, task) {
		return result
	}
	depth := len(s.stack)
	if depth > maxDepth {
		syntax.Fail(q.goal.Def, "a proof about %s does not end", q.goal.Def)
	}
	s.stack = append(s.stack, frame{query: q, task: task})
	defer func() { s.stack = s.stack[:depth] }()
	if result = work(q); !s.stack[depth].provisional {
		cache[q] = result
	}
	return result
}

// recurs reports whether a query is already in progress. As in rustc, a goal with a variable as an argument also
// recurs if it is an instance of an earlier one: its proof could grow forever.
func (s *Solver) recurs(q query, task task) bool {
	open := task == evaluating && slices.ContainsFunc(q.goal.Args, (*types.Type).IsVar)
	for i, earlier := range slices.Backward(s.stack) {
		same := earlier.query == q && (earlier.task == task || task == evaluating)
		if same || open && earlier.env == q.env && isInstance(q.goal, earlier.goal) {
			for above := i + 1; above < len(s.stack); above++ {
				s.stack[above].provisional = true
			}
			return true
		}
	}
	return false
}

func isInstance(t, general *types.Type) bool {
	return t == general || general.IsVar() || t.SameHead(general) && slices.EqualFunc(t.Args, general.Args, isInstance)
}

// suspend sets the stack aside for unrelated work, such as checking another body.
func (s *Solver) suspend() (resume func()) {
	stack := s.stack
	s.stack = nil
	return func() { s.stack = stack }
}

// Unsizing: the built-in trait Unsize, and the test for a coercion through CoerceUnsized.

package solve

import (
	"slices"

	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// CoerceUnsized reports whether one pointer unsizes to another, and changes nothing if it does not.
// As in rustc, only CoerceUnsized and Unsize decide. What else they require, such as `T: Trait`, stays pending.
func (in *Infer) CoerceUnsized(at syntax.Node, from, to *types.Type) bool {
	from, to = in.Shallow(from), in.Shallow(to)
	if from.IsPointer() && to.IsPointer() {
		if source := in.Shallow(from.Elem()); !isRigid(source) && in.mayUnsize(source, in.Shallow(to.Elem())) != yes {
			return false
		}
	}
	return in.Try(func() bool {
		in.Require(at, types.Implements(in.Solver.Items.Lang("coerce_unsized"), from, to))
		for i := in.firstNew; i < len(in.pending); {
			goal := in.pending[i].Predicate.Map(in.Resolve)
			if goal.Def.Lang != "coerce_unsized" && goal.Def.Lang != "unsize" || in.willBecomeObject(goal) {
				i++
				continue
			}
			in.pending = slices.Delete(in.pending, i, i+1)
			if in.confirm(goal, in.choose(goal)) != yes {
				return false
			}
		}
		return true
	})
}

// willBecomeObject recognizes the one ambiguous goal that rustc accepts: a variable that must be sized, to `dyn`.
func (in *Infer) willBecomeObject(goal types.Predicate) bool {
	return goal.Def.Lang == "unsize" && goal.Self().Kind == types.Var && goal.Args[1].Kind == types.Dyn &&
		slices.ContainsFunc(in.PendingOn(goal.Self()), func(p types.Predicate) bool { return p.Def.Lang == "sized" })
}

// mayUnsize says whether the heads of two types allow unsizing.
func (in *Infer) mayUnsize(from, to *types.Type) answer {
	switch {
	case from == to && to.Kind == types.Dyn:
		return yes
	case from.Kind == types.Dyn && to.Kind == types.Dyn:
		bounds := in.Solver.Items.ObjectBounds(from)
		for _, part := range to.Args {
			if !slices.ContainsFunc(bounds, func(p types.Predicate) bool { return p.Def == part.Def }) {
				return no
			}
		}
		return yes
	case to.Kind == types.Dyn:
		return yes
	case from.Kind == types.Var || to.Kind == types.Var:
		return maybe
	}
	return answerOf(from.Kind == types.Array && to.Kind == types.Slice ||
		from.IsStruct() && from.SameHead(to) && len(from.Args) > 0)
}

func (in *Infer) confirmUnsize(unsize *defs.Def, from, to *types.Type) bool {
	switch to.Kind {
	case types.Slice:
		return in.Unify(from.Elem(), to.Elem())
	case types.Adt:
		return in.unsizeStruct(unsize, from, to)
	}
	for i, part := range to.Args {
		if from.Kind != types.Dyn || from.Args[0].Def != to.Args[0].Def || i >= len(from.Args) ||
			from.Args[i].Def != part.Def {
			in.require(part.WithSelf(from))
		} else if !in.Unify(from.Args[i], part) {
			return false
		}
	}
	if from.Kind != types.Dyn {
		in.require(in.Solver.sized(from))
	}
	return true
}

// unsizeStruct unsizes the last field. Only the parameters that occur in no other field may change.
func (in *Infer) unsizeStruct(unsize *defs.Def, from, to *types.Type) bool {
	table, fields := in.Solver.Items, from.Def.Children
	changes := false
	for i, param := range table.Generics(from.Def).Identity {
		first := slices.IndexFunc(fields, func(field *defs.Def) bool { return table.TypeOf(field).Contains(param) })
		if first >= 0 && first == len(fields)-1 {
			changes = true
		} else if !in.Unify(from.Args[i], to.Args[i]) {
			return false
		}
	}
	if changes {
		in.require(types.Implements(unsize, table.LastField(from), table.LastField(to)))
	}
	return changes
}

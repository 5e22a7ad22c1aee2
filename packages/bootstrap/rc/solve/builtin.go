// The traits that the compiler implements, and their associated types.

package solve

import (
	"rc/defs"
	"rc/items"
	"rc/types"
)

var callTraits = map[string]types.ClosureKind{"fn": types.Fn, "fn_mut": types.FnMut, "fn_once": types.FnOnce}

func (s *Solver) sized(t *types.Type) types.Predicate {
	return types.Implements(s.Items.Lang("sized"), t)
}

// obvious reports whether a trait goal holds without selection.
func (in *Infer) obvious(goal types.Predicate) bool {
	if goal.Def.Lang == "sized" {
		return in.Solver.sizedCondition(in.Shallow(goal.Self())) == nil
	}
	return in.probes == 0 && types.IsAutoTrait(goal.Def)
}

// sizedCondition returns the part of a type that decides whether it is sized, or nil if it always is.
func (s *Solver) sizedCondition(t *types.Type) *types.Type {
	switch t.Kind {
	case types.Str, types.Slice, types.Dyn, types.Foreign, types.Param, types.Projection, types.Opaque, types.Var:
		return t
	case types.Tuple:
		if len(t.Args) > 0 {
			return s.sizedCondition(t.Args.Last())
		}
	case types.Adt:
		if condition := s.structCondition(t.Def); condition != nil {
			return s.sizedCondition(condition.Subst(t.Args))
		}
	}
	return nil
}

func (s *Solver) structCondition(adt *defs.Def) *types.Type {
	condition, known := s.sizedIf[adt]
	if known {
		return condition
	}
	if last := s.Items.LastField(s.Items.TypeOf(adt)); last != nil {
		condition = s.sizedCondition(last)
	}
	for _, p := range s.Items.Predicates(adt) {
		if p.Def.Lang == "sized" && p.Self() == condition {
			condition = nil
		}
	}
	s.sizedIf[adt] = condition
	return condition
}

// hasBuiltin says whether a built-in rule matches a goal.
func (in *Infer) hasBuiltin(goal types.Predicate) answer {
	switch self := goal.Self(); goal.Def.Lang {
	case "sized":
		return answerOf(in.Solver.sizedCondition(self) != self)
	case "copy", "clone", "trivial_clone": // The library has the impls for the other primitive types.
		return answerOf(self.Kind == types.Tuple || self.Kind == types.Pattern || self.Kind == types.Closure ||
			self.Kind == types.FnDef || self.Kind == types.FnPtr)
	case "fn", "fn_mut", "fn_once":
		return answerOf(in.isCallable(self, callTraits[goal.Def.Lang]))
	case "unsize":
		return in.mayUnsize(self, goal.Args[1])
	case "tuple_trait":
		return answerOf(self.Kind == types.Tuple)
	case "fn_ptr_trait":
		return answerOf(self.Kind == types.FnPtr)
	case "pointee_trait", "discriminant_kind", "meta_sized", "pointee_sized", "destruct":
		return yes
	}
	return answerOf(items.IsTraitAlias(goal.Def))
}

// isCallable reports whether a function or closure implements a call trait.
// A closure whose kind is not yet known will turn out to have any kind that a valid program asks for.
func (in *Infer) isCallable(t *types.Type, wanted types.ClosureKind) bool {
	switch t.Kind {
	case types.Closure:
		kind := in.Solver.closureKinds[t.Def]
		if in.Env.reveal && wanted != types.FnOnce {
			kind, _ = in.Solver.captures(t)
		}
		return kind <= wanted
	case types.FnDef:
		return in.isCallable(in.Solver.Items.Signature(t.Def), wanted)
	}
	return t.Kind == types.FnPtr && !t.Unsafe && !t.Variadic && t.Name == ""
}

func (s *Solver) captures(closure *types.Type) (types.ClosureKind, types.Args) {
	defer s.suspend()()
	kind, fields := s.Later.Captures(closure.Def)
	return kind, fields.Subst(closure.ParentArgs())
}

// signature returns the signature of a function or closure, without normalizing it.
func (s *Solver) signature(t *types.Type) *types.Type {
	switch t.Kind {
	case types.FnDef:
		return s.Items.Signature(t.Def).Subst(t.Args)
	case types.Closure:
		return t.ClosureSig()
	}
	return t
}

func (in *Infer) confirmBuiltin(goal types.Predicate) bool {
	switch s, self := in.Solver, goal.Self(); goal.Def.Lang {
	case "sized":
		if condition := s.sizedCondition(self); condition != nil {
			in.require(s.sized(condition))
		}
	case "copy", "clone", "trivial_clone":
		for _, part := range in.copiedParts(self) {
			in.require(types.Implements(goal.Def, part))
		}
	case "fn", "fn_mut", "fn_once":
		return in.Unify(in.normalize(s.signature(self).Params().Key()), goal.Args[1])
	case "unsize":
		return in.confirmUnsize(goal.Def, self, goal.Args[1])
	case "": // A trait alias.
		for _, p := range s.Items.Implied(goal) {
			in.require(p)
		}
	}
	return true
}

func (in *Infer) copiedParts(t *types.Type) (parts types.Args) {
	switch {
	case t.Kind == types.Tuple:
		parts = t.Args
	case t.Kind == types.Closure && !in.inferring:
		_, parts = in.Solver.captures(t)
	}
	return parts
}

func isRigid(t *types.Type) bool {
	return t.Kind == types.Param || t.Kind == types.Projection || t.Kind == types.Opaque
}

// projectBuiltin returns the value of an associated type whose trait holds by a built-in rule.
func (in *Infer) projectBuiltin(alias *types.Type, goal types.Predicate) (*types.Type, answer) {
	switch self := goal.Self(); {
	case goal.Def.Lang == "fn_once":
		return in.Solver.signature(self).Result(), answerOf(in.confirmBuiltin(goal))
	case goal.Def.Lang == "pointee_trait":
		return in.projectMetadata(alias)
	case goal.Def.Lang == "discriminant_kind" && !isRigid(self):
		return in.Solver.Items.DiscriminantType(self), yes
	}
	return alias, yes
}

func (in *Infer) projectMetadata(alias *types.Type) (*types.Type, answer) {
	self := alias.Args[0]
	if last := in.Solver.Items.LastField(self); last != nil {
		return alias.WithArgs(types.Args{last}), yes
	}
	if isRigid(self) && in.evaluate(in.Solver.sized(self)) != yes {
		return alias, yes
	}
	return in.Solver.tailMetadata(self), yes
}

func (s *Solver) tailMetadata(tail *types.Type) *types.Type {
	switch tail.Kind {
	case types.Str, types.Slice:
		return types.Usize
	case types.Dyn:
		return types.NewAdt(s.Items.Lang("dyn_metadata"), types.Args{tail})
	}
	return types.Unit
}

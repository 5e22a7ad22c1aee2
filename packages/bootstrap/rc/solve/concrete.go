// Questions about types without variables, for the phases after type checking.

package solve

import (
	"slices"

	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/types"
)

// Normalize replaces the aliases in a type by their values, as far as the environment knows them.
func (s *Solver) Normalize(env *Env, t *types.Type) *types.Type {
	normalized := s.tryNormalize(env, t)
	if normalized == nil {
		syntax.Fail(syntax.Span{}, "cannot normalize `%s`", t)
	}
	return normalized
}

func (s *Solver) tryNormalize(env *Env, t *types.Type) *types.Type {
	if !t.Has(types.HasAlias | types.HasOpaque) {
		return t
	}
	q := s.query(env, t)
	normalized := s.normalized[q]
	if normalized == nil {
		if normalized = s.start(q).normalize(t); normalized.Has(types.HasVar) {
			return nil
		}
		s.normalized[q] = normalized
	}
	return normalized
}

// Concrete returns a generic type as it is in one instance.
func (s *Solver) Concrete(t *types.Type, args types.Args) *types.Type {
	return s.Normalize(nil, t.Subst(args))
}

// ConcreteArgs applies Concrete to each type of a list.
func (s *Solver) ConcreteArgs(list, args types.Args) types.Args {
	return list.Map(func(t *types.Type) *types.Type { return s.Concrete(t, args) })
}

// Holds reports whether a predicate is known to hold.
func (s *Solver) Holds(env *Env, p types.Predicate) bool {
	q := s.query(env, p.Key())
	if result, known := s.answers[q]; known {
		return result == yes
	}
	return s.start(q).test(p) == yes
}

// IsCopy reports whether a type is known to be Copy.
func (s *Solver) IsCopy(env *Env, t *types.Type) bool {
	if t.Kind == types.Ref {
		return !t.Mutable
	}
	return t.IsScalar() || s.Holds(env, types.Implements(s.Items.Lang("copy"), t))
}

// IsSized reports whether a type is known to be Sized.
func (s *Solver) IsSized(env *Env, t *types.Type) bool {
	return s.sizedCondition(t) == nil || s.Holds(env, s.sized(t))
}

// IsFreeze reports whether a type is known to have no UnsafeCell, except behind a pointer.
func (s *Solver) IsFreeze(env *Env, t *types.Type) bool {
	if isRigid(t) || t.Kind == types.Dyn || t.Kind == types.Foreign || t.IsLang("unsafe_cell") {
		return false
	}
	q := s.query(env, t)
	result, known := s.freeze[q]
	if !known {
		result = !s.anyPart(env, t, func(part *types.Type) bool { return !s.IsFreeze(env, part) })
		s.freeze[q] = result
	}
	return result
}

// NeedsDrop reports whether dropping a value may run code.
func (s *Solver) NeedsDrop(env *Env, t *types.Type) bool {
	switch {
	case t.IsScalar(), t.Kind == types.Ref, t.IsLang("manually_drop"):
		return false
	case t.Kind == types.Array && t.Len() == types.NewUsize(0):
		return false
	case t.Kind == types.Dyn, t.IsBox():
		return true
	case isRigid(t):
		return !s.IsCopy(env, t)
	}
	q := s.query(env, t)
	result, known := s.needsDrop[q]
	if !known {
		result = t.Kind == types.Adt && s.Items.DropImpl(t.Def) != nil ||
			!t.IsUnion() && s.anyPart(env, t, func(part *types.Type) bool { return s.NeedsDrop(env, part) }) &&
				!(t.Has(types.HasParam) && s.IsCopy(env, t))
		s.needsDrop[q] = result
	}
	return result
}

// anyPart reports whether any field or element of a type passes a test.
func (s *Solver) anyPart(env *Env, t *types.Type, test func(*types.Type) bool) bool {
	switch t.Kind {
	case types.Array, types.Slice:
		return test(t.Elem())
	case types.Tuple, types.Closure:
		return slices.ContainsFunc(s.Fields(env, t, 0), test)
	case types.Adt:
		for variant := range items.Variants(t.Def) {
			if slices.ContainsFunc(s.Fields(env, t, variant), test) {
				return true
			}
		}
	}
	return false
}

// Fields returns the normalized types of the fields of an ADT's variant, a tuple or a closure.
func (s *Solver) Fields(env *Env, t *types.Type, variant int) (fields types.Args) {
	switch t.Kind {
	case types.Tuple:
		return t.Args
	case types.Closure:
		_, fields = s.captures(t)
	case types.Adt:
		declared := items.Variants(t.Def)[variant].Children
		fields = make(types.Args, len(declared))
		for i, field := range declared {
			fields[i] = s.Items.TypeOf(field).Subst(t.Args)
		}
	}
	return fields.Map(func(field *types.Type) *types.Type { return s.Normalize(env, field) })
}

// Signature returns the normalized signature of a function item, function pointer or closure.
func (s *Solver) Signature(env *Env, t *types.Type) *types.Type {
	return s.Normalize(env, s.signature(t))
}

// Tail follows the last fields of structs and tuples as far as it can.
func (s *Solver) Tail(env *Env, t *types.Type) *types.Type {
	for last := s.Items.LastField(t); last != nil; last = s.Items.LastField(t) {
		t = s.Normalize(env, last)
	}
	return t
}

// Metadata returns the type of what a pointer to a concrete type holds beside the address.
func (s *Solver) Metadata(t *types.Type) *types.Type { return s.tailMetadata(s.Tail(nil, t)) }

// Discriminants returns the discriminant of each variant, truncated to the size of its type.
func (s *Solver) Discriminants(enum *defs.Def) []syntax.Uint128 {
	values, known := s.discriminants[enum]
	if !known {
		for _, variant := range enum.Children {
			values = append(values, s.Discriminant(variant).Bits)
		}
		s.discriminants[enum] = values
	}
	return values
}

// Discriminant returns one variant's discriminant, as a Value. It evaluates only the nearest written one, so that
// another may refer to it: `B = Self::A as isize + 2`.
func (s *Solver) Discriminant(variant *defs.Def) *types.Type {
	of := s.Items.DiscriminantType(s.Items.TypeOf(variant.Parent))
	for i, earlier := range slices.Backward(variant.Parent.Children[:variant.Index+1]) {
		if written := earlier.Node.(*syntax.Variant).Discriminant; written != nil {
			value := s.Normalize(nil, s.Items.Scope(earlier, nil).Const(written, of))
			if value.Kind != types.Value {
				syntax.Fail(written, "the discriminant depends on a parameter")
			}
			return value.Plus(variant.Index - i)
		}
	}
	return types.NewValue(of, syntax.U128(uint64(variant.Index)))
}

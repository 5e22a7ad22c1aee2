// The predicates of items, and what they imply.

package items

import (
	"slices"

	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// Predicates returns what a user of the definition must prove, and what its body may assume.
func (t *Table) Predicates(def *defs.Def) []types.Predicate {
	return t.predicates.get(def, func(def *defs.Def) []types.Predicate {
		own, parent := t.OwnPredicates(def), genericParent(def)
		switch {
		case parent == nil:
			return own
		case len(own) == 0:
			return t.Predicates(parent)
		}
		return slices.Clip(slices.Concat(t.Predicates(parent), own))
	})
}

// OwnPredicates returns the predicates that are not inherited. A trait's end with `Self: Trait`.
func (t *Table) OwnPredicates(def *defs.Def) []types.Predicate {
	return t.ownPredicates.get(def, func(def *defs.Def) (list []types.Predicate) {
		s := t.Scope(def, nil)
		for _, param := range def.Params {
			if param.Kind == defs.TypeParam && !isSelfParam(param) {
				list = s.implicitSized(list, t.Param(param), s.boundsOn(param))
			}
		}
		for _, param := range def.Params {
			list = s.bounds(list, t.Param(param), inlineBounds(param))
		}
		for _, clause := range writtenGenerics(def).Where {
			if _, isLifetime := clause.Subject.(*syntax.Lifetime); !isLifetime {
				s.sawLifetime = false
				list = s.bounds(list, s.Type(clause.Subject), clause.Bounds)
			}
		}
		if def.Kind == defs.Trait {
			list = append(list, types.Implements(def, t.Generics(def).Identity...))
		}
		return slices.Clip(list)
	})
}

// Implied returns what follows directly from a trait predicate: the bounds that the trait puts on Self, or all
// predicates of a trait alias.
func (t *Table) Implied(p types.Predicate) []types.Predicate {
	if p.Equals != nil {
		return nil
	}
	implied := slices.Clone(t.implied.get(p.Def, func(trait *defs.Def) []types.Predicate {
		if IsTraitAlias(trait) {
			own := t.OwnPredicates(trait)
			return own[:len(own)-1]
		}
		s, self := t.Scope(trait, nil), trait.Params[0]
		return s.bounds(nil, t.Param(self), s.boundsOn(self))
	}))
	for i := range implied {
		implied[i] = implied[i].Subst(p.Args)
		implied[i].HasLifetime = p.HasLifetime && (implied[i].HasLifetime || implied[i].Args.Key().Any(TakesLifetime))
	}
	return implied
}

// TakesLifetime reports whether the type itself has a lifetime in Rust, which rc has dropped.
func TakesLifetime(t *types.Type) bool {
	return t.Kind == types.Ref || t.Kind == types.Dyn || t.Def != nil && hasLifetimeParams(t.Def)
}

// Elaborate returns the predicates and all that they imply, each once.
func (t *Table) Elaborate(predicates []types.Predicate) []types.Predicate {
	return closure(predicates, t.Implied)
}

// DirectSupertraits returns the supertraits that p's trait names, in source order.
func (t *Table) DirectSupertraits(p types.Predicate) []types.Predicate {
	return slices.DeleteFunc(t.Implied(p), func(q types.Predicate) bool {
		return q.Equals != nil || q.Self() != p.Self()
	})
}

// Supertraits returns p, and then all its supertraits.
func (t *Table) Supertraits(p types.Predicate) []types.Predicate {
	return closure([]types.Predicate{p}, t.DirectSupertraits)
}

// maxImplied bounds the work for a trait that is its own supertrait, with ever larger arguments.
const maxImplied = 10000

// closure returns all that can be reached from start, breadth first.
func closure(start []types.Predicate, next func(types.Predicate) []types.Predicate) (all []types.Predicate) {
	seen := map[*types.Type]bool{}
	add := func(predicates []types.Predicate) {
		for _, p := range predicates {
			if key := p.Key(); !seen[key] {
				seen[key] = true
				all = append(all, p)
			}
		}
	}
	add(start)
	for i := 0; i < len(all); i++ {
		if i > maxImplied {
			syntax.Fail(all[i].Def, "the supertraits of %s do not end", all[i].Def)
		}
		add(next(all[i]))
	}
	return all
}

// DeclaredBounds returns the bounds at the declaration of a trait's associated type or an opaque type.
func (t *Table) DeclaredBounds(def *defs.Def) []types.Predicate {
	s, self := t.Scope(def, nil), t.alias(def)
	list := s.bounds(nil, self, inlineBounds(def))
	if written, ok := def.Node.(*syntax.ImplType); ok && written.Output != nil {
		output := types.Predicate{Def: t.Lang("future_output"), Args: types.Args{self}, Equals: s.Type(written.Output)}
		list = append(list, types.Implements(t.Lang("future_trait"), self), output)
	}
	return s.implicitSized(list, self, inlineBounds(def))
}

// Bounds returns all that is known about a trait's associated type or an opaque type, and about its own associated
// types. As in rustc, that includes the trait's where-clauses about it.
func (t *Table) Bounds(def *defs.Def) []types.Predicate {
	return t.bounds.get(def, func(def *defs.Def) []types.Predicate {
		list, self := t.DeclaredBounds(def), t.alias(def)
		if def.Kind == defs.AssocType {
			for _, p := range t.OwnPredicates(def.Parent) {
				subject := p.Self()
				for subject != self && subject.Kind == types.Projection {
					subject = subject.Args[0]
				}
				if subject == self {
					list = append(list, p)
				}
			}
		}
		return t.Elaborate(list)
	})
}

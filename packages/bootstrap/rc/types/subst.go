// Rewriting types, and substituting arguments for parameters.

package types

import "slices"

// Map replaces each direct argument of t.
func (t *Type) Map(replace func(*Type) *Type) *Type {
	args := make(Args, 0, 8)
	for _, arg := range t.Args {
		args = append(args, replace(arg))
	}
	if slices.Equal(args, t.Args) {
		return t
	}
	return t.WithArgs(args)
}

// Map replaces each type. If none changes, it returns the list itself.
func (args Args) Map(replace func(*Type) *Type) Args {
	mapped, shared := args, true
	for i, arg := range args {
		if replaced := replace(arg); replaced != arg {
			if shared {
				mapped, shared = args.With(), false
			}
			mapped[i] = replaced
		}
	}
	return mapped
}

// Map replaces each type of the predicate.
func (p Predicate) Map(replace func(*Type) *Type) Predicate {
	p.Args = p.Args.Map(replace)
	if p.Equals != nil {
		p.Equals = replace(p.Equals)
	}
	return p
}

// Subst replaces each parameter by the argument with its index.
func (t *Type) Subst(args Args) *Type { return args.apply(t) }

// Subst replaces each parameter by the value with its index.
func (args Args) Subst(values Args) Args { return args.Map(values.apply) }

// Subst replaces each parameter by the argument with its index.
func (p Predicate) Subst(args Args) Predicate { return p.Map(args.apply) }

func (args Args) apply(t *Type) *Type {
	switch {
	case !t.Has(HasParam):
		return t
	case t.Kind == Param:
		return args[t.Index]
	}
	return t.Map(args.apply)
}

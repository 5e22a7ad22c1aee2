// Opaque types in the bodies that define them, and `impl Trait` in the results of traits' methods.

package solve

import (
	"slices"

	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/types"
)

// hiddenType is what a body has put behind an opaque type.
type hiddenType struct{ opaque, value *types.Type }

func (in *Infer) mayDefine(t *types.Type) bool {
	return t.Kind == types.Opaque && in.owner != nil && items.MayDefine(in.owner, t.Def)
}

// OpenOpaques replaces each opaque type that the body may define by a variable that has its bounds.
func (in *Infer) OpenOpaques(at syntax.Node, t *types.Type) *types.Type {
	in.at = at
	return in.open(in.Resolve(t))
}

func (in *Infer) open(t *types.Type) *types.Type {
	switch {
	case !t.Has(types.HasOpaque):
		return t
	case !in.mayDefine(t):
		return t.Map(in.open)
	}
	value := in.NewVar()
	in.define(t, value)
	return value
}

func (in *Infer) define(opaque, value *types.Type) bool {
	opaque = in.Resolve(opaque)
	for _, earlier := range in.hidden {
		if known := in.Shallow(earlier.value); in.Resolve(earlier.opaque) == opaque && known.Def != opaque.Def {
			return in.relate(known, value, true)
		}
	}
	in.hidden = append(in.hidden, hiddenType{opaque, value})
	for _, bound := range in.Solver.Items.DeclaredBounds(opaque.Def) {
		bound = instantiateBound(bound, opaque)
		bound = bound.Map(func(t *types.Type) *types.Type { return replace(t, opaque, value) })
		if bound.Equals != nil {
			bound.Equals = in.open(bound.Equals)
		}
		in.require(bound)
	}
	return true
}

func replace(t, old, value *types.Type) *types.Type {
	if t == old {
		return value
	}
	return t.Map(func(arg *types.Type) *types.Type { return replace(arg, old, value) })
}

// Hidden returns the hidden types that the body has given, each in terms of its opaque type's parameters.
func (in *Infer) Hidden() map[*defs.Def]*types.Type {
	if len(in.hidden) == 0 {
		return nil
	}
	all := map[*defs.Def]*types.Type{}
	for _, hidden := range in.hidden {
		opaque, value := in.Resolve(hidden.opaque), in.Resolve(hidden.value)
		isSpecific := slices.ContainsFunc(opaque.Args, func(t *types.Type) bool { return t.Kind != types.Param })
		if isSpecific || value.Def == opaque.Def || all[opaque.Def] != nil {
			continue
		}
		if value.Has(types.HasVar) {
			syntax.Fail(opaque.Def, "cannot infer the hidden type `%s`", value)
		}
		// A parameter of the body that the opaque type lacks can occur only as an unused argument of a closure.
		inverse := slices.Repeat(types.Args{types.Unit}, len(in.Solver.Items.Generics(in.owner).Params))
		for i, param := range in.Solver.Items.Generics(opaque.Def).Identity {
			inverse[opaque.Args[i].Index] = param
		}
		all[opaque.Def] = value.Subst(inverse)
	}
	return all
}

// isUnnamedProjection reports whether a type is `impl Trait` in the result of a trait's method.
func isUnnamedProjection(t *types.Type) bool {
	return t.Kind == types.Projection && t.Def.Kind == defs.Opaque
}

// isOwnOpaque reports whether a projection is the result of the provided method whose body is being checked.
func (in *Infer) isOwnOpaque(alias *types.Type) bool {
	return items.Declarer(alias.Def) == in.Env.provided && alias == in.Solver.Items.TypeOf(alias.Def)
}

// instantiateBound applies one of an alias's bounds to a use of it. The opaque type of a provided method has the
// bounds of the projection for which it stands.
func instantiateBound(bound types.Predicate, alias *types.Type) types.Predicate {
	if alias.Kind == types.Opaque && items.Declarer(alias.Def).Parent.Kind == defs.Trait {
		bound = bound.Map(projectionsToOpaques)
	}
	return bound.Subst(alias.Args)
}

func projectionsToOpaques(t *types.Type) *types.Type {
	if isUnnamedProjection(t) {
		return types.NewOpaque(t.Def, t.Args)
	}
	return t.Map(projectionsToOpaques)
}

// projectResult finds what a method that implements a trait's has in the place of one `impl Trait`.
func (in *Infer) projectResult(alias *types.Type, method *defs.Def, args types.Args) *types.Type {
	table, declared := in.Solver.Items, items.Declarer(alias.Def)
	if method == declared {
		return types.NewOpaque(alias.Def, alias.Args)
	}
	value := in.counterpart(alias, table.Signature(declared).Result(), table.Signature(method).Result().Subst(args))
	if value == nil {
		syntax.Fail(method, "the result of %s does not have the form that its trait declares", method)
	}
	return value
}

// counterpart returns the part of actual that is where declared, or a bound inside it, has the alias; or nil.
func (in *Infer) counterpart(alias, declared, actual *types.Type) (found *types.Type) {
	switch {
	case declared.Def == alias.Def:
		return actual
	case isUnnamedProjection(declared):
		for _, bound := range in.Solver.Items.DeclaredBounds(declared.Def) {
			if bound.Equals != nil && found == nil {
				inner := types.NewProjection(bound.Def, bound.Args).Subst(alias.Args)
				found = in.counterpart(alias, bound.Equals, replace(inner, declared.Subst(alias.Args), actual))
			}
		}
	case declared.Any(isUnnamedProjection):
		actual = in.Shallow(in.normalize(actual))
		for i := 0; found == nil && declared.SameHead(actual) && i < len(declared.Args); i++ {
			found = in.counterpart(alias, declared.Args[i], actual.Args[i])
		}
	}
	return found
}

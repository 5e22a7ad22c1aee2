// Generic parameters, and the arguments that a path gives for them.

package items

import (
	"slices"

	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// Generics is the type and const parameters that are in scope in a definition.
type Generics struct {
	Params      []*defs.Def // The inherited ones come first.
	ParentCount int         // How many are inherited.
	Identity    types.Args  // Each parameter as an argument.
}

// genericParent returns the definition whose parameters and where-clauses def inherits, or nil.
func genericParent(def *defs.Def) *defs.Def {
	switch def.Kind {
	case defs.Variant, defs.Field, defs.TypeParam, defs.ConstParam, defs.Opaque, defs.Closure, defs.ConstBlock,
		defs.AnonConst:
		return def.Parent
	case defs.Fn, defs.Const, defs.AssocType:
		if def.Parent.Kind == defs.Trait || def.Parent.Kind == defs.Impl {
			return def.Parent
		}
	}
	return nil
}

// Generics returns a definition's parameters.
func (t *Table) Generics(def *defs.Def) *Generics {
	return t.generics.get(def, func(def *defs.Def) *Generics {
		inherited := &Generics{}
		if parent := genericParent(def); parent != nil {
			inherited = t.Generics(parent)
		}
		identity := inherited.Identity
		for _, param := range def.Params {
			identity = identity.With(types.NewParam(len(identity), param.Name))
		}
		return &Generics{slices.Concat(inherited.Params, def.Params), len(inherited.Params), identity}
	})
}

// Param returns a type or const parameter as an argument.
func (t *Table) Param(def *defs.Def) *types.Type {
	generics := t.Generics(def.Parent)
	return generics.Identity[generics.ParentCount+def.Index]
}

// Default returns a parameter's default, in terms of the earlier parameters, or nil.
func (t *Table) Default(param *defs.Def) *types.Type {
	written, ok := param.Node.(*syntax.GenericParam)
	if !ok || written.Default == nil {
		return nil
	}
	return t.defaults.get(param, func(param *defs.Def) *types.Type {
		return t.Scope(param.Parent, nil).arg(param, written.Default)
	})
}

// Args extends the arguments in parent by those of def in an expression's path. If none is written, all are inferred.
func (s *Scope) Args(def *defs.Def, parent types.Args, written *syntax.GenericArgs) types.Args {
	return s.args(def, parent, syntax.Segment{Ident: syntax.Ident{Span: def.Node.Where()}, Args: written}, true)
}

// args extends the known arguments of def by those of a segment. As in rustc, defaults apply unless the path is in
// an expression and gives no argument at all.
func (s *Scope) args(def *defs.Def, known types.Args, segment syntax.Segment, inExpr bool) types.Args {
	written := s.withoutLifetimes(segment.Args)
	inferAll := inExpr && len(written) == 0
	params := s.table.Generics(def).Params
	args := append(make(types.Args, 0, len(params)), known...)
	for _, param := range params[len(known):] {
		switch {
		case len(written) > 0:
			args, written = append(args, s.arg(param, written[0])), written[1:]
		case !inferAll && s.table.Default(param) != nil:
			args = append(args, s.table.Default(param).Subst(args))
		default:
			args = append(args, s.infer(segment.Span))
		}
	}
	if len(written) > 0 {
		syntax.Fail(written[0], "too many generic arguments for %s", def)
	}
	return args
}

func (s *Scope) withoutLifetimes(written *syntax.GenericArgs) (args []syntax.GenericArg) {
	if written == nil {
		return nil
	}
	for _, arg := range written.Args {
		if lifetime, ok := arg.(*syntax.Lifetime); ok {
			s.noteLifetime(lifetime)
		} else {
			args = append(args, arg)
		}
	}
	return args
}

func (s *Scope) arg(param *defs.Def, written syntax.GenericArg) *types.Type {
	if param.Kind == defs.ConstParam {
		return s.Const(written, s.table.TypeOf(param))
	}
	return s.Type(written)
}

// PathArgs returns all arguments of def, to which the whole path of an expression or pattern resolves.
func (s *Scope) PathArgs(path *syntax.Path, def *defs.Def) types.Args {
	last := len(path.Segments) - 1
	switch {
	case def.Kind == defs.Variant && last > 0 && path.Segments[last].Args == nil:
		return s.args(def, nil, path.Segments[last-1], true)
	case def.Parent.Kind == defs.Trait:
		return s.args(def, s.traitArgs(path, last-1, def.Parent), path.Segments[last], true)
	}
	return s.args(def, nil, path.Segments[last], true)
}

// traitArgs returns the arguments of the trait at a segment of `<T as Trait>::x` or `Trait::x`.
// The index is negative if x itself was imported.
func (s *Scope) traitArgs(path *syntax.Path, index int, trait *defs.Def) types.Args {
	switch {
	case path.Self != nil:
		return s.args(trait, types.Args{s.Type(path.Self)}, path.Segments[index], false)
	case index < 0:
		return s.Args(trait, nil, nil)
	}
	return s.args(trait, types.Args{s.infer(path)}, path.Segments[index], true)
}

// This file resolves the paths in expressions and patterns, and gives them generic arguments.

package check

import (
	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// meaning is what a path names: a variable, or a definition with its generic arguments.
type meaning struct {
	local *defs.Local
	def   *defs.Def
	args  types.Args
}

// adt returns the type that a struct or variant builds.
func (m meaning) adt() *types.Type { return types.NewAdt(items.AdtOf(m.def), m.args) }

func (m meaning) isConstructor() bool {
	return m.def != nil && (m.def.Kind == defs.Struct || m.def.Kind == defs.Variant)
}

func lastSegment(path *syntax.Path) syntax.Segment { return path.Segments[len(path.Segments)-1] }

func (b *body) valuePath(path *syntax.Path) meaning {
	switch res := b.names.Path(b.owner, path); {
	case res.Rest > 0:
		return b.associatedPath(path)
	case res.IsSelf:
		return b.structPath(path)
	case res.Local != nil || res.Def.Kind == defs.ConstParam || res.Def.Kind == defs.Static:
		return meaning{local: res.Local, def: res.Def}
	default:
		return b.bounded(path, res.Def, b.admitArgs(path, b.scope.PathArgs(path, res.Def)))
	}
}

// instantiate gives a name that has no written arguments a variable for each of them.
func (b *body) instantiate(at syntax.Node, res defs.Res) meaning {
	if res.Local != nil {
		return meaning{local: res.Local}
	}
	return b.bounded(at, res.Def, b.infer.FreshArgs(res.Def))
}

// bounded requires the where-clauses of a definition that is being used.
func (b *body) bounded(at syntax.Node, def *defs.Def, args types.Args) meaning {
	b.infer.RequirePredicates(at, def, args)
	return meaning{def: def, args: args}
}

func (b *body) admitArgs(at syntax.Node, args types.Args) types.Args {
	return args.Map(func(arg *types.Type) *types.Type { return b.admit(at, arg) })
}

// memberArgs adds an associated item's own arguments to those of its impl or trait.
func (b *body) memberArgs(item *defs.Def, parent types.Args, segment syntax.Segment) types.Args {
	return parent.With(b.admitArgs(segment, b.scope.Args(item, parent, segment.Args)[len(parent):])...)
}

// prefixType returns the type that a path names without its last few segments.
func (b *body) prefixType(path *syntax.Path, without int) *types.Type {
	return b.resolve(b.admit(path, b.scope.Prefix(path, len(path.Segments)-without)))
}

// associatedPath resolves `Type::name`. A variant precedes an associated item.
func (b *body) associatedPath(path *syntax.Path) meaning {
	self := b.prefixType(path, 1)
	if variant := variantOf(self, path); variant != nil {
		return meaning{def: variant, args: self.Args}
	}
	item := b.probePath(path, self)
	parent := b.infer.FreshArgs(item.Parent)
	if item.Parent.Kind == defs.Impl {
		b.unify(path, b.typeOf(path, item.Parent, parent), self)
	} else {
		b.unify(path, parent[0], self)
	}
	return b.bounded(path, item, b.memberArgs(item, b.infer.ResolveArgs(parent), lastSegment(path)))
}

func variantOf(t *types.Type, path *syntax.Path) *defs.Def {
	if !t.IsEnum() {
		return nil
	}
	return findChild(t.Def, lastSegment(path).Ident)
}

// structPath resolves the path before braces to a struct, union or variant.
func (b *body) structPath(path *syntax.Path) meaning {
	if res := b.names.Path(b.owner, path); res.Rest > 0 {
		self := b.prefixType(path, 1)
		if variant := variantOf(self, path); variant != nil {
			return meaning{def: variant, args: self.Args}
		}
	} else if res.Def != nil && res.Def.Kind == defs.Variant {
		return b.valuePath(path)
	}
	t := b.prefixType(path, 0)
	if !t.IsStruct() && !t.IsUnion() {
		syntax.Fail(path, "`%s` is not a struct, union or variant", t)
	}
	return meaning{def: t.Def, args: t.Args}
}

// value returns the expression for a resolved path.
func (b *body) value(at syntax.Node, m meaning) *thir.Expr {
	switch {
	case m.local != nil:
		variable := b.variables[m.local]
		if variable == nil {
			syntax.Fail(at, "a constant cannot use the variable `%s`", m.local.Name.Name)
		}
		return node(at, variable.Type, &thir.Var{Variable: variable})
	case m.def.Kind == defs.Const:
		return node(at, b.typeOf(at, m.def, m.args), &thir.Const{Value: types.NewUnevaluated(m.def, m.args)})
	case m.def.Kind == defs.ConstParam:
		return node(at, b.infer.Normalize(at, b.items.TypeOf(m.def)), &thir.Const{Value: b.items.Param(m.def)})
	case m.def.Kind == defs.Static:
		return node(at, b.typeOf(at, m.def, nil), &thir.Static{Def: m.def})
	case m.isConstructor() && items.ShapeOf(m.def) == syntax.UnitShape:
		return node(at, m.adt(), &thir.Adt{Variant: items.VariantIndex(m.def)})
	}
	return fnItem(at, m.def, m.args)
}

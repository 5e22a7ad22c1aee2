// Paths in signatures and bodies.

package names

import (
	"rc/defs"
	"rc/syntax"
)

// findRib searches outward. Where it passes the definition of the macro that wrote the name, it removes that mark
// from the name: a macro sees the variables and labels that were in scope at its definition.
func (b *bodyResolver) findRib(name *syntax.Ident, space namespace) rib {
	context := name.Context.ForLocals()
	for i := len(b.ribs) - 1; i >= 0; i-- {
		switch r := &b.ribs[i]; {
		case r.macro != nil:
			if context != 0 && context.Expansion().Macro == r.macro {
				context = context.Parent()
				name.Context = context
			}
		case r.block != nil && space != labelSpace:
			if def := b.lookup(r.block, keyOf(*name), space, r.block.def).def; def != nil {
				return rib{res: defs.Res{Def: def}}
			}
		case r.name.Name != name.Name || r.space != space:
		case r.name.Context.ForLocals() == context, r.res.Def != nil && keyOf(r.name) == keyOf(*name):
			return *r
		}
	}
	return rib{}
}

// name resolves the first segment of a path.
func (b *bodyResolver) name(name syntax.Ident, space namespace, global bool) defs.Res {
	if name.Name == "Self" && b.self != nil {
		return defs.Res{Def: b.self, IsSelf: true}
	}
	if !global && (space != typeSpace || !isPathKeyword(name.Name)) {
		if res := b.findRib(&name, space).res; res != (defs.Res{}) {
			return res
		}
	}
	return defs.Res{Def: b.first(b.home, query{name: name, space: space}, global).def}
}

func (b *bodyResolver) path(path *syntax.Path, space namespace) {
	res, ok := b.resolve(path, space)
	if !ok && space == typeSpace && path.IsIdent() {
		// A generic argument that names no type may name a constant.
		res, ok = b.resolve(path, valueSpace)
	}
	if !ok {
		b.unresolved = append(b.unresolved, path)
	} else if b.meanings[path] = res; res.Rest > 0 {
		b.noteScope(path)
	}
	b.visitor.Children(path)
}

// resolve follows a path as far as modules, enums and traits lead.
func (b *bodyResolver) resolve(path *syntax.Path, space namespace) (res defs.Res, ok bool) {
	last := len(path.Segments) - 1
	if path.Self != nil && path.TraitLen == 0 {
		return defs.Res{Rest: last + 1}, true
	}
	spaceOf := func(index int) namespace {
		if index < last {
			return typeSpace
		}
		return space
	}
	res = b.name(path.Segments[0].Ident, spaceOf(0), path.Global)
	for res.Rest = last; res.Rest > 0 && res.Def != nil && !res.IsSelf; res.Rest-- {
		index := last + 1 - res.Rest
		next := b.member(res.Def, path.Segments[index].Ident, spaceOf(index))
		if next == nil {
			break
		}
		res.Def = next
	}
	// A module such as `core::str` does not hide the primitive type.
	if res.Def != nil && res.Def.Kind == defs.Module {
		res = defs.Res{Def: primitives[path.Segments[0].Name], Rest: last}
	}
	if res.Def != nil && res.Def.Crate == nil {
		return defs.Res{Primitive: res.Def.Name, Rest: res.Rest}, true
	}
	return res, res.Def != nil || res.Local != nil
}

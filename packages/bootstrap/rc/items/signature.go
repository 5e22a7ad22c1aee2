// The types of items.

package items

import (
	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// TypeOf returns the type that a definition is or has. For an impl, that is its Self.
func (t *Table) TypeOf(def *defs.Def) *types.Type { return t.typeOf.get(def, t.computeType) }

func (t *Table) computeType(def *defs.Def) *types.Type {
	switch def.Kind {
	case defs.Struct, defs.Enum, defs.Union, defs.Variant:
		return types.NewAdt(AdtOf(def), t.Generics(def).Identity)
	case defs.Fn:
		return types.NewFnDef(def, t.Generics(def).Identity)
	case defs.ForeignType:
		return types.NewForeign(def)
	case defs.TypeParam:
		return t.Param(def)
	case defs.Opaque:
		return t.alias(def)
	case defs.AnonConst:
		return t.anonConstType(def)
	}
	written := writtenType(def)
	if written == nil {
		syntax.Fail(def, "%s has no type", def)
	}
	return t.Scope(def, nil).Type(written)
}

func writtenType(def *defs.Def) syntax.Type {
	switch node := def.Node.(type) {
	case *syntax.Field:
		return node.Type
	case *syntax.GenericParam:
		return node.Type
	}
	switch item := itemKind(def).(type) {
	case *syntax.ImplItem:
		return item.Self
	case *syntax.TypeItem:
		return item.Type
	case *syntax.ConstItem:
		return item.Type
	case *syntax.StaticItem:
		return item.Type
	}
	return nil
}

// anonConstType returns the type that an anonymous constant's place demands.
// For a constant in a body, it is known only once that body is checked.
func (t *Table) anonConstType(def *defs.Def) *types.Type {
	switch parent := def.Parent.Node.(type) {
	case *syntax.Variant:
		if parent.Discriminant == def.Node {
			return t.DiscriminantType(t.TypeOf(def.Parent))
		}
	case *syntax.Field:
		if parent.Default == def.Node {
			return t.TypeOf(def.Parent)
		}
	}
	if t.constTypes[def] == nil {
		t.Resolve(def.Parent)
		for _, param := range def.Parent.Params {
			t.Resolve(param)
		}
	}
	if t.constTypes[def] == nil {
		syntax.Fail(def, "the type of this constant is unknown until the body around it is checked")
	}
	return t.constTypes[def]
}

// Signature returns the signature of a function or constructor, as a function pointer.
func (t *Table) Signature(def *defs.Def) *types.Type {
	return t.signatures.get(def, t.computeSignature)
}

func (t *Table) computeSignature(def *defs.Def) *types.Type {
	fn, ok := itemKind(def).(*syntax.FnItem)
	if !ok {
		var fields types.Args
		for _, field := range def.Children {
			fields = append(fields, t.TypeOf(field))
		}
		return types.NewFnPtr(fields, t.TypeOf(def))
	}
	written := syntax.FnType{
		Unsafe: fn.Unsafe, ABI: fn.ABI, Params: fn.Params, Variadic: fn.Variadic, Result: fn.Result,
	}
	if def.Foreign != nil {
		written.Unsafe, written.ABI = !fn.Safe, def.Foreign.Kind.(*syntax.ForeignItem).ABI
	}
	return t.Scope(def, nil).fnPointer(&written)
}

// ImplTrait returns what an impl proves. For an inherent impl, Def is nil.
func (t *Table) ImplTrait(impl *defs.Def) types.Predicate {
	return t.implTraits.get(impl, func(impl *defs.Def) types.Predicate {
		self, path := types.Args{t.TypeOf(impl)}, itemKind(impl).(*syntax.ImplItem).Trait
		if path == nil {
			return types.Predicate{Args: self}
		}
		s := t.Scope(impl, nil)
		trait := s.trait(path)
		return types.Implements(trait, s.args(trait, self, lastSegment(path), false)...)
	})
}

// Package items turns what is written outside bodies into types and predicates: generics, where-clauses, signatures
// and the headers of impls. Every answer is computed when it is first needed, and none is normalized.
package items

import (
	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// Table answers questions about the items of all loaded crates.
type Table struct {
	Names defs.Names

	generics      memo[*Generics]
	ownPredicates memo[[]types.Predicate]
	predicates    memo[[]types.Predicate]
	implied       memo[[]types.Predicate]
	bounds        memo[[]types.Predicate]
	typeOf        memo[*types.Type]
	defaults      memo[*types.Type]
	signatures    memo[*types.Type]
	implTraits    memo[types.Predicate]
	definers      memo[[]*defs.Def]
	constTypes    map[*defs.Def]*types.Type // Of anonymous constants, noted when the type around them is read.
	crates        map[*defs.Crate]*crateIndex
	traits        map[*defs.Def]*traitIndex
}

// New returns an empty table. It also serves crates that are loaded later.
func New(names defs.Names) *Table {
	return &Table{
		Names:      names,
		constTypes: map[*defs.Def]*types.Type{},
		crates:     map[*defs.Crate]*crateIndex{},
		traits:     map[*defs.Def]*traitIndex{},
	}
}

// memo remembers one answer for each definition. A computation that fails leaves nothing behind.
type memo[T any] struct {
	done   map[*defs.Def]T
	active map[*defs.Def]bool
}

func (m *memo[T]) get(def *defs.Def, compute func(*defs.Def) T) T {
	if value, ok := m.done[def]; ok {
		return value
	}
	if m.done == nil {
		m.done, m.active = map[*defs.Def]T{}, map[*defs.Def]bool{}
	}
	if m.active[def] {
		syntax.Fail(def, "the signature of %s depends on itself", def)
	}
	m.active[def] = true
	defer delete(m.active, def)
	value := compute(def)
	m.done[def] = value
	return value
}

// Lang returns a lang item that must exist.
func (t *Table) Lang(name string) *defs.Def {
	def := t.Names.Lang(name)
	if def == nil {
		syntax.Fail(syntax.Span{}, "no crate defines the lang item `%s`", name)
	}
	return def
}

// Resolve computes a definition's whole signature, and so fails if any part of it cannot be understood.
func (t *Table) Resolve(def *defs.Def) {
	t.OwnPredicates(def)
	switch def.Kind {
	case defs.Fn:
		t.Signature(def)
	case defs.Impl:
		t.ImplTrait(def)
	case defs.Field, defs.TypeAlias, defs.Const, defs.Static:
		t.TypeOf(def)
	case defs.TypeParam, defs.ConstParam:
		t.TypeOf(def)
		t.Default(def)
	case defs.Opaque:
		t.Bounds(def)
	case defs.AssocType:
		if def.Parent.Kind == defs.Trait {
			t.Bounds(def)
		}
		if HasValue(def) {
			t.TypeOf(def)
		}
	}
}

// itemKind returns the syntax of an item, or nil for any other definition.
func itemKind(def *defs.Def) syntax.ItemKind {
	if item, ok := def.Node.(*syntax.Item); ok {
		return item.Kind
	}
	return nil
}

// Root returns the item around a closure or const block, and any other definition itself.
func Root(def *defs.Def) *defs.Def {
	for def.Kind == defs.Closure || def.Kind == defs.ConstBlock {
		def = def.Parent
	}
	return def
}

// Member returns the function or constant with this name in a trait or impl, or nil.
func Member(container *defs.Def, name string) *defs.Def { return member(container, name, false) }

// MemberType returns the associated type with this name in a trait or impl, or nil.
func MemberType(container *defs.Def, name string) *defs.Def { return member(container, name, true) }

// Implementation returns what an impl itself gives for an item of its trait, or nil.
func Implementation(impl, declared *defs.Def) *defs.Def {
	return member(impl, declared.Name, declared.Kind == defs.AssocType)
}

func member(container *defs.Def, name string, isType bool) *defs.Def {
	for _, child := range container.Children {
		if child.Name == name && (child.Kind == defs.AssocType) == isType {
			return child
		}
	}
	return nil
}

// HasSelf reports whether a definition is a method.
func HasSelf(def *defs.Def) bool {
	fn, ok := itemKind(def).(*syntax.FnItem)
	return ok && fn.HasSelf
}

// HasValue reports whether an item is more than a declaration.
func HasValue(def *defs.Def) bool {
	switch item := itemKind(def).(type) {
	case *syntax.FnItem:
		return item.Body != nil
	case *syntax.ConstItem:
		return item.Value != nil
	case *syntax.StaticItem:
		return item.Value != nil
	case *syntax.TypeItem:
		return item.Type != nil
	}
	return false
}

// IsDefault reports whether an impl or its member is marked `default`, so that a more specific impl may override it.
func IsDefault(def *defs.Def) bool {
	return def.Node.(*syntax.Item).Default || def.Parent.Kind == defs.Impl && IsDefault(def.Parent)
}

// IsTraitAlias reports whether a trait is `trait Name = Bounds`.
func IsTraitAlias(trait *defs.Def) bool { return itemKind(trait).(*syntax.TraitItem).Alias }

// Package defs holds the result of name resolution: the program's definitions, and what each path means.
package defs

import "rc/syntax"

// Crate is one library or program.
type Crate struct {
	Name    string
	ID      string // Unique, also among versions of one crate.
	Edition syntax.Edition
	Root    *Def
	Deps    []*Crate
	Defs    []*Def // Every definition, also those inside bodies, in a fixed order.
}

// Kind classifies a definition.
type Kind uint8

// The kinds of definitions. An associated or foreign function is a Fn, and likewise for Const and Static.
// A struct or variant also stands for its constructor.
const (
	Module Kind = iota
	Struct
	Union
	Enum
	Variant
	Field
	Trait // Also a trait alias.
	Impl
	TypeAlias
	AssocType // In a trait or impl.
	ForeignType
	Fn
	Const
	Static
	Macro
	TypeParam // Also a trait's Self, and `impl Trait` in a parameter's type.
	ConstParam
	Opaque // Any other `impl Trait`.
	Closure
	ConstBlock // Typed together with the body around it, as a closure is.
	AnonConst
)

// Def is anything that has an identity in the program.
type Def struct {
	Kind      Kind
	ID        uint32 // Unique in one run. It never reaches the output.
	Name      string
	Ordinal   int // Tells it apart from earlier children of Parent that have its name.
	Crate     *Crate
	Parent    *Def
	Children  []*Def // Variants, fields or associated items, in source order.
	Params    []*Def // Its own type and const parameters: Self first, `impl Trait` last.
	Index     int    // Its place in the parent's Children or Params.
	Node      syntax.Node
	Attrs     syntax.Attrs
	VisibleIn *Def         // The module to which it is private, or nil if it is public.
	Foreign   *syntax.Item // The extern block that declares it.
	Lang      string       // Its name as a lang item.
	Defines   []*Def       // The type aliases that its `#[define_opaque]` names.
}

// Local is a variable. The alternatives of an or-pattern bind the same Local.
type Local struct{ Name syntax.Ident }

// Res is the meaning of a path. Exactly one of Def, Local and Primitive is set, or none for `<T>::x`.
type Res struct {
	Def       *Def // For `Self`: the impl, the struct or enum, or the trait's parameter.
	IsSelf    bool
	Local     *Local
	Primitive string
	Rest      int // How many final segments only types can resolve, as in `Vec::new`.
}

// Names answers questions about names. Package names implements it, and resolves each item when it is first asked.
// An owner is the item whose signature or body contains the node, or any definition inside it, such as a closure.
type Names interface {
	// Crates lists the loaded crates, dependencies first. Loading another crate appends to the list.
	Crates() []*Crate
	// Lang returns a lang item, or nil.
	Lang(name string) *Def
	// DefOf returns the definition of an ImplType, ClosureExpr, ConstBlockExpr, AnonConst or GenericParam.
	DefOf(node syntax.Node) *Def
	// Path resolves a path. In `<T as Trait>::x` and `Trait::x`, x is resolved if that very trait declares it.
	Path(owner *Def, path *syntax.Path) Res
	// Binding returns the variable that a pattern binds, or the constant or constructor that it names.
	Binding(owner *Def, pat *syntax.IdentPat) Res
	// Target returns the loop or labelled block of a BreakExpr or ContinueExpr.
	Target(owner *Def, jump syntax.Expr) syntax.Expr
	// TraitItems lists the items with this name in the traits that are in scope at a MethodCallExpr or Path.
	TraitItems(owner *Def, at syntax.Node, name syntax.Ident) []*Def
	// Accessible reports whether a field or method can be used under this name, given the name's hygiene.
	Accessible(owner *Def, name syntax.Ident, member *Def) bool
}

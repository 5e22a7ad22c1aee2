// The syntax tree of items, with their attributes and generic parameters.

package syntax

// Node is any part of the syntax tree. No node occurs twice in a tree, so its address identifies it.
// Expansion edits the tree in place: later phases see no macro call and nothing that `cfg` disables.
type Node interface{ Where() Span }

// Attr is an inner or outer attribute, without any `unsafe(…)` around it. The parser drops documentation.
type Attr struct {
	Span
	Path *Path
	Args []Token // What follows the path: nothing, a group, or `=` and a value.
}

// Attrs is the attributes of a node.
type Attrs []*Attr

// MacroCall is `path!(…)` in place of an item, statement, expression, pattern or type.
type MacroCall struct {
	Span
	Path *Path
	Args Token
	Role Role
}

// Role is what a macro call stands for.
type Role uint8

// The roles. A call for statements is the Expr of an ExprStmt.
const (
	ExprRole Role = iota
	PatRole
	TypeRole
	StmtsRole
	ItemsRole
)

// Visibility is private, `pub`, or `pub` with a restriction.
type Visibility struct {
	Public bool
	In     *Path // The restriction of `pub(crate)`, `pub(super)` or `pub(in path)`.
}

// Item is a member of a module, block, trait, impl or extern block.
type Item struct {
	Span
	Attrs      Attrs
	Visibility Visibility
	Default    bool // A more specific impl may override it.
	Name       Ident
	Generics   Generics
	Kind       ItemKind
	Tokens     []Token // Its text, as input for attribute and derive macros. Expansion clears it.
}

// Nodes converts a list of items.
func Nodes(items []*Item) []Node {
	list := make([]Node, len(items))
	for i, item := range items {
		list[i] = item
	}
	return list
}

// ItemKind is a pointer to one of the types named …Item, or to a MacroCall.
type ItemKind any

// ExternCrateItem is `extern crate Crate as Name`.
type ExternCrateItem struct{ Crate Ident }

// UseItem is a tree of imports: `prefix as rename`, `prefix::*` or `prefix::{nested}`.
type UseItem struct {
	Span
	Prefix *Path
	Rename *Ident
	Glob   bool
	List   bool
	Nested []*UseItem
}

// ModItem is a module or a crate's root.
type ModItem struct {
	Inline bool
	Items  []*Item
}

// ForeignItem is an extern block.
type ForeignItem struct {
	ABI   string
	Items []*Item
}

// FnItem is a function or method.
type FnItem struct {
	Const, Async, Unsafe, Safe bool
	ABI                        string // Empty for Rust's own.
	HasSelf                    bool   // The first parameter is `self`; the parser spells out its type.
	Params                     []*Param
	Variadic                   bool
	Result                     Type // nil if omitted.
	Body                       *Block
}

// Param is a parameter of a function or closure.
type Param struct {
	Attrs Attrs
	Pat   Pat
	Type  Type // nil if a closure omits it.
}

// ConstItem is a constant.
type ConstItem struct {
	Type  Type
	Value Expr
}

// StaticItem is a static.
type StaticItem struct {
	Mutable bool
	Type    Type
	Value   Expr
}

// TypeItem is a type alias, an associated type or an extern type.
type TypeItem struct {
	Bounds []*Bound
	Type   Type
}

// StructItem is a struct or union.
type StructItem struct {
	Union  bool
	Shape  Shape
	Fields []*Field
}

// EnumItem is an enum.
type EnumItem struct{ Variants []*Variant }

// Shape is how the fields of a struct or variant are written.
type Shape uint8

// The shapes: `S { a: A }`, `S(A)` and `S`.
const (
	NamedShape Shape = iota
	TupleShape
	UnitShape
)

// Variant is a variant of an enum.
type Variant struct {
	Span
	Attrs        Attrs
	Name         Ident
	Shape        Shape
	Fields       []*Field
	Discriminant *AnonConst
}

// Field is a field of a struct, union or variant.
type Field struct {
	Span
	Attrs      Attrs
	Visibility Visibility
	Name       Ident
	Type       Type
	Default    *AnonConst
}

// TraitItem is a trait or trait alias.
type TraitItem struct {
	Auto, Unsafe, Alias bool
	Bounds              []*Bound
	Items               []*Item
}

// ImplItem is an impl block.
type ImplItem struct {
	Negative, Unsafe bool
	Trait            *Path // nil for an inherent impl.
	Self             Type
	Items            []*Item
}

// MacroItem defines a macro with `macro_rules!` or `macro`.
type MacroItem struct {
	MacroRules bool
	Rules      []Token
}

// Generics is an item's parameters and where-clauses.
type Generics struct {
	Params []*GenericParam
	Where  []*WhereClause
}

// ParamKind says what a generic parameter stands for.
type ParamKind uint8

// The kinds of generic parameters.
const (
	LifetimeParam ParamKind = iota
	TypeParam
	ConstParam
)

// GenericParam declares a lifetime, type or const parameter.
type GenericParam struct {
	Span
	Attrs   Attrs
	Kind    ParamKind
	Name    Ident
	Bounds  []*Bound
	Type    Type // Of a const parameter.
	Default GenericArg
}

// WhereClause is `for<binder> subject: bounds`.
type WhereClause struct {
	Span
	Binder  []*GenericParam
	Subject GenericArg
	Bounds  []*Bound
}

// Bound is a lifetime or a trait. The parser drops `const`, `[const]` and `use<…>`.
type Bound struct {
	Span
	Lifetime *Lifetime
	Binder   []*GenericParam
	Maybe    bool // `?Sized`
	Trait    *Path
}

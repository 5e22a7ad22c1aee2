package thir

import (
	"rc/syntax"
	"rc/types"
)

// Pat is a pattern, with the type of the place that it matches. Default binding modes are spelled out.
type Pat struct {
	syntax.Span
	Type *types.Type
	Kind PatKind
}

// PatKind is a pointer to one of the types named …Pat.
type PatKind any

// WildPat matches anything, and does not read it.
type WildPat struct{}

// BindingPat binds a variable.
type BindingPat struct {
	Variable *Variable
	Mode     Mode
	Sub      *Pat
}

// DerefPat matches what a reference or Box points to.
type DerefPat struct{ Sub *Pat }

// FieldsPat matches a tuple, struct, union or variant.
type FieldsPat struct {
	Variant int
	Fields  []PatField
}

// PatField is one field of a FieldsPat.
type PatField struct {
	Index int
	Pat   *Pat
}

// ConstPat compares with a Literal or Const of the pattern's type. A byte string may have the type &[u8].
type ConstPat struct{ Value *Expr }

// RangePat matches a range. A missing end is nil.
type RangePat struct {
	Lo, Hi    *Expr
	Inclusive bool
}

// SlicePat matches an array or slice.
type SlicePat struct {
	Prefix []*Pat
	Rest   *Pat // nil without `..`.
	Suffix []*Pat
}

// OrPat matches the first alternative for which the guard holds.
type OrPat struct{ Alternatives []*Pat }

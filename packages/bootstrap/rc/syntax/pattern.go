// The syntax tree of patterns.

package syntax

// Pat is a pointer to one of the types named …Pat, or to a MacroCall.
type Pat = Node

// WildPat is `_`.
type WildPat struct{ Span }

// RestPat is `..` in a tuple or slice.
type RestPat struct{ Span }

// IdentPat is `ref mut name @ sub`. A bare name may also be a constant, unit struct or unit variant.
type IdentPat struct {
	Span
	ByRef, Mutable bool
	Name           Ident
	Sub            Pat
}

// LitPat is a possibly negated literal.
type LitPat struct {
	Span
	Value Expr
}

// RangePat is `lo..=hi`. A missing end is nil.
type RangePat struct {
	Span
	Lo, Hi    Expr
	Inclusive bool
}

// PathPat is a constant, unit struct or unit variant.
type PathPat struct {
	Span
	Path *Path
}

// TuplePat is `(a, b)`.
type TuplePat struct {
	Span
	Elems []Pat
}

// TupleStructPat is `Path(a, b)`.
type TupleStructPat struct {
	Span
	Path  *Path
	Elems []Pat
}

// StructPat is `Path { a: b, .. }`.
type StructPat struct {
	Span
	Path   *Path
	Fields []*PatField
	Rest   bool
}

// PatField is a field of a StructPat. The parser spells out the shorthand.
type PatField struct {
	Attrs Attrs
	Name  Ident
	Pat   Pat
}

// SlicePat is `[a, rest @ .., b]`.
type SlicePat struct {
	Span
	Elems []Pat
}

// RefPat is `&p` or `&mut p`.
type RefPat struct {
	Span
	Mutable bool
	Sub     Pat
}

// BoxPat is `box p` or `deref!(p)`.
type BoxPat struct {
	Span
	Sub Pat
}

// OrPat is a list of alternatives.
type OrPat struct {
	Span
	Alternatives []Pat
}

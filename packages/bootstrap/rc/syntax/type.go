// The syntax tree of paths and types.

package syntax

// Type is a pointer to one of the types named …Type, or to a MacroCall.
type Type = Node

// GenericArg is a Type, *Lifetime or *AnonConst. A constant written as a bare name is parsed as a PathType.
type GenericArg = Node

// Lifetime is a lifetime; its name includes the apostrophe.
type Lifetime struct{ Ident }

// AnonConst is an expression that is a body by itself, such as an array's length.
type AnonConst struct {
	Span
	Value Expr
}

// Path is a possibly qualified path.
type Path struct {
	Span
	Self     Type // The T of `<T>::x` and `<T as a::Trait>::x`.
	TraitLen int  // How many segments name that trait.
	Global   bool // It begins with `::`.
	Segments []Segment
}

// NewPath makes a path without generic arguments.
func NewPath(span Span, names ...string) *Path {
	path := &Path{Span: span, Segments: make([]Segment, len(names))}
	for i, name := range names {
		path.Segments[i].Ident = Ident{span, name}
	}
	return path
}

// IsIdent reports whether the path is a single name without arguments.
func (p *Path) IsIdent() bool {
	return len(p.Segments) == 1 && p.Self == nil && !p.Global && p.Segments[0].Args == nil
}

// Segment is one name of a path.
type Segment struct {
	Ident
	Args *GenericArgs
}

// GenericArgs is `<…>`. The parser turns `Fn(A) -> B` into `Fn<(A,), Output = B>`.
type GenericArgs struct {
	Args          []GenericArg
	Constraints   []*Constraint
	Parenthesized bool
}

// Constraint is `Item = T` or `Item: Bounds` among generic arguments.
type Constraint struct {
	Segment
	Equals GenericArg
	Bounds []*Bound
}

// PathType is a named type.
type PathType struct {
	Span
	Path *Path
}

// RefType is `&T` or `&mut T`.
type RefType struct {
	Span
	Lifetime *Lifetime
	Mutable  bool
	Elem     Type
}

// PtrType is `*const T` or `*mut T`.
type PtrType struct {
	Span
	Mutable bool
	Elem    Type
}

// SliceType is `[T]`.
type SliceType struct {
	Span
	Elem Type
}

// ArrayType is `[T; N]`.
type ArrayType struct {
	Span
	Elem Type
	Len  *AnonConst
}

// TupleType is `(A, B)`.
type TupleType struct {
	Span
	Elems []Type
}

// FnType is a function pointer.
type FnType struct {
	Span
	Binder   []*GenericParam
	Unsafe   bool
	ABI      string
	Params   []*Param
	Variadic bool
	Result   Type
}

// DynType is `dyn Bounds`.
type DynType struct {
	Span
	Bounds []*Bound
}

// ImplType is `impl Bounds`, or the result of an `async fn`.
type ImplType struct {
	Span
	Bounds []*Bound
	Output Type // For an `async fn`: the result as it is written, which is the output of its future.
}

// NeverType is `!`.
type NeverType struct{ Span }

// InferType is `_`.
type InferType struct{ Span }

// PatternType is what `pattern_type!` expands to.
type PatternType struct {
	Span
	Base    Type
	NotNull bool
	Ranges  []ValidRange
}

// ValidRange is one alternative of a pattern type. A missing end is nil.
type ValidRange struct {
	Lo, Hi    *AnonConst
	Inclusive bool
}

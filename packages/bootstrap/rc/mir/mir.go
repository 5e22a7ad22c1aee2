// Package mir holds a body as a graph of basic blocks. It is still generic: its users substitute and normalize its
// types for each instance.
//
// Panics abort, so there are no cleanup edges and a call is an ordinary statement. Drop flags, bounds checks and
// checks for division are explicit. Nothing is left of ownership: using an operand copies its bytes.
package mir

import (
	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// Body is a function or the initializer of a constant.
//
// Local 0 is the result, and the parameters follow. A closure has two, like the method of its Fn trait: itself or a
// reference to itself, and a tuple. Only a parameter can be unsized; it is then passed by address.
type Body struct {
	Def    *defs.Def
	Params int
	Locals []*types.Type
	Blocks []*Block // The first one is the entry.
}

// Local is an index into a body's Locals.
type Local int

// Block is a basic block.
type Block struct {
	Index int
	Stmts []Stmt
	End   Terminator
}

// Place is a local, or memory that is reached from one.
type Place struct {
	Local Local
	Steps []Step
}

// StepKind classifies a step from a place to another.
type StepKind uint8

// The kinds of steps.
const (
	Deref          StepKind = iota // Of a reference or raw pointer. A Box is opened by its first field.
	Field                          // Field Index of Variant, in an ADT, tuple or closure.
	Index                          // The element whose number is in the local Index.
	Element                        // Element Index.
	ElementFromEnd                 // Element length - Index.
	Subslice                       // All but the first Index and the last Suffix elements.
)

// Step is one projection of a place. A field may be read as another type with the same layout: the first field of a
// Box as a raw pointer, or a pattern type as its base.
type Step struct {
	Kind                   StepKind
	Variant, Index, Suffix int
	Type                   *types.Type // Of the resulting place.
}

// Operand is a *Place, *Scalar, *Bytes, *ZeroSized, *Const, *Promoted or *StaticAddress.
type Operand any

// Scalar is a bool, character, integer or float, truncated to its size.
type Scalar struct {
	Type *types.Type
	Bits syntax.Uint128
}

// Bytes is a &str, &[u8], &[u8; N] or &CStr, whose Data includes the final NUL.
type Bytes struct {
	Type *types.Type
	Data string
}

// ZeroSized is the only value of its type, such as `()` or a function item.
type ZeroSized struct{ Type *types.Type }

// Const is the value of an Unevaluated, Param or Value.
type Const struct{ Type, Value *types.Type }

// Promoted is a reference to the result of a constant body, which has its user's generic parameters.
type Promoted struct {
	Type *types.Type
	Body *Body
}

// StaticAddress is a raw pointer to a static, which may be foreign or thread-local.
type StaticAddress struct {
	Type *types.Type
	Def  *defs.Def
}

// Rvalue is an Operand, *Address, *Unary, *Binary, *Cast, *Aggregate, *Repeat, *Len, *VariantOf or *Discriminant.
// Its type is that of the place to which it is assigned.
type Rvalue any

// Address is a reference or raw pointer to a place.
type Address struct{ Place *Place }

// Unary is Neg or Not.
type Unary struct {
	Op      syntax.Op
	Operand Operand
}

// Binary computes on scalars, or compares thin or wide pointers. It wraps, and masks a shift's amount.
type Binary struct {
	Op          syntax.Op
	Left, Right Operand
}

// CastKind classifies a conversion.
type CastKind uint8

// The kinds of conversions.
const (
	Convert CastKind = iota // `as` between numbers and pointers; the two types say which.
	Transmute
	Unsize    // Also through structs such as Box, and from a trait object to a supertrait's.
	FnPointer // From a function item, or a closure without captures.
)

// Cast converts a value.
type Cast struct {
	Kind    CastKind
	Operand Operand
}

// Aggregate builds an ADT, tuple, closure or array. No operand overlaps the destination.
type Aggregate struct {
	Variant int // For a union, the number of the one field.
	Fields  []Operand
}

// Repeat fills an array.
type Repeat struct{ Elem Operand }

// Len is the length of an array or slice.
type Len struct{ Place *Place }

// VariantOf is the index of an enum's variant, as a u32.
type VariantOf struct{ Place *Place }

// Discriminant is an enum's discriminant, converted to the destination's integer type.
type Discriminant struct{ Place *Place }

// Stmt is an *Assign, *Call or *Drop.
type Stmt any

// Assign stores a value, without dropping the old one.
type Assign struct {
	Place *Place
	Value Rvalue
}

// Call calls a FnDef, which may be an intrinsic, or a FnPtr. The callee may overwrite an argument that is a place,
// unless it is a scalar or pointer, so each other one is a temporary or is moved. None overlaps Result.
type Call struct {
	syntax.Span
	Result *Place
	Callee Operand
	Args   []Operand
}

// Drop runs the drop glue of a place, if its type has any.
type Drop struct{ Place *Place }

// Terminator is a *Goto, *Switch, *Return or *Unreachable.
type Terminator any

// Goto jumps.
type Goto struct{ Target *Block }

// Switch branches on a bool, character or integer.
type Switch struct {
	Value     Operand
	Cases     []Case
	Otherwise *Block
}

// Case is one branch of a Switch.
type Case struct {
	Bits   syntax.Uint128
	Target *Block
}

// Return returns local 0.
type Return struct{}

// Unreachable traps.
type Unreachable struct{}

// Package types holds interned types and predicates. They have no lifetimes, and so no subtyping or binders.
package types

import (
	"rc/defs"
	"rc/syntax"
)

// Kind classifies a type, and says which of its fields are used.
type Kind uint8

// The kinds of types. Constant arguments are types too, so that a list of generic arguments has one form.
const (
	Bool Kind = iota
	Char
	Int   // Name
	Uint  // Name
	Float // Name
	Str
	Never
	Adt         // Def, Args
	Foreign     // Def
	Ref         // Mutable; Args: the pointee
	Ptr         // Mutable; Args: the pointee
	Slice       // Args: the element
	Array       // Args: the element and the length
	Tuple       // Args
	FnDef       // Def: a function, tuple struct or tuple variant; Args
	FnPtr       // Unsafe, Variadic; Name: the ABI; Args: the parameters, then the result
	Closure     // Def; Args: those of the enclosing item, then the signature as a FnPtr
	Dyn         // Args: the principal DynTrait if there is one, sorted DynBindings, sorted auto DynTraits
	DynTrait    // Def; Args: the trait's, without Self
	DynBinding  // Def: an associated type; Args: its trait's, without Self, then its value
	Pattern     // Args: the base type, then both inclusive ends of each range; no range means not null
	Projection  // Def: a trait's associated type, or an Opaque in a trait method's result; Args
	Opaque      // Def, Args
	Param       // Index, Name
	Var         // Index: an inference variable
	IntVar      // Index
	FloatVar    // Index
	Value       // Bits, truncated to the size of Args[0], its type; for an enum, the discriminant
	Unevaluated // Def: a Const, AnonConst or ConstBlock; Args; Index: an addend, for the end of a Pattern's range
)

// Flags say what occurs anywhere inside a type, so that most walks end at once.
type Flags uint8

// The flags. An alias is a Projection or Unevaluated.
const (
	HasParam Flags = 1 << iota
	HasVar
	HasAlias
	HasOpaque
	HasClosure
)

// Type is interned and immutable: equal types have the same address.
type Type struct {
	Kind                      Kind
	Flags                     Flags
	Mutable, Unsafe, Variadic bool
	ID                        uint32 // Unique in one run. It never reaches the output.
	Index                     int
	Name                      string
	Def                       *defs.Def
	Args                      Args
	Bits                      syntax.Uint128
	hash                      uint64
}

// Args is a list of types. An item's generic arguments begin with those of its trait or impl.
type Args []*Type

// Predicate is `Args[0]: Def<Args[1:]>`, or the equation of a projection.
type Predicate struct {
	Def         *defs.Def // A trait or an associated type.
	Args        Args      // Self first.
	Equals      *Type     // The associated type's value; nil for a trait.
	HasLifetime bool      // It mentions a lifetime parameter, so it is not a global where-clause.
}

// ClosureKind is the most permissive call trait that a closure implements.
type ClosureKind uint8

// The kinds of closures.
const (
	UnknownKind ClosureKind = iota
	Fn
	FnMut
	FnOnce
)

// Later is all that an earlier phase may ask of a later one. The driver implements it.
type Later interface {
	// Evaluate turns an Unevaluated into a Value. It returns nil if the value depends on a parameter.
	Evaluate(constant *Type) *Type
	// Hidden returns the type behind an opaque type, in terms of the opaque type's parameters.
	Hidden(opaque *defs.Def) *Type
	// Captures returns a closure's kind and the types of its fields, in terms of the enclosing item's parameters.
	// The kind is UnknownKind until the closure's captures are analyzed.
	Captures(closure *defs.Def) (ClosureKind, Args)
}

// Package layout computes the size, alignment and representation of concrete types on x86-64.
//
// It gives what Rust guarantees and the standard library asserts, and little more: an enum's fields stay in source
// order, and it uses a niche only if a single variant has data.
package layout

import (
	"rc/solve"
	"rc/syntax"
	"rc/types"
)

// Word is the size of an address. A wide pointer is two words: the address, then the length or vtable.
const Word = 8

// maxSize is rustc's bound on the size of a type.
const maxSize = 1 << 61

// Layout says how the values of a type are stored.
type Layout struct {
	Type        *types.Type
	Size, Align int         // For an unsized type: the least offset of its tail, and its least alignment.
	Pack        int         // The N of repr(packed(N)), or 0.
	Tail        *types.Type // The Slice, Str, Dyn or Foreign at the end of an unsized type.
	Uninhabited bool
	Variants    []Variant // Of an enum. A struct, union, tuple or closure has one.
	Tag         *Tag      // nil if only the variant Untagged can exist.
	Untagged    int       // The variant that stores no tag, or -1.
	Elem        *Layout   // Of an array, slice or str.
	Count       int       // Of an array.
	InMemory    bool      // Its values do not fit in two registers.
	Scalars     []Scalar  // Unless InMemory: all its bytes but padding, in order.
	niche       niche
}

// Variant is one shape of a type's values.
type Variant struct {
	Fields       []Field
	Discriminant syntax.Uint128 // Extended to 128 bits according to its type.
	Tag          syntax.Uint128 // What it stores in the enum's tag.
	Absent       bool           // It has neither values nor size, so it needs no tag.
}

// Field is a part of a variant. If it ends in a trait object, Offset must be rounded up to its alignment at run time.
type Field struct {
	Offset int
	*Layout
}

// Class says what a scalar's bits mean.
type Class uint8

// The classes. A bool or character is Unsigned.
const (
	Unsigned Class = iota
	Signed
	Float
	Pointer
)

// Scalar is a number or address inside a value.
type Scalar struct {
	Offset, Size int
	Class        Class
}

// Width returns the scalar's size in bits.
func (s Scalar) Width() uint { return uint(8 * s.Size) }

// Table memoizes layouts.
type Table struct {
	solver  *solve.Solver
	layouts map[*types.Type]*Layout
}

// New returns an empty table.
func New(solver *solve.Solver) *Table { return &Table{solver, map[*types.Type]*Layout{}} }

// Of returns the layout of a normalized type.
func (t *Table) Of(ty *types.Type) *Layout {
	l := t.layouts[ty]
	if l == nil {
		l = t.compute(ty)
		l.Type = ty
		t.layouts[ty] = l
	}
	return l
}

// Tail returns the Slice, Str, Dyn or Foreign at the end of a type, or nil if the type is sized.
// It computes no layout, so that a type can point to itself.
func (t *Table) Tail(ty *types.Type) *types.Type {
	switch tail := t.solver.Tail(nil, ty); tail.Kind {
	case types.Slice, types.Str, types.Dyn, types.Foreign:
		return tail
	}
	return nil
}

func (t *Table) compute(ty *types.Type) *Layout {
	switch ty.Kind {
	case types.Bool:
		return scalar(1, Unsigned).without(syntax.U128(2), syntax.U128(0))
	case types.Char:
		return scalar(4, Unsigned).without(syntax.U128(0x110000), syntax.U128(0))
	case types.Int:
		return scalar(ty.Width()/8, Signed)
	case types.Uint:
		return scalar(ty.Width()/8, Unsigned)
	case types.Float:
		return scalar(ty.Width()/8, Float)
	case types.Ptr:
		return t.pointer(ty.Elem())
	case types.Ref:
		return t.pointer(ty.Elem()).withoutNull()
	case types.FnPtr:
		return scalar(Word, Pointer).withoutNull()
	case types.Pattern:
		return t.pattern(ty)
	case types.Never, types.FnDef:
		return &Layout{Align: 1, Uninhabited: ty.Kind == types.Never}
	case types.Str:
		return &Layout{Align: 1, Tail: ty, Elem: t.Of(types.U8), InMemory: true}
	case types.Slice:
		elem := t.Of(ty.Elem())
		return &Layout{Align: elem.Align, Tail: ty, Elem: elem, InMemory: true}
	case types.Dyn, types.Foreign:
		return &Layout{Align: 1, Tail: ty, InMemory: true}
	case types.Array:
		if ty.Len().Kind == types.Value {
			return array(t.Of(ty.Elem()), ty.Len().Bits.Lo)
		}
	case types.Adt, types.Tuple, types.Closure:
		return t.aggregate(ty)
	}
	syntax.Fail(syntax.Span{}, "the type `%s` has no layout", ty)
	return nil
}

func scalar(size int, class Class) *Layout {
	return &Layout{Size: size, Align: size, Scalars: []Scalar{{0, size, class}}}
}

func (t *Table) pointer(pointee *types.Type) *Layout {
	l := scalar(Word, Pointer)
	if tail := t.Tail(pointee); tail != nil && tail.Kind != types.Foreign {
		metadata := Scalar{Word, Word, Unsigned}
		if tail.Kind == types.Dyn {
			metadata.Class = Pointer
		}
		l.Size, l.Scalars = 2*Word, append(l.Scalars, metadata)
	}
	return l
}

// pattern gives the base type the largest gap between the pattern's ranges as its niche.
func (t *Table) pattern(ty *types.Type) *Layout {
	l, ends := *t.Of(ty.Args[0]), ty.Args[1:]
	if len(ends) == 0 {
		return l.withoutNull()
	}
	for i := 1; i < len(ends); i += 2 {
		l.without(ends[i].Bits.Add(syntax.U128(1)), ends[(i+1)%len(ends)].Bits)
	}
	return &l
}

func array(elem *Layout, count uint64) *Layout {
	if elem.Size > 0 && count > uint64(maxSize/elem.Size) {
		syntax.Fail(syntax.Span{}, "the type `[%s; %d]` is too large", elem.Type, count)
	}
	l := &Layout{Size: elem.Size * int(count), Align: elem.Align, Elem: elem, Count: int(count)}
	if count > 0 {
		l.InMemory, l.Uninhabited, l.niche = l.Size > 0, elem.Uninhabited, elem.niche
	}
	return l
}

// AlignUp rounds an offset up to a multiple of a power of two.
func AlignUp(offset, align int) int { return (offset + align - 1) &^ (align - 1) }

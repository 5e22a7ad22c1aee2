// Interning, and the constructors of types.

package types

import (
	"slices"

	"rc/defs"
	"rc/syntax"
)

// table is a hash set with linear probing. Unlike a map, it finds a type by its arguments without allocating a key.
type table struct {
	slots []*Type
	count uint32
}

var interned = table{slots: make([]*Type, 1<<12)}

var kindFlags = [Unevaluated + 1]Flags{
	Param: HasParam, Var: HasVar, IntVar: HasVar, FloatVar: HasVar,
	Projection: HasAlias, Unevaluated: HasAlias, Opaque: HasOpaque, Closure: HasClosure,
}

// Intern returns the one type with these fields. It ignores Flags and ID, and copies Args.
func Intern(t Type) *Type { return t.WithArgs(t.Args) }

// WithArgs returns the type that differs from t only in its arguments, which it copies.
func (t *Type) WithArgs(args Args) *Type {
	hash := hashOf(t, args)
	mask := uint64(len(interned.slots) - 1)
	for i := hash & mask; interned.slots[i] != nil; i = (i + 1) & mask {
		if old := interned.slots[i]; old.hash == hash && old.SameHead(t) && slices.Equal(old.Args, args) {
			return old
		}
	}
	created := *t
	created.Args = make(Args, len(args))
	copy(created.Args, args)
	created.Flags = kindFlags[t.Kind] | args.Flags()
	created.hash = hash
	interned.add(&created)
	return &created
}

// SameHead reports whether two types are equal apart from their arguments.
func (t *Type) SameHead(u *Type) bool {
	return t.Kind == u.Kind && t.Def == u.Def && t.Index == u.Index && t.Bits == u.Bits && t.Name == u.Name &&
		t.Mutable == u.Mutable && t.Unsafe == u.Unsafe && t.Variadic == u.Variadic
}

func hashOf(head *Type, args Args) uint64 {
	hash := mix(mix(mix(0, uint64(head.Kind)|uint64(head.Index)<<8), head.Bits.Lo), head.Bits.Hi)
	if head.Def != nil {
		hash = mix(hash, uint64(head.Def.ID))
	}
	for i := range len(head.Name) {
		hash = mix(hash, uint64(head.Name[i]))
	}
	for _, arg := range args {
		hash = mix(hash, uint64(arg.ID))
	}
	return hash
}

func mix(hash, word uint64) uint64 {
	hash = (hash ^ word) * 0x9e3779b97f4a7c15
	return hash ^ hash>>32
}

func (set *table) add(t *Type) {
	set.count++
	t.ID = set.count
	if old := set.slots; int(set.count) > len(old)/2 {
		set.slots = make([]*Type, 2*len(old))
		for _, member := range old {
			if member != nil {
				set.place(member)
			}
		}
	}
	set.place(t)
}

func (set *table) place(t *Type) {
	mask := uint64(len(set.slots) - 1)
	i := t.hash & mask
	for set.slots[i] != nil {
		i = (i + 1) & mask
	}
	set.slots[i] = t
}

// The types without arguments.
var (
	BoolType  = primitive(Bool, "bool")
	CharType  = primitive(Char, "char")
	StrType   = primitive(Str, "str")
	NeverType = primitive(Never, "!")
	Unit      = NewTuple()

	I8, U8       = primitive(Int, "i8"), primitive(Uint, "u8")
	I16, U16     = primitive(Int, "i16"), primitive(Uint, "u16")
	I32, U32     = primitive(Int, "i32"), primitive(Uint, "u32")
	I64, U64     = primitive(Int, "i64"), primitive(Uint, "u64")
	I128, U128   = primitive(Int, "i128"), primitive(Uint, "u128")
	Isize, Usize = primitive(Int, "isize"), primitive(Uint, "usize")
	F16, F32     = primitive(Float, "f16"), primitive(Float, "f32")
	F64, F128    = primitive(Float, "f64"), primitive(Float, "f128")
)

var primitives = map[string]*Type{}

func primitive(kind Kind, name string) *Type {
	primitives[name] = Intern(Type{Kind: kind, Name: name})
	return primitives[name]
}

// Primitive returns the primitive type with this name, or nil.
func Primitive(name string) *Type { return primitives[name] }

func named(kind Kind, def *defs.Def, args Args) *Type {
	return (&Type{Kind: kind, Def: def}).WithArgs(args)
}

// NewAdt returns a struct, enum or union.
func NewAdt(def *defs.Def, args Args) *Type { return named(Adt, def, args) }

// NewForeign returns an extern type.
func NewForeign(def *defs.Def) *Type { return named(Foreign, def, nil) }

// NewRef returns `&elem` or `&mut elem`.
func NewRef(elem *Type, mutable bool) *Type {
	return (&Type{Kind: Ref, Mutable: mutable}).WithArgs(Args{elem})
}

// NewPtr returns `*const elem` or `*mut elem`.
func NewPtr(elem *Type, mutable bool) *Type {
	return (&Type{Kind: Ptr, Mutable: mutable}).WithArgs(Args{elem})
}

// NewSlice returns `[elem]`.
func NewSlice(elem *Type) *Type { return named(Slice, nil, Args{elem}) }

// NewArray returns `[elem; length]`.
func NewArray(elem, length *Type) *Type { return named(Array, nil, Args{elem, length}) }

// NewTuple returns `(elems…)`.
func NewTuple(elems ...*Type) *Type { return named(Tuple, nil, elems) }

// NewFnDef returns the type of a function item or constructor.
func NewFnDef(def *defs.Def, args Args) *Type { return named(FnDef, def, args) }

// NewFnPtr returns a safe function pointer with Rust's ABI.
func NewFnPtr(params Args, result *Type) *Type { return named(FnPtr, nil, params.With(result)) }

// WithUnsafe returns the unsafe or safe form of a function pointer.
func (t *Type) WithUnsafe(unsafe bool) *Type {
	changed := *t
	changed.Unsafe = unsafe
	return Intern(changed)
}

// NewClosure returns the type of a closure. The signature's parameters are not tupled.
func NewClosure(def *defs.Def, parent Args, signature *Type) *Type {
	return named(Closure, def, parent.With(signature))
}

// NewProjection returns an associated type.
func NewProjection(def *defs.Def, args Args) *Type { return named(Projection, def, args) }

// NewOpaque returns an `impl Trait`.
func NewOpaque(def *defs.Def, args Args) *Type { return named(Opaque, def, args) }

// NewUnevaluated returns a constant whose value is not yet computed.
func NewUnevaluated(def *defs.Def, args Args) *Type { return named(Unevaluated, def, args) }

// NewParam returns a type or const parameter.
func NewParam(index int, name string) *Type {
	return Intern(Type{Kind: Param, Index: index, Name: name})
}

// NewValue returns a constant of type t. It truncates an integer to the type's width.
func NewValue(t *Type, bits syntax.Uint128) *Type {
	if width := t.Width(); width > 0 && width <= 64 {
		bits = syntax.Uint128{Lo: bits.Lo & (1<<width - 1)}
	}
	return (&Type{Kind: Value, Bits: bits}).WithArgs(Args{t})
}

// NewUsize returns a constant of type usize.
func NewUsize(n uint64) *Type { return NewValue(Usize, syntax.Uint128{Lo: n}) }

// Plus returns a constant that is greater by n, with wrapping.
func (t *Type) Plus(n int) *Type {
	switch t.Kind {
	case Value:
		return NewValue(t.Args[0], t.Bits.Add(syntax.Uint128{Hi: uint64(n >> 63), Lo: uint64(n)}))
	case Unevaluated:
		return Intern(Type{Kind: Unevaluated, Def: t.Def, Args: t.Args, Index: t.Index + n})
	}
	syntax.Fail(syntax.Span{}, "arithmetic on `%s` in a type is not supported", t)
	return nil
}

// Implements returns the predicate `args[0]: trait<args[1:]>`.
func Implements(trait *defs.Def, args ...*Type) Predicate { return Predicate{Def: trait, Args: args} }

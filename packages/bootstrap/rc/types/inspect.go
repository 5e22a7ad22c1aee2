// The parts and classes of types.

package types

import (
	"rc/defs"
	"rc/syntax"
)

// Has reports whether any of these flags is set.
func (t *Type) Has(flags Flags) bool { return t.Flags&flags != 0 }

// Elem returns the pointee of a reference, pointer or Box, or the element of an array or slice.
func (t *Type) Elem() *Type { return t.Args[0] }

// Len returns the length of an array, which is a constant.
func (t *Type) Len() *Type { return t.Args[1] }

// Params returns the parameters of a function pointer.
func (t *Type) Params() Args { return t.Args.allButLast() }

// Result returns the result of a function pointer.
func (t *Type) Result() *Type { return t.Args.Last() }

// ParentArgs returns the generic arguments of the item around a closure.
func (t *Type) ParentArgs() Args { return t.Args.allButLast() }

// ClosureSig returns a closure's signature, as a function pointer.
func (t *Type) ClosureSig() *Type { return t.Args.Last() }

// Principal returns the DynTrait of a trait object that is no auto trait, or nil.
func (t *Type) Principal() *Type {
	if len(t.Args) == 0 || IsAutoTrait(t.Args[0].Def) {
		return nil
	}
	return t.Args[0]
}

// WithSelf returns what a DynTrait or DynBinding says about a type.
func (t *Type) WithSelf(self *Type) Predicate {
	args := Args{self}.With(t.Args...)
	if t.Kind == DynBinding {
		return Predicate{Def: t.Def, Args: args.allButLast(), Equals: args.Last()}
	}
	return Predicate{Def: t.Def, Args: args}
}

// IsAutoTrait reports whether a definition is an `auto trait`.
func IsAutoTrait(def *defs.Def) bool {
	return def.Kind == defs.Trait && def.Node.(*syntax.Item).Kind.(*syntax.TraitItem).Auto
}

// Width returns the size in bits of a number, bool or character, and 0 for any other type.
func (t *Type) Width() int {
	switch t {
	case I8, U8, BoolType:
		return 8
	case I16, U16, F16:
		return 16
	case I32, U32, F32, CharType:
		return 32
	case I64, U64, F64, Isize, Usize:
		return 64
	case I128, U128, F128:
		return 128
	}
	return 0
}

// IsVar reports whether t is an inference variable of any kind.
func (t *Type) IsVar() bool { return t.Kind == Var || t.Kind == IntVar || t.Kind == FloatVar }

// IsInteger reports whether t is an integer, or a variable for one.
func (t *Type) IsInteger() bool { return t.Kind == Int || t.Kind == Uint || t.Kind == IntVar }

// IsFloat reports whether t is a float, or a variable for one.
func (t *Type) IsFloat() bool { return t.Kind == Float || t.Kind == FloatVar }

// IsNumeric reports whether t is an integer or a float.
func (t *Type) IsNumeric() bool { return t.IsInteger() || t.IsFloat() }

// IsScalar reports whether t is a number, bool, character, function or raw pointer.
func (t *Type) IsScalar() bool {
	return t.IsNumeric() || t.Kind == Bool || t.Kind == Char || t.Kind == FnDef || t.Kind == FnPtr || t.Kind == Ptr
}

// IsPointer reports whether t is a reference or raw pointer.
func (t *Type) IsPointer() bool { return t.Kind == Ref || t.Kind == Ptr }

// IsLang reports whether t is the ADT that is this lang item.
func (t *Type) IsLang(name string) bool { return t.Kind == Adt && t.Def.Lang == name }

// IsBox reports whether t is a Box.
func (t *Type) IsBox() bool { return t.IsLang("owned_box") }

// IsStruct reports whether t is a struct.
func (t *Type) IsStruct() bool { return t.Kind == Adt && t.Def.Kind == defs.Struct }

// IsEnum reports whether t is an enum.
func (t *Type) IsEnum() bool { return t.Kind == Adt && t.Def.Kind == defs.Enum }

// IsUnion reports whether t is a union.
func (t *Type) IsUnion() bool { return t.Kind == Adt && t.Def.Kind == defs.Union }

// Contains reports whether part occurs anywhere in t.
func (t *Type) Contains(part *Type) bool {
	if t.Flags&part.Flags != part.Flags {
		return false
	}
	for _, arg := range t.Args {
		if arg.Contains(part) {
			return true
		}
	}
	return t == part
}

// Any reports whether t or any type inside it passes a test.
func (t *Type) Any(test func(*Type) bool) bool {
	if test(t) {
		return true
	}
	for _, arg := range t.Args {
		if arg.Any(test) {
			return true
		}
	}
	return false
}

// Flags returns the flags of all the types together.
func (args Args) Flags() (flags Flags) {
	for _, arg := range args {
		flags |= arg.Flags
	}
	return flags
}

// Last returns the last type.
func (args Args) Last() *Type { return args[len(args)-1] }

func (args Args) allButLast() Args { return args[: len(args)-1 : len(args)-1] }

// With returns a new list with more types at its end.
func (args Args) With(more ...*Type) Args {
	return append(append(make(Args, 0, len(args)+len(more)), args...), more...)
}

// Key returns a value that identifies the list in a map.
func (args Args) Key() *Type { return NewTuple(args...) }

// Self returns the type that the predicate is about.
func (p Predicate) Self() *Type { return p.Args[0] }

// Has reports whether any of the predicate's types has any of these flags.
func (p Predicate) Has(flags Flags) bool {
	return p.Args.Flags()&flags != 0 || p.Equals != nil && p.Equals.Has(flags)
}

// Key returns a value that identifies the predicate in a map. It ignores HasLifetime.
func (p Predicate) Key() *Type {
	if p.Equals != nil {
		return named(DynBinding, p.Def, p.Args.With(p.Equals))
	}
	return named(DynTrait, p.Def, p.Args)
}

// Constant memory, and the constants that the compiler makes itself.

package mono

import (
	"encoding/binary"
	"slices"

	"rc/defs"
	"rc/items"
	"rc/layout"
	"rc/mir"
	"rc/syntax"
	"rc/types"
)

// Memory is the bytes of a constant or static, or of something that one points to.
type Memory struct {
	Bytes    []byte
	Align    int
	Mutable  bool      // A static points to it, and the program may write to it.
	Pointers []Pointer // In the order of their offsets.
}

// Pointer adds an address to the word at Offset. Cycles lead only through statics.
type Pointer struct {
	Offset int
	Target any // A *Memory, *Instance or *Vtable, or the *defs.Def of a static.
}

// Constants evaluates constants. Package eval implements it.
type Constants interface {
	// Const returns the value of a mir.Const in the instance with these arguments.
	Const(value *types.Type, args types.Args) *Memory
	// Promoted returns what a mir.Promoted points to.
	Promoted(body *mir.Body, args types.Args) *Memory
	// Static returns the initial value of a static.
	Static(def *defs.Def) *Memory
}

// Text returns the memory of a string's bytes.
func Text(text string) *Memory { return &Memory{Bytes: []byte(text), Align: 1} }

func words() *Memory { return &Memory{Align: layout.Word} }

func (m *Memory) word(n int) *Memory {
	m.Bytes = binary.LittleEndian.AppendUint64(m.Bytes, uint64(n))
	return m
}

func (m *Memory) pointer(target any) *Memory {
	m.Pointers = append(m.Pointers, Pointer{len(m.Bytes), target})
	return m.word(0)
}

// TypeConstant returns the result of an intrinsic that only describes a type, and nil for any other intrinsic.
func (p *Program) TypeConstant(intrinsic *Instance) *Memory {
	if len(intrinsic.Args) != 1 {
		return nil
	}
	switch t := intrinsic.Args[0]; intrinsic.Def.Name {
	case "size_of":
		return words().word(p.Layouts.Of(t).Size)
	case "align_of":
		return words().word(p.Layouts.Of(t).Align)
	case "needs_drop":
		if p.Solver.NeedsDrop(nil, t) {
			return Text("\x01")
		}
		return Text("\x00")
	case "variant_count":
		if t.IsEnum() {
			return words().word(len(t.Def.Children))
		}
		return words().word(0)
	case "type_name":
		name := p.TypeName(t)
		return words().pointer(Text(name)).word(len(name))
	case "type_id":
		if mayBindLifetime(t) {
			syntax.Fail(syntax.Span{}, "the TypeId of `%s` depends on lifetimes, which is not supported", t)
		}
		id := p.hash(t)
		return &Memory{Bytes: id[:], Align: layout.Word}
	}
	return nil
}

// mayBindLifetime reports whether one of rc's types stands for several that have different TypeIds, as `fn(&u8)` does
// for `fn(&'static u8)` and `for<'a> fn(&'a u8)`. Outside function pointers and trait objects, all lifetimes of a type
// with a TypeId are 'static.
func mayBindLifetime(t *types.Type) bool {
	switch t.Kind {
	case types.FnPtr, types.DynTrait, types.DynBinding:
		return t.Any(items.TakesLifetime)
	case types.Closure:
		return slices.ContainsFunc(t.ParentArgs(), mayBindLifetime)
	}
	return slices.ContainsFunc(t.Args, mayBindLifetime)
}

// Location returns a core::panic::Location: a file name, which a NUL follows, then a line and a column of 32 bits.
func (p *Program) Location(at syntax.Span) *Memory {
	position := at.CallSite().Lo.Position()
	file := words().pointer(Text(position.File + "\x00")).word(len(position.File))
	return file.word(position.Line | position.Column<<32)
}

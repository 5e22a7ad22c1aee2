// Vtables, and the conversions that make wide pointers.

package mono

import (
	"slices"

	"rc/defs"
	"rc/items"
	"rc/layout"
	"rc/syntax"
	"rc/types"
)

// The words with which every vtable begins. The trait's methods follow, then each supertrait's vtable and methods.
const (
	DropSlot = iota
	SizeSlot
	AlignSlot
	headerSlots
)

// Vtable is the table of a type as a trait object. Equal ones have the same address.
type Vtable struct {
	Type, Trait *types.Type // Trait is a DynTrait, or nil for an object with only auto traits.
	memory      *Memory
}

// slot is a word after the header: a method or a supertrait, in terms of the parameters of the vtable's trait.
type slot struct {
	def  *defs.Def
	args types.Args
}

func (p *Program) vtable(t, trait *types.Type) *Vtable {
	key := [2]*types.Type{t, trait}
	if p.vtables[key] == nil {
		p.vtables[key] = &Vtable{Type: t, Trait: trait}
	}
	return p.vtables[key]
}

// slotsOf lists the slots of a generic trait, so that their numbers depend on no argument.
func (p *Program) slotsOf(trait *defs.Def) []slot {
	slots, known := p.slots[trait]
	if known {
		return slots
	}
	for i, super := range p.items.Supertraits(types.Implements(trait, p.items.Generics(trait).Identity...)) {
		if i > 0 && !types.IsAutoTrait(super.Def) {
			slots = append(slots, slot{super.Def, super.Args})
		}
		for _, member := range super.Def.Children {
			if member.Kind == defs.Fn && items.HasSelf(member) && !p.Solver.RequiresSized(member) {
				slots = append(slots, slot{member, super.Args})
			}
		}
	}
	p.slots[trait] = slots
	return slots
}

// slotOf finds a method or supertrait in the vtable of the trait object args[0].
func (p *Program) slotOf(def *defs.Def, args types.Args) int {
	trait := args[0].Principal().WithSelf(args[0])
	index := slices.IndexFunc(p.slotsOf(trait.Def), func(s slot) bool {
		return s.def == def && slices.Equal(p.Solver.ConcreteArgs(s.args, trait.Args), args)
	})
	if index < 0 {
		syntax.Fail(def, "`%s` is not in the vtable of `%s`", def, args[0])
	}
	return headerSlots + index
}

// VtableMemory returns the words of a vtable.
func (p *Program) VtableMemory(v *Vtable) *Memory {
	if v.memory != nil {
		return v.memory
	}
	drop := p.DropGlue(v.Type)
	if drop == nil {
		drop = p.Resolve(p.items.Lang("drop_glue"), types.Args{types.Unit})
	}
	l := p.Layouts.Of(v.Type)
	memory := words().pointer(drop).word(l.Size).word(l.Align)
	if v.Trait != nil {
		for _, s := range p.slotsOf(v.Trait.Def) {
			switch args := p.Solver.ConcreteArgs(s.args, v.Trait.WithSelf(v.Type).Args); {
			case s.def.Kind == defs.Trait:
				super := types.Intern(types.Type{Kind: types.DynTrait, Def: s.def, Args: args[1:]})
				memory.pointer(p.vtable(v.Type, super))
			case p.Solver.PredicatesHold(s.def, args):
				memory.pointer(p.vtableMethod(s.def, args))
			default: // As in rustc, a method whose where-clauses fail is left out. Nothing can call it.
				memory.word(0)
			}
		}
	}
	v.memory = memory
	return memory
}

// vtableMethod returns a function that takes the arguments of a virtual call.
func (p *Program) vtableMethod(method *defs.Def, args types.Args) *Instance {
	switch tracks := tracksCaller(method); {
	case p.items.Signature(method).Params()[0].Kind == types.Param:
		return p.intern(Instance{Kind: Shim, shim: vtableShim, Def: method, Args: args, TracksCaller: tracks})
	case tracks:
		return p.Resolve(method, args)
	}
	return p.FnPointer(types.NewFnDef(method, args))
}

// Unsizing describes a conversion to a wide pointer, or to a struct around one.
type Unsizing struct {
	Length   int     // The metadata of an array as a slice.
	Vtable   *Vtable // The metadata of a sized value as a trait object.
	Upcast   bool    // The source is a trait object already.
	Slot     int     // For an upcast: the word of the old vtable that holds the new one, or 0 to keep it.
	From, To int     // The pointer's offsets in the source and in the result.
	Copies   []Copy  // The other fields, such as an allocator.
}

// Copy is a range of bytes that a conversion keeps.
type Copy struct{ From, To, Size int }

// Unsize describes the unsizing coercion between two types.
func (p *Program) Unsize(from, to *types.Type) (u Unsizing) {
	source, result := p.Layouts.Of(from), p.Layouts.Of(to)
	for source.Type.Kind == types.Adt {
		source, result = u.enterField(source, result)
	}
	if from, to = source.Type, result.Type; from.Kind == types.Pattern {
		from, to = from.Args[0], to.Args[0]
	}
	for from, to = from.Elem(), to.Elem(); to.Kind == types.Adt; {
		from, to = p.Solver.Fields(nil, from, 0).Last(), p.Solver.Fields(nil, to, 0).Last()
	}
	switch {
	case to.Kind == types.Slice:
		u.Length = int(from.Len().Bits.Lo)
	case from.Kind != types.Dyn:
		u.Vtable = p.vtable(from, to.Principal())
	default:
		u.Upcast = true
		if trait := to.Principal(); trait != nil && trait != from.Principal() {
			u.Slot = p.slotOf(trait.Def, trait.WithSelf(from).Args)
		}
	}
	return u
}

// enterField goes on to the field of a struct that holds the pointer, and keeps the others. That is the field whose
// type changes. In a coercion that changes only lifetimes, it is one with a vtable.
func (u *Unsizing) enterField(source, result *layout.Layout) (*layout.Layout, *layout.Layout) {
	var from, to layout.Field
	for i, before := range source.Variants[0].Fields {
		switch after := result.Variants[0].Fields[i]; {
		case after.Size == 0:
		case from.Layout == nil && (before.Type != after.Type || source == result && mentionsDyn(after.Type)):
			from, to = before, after
		default:
			u.Copies = append(u.Copies, Copy{u.From + before.Offset, u.To + after.Offset, after.Size})
		}
	}
	u.From, u.To = u.From+from.Offset, u.To+to.Offset
	return from.Layout, to.Layout
}

func mentionsDyn(t *types.Type) bool {
	return t.Kind == types.Dyn || slices.ContainsFunc(t.Args, mentionsDyn)
}

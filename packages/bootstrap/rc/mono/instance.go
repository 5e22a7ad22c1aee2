// Package mono finds the code behind a call whose types are all known. It writes the functions that have no source,
// such as drop glue, and lays out vtables. The interpreter and the code generator share it.
package mono

import (
	"rc/defs"
	"rc/items"
	"rc/layout"
	"rc/mir"
	"rc/solve"
	"rc/syntax"
	"rc/types"
)

// Kind says where an instance's code comes from.
type Kind uint8

// The kinds of instances.
const (
	Item      Kind = iota // A function or closure in the source.
	Shim                  // This package writes it.
	Intrinsic             // The caller implements it by Def.Name, or else uses its body if it has one.
	Foreign               // The linker finds it.
	Virtual               // Word Slot of the first argument's vtable. That function gets the argument's address alone.
)

// Instance is a function with all its generic arguments. Equal instances have the same address.
type Instance struct {
	Kind         Kind
	Def          *defs.Def
	Args         types.Args
	Slot         int
	TracksCaller bool // It takes its caller's location as a last argument.
	shim         shimKind
	body         *mir.Body
}

type instanceKey struct {
	kind Kind
	shim shimKind
	def  *defs.Def
	args *types.Type
}

// Program memoizes instances and vtables.
type Program struct {
	Layouts   *layout.Table
	Solver    *solve.Solver
	items     *items.Table
	graph     func(*defs.Def) *mir.Body
	instances map[instanceKey]*Instance
	callees   map[*types.Type]*Instance
	vtables   map[[2]*types.Type]*Vtable
	slots     map[*defs.Def][]slot
	hashes    map[*types.Type]hash
	paths     map[*defs.Def]string
}

// New returns a program whose generic bodies come from graph.
func New(solver *solve.Solver, graph func(*defs.Def) *mir.Body) *Program {
	return &Program{
		Layouts: layout.New(solver), Solver: solver, items: solver.Items, graph: graph,
		instances: map[instanceKey]*Instance{},
		callees:   map[*types.Type]*Instance{},
		vtables:   map[[2]*types.Type]*Vtable{},
		slots:     map[*defs.Def][]slot{},
		hashes:    map[*types.Type]hash{},
		paths:     map[*defs.Def]string{},
	}
}

// Type substitutes arguments into a generic type, normalizes it and reveals its opaque types.
func (p *Program) Type(generic *types.Type, args types.Args) *types.Type {
	return p.Solver.Concrete(generic, args)
}

func (p *Program) intern(instance Instance) *Instance {
	key := instanceKey{instance.Kind, instance.shim, instance.Def, instance.Args.Key()}
	if p.instances[key] == nil {
		p.instances[key] = &instance
	}
	return p.instances[key]
}

func (p *Program) shim(kind shimKind, def *defs.Def, args types.Args) *Instance {
	return p.intern(Instance{Kind: Shim, shim: kind, Def: def, Args: args})
}

// Resolve returns what a call of a function, trait method or constructor runs.
func (p *Program) Resolve(def *defs.Def, args types.Args) *Instance {
	key := types.NewFnDef(def, args)
	callee := p.callees[key]
	if callee == nil {
		callee = p.resolve(def, key.Args)
		p.callees[key] = callee
	}
	return callee
}

func (p *Program) resolve(def *defs.Def, args types.Args) *Instance {
	switch {
	case def.Kind != defs.Fn:
		return p.shim(constructorShim, def, args)
	case def.Attrs.Has("rustc_intrinsic"):
		return p.intern(Instance{Kind: Intrinsic, Def: def, Args: args})
	case def.Foreign != nil:
		return p.intern(Instance{Kind: Foreign, Def: def, TracksCaller: tracksCaller(def)})
	case def.Lang == "drop_glue" && args[0].Kind == types.Dyn:
		return p.intern(Instance{Kind: Virtual, Def: def, Args: args, Slot: DropSlot})
	case def.Lang == "drop_glue":
		return p.shim(dropShim, def, args)
	}
	switch found := p.Solver.Resolve(def, args); found.Kind {
	case solve.Item:
		tracks := tracksCaller(def) || tracksCaller(found.Def) // A method inherits the attribute from its trait.
		return p.intern(Instance{Kind: Item, Def: found.Def, Args: found.Args, TracksCaller: tracks})
	case solve.Virtual:
		slot := p.slotOf(def, args)
		return p.intern(Instance{Kind: Virtual, Def: def, Args: args, Slot: slot, TracksCaller: tracksCaller(def)})
	case solve.Builtin:
		return p.builtin(def, args)
	}
	syntax.Fail(def, "cannot choose an impl of `%s` for `%s`", def, args)
	return nil
}

func tracksCaller(def *defs.Def) bool { return def.Attrs.Has("track_caller") }

func isCallTrait(def *defs.Def) bool {
	return def.Lang == "fn" || def.Lang == "fn_mut" || def.Lang == "fn_once"
}

// builtin returns a method of a trait that the compiler implements.
func (p *Program) builtin(method *defs.Def, args types.Args) *Instance {
	self, trait := args[0], method.Parent.Lang
	switch {
	case trait == "clone":
		return p.shim(cloneShim, method, args)
	case trait == "fn_ptr_trait":
		return p.shim(addressShim, method, args)
	case !isCallTrait(method.Parent):
		syntax.Fail(method, "the built-in method `%s` is not supported", method)
	case self.Kind != types.Closure:
		return p.shim(spreadShim, method, args)
	}
	if kind, _ := p.Solver.Later.Captures(self.Def); trait == "fn_once" && kind != types.FnOnce {
		return p.shim(callOnceShim, method, args)
	}
	return p.intern(Instance{Kind: Item, Def: self.Def, Args: self.ParentArgs()})
}

// DropGlue returns the function that drops a value, given a pointer to it, or nil if there is nothing to do.
func (p *Program) DropGlue(t *types.Type) *Instance {
	if !p.Solver.NeedsDrop(nil, t) {
		return nil
	}
	return p.Resolve(p.items.Lang("drop_glue"), types.Args{t})
}

// FnPointer returns the function whose address stands for a function item, or for a closure without captures.
func (p *Program) FnPointer(t *types.Type) *Instance {
	if t.Kind == types.Closure {
		return p.shim(closurePointerShim, t.Def, t.Args)
	}
	callee := p.Resolve(t.Def, t.Args)
	if callee.Kind == Intrinsic || callee.Kind == Virtual || callee.TracksCaller {
		return p.shim(reifyShim, t.Def, t.Args)
	}
	return callee
}

// Body returns an instance's code, or nil if it has none. Its types are still to be given to Type.
func (p *Program) Body(instance *Instance) *mir.Body {
	switch {
	case instance.body != nil:
	case instance.Kind == Shim:
		instance.body = p.shimBody(instance)
	case instance.Kind == Item, instance.Kind == Intrinsic && items.HasValue(instance.Def):
		instance.body = p.graph(instance.Def)
	}
	return instance.body
}

func (i *Instance) String() string {
	if len(i.Args) == 0 {
		return i.Def.String()
	}
	return i.Def.String() + "<" + i.Args.String() + ">"
}

// A whole program: its entry point, its exported names, and all that those reach.

package llvm

import (
	"maps"
	"slices"

	"rc/defs"
	"rc/mono"
	"rc/types"
)

// Program is what is linked into one executable.
type Program struct {
	Symbols []*Symbol // Sorted by name.
	// Exports has the symbols behind plain names, such as `main` and #[no_mangle] functions. The linker adds those
	// names, so that no symbol's text depends on what a particular program defines, such as a global allocator.
	Exports map[string]*Symbol
	roots   []*Symbol
}

// allocatorFunctions are the names after "__rust_" that default to the same names after "__rdl_".
var allocatorFunctions = []string{"alloc", "dealloc", "realloc", "alloc_zeroed", "alloc_error_handler"}

// Roots lists what a crate adds to each program that contains it: its exported items and its #[used] statics.
func (g *Generator) Roots(crate *defs.Crate) (roots []*defs.Def) {
	for _, def := range crate.Defs {
		if (def.Kind == defs.Fn || def.Kind == defs.Static) && def.Foreign == nil &&
			(mono.LinkName(def) != "" || def.Attrs.Has("used")) &&
			len(g.program.Solver.Items.Generics(def).Params) == 0 {
			roots = append(roots, def)
		}
	}
	return roots
}

// Program writes everything that main and the roots reach. With #![no_main], main is nil.
func (g *Generator) Program(main *defs.Def, roots []*defs.Def) *Program {
	exports := map[string]*Symbol{"__rust_no_alloc_shim_is_unstable_v2": g.emptyFunction()}
	var pending []*Symbol
	for _, def := range roots {
		root := g.root(def)
		if name := mono.LinkName(def); name != "" {
			exports[name] = root
		}
		pending = append(pending, root)
	}
	for _, name := range allocatorFunctions {
		if standard := exports["__rdl_"+name]; standard != nil && exports["__rust_"+name] == nil {
			exports["__rust_"+name] = standard
		}
	}
	if main != nil {
		exports["main"] = g.entry(main)
	}
	for _, name := range slices.Sorted(maps.Keys(exports)) {
		pending = append(pending, exports[name])
	}
	return &Program{reach(pending, g.define), exports, pending}
}

func (g *Generator) root(def *defs.Def) *Symbol {
	if def.Kind == defs.Static {
		return g.static(def)
	}
	return g.function(g.program.Resolve(def, nil))
}

// reach defines some symbols and all that they use.
func reach(pending []*Symbol, define func(*Symbol)) (reached []*Symbol) {
	seen := map[*Symbol]bool{}
	for ; len(pending) > 0; pending = pending[1:] {
		if s := pending[0]; !s.external && !seen[s] {
			seen[s] = true
			define(s)
			reached, pending = append(reached, s), append(pending, s.uses...)
		}
	}
	slices.SortFunc(reached, byName)
	return reached
}

func (g *Generator) emptyFunction() *Symbol {
	f := g.newFunction(&Symbol{Name: "rc.empty"})
	f.emit("ret void")
	f.finish("void", nil)
	return f.symbol
}

// entry writes C's main, which hands Rust's to the lang item `start`. The last argument makes std ignore SIGPIPE.
func (g *Generator) entry(main *defs.Def) *Symbol {
	f, solver, item := g.newFunction(&Symbol{Name: "rc.main"}), g.program.Solver, types.NewFnDef(main, nil)
	start := g.program.Resolve(solver.Items.Lang("start"), types.Args{solver.Signature(nil, item).Result()})
	argc, argv := register{"i32", "%argc"}, register{"ptr", "%argv"}
	status := f.compute("i64", "call i64 %s(%s, %s, %s, i8 0)", g.address(f.symbol, start).text,
		g.address(f.symbol, g.program.FnPointer(item)), f.convert(argc, u32, usize), argv)
	f.emit("ret %s", f.convert(status, usize, u32))
	f.finish("i32", []register{argc, argv})
	return f.symbol
}

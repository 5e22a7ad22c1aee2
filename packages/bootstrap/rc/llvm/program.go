// A whole program: its entry point, its exported names, and all that those reach.

package llvm

import (
	"maps"
	"slices"

	"rc/defs"
	"rc/layout"
	"rc/mono"
	"rc/types"
)

// Program is what is linked into one executable.
type Program struct {
	Symbols []*Symbol // Sorted by name.
	// Exports has the symbols behind plain names, such as `main` and #[no_mangle] functions. The linker adds those
	// names, so that no symbol's text depends on what a particular program defines, such as a global allocator.
	Exports map[string]*Symbol
}

// allocatorFunctions are the names after "__rust_" that default to the same names after "__rdl_".
var allocatorFunctions = []string{"alloc", "dealloc", "realloc", "alloc_zeroed", "alloc_error_handler"}

// Roots lists what a crate adds to each program that contains it: its exported items and its #[used] statics.
func (g *Generator) Roots(crate *defs.Crate) (roots []*defs.Def) {
	for _, def := range crate.Defs {
		if (def.Kind == defs.Fn || def.Kind == defs.Static) && def.Foreign == nil &&
			(mono.LinkName(def) != "" || def.Attrs.Has("used")) && len(g.program.Solver.Items.Generics(def).Params) == 0 {
			roots = append(roots, def)
		}
	}
	return roots
}

// Program writes everything that main and the roots reach. With #![no_main], main is nil.
func (g *Generator) Program(main *Symbol, roots []*defs.Def) *Program {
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
		exports["main"] = main
	}
	for _, name := range slices.Sorted(maps.Keys(exports)) {
		pending = append(pending, exports[name])
	}
	return &Program{g.reach(pending), exports}
}

func (g *Generator) root(def *defs.Def) *Symbol {
	if def.Kind == defs.Static {
		return g.static(def)
	}
	return g.function(g.program.Resolve(def, nil))
}

// reach defines some symbols and all that they use.
func (g *Generator) reach(pending []*Symbol) (reached []*Symbol) {
	seen := map[*Symbol]bool{}
	for ; len(pending) > 0; pending = pending[1:] {
		if s := pending[0]; !s.external && !seen[s] {
			seen[s] = true
			g.define(s)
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

// The parameters of C's main.
var argc, argv = register{"i32", "%argc"}, register{"ptr", "%argv"}

// Main writes an entry point that runs a function.
func (g *Generator) Main(main *defs.Def) *Symbol {
	f := g.newFunction(&Symbol{Name: "rc.main"})
	f.start(main)
	f.finish("i32", []register{argc, argv})
	return f.symbol
}

// TestMain writes an entry point that runs the test whose path is the last argument, or else exits with status 2.
func (g *Generator) TestMain(tests []*defs.Def) *Symbol {
	f := g.newFunction(&Symbol{Name: "rc.main"})
	strcmp := f.symbol.use(g.external("strcmp", externalFunction))
	wanted := f.read("ptr", f.advance(argv, f.operate("sub", argc, argc.with(1)), layout.Word))
	for i, test := range tests {
		path := g.address(f.symbol, mono.Text(test.String()+"\x00"))
		order := f.compute("i32", "call i32 %s(%s, %s)", strcmp.text, wanted, path)
		f.emit("br %s, label %%run%d, label %%skip%[2]d\nrun%[2]d:", f.compare("eq", order, order.with(0)), i)
		f.start(test)
		f.emit("skip%d:", i)
	}
	f.emit("ret i32 2")
	f.finish("i32", []register{argc, argv})
	return f.symbol
}

// start hands a function to the lang item `start`, and returns its status. The 0 makes std ignore SIGPIPE.
func (f *function) start(main *defs.Def) {
	solver, item := f.program.Solver, types.NewFnDef(main, nil)
	start := f.program.Resolve(solver.Items.Lang("start"), types.Args{solver.Signature(nil, item).Result()})
	status := f.compute("i64", "call i64 %s(%s, %s, %s, i8 0)", f.address(f.symbol, start).text,
		f.address(f.symbol, f.program.FnPointer(item)), f.convert(argc, u32, usize), argv)
	f.emit("ret %s", f.convert(status, usize, u32))
}

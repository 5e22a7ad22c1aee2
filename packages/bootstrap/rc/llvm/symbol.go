// Package llvm writes a program as LLVM IR for x86-64 Linux, starting from its entry point.
//
// Each function, static and constant is a Symbol with a text of its own, so that any set of symbols makes a module.
// The text promises LLVM nothing about aliasing, alignment or overflow. It also avoids what would make llc leave its
// fast instruction selector: aggregate values, and small switches.
package llvm

import (
	"fmt"

	"rc/defs"
	"rc/mir"
	"rc/mono"
	"rc/syntax"
)

// Symbol is a function, static or constant.
type Symbol struct {
	Name     string
	Instance *mono.Instance // Of a function.
	Static   *defs.Def      // Of a static.
	Failure  *syntax.Error  // Why it did not compile. Such a function is a trap, which prints this.

	external    bool // The linker finds it.
	started     bool // Its definition is written, or is being written.
	declaration string
	definition  string
	uses        []*Symbol
}

// Generator writes each symbol once, however many programs use it.
type Generator struct {
	program   *mono.Program
	constants mono.Constants
	guard     func(work func()) *syntax.Error
	symbols   map[any]*Symbol // By *mono.Instance, *defs.Def, *mono.Memory or declaration.
	plans     map[*mir.Body]*plan
	spare     []byte // The buffer of the last finished function, for the next one.
}

// New returns a generator. It writes each symbol inside guard, which returns any failure.
func New(program *mono.Program, constants mono.Constants, guard func(work func()) *syntax.Error) *Generator {
	return &Generator{program, constants, guard, map[any]*Symbol{}, map[*mir.Body]*plan{}, nil}
}

// function returns the symbol of an instance. Its declaration needs no parameters, since each call states its types.
func (g *Generator) function(instance *mono.Instance) *Symbol {
	if instance.Kind == mono.Foreign {
		return g.external(mono.LinkName(instance.Def), externalFunction)
	}
	if g.symbols[instance] == nil {
		name := g.program.Symbol(instance)
		g.symbols[instance] = &Symbol{Name: name, Instance: instance, declaration: "declare dso_local void @%s()\n"}
	}
	return g.symbols[instance]
}

func (g *Generator) static(def *defs.Def) *Symbol {
	if linkage, _ := def.Attrs.Value("linkage"); def.Foreign != nil && linkage == "" {
		return g.external(mono.LinkName(def), "@%s = external "+storage(def)+" i8\n")
	}
	if g.symbols[def] == nil {
		declaration := "@%s = external dso_local " + storage(def) + " i8\n"
		g.symbols[def] = &Symbol{Name: g.program.StaticSymbol(def), Static: def, declaration: declaration}
	}
	return g.symbols[def]
}

func storage(static *defs.Def) string {
	if static.Attrs.Has("thread_local") {
		return "thread_local global"
	}
	return "global"
}

const externalFunction = "declare void @%s()\n"

func (g *Generator) external(name, declaration string) *Symbol {
	key := name + declaration
	if g.symbols[key] == nil {
		g.symbols[key] = &Symbol{Name: quote([]byte(name)), external: true, declaration: declaration}
	}
	return g.symbols[key]
}

// use notes that s refers to another symbol, and returns that one's address.
func (s *Symbol) use(other *Symbol) register {
	s.uses = append(s.uses, other)
	return register{"ptr", "@" + other.Name}
}

// define writes a symbol's definition, unless it has one.
func (g *Generator) define(s *Symbol) {
	if s.started || s.definition != "" {
		return
	}
	s.started = true
	if s.Static != nil {
		s.Failure = g.guard(func() { g.defineStatic(s) })
	} else if s.Failure = g.guard(func() { g.defineFunction(s) }); s.Failure != nil {
		g.defineTrap(s)
	}
}

func (g *Generator) defineTrap(s *Symbol) {
	s.uses = nil
	message := fmt.Sprintf("rc could not compile %s: %s\n", s.Instance, s.Failure.Message)
	f := g.newFunction(s)
	write := s.use(g.external("write", externalFunction))
	f.emit("call void %s(i32 2, %s, %s)", write.text, g.address(s, mono.Text(message)), word(len(message)))
	f.trap()
	f.finish("void", nil)
}

// Package driver connects the phases of rc, reports their failures, and runs LLVM and the linker.
package driver

import (
	"cmp"
	"fmt"
	"path/filepath"
	"strings"

	"rc/check"
	"rc/crates"
	"rc/defs"
	"rc/eval"
	"rc/items"
	"rc/llvm"
	"rc/lower"
	"rc/mir"
	"rc/mono"
	"rc/solve"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// Phases holds everything that follows name resolution. Each phase computes what it is asked for, and remembers it.
type Phases struct {
	Names     defs.Names
	Items     *items.Table
	Solver    *solve.Solver
	Checker   *check.Checker
	Lowerer   *lower.Lowerer
	Program   *mono.Program
	Evaluator *eval.Evaluator
	Generator *llvm.Generator
}

// Connect sets up the phases for some crates.
func Connect(names defs.Names) *Phases {
	p := &Phases{Names: names, Items: items.New(names)}
	p.Solver = solve.New(p.Items, p)
	p.Checker = check.New(p.Solver)
	p.Program = mono.New(p.Solver, p.Graph)
	p.Evaluator = eval.New(p.Program, p.Solver, p.Graph)
	p.Lowerer = lower.New(p.Solver, p.Typed, p.Evaluator.Pattern)
	p.Generator = llvm.New(p.Program, p.Evaluator, Guard)
	return p
}

// Typed returns a body's typed tree.
func (p *Phases) Typed(def *defs.Def) *thir.Body { return p.Checker.Body(def) }

// Graph returns a body's basic blocks.
func (p *Phases) Graph(def *defs.Def) *mir.Body { return p.Lowerer.Graph(def) }

// Evaluate is part of types.Later.
func (p *Phases) Evaluate(constant *types.Type) *types.Type { return p.Evaluator.Evaluate(constant) }

// Hidden is part of types.Later.
func (p *Phases) Hidden(opaque *defs.Def) *types.Type { return p.Checker.Hidden(opaque) }

// Captures is part of types.Later.
func (p *Phases) Captures(closure *defs.Def) (types.ClosureKind, types.Args) {
	return p.Checker.Captures(closure)
}

// Options says what a session reads.
type Options struct {
	Source      string         // The directory of Rust's patched source.
	Crates      string         // The crate table.
	MoreCrates  []*crates.Spec // Rows to add to it.
	Musl        bool
	Edition     syntax.Edition // Of a file that is not in the table; 2024 by default.
	MacroServer []string       // The command that runs procedural macros.
}

// Session compiles crates of the table, and single files that use them.
type Session struct {
	*Phases
	Options
	Loader *crates.Loader
	loads  map[string]int // How many files have had each crate name.
	roots  map[*defs.Crate][]*defs.Def
}

// New reads the crate table.
func New(options Options) (*Session, error) {
	table, err := crates.ReadTable(options.Crates)
	if err != nil {
		return nil, err
	}
	libc := "gnu"
	if options.Musl {
		libc = "musl"
	}
	loader := crates.NewLoader(append(table, options.MoreCrates...), options.Source, libc)
	loader.MacroServer = options.MacroServer
	return &Session{Connect(loader.Names), options, loader, map[string]int{}, map[*defs.Crate][]*defs.Def{}}, nil
}

// Load reads and expands a crate of the table, or a file whose name ends in .rs, with its dependencies.
func (s *Session) Load(crateOrFile string) (crate *defs.Crate, err error) {
	failure := Guard(func() {
		if stem, isFile := strings.CutSuffix(filepath.Base(crateOrFile), ".rs"); isFile {
			crate, err = s.loadFile(crateOrFile, strings.ReplaceAll(stem, "-", "_"))
		} else {
			crate, err = s.Loader.Load(crateOrFile)
		}
	})
	if failure != nil {
		return nil, failure
	}
	return crate, err
}

func (s *Session) loadFile(path, name string) (*defs.Crate, error) {
	s.loads[name]++
	return s.Loader.LoadProgram(&crates.Spec{
		ID: fmt.Sprintf("%s@file%d", name, s.loads[name]), Name: name, Kind: "bin",
		Root: path, Edition: cmp.Or(s.Edition, 2024),
	})
}

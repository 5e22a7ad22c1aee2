// Loading crates in the order of their dependencies.

package crates

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"rc/defs"
	"rc/expand"
	"rc/names"
	"rc/syntax"
)

// Loader loads the crates of a table, and programs that use them.
type Loader struct {
	Names       *names.Resolver
	MacroServer []string // The command that runs procedural macros. It starts on first use, and ends with its input.
	table       []*Spec
	source      string
	libc        string
	loaded      map[string]outcome
	macroCrates map[string]*defs.Crate
	server      *expand.Server
	features    func() ([]string, error)
}

type outcome struct {
	crate *defs.Crate
	err   error
}

// NewLoader returns a loader for the source in a directory, and for the C library "gnu" or "musl".
func NewLoader(table []*Spec, sourceDir, libc string) *Loader {
	return &Loader{
		Names: names.New(), table: table, source: sourceDir, libc: libc,
		loaded: map[string]outcome{}, macroCrates: map[string]*defs.Crate{},
		features: sync.OnceValues(func() ([]string, error) { return readLanguageFeatures(sourceDir) }),
	}
}

// Load loads a crate of the table, once. A crate of procedural macros is loaded as an ordinary library.
func (l *Loader) Load(id string) (*defs.Crate, error) {
	result, known := l.loaded[id]
	if !known {
		spec := find(l.table, id)
		if spec == nil {
			return nil, fmt.Errorf("the table has no crate %s", id)
		}
		l.loaded[id] = outcome{err: fmt.Errorf("%s depends on itself", id)}
		result.crate, result.err = l.load(spec, filepath.Join(l.source, spec.Root))
		l.loaded[id] = result
	}
	return result.crate, result.err
}

// LoadProgram loads a crate that is not in the table. Its name defaults to that of its file.
func (l *Loader) LoadProgram(spec *Spec) (*defs.Crate, error) {
	if editions[fmt.Sprint(spec.Edition)] == 0 {
		return nil, fmt.Errorf("unknown edition %d: use 2015, 2018, 2021 or 2024", spec.Edition)
	}
	named := *spec
	named.Name = cmp.Or(spec.Name, strings.ReplaceAll(strings.TrimSuffix(filepath.Base(spec.Root), ".rs"), "-", "_"))
	if named.ID = cmp.Or(spec.ID, named.Name); find(l.table, named.ID) != nil {
		named.ID += "@program"
	}
	return l.load(&named, spec.Root)
}

func (l *Loader) load(spec *Spec, root string) (crate *defs.Crate, err error) {
	source := names.Source{
		Name: spec.Name, ID: spec.ID, Config: spec.config(l.libc), Sysroot: l.sysroot, LanguageFeatures: l.features,
	}
	if source.Externs, err = l.externs(spec); err != nil {
		return nil, err
	}
	source.Config.KeepDocs = l.server != nil
	text := []byte(spec.Source)
	if spec.Source == "" {
		if text, err = os.ReadFile(root); err != nil {
			return nil, err
		}
	}
	source.Root = syntax.AddFile(root, string(text))
	if failure := syntax.Catch(func() { crate = l.Names.Load(source) }); failure != nil {
		return nil, locate(failure)
	}
	return crate, nil
}

// locate puts an error's position before its message.
func locate(failure *syntax.Error) error {
	switch span := failure.Span; {
	case span.Lo == 0:
		return failure
	case span.FromExpansion():
		return fmt.Errorf("%s: %w (in a macro that is called at %s)", span, failure, span.CallSite())
	}
	return fmt.Errorf("%s: %w", failure.Span, failure)
}

func (l *Loader) externs(spec *Spec) (externs []names.Extern, _ error) {
	deps := spec.Deps
	if spec.Kind == "proc-macro" {
		deps = append(slices.Clip(deps), Dep{"proc_macro", "proc_macro"})
	}
	for _, dep := range deps {
		// A program of the table that depends on procedural macros is their server, and calls them as functions.
		load, isServer := l.Load, spec.Kind == "bin" && slices.Contains(l.table, spec)
		if other := find(l.table, dep.ID); other != nil && other.Kind == "proc-macro" && !isServer {
			load = l.loadMacros
		}
		crate, err := load(dep.ID)
		if err != nil {
			return nil, err
		}
		externs = append(externs, names.Extern{Name: dep.Name, Crate: crate})
	}
	return externs, nil
}

// sysroot loads the first crate of the table with a name. The standard library comes first there.
func (l *Loader) sysroot(name string) *defs.Crate {
	index := slices.IndexFunc(l.table, func(spec *Spec) bool { return spec.Name == name })
	if index < 0 {
		return nil
	}
	crate, err := l.Load(l.table[index].ID)
	if err != nil {
		syntax.Fail(syntax.Span{}, "%v", err)
	}
	return crate
}

func (l *Loader) loadMacros(id string) (*defs.Crate, error) {
	if l.server == nil {
		server, err := startServer(l.MacroServer)
		if err != nil {
			return nil, fmt.Errorf("cannot run the macros of %s: %w", id, err)
		}
		l.server = server
	}
	if spec := find(l.table, id); l.macroCrates[id] == nil {
		l.macroCrates[id] = l.Names.LoadMacros(spec.Name, l.server.Macros(spec.Name, spec.Edition))
	}
	return l.macroCrates[id], nil
}

func startServer(words []string) (*expand.Server, error) {
	if len(words) == 0 {
		return nil, errors.New("no macro server was given")
	}
	command := exec.Command(words[0], words[1:]...)
	command.Stderr = os.Stderr
	requests, inputErr := command.StdinPipe()
	answers, outputErr := command.StdoutPipe()
	if err := errors.Join(inputErr, outputErr, command.Start()); err != nil {
		return nil, err
	}
	return expand.Connect(answers, requests)
}

// From a crate to an executable.

package driver

import (
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"

	"rc/defs"
	"rc/llvm"
	"rc/syntax"
)

// Generate writes the LLVM IR of a program. It also returns the functions that became traps.
func (s *Session) Generate(crate *defs.Crate) (program *llvm.Program, traps []Failure, err error) {
	if cause := Guard(func() { program = s.Generator.Program(s.mainOf(crate), s.rootsOf(crate)) }); cause != nil {
		return nil, nil, errors.New(newFailure(crate.Name, crate.Root, cause).String())
	}
	for _, symbol := range program.Symbols {
		switch {
		case symbol.Failure == nil:
		case symbol.Static != nil: // Reading a static cannot trap.
			err = errors.Join(err, fmt.Errorf("%s", newFailure(symbol.Static.String(), symbol.Static, symbol.Failure)))
		default:
			traps = append(traps, newFailure(symbol.Instance.String(), symbol.Instance.Def, symbol.Failure))
		}
	}
	return program, traps, err
}

// CheckTraps fails unless a file lists each trap. A line of that file begins with a function's path, without generic
// arguments, and may go on with a reason. To allow only one instance, the line is its whole name, as rc reports it.
// Without a file, no trap is allowed.
func CheckTraps(traps []Failure, file string) (err error) {
	var list []byte
	if file != "" {
		if list, err = os.ReadFile(file); err != nil {
			return err
		}
	}
	listed, unlisted := map[string]bool{}, map[string]bool{}
	for line := range strings.Lines(string(list)) {
		if words := strings.Fields(line); len(words) > 0 {
			listed[words[0]], listed[strings.TrimSpace(line)] = true, true
		}
	}
	for _, trap := range traps {
		if path, _, _ := strings.Cut(trap.Name, "<"); !listed[path] && !listed[trap.Name] {
			unlisted[path] = true
		}
	}
	if len(unlisted) == 0 {
		return nil
	}
	return errors.New("these functions did not compile; if they never run, list them in a file and give -traps FILE\n" +
		strings.Join(slices.Sorted(maps.Keys(unlisted)), "\n"))
}

func (s *Session) mainOf(crate *defs.Crate) *defs.Def {
	if crate.Root.Attrs.Has("no_main") {
		return nil
	}
	main := s.Loader.Names.Main(crate)
	if main == nil || main.Kind != defs.Fn {
		syntax.Fail(crate.Root, "there is no function `main`, and rc builds only programs")
	}
	return main
}

// rootsOf lists the exported items of a crate and of all that it depends on.
func (s *Session) rootsOf(program *defs.Crate) (roots []*defs.Def) {
	seen := map[*defs.Crate]bool{}
	for pending := []*defs.Crate{program}; len(pending) > 0; pending = pending[1:] {
		if crate := pending[0]; !seen[crate] {
			if _, known := s.roots[crate]; !known {
				s.roots[crate] = s.Generator.Roots(crate)
			}
			seen[crate], roots, pending = true, append(roots, s.roots[crate]...), append(pending, crate.Deps...)
		}
	}
	return roots
}

// Build compiles a program in shards, several at a time, and links it.
func (t *Tools) Build(program *llvm.Program, output string) error {
	if t.Optimize {
		program = program.Inlined()
	}
	shards := shard(program.Symbols)
	objects, failures := make([]string, len(shards)), make([]error, len(shards))
	running := make(chan struct{}, runtime.GOMAXPROCS(0))
	var all sync.WaitGroup
	for i, symbols := range shards {
		running <- struct{}{}
		all.Add(1)
		go func() {
			defer all.Done()
			objects[i], failures[i] = t.compile(symbols)
			<-running
		}()
	}
	all.Wait()
	if err := errors.Join(failures...); err != nil {
		return err
	}
	return t.link(program, objects, output)
}

// symbolsPerShard is the average number of symbols in an object file.
const symbolsPerShard = 1500

// shard cuts a sorted list of symbols into runs. A symbol's name alone decides whether a run ends with it, so adding
// or changing a symbol leaves all other runs as they were, and their objects in the cache.
func shard(symbols []*llvm.Symbol) (shards [][]*llvm.Symbol) {
	start := 0
	for i, symbol := range symbols {
		if crc32.ChecksumIEEE([]byte(symbol.Name))%symbolsPerShard == 0 || i == len(symbols)-1 {
			shards, start = append(shards, symbols[start:i+1]), i+1
		}
	}
	return shards
}

// Batch builds many small programs of one session. What several of them use is compiled into shared objects.
type Batch struct {
	tools   *Tools
	users   map[*llvm.Symbol]int
	shared  map[*llvm.Symbol]bool
	objects []string
}

// Symbols are shared once this many programs have used them, if there are enough to be worth a run of llc.
const (
	usersToShare   = 3
	symbolsToShare = 150
)

// NewBatch returns a batch that shares nothing yet.
func NewBatch(tools *Tools) *Batch {
	return &Batch{tools: tools, users: map[*llvm.Symbol]int{}, shared: map[*llvm.Symbol]bool{}}
}

// Build compiles and links one program. The shared objects need nothing from any program's own object, because
// whatever a symbol refers to has at least as many users.
func (b *Batch) Build(program *llvm.Program, output string) error {
	if b.tools.Optimize { // Inlining depends on the whole program.
		return b.tools.Build(program, output)
	}
	var own, popular []*llvm.Symbol
	for _, symbol := range program.Symbols {
		if b.users[symbol]++; b.users[symbol] < usersToShare {
			own = append(own, symbol)
		} else if !b.shared[symbol] {
			popular = append(popular, symbol)
		}
	}
	if len(popular) < symbolsToShare {
		own = append(own, popular...)
	} else if err := b.share(popular); err != nil {
		return err
	}
	object, err := b.tools.compile(own)
	if err != nil {
		return err
	}
	objects := slices.Concat([]string{object, "--start-lib"}, b.objects, []string{"--end-lib"})
	return b.tools.link(program, objects, output)
}

func (b *Batch) share(symbols []*llvm.Symbol) error {
	object, err := b.tools.compile(symbols)
	if err != nil {
		return err
	}
	b.objects = append(b.objects, object)
	for _, symbol := range symbols {
		b.shared[symbol] = true
	}
	return nil
}

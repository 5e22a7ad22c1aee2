// Inlining, and the merging of equal functions, across a whole program.
//
// LLVM sees one shard at a time, so it would have to compile even the functions whose every call it inlines. Those are
// most of a Rust program. This pass therefore works before the program is divided, on the text that function.go writes:
// one instruction or label a line, no phi nodes, and each register defined above its uses.

package llvm

import (
	"slices"
	"strings"

	"rc/defs"
	"rc/mono"
)

// The greatest cost that a function may have, after its own calls are inlined, to be inlined itself.
const (
	smallFunction  = 8
	hintedFunction = 24 // With #[inline].
	singleUse      = 50 // If the program names it only once.
)

// inliner rewrites each symbol after those that it uses.
type inliner struct {
	splicer
	bodies map[functionText]*Symbol
}

// rewritten is a symbol of the new program.
type rewritten struct {
	Symbol
	users     int
	started   bool
	text      functionText
	inlinable bool    // It is false while the function is being rewritten, which ends any recursion.
	standIn   *Symbol // The first function with the same text. Rust does not promise functions distinct addresses.
}

// Inlined returns a program that does the same with fewer functions and calls.
func (p *Program) Inlined() *Program {
	in := &inliner{bodies: map[functionText]*Symbol{}}
	in.symbols, in.callee = make(map[string]*rewritten, len(p.Symbols)), renaming{}
	for _, s := range p.Symbols {
		in.entry(s)
		for _, used := range s.uses {
			in.entry(used).users++
		}
	}
	result := &Program{Exports: p.Exports}
	for _, root := range p.roots {
		result.roots = append(result.roots, in.rewrite(root))
	}
	result.Symbols = reach(result.roots, func(s *Symbol) {
		if s.definition == "" {
			s.definition = in.symbols[s.Name].text.define(s.Name)
		}
	})
	return result
}

func (in *inliner) entry(s *Symbol) *rewritten {
	r := in.symbols[s.Name]
	if r == nil {
		r = &rewritten{Symbol: *s}
		r.standIn, in.symbols[s.Name] = &r.Symbol, r
	}
	return r
}

func (in *inliner) rewrite(s *Symbol) *Symbol {
	r := in.symbols[s.Name]
	if s.external { // One name can have both a weak and an ordinary declaration.
		return s
	} else if r.started {
		return &r.Symbol
	}
	r.started, r.uses = true, slices.Clone(s.uses)
	for i, used := range s.uses {
		r.uses[i] = in.rewrite(used)
	}
	if s.Instance != nil {
		r.text, r.uses = in.expand(parseFunction(s.definition))
		r.definition, r.inlinable = "", r.worthInlining()
		if in.bodies[r.text] == nil {
			in.bodies[r.text] = &r.Symbol
		}
		r.standIn = in.bodies[r.text]
	}
	return &r.Symbol
}

// worthInlining rejects a function that never returns, since it reports an error, and one with a C ABI, since LLVM
// copies some of its arguments.
func (r *rewritten) worthInlining() bool {
	def, limit := r.Instance.Def, smallFunction
	switch abi, _ := abiOf(def); {
	case abi != "" && abi != "rust-call", def.Attrs.HasWord("inline", "never"), def.Attrs.Has("cold"):
		return false
	case r.users == 1:
		limit = singleUse
	case r.Instance.Kind != mono.Shim && def.Attrs.Has("inline"), def.Kind == defs.Closure:
		limit = hintedFunction
	}
	return cost(r.text.body) <= limit && strings.Count("\n"+r.text.body, "\nret ") == 1
}

// cost estimates the number of instructions that LLVM will leave of a body. Most labels, jumps, address computations
// and uses of stack slots disappear.
func cost(body string) int {
	const fraction = 5
	total := 0
	for line := range strings.Lines(body) {
		switch {
		case strings.Contains(line, "call ") && !strings.Contains(line, "@llvm."):
			total += 2 * fraction
		case strings.Contains(line, slotPrefix), strings.Contains(line, "getelementptr"),
			strings.HasPrefix(line, "br label"), strings.HasSuffix(line, ":\n"):
			total++
		default:
			total += fraction
		}
	}
	return total / fraction
}

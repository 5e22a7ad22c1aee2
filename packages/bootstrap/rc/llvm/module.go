// Modules: the texts that LLVM reads.

package llvm

import (
	"fmt"
	"slices"
	"strings"

	"rc/defs"
	"rc/mono"
)

// header also serves musl, for which LLVM generates the same code.
const header = `source_filename = "rc"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"
attributes #0 = { nounwind "frame-pointer"="all" "probe-stack"="inline-asm" }
`

// The longest definitions, in bytes, that are worth copying into other modules, without and with #[inline].
const (
	smallFunction  = 600
	inlineFunction = 2500
)

func byName(a, b *Symbol) int { return strings.Compare(a.Name, b.Name) }

// Size returns the length of a symbol's definition.
func (s *Symbol) Size() int { return len(s.definition) }

// Module returns a module that defines these symbols. If it is for inlining, it also has copies of small callees.
func Module(symbols []*Symbol, forInlining bool) []byte {
	text, named := []byte(header), map[string]bool{}
	for _, s := range symbols {
		text, named[s.Name] = append(text, s.definition...), true
	}
	for pending := slices.Clone(symbols); len(pending) > 0; pending = pending[1:] {
		for _, used := range pending[0].uses {
			switch {
			case named[used.Name]:
			case forInlining && used.worthInlining():
				text = append(text, strings.Replace(used.definition, "define", "define available_externally", 1)...)
				pending = append(pending, used)
			default:
				text = fmt.Appendf(text, used.declaration, used.Name)
			}
			named[used.Name] = true
		}
	}
	return text
}

func (s *Symbol) worthInlining() bool {
	switch inlining(s.Instance) {
	case "":
		return s.Instance != nil && s.Size() <= smallFunction
	case " inlinehint":
		return s.Size() <= inlineFunction
	}
	return false
}

// inlining returns a function's attribute for LLVM's inliner.
func inlining(instance *mono.Instance) string {
	switch {
	case instance == nil || instance.Kind == mono.Shim:
	case instance.Def.Attrs.HasWord("inline", "never") || instance.Def.Attrs.Has("cold"):
		return " noinline"
	case instance.Def.Attrs.Has("inline") || instance.Def.Kind == defs.Closure:
		return " inlinehint"
	}
	return ""
}

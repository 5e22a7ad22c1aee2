// Modules: the texts that LLVM reads.

package llvm

import (
	"fmt"
	"strings"
)

// header also serves musl, for which LLVM generates the same code.
const header = `source_filename = "rc"
target datalayout = "e-m:e-p270:32:32-p271:32:32-p272:64:64-i64:64-i128:128-f80:128-n8:16:32:64-S128"
target triple = "x86_64-unknown-linux-gnu"
attributes #0 = { nounwind "frame-pointer"="all" "probe-stack"="inline-asm" }
`

func byName(a, b *Symbol) int { return strings.Compare(a.Name, b.Name) }

// Module returns a module that defines these symbols, and declares all others that they use.
func Module(symbols []*Symbol) []byte {
	text, named := []byte(header), map[string]bool{}
	for _, s := range symbols {
		text, named[s.Name] = append(text, s.definition...), true
	}
	for _, s := range symbols {
		for _, used := range s.uses {
			if !named[used.Name] {
				text, named[used.Name] = fmt.Appendf(text, used.declaration, used.Name), true
			}
		}
	}
	return text
}

// The names of symbols, and the hashes of types. Neither depends on the order in which rc works.

package mono

import (
	"crypto/sha256"
	"fmt"
	"strings"

	"rc/defs"
	"rc/types"
)

// hash identifies a type. It is also its TypeId.
type hash [16]byte

func (p *Program) hash(t *types.Type) hash {
	sum, known := p.hashes[t]
	if known {
		return sum
	}
	text := fmt.Appendln(nil, t.Kind, t.Mutable, t.Unsafe, t.Variadic, t.Name, t.Bits)
	if t.Def != nil {
		text = fmt.Appendln(text, t.Def.Crate.ID, t.Def)
	}
	for _, arg := range t.Args {
		part := p.hash(arg)
		text = append(text, part[:]...)
	}
	long := sha256.Sum256(text)
	p.hashes[t] = hash(long[:])
	return hash(long[:])
}

// Symbol returns the name of an instance in object files: a readable path, then a hash that makes it unique.
func (p *Program) Symbol(instance *Instance) string {
	name := p.symbol(instance.Def, instance.Args)
	if instance.Kind == Shim {
		return fmt.Sprintf("%s.shim%d", name, instance.shim)
	}
	return name
}

// StaticSymbol returns the name of a static in object files.
func (p *Program) StaticSymbol(def *defs.Def) string { return p.symbol(def, nil) }

func (p *Program) symbol(def *defs.Def, args types.Args) string {
	if p.paths[def] == "" {
		p.paths[def] = "_" + strings.Map(symbolCharacter, strings.ReplaceAll(def.String(), "::", "."))
	}
	sum := p.hash(types.NewFnDef(def, args))
	return fmt.Sprintf("%s.%x", p.paths[def], sum[:8])
}

// symbolCharacter drops whatever LLVM or the linker would want quoted.
func symbolCharacter(c rune) rune {
	if c == '.' || c == '_' || '0' <= c && c <= '9' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' {
		return c
	}
	return -1
}

// LinkName returns the name under which a function or static is imported or exported, or "" if it is neither.
func LinkName(def *defs.Def) string {
	if name, found := def.Attrs.Value("export_name"); found {
		return name
	}
	if name, found := def.Attrs.Value("link_name"); found && def.Foreign != nil {
		return name
	}
	if lang, _ := def.Attrs.Value("lang"); lang == "panic_impl" || def.Attrs.Has("panic_handler") {
		return "rust_begin_unwind"
	}
	if def.Foreign != nil || def.Attrs.Has("no_mangle") || def.Attrs.Has("rustc_std_internal_symbol") {
		return def.Name
	}
	return ""
}

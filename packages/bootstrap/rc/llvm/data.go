// Statics and constant memory.

package llvm

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strings"

	"rc/defs"
	"rc/layout"
	"rc/mono"
	"rc/syntax"
)

// address returns the address of a mono.Pointer's target, for use in a symbol's definition.
func (g *Generator) address(user *Symbol, target any) register {
	switch target := target.(type) {
	case *mono.Instance:
		return user.use(g.function(target))
	case *defs.Def:
		return user.use(g.static(target))
	case *mono.Vtable:
		return g.address(user, g.program.VtableMemory(target))
	}
	memory := target.(*mono.Memory)
	if len(memory.Bytes) == 0 { // As in rustc, its address is its alignment.
		return literal(layout.Scalar{Size: layout.Word, Class: layout.Pointer}, syntax.U128(uint64(memory.Align)))
	}
	if g.symbols[memory] == nil {
		g.symbols[memory] = g.defineMemory(memory, fmt.Sprintf("%s.%d", user.Name, len(user.uses)))
	}
	return user.use(g.symbols[memory])
}

// defineMemory names a constant by its content, so that equal ones are one symbol. Mutable memory keeps the given name.
func (g *Generator) defineMemory(memory *mono.Memory, name string) *Symbol {
	s := &Symbol{Name: name, declaration: "@%s = external dso_local global i8\n"}
	content, kind := g.initializer(s, memory), "global"
	if !memory.Mutable {
		sum := sha256.Sum256([]byte(content))
		s.Name, kind = fmt.Sprintf("const.%x", sum[:16]), "constant"
	}
	if g.symbols[s.Name] == nil {
		s.definition = fmt.Sprintf("@%s = dso_local %s %s\n", s.Name, kind, content)
		g.symbols[s.Name] = s
	}
	return g.symbols[s.Name]
}

func (g *Generator) defineStatic(s *Symbol) {
	var content string
	if def := s.Static; def.Foreign == nil {
		content = g.initializer(s, g.constants.Static(def))
	} else { // With #[linkage], the static holds the foreign symbol's address, or null.
		content = s.use(g.external(mono.LinkName(def), "declare extern_weak void @%s()\n")).String()
	}
	if section, found := s.Static.Attrs.Value("link_section"); found {
		content += ", section " + quote([]byte(section))
	}
	s.definition = fmt.Sprintf("@%s = dso_local %s %s\n", s.Name, storage(s.Static), content)
}

// initializer writes memory as a packed struct of byte arrays and addresses.
func (g *Generator) initializer(user *Symbol, memory *mono.Memory) string {
	var parts []register
	done := 0
	for _, pointer := range memory.Pointers {
		parts = append(appendBytes(parts, memory.Bytes[done:pointer.Offset]), g.pointer(user, memory, pointer))
		done = pointer.Offset + layout.Word
	}
	parts = appendBytes(parts, memory.Bytes[done:])
	kinds := make([]string, len(parts))
	for i, part := range parts {
		kinds[i] = part.kind
	}
	return fmt.Sprintf("<{%s}> <{%s}>, align %d", strings.Join(kinds, ", "), list(parts), memory.Align)
}

func (g *Generator) pointer(user *Symbol, memory *mono.Memory, pointer mono.Pointer) register {
	address := g.address(user, pointer.Target)
	if addend := int64(binary.LittleEndian.Uint64(memory.Bytes[pointer.Offset:])); addend != 0 {
		address.text = fmt.Sprintf("getelementptr (i8, %s, i64 %d)", address, addend)
	}
	return address
}

func appendBytes(parts []register, data []byte) []register {
	if len(data) == 0 {
		return parts
	}
	array := register{fmt.Sprintf("[%d x i8]", len(data)), "zeroinitializer"}
	if bytes.Count(data, []byte{0}) < len(data) {
		array.text = "c" + quote(data)
	}
	return append(parts, array)
}

func quote(data []byte) string {
	const digits = "0123456789ABCDEF"
	text := []byte{'"'}
	for _, c := range data {
		if c < ' ' || c > '~' || c == '"' || c == '\\' {
			text = append(text, '\\', digits[c>>4], digits[c&15])
		} else {
			text = append(text, c)
		}
	}
	return string(append(text, '"'))
}

// constant returns the value that some memory holds: as literals if possible, so that branches on it are decided.
func (f *function) constant(memory *mono.Memory, l *layout.Layout) value {
	v, pointers := value{Layout: l}, memory.Pointers
	for i, scalar := range l.Scalars {
		if len(pointers) > 0 && pointers[0].Offset == scalar.Offset && scalar.Class == layout.Pointer {
			v.parts[i], pointers = f.pointer(f.symbol, memory, pointers[0]), pointers[1:]
			continue
		}
		var data [16]byte
		copy(data[:scalar.Size], memory.Bytes[scalar.Offset:])
		bits := syntax.Uint128{Lo: binary.LittleEndian.Uint64(data[:]), Hi: binary.LittleEndian.Uint64(data[8:])}
		v.parts[i] = literal(scalar, bits)
	}
	if l.InMemory || len(pointers) > 0 {
		return value{Layout: l, base: f.address(f.symbol, memory), readOnly: true}
	}
	return v
}

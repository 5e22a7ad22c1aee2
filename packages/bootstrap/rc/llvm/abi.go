// Calling conventions.
//
// Between Rust functions, a value of one or two scalars is passed in registers, and any other by its address; the
// callee may overwrite it. A result of more than one scalar is written to an address that the caller passes first.
// C functions follow the System V ABI for x86-64.

package llvm

import (
	"fmt"
	"slices"
	"strings"

	"rc/defs"
	"rc/layout"
	"rc/syntax"
	"rc/types"
)

// mode is how a parameter or result is passed.
type mode uint8

const (
	direct   mode = iota // As its scalars.
	indirect             // As its address, and its metadata if it is unsized.
	coerced              // As one LLVM value that holds its bytes: a small struct of C.
)

// passing describes a parameter or result.
type passing struct {
	mode      mode
	kinds     []string // The LLVM types.
	attribute string   // Empty, or with a space before it.
}

// convention describes a function's result, and then each parameter in turn.
type convention struct {
	c, variadic      bool
	result           passing
	integers, floats int // How many of C's argument registers are left.
}

// abiOf returns the ABI that a function declares, and whether it is variadic.
func abiOf(def *defs.Def) (string, bool) {
	if def.Kind != defs.Fn {
		return "", false
	}
	fn := def.Item().Kind.(*syntax.FnItem)
	if def.Foreign != nil {
		return def.Foreign.Kind.(*syntax.ForeignItem).ABI, fn.Variadic
	}
	return fn.ABI, fn.Variadic
}

func (f *function) newConvention(abi string, variadic bool, result *layout.Layout) *convention {
	c := &convention{variadic: variadic, integers: 6, floats: 8}
	switch strings.TrimSuffix(abi, "-unwind") {
	case "", "Rust", "rust-call", "rust-cold":
	case "C", "system", "cdecl", "sysv64":
		c.c = true
	default:
		f.fail("the ABI %q is not supported", abi)
	}
	scratch := *c
	if c.result = scratch.parameter(result); c.result.mode == indirect || len(c.result.kinds) > 1 {
		c.result = passing{mode: indirect, kinds: []string{"ptr"}}
		if c.integers--; c.c {
			c.result.attribute = fmt.Sprintf(" sret([%d x i8])", result.Size)
		}
	}
	return c
}

// returned is the LLVM type of what the function returns in registers.
func (c *convention) returned() string {
	if c.result.mode == indirect || len(c.result.kinds) == 0 {
		return "void"
	}
	return c.result.kinds[0]
}

func (c *convention) parameter(l *layout.Layout) (p passing) {
	switch {
	case l.Tail != nil && l.Tail.Kind == types.Dyn:
		return passing{mode: indirect, kinds: []string{"ptr", "ptr"}}
	case l.Tail != nil:
		return passing{mode: indirect, kinds: []string{"ptr", "i64"}}
	case c.c && l.Size > 0:
		return c.parameterOfC(l)
	case l.InMemory:
		return passing{mode: indirect, kinds: []string{"ptr"}}
	}
	for _, scalar := range l.Scalars {
		p.kinds = append(p.kinds, kindOf(scalar))
	}
	return p
}

// parameterOfC passes a struct in registers if it has at most two words and they all fit, and else on the stack.
func (c *convention) parameterOfC(l *layout.Layout) passing {
	const byAddress = "rustc_pass_indirectly_in_non_rustic_abis" // In core, only `VaList` has it.
	if t := l.Type; t != nil && t.IsStruct() && t.Def.Attrs.Has(byAddress) {
		syntax.Fail(t.Def, "`%s` is not supported in a C signature, because of its attribute `%s`", t, byAddress)
	}
	onStack := passing{indirect, []string{"ptr"}, fmt.Sprintf(" byval([%d x i8]) align %d", l.Size, max(l.Align, 8))}
	var classes [2]string
	if l.Size > 2*layout.Word || !classify(l, 0, &classes) {
		return onStack
	}
	fields := strings.Join(slices.DeleteFunc(classes[:], func(class string) bool { return class == "" }), ", ")
	integers, floats := c.integers-strings.Count(fields, "i64"), c.floats-strings.Count(fields, "double")
	fits := integers >= 0 && floats >= 0
	if fits {
		c.integers, c.floats = integers, floats
	}
	switch isScalar := len(l.Scalars) == 1 && l.Scalars[0].Size == l.Size; {
	case isScalar && l.Size < 4 && l.Scalars[0].Class != layout.Float:
		return passing{direct, []string{kindOf(l.Scalars[0])}, bySign(l.Scalars[0], " signext", " zeroext")}
	case isScalar:
		return passing{mode: direct, kinds: []string{kindOf(l.Scalars[0])}}
	case fits:
		return passing{mode: coerced, kinds: []string{"{" + fields + "}"}}
	}
	return onStack
}

// classify makes a word "double" if it holds only floats, and "i64" if it holds anything else.
// It reports whether all scalars are aligned.
func classify(l *layout.Layout, offset int, classes *[2]string) bool {
	aligned, scalars := true, l.Scalars
	if l.InMemory && l.Tag != nil {
		scalars = []layout.Scalar{l.Tag.Scalar}
	}
	for _, scalar := range scalars {
		start := offset + scalar.Offset
		aligned = aligned && start%scalar.Size == 0
		for i := start / layout.Word; i*layout.Word < start+scalar.Size; i++ {
			if scalar.Class != layout.Float {
				classes[i] = "i64"
			} else if classes[i] == "" {
				classes[i] = "double"
			}
		}
	}
	if !l.InMemory {
		return aligned
	}
	for i := range l.Count {
		aligned = aligned && classify(l.Elem, offset+i*l.Elem.Size, classes)
	}
	for _, variant := range l.Variants {
		for _, field := range variant.Fields {
			aligned = aligned && classify(field.Layout, offset+field.Offset, classes)
		}
	}
	return aligned
}

// send returns the registers that pass a value.
func (f *function) send(v value, how passing) []register {
	switch how.mode {
	case indirect:
		if v.needsCopy() {
			v = f.copyOf(v)
		}
		return []register{f.addressOf(v, 0), v.metadata}[:len(how.kinds)]
	case coerced:
		words := f.twoWords(v.Layout)
		f.store(words, v)
		return []register{f.read(how.kinds[0], words.base)}
	}
	parts := f.load(v).parts
	return parts[:len(how.kinds)]
}

// receive is the inverse of send.
func (f *function) receive(l *layout.Layout, how passing, registers ...register) value {
	switch how.mode {
	case indirect:
		return value{Layout: l, base: registers[0], metadata: registers[len(registers)-1]}
	case coerced:
		words := f.twoWords(l)
		f.write(words.base, registers[0])
		return words
	}
	return inRegisters(l, registers...)
}

func (f *function) twoWords(l *layout.Layout) value {
	return value{Layout: l, base: f.alloca(2*layout.Word, 2*layout.Word)}
}

// appendTo adds registers to a list of parameters or arguments, with their attribute.
func (p passing) appendTo(all, registers []register) []register {
	for _, r := range registers {
		all = append(all, register{r.kind + p.attribute, r.text})
	}
	return all
}

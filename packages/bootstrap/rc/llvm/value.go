// Values, and how they move between registers and memory.

package llvm

import (
	"fmt"
	"strconv"
	"strings"

	"rc/layout"
	"rc/syntax"
)

// register is an operand of an instruction: its LLVM type, and a name or constant.
type register struct{ kind, text string }

func (r register) String() string { return r.kind + " " + r.text }

// isLiteral reports whether r is a known integer. Those are always written without a sign, so equal ones look alike.
func (r register) isLiteral() bool { return '0' <= r.text[0] && r.text[0] <= '9' }

// with returns a number of r's type.
func (r register) with(n int) register { return register{r.kind, strconv.Itoa(n)} }

func word(n int) register { return register{"i64", strconv.FormatUint(uint64(n), 10)} }

func list(registers []register) string {
	texts := make([]string, len(registers))
	for i, r := range registers {
		texts[i] = r.String()
	}
	return strings.Join(texts, ", ")
}

// LLVM's types, by size. A bool is an i8.
var (
	integers = [...]string{1: "i8", 2: "i16", 4: "i32", 8: "i64", 16: "i128"}
	floats   = [...]string{2: "half", 4: "float", 8: "double", 16: "fp128"}
)

func kindOf(scalar layout.Scalar) string {
	switch scalar.Class {
	case layout.Pointer:
		return "ptr"
	case layout.Float:
		return floats[scalar.Size]
	}
	return integers[scalar.Size]
}

func literal(scalar layout.Scalar, bits syntax.Uint128) register {
	r := register{kindOf(scalar), bits.Truncate(scalar.Width()).String()}
	switch scalar.Class {
	case layout.Pointer:
		r.text = "inttoptr (i64 " + r.text + " to ptr)"
	case layout.Float:
		r.text = fmt.Sprintf("bitcast (%s %s to %s)", integers[scalar.Size], r.text, r.kind)
	}
	return r
}

// value is a Rust value or place. It is either in registers, or in memory at base + offset.
type value struct {
	*layout.Layout
	parts    [2]register // One for each of the layout's scalars.
	base     register
	offset   int
	metadata register // The length or vtable of an unsized place.
	readOnly bool     // It is in a constant.
	aligned  int      // Inside a packed struct: the alignment that is certain. Otherwise 0.
}

// needsCopy reports whether a callee, which may write to the value and borrow it, cannot be given its address.
func (v value) needsCopy() bool {
	return v.readOnly || v.Tail == nil && 0 < v.aligned && v.aligned < v.Align
}

func (v value) hasAddress() bool { return v.base.text != "" }

func inRegisters(l *layout.Layout, parts ...register) value {
	v := value{Layout: l}
	copy(v.parts[:len(l.Scalars)], parts)
	return v
}

// at returns the part of a value that has the given offset and layout.
func (v value) at(offset int, l *layout.Layout) value {
	if v.hasAddress() {
		v.offset += offset
	} else if len(v.Scalars) > 0 && v.Scalars[0].Offset < offset {
		v.parts[0] = v.parts[1]
	}
	v.Layout = l
	return v
}

// slotPrefix begins the name of a stack slot, and no other.
const slotPrefix = "%s"

// alloca reserves memory in the function's frame.
func (f *function) alloca(size, align int) register {
	slot := register{"ptr", f.newName(slotPrefix)}
	f.slots = fmt.Appendf(f.slots, "%s = alloca [%d x i8], align %d\n", slot.text, size, align)
	return slot
}

func (f *function) temporary(l *layout.Layout) value {
	if l.Tail != nil {
		f.fail("a local of the unsized type `%s` is not supported", l.Type)
	}
	return value{Layout: l, base: f.alloca(l.Size, l.Align)}
}

func (f *function) copyOf(v value) value {
	copied := f.temporary(v.Layout)
	f.store(copied, v)
	return copied
}

// inMemory returns a value that has an address.
func (f *function) inMemory(v value) value {
	if v.hasAddress() {
		return v
	}
	return f.copyOf(v)
}

// addressOf returns the address of a byte in a value.
func (f *function) addressOf(v value, offset int) register {
	v = f.inMemory(v)
	return f.advance(v.base, word(v.offset+offset), 1)
}

// advance adds a number of elements to an address.
func (f *function) advance(address, count register, size int) register {
	switch {
	case count.text == "0":
		return address
	case size == 1:
		return f.compute("ptr", "getelementptr i8, %s, %s", address, count)
	}
	return f.compute("ptr", "getelementptr [%d x i8], %s, %s", size, address, count)
}

// stored describes the latest store, which ends at an offset in the function's code.
type stored struct {
	address, value register
	end            int
}

// read loads a scalar, unless the last instruction has stored it.
func (f *function) read(kind string, address register) register {
	if last := f.lastStore; last.end == len(f.code) && last.address == address && last.value.kind == kind {
		return last.value
	}
	return f.compute(kind, "load %s, %s, align 1", kind, address)
}

func (f *function) write(address, r register) {
	if r.text != "undef" {
		f.emit("store %s, %s, align 1", r, address)
		f.lastStore = stored{address, r, len(f.code)}
	}
}

// part returns one scalar of a value.
func (f *function) part(v value, scalar layout.Scalar) register {
	if v.hasAddress() {
		return f.read(kindOf(scalar), f.addressOf(v, scalar.Offset))
	}
	return v.at(scalar.Offset, nil).parts[0]
}

// scalar returns a number, or the address in a pointer.
func (f *function) scalar(v value) register { return f.part(v, v.Scalars[0]) }

// load puts a value in registers, if it fits.
func (f *function) load(v value) value {
	if v.InMemory || !v.hasAddress() {
		return v
	}
	loaded := value{Layout: v.Layout}
	for i, scalar := range v.Scalars {
		loaded.parts[i] = f.part(v, scalar)
	}
	return loaded
}

// store copies a value to memory. The two may be the same place, which LLVM's memcpy allows.
func (f *function) store(target, v value) {
	switch {
	case v.base == target.base && v.offset == target.offset:
	case v.InMemory:
		f.copyBytes("memcpy", f.addressOf(target, 0), f.addressOf(v, 0), word(v.Size))
	default:
		v = f.load(v)
		for i, scalar := range v.Scalars {
			f.write(f.addressOf(target, scalar.Offset), v.parts[i])
		}
	}
}

func (f *function) copyBytes(operation string, to, from, size register) {
	f.emit("call void @llvm.%s.p0.p0.i64(%s, %s, %s, i1 0)", operation, to, from, size)
}

func (f *function) fillBytes(to, with, size register) {
	f.emit("call void @llvm.memset.p0.i64(%s, %s, %s, i1 0)", to, with, size)
}

// blank returns a value without content, to be filled in by set. It is the target itself, if that is in memory.
func blank(target value) value {
	for i, scalar := range target.Scalars {
		target.parts[i] = register{kindOf(scalar), "undef"}
	}
	return target
}

// set changes the part of a value at an offset.
func (f *function) set(v *value, offset int, part value) {
	if v.hasAddress() {
		f.store(v.at(offset, part.Layout), part)
		return
	}
	for _, scalar := range part.Scalars {
		f.setScalar(v, offset+scalar.Offset, f.part(part, scalar))
	}
}

func (f *function) setScalar(v *value, offset int, r register) {
	switch {
	case v.hasAddress():
		f.write(f.addressOf(*v, offset), r)
	case v.Scalars[0].Offset == offset:
		v.parts[0] = r
	default:
		v.parts[1] = r
	}
}

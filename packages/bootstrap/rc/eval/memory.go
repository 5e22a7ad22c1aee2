// This file reads and writes untyped memory.

package eval

import (
	"encoding/binary"
	"slices"
	"sort"

	"rc/defs"
	"rc/layout"
	"rc/mono"
	"rc/syntax"
)

// scalar is a number, or an address: an offset from one of the targets that a mono.Pointer can have.
type scalar struct {
	bits   syntax.Uint128
	target any
}

func word(n int) scalar { return scalar{bits: syntax.U128(uint64(n))} }

func (s scalar) int() int { return int(s.bits.Lo) }

func (s scalar) plus(offset int) scalar { return scalar{word(s.int() + offset).bits, s.target} }

// region is a range of bytes in one allocation.
type region struct {
	*mono.Memory
	start, end int
}

func (e *Evaluator) region(address scalar, size int) region {
	if size == 0 {
		return region{Memory: &mono.Memory{}}
	}
	r := region{start: address.int(), end: address.int() + size}
	switch target := address.target.(type) {
	case *mono.Memory:
		r.Memory = target
	case *mono.Vtable:
		r.Memory = e.program.VtableMemory(target)
	case *defs.Def:
		r.Memory = e.Static(target)
	}
	if r.Memory == nil || r.start < 0 || r.end < r.start || r.end > len(r.Bytes) {
		fail("a constant uses memory outside any allocation")
	}
	return r
}

func (r region) bytes() []byte { return r.Bytes[r.start:r.end] }

// overlapping returns the range of the allocation's pointers that have a byte in the region.
func (r region) overlapping() (first, after int) {
	from := func(offset int) int {
		return sort.Search(len(r.Pointers), func(i int) bool { return r.Pointers[i].Offset >= offset })
	}
	return from(r.start - layout.Word + 1), from(r.end)
}

// pointers returns a copy of the region's pointers, with offsets as if the region began at start.
func (r region) pointers(start int) (found []mono.Pointer) {
	first, after := r.overlapping()
	for _, p := range r.Pointers[first:after] {
		if p.Offset < r.start || p.Offset+layout.Word > r.end {
			fail("a constant reads only a part of an address")
		}
		found = append(found, mono.Pointer{Offset: p.Offset - r.start + start, Target: p.Target})
	}
	return found
}

func (r region) setPointers(pointers ...mono.Pointer) {
	first, after := r.overlapping()
	r.Pointers = slices.Replace(r.Pointers, first, after, pointers...)
}

func (r region) fill(value byte) {
	r.setPointers()
	for i := r.start; i < r.end; i++ {
		r.Bytes[i] = value
	}
}

func (e *Evaluator) load(address scalar, size int) (value scalar) {
	r := e.region(address, size)
	var buffer [16]byte
	copy(buffer[:], r.bytes())
	value.bits = syntax.Uint128{Lo: binary.LittleEndian.Uint64(buffer[:]), Hi: binary.LittleEndian.Uint64(buffer[8:])}
	if pointers := r.pointers(0); len(pointers) > 0 {
		value.target = pointers[0].Target
	}
	return value
}

// store writes the low bytes of a scalar.
func (e *Evaluator) store(address scalar, size int, value scalar) {
	r := e.region(address, size)
	var buffer [16]byte
	binary.LittleEndian.PutUint64(buffer[:], value.bits.Lo)
	binary.LittleEndian.PutUint64(buffer[8:], value.bits.Hi)
	copy(r.bytes(), buffer[:])
	if value.target == nil {
		r.setPointers()
	} else {
		r.setPointers(mono.Pointer{Offset: r.start, Target: value.target})
	}
}

// copy copies bytes with their pointers. The two ranges may overlap.
func (e *Evaluator) copy(to, from scalar, size int) {
	dest, source := e.region(to, size), e.region(from, size)
	dest.setPointers(source.pointers(dest.start)...)
	copy(dest.bytes(), source.bytes())
}

// The intrinsics for control, types, pointers and memory.

package llvm

import (
	"strconv"
	"strings"

	"rc/layout"
	"rc/mono"
	"rc/syntax"
	"rc/types"
)

// intrinsic is a call of an intrinsic. Each of its methods implements a group, and reports whether it knew the name.
type intrinsic struct {
	*function
	name     string
	generics types.Args
	at       syntax.Span
	args     []value
	result   value // At first, the call's target.
}

// intrinsic writes an intrinsic in line. If it returns false, the caller uses the body that core gives it.
func (f *function) intrinsic(callee *mono.Instance, c call) (value, bool) {
	if memory := f.program.TypeConstant(callee); memory != nil {
		return f.constant(memory, c.target.Layout), true
	}
	in := &intrinsic{f, callee.Def.Name, callee.Args, c.at, c.args, c.target}
	done := in.control() || in.types() || in.pointers() || in.memory() || in.integers() || in.floats() || in.atomics()
	return in.result, done
}

// arg returns a scalar argument.
func (in *intrinsic) arg(i int) register { return in.scalar(in.args[i]) }

// subject returns the layout of the first generic argument.
func (in *intrinsic) subject() *layout.Layout { return in.layout(in.generics[0]) }

// pointee returns the place that the first argument points to.
func (in *intrinsic) pointee() value { return in.deref(in.args[0], in.subject()) }

// bytes returns the size of as many subjects as an argument says.
func (in *intrinsic) bytes(i int) register {
	return in.operate("mul", in.arg(i), word(in.subject().Size))
}

func (in *intrinsic) give(parts ...register) { in.result = inRegisters(in.result.Layout, parts...) }

func (in *intrinsic) control() bool {
	switch in.name {
	case "assume", "cold_path", "forget", "assert_zero_valid", "assert_mem_uninitialized_valid":
	case "abort", "unreachable":
		in.emit("call void @llvm.trap()")
	case "assert_inhabited":
		if in.subject().Uninhabited {
			in.emit("call void @llvm.trap()")
		}
	case "breakpoint":
		in.emit("call void @llvm.debugtrap()")
	case "ub_checks", "overflow_checks", "is_val_statically_known":
		in.give(register{"i8", "0"})
	case "black_box":
		in.result = in.inMemory(in.args[0])
		in.barrier(in.result)
	case "caller_location":
		in.give(in.location(in.at))
	case "catch_unwind": // Panics abort, so there is nothing to catch.
		in.emit("call void %s(%s)", in.arg(0).text, in.arg(1))
		in.give(register{"i32", "0"})
	case "const_eval_select":
		spread := call{at: in.at, target: in.result}
		for _, field := range in.args[0].Variants[0].Fields {
			spread.args = append(spread.args, in.args[0].at(field.Offset, field.Layout))
		}
		in.result = in.call(in.args[2], spread)
	default:
		return false
	}
	return true
}

// barrier makes LLVM assume that a place is read and written here.
func (f *function) barrier(place value) {
	f.emit(`call void asm sideeffect "", "r,~{memory}"(%s)`, f.addressOf(place, 0))
}

func (in *intrinsic) types() bool {
	switch in.name {
	case "transmute", "transmute_unchecked":
		if in.name == "transmute_unchecked" && in.args[0].Size != in.result.Size { // Valid if it never runs.
			in.emit("call void @llvm.trap()")
			in.result = blank(in.result)
		} else {
			in.result = in.transmute(in.args[0], in.result.Layout)
		}
	case "discriminant_value":
		in.give(in.discriminant(in.pointee(), in.result.Scalars[0]))
	case "size_of_val":
		size, _ := in.sizeAndAlign(in.subject(), in.pointee().metadata)
		in.give(size)
	case "align_of_val":
		_, align := in.sizeAndAlign(in.subject(), in.pointee().metadata)
		in.give(align)
	case "vtable_size":
		in.give(in.vtableWord("i64", in.arg(0), mono.SizeSlot))
	case "vtable_align":
		in.give(in.vtableWord("i64", in.arg(0), mono.AlignSlot))
	case "offset_of":
		in.give(word(in.subject().Variants[in.knownArg(0)].Fields[in.knownArg(1)].Offset))
	default:
		return false
	}
	return true
}

func (in *intrinsic) knownArg(i int) int {
	n, err := strconv.Atoi(in.arg(i).text)
	if err != nil {
		syntax.Fail(in.at, "the arguments of `%s` must be constants", in.name)
	}
	return n
}

func (in *intrinsic) pointers() bool {
	switch in.name {
	case "offset", "arith_offset", "slice_get_unchecked":
		in.give(in.advance(in.arg(0), in.arg(1), in.layout(in.result.Type.Elem()).Size))
	case "ptr_offset_from", "ptr_offset_from_unsigned":
		pointer := in.args[0].Scalars[0]
		distance := in.operate("sub", in.convert(in.arg(0), pointer, usize), in.convert(in.arg(1), pointer, usize))
		in.give(in.operate("sdiv exact", distance, word(max(1, in.subject().Size))))
	case "ptr_mask":
		in.give(in.builtin("ptr", "ptrmask", in.arg(0), in.arg(1)))
	case "aggregate_raw_ptr":
		in.give(in.arg(0), in.load(in.args[1]).parts[0])
	case "ptr_metadata":
		in.give(in.load(in.args[0]).parts[1])
	default:
		return false
	}
	return true
}

func (in *intrinsic) memory() bool {
	switch strings.TrimPrefix(in.name, "unaligned_") {
	case "read_via_copy":
		in.result = in.pointee()
	case "write_via_move":
		in.store(in.pointee(), in.args[1])
	case "volatile_load":
		in.barrier(in.pointee())
		in.result = in.copyOf(in.pointee())
		in.barrier(in.result)
	case "volatile_store", "nontemporal_store":
		in.store(in.pointee(), in.args[1])
		in.barrier(in.pointee())
	case "typed_swap_nonoverlapping":
		a, b := in.pointee(), in.deref(in.args[1], in.subject())
		if a.InMemory { // It may be too large for the stack.
			return false
		}
		saved := in.load(a)
		in.store(a, b)
		in.store(b, saved)
	case "copy_nonoverlapping":
		in.copyBytes("memcpy", in.arg(1), in.arg(0), in.bytes(2))
	case "copy":
		in.copyBytes("memmove", in.arg(1), in.arg(0), in.bytes(2))
	case "write_bytes":
		in.fillBytes(in.arg(0), in.arg(1), in.bytes(2))
	case "compare_bytes":
		in.give(in.memcmp(in.arg(2)))
	case "raw_eq":
		order := in.memcmp(word(in.subject().Size))
		in.give(in.boolean(in.compare("eq", order, order.with(0))))
	default:
		return false
	}
	return true
}

func (in *intrinsic) memcmp(size register) register {
	memcmp := in.symbol.use(in.external("memcmp", externalFunction))
	return in.compute("i32", "call i32 %s(%s, %s, %s)", memcmp.text, in.arg(0), in.arg(1), size)
}

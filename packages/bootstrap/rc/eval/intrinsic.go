// This file has the intrinsics for types, pointers and memory.

package eval

import (
	"bytes"

	"rc/types"
)

// intrinsic performs the call of an intrinsic. It reports false if the intrinsic's own body is to run instead.
func (c call) intrinsic() bool {
	name := c.callee.Def.Name
	// A pointer's size is known even if its type is generic. Nothing else about such a type is.
	if c.callee.Args.Flags()&types.HasParam != 0 && name != "size_of" && name != "align_of" {
		fail("the result of %v depends on a generic parameter", c.callee)
	}
	if constant := c.program.TypeConstant(c.callee); constant != nil {
		c.copy(c.result.address, scalar{target: constant}, c.result.Size)
		return true
	}
	return c.valueIntrinsic(name) || c.pointerIntrinsic(name) || c.memoryIntrinsic(name) ||
		c.arithmeticIntrinsic(name) || c.floatIntrinsic(name)
}

func (c call) valueIntrinsic(name string) bool {
	switch name {
	case "forget", "assert_inhabited", "assert_zero_valid", "assert_mem_uninitialized_valid":
	case "transmute", "transmute_unchecked", "black_box":
		if from, to := c.args[0], c.result; from.Size != to.Size {
			fail("cannot transmute %v (%d bytes) to %v (%d bytes)", from.Type, from.Size, to.Type, to.Size)
		}
		c.assign(c.result, c.args[0])
	case "size_of_val":
		size, _ := c.sizeAndAlign(c.deref(c.args[0]))
		c.setInt(c.result, size)
	case "align_of_val":
		_, align := c.sizeAndAlign(c.deref(c.args[0]))
		c.setInt(c.result, align)
	case "offset_of":
		variant := c.program.Layouts.Of(c.callee.Args[0]).Variants[c.int(c.args[0])]
		c.setInt(c.result, variant.Fields[c.int(c.args[1])].Offset)
	case "discriminant_value":
		c.setBits(c.result, c.discriminant(c.deref(c.args[0])))
	case "caller_location":
		c.setPointer(c.result, scalar{target: c.program.Location(c.at)}, scalar{})
	case "size_of_type_id", "type_id_vtable", "type_of": // Their bodies in core only panic.
		fail("the intrinsic `%s` is not supported", name)
	case "const_eval_select":
		tuple := c.args[0]
		c.callee, c.args = c.function(c.args[1]), nil
		for i := range tuple.Type.Args {
			c.args = append(c.args, tuple.field(0, i))
		}
		c.perform()
	default:
		return false
	}
	return true
}

func (c call) pointerIntrinsic(name string) bool {
	switch name {
	case "offset", "arith_offset":
		pointee := c.deref(c.args[0])
		c.setPointer(c.result, pointee.address.plus(c.int(c.args[1])*pointee.Size), scalar{})
	case "slice_get_unchecked":
		c.setPointer(c.result, c.deref(c.args[0]).element(c.int(c.args[1])).address, scalar{})
	case "ptr_offset_from", "ptr_offset_from_unsigned":
		end, start := c.deref(c.args[0]), c.deref(c.args[1])
		if end.address.target != start.address.target {
			fail("a constant subtracts addresses of different allocations")
		}
		c.setInt(c.result, (end.address.int()-start.address.int())/start.Size)
	case "aggregate_raw_ptr":
		address, _ := c.pointer(c.args[0])
		c.setPointer(c.result, address, c.load(c.args[1].address, c.args[1].Size))
	case "ptr_metadata":
		_, metadata := c.pointer(c.args[0])
		c.store(c.result.address, c.result.Size, metadata)
	case "const_allocate":
		c.setPointer(c.result, newMemory(c.int(c.args[0]), c.int(c.args[1])), scalar{})
	default:
		return false
	}
	return true
}

func (c call) memoryIntrinsic(name string) bool {
	pointee := func(arg int) place { return c.deref(c.args[arg]) }
	compare := func(size int) int {
		return bytes.Compare(c.region(pointee(0).address, size).bytes(), c.region(pointee(1).address, size).bytes())
	}
	switch name {
	case "read_via_copy":
		c.assign(c.result, pointee(0))
	case "write_via_move":
		c.assign(pointee(0), c.args[1])
	case "copy", "copy_nonoverlapping":
		c.copy(pointee(1).address, pointee(0).address, pointee(0).Size*c.int(c.args[2]))
	case "write_bytes":
		c.region(pointee(0).address, pointee(0).Size*c.int(c.args[2])).fill(byte(c.int(c.args[1])))
	case "typed_swap_nonoverlapping":
		first := c.duplicate(pointee(0))
		c.assign(pointee(0), pointee(1))
		c.assign(pointee(1), first)
	case "raw_eq":
		c.setBool(c.result, compare(pointee(0).Size) == 0)
	case "compare_bytes":
		c.setInt(c.result, compare(c.int(c.args[2])))
	default:
		return false
	}
	return true
}

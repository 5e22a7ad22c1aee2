// The intrinsics for integers, floats and atomic memory.

package llvm

import (
	"strings"

	"rc/layout"
	"rc/syntax"
)

// operators has the intrinsics that are an operator. LLVM is not told what their callers promise.
var operators = map[string]syntax.Op{
	"wrapping_add": syntax.Add, "unchecked_add": syntax.Add, "fadd_fast": syntax.Add, "fadd_algebraic": syntax.Add,
	"wrapping_sub": syntax.Sub, "unchecked_sub": syntax.Sub, "fsub_fast": syntax.Sub, "fsub_algebraic": syntax.Sub,
	"wrapping_mul": syntax.Mul, "unchecked_mul": syntax.Mul, "fmul_fast": syntax.Mul, "fmul_algebraic": syntax.Mul,
	"exact_div": syntax.Div, "unchecked_div": syntax.Div, "fdiv_fast": syntax.Div, "fdiv_algebraic": syntax.Div,
	"unchecked_rem": syntax.Rem, "frem_fast": syntax.Rem, "frem_algebraic": syntax.Rem,
	"unchecked_shl": syntax.Shl, "unchecked_shr": syntax.Shr, "disjoint_bitor": syntax.BitOr,
}

func (in *intrinsic) integers() bool {
	if len(in.args) == 0 || len(in.args[0].Scalars) == 0 {
		return false
	}
	integer := in.args[0].Scalars[0]
	kind, sign := kindOf(integer), bySign(integer, "s", "u")
	switch name := strings.TrimSuffix(in.name, "_nonzero"); name {
	case "add_with_overflow", "sub_with_overflow", "mul_with_overflow":
		in.giveWithFlag(kind, in.builtin("{"+kind+", i1}", sign+name[:3]+".with.overflow", in.arg(0), in.arg(1)))
	case "saturating_add", "saturating_sub":
		in.give(in.builtin(kind, sign+strings.TrimPrefix(name, "saturating_")+".sat", in.arg(0), in.arg(1)))
	case "ctpop":
		in.give(in.convert(in.builtin(kind, name, in.arg(0)), integer, u32))
	case "ctlz", "cttz":
		in.give(in.convert(in.builtin(kind, name, in.arg(0), register{"i1", "0"}), integer, u32))
	case "bswap", "bitreverse":
		if in.result = in.args[0]; name != "bswap" || integer.Size > 1 {
			in.give(in.builtin(kind, name, in.arg(0)))
		}
	case "rotate_left":
		in.give(in.builtin(kind, "fshl", in.arg(0), in.arg(0), in.convert(in.arg(1), u32, integer)))
	case "rotate_right":
		in.give(in.builtin(kind, "fshr", in.arg(0), in.arg(0), in.convert(in.arg(1), u32, integer)))
	case "three_way_compare":
		a, b := in.args[0], in.args[1]
		in.give(in.operate("sub", in.binary(syntax.Gt, a, b), in.binary(syntax.Lt, a, b)))
	default:
		op, found := operators[name]
		if found {
			in.give(in.binary(op, in.args[0], in.args[1]))
		}
		return found
	}
	return true
}

// giveWithFlag returns LLVM's {T, i1} as (T, bool).
func (in *intrinsic) giveWithFlag(kind string, pair register) {
	in.give(in.compute(kind, "extractvalue %s, 0", pair), in.boolean(in.compute("i1", "extractvalue %s, 1", pair)))
}

// floats implements the intrinsics whose names are LLVM's, followed by the type's.
func (in *intrinsic) floats() bool {
	if len(in.args) == 0 || !in.args[0].Type.IsFloat() {
		return false
	}
	switch name := strings.TrimSuffix(in.name, in.args[0].Type.Name); name {
	case "float_to_int_unchecked":
		in.give(in.convert(in.arg(0), in.args[0].Scalars[0], in.result.Scalars[0]))
	case "round_ties_even_": // Rust never leaves the rounding mode in which rint does that, and musl has no roundeven.
		in.give(in.builtin(floats[in.result.Size], "rint", in.arg(0)))
	case "sqrt", "powi", "pow", "sin", "cos", "exp", "exp2", "log", "log2", "log10", "fma", "fmuladd",
		"floor", "ceil", "trunc", "round", "fabs", "copysign":
		args := make([]register, len(in.args))
		for i := range args {
			args[i] = in.arg(i)
		}
		in.give(in.builtin(args[0].kind, name, args...))
	default:
		return false
	}
	return true
}

// orderings has LLVM's word for each variant of core's AtomicOrdering.
var orderings = [...]string{"monotonic", "release", "acquire", "acq_rel", "seq_cst"}

func (in *intrinsic) atomics() bool {
	name, found := strings.CutPrefix(in.name, "atomic_")
	if !found {
		return false
	}
	switch ordering := orderings[in.generics.Last().Bits.Lo]; name {
	case "fence":
		in.emit("fence %s", ordering)
	case "singlethreadfence":
		in.emit(`fence syncscope("singlethread") %s`, ordering)
	case "load":
		kind := kindOf(in.subject().Scalars[0])
		in.give(in.compute(kind, "load atomic %s, %s %s, align %d", kind, in.arg(0), ordering, in.subject().Size))
	case "store":
		in.emit("store atomic %s, %s %s, align %d", in.arg(1), in.arg(0), ordering, in.subject().Size)
	case "cxchg", "cxchgweak":
		old, success := in.arg(1), orderings[in.generics[1].Bits.Lo]
		pair := in.compute("{"+old.kind+", i1}", "cmpxchg %s, %s, %s %s %s",
			in.arg(0), old, in.arg(2), success, ordering)
		in.giveWithFlag(old.kind, pair)
	default:
		if name == "xadd" || name == "xsub" {
			name = name[1:]
		}
		integer := layout.Scalar{Size: in.subject().Size}
		operand := in.convert(in.arg(1), in.args[1].Scalars[0], integer)
		old := in.compute(operand.kind, "atomicrmw %s %s, %s %s", name, in.arg(0), operand, ordering)
		in.give(in.convert(old, integer, in.result.Scalars[0]))
	}
	return true
}

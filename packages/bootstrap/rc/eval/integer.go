// This file has the operators and intrinsics of integers.

package eval

import (
	"math/big"
	"math/bits"

	"rc/syntax"
	"rc/types"
)

func (p place) width() uint { return uint(8 * p.Size) }

func (p place) signed() bool { return p.Type.Kind == types.Int }

// extended reads an integer, and extends it to 128 bits according to its type.
func (e *Evaluator) extended(p place) syntax.Uint128 {
	if p.signed() {
		return e.bits(p).SignExtend(p.width())
	}
	return e.bits(p)
}

func (e *Evaluator) integer(p place) *big.Int {
	if p.signed() {
		return e.extended(p).SignedBig()
	}
	return e.bits(p).Big()
}

func (e *Evaluator) order(left, right place) int {
	if left.signed() {
		return e.extended(left).CmpSigned(e.extended(right))
	}
	return e.bits(left).Cmp(e.bits(right))
}

var exactOperators = map[syntax.Op]func(result, x, y *big.Int) *big.Int{
	syntax.Add: (*big.Int).Add, syntax.Sub: (*big.Int).Sub, syntax.Mul: (*big.Int).Mul,
	syntax.Div: (*big.Int).Quo, syntax.Rem: (*big.Int).Rem,
}

// exact applies an arithmetic operator without any limit on the result.
func (e *Evaluator) exact(op syntax.Op, left, right place) *big.Int {
	if (op == syntax.Div || op == syntax.Rem) && e.bits(right).IsZero() {
		fail("a constant divides by zero")
	}
	return exactOperators[op](new(big.Int), e.integer(left), e.integer(right))
}

// wrapping applies an operator. Only the low bits of the result are meaningful.
func (e *Evaluator) wrapping(op syntax.Op, left, right place) syntax.Uint128 {
	x, y := e.bits(left), e.bits(right)
	shift := uint(y.Lo) % left.width()
	switch op {
	case syntax.Add:
		return x.Add(y)
	case syntax.Sub:
		return x.Sub(y)
	case syntax.Mul:
		return x.Mul(y)
	case syntax.BitAnd:
		return x.And(y)
	case syntax.BitOr:
		return x.Or(y)
	case syntax.BitXor:
		return x.Xor(y)
	case syntax.Shl:
		return x.Shl(shift)
	case syntax.Shr:
		if left.signed() {
			return x.Shr(shift).SignExtend(left.width() - shift)
		}
		return x.Shr(shift)
	}
	return syntax.FromBig(e.exact(op, left, right))
}

// saturate returns the number of p's type that is nearest to n.
func (p place) saturate(n *big.Int) *big.Int {
	least, greatest := new(big.Int), syntax.I128(-1).Truncate(p.width()).Big()
	if p.signed() {
		least.Not(greatest.Rsh(greatest, 1))
	}
	switch {
	case n.Cmp(least) < 0:
		return least
	case n.Cmp(greatest) > 0:
		return greatest
	}
	return n
}

// intrinsicOperators gives the operator that an intrinsic is a form of.
var intrinsicOperators = map[string]syntax.Op{
	"wrapping_add": syntax.Add, "unchecked_add": syntax.Add, "fadd_algebraic": syntax.Add,
	"wrapping_sub": syntax.Sub, "unchecked_sub": syntax.Sub, "fsub_algebraic": syntax.Sub,
	"wrapping_mul": syntax.Mul, "unchecked_mul": syntax.Mul, "fmul_algebraic": syntax.Mul,
	"exact_div": syntax.Div, "unchecked_div": syntax.Div, "fdiv_algebraic": syntax.Div,
	"unchecked_rem": syntax.Rem, "frem_algebraic": syntax.Rem,
	"unchecked_shl": syntax.Shl, "unchecked_shr": syntax.Shr,
	"add_with_overflow": syntax.Add, "sub_with_overflow": syntax.Sub, "mul_with_overflow": syntax.Mul,
	"saturating_add": syntax.Add, "saturating_sub": syntax.Sub,
}

func (c call) arithmeticIntrinsic(name string) bool {
	switch op, known := intrinsicOperators[name]; name {
	case "add_with_overflow", "sub_with_overflow", "mul_with_overflow":
		exact := c.exact(op, c.args[0], c.args[1])
		c.setBits(c.result.field(0, 0), syntax.FromBig(exact))
		c.setBool(c.result.field(0, 1), c.args[0].saturate(exact).Cmp(exact) != 0)
	case "saturating_add", "saturating_sub":
		c.setBits(c.result, syntax.FromBig(c.result.saturate(c.exact(op, c.args[0], c.args[1]))))
	case "three_way_compare":
		c.setInt(c.result, c.order(c.args[0], c.args[1]))
	case "ctpop":
		x := c.bits(c.args[0])
		c.setInt(c.result, bits.OnesCount64(x.Hi)+bits.OnesCount64(x.Lo))
	case "ctlz", "ctlz_nonzero":
		c.setInt(c.result, int(c.args[0].width())-c.bits(c.args[0]).Big().BitLen())
	case "cttz", "cttz_nonzero":
		c.setInt(c.result, int(c.args[0].width())-c.reversed(c.args[0], bits.Reverse64).Big().BitLen())
	case "bswap":
		c.setBits(c.result, c.reversed(c.args[0], bits.ReverseBytes64))
	case "bitreverse":
		c.setBits(c.result, c.reversed(c.args[0], bits.Reverse64))
	default:
		if known {
			c.binary(c.result, op, c.args[0], c.args[1])
		}
		return known
	}
	return true
}

// reversed reads an integer with its bits or bytes in the opposite order.
func (e *Evaluator) reversed(p place, reverse func(uint64) uint64) syntax.Uint128 {
	x := e.bits(p)
	return syntax.Uint128{Hi: reverse(x.Lo), Lo: reverse(x.Hi)}.Shr(128 - p.width())
}

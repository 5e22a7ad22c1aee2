// Arithmetic on 128 bits. Every operation wraps, and signed numbers are in two's complement.

package syntax

import (
	"cmp"
	"math/big"
	"math/bits"
	"strconv"
)

// Uint128 holds the bits of any integer.
type Uint128 struct{ Hi, Lo uint64 }

// U128 extends a number with zeros.
func U128(n uint64) Uint128 { return Uint128{Lo: n} }

// I128 extends a number with its sign.
func I128(n int64) Uint128 { return Uint128{uint64(n >> 63), uint64(n)} }

// FromBig returns the low 128 bits of a number.
func FromBig(n *big.Int) Uint128 {
	low := func(n *big.Int) uint64 { return new(big.Int).And(n, U128(1<<64-1).Big()).Uint64() }
	return Uint128{low(new(big.Int).Rsh(n, 64)), low(n)}
}

// Add returns a + b.
func (a Uint128) Add(b Uint128) Uint128 {
	lo, carry := bits.Add64(a.Lo, b.Lo, 0)
	return Uint128{a.Hi + b.Hi + carry, lo}
}

// Sub returns a - b.
func (a Uint128) Sub(b Uint128) Uint128 { return a.Add(b.Neg()) }

// Mul returns a * b.
func (a Uint128) Mul(b Uint128) Uint128 {
	hi, lo := bits.Mul64(a.Lo, b.Lo)
	return Uint128{hi + a.Hi*b.Lo + a.Lo*b.Hi, lo}
}

// And returns a & b.
func (a Uint128) And(b Uint128) Uint128 { return Uint128{a.Hi & b.Hi, a.Lo & b.Lo} }

// Or returns a | b.
func (a Uint128) Or(b Uint128) Uint128 { return Uint128{a.Hi | b.Hi, a.Lo | b.Lo} }

// Xor returns a ^ b.
func (a Uint128) Xor(b Uint128) Uint128 { return Uint128{a.Hi ^ b.Hi, a.Lo ^ b.Lo} }

// Not inverts every bit.
func (a Uint128) Not() Uint128 { return Uint128{^a.Hi, ^a.Lo} }

// Neg returns -a.
func (a Uint128) Neg() Uint128 { return a.Not().Add(U128(1)) }

// Shl returns a << n.
func (a Uint128) Shl(n uint) Uint128 {
	if n >= 64 {
		return Uint128{Hi: a.Lo << (n - 64)}
	}
	return Uint128{a.Hi<<n | a.Lo>>(64-n), a.Lo << n}
}

// Shr returns a >> n, filled with zeros.
func (a Uint128) Shr(n uint) Uint128 {
	if n >= 64 {
		return Uint128{Lo: a.Hi >> (n - 64)}
	}
	return Uint128{a.Hi >> n, a.Lo>>n | a.Hi<<(64-n)}
}

// Truncate keeps the low bits.
func (a Uint128) Truncate(width uint) Uint128 { return a.And(I128(-1).Shl(width).Not()) }

// SignExtend keeps the low bits, and repeats the highest of them.
func (a Uint128) SignExtend(width uint) Uint128 {
	sign := U128(1).Shl(width - 1)
	return a.Truncate(width).Xor(sign).Sub(sign)
}

// Cmp compares unsigned numbers, and returns -1, 0 or 1.
func (a Uint128) Cmp(b Uint128) int { return cmp.Or(cmp.Compare(a.Hi, b.Hi), cmp.Compare(a.Lo, b.Lo)) }

// CmpSigned compares signed numbers, and returns -1, 0 or 1.
func (a Uint128) CmpSigned(b Uint128) int {
	return cmp.Or(cmp.Compare(int64(a.Hi), int64(b.Hi)), cmp.Compare(a.Lo, b.Lo))
}

// IsZero reports whether no bit is set.
func (a Uint128) IsZero() bool { return a == Uint128{} }

// IsNegative reports whether the highest bit is set.
func (a Uint128) IsNegative() bool { return int64(a.Hi) < 0 }

// Big returns the unsigned value.
func (a Uint128) Big() *big.Int {
	n := new(big.Int).SetUint64(a.Hi)
	return n.Lsh(n, 64).Or(n, new(big.Int).SetUint64(a.Lo))
}

// SignedBig returns the signed value.
func (a Uint128) SignedBig() *big.Int {
	if a.IsNegative() {
		return new(big.Int).Neg(a.Neg().Big())
	}
	return a.Big()
}

// String returns the unsigned value in decimal.
func (a Uint128) String() string {
	if a.Hi == 0 {
		return strconv.FormatUint(a.Lo, 10)
	}
	return a.Big().String()
}

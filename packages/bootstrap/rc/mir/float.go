// This file encodes the four binary formats of IEEE 754 in software, so that no constant depends on the host.

package mir

import (
	"math/big"

	"rc/syntax"
	"rc/types"
)

// FloatFormat gives the widths of a float's fields, in bits.
type FloatFormat struct{ Exponent, Fraction uint }

var floatFormats = map[int]FloatFormat{16: {5, 10}, 32: {8, 23}, 64: {11, 52}, 128: {15, 112}}

// FormatOf returns the format of a float type.
func FormatOf(t *types.Type) FloatFormat { return floatFormats[t.Width()] }

// Sign returns the sign bit.
func (f FloatFormat) Sign() syntax.Uint128 { return syntax.U128(1).Shl(f.Exponent + f.Fraction) }

// NaN returns the positive quiet NaN without a payload.
func (f FloatFormat) NaN() syntax.Uint128 { return f.infinity().Or(syntax.U128(1).Shl(f.Fraction - 1)) }

func (f FloatFormat) infinity() syntax.Uint128 { return syntax.U128(1<<f.Exponent - 1).Shl(f.Fraction) }

// leastExponent returns the power of two that is the smallest subnormal number.
func (f FloatFormat) leastExponent() int { return 2 - 1<<(f.Exponent-1) - int(f.Fraction) }

// Decode returns the exact value of a float, or nil for a NaN.
func (f FloatFormat) Decode(bits syntax.Uint128) *big.Float {
	magnitude := bits.And(f.Sign().Not())
	value := new(big.Float)
	switch magnitude.Cmp(f.infinity()) {
	case 1:
		return nil
	case 0:
		value.SetInf(false)
	default:
		scale := max(magnitude.Shr(f.Fraction).Lo, 1) - 1
		value.SetInt(magnitude.Sub(syntax.U128(scale).Shl(f.Fraction)).Big())
		value.SetMantExp(value, f.leastExponent()+int(scale))
	}
	if magnitude != bits {
		value.Neg(value)
	}
	return value
}

// Encode rounds a number to the nearest float, with ties to even. It takes nil for a NaN.
func (f FloatFormat) Encode(value *big.Float) syntax.Uint128 {
	switch {
	case value == nil:
		return f.NaN()
	case value.Signbit():
		return f.Encode(new(big.Float).Neg(value)).Or(f.Sign())
	case value.Sign() == 0:
		return syntax.Uint128{}
	case value.IsInf() || value.MantExp(nil) > 1<<(f.Exponent-1):
		return f.infinity()
	}
	unit := max(value.MantExp(nil)-1-int(f.Fraction), f.leastExponent())
	significand := RoundToEven(new(big.Float).SetMantExp(value, -unit))
	// The significand's leading bit, and any carry from rounding, add to the exponent.
	return syntax.U128(uint64(unit - f.leastExponent())).Shl(f.Fraction).Add(syntax.FromBig(significand))
}

// Parse encodes a decimal literal.
func (f FloatFormat) Parse(text string) (bits syntax.Uint128, ok bool) {
	exact, ok := new(big.Rat).SetString(text)
	if !ok {
		return bits, false
	}
	// With this many bits, the first rounding cannot create a tie for the second.
	precision := uint(exact.Num().BitLen()+exact.Denom().BitLen()) + 2*f.Fraction
	return f.Encode(new(big.Float).SetPrec(precision).SetRat(exact)), true
}

// RoundToEven returns the integer nearest to a finite number that is not negative.
func RoundToEven(value *big.Float) *big.Int {
	halves, accuracy := new(big.Float).SetMantExp(value, 1).Int(nil)
	whole := new(big.Int).Rsh(halves, 1)
	if halves.Bit(0) == 1 && (accuracy != big.Exact || whole.Bit(0) == 1) {
		whole.Add(whole, big.NewInt(1))
	}
	return whole
}

// This file has the operators and intrinsics of floats. A nil *big.Float is a NaN.

package eval

import (
	"math/big"
	"strings"

	"rc/mir"
	"rc/syntax"
)

// quotientPrecision is more than twice that of an f128, so that rounding a quotient twice does no harm.
// All other results are exact until they are stored.
const quotientPrecision = 256

func exactFloat() *big.Float { return new(big.Float).SetPrec(big.MaxPrec) }

func (e *Evaluator) float(p place) *big.Float { return mir.FormatOf(p.Type).Decode(e.bits(p)) }

func (e *Evaluator) setFloat(p place, x *big.Float) { e.setBits(p, mir.FormatOf(p.Type).Encode(x)) }

func floatArithmetic(op syntax.Op, x, y *big.Float) *big.Float {
	if x == nil || y == nil {
		return nil
	}
	switch {
	case op == syntax.Sub:
		return floatArithmetic(syntax.Add, x, exactFloat().Neg(y))
	case op == syntax.Add && !(x.IsInf() && y.IsInf() && x.Sign() != y.Sign()):
		return exactFloat().Add(x, y)
	case op == syntax.Mul && !(x.IsInf() && y.Sign() == 0) && !(x.Sign() == 0 && y.IsInf()):
		return exactFloat().Mul(x, y)
	case op == syntax.Div && !(x.IsInf() && y.IsInf()) && !(x.Sign() == 0 && y.Sign() == 0):
		return new(big.Float).SetPrec(quotientPrecision).Quo(x, y)
	case op == syntax.Rem && !x.IsInf() && y.Sign() != 0:
		return remainder(x, y)
	}
	return nil
}

func remainder(x, y *big.Float) *big.Float {
	if y.IsInf() {
		return x
	}
	ratio, _ := x.Rat(nil)
	divisor, _ := y.Rat(nil)
	ratio.Quo(ratio, divisor)
	multiple := exactFloat().SetInt(new(big.Int).Quo(ratio.Num(), ratio.Denom()))
	return withSignOf(x, exactFloat().Sub(x, multiple.Mul(multiple, y)))
}

func withSignOf(sign, x *big.Float) *big.Float {
	if x.Signbit() != sign.Signbit() {
		return exactFloat().Neg(x)
	}
	return x
}

// convertFloat casts from or to a float. A cast to an integer saturates, and turns a NaN into 0.
func (e *Evaluator) convertFloat(dest, source place) {
	if !source.Type.IsFloat() {
		e.setFloat(dest, exactFloat().SetInt(e.integer(source)))
		return
	}
	switch x := e.float(source); {
	case dest.Type.IsFloat():
		e.setFloat(dest, x)
	case x == nil:
		e.setInt(dest, 0)
	default:
		whole, _ := x.Int(nil)
		if x.IsInf() {
			whole = new(big.Int).Lsh(big.NewInt(int64(x.Sign())), dest.width())
		}
		e.setBits(dest, syntax.FromBig(dest.saturate(whole)))
	}
}

func (c call) floatIntrinsic(name string) bool {
	if !c.result.Type.IsFloat() {
		return false
	}
	sign := mir.FormatOf(c.result.Type).Sign()
	name = strings.TrimSuffix(name, c.result.Type.Name)
	switch name {
	case "fabs":
		c.setBits(c.result, c.bits(c.args[0]).And(sign.Not()))
	case "copysign":
		c.setBits(c.result, c.bits(c.args[0]).And(sign.Not()).Or(c.bits(c.args[1]).And(sign)))
	case "fma", "fmuladd":
		product := floatArithmetic(syntax.Mul, c.float(c.args[0]), c.float(c.args[1]))
		c.setFloat(c.result, floatArithmetic(syntax.Add, product, c.float(c.args[2])))
	case "floor", "ceil", "trunc", "round", "round_ties_even_":
		c.setFloat(c.result, rounded(name, c.float(c.args[0])))
	default:
		return false
	}
	return true
}

// rounded rounds to an integer, in the way of the intrinsic with this name.
func rounded(name string, x *big.Float) *big.Float {
	if x == nil || x.IsInf() || x.IsInt() {
		return x
	}
	magnitude := exactFloat().Abs(x)
	switch {
	case name == "round_ties_even_":
		magnitude.SetInt(mir.RoundToEven(magnitude))
	case name == "round":
		magnitude.Add(magnitude, big.NewFloat(0.5))
	case name == "floor" && x.Signbit(), name == "ceil" && !x.Signbit():
		magnitude.Add(magnitude, big.NewFloat(1))
	}
	whole, _ := magnitude.Int(nil)
	return withSignOf(x, magnitude.SetInt(whole))
}

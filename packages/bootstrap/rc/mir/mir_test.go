package mir

import (
	"math"
	"strconv"
	"testing"

	"rc/syntax"
	"rc/types"
)

func TestFloatLiteralsRoundAsInIEEE754(t *testing.T) {
	for _, text := range []string{
		"0.0", "1.", "0.1", "16777217", "16777219", "9007199254740993", "9007199254740993.0000000000000000001",
		"1e-45", "7e-46", "1.17549435e-38", "3.40282347e38", "3.4028236e38", "5e-324", "2.4703282292062328e-324",
		"2.2250738585072011e-308", "1.7976931348623157e308", "1.8e308", "010.5",
	} {
		single, _ := strconv.ParseFloat(text, 32)
		double, _ := strconv.ParseFloat(text, 64)
		for float, want := range map[*types.Type]uint64{
			types.F32: uint64(math.Float32bits(float32(single))), types.F64: math.Float64bits(double),
		} {
			if got, _ := FormatOf(float).Parse(text); got != syntax.U128(want) {
				t.Errorf("%s as %v is %#x, not %#x", text, float, got.Lo, want)
			}
		}
	}
	want := syntax.Uint128{Hi: 0x3ffb_9999_9999_9999, Lo: 0x9999_9999_9999_999a}
	if got, _ := FormatOf(types.F128).Parse("0.1"); got != want {
		t.Errorf("0.1 as f128 is %#x", got.Big())
	}
}

func TestDecodingAFloatLosesNothing(t *testing.T) {
	format := FormatOf(types.F16)
	for n := range uint64(1 << 16) {
		value := format.Decode(syntax.U128(n))
		if isNaN := n&0x7fff > 0x7c00; isNaN != (value == nil) || !isNaN && format.Encode(value).Lo != n {
			t.Fatalf("%#x decodes to %v", n, value)
		}
	}
}

func TestSimplifyKeepsEveryReachableStatementAndEndlessLoops(t *testing.T) {
	b := NewBuilder(nil, types.BoolType, types.BoolType)
	result, param := Local(0).Place(), Local(1).Place()
	dead, spin, empty := b.NewBlock(), b.NewBlock(), b.NewBlock()
	b.Enter(b.NewBlock())
	b.Assign(result, &Unary{Op: syntax.Not, Operand: param})
	b.If(param, spin, empty)
	b.Block = dead
	b.Emit(&Drop{Place: param})
	b.Enter(spin)
	b.Goto(spin)
	b.Block = empty
	b.Enter(b.NewBlock())
	b.End(&Return{})
	b.Body.Simplify()
	want := `let _0: bool
let _1: bool
bb0:
    _0 = !_1
    switch _1, 0: bb2, otherwise bb1
bb1:
    goto bb1
bb2:
    return
`
	if got := b.Body.String(); got != want {
		t.Errorf("the graph is\n%s", got)
	}
}

package eval_test

import (
	"encoding/binary"
	"fmt"
	"math"
	"strings"
	"testing"

	"rc/driver"
	"rc/minicore"
	"rc/mono"
	"rc/syntax"
)

const declarations = `
use core::mem::{size_of, transmute};
#[repr(i8)] enum Sign { Minus = -1, Plus = Sign::Minus as i8 + 2 }
union Bytes { whole: u32, parts: [u8; 4] }
struct Tailed<T: ?Sized>(u8, T);
trait Base { fn get(&self) -> u32; }
trait Derived: Base {}
impl Base for u32 { fn get(&self) -> u32 { *self } }
impl Derived for u32 {}
trait Doubled: Sized { const SIZE: usize = 2 * size_of::<Self>(); }
impl<T> Doubled for T {}
static TABLE: [&u8; 2] = [&1, &2];
fn length<T, const N: usize>(_: [T; N]) -> usize { N }
fn fixed<T>() -> usize { length([0; 1 + size_of::<*const T>()]) }
fn endless() -> u8 { endless() }
#[rustc_intrinsic] fn mul_with_overflow<T>(x: T, y: T) -> (T, bool);
#[rustc_intrinsic] fn saturating_sub<T>(x: T, y: T) -> T;
#[rustc_intrinsic] fn type_of() -> u8 { [1][1] }
#[rustc_intrinsic] fn bswap<T>(x: T) -> T;
#[rustc_intrinsic] fn cttz<T>(x: T) -> u32;
#[rustc_intrinsic] fn floorf64(x: f64) -> f64;
#[rustc_intrinsic] fn size_of_val<T: ?Sized>(pointer: *const T) -> usize;
`

// static evaluates the static named TESTED.
func static(t *testing.T, source string) (value *mono.Memory, failure *syntax.Error) {
	names, crate := minicore.Load(t, declarations+source)
	failure = driver.Guard(func() { value = driver.Connect(names).Evaluator.Static(minicore.Find(crate, "TESTED")) })
	return value, failure
}

func TestConstantsHaveTheValuesThatRustDefines(t *testing.T) {
	for _, c := range []struct {
		expression string
		want       int64
	}{
		{"-7 / 2 * 10 + -7 % 2", -31},
		{"-128i8 >> 7i8", -1},
		{"-1i8 as u32", math.MaxUint32},
		{"-1 < 1 && 255u8 > 1", 1},
		{"Sign::Minus", -1},
		{"Sign::Plus", 1},
		{"300.5 as u8", 255},
		{"-1.0 / 0.0", math.MinInt64},
		{"0.0 / 0.0 != 0.0 / 0.0", 1},
		{"floorf64(-7.5 % 2.0)", -2},
		{"transmute::<f32, u32>(1.0 / 3.0)", 0x3eaaaaab},
		{"16777217 as f32", 16777216},
		{"mul_with_overflow(64i8, 2).1 && !mul_with_overflow(-64i8, 2).1", 1},
		{"saturating_sub(-100i8, 100)", -128},
		{"bswap(0x0102u16)", 0x0201},
		{"cttz(0u16) + cttz(8u64)", 19},
		{"Bytes { whole: 0x01020304 }.parts[1]", 3},
		{"{ let mut copy = TABLE; copy[0] = copy[1]; *copy[0] + *TABLE[0] }", 3},
		{"match Some(&5) { Some(n) => *n, None => 0 }", 5},
		{"(&(&Tailed(1, 7u32) as &Tailed<dyn Derived>).1 as &dyn Base).get()", 7},
		{"size_of_val(&Tailed(1, [0u32; 3]) as &Tailed<[u32]>)", 16},
		{"<u32 as Doubled>::SIZE + fixed::<u8>()", 17},
	} {
		value, failure := static(t, "static TESTED: i64 = unsafe { let value = "+c.expression+"; value as i64 };")
		if failure != nil {
			t.Errorf("%s: %v", c.expression, failure)
		} else if got := int64(binary.LittleEndian.Uint64(value.Bytes)); got != c.want {
			t.Errorf("%s is %d, not %d", c.expression, got, c.want)
		}
	}
}

func TestAStaticCanPointToItselfAndToWritableMemory(t *testing.T) {
	value, failure := static(t, "static mut TESTED: (&mut u8, *const ()) = (&mut [5, 6][1], &raw const TESTED.1 as _);")
	if failure != nil {
		t.Fatal(failure)
	}
	if nested := value.Pointers[0].Target.(*mono.Memory); !nested.Mutable || nested.Bytes[value.Bytes[0]] != 6 {
		t.Errorf("the first field points to byte %d of %+v", value.Bytes[0], nested)
	}
	if self := value.Pointers[1]; fmt.Sprint(self.Target) != "test::TESTED" || value.Bytes[self.Offset] != 8 {
		t.Errorf("the second field points to byte %d of %v", value.Bytes[self.Offset], self.Target)
	}
}

func TestAConstantWithoutAValueIsAnErrorWithAPosition(t *testing.T) {
	for expression, want := range map[string]string{
		"[1][1]":                         "panics",
		"const { [()][1] }; 0":           "panics",
		"TESTED":                         "depends on itself",
		"type_of()":                      "`type_of` is not supported",
		"endless()":                      "recurses too deeply",
		"transmute(1u32)":                "cannot transmute",
		"*(8 as *const u8)":              "outside any allocation",
		"transmute::<_, u64>(&1) as u8":  "address as a number",
		"transmute::<_, [u8; 8]>(&1)[0]": "part of an address",
	} {
		_, failure := static(t, "static TESTED: u8 = unsafe { "+expression+" };")
		if failure == nil || !strings.Contains(failure.Message, want) || failure.Span.Lo == 0 {
			t.Errorf("%s fails with %#v", expression, failure)
		}
	}
}

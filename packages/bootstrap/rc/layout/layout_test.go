package layout_test

import (
	"fmt"
	"testing"

	"rc/driver"
	"rc/layout"
	"rc/minicore"
	"rc/syntax"
)

// layoutOf returns the layout of the type that the source names X.
func layoutOf(t *testing.T, source string) *layout.Layout {
	names, crate := minicore.Load(t, source)
	p := driver.Connect(names)
	return p.Program.Layouts.Of(p.Program.Type(p.Items.TypeOf(minicore.Find(crate, "X")), nil))
}

func TestSizesAndOffsetsAreThoseThatUnsafeCodeReliesOn(t *testing.T) {
	for _, test := range []struct {
		source      string
		size, align int
		offsets     string // Of the first variant's fields.
	}{
		{"#[repr(C)] struct X(u8, u32, u16);", 12, 4, "[0 4 8]"},
		{"struct X(u8, u32, u16);", 8, 4, "[4 0 6]"},
		{"struct S<T: ?Sized>(u8, u16, T); type X = S<u64>;", 16, 8, "[2 0 8]"},
		{"#[repr(packed(2))] struct X(u8, u64);", 10, 2, "[0 2]"},
		{"#[repr(align(32))] struct X(u8);", 32, 32, "[0]"},
		{"struct X(u8, [u128; 0]);", 16, 16, "[0 16]"},
		{"struct X(u64, u8, [u16]);", 10, 8, "[0 8 10]"},
		{"union X { a: [u8; 5], b: u32 }", 8, 4, "[0 0]"},
		{"struct X(Option<&'static X>, *const (u8, str));", 24, 8, "[0 8]"},
		{"unsafe extern { type E; } struct X(&'static E);", 8, 8, "[0]"},
		{"#[repr(u8)] enum X { A(u8), B(u32) }", 8, 4, "[1]"},
		{"#[repr(C, u8)] enum X { A(u8), B(u32) }", 8, 4, "[4]"},
		{"#[repr(C)] enum X { A }", 4, 4, "[]"},
		{"enum X { A = -1, B = 128 }", 2, 2, "[]"},
		{"enum X { A(u16), B(!) }", 2, 2, "[0]"},
		{"type X = Option<Option<(u8, bool)>>;", 2, 1, "[]"},
		{"type X = Option<core::cell::UnsafeCell<bool>>;", 2, 1, "[]"},
		{"type X = Option<Option<fn()>>;", 16, 8, "[]"},
	} {
		l, offsets := layoutOf(t, test.source), []int{}
		for _, field := range l.Variants[0].Fields {
			offsets = append(offsets, field.Offset)
		}
		if l.Size != test.size || l.Align != test.align || fmt.Sprint(offsets) != test.offsets {
			t.Errorf("%s: size %d, alignment %d, offsets %v", test.source, l.Size, l.Align, offsets)
		}
	}
}

func TestTagsNameTheirVariants(t *testing.T) {
	for source, variants := range map[string]map[uint64]int{
		"type X = Option<&'static u8>;":              {0: 0, 1: 1},
		"type X = Option<Option<bool>>;":             {0: 1, 2: 1, 3: 0},
		"enum X { A, B(char), C }":                   {0x110000: 0, 'a': 1, 0x110002: 2},
		"enum X { A = -1, B = 7 }":                   {255: 0, 7: 1},
		"enum E { A = 1, B } type X = Option<E>;":    {0: 0, 2: 1},
		"enum E { A = -1, B } type X = Option<E>;":   {255: 1, 0: 1, 1: 0},
		"enum Never {} enum X { A(Never), B(bool) }": {0: 1},
	} {
		l := layoutOf(t, source)
		for tag, want := range variants {
			if got := l.VariantOf(syntax.U128(tag)); got != want {
				t.Errorf("%s: the tag %d gives variant %d, want %d", source, tag, got, want)
			}
		}
	}
}

func TestOnlyTypesWhoseBytesFitTwoScalarsLeaveMemory(t *testing.T) {
	for source, inMemory := range map[string]bool{
		"type X = Option<&'static str>;": false,
		"type X = Option<u64>;":          false,
		"enum X { A(u64), B(f64) }":      true,
		"type X = (u8, u8, u8);":         true,
		"union X { a: (u8, u16) }":       true,
	} {
		if layoutOf(t, source).InMemory != inMemory {
			t.Errorf("%s: InMemory should be %v", source, inMemory)
		}
	}
}

package lower_test

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"rc/driver"
	"rc/minicore"
	"rc/syntax"
)

var loggingCase = regexp.MustCompile(`(?m)^// Logs ([0-9 ]+)\nfn (\w+)`)

// The interpreter runs each case in testdata, as the initializer of a static.
func TestEffectsAndDropsHappenInTheSameOrderAsWithRustc(t *testing.T) {
	source := "use core::boxed::Box;\n"
	files, _ := filepath.Glob("testdata/*.rs")
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		source += string(text)
	}
	cases := loggingCase.FindAllStringSubmatch(source, -1)
	if len(cases) == 0 {
		t.Fatal("testdata has no case")
	}
	for _, c := range cases {
		source += fmt.Sprintf("static log_of_%s: u64 = run(%[1]s);\n", c[2])
	}
	for i, edition := range []syntax.Edition{2018, 2021, 2024} {
		names, crate := minicore.LoadEdition(t, edition, source)
		evaluator := driver.Connect(names).Evaluator
		for _, c := range cases {
			name, logs := c[2], strings.Fields(c[1])
			failure := driver.Guard(func() {
				got := binary.LittleEndian.Uint64(evaluator.Static(minicore.Find(crate, "log_of_"+name)).Bytes)
				if want := logs[i%len(logs)]; fmt.Sprint(got) != want {
					t.Errorf("%s logs %d in edition %d, not %s", name, got, edition, want)
				}
			})
			if failure != nil {
				t.Errorf("%s: %v: %v", name, failure.Span, failure)
			}
		}
	}
}

const declarations = `
use core::{boxed::Box, cell::UnsafeCell};
struct Loud;
impl Drop for Loud { fn drop(&mut self) {} }
struct Symbol(u32);
const FIRST: Symbol = Symbol(1);
const SECOND: Symbol = Symbol(2);
struct Of<T>(T);
impl<T> Of<T> { const ONE: usize = 1; const SIZE: usize = core::mem::size_of::<T>(); }
const ZERO: u8 = 0;
const NOTHING: Option<Loud> = { let nothing = None; nothing };
const SOMETHING: Option<Loud> = Some(Loud);
const fn one() -> u8 { 1 }
#[rustc_promotable] const fn two() -> u8 { 2 }
`

// occurrences counts a text in the graph of a function, which is given without `fn` and its name.
func occurrences(t *testing.T, text, function string) int {
	names, crate := minicore.Load(t, declarations+"fn tested"+function)
	return strings.Count(driver.Connect(names).Graph(minicore.Find(crate, "tested")).String(), text)
}

func TestOnlyConstantsThatCannotFailOrChangeArePromoted(t *testing.T) {
	for statement, want := range map[string]int{
		"&[1, 2 + 3, 4 / 2]": 1, "&(FIRST, &ZERO).1": 1, "&[1, 2][n]": 1, "&N": 1, "&two()": 1, "&|| 1": 1,
		"&None::<UnsafeCell<T>>": 1, "&NOTHING": 1, "&const { one() }": 1, "&mut [0; 0]": 1, "let (ref a,) = (1,)": 1,
		"&if n == 0 { 1 } else { return; 2 }": 1, "&match n { 0 | 2 => 1, _ => return }": 1, "&loop { break 1 }": 1,
		"&(n == 0 && return)": 1, "&if true { 1 } else { 2 }": 0, "&'a: { let 0 = n else { break 'a 1 }; 2 }": 0,
		"&(4 / Of::<T>::ONE)": 1, "&([1, 2][Of::<T>::ONE],)": 1, "&(4 / Of::<T>::SIZE)": 0, "&(4 / N)": 0,
		"&n": 0, "&(n + 1)": 0, "&(1 / ZERO)": 0, "&([1][1],)": 0, "&one()": 0, "&|| n": 0, "&UnsafeCell(1)": 0,
		"&Loud": 0, "&SOMETHING": 0, "&mut 1": 0, "&(one as usize)": 0, "let (ref a, ref mut b) = (1, 2)": 0,
		"let (ref a, b @ (ref mut c,)) = (1, (2,))": 0,
	} {
		if got := occurrences(t, "promoted", "<T, const N: u8>(n: usize) { "+statement+"; }"); got != want {
			t.Errorf("%s has %d promoted constants, not %d", statement, got, want)
		}
	}
}

func TestGraphsHaveTheChecksThatAreNeededAndNoMore(t *testing.T) {
	for _, c := range []struct {
		text     string
		want     int
		function string
	}{
		{"switch", 1, "(s: Symbol) -> u8 { match s { FIRST => 1, SECOND | Symbol(3) => 2, _ => 3 } }"},
		{"switch", 3, "(n: [u8; 3]) { if let [1 | 2, 3 | 4, 5 | 6] = n {} }"},
		{"drop", 0, "<T>(x: Option<T>) -> Option<T> { Some(x?) }"},
		{"drop", 0, "<T: Copy>(x: T) {}"},
		{"drop", 0, "() -> [Box<[u8]>; 0] { const B: Box<[u8; 1]> = loop {}; [B as Box<[u8]>; 0] }"},
		{"drop", 1, "(b: Box<[u8; 1]>) -> [Box<[u8]>; 0] { [b; 0] }"},
		{": bool", 0, "<T>(x: T, n: u8) -> Option<T> { if let 0 = n { return None; } Some(x) }"},
		{": bool", 1, "<T>(x: T, n: u8) { if let 0 = n { drop(x); } }"},
		{"= const", 1, "<T>() { const { one(); } }"},
		{"_1.* = _2.*", 0, "(a: *mut [u8; 99], b: *mut [u8; 99]) { unsafe { *a = *b } }"},
		{"call", 1, "<T>(freed: Box<T>) -> T { *freed }"},
		{"call", 0, "(n: [i32; 2]) -> i32 { n[1] / 2 }"},
		{"call", 4, "(n: &[i32]) -> i32 { n[0] / n[1] }"},
	} {
		if got := occurrences(t, c.text, c.function); got != c.want {
			t.Errorf("fn%s has %q %d times, not %d", c.function, c.text, got, c.want)
		}
	}
}

package expansion

import (
	"testing"

	"rc/names"
	"rc/oracle/tally"
	"rc/syntax"
)

func TestOnlyRealDifferencesAreReported(t *testing.T) {
	const source = "macro_rules! m { ($e:expr) => { $e * $crate::B } } const A: u8 = m!(1 + 2);"
	for theirs, want := range map[string][2]int{
		"#[allow(x)] const A: u8 = (1 + 2) * crate::B;": {1, 1},
		"const A: u8 = 1 + 2 * crate::B;":               {0, 1},
		"const A: u8 = (1 + 2) * crate::B; struct S;":   {1, 2},
		"": {0, 1},
	} {
		r, crate := names.FromSource(source)
		findings := tally.Tally{}
		equal, total := Compare(r, crate, syntax.AddFile("rustc", theirs), findings)
		if [2]int{equal, total} != want || len(findings) != total-equal {
			t.Errorf("%q: %d of %d are equal, with the findings %v", theirs, equal, total, findings)
		}
	}
}

func TestWhatRustcPrintsDifferentlyHidesNoOtherDifference(t *testing.T) {
	const variables = "fn f() { let __v_1 = 1; let __v_2 = 2; __v_1 }"
	const derived = "#[automatically_derived] fn default() { S { b: 2, .. } }"
	for _, c := range []struct {
		ours, theirs string
		equal        int
	}{
		{variables, "fn f() { let __v_8 = 1; let __v_9 = 2; __v_8 }", 1},
		{variables, "fn f() { let __v_8 = 1; let __v_9 = 2; __v_9 }", 0},
		{`const A: &str = "a b";`, `const A: &str = "a\n  b";`, 1},
		{`const A: &str = "ab";`, `const A: &str = "a\nb";`, 0},
		{"struct S { a: u8 = 1 }", "struct S { a: u8 }", 1},
		{derived, "#[automatically_derived] fn default() { S { a: const A::B, b: 2 } }", 1},
		{derived, "#[automatically_derived] fn default() { S { a: A::B, b: 2 } }", 0},
	} {
		r, crate := names.FromSource(c.ours)
		if equal, _ := Compare(r, crate, syntax.AddFile("rustc", c.theirs), tally.Tally{}); equal != c.equal {
			t.Errorf("%s beside %s: %d items are equal, want %d", c.ours, c.theirs, equal, c.equal)
		}
	}
}

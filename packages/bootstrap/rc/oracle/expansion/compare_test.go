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

package driver

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"rc/llvm"
	"rc/minicore"
	"rc/syntax"
)

func TestAFaultInRcCostsOneBodyAndNamesItsLine(t *testing.T) {
	var none []int
	failure := Guard(func() { syntax.Catch(func() { none[0]++ }) })
	if failure == nil || !strings.Contains(failure.Message, "(at driver/driver_test.go:") {
		t.Errorf("got %v", failure)
	}
}

func TestASurveyReportsEveryFailureWithTheCommonestKindFirst(t *testing.T) {
	names, crate := minicore.Load(t, "fn rare() -> u8 { true } fn a() { ().x() } fn good() {} fn b() { ().y() }")
	passed, report := 0, &strings.Builder{}
	Report(report, Surveys["check"].Run(Connect(names), crate, "", func(any) { passed++ }), 1)
	lines := strings.Split(report.String(), "\n")
	if passed != 1 || len(lines) != 5 || !strings.HasPrefix(lines[0], "2 times") ||
		!strings.Contains(lines[1], "test.rs:1:") || !strings.Contains(lines[3], "test::rare") {
		t.Errorf("%d passed, and the report is\n%s", passed, report)
	}
}

func TestABuildFailsUnlessEachTrapIsListed(t *testing.T) {
	list := filepath.Join(t.TempDir(), "traps")
	if err := os.WriteFile(list, []byte("# c::g\n\nc::f is never called\nc::h<u8, i8>\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		trap, file string
		allowed    bool
	}{
		{"c::f<u8>", list, true}, {"c::f", "", false}, {"c::f", list + "-missing", false},
		{"c::f2", list, false}, {"c::g", list, false}, {"c::h<u8, i8>", list, true}, {"c::h<u8, u8>", list, false},
	} {
		if err := CheckTraps([]Failure{{Name: test.trap}}, test.file); (err == nil) != test.allowed {
			t.Errorf("%s with the list %q: got %v", test.trap, test.file, err)
		}
	}
}

func TestOneMoreSymbolRecompilesOneShard(t *testing.T) {
	symbols := make([]*llvm.Symbol, 10*symbolsPerShard)
	for i := range symbols {
		symbols[i] = &llvm.Symbol{Name: fmt.Sprint(i)}
	}
	before, after := shard(symbols[1:]), shard(symbols)
	if !slices.Equal(slices.Concat(after...), symbols) {
		t.Error("the shards do not hold each symbol once")
	}
	if len(after) < 2 || !slices.EqualFunc(before[1:], after[1:], slices.Equal) {
		t.Error("a symbol in the first shard changed the others")
	}
}

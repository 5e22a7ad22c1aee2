package tally

import (
	"strings"
	"testing"
)

func TestTheMostFrequentCauseComesFirstWhateverItsNames(t *testing.T) {
	found := Tally{}
	for _, message := range []string{"a rare one", "no method `a` on u8", "no method `b` on Vec<T>"} {
		found.Add(Cause(message), message)
	}
	var report strings.Builder
	found.Print(&report, 1, 1)
	want := "     2 no method _ on _\n         no method `a` on u8\n       and 1 rarer causes\n"
	if report.String() != want {
		t.Errorf("got:\n%swant:\n%s", &report, want)
	}
}

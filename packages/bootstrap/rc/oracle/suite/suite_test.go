package suite

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// compiler stands in for `rc batch`. It takes a test's path for the text of a shell script.
const compiler = `while IFS='	' read -r text _ output; do
	printf '#!/bin/sh\n%s\n' "$text" >"$output" && chmod +x "$output"
	case $text in crash) exit ;; refuse) echo 'error	no' ;; *trap) echo 'ok	f' ;; *) echo ok ;; esac
done`

func TestAMiscompilationIsNeverTakenForSomethingElse(t *testing.T) {
	if _, err := exec.LookPath("prlimit"); err != nil {
		t.Skip(err)
	}
	batch := &Batch{Command: []string{"sh", "-c", compiler}}
	defer batch.Close()
	expected := "right\n"
	for _, c := range []struct {
		ours, rustc string
		want        Status
	}{
		{"crash", "", NotCompiled},
		{"echo right", "", Passed},
		{"refuse", "", NotCompiled},
		{"echo rc could not compile f >&2; exit 1 # trap", "", NotCompiled},
		{"exit 1 # an unreached trap", "", Wrong},
		{"echo wrong", "echo right", Wrong},
		{"echo right; exit 1", "echo right", Wrong},
		{"exit 1", "", Wrong},
		{"exit 1", "no program", Wrong},
		{"exit 1", "exit 1", Omitted},
	} {
		control := func(_ Test, program string) error {
			if c.rustc == "" {
				return errors.New("rustc refuses it")
			} else if c.rustc == "no program" {
				return nil
			}
			return os.WriteFile(program, []byte("#!/bin/sh\n"+c.rustc), 0o755)
		}
		got := Test{c.ours, 2024, &expected}.Judge(batch, filepath.Join(t.TempDir(), "a"), control)
		if got.Status != c.want {
			t.Errorf("%q beside %q: %v, want %s", c.ours, c.rustc, got, c.want)
		}
	}
}

func TestOnlyTheWantedTestsRunAgain(t *testing.T) {
	log := filepath.Join(t.TempDir(), "log")
	first, _ := Open(log)
	err := errors.Join(first.Add("a", Result{Wrong, ""}), first.Add("a", Result{Passed, ""}),
		first.Add("b", Result{Wrong, "two\nlines"}), first.Add("c", Result{NotCompiled, "no method"}))
	results, openErr := Open(log)
	if err != nil || openErr != nil {
		t.Fatal(err, openErr)
	}
	for want, selection := range map[string]Selection{
		"d":       {},
		"b c":     {Failed: true},
		"a b c d": {All: true},
		"b":       {Failed: true, Filter: regexp.MustCompile("two lines")},
		"c d":     {All: true, Sample: 2},
	} {
		if got := strings.Join(results.Select([]string{"a", "b", "c", "d"}, selection), " "); got != want {
			t.Errorf("%+v selects %q, want %q", selection, got, want)
		}
	}
}

func TestAReasonDoesNotHideAnotherFailure(t *testing.T) {
	reasons, err := ParseReasons("# A comment.\nit unwinds\n    ^a runs wrongly: .*aborted\n")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name, message, cause string
		unexplained          int
	}{
		{"a", "signal: aborted; boom", "it unwinds", 0},
		{"a", "signal: killed;", "unexplained: signal: killed", 1},
		{"b", "signal: aborted; boom", "unexplained: signal: aborted", 1},
	} {
		results := Results{latest: map[string]Result{c.name: {Wrong, c.message}, "good": {Passed, ""}}}
		failures, unexplained := results.Failures([]string{"a", "b", "good"}, reasons)
		if len(failures) != 1 || failures["runs wrongly: "+c.cause] == nil || unexplained != c.unexplained {
			t.Errorf("%s with %q: got %v, with %d unexplained", c.name, c.message, failures, unexplained)
		}
	}
}

package rule

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestAFileIsMadeAgainExactlyWhenItIsOutdated(t *testing.T) {
	directory := t.TempDir()
	source := filepath.Join(directory, "source")
	r := Rule{Output: filepath.Join(directory, "out"), Directory: directory}
	r.Arguments = []string{"sh", "-c", `echo >>out; echo source: >out.d; [ -z "$FAIL" ]`}
	if err := os.WriteFile(source, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		name   string
		change func()
		runs   int
		fails  bool
	}{
		{"at first", func() {}, 1, false},
		{"unchanged", func() {}, 1, false},
		{"another command", func() { r.Environment = []string{"FAIL=1"} }, 2, true},
		{"after a failure", func() { r.Environment, r.Keep = nil, true }, 3, false},
		{"kept", func() { _ = os.Chtimes(source, time.Time{}, time.Now().Add(time.Hour)) }, 3, false},
		{"a newer source", func() { r.Keep = false }, 4, false},
	} {
		step.change()
		err := r.Update()
		if runs, _ := os.ReadFile(r.Output); len(runs) != step.runs || (err != nil) != step.fails {
			t.Fatalf("%s: %d runs, want %d; error: %v", step.name, len(runs), step.runs, err)
		}
	}
}

package library

import (
	"os"
	"path/filepath"
	"testing"

	"rc/minicore"
	"rc/oracle/suite"
)

func TestOnlyTheExpectedEndingCountsAsPassed(t *testing.T) {
	const panics = `echo "thread 'main' panicked at a.rs: too big" >&2; `
	for _, c := range []struct {
		attribute, script string
		want              suite.Status
	}{
		{"", "exit 0", suite.Passed},
		{"", panics + "kill -ABRT $$", suite.Wrong},
		{"#[should_panic]", "exit 0", suite.Wrong},
		{"#[should_panic]", "kill -ABRT $$", suite.Wrong},
		{"#[should_panic]", panics + "kill -SEGV $$", suite.Wrong},
		{"#[should_panic]", "echo rc could not compile f >&2; exit 1", suite.NotCompiled},
		{`#[should_panic(expected = "big")]`, panics + "kill -ABRT $$", suite.Passed},
		{`#[should_panic = "small"]`, panics + "kill -ABRT $$", suite.Wrong},
	} {
		program := filepath.Join(t.TempDir(), "program")
		if err := os.WriteFile(program, []byte("#!/bin/sh\n"+c.script), 0o755); err != nil {
			t.Fatal(err)
		}
		_, crate := minicore.Load(t, c.attribute+" fn tested() {}")
		if got := (Test{def: minicore.Find(crate, "tested")}).Run(program); got.Status != c.want {
			t.Errorf("%s with `%s`: %v", c.attribute, c.script, got)
		}
	}
}

func TestOnlyIgnoredAndListedTestsAreSkipped(t *testing.T) {
	_, crate := minicore.Load(t, "#[ignore] fn ignored() {} fn listed() {} fn failing() {} fn other() {}")
	reasons, err := suite.ParseReasons("why\n    ::listed .*: skipped\n    ::failing runs wrongly\n")
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]bool{"ignored": true, "listed": true, "failing": false, "other": false} {
		if _, skipped := (Test{def: minicore.Find(crate, name)}).Skipped(reasons); skipped != want {
			t.Errorf("%s: skipped is %v", name, skipped)
		}
	}
}

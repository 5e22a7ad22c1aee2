package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
)

func TestAProgramRunsOnTheRealStandardLibrary(t *testing.T) {
	if os.Getenv("RC_TEST_STD") == "" {
		t.Skip("it needs Rust's source and LLVM: run tools/rc/prepare, then set RC_WORK and RC_TEST_STD=1")
	}
	for _, options := range [][]string{{"-O"}, {"-musl"}} {
		program := filepath.Join(t.TempDir(), "runtime")
		build := []string{"build", "-crates", "../../crates.tsv", "-cache", t.TempDir(), "-o", program}
		if err := parse(slices.Concat(build, options, []string{"testdata/runtime.rs"})).run(); err != nil {
			t.Fatal(options, describe(err))
		}
		output, err := exec.Command(program, "a", "b").CombinedOutput()
		if err != nil || string(output) != `{(1, "a"), (2, "b")}`+"\n" {
			t.Errorf("%s: %v\n%s", options, err, output)
		}
	}
}

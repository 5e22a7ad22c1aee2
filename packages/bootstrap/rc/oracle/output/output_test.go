package output

import (
	"os"
	"path/filepath"
	"testing"
)

func TestCompilersAgreeOnlyIfBothSucceedWithTheSameFilesAndWarnings(t *testing.T) {
	compiler := func(script string) string {
		path := filepath.Join(t.TempDir(), "rustc")
		text := "#!/bin/sh -e\n" + `mkdir "${2#*=}"; cd "${2#*=}"; ` + script
		if err := os.WriteFile(path, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
		return path
	}
	for _, test := range []struct {
		first, model string
		agree        bool
	}{
		{"echo 1 >a", "echo 1 >a", true},
		{"echo 1 >a", "echo 2 >a", false},
		{"touch a b", "touch a", false},
		{"touch a", "touch a b", false},
		{"touch a; echo warning", "touch a", false},
		{"touch a; false", "touch a", false},
		{"touch a; false", "touch a; false", false},
		{"", "", false},
	} {
		err := Pair{First: compiler(test.first), Model: compiler(test.model)}.Compare()
		if (err == nil) != test.agree {
			t.Errorf("%q and %q: got %v", test.first, test.model, err)
		}
	}
}

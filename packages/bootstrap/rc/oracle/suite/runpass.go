// This file judges a program that must exit with 0, as do the run-pass tests in Rust's tests/ui.

package suite

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"rc/syntax"
)

// TrapMessage begins what a program prints when it reaches a function that did not compile.
const TrapMessage = "rc could not compile"

// Test is a program in one file.
type Test struct {
	Path    string
	Edition syntax.Edition
	Stdout  *string // What it must print, if that is prescribed.
}

var editionDirective = regexp.MustCompile(`(?m)^//@ *edition *: *(\d{4})`)

// ReadTest reads the directives `edition` and `check-run-results`. The listed tests have no others that matter.
func ReadTest(path string, edition syntax.Edition) (Test, error) {
	text, err := os.ReadFile(path)
	test := Test{Path: path, Edition: edition}
	if directive := editionDirective.FindSubmatch(text); directive != nil {
		year, _ := strconv.Atoi(string(directive[1]))
		test.Edition = syntax.Edition(year)
	}
	if strings.Contains(string(text), "//@ check-run-results") {
		expected, _ := os.ReadFile(strings.TrimSuffix(path, ".rs") + ".run.stdout") // No file means no output.
		stdout := strings.ReplaceAll(string(expected), "$DIR", filepath.Dir(path))
		test.Stdout = &stdout
	}
	return test, err
}

func (t Test) run(program string) error {
	stdout, stderr, err := Execute(program)
	switch {
	case err != nil:
		return fmt.Errorf("%w; %s", err, stderr)
	case t.Stdout != nil && stdout != *t.Stdout:
		return errors.New("other output; " + stdout)
	}
	return nil
}

// Judge compiles a test into the file program, and runs it. If it fails, control compiles it with rustc on our
// standard library. A test that then fails as well needs something that we cut, such as unwinding.
func (t Test) Judge(batch *Batch, program string, control func(Test, string) error) Result {
	trap, err := batch.Compile(t, program)
	if err != nil {
		return Result{NotCompiled, err.Error()}
	}
	switch err := t.run(program); {
	case err == nil:
		return Result{Passed, trap}
	case trap != "" && strings.Contains(err.Error(), TrapMessage):
		return Result{NotCompiled, trap}
	case t.failsWith(control, program):
		return Result{Omitted, err.Error()}
	default:
		return Result{Wrong, err.Error()}
	}
}

// failsWith reports whether another compiler makes a new program, which then fails.
func (t Test) failsWith(compile func(Test, string) error, program string) bool {
	if os.Remove(program) != nil || compile(t, program) != nil {
		return false
	}
	_, err := os.Stat(program)
	return err == nil && t.run(program) != nil
}

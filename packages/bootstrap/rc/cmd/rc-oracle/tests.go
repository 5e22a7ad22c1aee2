// The commands that run programs which rc has compiled.

package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"rc/oracle/suite"
	"rc/syntax"
)

func (w *workspace) libc() string {
	if w.musl {
		return "musl"
	}
	return "gnu"
}

// runPassTests lists all run-pass tests, and limits the selection to those that match a pattern.
func (w *workspace) runPassTests(pattern string) ([]string, error) {
	list, err := os.ReadFile(filepath.Join(w.module, "oracle", "run-pass.txt"))
	if err != nil {
		return nil, err
	}
	w.selection.Filter, err = regexp.Compile(pattern)
	return slices.DeleteFunc(strings.Split(string(list), "\n"), func(line string) bool {
		return line == "" || line[0] == '#'
	}), err
}

func (w *workspace) runPass(pattern, _ string) error {
	names, err := w.runPassTests(pattern)
	if err != nil {
		return err
	}
	return w.runFiles("run-pass", w.path("src/tests/ui"), names, 2015)
}

// programs runs our own programs in oracle/testdata, on both C libraries.
func (w *workspace) programs(_, _ string) error {
	directory := filepath.Join(w.module, "oracle", "testdata")
	names, err := fs.Glob(os.DirFS(directory), "*.rs")
	w.selection.All = true
	for _, w.musl = range []bool{false, true} {
		err = errors.Join(err, w.runFiles("programs", directory, names, 2024))
	}
	return err
}

// runFiles runs the selected ones of some programs in a directory.
func (w *workspace) runFiles(name, directory string, files []string, edition syntax.Edition) error {
	return w.runSuite(name, name, w.libc(), files, func(results *suite.Results, chosen []string) error {
		return w.runTests(results, directory, chosen, edition)
	})
}

// runner runs some tests of a suite, and adds their results.
type runner func(results *suite.Results, chosen []string) error

// runSuite runs the selected tests, reports on those, and records the count of all as one subject of a measure.
func (w *workspace) runSuite(name, measure, subject string, tests []string, run runner) error {
	reasons, readErr := w.reasons()
	results, openErr := suite.Open(w.path("results", name+"-"+w.libc()+".tsv"))
	if err := errors.Join(readErr, openErr); err != nil {
		return err
	}
	w.selection.All = w.selection.All || w.report
	chosen := results.Select(tests, w.selection)
	if !w.report && len(chosen) > 0 {
		if err := run(results, chosen); err != nil {
			return err
		}
	}
	failures, unexplained := results.Failures(chosen, reasons)
	err := errors.Join(w.show(name, failures), w.record(measure, subject, countPassed(results, tests)))
	if len(chosen) < len(tests) {
		fmt.Println("selected:", countPassed(results, chosen))
	}
	fmt.Printf("%s on %s: %s\n", name, w.libc(), countPassed(results, tests))
	if unexplained > 0 {
		return errors.Join(err, fmt.Errorf("oracle/reasons.txt does not explain %d of the failures in %s",
			unexplained, w.path("results", name+".txt")))
	}
	return err
}

func (w *workspace) reasons() (suite.Reasons, error) {
	list, err := os.ReadFile(filepath.Join(w.module, "oracle", "reasons.txt"))
	if err != nil {
		return nil, err
	}
	return suite.ParseReasons(string(list))
}

func countPassed(results *suite.Results, tests []string) count {
	return count{results.Count(tests, suite.Passed), len(tests), results.Others(tests)}
}

func (w *workspace) runTests(results *suite.Results, directory string, names []string, edition syntax.Edition) error {
	scratch, err := os.MkdirTemp("", "rc-suite-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	batch := &suite.Batch{Command: w.rc("batch")}
	defer batch.Close()
	for _, name := range names {
		test, err := suite.ReadTest(filepath.Join(directory, name), edition)
		if err != nil {
			return err
		}
		result := test.Judge(batch, filepath.Join(scratch, "a"), w.compileWithRustc)
		result.Message = strings.NewReplacer(directory+"/", "", w.path("src")+"/", "").Replace(result.Message)
		if err := results.Add(name, result); err != nil {
			return err
		}
	}
	return nil
}

func (w *workspace) compileWithRustc(test suite.Test, program string) error {
	rustc, err := w.builder.Program(fileCrate(test.Path, "bin", test.Edition), program)
	if err != nil {
		return err
	}
	return rustc.Run()
}

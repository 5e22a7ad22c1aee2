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

func (w *workspace) runPass(pattern, _ string) error {
	list, err := os.ReadFile(filepath.Join(w.module, "oracle", "run-pass.txt"))
	if err != nil {
		return err
	}
	names := slices.DeleteFunc(strings.Split(string(list), "\n"), func(line string) bool {
		return line == "" || line[0] == '#'
	})
	if w.selection.Filter, err = regexp.Compile(pattern); err != nil {
		return err
	}
	return w.runSuite("run-pass", w.path("src/tests/ui"), names, 2015)
}

// programs runs our own programs in oracle/testdata, on both C libraries.
func (w *workspace) programs(_, _ string) error {
	directory := filepath.Join(w.module, "oracle", "testdata")
	names, err := fs.Glob(os.DirFS(directory), "*.rs")
	w.selection.All = true
	for _, w.musl = range []bool{false, true} {
		err = errors.Join(err, w.runSuite("programs", directory, names, 2024))
	}
	return err
}

// runSuite runs the selected ones of some files in a directory, and reports on those.
func (w *workspace) runSuite(measure, directory string, names []string, edition syntax.Edition) error {
	log := w.path("results", measure+"-"+w.libc()+".tsv")
	results, err := suite.Open(log)
	if err != nil {
		return err
	}
	w.selection.All = w.selection.All || w.report
	chosen := results.Select(names, w.selection)
	if !w.report {
		if err := w.runTests(results, directory, chosen, edition); err != nil {
			return err
		}
	}
	if results, err = suite.Open(log); err != nil { // Another process may have added to it.
		return err
	}
	err = w.show(measure, results.Failures(chosen))
	fmt.Printf("selected: %s\nall on %s: %s\n", results.Summary(chosen), w.libc(), results.Summary(names))
	_, rest, _ := strings.Cut(results.Summary(names), "; ")
	return errors.Join(err, w.record(measure, w.libc(), count{results.Count(names, suite.Passed), len(names), rest}))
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

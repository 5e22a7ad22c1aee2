// The command that runs the tests of core and alloc.

package main

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"rc/driver"
	"rc/oracle/library"
	"rc/oracle/suite"
)

func (w *workspace) libraryTests(pattern, _ string) (err error) {
	if w.selection.Filter, err = regexp.Compile(pattern); err != nil {
		return err
	}
	options := w.session.Options
	options.Musl, options.MoreCrates = w.musl, library.Crates()
	if w.session, err = driver.New(options); err != nil {
		return err
	}
	for _, crate := range library.Suites {
		err = errors.Join(err, w.librarySuite(crate.Name))
	}
	return err
}

func (w *workspace) librarySuite(name string) error {
	crate, err := w.session.Load(name)
	if err != nil {
		return err
	}
	tests := library.List(crate)
	run := func(results *suite.Results, chosen []string) error {
		left, err := w.skipLibraryTests(results, tests, chosen)
		if err != nil || len(left) == 0 {
			return err
		}
		return w.runLibraryTests(results, tests, left)
	}
	return w.runSuite(name, "library", name+" on "+w.libc(), slices.Sorted(maps.Keys(tests)), run)
}

// skipLibraryTests records the tests that must not run, and returns the others.
func (w *workspace) skipLibraryTests(results *suite.Results, tests library.Tests, names []string) ([]string, error) {
	reasons, err := w.reasons()
	var left []string
	for _, name := range names {
		if result, skipped := tests[name].Skipped(reasons); skipped {
			err = errors.Join(err, results.Add(name, result))
		} else {
			left = append(left, name)
		}
	}
	return left, err
}

func (w *workspace) runLibraryTests(results *suite.Results, tests library.Tests, names []string) error {
	scratch, err := os.MkdirTemp("", "rc-library-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	tools := &driver.Tools{LLVM: w.path("bin"), Cache: w.path("objects"), Optimize: w.optimize}
	if w.musl {
		tools.Libc = w.path("musl")
	}
	tools.FindLibraries(w.musl)
	var chosen []library.Test
	for _, name := range names {
		chosen = append(chosen, tests[name])
	}
	program := filepath.Join(scratch, "tests")
	if err := library.Build(w.session, tools, chosen, program); err != nil {
		return err
	}
	for _, name := range names {
		if err := results.Add(name, tests[name].Run(program)); err != nil {
			return err
		}
	}
	return nil
}

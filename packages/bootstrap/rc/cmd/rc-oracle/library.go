// The command that runs the tests of core and alloc.

package main

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"rc/driver"
	"rc/oracle/library"
	"rc/oracle/suite"
)

func (w *workspace) libraryTests(pattern, _ string) (err error) {
	if w.selection.Filter, err = regexp.Compile(pattern); err != nil {
		return err
	}
	w.selection.All = w.selection.All || w.report
	options := w.session.Options
	options.Musl, options.MoreCrates = w.musl, library.Crates()
	if w.session, err = driver.New(options); err != nil {
		return err
	}
	for _, name := range library.Suites {
		err = errors.Join(err, w.librarySuite(name))
	}
	return err
}

func (w *workspace) librarySuite(name string) error {
	crate, loadErr := w.session.Load(name)
	results, openErr := suite.Open(w.path("results", name+"-"+w.libc()+".tsv"))
	if err := errors.Join(loadErr, openErr); err != nil {
		return err
	}
	tests := library.List(crate)
	names := slices.Sorted(maps.Keys(tests))
	chosen := results.Select(names, w.selection)
	if !w.report && len(chosen) > 0 {
		if err := w.runLibraryTests(results, tests, chosen); err != nil {
			return err
		}
	}
	err := w.show(name, results.Failures(chosen))
	subject := name + " on " + w.libc()
	fmt.Printf("%s: %s\n", subject, results.Summary(names))
	_, rest, _ := strings.Cut(results.Summary(names), "; ")
	return errors.Join(err, w.record("library", subject, count{results.Count(names, suite.Passed), len(names), rest}))
}

func (w *workspace) runLibraryTests(results *suite.Results, tests map[string]library.Test, names []string) error {
	scratch, err := os.MkdirTemp("", "rc-library-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	tools := &driver.Tools{LLVM: w.path("bin"), Cache: w.path("objects")}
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
		result := tests[name].Run(program)
		result.Message = strings.ReplaceAll(result.Message, w.path("src")+"/", "")
		if err := results.Add(name, result); err != nil {
			return err
		}
	}
	return nil
}

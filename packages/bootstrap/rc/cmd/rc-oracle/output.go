// The commands that compare the output of the first rustc with the model's, byte for byte.

package main

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"

	"rc/oracle/model"
	"rc/oracle/output"
	"rc/oracle/suite"
	"rc/stage0"
)

// compilers returns the two compilers, which both use Debian's standard library.
func (w *workspace) compilers() (output.Pair, error) {
	first, firstErr := w.rustc("first")
	model, modelErr := w.rustc("model")
	return output.Pair{First: first, Model: model, Sysroot: w.path("reference/usr")}, errors.Join(firstErr, modelErr)
}

func (w *workspace) compareHello(_, _ string) error {
	pair, err := w.compilers()
	if err != nil {
		return err
	}
	err = pair.Compare(filepath.Join(w.module, "oracle/testdata/hello.rs"), "--emit=mir,llvm-ir,obj,link")
	if err == nil {
		fmt.Println("the MIR, LLVM IR, object and executable are equal")
	}
	return w.recordOutcome("first", "hello", err)
}

func (w *workspace) compareIR(pattern, _ string) error {
	pair, findErr := w.compilers()
	names, listErr := w.runPassTests(pattern)
	if err := errors.Join(findErr, listErr); err != nil {
		return err
	}
	var difference error // oracle/reasons.txt is about rc's programs, and excuses none.
	err := w.runSuite("ir", "first", "ir", names, func(results *suite.Results, chosen []string) error {
		for _, name := range chosen {
			test, err := suite.ReadTest(filepath.Join("tests/ui", name), 2015)
			if err != nil {
				return err
			}
			result := suite.Result{Status: suite.Passed}
			switch err := pair.Compare(test.Path, "--emit=llvm-ir", fmt.Sprint("--edition=", test.Edition)); {
			case errors.Is(err, output.ErrRefused):
				result = suite.Result{Status: suite.NotCompiled, Message: err.Error()}
			case err != nil:
				result = suite.Result{Status: suite.Wrong, Message: err.Error()}
				difference = errors.New("the first rustc differs from the model")
			}
			if err := results.Add(name, result); err != nil {
				return err
			}
		}
		return nil
	})
	return cmp.Or(difference, err)
}

func (w *workspace) compareStd(_, _ string) error {
	var directories []string
	for _, name := range []string{"first", "model"} {
		toolchain := stage0.Toolchain{Output: w.path("stage0", name), Target: model.Target}
		if err := w.buildStd(name, ""); err != nil {
			return err
		}
		directories = append(directories, toolchain.Libraries())
	}
	equal, total, err := output.CompareFiles(directories[0], directories[1], "*.rlib")
	result := count{passed: equal, total: total}
	fmt.Println("equal libraries:", result)
	return errors.Join(err, w.record("first", "std", result))
}

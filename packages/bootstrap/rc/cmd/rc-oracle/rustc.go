// The commands that build the first rustc, which is the one that rc compiles, and a toolchain around any rustc.

package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"

	"rc/crates"
	"rc/oracle/model"
	"rc/stage0"
)

// rustc finds the compiler that the argument RUSTC names.
func (w *workspace) rustc(name string) (string, error) {
	known, found := map[string]struct{ path, command string }{
		"first":  {w.path("stage0", stage0.Compiler), "progress first"},
		"model":  {w.path("model", stage0.Compiler), "model"},
		"debian": {w.path("bin/rustc"), "prepare"},
	}[name]
	if !found {
		return "", fmt.Errorf("there is no compiler %q; use first, model or debian", name)
	}
	if _, err := os.Stat(known.path); err != nil {
		return "", fmt.Errorf("%w; run tools/rc/%s", err, known.command)
	}
	return known.path, nil
}

// runVisibly runs a command with this program's output streams.
func runVisibly(words ...string) error {
	command := exec.Command(words[0], words[1:]...)
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	if err := command.Run(); err != nil {
		return fmt.Errorf("%s: %w", words[0], err)
	}
	return nil
}

// recordOutcome records a step that passes or fails as a whole, and returns its error.
func (w *workspace) recordOutcome(measure, subject string, err error) error {
	outcome := count{total: 1}
	if err == nil {
		outcome.passed = 1
	}
	return errors.Join(err, w.record(measure, subject, outcome))
}

func (w *workspace) buildFirst(_, _ string) error {
	if _, err := w.builder.Build(w.builder.Find(macroServer)); err != nil {
		return err
	}
	files, libraries, err := stage0.LLVMFiles(w.path("src"), w.path("model/lib"))
	if err != nil {
		return err
	}
	w.optimize = true
	program := w.path("stage0", stage0.Compiler)
	command := w.rc("build", "-o", program+".new", "-traps", filepath.Join(w.module, "traps.txt"))
	for _, argument := range append(files, "-lstdc++", "-lgcc_s", "--disable-new-dtags", "--rpath="+libraries) {
		command = append(command, "-link", argument)
	}
	if err = runVisibly(append(command, stage0.Compiler)...); err == nil {
		err = cmp.Or(replaceIfChanged(program, program+".new"), runVisibly(program, "-vV"))
	}
	return w.recordOutcome("first", "version", err)
}

// replaceIfChanged keeps the date of an unchanged compiler, so that what it has built stays current.
func replaceIfChanged(path, replacement string) error {
	before, _ := os.ReadFile(path)
	if after, err := os.ReadFile(replacement); err == nil && bytes.Equal(before, after) {
		return os.Remove(replacement)
	}
	return os.Rename(replacement, path)
}

func (w *workspace) toolchain(name string) (*stage0.Toolchain, error) {
	rustc, err := w.rustc(name)
	return &stage0.Toolchain{
		Rustc: rustc, Source: w.path("upstream"), Output: w.path("stage0", name),
		Target: model.Target, Jobs: runtime.GOMAXPROCS(0),
	}, err
}

// buildPart builds the crates of stage0/PART.tsv, and records their number.
func (w *workspace) buildPart(part, name string, build func(*stage0.Toolchain, []*crates.Spec) (int, error)) error {
	toolchain, findErr := w.toolchain(name)
	table, readErr := crates.ReadTable(filepath.Join(w.module, "stage0", part+".tsv"))
	if err := errors.Join(findErr, readErr); err != nil {
		return err
	}
	built, err := build(toolchain, table)
	result := count{passed: built, total: len(table)}
	fmt.Printf("crates of %s: %s\n", part, result)
	return errors.Join(err, w.record(part, name, result))
}

func (w *workspace) buildStd(name, _ string) error {
	return w.buildPart("std", name, (*stage0.Toolchain).BuildStd)
}

func (w *workspace) buildCargo(name, _ string) error {
	if err := w.buildStd(name, ""); err != nil {
		return err
	}
	if err := w.buildPart("cargo", name, (*stage0.Toolchain).BuildCargo); err != nil {
		return err
	}
	return runVisibly(w.path("stage0", name, "bin/cargo"), "--version")
}

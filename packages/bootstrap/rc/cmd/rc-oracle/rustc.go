// The commands that build the first rustc, which is the one that rc compiles, and a toolchain around any rustc.

package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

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

// stage0 returns a command line for the program that a package runs.
func (w *workspace) stage0(arguments ...string) []string {
	return append([]string{sibling("rc-stage0"), "-module", w.module, "-cache", w.path("objects")}, arguments...)
}

func (w *workspace) buildFirst(_, _ string) error {
	err := runVisibly(w.stage0("rustc", w.path("src"), w.path("stage0"))...)
	if err == nil {
		err = runVisibly(w.path("stage0", stage0.Compiler), "-vV")
	}
	return w.recordOutcome("first", "version", err)
}

// buildPart builds std or cargo, and records the number of its crates.
func (w *workspace) buildPart(part, name string) error {
	rustc, err := w.rustc(name)
	if err != nil {
		return err
	}
	var result count
	printed, err := filter(nil, w.stage0("-rustc", rustc, part, w.path("upstream"), w.path("stage0", name))...)
	if _, scanErr := fmt.Sscanf(string(printed), "%d of %d", &result.passed, &result.total); scanErr != nil {
		return cmp.Or(err, scanErr)
	}
	fmt.Printf("crates of %s: %s\n", part, result)
	return errors.Join(err, w.record(part, name, result))
}

func (w *workspace) buildStd(name, _ string) error { return w.buildPart("std", name) }

func (w *workspace) buildCargo(name, _ string) error {
	for _, part := range []string{"std", "cargo"} {
		if err := w.buildPart(part, name); err != nil {
			return err
		}
	}
	return w.recordOutcome("project", name, w.runProject(name))
}

// runProject tries a toolchain on a copy of oracle/testdata/project.
func (w *workspace) runProject(name string, variables ...string) error {
	scratch, err := os.MkdirTemp("", "rc-project-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	if err := os.CopyFS(scratch, os.DirFS(filepath.Join(w.module, "oracle/testdata/project"))); err != nil {
		return err
	}
	return w.runWithToolchain(name, scratch, append(variables, "cargo", "run", "--release", "--quiet")...)
}

// runWithToolchain runs a command without the user's settings for Rust. Its first words may set variables.
func (w *workspace) runWithToolchain(name, directory string, words ...string) error {
	return runVisibly(append([]string{
		"env", "--ignore-environment", "--chdir=" + directory, "HOME=" + w.path("stage0", name, "build"),
		"PATH=" + w.path("stage0", name, "bin") + ":/usr/bin:/bin", "CARGO_NET_OFFLINE=true",
	}, words...)...)
}

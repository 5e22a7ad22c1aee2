// The first rustc, which rc compiles from the patched source.

package stage0

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// The IDs of the two programs in crates.tsv.
const (
	Compiler    = "rustc_main"
	MacroServer = "macro_server"
)

// First says how to build the first rustc. All paths are absolute.
type First struct {
	Rc     string
	Module string // The directory of crates.tsv and traps.txt.
	Source string
	Output string // The directory for both programs.
	Cache  string // The directory for objects.
	Musl   bool
}

// Build compiles the procedural macros, and then rustc with them.
func (f *First) Build() error {
	if err := f.compile(MacroServer, "-macros="); err != nil {
		return err
	}
	files, libraries, err := LLVMFiles(f.Source, filepath.Join(f.Cache, "llvm-wrapper"))
	if err != nil {
		return err
	}
	options := []string{"-macros", filepath.Join(f.Output, MacroServer), "-traps", filepath.Join(f.Module, "traps.txt")}
	for _, argument := range append(files, "-lstdc++", "-lgcc_s", "--disable-new-dtags", "--rpath="+libraries) {
		options = append(options, "-link", argument)
	}
	if f.Musl { // rustc loads LLVM and procedural macros, so it cannot be static.
		options = append(options, "-loader=/lib/ld-musl-x86_64.so.1")
	}
	return f.compile(Compiler, options...)
}

func (f *First) compile(id string, options ...string) error {
	if err := os.MkdirAll(f.Output, 0o755); err != nil {
		return err
	}
	program := filepath.Join(f.Output, id)
	common := []string{
		"build", "-O", "-o", program + ".new", fmt.Sprint("-musl=", f.Musl),
		"-source", f.Source, "-crates", filepath.Join(f.Module, "crates.tsv"), "-cache", f.Cache,
	}
	command := exec.Command(f.Rc, slices.Concat(common, options, []string{id})...)
	command.Dir, command.Stderr = f.Source, os.Stderr
	if err := command.Run(); err != nil {
		return fmt.Errorf("cannot make %s: %w", program, err)
	}
	return replaceIfChanged(program, program+".new")
}

// replaceIfChanged keeps the date of an unchanged compiler, so that what it has built stays current.
func replaceIfChanged(path, replacement string) error {
	before, _ := os.ReadFile(path)
	if after, err := os.ReadFile(replacement); err == nil && bytes.Equal(before, after) {
		return os.Remove(replacement)
	}
	return os.Rename(replacement, path)
}

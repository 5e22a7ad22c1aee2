// The command that runs x.py's stage 1 as core/rust-build does, but on glibc and with Debian's LLVM.

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"rc/oracle/model"
)

// copySource copies Rust's source ($0) to a new directory ($1), and applies the patches of a package ($2).
const copySource = `[ ! -e "$1" ] || exit 0
rm -rf "$1.new"
cp -a "$0" "$1.new"
for fix in "$2"/patches/*; do patch --quiet -p1 -d "$1.new" -i "$fix"; done
mv "$1.new" "$1"`

// buildStage1 keeps a toolchain that an earlier compiler has built, because a new std makes x.py start from nothing.
func (w *workspace) buildStage1(name, _ string) error {
	if _, err := os.Stat(w.path("stage0", name, "bin/cargo")); err != nil {
		if err := w.buildCargo(name, ""); err != nil {
			return err
		}
	}
	recipe, source := filepath.Join(w.module, "../../core/rust-build"), w.path("stage0", name+"-stage1")
	if err := runVisibly("sh", "-ec", copySource, w.path("upstream"), source, recipe); err != nil {
		return err
	}
	if err := w.configure(recipe, source, w.path("stage0", name, "bin")); err != nil {
		return err
	}
	libraries := "LD_LIBRARY_PATH=" + w.path("llvm/usr/lib/x86_64-linux-gnu")
	err := w.runWithToolchain(name, source, libraries, "CFLAGS=-O2", "CXXFLAGS=-O2",
		"python3", "x.py", "build", "--stage=1", "compiler/rustc", "library")
	if err == nil {
		err = w.runProject(name, libraries, "RUSTC="+filepath.Join(source, "build/host/stage1/bin/rustc"))
	}
	return w.recordOutcome("stage1", name, err)
}

// configure writes the package's bootstrap.toml, with our paths and with glibc as the only target.
func (w *workspace) configure(recipe, source, programs string) error {
	original, err := os.ReadFile(filepath.Join(recipe, "bootstrap.toml"))
	if err != nil {
		return err
	}
	text, _, _ := strings.Cut(string(original), "musl-root")
	for _, change := range [][2]string{
		{"x86_64-unknown-linux-musl", model.Target},
		{"/home/user/seed-rustc", filepath.Join(programs, "rustc")},
		{"/home/user/first-cargo", filepath.Join(programs, "cargo")},
		{"/usr/bin/llvm-config", w.path("bin/llvm-config")},
	} {
		if !strings.Contains(text, change[0]) {
			return fmt.Errorf("%s/bootstrap.toml no longer names %s; update cmd/rc-oracle/stage1.go", recipe, change[0])
		}
		text = strings.ReplaceAll(text, change[0], change[1])
	}
	return os.WriteFile(filepath.Join(source, "bootstrap.toml"), []byte(text), 0o644)
}

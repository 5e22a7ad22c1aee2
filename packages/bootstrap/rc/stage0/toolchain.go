// Package stage0 builds the toolchain from which x.py starts. rc compiles a bare rustc, and that compiles the unpatched
// standard library and cargo, as std.tsv and cargo.tsv list them. An interrupted build continues where it stopped.
//
//	bin/rustc                  runs the given rustc with this directory as its sysroot, wherever it is moved
//	bin/cargo
//	lib/rustlib/TARGET/lib/    the standard library
//	build/                     cargo's libraries, and the output of their build scripts
package stage0

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"rc/crates"
	"rc/rule"
)

// Toolchain says what to build from, and where. All paths are absolute.
type Toolchain struct {
	Rustc  string
	Source string
	Output string
	Target string
	Jobs   int // How many crates are compiled at once.
}

// Libraries returns the directory of the standard library.
func (t *Toolchain) Libraries() string { return t.path("lib/rustlib", t.Target, "lib") }

// stubs returns the directory of the library that replaces curl, libgit2 and SQLite.
func (t *Toolchain) stubs() string { return t.path("build/stubs") }

func (t *Toolchain) path(parts ...string) string {
	return filepath.Join(t.Output, filepath.Join(parts...))
}

// BuildStd compiles the standard library, and returns how many of its crates are built.
func (t *Toolchain) BuildStd(table []*crates.Spec) (int, error) {
	if err := t.writeWrapper(); err != nil {
		return 0, err
	}
	return t.each(table, func(crate *crates.Spec, deps []*crates.Spec) error {
		r := t.compilation(crate, deps, t.Libraries())
		r.Environment = append(r.Environment, "RUSTC_BOOTSTRAP=1")
		r.Arguments = append(r.Arguments, "-Copt-level=2", "-Zforce-unstable-if-unmarked")
		if crate.Name == "panic_abort" { // As in the profiles of library/Cargo.toml.
			r.Arguments = append(r.Arguments, "-Cpanic=abort")
		}
		return r.Update()
	})
}

// BuildCargo compiles cargo after BuildStd, without optimization, and returns how many of its crates are built.
func (t *Toolchain) BuildCargo(table []*crates.Spec) (int, error) {
	std, _ := filepath.Glob(filepath.Join(t.Libraries(), "*.rlib"))
	if std == nil {
		return 0, fmt.Errorf("%s has no libraries; build std first", t.Libraries())
	}
	command := exec.Command("cargo-stubs", t.stubs())
	command.Dir, command.Stderr = t.Source, os.Stderr
	if err := command.Run(); err != nil {
		return 0, fmt.Errorf("cargo-stubs: %w", err)
	}
	return t.each(table, func(crate *crates.Spec, deps []*crates.Spec) error {
		r := t.compilation(crate, deps, t.path("build"))
		r.Inputs = append(r.Inputs, std...)
		r.Arguments = append(r.Arguments, "-Lnative="+t.stubs())
		if script := slices.IndexFunc(deps, isScript); script >= 0 {
			if err := t.runScript(deps[script], &r); err != nil {
				return err
			}
		}
		return r.Update()
	})
}

// writeWrapper makes every program dynamic, because this std lacks the startup files and the unwinder of static ones.
// Those are the default on musl, and `cargo --target` does not apply RUSTFLAGS to build scripts.
func (t *Toolchain) writeWrapper() error {
	const text = `#!/bin/sh
top=$(realpath "${0%%/*}/..")
case " $*" in
*" --sysroot"*) ;;
*) set -- "$@" --sysroot="$top" ;;
esac
exec %s "$@" -Ctarget-feature=-crt-static
`
	quote := func(path string) string { return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'" }
	rustc := quote(t.Rustc)
	if inside, found := strings.CutPrefix(t.Rustc, t.Output+"/"); found {
		rustc = `"$top"/` + quote(inside)
	}
	if err := os.MkdirAll(t.path("bin"), 0o755); err != nil {
		return err
	}
	return os.WriteFile(t.path("bin/rustc"), fmt.Appendf(nil, text, rustc), 0o755)
}

// each builds every crate whose dependencies can be built, after them. It returns their number and the first failure.
func (t *Toolchain) each(table []*crates.Spec, build func(*crates.Spec, []*crates.Spec) error) (built int, err error) {
	specs, results := map[string]*crates.Spec{}, map[string]func() error{}
	running := make(chan struct{}, max(t.Jobs, 1))
	for _, crate := range table {
		specs[crate.ID], results[crate.ID] = crate, sync.OnceValue(func() error {
			var deps []*crates.Spec
			for _, dep := range crate.Deps {
				if err := results[dep.ID](); err != nil {
					return err
				}
				deps = append(deps, specs[dep.ID])
			}
			running <- struct{}{}
			defer func() { <-running }()
			return build(crate, deps)
		})
	}
	for _, crate := range table {
		go results[crate.ID]()
	}
	for _, crate := range table {
		if failure := results[crate.ID](); failure != nil {
			err = cmp.Or(err, failure)
		} else {
			built++
		}
	}
	return built, err
}

// product returns the file that a crate is compiled to. rustc finds a library only if its name begins the file's.
func (t *Toolchain) product(crate *crates.Spec, directory string) string {
	switch stem := strings.ReplaceAll(crate.ID, "@", "-"); {
	case isScript(crate):
		return filepath.Join(directory, stem)
	case crate.Kind == "bin":
		return t.path("bin", crate.Name)
	case crate.Kind == "proc-macro":
		return filepath.Join(directory, "lib"+stem+".so")
	default:
		return filepath.Join(directory, "lib"+stem+".rlib")
	}
}

func (t *Toolchain) compilation(crate *crates.Spec, deps []*crates.Spec, directory string) rule.Rule {
	output := t.product(crate, directory)
	r := rule.Rule{Output: output, Directory: t.Source, Environment: t.environment(crate), Inputs: []string{t.Rustc}}
	r.Arguments = []string{
		t.path("bin/rustc"), crate.Root, "--crate-name=" + crate.Name, "--crate-type=" + crate.Kind,
		fmt.Sprint("--edition=", crate.Edition), "--emit=link=" + output, "--emit=dep-info=" + output + ".d",
		"--out-dir=" + directory, "-Ldependency=" + directory, "--cap-lints=allow", "-Cmetadata=" + crate.ID,
		"-Ccodegen-units=1", "-Cdebug-assertions=no", "-Cembed-bitcode=no",
	}
	for _, cfg := range crate.Cfgs {
		r.Arguments = append(r.Arguments, "--cfg="+cfg)
	}
	if crate.Kind == "proc-macro" {
		r.Arguments = append(r.Arguments, "--extern=proc_macro")
	}
	for i, dep := range deps {
		if file := t.product(dep, directory); !isScript(dep) {
			r.Inputs, r.Arguments = append(r.Inputs, file), append(r.Arguments, "--extern="+crate.Deps[i].Name+"="+file)
		}
	}
	return r
}

// environment completes the variables of a row as cargo would.
func (t *Toolchain) environment(crate *crates.Spec) (list []string) {
	variables := maps.Clone(crate.Env)
	if directory, found := variables["CARGO_MANIFEST_DIR"]; found {
		variables["CARGO_MANIFEST_DIR"] = filepath.Join(t.Source, directory)
	}
	if version, found := variables["CARGO_PKG_VERSION"]; found {
		version, _, _ = strings.Cut(version, "+")
		version, variables["CARGO_PKG_VERSION_PRE"], _ = strings.Cut(version, "-")
		for _, part := range []string{"MAJOR", "MINOR", "PATCH"} {
			variables["CARGO_PKG_VERSION_"+part], version, _ = strings.Cut(version, ".")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		list = append(list, name+"="+variables[name])
	}
	return list
}

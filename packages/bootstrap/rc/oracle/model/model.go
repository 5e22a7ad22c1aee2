// Package model compiles the crate list with a binary rustc. The rustc that results is the model: it has the source
// and settings of the one that rc builds, so the two must behave alike. Its libraries also serve rustc's dumps.
//
//	sysroot/   our standard library
//	lib/       the other libraries, built on it
//	host/      procedural macros and their libraries, built on rustc's own standard library so that it can load them
//	NAME       programs
package model

import (
	"cmp"
	"fmt"
	"maps"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"rc/crates"
	"rc/rule"
	"rc/stage0"
)

// Target is the only target for which Debian's rustc has a standard library.
const Target = "x86_64-unknown-linux-gnu"

// backend is the crate whose #[link] names the wrapper around LLVM.
const backend = "rustc_codegen_llvm"

// libgcc has what our compiler_builtins lacks.
var linkOptions = []string{"-Clink-arg=-fuse-ld=lld", "-Clink-arg=-lgcc"}

// inlining does about as much as rc -O. It takes little more than half the time of all the passes of -Copt-level=1.
var inlining = []string{
	"-Copt-level=1", "-Cno-prepopulate-passes", "-Cpasses=cgscc(inline,function(sroa,early-cse,simplifycfg)),globaldce",
	"-Cllvm-args=-fast-isel -inline-threshold=50 -inlinehint-threshold=150",
}

// Builder compiles crates, each after its dependencies, and only if something has changed.
type Builder struct {
	Rustc    string
	Source   string // The patched source.
	Output   string
	Optimize bool
	Table    []*crates.Spec
	Keep     bool // Existing libraries are used even if their source has changed.
	results  map[unit]error
}

// unit is one compilation of a crate.
type unit struct {
	*crates.Spec
	host bool // It is loaded into rustc.
}

// Find returns a crate of the table, or nil.
func (b *Builder) Find(id string) *crates.Spec {
	if index := slices.IndexFunc(b.Table, func(crate *crates.Spec) bool { return crate.ID == id }); index >= 0 {
		return b.Table[index]
	}
	return nil
}

// Standard returns the crates of the standard library.
func (b *Builder) Standard() []*crates.Spec {
	return b.Table[:slices.Index(b.Table, b.Find("proc_macro"))+1]
}

// Program returns the command that compiles one file on our standard library.
func (b *Builder) Program(crate *crates.Spec, output string) (*exec.Cmd, error) {
	r, err := b.rule(unit{Spec: crate}, output)
	emit := []string{"--emit=link=" + output, "--out-dir=" + filepath.Dir(output), "-Ccodegen-units=1"}
	return exec.Command(b.Rustc, slices.Concat(r.Arguments[1:], linkOptions, emit)...), err
}

// Build compiles a crate, and returns the path of the result.
func (b *Builder) Build(crate *crates.Spec) (string, error) {
	return b.path(unit{Spec: crate}), b.build(unit{Spec: crate})
}

// Built counts the crates that this builder has compiled or found current.
func (b *Builder) Built() int {
	built := map[*crates.Spec]bool{}
	for u, err := range b.results {
		if err == nil {
			built[u.Spec] = true
		}
	}
	return len(built)
}

// Dump brings a file up to date that run derives from what `rustc -Zunpretty=mode` prints about a crate.
func (b *Builder) Dump(crate *crates.Spec, mode, output string, run func(*exec.Cmd) error) error {
	r, err := b.rule(unit{Spec: crate}, output)
	if err != nil {
		return err
	}
	r.Arguments = append(r.Arguments, "-Zunpretty="+mode)
	r.Inputs, r.Run = nil, run
	return r.Update()
}

func (b *Builder) path(u unit) string {
	library := "lib" + strings.ReplaceAll(u.ID, "@", "-")
	switch {
	case u.Kind == "bin":
		return filepath.Join(b.Output, u.Name)
	case u.host && u.Kind == "proc-macro":
		return filepath.Join(b.Output, "host", library+".so")
	case u.host:
		return filepath.Join(b.Output, "host", library+".rlib")
	case slices.Contains(b.Standard(), u.Spec):
		return filepath.Join(b.Output, "sysroot/lib/rustlib", Target, "lib", library+".rlib")
	}
	return filepath.Join(b.Output, "lib", library+".rlib")
}

func (b *Builder) build(u unit) error {
	if b.results == nil {
		b.results = map[unit]error{}
	}
	if _, tried := b.results[u]; !tried {
		b.results[u] = b.compile(u)
	}
	return b.results[u]
}

func (b *Builder) compile(u unit) error {
	r, err := b.rule(u, b.path(u))
	if err != nil {
		return err
	}
	r.Keep = b.Keep && u.Kind != "bin"
	r.Arguments = append(r.Arguments, "--emit=link="+r.Output, "--out-dir="+filepath.Dir(r.Output), "-Ccodegen-units=1")
	if slices.Contains(b.Standard(), u.Spec) { // Its generic code is then inlined once, and not compiled for each use.
		r.Arguments = append(r.Arguments, "-Copt-level=2")
	} else if b.Optimize && !u.host && u.Kind == "lib" {
		r.Arguments = append(r.Arguments, inlining...)
	}
	if u.Kind == "bin" {
		r.Arguments = append(r.Arguments, linkOptions...)
	}
	if u.ID == stage0.Compiler || u.ID == backend {
		files, libraries, err := stage0.LLVMFiles(b.Source, filepath.Join(b.Output, "lib"))
		if err != nil {
			return err
		}
		r.Inputs, r.Arguments = append(r.Inputs, files...), append(r.Arguments, "-Lnative="+filepath.Dir(files[0]))
		for _, argument := range append(files, "-lstdc++", "-Wl,--disable-new-dtags,-rpath,"+libraries) {
			r.Arguments = append(r.Arguments, "-Clink-arg="+argument)
		}
	}
	return r.Update()
}

// rule builds a unit's dependencies, and returns the part of its command that compilations and dumps share.
func (b *Builder) rule(u unit, output string) (rule.Rule, error) {
	r := rule.Rule{Output: output, Directory: b.Source, Environment: []string{"RUSTC_BOOTSTRAP=1"}}
	for _, name := range slices.Sorted(maps.Keys(u.Env)) {
		r.Environment = append(r.Environment, name+"="+strings.ReplaceAll(u.Env[name], "$TARGET", Target))
	}
	r.Arguments = append([]string{b.Rustc, u.Root, "--emit=dep-info=" + output + ".d"}, b.options(u)...)
	var needed []unit
	if !u.host && !slices.Contains(b.Standard(), u.Spec) {
		for _, crate := range b.Standard() {
			needed = append(needed, unit{Spec: crate})
		}
	}
	for _, dep := range u.Deps {
		// A program that depends on procedural macros is the macro server, which links them.
		other := unit{Spec: b.Find(dep.ID)}
		other.host = u.host || other.Kind == "proc-macro" && u.Kind != "bin"
		needed = append(needed, other)
		if dep.Name != "core" { // rustc finds it in the sysroot, and only then lets libc declare that name.
			r.Arguments = append(r.Arguments, "--extern="+dep.Name+"="+b.path(other))
		}
	}
	var first error
	for _, other := range needed {
		first = cmp.Or(first, b.build(other))
		r.Inputs = append(r.Inputs, b.path(other))
	}
	return r, first
}

func (b *Builder) options(u unit) []string {
	kind := u.Kind
	options := []string{
		"--crate-name=" + u.Name, fmt.Sprint("--edition=", u.Edition), "-Cmetadata=" + u.ID, "--cap-lints=allow",
		"-Cdebug-assertions=no", "-Cembed-bitcode=no", "-Ldependency=" + filepath.Join(b.Output, "host"),
	}
	for _, cfg := range slices.Sorted(slices.Values(u.Cfgs)) {
		options = append(options, "--cfg="+cfg)
	}
	if kind == "proc-macro" {
		options = append(options, "--extern=proc_macro")
		if !u.host {
			kind, options = "lib", append(options, "--cfg=macro_server")
		}
	}
	if !u.host {
		options = append(options, "-Cpanic=abort",
			"--sysroot="+filepath.Join(b.Output, "sysroot"), "-Ldependency="+filepath.Join(b.Output, "lib"))
	}
	if slices.Contains(b.Standard(), u.Spec) {
		options = append(options, "-Zforce-unstable-if-unmarked")
	}
	return append(options, "--crate-type="+kind)
}

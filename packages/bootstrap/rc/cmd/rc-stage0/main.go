// Command rc-stage0 builds the toolchain from which x.py starts, without any binary of Rust.
// See docs/bootstrap/rust.md.
package main

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"

	"rc/crates"
	"rc/stage0"
)

const usage = `Usage: rc-stage0 [OPTIONS] STEP SOURCE OUTPUT

The steps, in order:
  rustc    rc compiles OUTPUT/rustc_main from the patched SOURCE
  std      that rustc compiles the standard library from the unpatched SOURCE; OUTPUT/bin/rustc uses both
  cargo    it compiles OUTPUT/bin/cargo from the unpatched SOURCE

An interrupted step continues where it stopped.
rc must be beside this program, and GCC, LLVM and cargo-stubs in the PATH.

Options:
`

// command is a parsed command line.
type command struct {
	source, output, module, cache, rustc string
	musl                                 bool
}

var steps = map[string]func(*command) error{
	"rustc": (*command).buildRustc,
	"std":   func(c *command) error { return c.buildTable("std", (*stage0.Toolchain).BuildStd) },
	"cargo": func(c *command) error { return c.buildTable("cargo", (*stage0.Toolchain).BuildCargo) },
}

func main() {
	var c command
	flag.Usage = func() {
		fmt.Fprint(os.Stderr, usage)
		flag.PrintDefaults()
	}
	flag.StringVar(&c.module, "module", "/usr/share/rc", "the `directory` of rc's source, which has the crate tables")
	flag.StringVar(&c.cache, "cache", "", "the `directory` of rc's objects (default OUTPUT/build)")
	flag.StringVar(&c.rustc, "rustc", "", "the `program` that compiles std and cargo (default OUTPUT/rustc_main)")
	flag.BoolVar(&c.musl, "musl", false, "build for musl instead of glibc")
	flag.Parse()
	step := steps[flag.Arg(0)]
	if step == nil || flag.NArg() != 3 {
		flag.Usage()
		os.Exit(2)
	}
	c.source, c.output = flag.Arg(1), flag.Arg(2)
	err := c.findPaths()
	if err == nil {
		err = step(&c)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "rc-stage0:", err)
		os.Exit(1)
	}
}

// findPaths fills in the defaults, and makes all paths absolute.
func (c *command) findPaths() (err error) {
	c.cache = cmp.Or(c.cache, filepath.Join(c.output, "build"))
	c.rustc = cmp.Or(c.rustc, filepath.Join(c.output, stage0.Compiler))
	for _, path := range []*string{&c.source, &c.output, &c.module, &c.cache, &c.rustc} {
		if *path, err = filepath.Abs(*path); err != nil {
			return err
		}
	}
	return cmp.Or(
		require(filepath.Join(c.module, "crates.tsv"), "give the directory of rc's source with -module"),
		require(filepath.Join(c.source, "x.py"), "SOURCE must be the top directory of Rust's source"))
}

func require(path, advice string) error {
	if _, err := os.Stat(path); err != nil {
		return fmt.Errorf("%w; %s", err, advice)
	}
	return nil
}

func (c *command) buildRustc() error {
	self, err := os.Executable()
	unpatched := require(filepath.Join(c.source, "rc"), "apply patches/ to the source, and copy rust/ to that path")
	if err := cmp.Or(err, unpatched); err != nil {
		return err
	}
	first := stage0.First{
		Rc:     filepath.Join(filepath.Dir(self), "rc"),
		Module: c.module, Source: c.source, Output: c.output, Cache: c.cache, Musl: c.musl,
	}
	return first.Build()
}

// buildTable builds the crates of stage0/NAME.tsv.
func (c *command) buildTable(name string, build func(*stage0.Toolchain, []*crates.Spec) (int, error)) error {
	table, err := crates.ReadTable(filepath.Join(c.module, "stage0", name+".tsv"))
	if err := cmp.Or(err, require(c.rustc, "run the step rustc first")); err != nil {
		return err
	}
	toolchain := &stage0.Toolchain{
		Rustc: c.rustc, Source: c.source, Output: c.output,
		Target: "x86_64-unknown-linux-gnu", Jobs: runtime.GOMAXPROCS(0),
	}
	if c.musl {
		toolchain.Target = "x86_64-unknown-linux-musl"
	}
	built, err := build(toolchain, table)
	fmt.Printf("%d of %d crates are built\n", built, len(table))
	return err
}

// Package library runs the tests of core and alloc in Rust's source, compiled by rc.
//
// It needs no libtest. Each #[test] function is exported under a number, and a generated program calls the one that
// its argument names. Every test gets its own process, since a panic aborts.
package library

import (
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"rc/crates"
	"rc/defs"
	"rc/driver"
	"rc/oracle/suite"
	"rc/syntax"
	"rc/syntax/printer"
)

// Suites lists the crates that hold tests. The last one includes the source of alloc's collections, to test their
// private parts.
var Suites = []struct{ Name, Root string }{
	{"coretests", "library/coretests/tests/lib.rs"},
	{"alloctests", "library/alloctests/tests/lib.rs"},
	{"allocinternals", "library/alloctests/lib.rs"},
}

// Crates describes the suites, and what they need besides the standard library.
func Crates() []*crates.Spec {
	vendored := func(name, version string, deps ...string) *crates.Spec {
		return &crates.Spec{
			ID: name, Name: name, Edition: 2021, Root: "library/vendor/" + name + "-" + version + "/src/lib.rs",
			Cfgs: []string{`feature="alloc"`}, Deps: dependencies(deps...),
		}
	}
	specs := []*crates.Spec{
		vendored("rand_core", "0.9.3"),
		vendored("rand", "0.9.2", "rand_core"),
		vendored("rand_xorshift", "0.4.0", "rand_core"),
		{ID: "test", Name: "test", Edition: 2024, Root: "test.rs", Source: "//! Only benchmarks use this crate."},
	}
	for _, s := range Suites {
		specs = append(specs, &crates.Spec{
			ID: s.Name, Name: s.Name, Edition: 2024, Root: s.Root, Test: true,
			Deps: dependencies("rand", "rand_xorshift"),
		})
	}
	return specs
}

func dependencies(ids ...string) (deps []crates.Dep) {
	for _, id := range ids {
		deps = append(deps, crates.Dep{Name: id, ID: id})
	}
	return deps
}

// Test is one #[test] function.
type Test struct {
	def    *defs.Def
	number int
}

// Tests holds tests by their paths.
type Tests map[string]Test

// List returns a crate's tests.
func List(crate *defs.Crate) Tests {
	tests := Tests{}
	for _, def := range crate.Defs {
		if def.Kind == defs.Fn && def.Attrs.Has("test") {
			tests[def.String()] = Test{def, len(tests)}
		}
	}
	return tests
}

// Skipped returns the result of a test that must not run: one with #[ignore], or one that the reasons list as skipped.
func (t Test) Skipped(reasons suite.Reasons) (result suite.Result, skipped bool) {
	if reason, ignored := t.def.Attrs.Value("ignore"); ignored {
		return suite.Result{Status: suite.Omitted, Message: "#[ignore] " + reason}, true
	}
	result = suite.Result{Status: suite.Omitted, Message: "skipped"}
	return result, reasons.Find(t.def.String(), result) != ""
}

// Build compiles some tests of one crate into a program. A session can do that once for each crate.
func Build(session *driver.Session, tools *driver.Tools, tests []Test, program string) error {
	var arms strings.Builder
	for _, test := range tests {
		name, result := fmt.Sprint("test_", test.number), "()"
		if written := test.def.Item().Kind.(*syntax.FnItem).Result; written != nil {
			result = printer.Print(written)
		}
		test.def.Attrs = append(slices.Clip(test.def.Attrs), exportName(name))
		fmt.Fprintf(&arms, armTemplate, test.number, name, result)
	}
	id := tests[0].def.Crate.ID
	main, err := session.Loader.LoadProgram(&crates.Spec{
		Root: id + "_main.rs", Edition: 2021, Source: fmt.Sprintf(mainTemplate, &arms), Deps: dependencies(id),
	})
	if err != nil {
		return err
	}
	generated, _, err := session.Generate(main)
	if err != nil {
		return err
	}
	return tools.Build(generated, program)
}

const armTemplate = `%d => unsafe { extern "Rust" { fn %s() -> %s; } std::process::Termination::report(%[2]s()) }`

const mainTemplate = `fn main() -> std::process::ExitCode {
	match std::env::args().nth(1).unwrap().parse::<u32>().unwrap() { %s _ => std::process::exit(2) }
}`

func exportName(name string) *syntax.Attr {
	value := syntax.Token{Kind: syntax.LiteralToken, Text: strconv.Quote(name)}
	return &syntax.Attr{
		Path: &syntax.Path{Segments: []syntax.Segment{{Ident: syntax.Ident{Name: "export_name"}}}},
		Args: []syntax.Token{{Kind: syntax.PunctToken, Text: "="}, value},
	}
}

// Run runs the test in the program that Build made.
func (t Test) Run(program string) suite.Result {
	_, stderr, err := suite.Execute(program, strconv.Itoa(t.number))
	expected, shouldPanic := t.def.Attrs.Value("should_panic")
	for _, entry := range t.def.Attrs.List("should_panic") {
		expected = entry.Value
	}
	_, message, panicked := strings.Cut(stderr, " panicked at ")
	switch _, trap, trapped := strings.Cut(stderr, suite.TrapMessage); {
	case trapped:
		return suite.Result{Status: suite.NotCompiled, Message: trap}
	case err == nil && shouldPanic:
		return suite.Result{Status: suite.Wrong, Message: "no panic"}
	case err == nil, shouldPanic && panicked && aborted(err) && strings.Contains(message, expected):
		return suite.Result{Status: suite.Passed}
	}
	return suite.Result{Status: suite.Wrong, Message: fmt.Sprintf("%v; %s", err, stderr)}
}

func aborted(err error) bool {
	var exit *exec.ExitError
	return errors.As(err, &exit) && exit.Sys().(syscall.WaitStatus).Signal() == syscall.SIGABRT
}

// Command rc-oracle measures rc against rustc. The scripts in tools/rc start it; no build uses it.
package main

import (
	"flag"
	"fmt"
	"os"
	"runtime/debug"

	"rc/oracle/suite"
)

const usage = `Usage:
  tools/rc/compare expansion [OPTIONS] CRATES          compare expanded items with rustc's
  tools/rc/compare types [OPTIONS] CRATES [NAME]       compare typed trees with rustc's
  tools/rc/compare macros [OPTIONS] [CRATES]           compare the output of procedural macros that rc has compiled
  tools/rc/progress                                    print the latest count for each step
  tools/rc/progress signatures [OPTIONS] CRATES        resolve all signatures
  tools/rc/progress programs                           run our own programs on glibc and musl
  tools/rc/progress run-pass [OPTIONS] [PATTERN]       run the run-pass tests that have not run yet
  tools/rc/progress library [OPTIONS] [PATTERN]        run the tests of core and alloc that have not run yet
  tools/rc/model [CRATES]                              build crates with a binary rustc; by default, all
  tools/rc/progress first                              build the first rustc with rc, and print its version
  tools/rc/progress std RUSTC                          build the unpatched standard library
  tools/rc/progress cargo RUSTC                        build that library and cargo, and run a small project with them
  tools/rc/progress stage1 RUSTC                       build x.py's stage 1 with them, and run the project with it
  tools/rc/compare hello                               compare the first rustc's hello world with the model's
  tools/rc/compare ir [OPTIONS] [PATTERN]              compare their LLVM IR for the run-pass tests not yet compared
  tools/rc/compare libraries                           build the standard library with both, and compare it

CRATES are IDs in crates.tsv or files that end in .rs, with commas between; "standard" is the standard library, and
"all" is the whole table. NAME is part of a definition's path or of its file's name. PATTERN is a regular expression
for a test's name or its last message. RUSTC is "first", "model" or "debian".

Options:
`

// commands gives each command's function, and the least and greatest number of its arguments.
var commands = map[string]struct {
	run         func(w *workspace, first, second string) error
	least, most int
}{
	"expansion":  {(*workspace).compareExpansion, 1, 1},
	"types":      {(*workspace).compareTypes, 1, 2},
	"macros":     {(*workspace).compareMacros, 0, 1},
	"progress":   {(*workspace).progress, 0, 0},
	"signatures": {(*workspace).signatures, 1, 1},
	"programs":   {(*workspace).programs, 0, 0},
	"run-pass":   {(*workspace).runPass, 0, 1},
	"library":    {(*workspace).libraryTests, 0, 1},
	"model":      {(*workspace).buildModel, 0, 1},
	"first":      {(*workspace).buildFirst, 0, 0},
	"std":        {(*workspace).buildStd, 1, 1},
	"cargo":      {(*workspace).buildCargo, 1, 1},
	"stage1":     {(*workspace).buildStage1, 1, 1},
	"hello":      {(*workspace).compareHello, 0, 0},
	"ir":         {(*workspace).compareIR, 0, 1},
	"libraries":  {(*workspace).compareStd, 0, 0},
}

type options struct {
	causes, examples, context int
	edition                   int
	musl, optimize, report    bool
	selection                 suite.Selection
}

func (o *options) flags() *flag.FlagSet {
	flags := flag.NewFlagSet("rc-oracle", flag.ExitOnError)
	flags.Usage = func() {
		fmt.Fprint(flags.Output(), usage)
		flags.PrintDefaults()
	}
	flags.IntVar(&o.causes, "causes", 30, "show this `number` of causes; $RC_WORK/results/*.txt has all")
	flags.IntVar(&o.examples, "examples", 2, "show this `number` of examples for each cause")
	flags.IntVar(&o.context, "context", 0, "show this `number` of rows around a difference in types")
	flags.IntVar(&o.edition, "edition", 2024, "the edition of a file, as a `year`")
	flags.BoolVar(&o.musl, "musl", false, "run tests on musl")
	flags.BoolVar(&o.optimize, "O", false, "compile tests and macros with rc -O")
	flags.BoolVar(&o.report, "report", false, "run no test, but show the stored failures")
	flags.BoolVar(&o.selection.Failed, "failed", false, "run the tests that failed the last time")
	flags.BoolVar(&o.selection.All, "all", false, "run tests whatever their last result")
	flags.IntVar(&o.selection.Sample, "sample", 0, "run at most this `number` of tests")
	return flags
}

func main() {
	debug.SetGCPercent(400)
	var w workspace
	flags := w.flags()
	name, arguments := "progress", os.Args[1:]
	if len(arguments) > 0 {
		name, arguments = arguments[0], arguments[1:]
	}
	_ = flags.Parse(arguments)
	command, known := commands[name]
	if !known || flags.NArg() < command.least || flags.NArg() > command.most {
		flags.Usage()
		os.Exit(2)
	}
	err := w.open()
	if err == nil {
		err = command.run(&w, flags.Arg(0), flags.Arg(1))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "rc-oracle:", err)
		os.Exit(1)
	}
}

// Command rc compiles Rust 1.97.1 for the bootstrap. See docs/bootstrap/rust.md.
package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"runtime/pprof"
	"strings"

	"rc/driver"
	"rc/syntax"
)

const usage = `Usage: rc COMMAND [OPTIONS] ARGUMENTS

  build CRATE                 compile and link a program
  ir CRATE [NAME]             print the LLVM IR of a program's symbols
  batch                       build a program for each input line "FILE <tab> EDITION <tab> OUTPUT",
                              and answer "ok", "ok <tab> TRAP" or "error <tab> MESSAGE"
  expand CRATES               expand macros and resolve imports
  signatures CRATES [NAME]    resolve all signatures
  check CRATES [NAME]         check the types in all bodies
  lower CRATES [NAME]         turn all bodies into basic blocks
  evaluate CRATES [NAME]      evaluate all constants and statics that are not generic

A crate is an ID in the crate table, or a file whose name ends in .rs. Commas separate several.
NAME selects the definitions whose paths contain it. The defaults are in $RC_WORK, which tools/rc/prepare fills.

Options:
`

// command is a parsed command line.
type command struct {
	driver.Options
	tools                   driver.Tools
	verb, crate, name       string
	output, profile, macros string
	examples                int
	traps                   string
	print                   bool
}

func main() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400) // Most of what rc allocates stays in use.
	}
	if os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(10 << 30) // Near this, Go collects more often. Only rustc is large enough to reach it.
	}
	if err := parse(os.Args[1:]).run(); err != nil {
		fmt.Fprintln(os.Stderr, "rc:", describe(err))
		os.Exit(1)
	}
}

// describe adds the position to an error in Rust source.
func describe(err error) string {
	if failure, ok := err.(*syntax.Error); ok && failure.Span.Lo != 0 {
		return fmt.Sprintf("%s: %s", failure.Span, failure)
	}
	return err.Error()
}

// parse exits if the command line is wrong.
func parse(args []string) *command {
	c := &command{}
	flags := c.flags()
	if len(args) > 0 && !strings.HasPrefix(args[0], "-") {
		c.verb, args = args[0], args[1:]
	}
	_ = flags.Parse(args)
	least, most := 1, 2
	switch _, isSurvey := driver.Surveys[c.verb]; {
	case c.verb == "batch":
		least, most = 0, 0
	case c.verb == "build" || c.verb == "expand":
		most = 1
	case c.verb != "ir" && !isSurvey:
		most = 0
	}
	if flags.NArg() < least || flags.NArg() > most {
		flags.Usage()
		os.Exit(2)
	}
	c.crate, c.name = flags.Arg(0), flags.Arg(1)
	c.findDirectories()
	return c
}

// inWork returns a path in $RC_WORK, or "" if that is not set.
func inWork(name string) string {
	if work := os.Getenv("RC_WORK"); work != "" {
		return filepath.Join(work, name)
	}
	return ""
}

func (c *command) flags() *flag.FlagSet {
	flags := flag.NewFlagSet("rc", flag.ExitOnError)
	flags.Usage = func() {
		fmt.Fprint(flags.Output(), usage)
		flags.PrintDefaults()
	}
	flags.StringVar(&c.Source, "source", inWork("src"), "the `directory` of Rust's patched source")
	flags.StringVar(&c.Crates, "crates", "crates.tsv", "the crate table's `file`")
	flags.StringVar(&c.macros, "macros", inWork("model/macro_server"), "the `program` that runs procedural macros")
	flags.Func("edition", "the edition of a file, as a `year` (default 2024)", func(year string) (err error) {
		c.Edition, err = parseEdition(year)
		return err
	})
	flags.BoolVar(&c.Musl, "musl", false, "compile for musl instead of glibc")
	flags.StringVar(&c.output, "o", "a.out", "the `file` to build")
	flags.StringVar(&c.traps, "traps", "", "a `file` that lists the functions which need not compile, one path a line")
	flags.BoolVar(&c.tools.Optimize, "O", false, "inline small functions, and allocate registers well")
	flags.StringVar(&c.tools.LLVM, "llvm", inWork("bin"), "the `directory` of opt, llc and ld.lld")
	flags.StringVar(&c.tools.Cache, "cache", "", "the `directory` of compiled objects (default ~/.cache/rc)")
	flags.StringVar(&c.tools.Libc, "libc", "", "the `directory` of the C library")
	flags.StringVar(&c.tools.Libgcc, "libgcc", "", "the `directory` of libgcc.a")
	flags.StringVar(&c.tools.Loader, "loader", "", "the dynamic loader's `path`; without it, musl is linked statically")
	flags.Func("link", "one more `argument` for the linker", func(argument string) error {
		c.tools.Link = append(c.tools.Link, argument)
		return nil
	})
	flags.IntVar(&c.examples, "examples", 3, "the `number` of positions to show for each kind of failure")
	flags.BoolVar(&c.print, "print", false, "print the basic blocks that lower makes")
	flags.StringVar(&c.profile, "profile", "", "write a CPU profile to this `file`")
	return flags
}

func parseEdition(year string) (syntax.Edition, error) {
	for _, edition := range []syntax.Edition{2015, 2018, 2021, 2024} {
		if year == fmt.Sprint(edition) {
			return edition, nil
		}
	}
	return 0, fmt.Errorf("there is no edition %q; use 2015, 2018, 2021 or 2024", year)
}

// findDirectories fills in those that were not given.
func (c *command) findDirectories() {
	if c.Musl {
		c.tools.Libc = cmp.Or(c.tools.Libc, inWork("musl"))
	}
	c.tools.FindLibraries(c.Musl)
	if caches, err := os.UserCacheDir(); err == nil {
		c.tools.Cache = cmp.Or(c.tools.Cache, filepath.Join(caches, "rc"))
	}
}

func (c *command) run() error {
	if c.Source == "" {
		return errors.New("Rust's source is needed: set RC_WORK and run tools/rc/prepare, or give -source DIRECTORY")
	}
	if c.profile != "" {
		file, err := os.Create(c.profile)
		if err != nil {
			return err
		}
		if err := pprof.StartCPUProfile(file); err != nil {
			return err
		}
		defer pprof.StopCPUProfile()
	}
	if c.macros != "" {
		c.MacroServer = []string{c.macros}
	}
	session, err := driver.New(c.Options)
	if err != nil {
		return fmt.Errorf("cannot read the crate table, which -crates names: %w", err)
	}
	switch c.verb {
	case "build", "ir":
		return c.build(session)
	case "batch":
		return c.batch(session)
	}
	return c.survey(session)
}

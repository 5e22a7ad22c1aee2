// This file finds what the commands need. They write to these parts of $RC_WORK:
//
//	model/     what the binary rustc has built
//	oracle/    its dumps
//	results/   counts, logs of tests, and the full reports
//	objects/   rc's cache
//	stage0/    the first rustc, and for each compiler its toolchain and x.py's tree

package main

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"rc/crates"
	"rc/defs"
	"rc/driver"
	"rc/oracle/model"
	"rc/oracle/tally"
	"rc/stage0"
	"rc/syntax"
)

type workspace struct {
	options
	directory string // $RC_WORK
	module    string // packages/bootstrap/rc
	start     string // The directory in which the user typed the command.
	builder   *model.Builder
	session   *driver.Session
}

func (w *workspace) open() (err error) {
	w.directory, w.module = os.Getenv("RC_WORK"), os.Getenv("RC_PACKAGE")
	if w.directory == "" || w.module == "" {
		return errors.New("RC_WORK and RC_PACKAGE are not set; use the scripts in tools/rc")
	}
	// Both compilers get the same relative paths, because `file!()` shows them.
	w.start, err = os.Getwd()
	if err := errors.Join(err, os.Chdir(w.path("src"))); err != nil {
		return err
	}
	options := driver.Options{
		Source: ".", Crates: filepath.Join(w.module, "crates.tsv"),
		MacroServer: []string{w.path("model", stage0.MacroServer)},
	}
	table, err := crates.ReadTable(options.Crates)
	if err != nil {
		return err
	}
	w.builder = &model.Builder{Rustc: "rustc", Source: w.path("src"), Output: w.path("model"), Table: table, Keep: true}
	w.session, err = driver.New(options)
	return err
}

func (w *workspace) path(parts ...string) string {
	return filepath.Join(w.directory, filepath.Join(parts...))
}

// sibling returns the path of a program that is beside this one.
func sibling(name string) string { return filepath.Join(filepath.Dir(os.Args[0]), name) }

// rc returns a command line for the compiler.
func (w *workspace) rc(verb string, arguments ...string) []string {
	return append([]string{
		sibling("rc"), verb, "-crates", w.session.Crates, "-cache", w.path("objects"),
		fmt.Sprint("-musl=", w.musl), fmt.Sprint("-O=", w.optimize),
	}, arguments...)
}

// choose reads the argument CRATES.
func (w *workspace) choose(list string) (chosen []*crates.Spec, _ error) {
	for name := range strings.SplitSeq(list, ",") {
		switch {
		case name == "all":
			chosen = append(chosen, w.builder.Table...)
		case name == "standard":
			chosen = append(chosen, w.builder.Standard()...)
		case w.builder.Find(name) != nil:
			chosen = append(chosen, w.builder.Find(name))
		case strings.HasSuffix(name, ".rs"):
			if !filepath.IsAbs(name) {
				name = filepath.Join(w.start, name)
			}
			chosen = append(chosen, fileCrate(name, "lib", syntax.Edition(w.edition)))
		default:
			return nil, fmt.Errorf("%s has no crate %q", w.session.Crates, name)
		}
	}
	return chosen, nil
}

var notInNames = regexp.MustCompile(`\W`)

func fileCrate(path, kind string, edition syntax.Edition) *crates.Spec {
	name := notInNames.ReplaceAllString(strings.TrimSuffix(filepath.Base(path), ".rs"), "_")
	id := fmt.Sprintf("%s@%.4x", name, sha256.Sum256([]byte(path)))
	return &crates.Spec{ID: id, Name: name, Kind: kind, Edition: edition, Root: path}
}

// load has rc read and expand a crate. For a crate that may call procedural macros, it builds their server first.
func (w *workspace) load(spec *crates.Spec) (*defs.Crate, error) {
	server := w.builder.Find(stage0.MacroServer)
	switch index := slices.Index(w.builder.Table, spec); {
	case index < 0:
		return w.session.Loader.LoadProgram(spec)
	case index > slices.Index(w.builder.Table, server):
		if _, err := w.builder.Build(server); err != nil {
			return nil, err
		}
	}
	return w.session.Load(spec.ID)
}

// show prints the most frequent findings, and stores all of them under a name.
func (w *workspace) show(name string, findings tally.Tally) error {
	var all bytes.Buffer
	findings.Print(os.Stdout, w.causes, w.examples)
	findings.Print(&all, math.MaxInt, math.MaxInt)
	return os.WriteFile(w.path("results", name+".txt"), all.Bytes(), 0o644)
}

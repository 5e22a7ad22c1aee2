// The commands that examine rc's front end, crate by crate.

package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"

	"rc/check"
	"rc/crates"
	"rc/defs"
	"rc/driver"
	"rc/items"
	"rc/oracle/rows"
	"rc/oracle/tally"
	"rc/syntax"
	"rc/thir"
)

// examination looks at one crate, adds to the findings, and returns its count.
type examination func(*crates.Spec, *defs.Crate, tally.Tally) (count, error)

// examine records the counts of whole crates under the name measure. It fails if there is any finding.
func (w *workspace) examine(measure, list, name string, run examination) error {
	specs, err := w.choose(list)
	if err != nil {
		return err
	}
	findings, total := tally.Tally{}, 0
	for _, spec := range specs {
		result := count{total: 1, note: "it does not load"}
		if crate, err := w.load(spec); err != nil {
			findings.Add("does not load: "+tally.Cause(err.Error()), spec.ID+": "+err.Error())
		} else if result, err = run(spec, crate, findings); err != nil {
			return err
		}
		total += result.total
		fmt.Printf("%s: %s\n", spec.ID, result)
		if name == "" && w.builder.Find(spec.ID) != nil {
			if err := w.record(measure, spec.ID, result); err != nil {
				return err
			}
		}
	}
	if name != "" {
		measure += "-selected"
	}
	switch err := w.show(measure, findings); {
	case len(findings) > 0:
		return errors.Join(err, fmt.Errorf("all findings are in %s", w.path("results", measure+".txt")))
	case total == 0 && name != "":
		return fmt.Errorf("nothing that is compared has %q in its path or its file's name", name)
	default:
		return err
	}
}

func (w *workspace) signatures(list, _ string) error {
	return w.examine("signatures", list, "", func(_ *crates.Spec, crate *defs.Crate, found tally.Tally) (count, error) {
		passed := 0
		failures := driver.Surveys["signatures"].Run(w.session.Phases, crate, "", func(any) { passed++ })
		for _, failure := range failures {
			found.Add(tally.Cause(failure.Message), failure.String())
		}
		return count{passed: passed, total: passed + len(failures)}, nil
	})
}

func (w *workspace) compareTypes(list, name string) error {
	return w.examine("types", list, name, func(spec *crates.Spec, crate *defs.Crate, found tally.Tally) (count, error) {
		theirs, err := w.rustcRows(spec)
		if err != nil {
			return count{}, err
		}
		var ours []*defs.Def
		for _, def := range crate.Defs {
			if check.HasBody(def) && items.Root(def) == def &&
				(name == "" || strings.Contains(def.String(), name) || strings.Contains(def.Where().String(), name)) {
				ours = append(ours, def)
			}
		}
		c := rows.Comparison{
			Findings: found, Items: w.session.Items, Renames: rows.FindRenames(crate), Context: w.context,
		}
		c.Run(theirs, ours, name == "", func(def *defs.Def) (body *thir.Body, failure *syntax.Error) {
			failure = driver.Guard(func() { body = w.session.Typed(def) })
			return body, failure
		})
		note := fmt.Sprintf(
			"%d differ harmlessly, %d otherwise, %d fail, %d are missing; %d derived ones only type-check",
			c.Harmless, c.Differing, c.Failing, c.Missing, c.Uncompared)
		return count{c.Agreeing, c.Total(), note}, nil
	})
}

// rustcRows returns the oracle for types. The dump is too large to keep, so it is reduced as it arrives.
func (w *workspace) rustcRows(spec *crates.Spec) ([]*rows.Item, error) {
	path := w.path("oracle", spec.ID+".rows"+rows.Version)
	err := w.builder.Dump(spec, "thir-flat", path, func(rustc *exec.Cmd) error {
		dump, err := rustc.StdoutPipe()
		if err := errors.Join(err, rustc.Start()); err != nil {
			return err
		}
		items, err := rows.Reduce(dump, sourceText)
		dump.Close()
		var text bytes.Buffer
		if err := errors.Join(err, rustc.Wait(), rows.Write(&text, items)); err != nil {
			return err
		}
		return os.WriteFile(path, text.Bytes(), 0o644)
	})
	if err != nil {
		return nil, err
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return rows.Read(string(text))
}

// sourceText returns the text of a file that rustc names, or "" if it is not a real file.
func sourceText(file string) string {
	text, _ := os.ReadFile(file)
	return string(text)
}

// The comparison of expanded crates.

package main

import (
	"os"
	"os/exec"

	"rc/crates"
	"rc/defs"
	"rc/oracle/expansion"
	"rc/oracle/tally"
	"rc/syntax"
)

func (w *workspace) compareExpansion(list, _ string) error {
	return w.examine("expansion", list, "", w.examineExpansion)
}

func (w *workspace) examineExpansion(spec *crates.Spec, crate *defs.Crate, findings tally.Tally) (count, error) {
	path := w.path("oracle", spec.ID+".expanded")
	err := w.builder.Dump(spec, "expanded", path, func(rustc *exec.Cmd) error {
		text, err := rustc.Output()
		if err != nil {
			return err
		}
		return os.WriteFile(path, text, 0o644)
	})
	if err != nil {
		return count{}, err
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return count{}, err
	}
	theirs, result := syntax.AddFile(path, string(text)), count{total: 1}
	compare := func() {
		result.passed, result.total = expansion.Compare(w.session.Loader.Names, crate, theirs, findings)
	}
	if failure := syntax.Catch(compare); failure != nil {
		findings.Add("rustc's text does not parse", failure.Span.String()+": "+failure.Message)
	}
	return result, nil
}

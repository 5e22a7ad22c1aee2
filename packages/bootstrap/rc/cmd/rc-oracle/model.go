// The command that builds the model.

package main

import (
	"cmp"
	"fmt"
)

func (w *workspace) buildModel(list, _ string) error {
	specs, err := w.choose(cmp.Or(list, "all"))
	if err != nil {
		return err
	}
	w.builder.Keep, w.builder.Optimize = false, true
	for _, spec := range specs {
		path, err := w.builder.Build(spec)
		if err != nil {
			return err
		}
		if spec.Kind == "bin" {
			fmt.Println(path)
		}
		built := count{passed: w.builder.Built(), total: len(w.builder.Table)}
		if err := w.record("model", "crates", built); err != nil {
			return err
		}
	}
	return nil
}

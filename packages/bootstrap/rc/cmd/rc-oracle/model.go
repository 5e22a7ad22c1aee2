// The command that builds the model.

package main

import (
	"cmp"
	"fmt"

	"rc/oracle/model"
)

func (w *workspace) buildModel(list, _ string) error {
	specs, err := w.choose(cmp.Or(list, model.Compiler))
	if err != nil {
		return err
	}
	w.builder.Keep, w.builder.OptLevel = false, w.optLevel
	for _, spec := range specs {
		path, err := w.builder.Build(spec)
		if err != nil {
			return err
		}
		fmt.Println(path)
	}
	return nil
}

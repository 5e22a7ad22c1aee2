// Package minicore lets unit tests compile Rust without Rust's source, against a miniature core. Only tests import it.
package minicore

import (
	_ "embed"
	"testing"

	"rc/crates"
	"rc/defs"
	"rc/syntax"
)

// Source is the text of the miniature core.
//
//go:embed core.rs
var Source string

// Load expands source as the crate `test`, in edition 2024 and with the prelude of the miniature core.
func Load(t testing.TB, source string) (defs.Names, *defs.Crate) {
	t.Helper()
	return LoadEdition(t, 2024, source)
}

// LoadEdition is like Load, for any edition from 2018 on.
func LoadEdition(t testing.TB, edition syntax.Edition, source string) (defs.Names, *defs.Crate) {
	t.Helper()
	loader := crates.NewLoader([]*crates.Spec{
		{ID: "core", Name: "core", Edition: 2024, Root: "core.rs", Source: Source},
		{
			ID: "test", Name: "test", Edition: edition, Root: "test.rs", Source: "#![no_std] " + source,
			Deps: []crates.Dep{{Name: "core", ID: "core"}},
		},
	}, "", "gnu")
	crate, err := loader.Load("test")
	if err != nil {
		t.Fatal(err)
	}
	return loader.Names, crate
}

// Find returns a crate's first definition with this name, which must exist.
func Find(crate *defs.Crate, name string) *defs.Def {
	for _, def := range crate.Defs {
		if def.Name == name {
			return def
		}
	}
	panic("the test's source does not define " + name)
}

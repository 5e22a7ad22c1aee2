package crates

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

func table(rows string) ([]*Spec, error) { return ParseTable("t", strings.ReplaceAll(rows, " ", "\t")) }

func TestABadTableIsRefusedWithItsLine(t *testing.T) {
	for rows, want := range map[string]string{
		"#\na a":                  "t:2: expected 8 columns, found 2",
		"a a lib 2020 a.rs - - -": `t:1: unknown edition "2020"`,
		"a a lib 2021 a.rs - b -": "t:1: the dependency b is not in an earlier row",
		"a a lib 2021 a.rs - - X": "t:1: the variable X has no value",
	} {
		if _, err := table(rows); fmt.Sprint(err) != want {
			t.Errorf("%q: got %v, want %s", rows, err, want)
		}
	}
}

func TestProgramsFindTheirLibrariesEvenAfterAFailure(t *testing.T) {
	directory := t.TempDir()
	if err := os.CopyFS(directory, fstest.MapFS{
		"core.rs":                  {Data: []byte("#![no_core] pub mod prelude;")},
		"prelude.rs":               {Data: []byte("pub mod rust_2015;")},
		"prelude/rust_2015/mod.rs": {Data: []byte(`#[cfg(all(on, target_env = "musl"))] pub fn g() {}`)},
		"std.rs":                   {Data: []byte("#![no_std] pub use base::prelude;")},
		"cycle.rs":                 {Data: []byte(`#[path = "cycle.rs"] mod a;`)},
	}); err != nil {
		t.Fatal(err)
	}
	specs, err := table("core core lib 2024 core.rs on - -\nstd std lib 2024 std.rs - base=core -")
	if err != nil {
		t.Fatal(err)
	}
	loader, root := NewLoader(specs, directory, "musl"), filepath.Join(directory, "p.rs")
	for source, want := range map[string]string{
		"mod cycle;": "contains itself", "mod absent;": "absent.rs",
		"extern crate x;": "p.rs:1:14: cannot find the crate",
	} {
		_, err := loader.LoadProgram(&Spec{Root: root, Edition: 2015, Source: source})
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %s", source, err, want)
		}
	}
	const source = "fn main() { g(); h() } mod a { use main; use std::prelude; }"
	crate, err := loader.LoadProgram(&Spec{Root: root, Edition: 2015, Source: source})
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(loader.Names.Unresolved(crate)); got != "[cannot resolve `h`]" {
		t.Errorf("unresolved: %s", got)
	}
	if count := len(loader.Names.Crates()); count != 3 {
		t.Errorf("%d crates are loaded, want core, std and the program", count)
	}
}

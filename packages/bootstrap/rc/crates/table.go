// Package crates reads the table of crates, and loads each with its dependencies and configuration.
package crates

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"rc/syntax"
)

// Spec says how to compile a crate. The head of crates.tsv explains the fields.
type Spec struct {
	ID, Name, Kind string
	Edition        syntax.Edition
	Root           string
	Cfgs           []string
	Deps           []Dep
	Env            map[string]string
	Source         string // The text of the root, if that is not on disk.
	Test           bool   // Set `cfg(test)`, and keep the `#[test]` functions.
}

// Dep is a dependency, with the name by which the crate knows it.
type Dep struct{ Name, ID string }

var editions = map[string]syntax.Edition{"2015": 2015, "2018": 2018, "2021": 2021, "2024": 2024}

// ReadTable reads a file such as crates.tsv.
func ReadTable(path string) ([]*Spec, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return ParseTable(path, string(text))
}

// ParseTable reads the text of a table. The name is for errors.
func ParseTable(name, text string) (table []*Spec, _ error) {
	for i, line := range strings.Split(text, "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		spec, err := parseRow(strings.Split(line, "\t"), table)
		if err != nil {
			return nil, fmt.Errorf("%s:%d: %w", name, i+1, err)
		}
		table = append(table, spec)
	}
	return table, nil
}

func find(table []*Spec, id string) *Spec {
	if index := slices.IndexFunc(table, func(spec *Spec) bool { return spec.ID == id }); index >= 0 {
		return table[index]
	}
	return nil
}

func list(column, separator string) []string {
	if column == "-" {
		return nil
	}
	return strings.Split(column, separator)
}

func parseRow(columns []string, earlier []*Spec) (*Spec, error) {
	switch {
	case len(columns) != 8:
		return nil, fmt.Errorf("expected 8 columns, found %d", len(columns))
	case find(earlier, columns[0]) != nil:
		return nil, fmt.Errorf("%s is listed twice", columns[0])
	case !slices.Contains([]string{"lib", "proc-macro", "bin"}, columns[2]):
		return nil, fmt.Errorf("unknown kind %q", columns[2])
	case editions[columns[3]] == 0:
		return nil, fmt.Errorf("unknown edition %q", columns[3])
	}
	spec := &Spec{
		ID: columns[0], Name: columns[1], Kind: columns[2], Edition: editions[columns[3]], Root: columns[4],
		Cfgs: list(columns[5], " "), Env: map[string]string{},
	}
	for _, entry := range list(columns[6], " ") {
		name, id, renamed := strings.Cut(entry, "=")
		if !renamed {
			id = name
		}
		if dependency := find(earlier, id); dependency == nil {
			return nil, fmt.Errorf("the dependency %s is not in an earlier row", id)
		} else if !renamed {
			name = dependency.Name
		}
		spec.Deps = append(spec.Deps, Dep{name, id})
	}
	for _, entry := range list(columns[7], ";") {
		name, value, ok := strings.Cut(entry, "=")
		if !ok {
			return nil, fmt.Errorf("the variable %s has no value", name)
		}
		spec.Env[name] = value
	}
	return spec, nil
}

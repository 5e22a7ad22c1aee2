// Reading attributes.

package syntax

import (
	"slices"
	"strings"
)

// Meta is an entry of an attribute's list: `name`, `name = "value"`, `name(list)`, or a literal as its Value.
type Meta struct {
	Name, Value string
	List        []Meta
	Tokens      []Token
}

// Name returns the attribute's name, or "" if its path is longer.
func (a *Attr) Name() string {
	if !a.Path.IsIdent() {
		return ""
	}
	return a.Path.Segments[0].Name
}

// Names returns the path as it is written, without any arguments.
func (p *Path) Names() string {
	var names []string
	for _, segment := range p.Segments {
		names = append(names, segment.Name)
	}
	return strings.Join(names, "::")
}

// Meta reads the whole attribute as an entry.
func (a *Attr) Meta() Meta {
	meta := Meta{Name: a.Name()}
	meta.readArgs(a.Args)
	return meta
}

func (m *Meta) readArgs(args []Token) {
	switch {
	case len(args) == 1 && args[0].Group != nil:
		m.List = ParseMetas(args[0].Group.Tokens)
	case len(args) == 2 && args[0].Is("="):
		m.readValue(args[1:])
	}
}

func (m *Meta) readValue(tokens []Token) {
	tokens = Unwrap(tokens)
	if len(tokens) == 1 && tokens[0].Kind == LiteralToken {
		literal := DecodeLiteral(&tokens[0])
		m.Value = literal.Text
		if literal.Kind == IntLit {
			m.Value = literal.Bits.String()
		}
	}
}

// ParseMetas reads entries that are separated by commas.
func ParseMetas(tokens []Token) []Meta {
	var list []Meta
	for len(tokens) > 0 {
		end := 0
		for end < len(tokens) && !tokens[end].Is(",") {
			end++
		}
		if entry := Unwrap(tokens[:end]); len(entry) > 0 {
			meta := Meta{Tokens: entry}
			if name := Unwrap(entry[:1]); len(name) == 1 && name[0].IsIdent() {
				meta.Name = name[0].Text
				meta.readArgs(entry[1:])
			} else {
				meta.readValue(entry)
			}
			list = append(list, meta)
		}
		tokens = tokens[min(end+1, len(tokens)):]
	}
	return list
}

// Find returns the first attribute with this name, or nil.
func (a Attrs) Find(name string) *Attr {
	for _, attr := range a {
		if attr.Name() == name {
			return attr
		}
	}
	return nil
}

// Has reports whether there is an attribute with this name.
func (a Attrs) Has(name string) bool { return a.Find(name) != nil }

// Value returns the text of `#[name = "text"]`, and whether there is an attribute with this name.
func (a Attrs) Value(name string) (string, bool) {
	if attr := a.Find(name); attr != nil {
		return attr.Meta().Value, true
	}
	return "", false
}

// List returns the entries of every `#[name(…)]`.
func (a Attrs) List(name string) []Meta {
	var list []Meta
	for _, attr := range a {
		if attr.Name() == name {
			list = append(list, attr.Meta().List...)
		}
	}
	return list
}

// HasWord reports whether some `#[name(…)]` lists the word.
func (a Attrs) HasWord(name, word string) bool {
	return slices.ContainsFunc(a.List(name), func(m Meta) bool { return m.Name == word })
}

// Conditional compilation.

package expand

import (
	"slices"
	"strings"

	"rc/syntax"
)

// Config is what the macros and conditions of one crate can ask about.
type Config struct {
	Edition  syntax.Edition
	Env      map[string]string
	KeepDocs bool // A procedural macro might read documentation.
	options  map[option]bool
}

type option struct {
	name, value string
	hasValue    bool
}

// NewConfig makes a configuration from options such as `unix` and `feature="std"`.
func NewConfig(edition syntax.Edition, options []string) *Config {
	c := &Config{Edition: edition, options: map[option]bool{}}
	for _, text := range options {
		name, value, hasValue := strings.Cut(text, "=")
		c.options[option{name, strings.Trim(value, `"`), hasValue}] = true
	}
	return c
}

// Configure expands each `cfg_attr` and removes each `cfg` that holds.
func (c *Config) Configure(attrs syntax.Attrs) syntax.Attrs {
	for i := 0; i < len(attrs); i++ {
		var replacement syntax.Attrs
		switch attr := attrs[i]; attr.Name() {
		case "cfg":
			if !c.firstHolds(attr, attr.Meta().List) {
				return attrs
			}
		case "cfg_attr":
			for _, entry := range c.enabledAttrs(attr) {
				if entry.Name != "doc" {
					replacement = append(replacement, syntax.NewParser(entry.Tokens, attr.Span, c).Attr())
				}
			}
		default:
			continue
		}
		attrs = slices.Replace(attrs, i, i+1, replacement...)
		i--
	}
	return attrs
}

// enabledAttrs returns what a `cfg_attr` stands for.
func (c *Config) enabledAttrs(attr *syntax.Attr) []syntax.Meta {
	if list := attr.Meta().List; c.firstHolds(attr, list) {
		return list[1:]
	}
	return nil
}

func (c *Config) firstHolds(at syntax.Node, list []syntax.Meta) bool {
	if len(list) == 0 {
		syntax.Fail(at, "expected a condition")
	}
	return c.holds(list[0])
}

func (c *Config) holds(condition syntax.Meta) bool {
	first := &condition.Tokens[0]
	switch {
	case first.Is("true"), first.Is("false"):
		return first.Is("true")
	case len(condition.Tokens) != 2:
		return c.options[option{condition.Name, condition.Value, len(condition.Tokens) > 1}]
	case condition.Name == "not":
		return !c.firstHolds(first, condition.List)
	case condition.Name == "any":
		return slices.ContainsFunc(condition.List, c.holds)
	case condition.Name == "all":
		return !slices.ContainsFunc(condition.List, func(part syntax.Meta) bool { return !c.holds(part) })
	}
	syntax.Fail(first, "unknown condition `%s`", condition.Name)
	return false
}

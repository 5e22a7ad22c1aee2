// Package printer writes syntax trees as Rust, on one line. Parsing the text gives the same tree, apart from hygiene
// and added parentheses and semicolons. Only tests and the comparison with rustc use it.
package printer

import (
	"strings"

	"rc/syntax"
)

// Print writes an item, statement, expression, pattern or type.
func Print(node syntax.Node) string {
	var out strings.Builder
	write(&out, node)
	return out.String()
}

// seq is a list of strings, parts of a tree and other lists.
type seq []any

func write(out *strings.Builder, part any) {
	switch part := part.(type) {
	case nil:
	case string:
		out.WriteString(part)
	case seq:
		for _, element := range part {
			write(out, element)
		}
	case syntax.Ident:
		out.WriteString(spell(part.Name))
	default:
		for _, form := range []func(any) seq{pathForm, typeForm, operatorForm, controlForm, patForm, itemForm} {
			if parts := form(part); parts != nil {
				write(out, parts)
				return
			}
		}
		syntax.Fail(syntax.Span{}, "cannot print a %T", part)
	}
}

func spell(name string) string {
	switch name {
	case "_", "self", "Self", "super", "crate", "$crate":
	default:
		if token := (syntax.Token{Kind: syntax.IdentToken, Text: name}); token.IsKeyword() {
			return "r#" + name
		}
	}
	return name
}

func when(condition bool, parts ...any) seq {
	if !condition {
		return seq{}
	}
	return parts
}

// after writes an optional part with its introduction.
func after[T comparable](introduction string, part T) seq {
	var missing T
	return when(part != missing, introduction, part)
}

func join[T any](parts []T, separator string) (joined seq) {
	for i, part := range parts {
		joined = append(joined, when(i > 0, separator), part)
	}
	return joined
}

func commas[T any](parts []T) seq { return join(parts, ", ") }

// commasThen writes a list that may have a last entry of another kind, such as `..`.
func commasThen[T any](parts []T, last seq) seq {
	return seq{commas(parts), when(len(parts) > 0 && len(last) > 0, ", "), last}
}

func tuple(elems []syntax.Node) seq { return seq{"(", commas(elems), when(len(elems) == 1, ","), ")"} }

func braces(content seq) seq { return seq{"{ ", content, when(len(content) > 0, " "), "}"} }

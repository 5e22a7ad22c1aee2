// Package expansion compares a crate as rc expands it with the text of `rustc -Zunpretty=expanded`.
// That text goes through rc's parser. Both trees are then brought into one form, and printed item by item.
package expansion

import (
	"fmt"
	"slices"
	"strings"

	"rc/defs"
	"rc/names"
	"rc/oracle/tally"
	"rc/syntax"
	"rc/syntax/printer"
)

// unit is an item without its members, which are units of their own.
type unit struct{ path, text string }

// Compare adds each difference to the findings, and counts items. It rewrites the crate's tree, which cannot be
// compiled afterwards.
func Compare(r *names.Resolver, crate *defs.Crate, theirs *syntax.File, findings tally.Tally) (equal, total int) {
	n := newNormalizer(r, crate)
	ours := n.units(nil, crate.ID, crate.Root.Item().Kind.(*syntax.ModItem).Items)
	expected := n.units(nil, crate.ID, parse(theirs, crate))
	missing, extra := without(expected, ours), without(ours, expected)
	for _, u := range missing {
		if i := slices.IndexFunc(extra, func(our unit) bool { return our.path == u.path }); i >= 0 {
			report(findings, u, extra[i].text)
			extra = slices.Delete(extra, i, i+1)
		} else {
			findings.Add("only rustc has the item", u.path+"\n"+tally.Shorten(u.text, excerpt))
		}
	}
	for _, u := range extra {
		findings.Add("only rc has the item", u.path+"\n"+tally.Shorten(u.text, excerpt))
	}
	return len(expected) - len(missing), len(expected) + len(extra)
}

// without returns what is left of a list once each of the others has removed one equal unit.
func without(list, others []unit) (left []unit) {
	counts := map[unit]int{}
	for _, u := range others {
		counts[u]++
	}
	for _, u := range list {
		if counts[u] > 0 {
			counts[u]--
		} else {
			left = append(left, u)
		}
	}
	return left
}

// excerpt is the number of characters that a finding shows of an item.
const excerpt = 140

func report(findings tally.Tally, theirs unit, ours string) {
	same := 0
	for same < min(len(theirs.text), len(ours)) && theirs.text[same] == ours[same] {
		same++
	}
	around := func(text string) string { return tally.Shorten(text[max(0, same-excerpt/2):], excerpt) }
	findings.Add(fmt.Sprintf("rustc has %.1q where rc has %.1q", theirs.text[same:], ours[same:]),
		theirs.path+"\nrustc: "+around(theirs.text)+"\nrc:    "+around(ours))
}

// parse reads rustc's text, without the two items by which it shows the standard library and its prelude.
func parse(file *syntax.File, crate *defs.Crate) []*syntax.Item {
	// rustc prints the output of newer macros as it is, such as `dyn ::core::fmt::Debug`.
	p := syntax.NewParser(repair(syntax.Lex(file, max(crate.Edition, 2021)), false), syntax.Span{}, nil)
	p.InnerAttrs()
	items := p.Items()
	if len(items) >= 2 && items[1].Attrs.Has("prelude_import") && !crate.Root.Attrs.Has("no_core") {
		return items[2:]
	}
	return items
}

// repair removes what rustc prints in a form that is not Rust: the pattern of a pattern type, and each
// `field: const VALUE` in a derived `fn default`, for which rc writes `..`.
func repair(tokens []syntax.Token, inDefault bool) []syntax.Token {
	out := tokens[:0]
	for c := syntax.NewCursor(tokens); !c.AtEnd(); {
		switch token := *c.Next(); {
		case token.Is("is") && c.Peek(1).Is("null") && c.Eat("!"):
			c.Next()
		case token.Is("is") && (c.Token.Is("const") || c.Token.Kind == syntax.LiteralToken || c.Token.Is("..")):
			for !c.AtEnd() && !c.Token.Is(",") && !c.Token.Is(">") {
				c.Next()
			}
		case inDefault && c.Token.Is(":") && c.Peek(1).Is("const") && c.Peek(2).Kind != syntax.Braces:
			for !c.AtEnd() && !c.Eat(",") {
				c.Next()
			}
		default:
			if token.Is("fn") {
				inDefault = c.Token.Is("default")
			}
			out = append(out, token)
			if token.Group != nil {
				token.Group.Tokens = repair(token.Group.Tokens, inDefault)
			}
		}
	}
	return out
}

func (n *normalizer) units(out []unit, parent string, items []*syntax.Item) []unit {
	for _, item := range items {
		n.node(item)
		out = appendUnits(out, parent, item)
	}
	return out
}

func appendUnits(out []unit, parent string, item *syntax.Item) []unit {
	var members []*syntax.Item
	name := item.Name.Name
	switch kind := item.Kind.(type) {
	case *syntax.MacroItem:
		return out
	case *syntax.ModItem:
		members, kind.Items = kind.Items, nil
	case *syntax.ForeignItem:
		members, kind.Items = kind.Items, nil
	case *syntax.TraitItem:
		members, kind.Items = kind.Items, nil
	case *syntax.ImplItem:
		members, kind.Items = kind.Items, nil
		name = "<" + strings.TrimSuffix(printer.Print(&syntax.Item{Kind: kind}), " { }") + ">"
	}
	out = append(out, unit{parent + "::" + name, renumber(printer.Print(item))})
	for _, member := range members {
		out = appendUnits(out, parent+"::"+name, member)
	}
	return out
}

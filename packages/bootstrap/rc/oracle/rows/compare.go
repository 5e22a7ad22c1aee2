// This file pairs rc's items with rustc's, and describes how they differ.

package rows

import (
	"fmt"
	"slices"
	"strings"

	"rc/defs"
	"rc/items"
	"rc/oracle/tally"
	"rc/syntax"
	"rc/thir"
)

// Comparison counts in rustc's bodies. If an item differs, so do all its closures.
type Comparison struct {
	Findings tally.Tally
	Items    *items.Table
	Renames  Renames
	Context  int // How many rows to show before and after an item's first difference.

	Agreeing, Differing, Failing, Missing int
	Harmless                              int // They differ only as harmless.go allows.
	Uncompared                            int // rc's derived methods, which only have to pass its type check.

	unpaired map[string][]*Item // rustc's items, by key.
}

// Total is the number of bodies that were compared.
func (c *Comparison) Total() int {
	return c.Agreeing + c.Harmless + c.Differing + c.Failing + c.Missing
}

// Checker returns the typed tree of a definition, or why it has none.
type Checker func(*defs.Def) (*thir.Body, *syntax.Error)

// outcome is what rc made of one definition.
type outcome struct {
	*Item
	def     *defs.Def
	failure *syntax.Error
}

// Run compares some definitions of a crate with rustc's items. If they are all of them, no item may be left over.
func (c *Comparison) Run(theirs []*Item, ours []*defs.Def, all bool, typed Checker) {
	c.unpaired = map[string][]*Item{}
	for _, item := range theirs {
		c.unpaired[item.Key] = append(c.unpaired[item.Key], item)
	}
	var differing, failing []outcome
	p := newPrinter(c.Items)
	for _, def := range derivedLast(ours) {
		if constant, ok := def.Node.(*syntax.AnonConst); ok && (isLiteral(constant) || c.unpaired[keyOf(def)] == nil) {
			continue
		}
		body, failure := typed(def)
		if failure != nil {
			failing = append(failing, outcome{&Item{Key: keyOf(def), Position: def.Where().String()}, def, failure})
		} else if item := newItem(keyOf(def), p.body(body)); !item.isTrivial() && !c.takeEqual(item) {
			differing = append(differing, outcome{item, def, nil})
		}
	}
	for _, o := range slices.Concat(differing, failing) {
		c.report(o)
	}
	for _, item := range theirs {
		if all && slices.Contains(c.unpaired[item.Key], item) {
			c.Missing += item.Bodies()
			c.Findings.Add("only rustc has the body", item.Position+" "+item.Key)
		}
	}
}

func isLiteral(constant *syntax.AnonConst) bool {
	_, ok := constant.Value.(*syntax.LitExpr)
	return ok
}

// isDerived reports whether a definition is, or is inside, a method of a built-in derive.
func isDerived(def *defs.Def) bool {
	if def.Parent == nil {
		return false
	}
	return derivedMethods[def.Name] != "" && def.Parent.Attrs.Has("automatically_derived") || isDerived(def.Parent)
}

// derivedLast keeps a derived method from being paired with rustc's item for a written one that has the same rows.
func derivedLast(all []*defs.Def) []*defs.Def {
	var written, derived []*defs.Def
	for _, def := range all {
		if isDerived(def) {
			derived = append(derived, def)
		} else {
			written = append(written, def)
		}
	}
	return append(written, derived...)
}

func (c *Comparison) take(key string, index int) *Item {
	item := c.unpaired[key][index]
	c.unpaired[key] = slices.Delete(c.unpaired[key], index, index+1)
	return item
}

func (c *Comparison) takeEqual(ours *Item) bool {
	for i, theirs := range c.unpaired[ours.Key] {
		if slices.EqualFunc(theirs.Rows, ours.Rows, func(a, b Row) bool { return c.Renames.agree(a.Fact, b.Fact) }) {
			c.Agreeing += c.take(ours.Key, i).Bodies()
			return true
		}
	}
	return false
}

// takeNearest prefers an item at the same position, and among those the one that agrees for longest.
func (c *Comparison) takeNearest(ours *Item) *Item {
	best, bestScore := -1, -1
	for i, theirs := range c.unpaired[ours.Key] {
		score := c.firstDifference(theirs, ours)
		if strings.HasSuffix(ours.Position, theirs.Position) {
			score += len(ours.Rows) + 1
		}
		if score > bestScore {
			best, bestScore = i, score
		}
	}
	if best < 0 {
		return nil
	}
	return c.take(ours.Key, best)
}

func (c *Comparison) report(o outcome) {
	var theirs *Item
	if !isDerived(o.def) {
		theirs = c.takeNearest(o.Item)
	}
	switch {
	case theirs != nil && c.isHarmless(theirs, o):
		c.Harmless += theirs.Bodies()
	case o.failure != nil:
		c.Failing++
		if theirs != nil {
			c.Failing += theirs.Bodies() - 1
		}
		example := fmt.Sprintf("%s %s\n%s", o.failure.Span, o.def, tally.Shorten(o.failure.Message, 400))
		c.Findings.Add("fails: "+tally.Cause(o.failure.Message), example)
	case theirs != nil:
		c.Differing += theirs.Bodies()
		c.describe(theirs, o)
	case isDerived(o.def):
		c.Uncompared++
	case o.def.Kind != defs.AnonConst: // rustc's may have been trivial.
		c.Differing++
		c.Findings.Add("only rc has the body", fmt.Sprint(o.Position, " ", o.def))
	}
}

func (c *Comparison) isHarmless(theirs *Item, ours outcome) bool {
	if ours.failure != nil {
		return refused[ours.Key]
	}
	return c.firstDifference(theirs, ours.Item) == max(len(theirs.Rows), len(ours.Rows))
}

// firstDifference passes over harmless differences, so that they hide no other.
func (c *Comparison) firstDifference(theirs, ours *Item) int {
	common := min(len(theirs.Rows), len(ours.Rows))
	for i := range common {
		a, b := theirs.Rows[i].Fact, ours.Rows[i].Fact
		if !c.Renames.agree(a, b) && !c.Renames.capturesReferent(a, b) {
			return i
		}
	}
	return common
}

func (item *Item) row(i int) Row {
	if i < len(item.Rows) {
		return item.Rows[i]
	}
	return Row{Fact: Fact{Kind: "nothing"}, Position: item.Position}
}

func (c *Comparison) describe(theirs *Item, ours outcome) {
	at := c.firstDifference(theirs, ours.Item)
	example := fmt.Sprint(theirs.row(at).Position, " ", ours.def)
	show := func(who string, item *Item, from, to int) {
		for _, row := range item.Rows[max(from, 0):min(to, len(item.Rows))] {
			example += "\n" + who + tally.Shorten(row.String(), 200*(1+c.Context))
		}
	}
	show("both   ", theirs, at-c.Context, at)
	show("rustc  ", theirs, at, at+1+c.Context)
	show("rc     ", ours.Item, at, at+1+c.Context)
	c.Findings.Add("differs: "+cause(theirs.row(at), ours.row(at)), example)
}

// cause names a difference broadly enough that those with one reason fall together.
func cause(theirs, ours Row) string {
	switch {
	case isAdjustment(theirs) && !isAdjustment(ours):
		return "rc lacks " + outline(theirs)
	case isAdjustment(ours) && !isAdjustment(theirs):
		return "rc adds " + outline(ours)
	case outline(theirs) != outline(ours):
		return "rustc has " + outline(theirs) + ", rc has " + outline(ours)
	case theirs.Detail != ours.Detail:
		return "the details of " + outline(theirs)
	}
	return "the type of " + outline(theirs)
}

func isAdjustment(row Row) bool {
	return row.Kind == "borrow" || row.Kind == "deref" || row.Kind == "coerce"
}

func outline(row Row) string {
	switch row.Kind {
	case "borrow", "coerce", "closure", "call":
		name, _, _ := strings.Cut(row.Detail, "<")
		return row.Kind + " " + name
	}
	return row.Kind
}

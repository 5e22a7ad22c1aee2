// Package rows compares rc's typed trees with rustc's. Both are reduced to one row for each operation, operands first:
//
//	variable  0                               &[u8]
//	call      core::slice::len<u8>            usize
//	literal   1                               usize
//	binary    Add                             usize
//
// An item's rows include those of its closures and const blocks. Variables are numbered, so hygiene is compared too.
// These are not compared: positions, the nesting of blocks, the targets of jumps, patterns other than bindings and
// variants, white space in strings, the module of a named type, which closure a type is, the arguments of a `dyn`
// type's trait, and the ranges of pattern types.
package rows

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
)

// Version is part of the names of stored rows. Increase it when the reduction of rustc's dump changes.
const Version = "2"

// Fact is the part of a row that must agree.
type Fact struct{ Kind, Detail, Type string }

// Row is one operation.
type Row struct {
	Fact
	Position string
	Name     string // Of a variable.
}

func (r Row) String() string {
	return strings.Join(strings.Fields(r.Kind+" "+r.Detail+" "+r.Name), " ") + " : " + r.Type
}

// Item is a function, static or constant.
type Item struct {
	Key      string // Its path without impls, whose numbers depend on the order of expansion. Not unique.
	Position string
	Rows     []Row
}

// anonymous ends the key of an array length, a discriminant or the like.
const anonymous = "::{constant}"

// isTrivial reports whether an item is an anonymous constant for which rc needs no body: a literal, a name, or an end
// that rustc adds to the range of a pattern type.
func (item *Item) isTrivial() bool {
	return strings.HasSuffix(item.Key, anonymous) &&
		(len(item.Rows) <= 1 || strings.HasPrefix(item.Rows[len(item.Rows)-1].Detail, "core::pat::RangePattern::"))
}

// Bodies counts the item with its closures and const blocks.
func (item *Item) Bodies() int {
	count := 1
	for _, row := range item.Rows {
		if row.Kind == "closure" || row.Kind == "const-block" {
			count++
		}
	}
	return count
}

// node is the form that both trees take on their way to rows. One without a kind only holds others.
type node struct {
	Row
	variable any  // Identifies the variable that it binds or names.
	computed bool // It is a literal that rustc has put in.
	operands []*node
}

func newItem(key string, body *node) *Item {
	item := &Item{Key: key, Position: body.Position}
	numbers := map[any]string{}
	var add func(*node)
	add = func(n *node) {
		for _, operand := range n.operands {
			add(operand)
		}
		if n.variable != nil {
			if numbers[n.variable] == "" {
				numbers[n.variable] = strconv.Itoa(len(numbers))
			}
			n.Detail += numbers[n.variable]
		}
		if n.Kind != "" {
			item.Rows = append(item.Rows, n.Row)
		}
	}
	add(body)
	return item
}

// simplified removes what has no effect, and what rustc decides by lifetimes. The operands are already simplified.
func (n *node) simplified() *node {
	if len(n.operands) == 0 {
		return n
	}
	last := n.operands[len(n.operands)-1]
	switch {
	case n.Kind == "call" && last.Kind == "function":
		n.Detail, n.operands = last.Type, n.operands[:len(n.operands)-1]
	case n.Kind == "cast" && (last.computed || last.Kind == "construct" && len(last.operands) == 0):
		n.operands = nil // rustc has replaced the variant by its number.
	case n.Kind == "binary" && last.computed:
		return last
	case (n.Kind == "cast" || n.Kind == "coerce") && last.Type == n.Type:
		return last
	case n.Kind == "unary" && n.Detail == "Neg" && last.Kind == "literal":
		last.Detail = "-" + last.Detail
		return last
	case n.Kind == "deref" && last.Kind == "static-address":
		n.Kind, n.Detail, n.operands = "static", last.Detail, nil
	case n.Kind == "deref" && last.Kind == "borrow" && !strings.HasPrefix(last.Detail, "raw") &&
		last.operands[0].Kind == "deref":
		return last.operands[0] // One reborrow of another.
	case n.Kind == "borrow" && last.Kind == "deref" && last.operands[0].Type == n.Type &&
		(n.Detail == "shared" || !last.operands[0].isPlace()):
		return last.operands[0]
	}
	return n
}

// isPlace reports whether a node could be moved from, so that it matters whether it is reborrowed.
func (n *node) isPlace() bool {
	return slices.Contains([]string{"variable", "static", "field", "index", "deref"}, n.Kind)
}

// borrow gives the detail of a borrow.
func borrow(raw, mutable bool) string {
	return when(raw, "raw ") + when(mutable, "mutable") + when(!mutable, "shared")
}

// capture makes one row of a captured place, so that a wrong capture is reported as such.
func capture(closure *node, mode string, place *node) *node {
	n := &node{Row: Row{Fact: Fact{"capture", mode + " ", place.Type}, Position: closure.Position}}
	for ; len(place.operands) > 0; place = place.operands[0] {
		n.Detail += place.Kind + place.Detail + " of "
	}
	n.variable, n.Name = place.variable, place.Name
	return n
}

// quote gives the detail of a string. Spaces are dropped because stringify! promises no particular ones.
func quote(text string) string { return strconv.Quote(strings.Join(strings.Fields(text), "")) }

// Write stores items as text: a line with two columns for each item, and then one with five for each row.
func Write(w io.Writer, items []*Item) error {
	out := bufio.NewWriter(w)
	for _, item := range items {
		fmt.Fprintf(out, "%s\t%s\n", item.Key, item.Position)
		for _, row := range item.Rows {
			fmt.Fprintf(out, "%s\t%s\t%s\t%s\t%s\n", row.Kind, row.Detail, row.Type, row.Position, row.Name)
		}
	}
	return out.Flush()
}

// Read is the reverse of Write.
func Read(text string) ([]*Item, error) {
	var items []*Item
	for line := range strings.Lines(text) {
		switch f := strings.Split(strings.TrimSuffix(line, "\n"), "\t"); {
		case len(f) == 2:
			items = append(items, &Item{Key: f[0], Position: f[1]})
		case len(f) == 5 && len(items) > 0:
			item := items[len(items)-1]
			item.Rows = append(item.Rows, Row{Fact{f[0], f[1], f[2]}, f[3], f[4]})
		default:
			return nil, fmt.Errorf("%q is neither an item nor a row", line)
		}
	}
	return items, nil
}

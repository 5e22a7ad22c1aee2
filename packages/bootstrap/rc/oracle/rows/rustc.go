// This file reduces the output of `rustc -Zunpretty=thir-flat` to items.

package rows

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"
)

// dump is the state of one reduction.
type dump struct {
	thir   *value            // The current body.
	types  map[string]string // The results of reduceType.
	bodies map[string]*node  // By DefId.
	nested map[string]bool   // The closures and const blocks among them.
	source func(file string) string
	lines  map[string][]string
}

// Reduce reads rustc's dump of a crate. It leaves out the methods of built-in derives, which rc writes in its own way,
// and trivial anonymous constants. The function source returns the text of a file that the dump names.
func Reduce(input io.Reader, source func(file string) string) ([]*Item, error) {
	d := dump{
		types: map[string]string{}, bodies: map[string]*node{}, nested: map[string]bool{},
		source: source, lines: map[string][]string{},
	}
	lines := bufio.NewScanner(input)
	lines.Buffer(make([]byte, 1<<16), 1<<30)
	var order []string
	unwritten := map[string]bool{}
	for head := readValue(lines); head != nil; head = readValue(lines) {
		id := strings.TrimSuffix(head.text, ":")
		d.thir = readValue(lines)
		if d.thir == nil || len(d.thir.field("exprs").parts) == 0 {
			return nil, fmt.Errorf("rustc's dump has no body after %q", id)
		}
		exprs := d.thir.field("exprs").parts
		root := exprs[len(exprs)-1]
		_, path, _ := strings.Cut(strings.TrimSuffix(id, ")"), " ~ ")
		if unwritten[strings.TrimSuffix(path, "::"+lastSegment(path))] || d.isUnwritten(lastSegment(path), root) {
			unwritten[path] = true
			continue
		}
		body := d.body(id)
		body.Position, body.operands = position(root), append(d.follow(d.thir.field("params")), d.expr(root))
		order = append(order, id)
	}
	return d.items(order), lines.Err()
}

func (d *dump) items(ids []string) (items []*Item) {
	for _, id := range ids {
		if d.nested[id] {
			continue
		}
		isAnonymous := strings.HasSuffix(id, "})")
		item := newItem(defPath(id)+when(isAnonymous, anonymous), d.bodies[id])
		if !item.isTrivial() {
			items = append(items, item)
		}
	}
	return items
}

// body returns the node of a body, which stays empty until the dump reaches it.
func (d *dump) body(id string) *node {
	if d.bodies[id] == nil {
		d.bodies[id] = &node{}
	}
	return d.bodies[id]
}

func position(v *value) string {
	start, _, _ := strings.Cut(v.field("span").text, ": ")
	return start
}

var derivedMethods = map[string]string{
	"clone": "Clone", "fmt": "Debug", "default": "Default", "hash": "Hash",
	"eq": "PartialEq", "assert_fields_are_eq": "Eq", "partial_cmp": "PartialOrd", "cmp": "Ord",
}

// isUnwritten recognizes a body that rustc has made up by the end of its span: the name of a derived trait, or the
// semicolon after an intrinsic.
func (d *dump) isUnwritten(method string, body *value) bool {
	file, span, _ := strings.Cut(body.field("span").text, ":")
	var line, column int // The end overwrites the start.
	if _, err := fmt.Sscanf(span, "%d:%d: %d:%d", &line, &column, &line, &column); err != nil {
		return false
	}
	if d.lines[file] == nil {
		d.lines[file] = strings.Split(d.source(file), "\n")
	}
	if line > len(d.lines[file]) {
		return false
	}
	text := []rune(d.lines[file][line-1])
	before := string(text[:min(column-1, len(text))])
	if trait := derivedMethods[method]; trait != "" {
		return strings.HasSuffix(before, trait)
	}
	return strings.HasSuffix(before, ";") && slices.ContainsFunc(d.thir.field("exprs").parts, func(e *value) bool {
		return e.field("kind").text == "Loop" && e.field("span").text == body.field("span").text
	})
}

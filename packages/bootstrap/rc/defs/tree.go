// Moving through the tree of definitions, and naming them.

package defs

import (
	"fmt"

	"rc/syntax"
)

var anonymous = map[Kind]string{
	Impl: "impl", Opaque: "opaque", Closure: "closure",
	ConstBlock: "constant", AnonConst: "constant", TypeParam: "type",
}

// Label returns the name, or for a definition without one, the word that rustc prints in braces.
func (d *Def) Label() string {
	if d.Name == "" {
		return anonymous[d.Kind]
	}
	return d.Name
}

// String returns a path that is unique in the crate, such as `core::option::{impl#0}::map`.
func (d *Def) String() string {
	switch {
	case d.Parent == nil:
		return d.Name
	case d.Name == "":
		return fmt.Sprintf("%s::{%s#%d}", d.Parent, d.Label(), d.Ordinal)
	case d.Ordinal > 0:
		return fmt.Sprintf("%s::%s#%d", d.Parent, d.Name, d.Ordinal)
	}
	return d.Parent.String() + "::" + d.Name
}

// Where returns the definition's source text.
func (d *Def) Where() syntax.Span {
	if d.Node == nil {
		return syntax.Span{}
	}
	return d.Node.Where()
}

// Item returns the definition's node if that is an item, or else nil.
func (d *Def) Item() *syntax.Item {
	item, _ := d.Node.(*syntax.Item)
	return item
}

// Child returns the first variant, field or associated item with this name, or nil.
func (d *Def) Child(name string) *Def {
	for _, child := range d.Children {
		if child.Name == name {
			return child
		}
	}
	return nil
}

// Module returns the innermost module that is or contains the definition.
func (d *Def) Module() *Def {
	for d.Kind != Module {
		d = d.Parent
	}
	return d
}

// IsInside reports whether ancestor is or contains the definition. Everything is inside nil.
func (d *Def) IsInside(ancestor *Def) bool {
	for d != nil && d != ancestor {
		d = d.Parent
	}
	return d == ancestor
}

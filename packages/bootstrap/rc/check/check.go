// Package check infers the types in a body, and turns its syntax tree into a typed tree.
//
// There is one pass over the body, in source order. Coercions and methods are decided on the spot, with what is known
// at that point; only trait obligations, casts and closure kinds wait. The order must be rustc's, because knowing more
// than rustc does can change a program's meaning as much as knowing less.
//
// Read body.go and expr.go first, then call.go, coerce.go and probe.go. finish.go ends the pass.
package check

import (
	"rc/capture"
	"rc/defs"
	"rc/items"
	"rc/solve"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// Checker checks each body when it is first asked for.
type Checker struct {
	solver   *solve.Solver
	items    *items.Table
	names    defs.Names
	bodies   map[*defs.Def]*thir.Body
	failures map[*defs.Def]*syntax.Error
	active   map[*defs.Def]bool              // The items that are being checked.
	features map[*defs.Crate]map[string]bool // The unstable features that each crate enables.
}

// New returns a checker for the solver's program.
func New(solver *solve.Solver) *Checker {
	return &Checker{
		solver:   solver,
		items:    solver.Items,
		names:    solver.Items.Names,
		bodies:   map[*defs.Def]*thir.Body{},
		failures: map[*defs.Def]*syntax.Error{},
		active:   map[*defs.Def]bool{},
		features: map[*defs.Crate]map[string]bool{},
	}
}

// HasBody reports whether a definition has code.
func HasBody(def *defs.Def) bool {
	return def.Kind == defs.Closure || def.Kind == defs.ConstBlock || codeOf(def) != nil
}

// codeOf returns the expression of an item or anonymous constant, or nil.
func codeOf(def *defs.Def) syntax.Expr {
	switch node := def.Node.(type) {
	case *syntax.AnonConst:
		if _, inferred := node.Value.(*syntax.UnderscoreExpr); !inferred {
			return node.Value
		}
	case *syntax.Item:
		switch kind := node.Kind.(type) {
		case *syntax.FnItem:
			if kind.Body != nil {
				return kind.Body
			}
		case *syntax.ConstItem:
			return kind.Value
		case *syntax.StaticItem:
			return kind.Value
		}
	}
	return nil
}

// Body returns the typed tree of a definition, with its closures' captures. A body that failed once fails again.
func (c *Checker) Body(def *defs.Def) *thir.Body {
	root := items.Root(def)
	if c.bodies[root] == nil && c.failures[root] == nil {
		if c.active[root] {
			syntax.Fail(root.Node, "the types in %s depend on themselves", root)
		}
		if failure := syntax.Catch(func() { c.check(root) }); failure != nil {
			c.failures[root] = failure
		}
	}
	if failure := c.failures[root]; failure != nil {
		panic(failure)
	}
	if c.bodies[def] == nil {
		syntax.Fail(def.Node, "%s is not part of any body", def)
	}
	return c.bodies[def]
}

func (c *Checker) check(root *defs.Def) {
	c.active[root] = true
	complete := false
	defer func() {
		delete(c.active, root)
		if !complete { // No later phase may see a tree that lacks captures.
			delete(c.bodies, root)
		}
	}()
	b := newBody(c, root)
	tree := b.item()
	// The analysis of one closure may ask for the captures of an earlier one, so the trees are published first.
	c.bodies[root] = tree
	for _, nested := range tree.Nested {
		c.bodies[nested.Def] = nested
	}
	capture.Analyze(captureContext{b}, tree)
	complete = true
}

// Hidden returns the type behind an opaque type, as types.Later asks.
func (c *Checker) Hidden(opaque *defs.Def) *types.Type {
	for _, definer := range c.items.Definers(opaque) {
		if hidden := c.Body(definer).Hidden[opaque]; hidden != nil {
			return hidden
		}
	}
	syntax.Fail(opaque.Node, "no body defines this opaque type")
	return nil
}

// Captures returns a closure's kind and the types of its fields, as types.Later asks.
func (c *Checker) Captures(closure *defs.Def) (types.ClosureKind, types.Args) {
	if c.bodies[closure] == nil && c.active[items.Root(closure)] {
		return types.UnknownKind, nil
	}
	tree := c.Body(closure)
	return tree.Kind, capture.FieldTypes(tree)
}

// captureContext answers the questions of package capture under an item's where-clauses.
type captureContext struct{ *body }

func (c captureContext) MakeMutable(place *thir.Expr)     { c.makeMutable(place) }
func (c captureContext) Lang(name string) *defs.Def       { return c.items.Lang(name) }
func (c captureContext) IsCopy(t *types.Type) bool        { return c.solver.IsCopy(c.infer.Env, t) }
func (c captureContext) HasDestructor(adt *defs.Def) bool { return c.items.DropImpl(adt) != nil }
func (c captureContext) IsPacked(adt *defs.Def) bool      { return c.items.Repr(adt).Pack != 0 }
func (c captureContext) FieldTypes(adt *types.Type, variant int) types.Args {
	return c.solver.Fields(c.infer.Env, adt, variant)
}

// This file tracks which places hold a value. While the graph is built, notes stand among its statements; a
// data-flow analysis then reads them. Only locals that a scope drops are tracked.

package lower

import (
	"slices"

	"rc/mir"
)

// movePath is a tracked local, or a part of one that is moved out somewhere in the body.
type movePath struct {
	place      *mir.Place
	parts      []*movePath
	index, end int        // Its number in preorder, and the number after those of its parts.
	flag       *mir.Place // Whether it holds a value at run time, if any drop must ask.
}

// note is a statement that says what happens to a place.
type note struct {
	kind     noteKind
	place    *mir.Place
	possible func(variant int) bool
}

type noteKind uint8

const (
	initialized noteKind = iota
	moved
	dropped  // Whatever the place holds is to be dropped here.
	narrowed // The place is an enum that has one of the possible variants.
	borrowed // The place may be written through a pointer, so its enums can have any variant again.
)

func (b *builder) noteInitialized(place *mir.Place) {
	if b.roots[place.Local] != nil {
		b.Emit(&note{kind: initialized, place: place})
	}
}

func (b *builder) noteBorrowed(place *mir.Place) {
	if b.roots[place.Local] != nil {
		b.Emit(&note{kind: borrowed, place: place})
	}
}

func (b *builder) noteVariants(place *mir.Place, possible func(int) bool) {
	if b.roots[place.Local] != nil && b.Body.TypeOf(place).IsEnum() {
		b.Emit(&note{kind: narrowed, place: place, possible: possible})
	}
}

// dropOf returns the statement that drops a place if it holds a value.
func (b *builder) dropOf(place *mir.Place) mir.Stmt {
	if b.roots[place.Local] == nil {
		return &mir.Drop{Place: place}
	}
	return &note{kind: dropped, place: place}
}

// noteMoved records that a place is used by value. In a valid program, the only pointer on the way is a Box's.
func (b *builder) noteMoved(place *mir.Place) {
	path := b.roots[place.Local]
	if path == nil || !b.needsDrop(b.Body.TypeOf(place)) {
		return
	}
	for _, step := range place.Steps {
		if step.Kind == mir.Subslice {
			for i := range b.arrayLength(step.Type) {
				b.noteMoved(path.place.With(mir.Step{Kind: mir.Element, Index: step.Index + i, Type: step.Type.Elem()}))
			}
			return
		}
		if path.part(step) == nil {
			path.parts = append(path.parts, &movePath{place: path.place.With(step)})
		}
		path = path.part(step)
	}
	b.Emit(&note{kind: moved, place: place})
}

func (p *movePath) lastStep() mir.Step { return p.place.Steps[len(p.place.Steps)-1] }

func (p *movePath) part(step mir.Step) *movePath {
	for _, part := range p.parts {
		if part.lastStep().Same(step) {
			return part
		}
	}
	return nil
}

// pathOf returns the path of exactly this place. It is nil if the place is never moved apart from its parent.
func (b *builder) pathOf(place *mir.Place) *movePath {
	path := b.roots[place.Local]
	for i := 0; path != nil && i < len(place.Steps); i++ {
		path = path.part(place.Steps[i])
	}
	return path
}

// numberPaths lists all paths in preorder.
func (b *builder) numberPaths() (paths []*movePath) {
	var visit func(*movePath)
	visit = func(path *movePath) {
		path.index, paths = len(paths), append(paths, path)
		for _, part := range path.parts {
			visit(part)
		}
		path.end = len(paths)
	}
	for local := range b.Body.Locals {
		if root := b.roots[mir.Local(local)]; root != nil {
			visit(root)
		}
	}
	return paths
}

// state says what each path may be at one point. A path is full even if some of its parts are moved out.
// It is neither full nor empty if it belongs to a variant that the enum does not have there.
type state []uint8

const (
	mayBeFull uint8 = 1 << iota
	mayBeEmpty
)

func (s state) set(path *movePath, value uint8) {
	for i := path.index; i < path.end; i++ {
		s[i] = value
	}
}

// apply changes the state before a statement into the one after it.
func (b *builder) apply(s state, stmt mir.Stmt) {
	n, ok := stmt.(*note)
	if !ok {
		return
	}
	switch path := b.pathOf(n.place); {
	case path == nil:
	case n.kind == initialized:
		s.set(path, mayBeFull)
	case n.kind == moved, n.kind == dropped:
		s.set(path, mayBeEmpty)
	case n.kind == borrowed: // As in rustc, what a raw pointer writes after a later match can leak.
		for i := path.index; i < path.end; i++ {
			s[i] |= mayBeFull
		}
	case n.kind == narrowed:
		for _, part := range path.parts {
			if !n.possible(part.lastStep().Variant) {
				s.set(part, 0)
			}
		}
	}
}

// entryStates returns the state at the beginning of each block. The blocks are in reverse postorder.
func (b *builder) entryStates(paths int) []state {
	states := make([]state, len(b.Body.Blocks))
	for i := range states {
		states[i] = make(state, paths)
	}
	states[0] = slices.Repeat(state{mayBeEmpty}, paths)
	current := make(state, paths)
	for again := true; again; {
		again = false
		for _, block := range b.Body.Blocks {
			copy(current, states[block.Index])
			for _, stmt := range block.Stmts {
				b.apply(current, stmt)
			}
			for _, next := range block.Successors() {
				again = states[next.Index].join(current) && next.Index <= block.Index || again
			}
		}
	}
	return states
}

// join adds the possibilities of another state, and reports whether any is new.
func (s state) join(other state) bool {
	var added uint8
	for i, value := range other {
		added |= value &^ s[i]
		s[i] |= value
	}
	return added != 0
}

// This file replaces the notes in a graph with drops and flags, which rustc calls drop elaboration.
//
// A place that is certainly full is dropped, and one that is certainly empty is not. Any other gets a flag. A place
// from which a part may have been moved is dropped part by part.

package lower

import (
	"slices"

	"rc/mir"
	"rc/syntax"
	"rc/types"
)

func (b *builder) elaborateDrops() {
	paths := b.numberPaths()
	for i, current := range b.entryStates(len(paths)) {
		b.Block = b.Body.Blocks[i]
		stmts, end := b.Block.Stmts, b.Block.End
		b.Block.Stmts = nil
		for _, stmt := range stmts {
			if n, ok := stmt.(*note); ok && n.kind == dropped {
				b.drop(current, n.place)
			}
			b.apply(current, stmt)
			b.Emit(stmt)
		}
		b.Block.End = end
	}
	b.maintainFlags(paths)
}

// maintainFlags clears all flags at the entry, and replaces each note with assignments to the flags that it affects.
func (b *builder) maintainFlags(paths []*movePath) {
	for _, block := range b.Body.Blocks {
		stmts := block.Stmts
		b.Block, block.Stmts = block, nil
		if block.Index == 0 {
			b.setFlags(paths, falseValue)
		}
		for _, stmt := range stmts {
			if n, ok := stmt.(*note); !ok {
				b.Emit(stmt)
			} else if path := b.pathOf(n.place); path != nil && n.kind == initialized {
				b.setFlags(paths[path.index:path.end], trueValue)
			} else if path != nil && (n.kind == moved || n.kind == dropped) {
				b.setFlags(paths[path.index:path.end], falseValue)
			}
		}
	}
}

func (b *builder) setFlags(paths []*movePath, value *mir.Scalar) {
	for _, path := range paths {
		if path.flag != nil {
			b.Assign(path.flag, value)
		}
	}
}

// mayNeedDrop reports whether a place, whose parent is full, may have anything left to drop.
func (b *builder) mayNeedDrop(s state, place *mir.Place) bool {
	if path := b.pathOf(place); path != nil {
		return s[path.index]&mayBeFull != 0
	}
	return b.needsDrop(b.Body.TypeOf(place))
}

// drop drops what is left in a place whose parent is full.
func (b *builder) drop(s state, place *mir.Place) {
	switch path := b.pathOf(place); {
	case !b.mayNeedDrop(s, place):
	case path == nil:
		b.Emit(&mir.Drop{Place: place})
	case s[path.index]&mayBeEmpty == 0:
		b.dropFull(s, path)
	default:
		if path.flag == nil {
			path.flag = b.Temp(types.BoolType)
		}
		join := b.NewBlock()
		b.require(path.flag, join)
		b.dropFull(s, path)
		b.Enter(join)
	}
}

func (b *builder) dropFull(s state, path *movePath) {
	place := path.place
	if !slices.ContainsFunc(s[path.index+1:path.end], func(part uint8) bool { return part != mayBeFull }) {
		b.Emit(&mir.Drop{Place: place})
		return
	}
	switch t := b.revealed(b.Body.TypeOf(place)); {
	case t.IsBox():
		// Box's own destructor only frees the memory. Its other field is the allocator.
		b.drop(s, b.deref(place, t, t.Elem()))
		reference := b.Compute(types.NewRef(t, true), &mir.Address{Place: place})
		b.callLang(b.Body.Def, b.nowhere, "drop", "drop", types.Args{t}, reference)
		b.dropAll(s, b.fields(place, t, 0)[1:])
	case t.IsPointer() || t.IsUnion() || t.Kind == types.Adt && b.solver.Items.DropImpl(t.Def) != nil:
		syntax.Fail(b.Body.Def, "a value is moved out of a %v, which cannot be taken apart", t)
	case t.IsEnum():
		b.dropVariants(s, path, t)
	case t.Kind == types.Array:
		b.dropElements(s, path, t)
	default:
		b.dropAll(s, b.fields(place, t, 0))
	}
}

// dropVariants drops the remaining fields of each variant from which something is moved, and any other as a whole.
func (b *builder) dropVariants(s state, path *movePath, t *types.Type) {
	start, join := b.Block, b.NewBlock()
	end := &mir.Switch{Otherwise: b.NewBlock()}
	end.Otherwise.End = &mir.Goto{Target: join}
	needed := false
	for variant := range t.Def.Children {
		fields := b.fields(path.place, t, variant)
		remains := slices.ContainsFunc(fields, func(field *mir.Place) bool { return b.mayNeedDrop(s, field) })
		needed = needed || remains
		if slices.ContainsFunc(path.parts, func(part *movePath) bool { return part.lastStep().Variant == variant }) {
			b.Block = b.NewBlock()
			end.Cases = append(end.Cases, mir.Case{Bits: syntax.U128(uint64(variant)), Target: b.Block})
			b.dropAll(s, fields)
			b.Goto(join)
		} else if remains {
			end.Otherwise.Stmts = []mir.Stmt{&mir.Drop{Place: path.place}}
		}
	}
	b.Block = start
	if needed {
		end.Value = b.Compute(types.U32, &mir.VariantOf{Place: path.place})
		b.End(end)
		b.Block = join
	}
}

// dropElements drops the rest of an array as rustc does: the elements that are moved anywhere cut it into runs, and
// those elements and the runs are dropped from the last to the first.
func (b *builder) dropElements(s state, path *movePath, t *types.Type) {
	length := b.arrayLength(t)
	dropRun := func(start, end int) {
		run := types.NewArray(t.Elem(), types.NewUsize(uint64(end-start)))
		b.drop(s, path.place.With(mir.Step{Kind: mir.Subslice, Index: start, Suffix: length - end, Type: run}))
	}
	slices.SortFunc(path.parts, func(x, y *movePath) int { return y.lastStep().Index - x.lastStep().Index })
	end := length
	for _, part := range path.parts {
		dropRun(part.lastStep().Index+1, end)
		b.drop(s, part.place)
		end = part.lastStep().Index
	}
	dropRun(0, end)
}

func (b *builder) dropAll(s state, places []*mir.Place) {
	for _, place := range places {
		b.drop(s, place)
	}
}

func (b *builder) fields(place *mir.Place, t *types.Type, variant int) (fields []*mir.Place) {
	for i, fieldType := range b.solver.Fields(b.env, t, variant) {
		fields = append(fields, place.Field(variant, i, fieldType))
	}
	return fields
}

// revealed returns the hidden type of an opaque type, which only its defining body can take apart.
func (b *builder) revealed(t *types.Type) *types.Type {
	if t.Kind != types.Opaque {
		return t
	}
	return b.solver.Normalize(b.env, b.solver.Later.Hidden(t.Def).Subst(t.Args))
}

func (b *builder) arrayLength(t *types.Type) int {
	length, ok := knownLength(t)
	if !ok {
		syntax.Fail(b.Body.Def, "elements are moved out of a %v, whose length is not known", t)
	}
	return length
}

// Rvalues: aggregates, tags and casts.

package llvm

import (
	"slices"

	"rc/layout"
	"rc/mir"
	"rc/syntax"
)

// rvalue computes a value of the target's type. It may build that value in the target.
func (f *function) rvalue(rvalue mir.Rvalue, target value) value {
	switch l := target.Layout; r := rvalue.(type) {
	case *mir.Address:
		return f.reference(f.place(r.Place), l)
	case *mir.Unary:
		return inRegisters(l, f.unary(r.Op, f.operand(r.Operand)))
	case *mir.Binary:
		return inRegisters(l, f.binary(r.Op, f.operand(r.Left), f.operand(r.Right)))
	case *mir.Cast:
		return f.cast(r.Kind, f.operand(r.Operand), target)
	case *mir.Aggregate:
		return f.aggregate(r.Variant, f.operands(r.Fields), target)
	case *mir.Repeat:
		f.repeat(f.load(f.operand(r.Elem)), target)
		return target
	case *mir.Len:
		return inRegisters(l, length(f.place(r.Place)))
	case *mir.VariantOf:
		return inRegisters(l, f.variantOf(f.place(r.Place)))
	case *mir.Discriminant:
		return inRegisters(l, f.discriminant(f.place(r.Place), l.Scalars[0]))
	}
	return f.operand(rvalue)
}

func (f *function) aggregate(variant int, fields []value, target value) value {
	v := blank(target)
	for i, field := range fields {
		switch {
		case v.Elem != nil:
			f.set(&v, i*field.Size, field)
		case v.Type.IsUnion():
			f.set(&v, 0, field)
		default:
			f.set(&v, v.Variants[variant].Fields[i].Offset, field)
		}
	}
	if v.Tag != nil && variant != v.Untagged {
		f.setScalar(&v, v.Tag.Offset, literal(v.Tag.Scalar, v.Variants[variant].Tag))
	}
	return v
}

func (f *function) repeat(elem, array value) {
	if array.Size == 0 {
		return
	}
	if elem.Size == 1 {
		f.fillBytes(f.addressOf(array, 0), f.read("i8", f.addressOf(elem, 0)), word(array.Size))
		return
	}
	counter, loop := f.alloca(layout.Word, layout.Word), f.newName("repeat")
	f.write(counter, word(0))
	f.emit("br label %%%s\n%[1]s:", loop)
	index := f.read("i64", counter)
	f.store(f.element(array, index), elem)
	index = f.operate("add", index, word(1))
	f.write(counter, index)
	f.emit("br %s, label %%%s, label %%%s\n%[3]s:", f.compare("ult", index, word(array.Count)), loop, f.newName("next"))
}

var u32 = layout.Scalar{Size: 4}

// variantOf returns the index of an enum's variant.
func (f *function) variantOf(v value) register {
	index := func(variant int) register { return literal(u32, syntax.U128(uint64(variant))) }
	if v.Tag == nil {
		return index(v.Untagged)
	}
	first, last, unsigned := v.Tag.First, v.Tag.Last, layout.Scalar{Size: v.Tag.Size}
	tag := f.convert(f.part(v, v.Tag.Scalar), v.Tag.Scalar, unsigned)
	if !v.Tag.Consecutive || first == last || tag.isLiteral() {
		variant := index(v.Untagged)
		for i := first; i <= last; i++ {
			variant = f.choose(f.compare("eq", tag, literal(unsigned, v.Variants[i].Tag)), index(i), variant)
		}
		return variant
	}
	distance := f.operate("sub", tag, literal(unsigned, v.Variants[first].Tag))
	variant := f.operate("add", f.convert(distance, unsigned, u32), index(first))
	if v.Untagged < 0 {
		return variant
	}
	return f.choose(f.compare("ule", distance, distance.with(last-first)), variant, index(v.Untagged))
}

func (f *function) discriminant(v value, result layout.Scalar) register {
	switch {
	case !v.Type.IsEnum() || v.Tag == nil && v.Untagged < 0:
		return literal(result, syntax.U128(0))
	case v.Tag == nil:
		return literal(result, v.Variants[v.Untagged].Discriminant)
	case v.Untagged < 0:
		return f.convert(f.part(v, v.Tag.Scalar), v.Tag.Scalar, result)
	}
	// An enum with fields can set discriminants only with a repr, which rules out a niche.
	return f.convert(f.variantOf(v), u32, result)
}

func (f *function) cast(kind mir.CastKind, v, target value) value {
	switch l := target.Layout; {
	case kind == mir.Transmute:
		return f.transmute(v, l)
	case kind == mir.Unsize:
		return f.unsize(v, target)
	case kind == mir.FnPointer:
		return inRegisters(l, f.address(f.symbol, f.program.FnPointer(v.Type)))
	case len(l.Scalars) == 2:
		return v.at(0, l)
	default:
		return inRegisters(l, f.convert(f.scalar(v), v.Scalars[0], l.Scalars[0]))
	}
}

// transmute checks the sizes, which also reveals any niche that rustc uses and package layout lacks.
func (f *function) transmute(v value, l *layout.Layout) value {
	if v.Size != l.Size {
		f.fail("cannot transmute `%s` (%d bytes) to `%s` (%d bytes)", v.Type, v.Size, l.Type, l.Size)
	}
	alike := func(a, b layout.Scalar) bool {
		return a.Offset == b.Offset && a.Size == b.Size && (a.Class == layout.Float) == (b.Class == layout.Float)
	}
	if v.hasAddress() || l.InMemory || !slices.EqualFunc(v.Scalars, l.Scalars, alike) {
		return f.inMemory(v).at(0, l)
	}
	for i, scalar := range l.Scalars {
		v.parts[i] = f.convert(v.parts[i], v.Scalars[i], scalar)
	}
	return v.at(0, l)
}

func (f *function) unsize(v, target value) value {
	if v.Type == target.Type {
		return v
	}
	how := f.program.Unsize(v.Type, target.Type)
	pointerAt := func(offset int) register {
		return f.part(v, layout.Scalar{Offset: offset, Size: layout.Word, Class: layout.Pointer})
	}
	metadata := word(how.Length)
	switch {
	case how.Vtable != nil:
		metadata = f.address(f.symbol, how.Vtable)
	case how.Upcast && how.Slot == 0:
		metadata = pointerAt(how.From + layout.Word)
	case how.Upcast:
		metadata = f.vtableWord("ptr", pointerAt(how.From+layout.Word), how.Slot)
	}
	result := blank(target)
	f.setScalar(&result, how.To, pointerAt(how.From))
	f.setScalar(&result, how.To+layout.Word, metadata)
	for _, field := range how.Copies {
		f.copyBytes("memcpy", f.addressOf(result, field.To), f.addressOf(v, field.From), word(field.Size))
	}
	return result
}

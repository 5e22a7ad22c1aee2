// This file checks literals, tuples, arrays and struct literals.

package check

import (
	"cmp"
	"slices"

	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

func (b *body) literalType(e *syntax.LitExpr, want expectation) *types.Type {
	switch e.Kind {
	case syntax.BoolLit:
		return types.BoolType
	case syntax.CharLit:
		return types.CharType
	case syntax.ByteLit:
		return types.U8
	case syntax.StrLit:
		return types.NewRef(types.StrType, false)
	case syntax.ByteStrLit:
		return types.NewRef(arrayOf(types.U8, len(e.Text)), false)
	case syntax.CStrLit:
		return types.NewRef(types.NewAdt(b.items.Lang("CStr"), nil), false)
	}
	if e.Suffix == "" {
		return b.numberType(e, b.infer.Shallow(cmp.Or(want.hint, types.Unit)))
	}
	t := types.Primitive(e.Suffix)
	if t == nil || !t.IsNumeric() {
		syntax.Fail(e, "`%s` is not a suffix for numbers", e.Suffix)
	}
	return t
}

// numberType gives a number without a suffix the expected type, or the only type that can be cast to that.
func (b *body) numberType(e *syntax.LitExpr, hint *types.Type) *types.Type {
	if e.Kind == syntax.FloatLit {
		if hint.Kind == types.Float {
			return hint
		}
		return b.infer.NewFloatVar()
	}
	switch hint.Kind {
	case types.Int, types.Uint, types.Pattern:
		return hint
	case types.Char:
		return types.U8
	case types.Ptr, types.FnDef, types.FnPtr:
		return types.Usize
	}
	return b.infer.NewIntVar()
}

func arrayOf(elem *types.Type, length int) *types.Type {
	return types.NewArray(elem, types.NewUsize(uint64(length)))
}

func isSequence(t *types.Type) bool { return t.Kind == types.Array || t.Kind == types.Slice }

func (b *body) tuple(e *syntax.TupleExpr, want expectation) *thir.Expr {
	t := b.resolve(cmp.Or(want.exact(), types.Unit))
	if t.Kind != types.Tuple || len(t.Args) != len(e.Elems) {
		t = types.NewTuple(b.newVars(len(e.Elems))...)
	}
	elems := make([]*thir.Expr, len(e.Elems))
	for i, elem := range e.Elems {
		elems[i] = b.coerced(elem, t.Args[i])
	}
	return node(e, t, &thir.Tuple{Elems: elems})
}

func (b *body) array(e *syntax.ArrayExpr, want expectation) *thir.Expr {
	elems := merge{expected: b.infer.NewVar()}
	if len(e.Elems) == 0 {
		return node(e, arrayOf(elems.expected, 0), &thir.Array{})
	}
	if hint := b.resolve(cmp.Or(want.hint, types.Unit)); isSequence(hint) && hint.Elem().Kind != types.Var {
		elems.expected = hint.Elem()
	}
	for _, elem := range e.Elems {
		b.merged(&elems, elem)
	}
	return node(e, arrayOf(elems.result(), len(e.Elems)), &thir.Array{Elems: elems.values})
}

func (b *body) repeat(e *syntax.RepeatExpr, want expectation) *thir.Expr {
	length := b.infer.Normalize(e, b.scope.Const(e.Len, types.Usize))
	var elem *thir.Expr
	if hint := b.infer.Shallow(cmp.Or(want.exact(), types.Unit)); isSequence(hint) {
		elem = b.coerced(e.Elem, hint.Elem())
	} else {
		elem = b.exactly(e.Elem, b.infer.NewVar())
	}
	return node(e, types.NewArray(elem.Type, length), &thir.Repeat{Elem: elem})
}

func (b *body) structLiteral(e *syntax.StructExpr, variant meaning, want expectation) *thir.Expr {
	t := variant.adt()
	// Unlike a call, a struct literal keeps what it learns from the expected type.
	b.unify(e, t, b.expectedInputs(e, types.Args{t}, t, want)[0])
	args := b.infer.ResolveArgs(t.Args)
	adt := &thir.Adt{Variant: items.VariantIndex(variant.def)}
	for _, init := range e.Fields {
		field := mustFindChild(variant.def, init.Name)
		value := b.coerced(init.Value, b.typeOf(init.Value, field, args))
		adt.Fields = append(adt.Fields, thir.FieldInit{Index: field.Index, Value: value})
	}
	if e.Base != nil {
		adt.Base = b.exactly(e.Base, t)
	} else if !t.IsUnion() && len(adt.Fields) < len(variant.def.Children) {
		b.addDefaults(e, adt, variant)
	}
	return node(e, t, adt)
}

// addDefaults fills in the fields that `S { a, .. }` leaves out.
func (b *body) addDefaults(e *syntax.StructExpr, adt *thir.Adt, variant meaning) {
	for i, field := range variant.def.Children {
		if slices.ContainsFunc(adt.Fields, func(init thir.FieldInit) bool { return init.Index == i }) {
			continue
		}
		written := field.Node.(*syntax.Field).Default
		if written == nil || !e.Rest {
			syntax.Fail(e, "the field `%s` has no value", field.Name)
		}
		constant := &thir.Const{Value: types.NewUnevaluated(b.names.DefOf(written), variant.args)}
		value := node(e, b.typeOf(e, field, variant.args), constant)
		adt.Fields = append(adt.Fields, thir.FieldInit{Index: i, Value: value})
	}
}

// findChild returns the field or variant with this name, or nil.
func findChild(parent *defs.Def, name syntax.Ident) (found *defs.Def) {
	for _, child := range parent.Children {
		if child.Name != name.Name {
			continue
		}
		if found != nil {
			syntax.Fail(name, "members whose names differ only by hygiene are not supported")
		}
		found = child
	}
	return found
}

func mustFindChild(parent *defs.Def, name syntax.Ident) *defs.Def {
	child := findChild(parent, name)
	if child == nil {
		syntax.Fail(name, "`%s` has no member `%s`", parent, name.Name)
	}
	return child
}

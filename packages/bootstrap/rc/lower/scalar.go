// This file lowers literals, constants, arithmetic and casts.

package lower

import (
	"rc/mir"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// constantOperand returns the value of a literal, function item or constant, and otherwise nil.
func (b *builder) constantOperand(e *thir.Expr) mir.Operand {
	switch k := e.Kind.(type) {
	case *thir.Literal:
		return literal(e.Type, k)
	case *thir.FnItem:
		return &mir.ZeroSized{Type: e.Type}
	case *thir.Const:
		return &mir.Const{Type: e.Type, Value: k.Value}
	case *thir.ConstBlock:
		def := k.Body.Def
		return &mir.Const{Type: e.Type, Value: types.NewUnevaluated(def, b.solver.Items.Generics(def).Identity)}
	}
	return nil
}

func literal(t *types.Type, k *thir.Literal) mir.Operand {
	switch k.Lit.Kind {
	case syntax.StrLit, syntax.ByteStrLit:
		return &mir.Bytes{Type: t, Data: k.Lit.Text}
	case syntax.CStrLit:
		return &mir.Bytes{Type: t, Data: k.Lit.Text + "\x00"}
	case syntax.FloatLit:
		bits, ok := mir.FormatOf(t).Parse(k.Lit.Text)
		if !ok {
			syntax.Fail(k.Lit, "the exponent of %s is too large", k.Lit.Text)
		}
		if k.Negated {
			bits = bits.Xor(mir.FormatOf(t).Sign())
		}
		return scalar(t, bits)
	}
	if k.Negated {
		return scalar(t, k.Lit.Bits.Neg())
	}
	return scalar(t, k.Lit.Bits)
}

func scalar(t *types.Type, bits syntax.Uint128) *mir.Scalar {
	if t.Kind == types.Pattern {
		t = t.Args[0]
	}
	return &mir.Scalar{Type: t, Bits: bits.Truncate(uint(t.Width()))}
}

func integer(t *types.Type, n int) *mir.Scalar { return scalar(t, syntax.I128(int64(n))) }

var falseValue, trueValue = integer(types.BoolType, 0), integer(types.BoolType, 1)

// evaluated returns the value of a scalar literal, or of a scalar constant that is not generic. Otherwise it is nil.
func (b *builder) evaluated(e *thir.Expr) *mir.Scalar {
	if constant, ok := e.Kind.(*thir.Const); ok && !constant.Value.Has(types.HasParam) {
		e = b.asPattern(constant.Value).Kind.(*thir.ConstPat).Value
	}
	value, _ := b.constantOperand(e).(*mir.Scalar)
	return value
}

func isLazy(op syntax.Op) bool { return op == syntax.And || op == syntax.Or }

func (b *builder) compare(op syntax.Op, left, right mir.Operand) *mir.Place {
	return b.Compute(types.BoolType, &mir.Binary{Op: op, Left: left, Right: right})
}

// require continues if a bool is true, and otherwise jumps.
func (b *builder) require(cond mir.Operand, otherwise *mir.Block) {
	next := b.NewBlock()
	b.If(cond, next, otherwise)
	b.Block = next
}

// assert continues if a bool is true, and otherwise calls a lang item that panics.
func (b *builder) assert(at syntax.Node, cond mir.Operand, lang string, args ...mir.Operand) {
	success, failure := b.NewBlock(), b.NewBlock()
	b.If(cond, success, failure)
	b.Block = failure
	b.callLang(at, b.nowhere, lang, "", nil, args...)
	b.Block = success
}

var divisionPanics = map[syntax.Op]string{syntax.Div: "panic_const_div", syntax.Rem: "panic_const_rem"}

// arithmetic applies an operator. As in a release build, only division is checked.
func (b *builder) arithmetic(at syntax.Node, op syntax.Op, left, right mir.Operand) mir.Rvalue {
	if t, lang := b.Body.TypeOf(left), divisionPanics[op]; lang != "" && t.IsInteger() {
		divisor, known := right.(*mir.Scalar)
		if !known || divisor.Bits.IsZero() {
			b.assert(at, b.compare(syntax.Ne, right, integer(t, 0)), lang+"_by_zero")
		}
		if t.Kind == types.Int && (!known || *divisor == *integer(t, -1)) {
			notLeast, notMinusOne := b.compare(syntax.Ne, left, least(t)), b.compare(syntax.Ne, right, integer(t, -1))
			b.assert(at, b.compare(syntax.BitOr, notLeast, notMinusOne), lang+"_overflow")
		}
	}
	return &mir.Binary{Op: op, Left: left, Right: right}
}

// least returns the smallest value of a signed type.
func least(t *types.Type) *mir.Scalar { return scalar(t, syntax.U128(1).Shl(uint(t.Width()-1))) }

var coercions = map[thir.Coercion]mir.CastKind{
	thir.Unsize:            mir.Unsize,
	thir.ReifyFnPointer:    mir.FnPointer,
	thir.ClosureFnPointer:  mir.FnPointer,
	thir.UnsafeFnPointer:   mir.Transmute,
	thir.MutToConstPointer: mir.Convert,
	thir.ArrayToPointer:    mir.Convert,
}

func (b *builder) cast(operand *thir.Expr, to *types.Type) mir.Rvalue {
	switch from := operand.Type; {
	case from.Kind == types.Opaque || !to.IsScalar():
		return b.operand(operand) // Between an opaque type and its hidden type.
	case from.IsEnum():
		// A named variant needs no layout, so one discriminant can be defined by another.
		if adt, ok := operand.Kind.(*thir.Adt); ok && len(adt.Fields) == 0 {
			value := b.solver.Discriminant(from.Def.Children[adt.Variant])
			return &mir.Cast{Kind: mir.Convert, Operand: scalar(value.Args[0], value.Bits)}
		}
		return &mir.Discriminant{Place: b.place(operand)}
	case from.Kind == types.FnDef:
		reified := &mir.Cast{Kind: mir.FnPointer, Operand: b.operand(operand)}
		return &mir.Cast{Kind: mir.Convert, Operand: b.Compute(b.solver.Signature(b.env, from), reified)}
	}
	return &mir.Cast{Kind: mir.Convert, Operand: b.operand(operand)}
}

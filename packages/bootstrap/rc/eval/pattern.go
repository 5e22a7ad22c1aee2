// This file turns the value of a constant into a pattern, as rustc does when a pattern names a constant.

package eval

import (
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// Pattern returns the pattern that matches only the value of a constant. Its leaves are string literals, and
// integer literals that hold the bits of any scalar.
func (e *Evaluator) Pattern(constant *types.Type) *thir.Pat {
	if e.patterns[constant] == nil {
		e.patterns[constant] = e.pattern(e.constant(constant, nil))
	}
	return e.patterns[constant]
}

func (e *Evaluator) pattern(p place) *thir.Pat {
	pat := &thir.Pat{Type: p.Type}
	switch t := p.Type; t.Kind {
	case types.Pattern:
		p.Layout = e.program.Layouts.Of(t.Args[0])
		return e.pattern(p)
	case types.Ref:
		pat.Kind = &thir.DerefPat{Sub: e.pattern(e.deref(p))}
	case types.Str:
		text := string(e.region(p.address, p.length()).bytes())
		pat.Kind = literalPattern(t, syntax.LitExpr{Kind: syntax.StrLit, Text: text})
	case types.Array, types.Slice:
		elems := make([]*thir.Pat, p.length())
		for i := range elems {
			elems[i] = e.pattern(p.element(i))
		}
		pat.Kind = &thir.SlicePat{Prefix: elems}
	case types.Adt, types.Tuple:
		fields := &thir.FieldsPat{Variant: e.variantOf(p)}
		for i := range p.Variants[fields.Variant].Fields {
			fields.Fields = append(fields.Fields, thir.PatField{Index: i, Pat: e.pattern(p.field(fields.Variant, i))})
		}
		pat.Kind = fields
	case types.Ptr:
		pat.Kind = literalPattern(types.Usize, syntax.LitExpr{Kind: syntax.IntLit, Bits: e.bits(p)})
	case types.Bool, types.Char, types.Int, types.Uint, types.Float:
		pat.Kind = literalPattern(t, syntax.LitExpr{Kind: syntax.IntLit, Bits: e.bits(p)})
	default:
		fail("a constant of type %v cannot be a pattern", t)
	}
	return pat
}

func literalPattern(t *types.Type, lit syntax.LitExpr) *thir.ConstPat {
	return &thir.ConstPat{Value: &thir.Expr{Type: t, Kind: &thir.Literal{Lit: &lit}}}
}

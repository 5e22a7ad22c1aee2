// This file finds one type for several values: branches, an array's elements, or those of `break` and `return`.

package check

import (
	"cmp"

	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// merge collects values that must end up with one type.
type merge struct {
	expected *types.Type
	common   *types.Type // The type of the values so far; nil before the first.
	values   []*thir.Expr
}

// result returns the common type, which is `!` if no value arrives.
func (m *merge) result() *types.Type { return cmp.Or(m.common, types.NeverType) }

// merged checks an expression and adds it to m.
func (b *body) merged(m *merge, e syntax.Expr) *thir.Expr {
	value := b.expr(e, hasType(m.expected))
	b.mergeValue(m, value)
	return value
}

func (b *body) mergedOrUnit(m *merge, at syntax.Node, e syntax.Expr) *thir.Expr {
	if e == nil {
		b.mergeUnit(m, at)
		return nil
	}
	return b.merged(m, e)
}

// mergeUnit adds the `()` of a missing `else`, tail or operand.
func (b *body) mergeUnit(m *merge, at syntax.Node) {
	b.unify(at, cmp.Or(m.common, m.expected), types.Unit)
	m.common = types.Unit
}

func (b *body) mergeValue(m *merge, value *thir.Expr) {
	if len(m.values) == 0 {
		b.coerce(value, m.expected)
		m.common = m.expected
	} else {
		m.common = b.upperBound(m.values, b.resolve(m.common), value)
	}
	m.values = append(m.values, value)
}

// upperBound makes two different functions into pointers. Otherwise it coerces the new value to the old type, or
// failing that, all earlier values to the new type.
func (b *body) upperBound(earlier []*thir.Expr, old *types.Type, value *thir.Expr) *types.Type {
	common := b.resolve(value.Type)
	if isFunction(old) && isFunction(common) && !b.infer.Unify(old, common) {
		signature := b.signature(value, old)
		common = signature.WithUnsafe(signature.Unsafe || b.signature(value, common).Unsafe)
		b.coerce(value, common)
	} else if b.tryCoerce(value, old) {
		return old
	}
	adjustments, ok := b.coercion(value, old, common)
	if !ok {
		b.mismatch(value, old, common)
	}
	for _, e := range earlier {
		b.adjust(e, adjustments...)
	}
	return common
}

func isFunction(t *types.Type) bool { return t.Kind == types.FnDef || t.Kind == types.Closure }

// This file compiles rows of tests into branches.
//
// The result is a backtracking automaton. Consecutive rows that test the same place share one switch; when none of
// them matches, control falls to the rows below. No row is compiled twice, so the code grows with the patterns.

package lower

import (
	"slices"

	"rc/mir"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// decide ends the current block with code that reaches a leaf of the first row that matches.
func (b *builder) decide(rows []row, otherwise *mir.Block) {
	var pending []row
	for _, r := range rows {
		pending = b.appendAlternatives(pending, r)
	}
	for len(pending) > 0 {
		first, below, used := pending[0], b.NewBlock(), 1
		switch {
		case len(first.tests) > 0:
			used = b.decideTest(pending, below)
		case len(first.choices) > 0:
			b.decideChoice(first, below)
		default:
			first.outcome.leaves = append(first.outcome.leaves, leaf{b.Block, first.bindings, below})
		}
		b.Block, pending = below, pending[used:]
	}
	b.Goto(otherwise)
}

// appendAlternatives appends a row, or one row for each alternative if only or-patterns are left in it.
// Several or-patterns are multiplied out only where a binding or a guard can tell their alternatives apart.
func (b *builder) appendAlternatives(rows []row, r row) []row {
	if len(r.tests) > 0 || len(r.choices) == 0 {
		return append(rows, r)
	}
	choice, others := r.choices[0], r.choices[1:]
	if len(others) > 0 && !r.outcome.guarded && !hasBinding(choice.pat) {
		return append(rows, r)
	}
	r.choices = nil
	for _, alternative := range choice.pat.Kind.(*thir.OrPat).Alternatives {
		chosen := b.withPattern(r, choice.place, alternative)
		chosen.choices = slices.Concat(chosen.choices, others)
		rows = b.appendAlternatives(rows, chosen)
	}
	return rows
}

func hasBinding(pat *thir.Pat) (found bool) {
	pat.Walk(thir.Visitor{Pat: func(part *thir.Pat) {
		_, binds := part.Kind.(*thir.BindingPat)
		found = found || binds
	}})
	return found
}

// decideChoice matches a row's first or-pattern, which binds nothing, and then the rest of the row.
func (b *builder) decideChoice(r row, otherwise *mir.Block) {
	b.destructure(r.choices[0].place, r.choices[0].pat, nil, otherwise)
	r.choices = r.choices[1:]
	b.decide([]row{r}, otherwise)
}

// branch is the rows that need one value of a switch.
type branch struct {
	value syntax.Uint128
	rows  []row
}

// decideTest performs the first test of the first row, and returns how many rows it has dealt with.
func (b *builder) decideTest(rows []row, otherwise *mir.Block) (used int) {
	first := rows[0].tests[0]
	if _, ok := b.caseValue(first.pat); !ok {
		b.comparisons(first, otherwise)
		b.decide([]row{b.passed(rows[0], 0)}, otherwise)
		return 1
	}
	var branches []branch
	for _, r := range rows {
		index := slices.IndexFunc(r.tests, func(t test) bool { return t.place.Same(first.place) })
		if index < 0 {
			break
		}
		value, ok := b.caseValue(r.tests[index].pat)
		if !ok {
			break
		}
		at := slices.IndexFunc(branches, func(old branch) bool { return old.value == value })
		if at < 0 {
			at, branches = len(branches), append(branches, branch{value: value})
		}
		branches[at].rows = append(branches[at].rows, b.passed(r, index))
		used++
	}
	b.switchOn(first, branches, otherwise)
	return used
}

// caseValue returns the one variant, length or integer that a test accepts, if a switch can perform it.
func (b *builder) caseValue(pat *thir.Pat) (value syntax.Uint128, ok bool) {
	switch k := pat.Kind.(type) {
	case *thir.FieldsPat:
		return syntax.U128(uint64(k.Variant)), true
	case *thir.SlicePat:
		return syntax.U128(uint64(len(k.Prefix) + len(k.Suffix))), k.Rest == nil
	case *thir.ConstPat:
		if number := b.evaluated(k.Value); number != nil && !pat.Type.IsFloat() {
			return number.Bits, true
		}
	}
	return value, false
}

func (b *builder) switchOn(tested test, branches []branch, otherwise *mir.Block) {
	place, t := tested.place, tested.pat.Type
	end := &mir.Switch{Value: place, Otherwise: b.NewBlock()}
	possible := 0
	switch t.Kind {
	case types.Adt:
		end.Value, possible = b.Compute(types.U32, &mir.VariantOf{Place: place}), len(t.Def.Children)
	case types.Slice:
		end.Value = b.length(place)
	case types.Ptr:
		end.Value = b.Compute(types.Usize, &mir.Cast{Kind: mir.Convert, Operand: place})
	case types.Bool:
		possible = 2
	}
	b.End(end)
	for _, taken := range branches {
		b.Block = b.NewBlock()
		end.Cases = append(end.Cases, mir.Case{Bits: taken.value, Target: b.Block})
		b.noteVariants(place, func(variant int) bool { return variant == int(taken.value.Lo) })
		b.decide(taken.rows, otherwise)
	}
	if len(branches) == possible {
		end.Cases, end.Otherwise = end.Cases[:possible-1], end.Cases[possible-1].Target
		return
	}
	b.Block = end.Otherwise
	b.noteVariants(place, func(variant int) bool {
		return !slices.ContainsFunc(branches, func(taken branch) bool { return variant == int(taken.value.Lo) })
	})
	b.Goto(otherwise)
}

// comparisons performs a test that a switch cannot: of a range, a least length, a float or a string.
func (b *builder) comparisons(tested test, otherwise *mir.Block) {
	place := tested.place
	switch k := tested.pat.Kind.(type) {
	case *thir.SlicePat:
		b.require(b.compare(syntax.Ge, b.length(place), integer(types.Usize, len(k.Prefix)+len(k.Suffix))), otherwise)
	case *thir.RangePat:
		if k.Lo != nil {
			b.require(b.compare(syntax.Ge, place, b.operand(k.Lo)), otherwise)
		}
		if k.Hi != nil && k.Inclusive {
			b.require(b.compare(syntax.Le, place, b.operand(k.Hi)), otherwise)
		} else if k.Hi != nil {
			b.require(b.compare(syntax.Lt, place, b.operand(k.Hi)), otherwise)
		}
	case *thir.ConstPat:
		if tested.pat.Type.IsFloat() {
			b.require(b.compare(syntax.Eq, place, b.operand(k.Value)), otherwise)
		} else {
			b.require(b.equalsString(tested, k.Value.Kind.(*thir.Literal).Lit), otherwise)
		}
	}
}

// equalsString compares a str or &str with a literal.
func (b *builder) equalsString(tested test, lit *syntax.LitExpr) *mir.Place {
	if lit.Kind != syntax.StrLit {
		syntax.Fail(tested.pat, "a literal of type %v is not supported as a pattern", tested.pat.Type)
	}
	actual, expected := tested.place, &mir.Bytes{Type: types.NewRef(types.StrType, false), Data: lit.Text}
	if tested.pat.Type == types.StrType {
		actual = b.Compute(expected.Type, b.address(actual, false))
	}
	equal := b.Temp(types.BoolType)
	b.callLang(tested.pat, equal, "eq", "eq", types.Args{types.StrType, types.StrType}, actual, expected)
	return equal
}

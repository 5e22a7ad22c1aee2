// This file lowers `match` and `let` around the tests of their patterns: the scrutinee, bindings and guards.

package lower

import (
	"slices"

	"rc/mir"
	"rc/thir"
)

// outcome collects the ways in which one pattern can match. An or-pattern gives it several.
type outcome struct {
	guarded bool
	leaves  []leaf
}

// leaf is where control arrives when a pattern has matched, before anything is bound.
type leaf struct {
	block    *mir.Block
	bindings []binding
	resume   *mir.Block // Where matching continues if the guard fails.
}

type binding struct {
	*thir.BindingPat
	place *mir.Place
}

func (b *builder) match(dest *mir.Place, k *thir.Match) {
	pats := make([]*thir.Pat, len(k.Arms))
	for i, arm := range k.Arms {
		pats[i] = arm.Pat
	}
	scrutinee := b.scrutinee(k.Value, pats...)
	rows := make([]row, len(k.Arms))
	for i, arm := range k.Arms {
		rows[i] = b.withPattern(row{outcome: &outcome{guarded: arm.Guard != nil}}, scrutinee, arm.Pat)
	}
	b.decide(rows, b.NewBlock())
	join := b.NewBlock()
	for i, arm := range k.Arms {
		// An arm drops the temporaries of its body, then what its guard keeps, then its variables.
		b.declare(arm.Pat, b.push(forTemporaries))
		b.bindLeaves(rows[i].outcome, arm.Guard)
		b.into(dest, arm.Body)
		b.pop()
		b.Goto(join)
	}
	b.Block = join
}

// destructure binds one pattern, or jumps if it does not match.
func (b *builder) destructure(scrutinee *mir.Place, pat *thir.Pat, variables *scope, otherwise *mir.Block) {
	matched := &outcome{}
	b.decide([]row{b.withPattern(row{outcome: matched}, scrutinee, pat)}, otherwise)
	b.declare(pat, variables)
	b.bindLeaves(matched, nil)
}

// scrutinee returns the place that patterns are matched against. A `ref` binding promotes a constant, as `&` does.
func (b *builder) scrutinee(e *thir.Expr, pats ...*thir.Pat) *mir.Place {
	binds := func(mode thir.Mode) bool {
		return slices.ContainsFunc(pats, func(pat *thir.Pat) bool { return bindsInPlace(pat, mode) })
	}
	if binds(thir.ByRef) && !binds(thir.ByMutRef) {
		return b.placeWith(e, b.promotedOrTemporary)
	}
	return b.place(e)
}

// plainVariable returns the variable of a pattern that is only a name, and otherwise nil.
func plainVariable(pat *thir.Pat) *thir.Variable {
	if k, ok := pat.Kind.(*thir.BindingPat); ok && k.Mode == thir.ByValue && k.Sub == nil {
		return k.Variable
	}
	return nil
}

// local returns the place of a variable that this body declares.
func (b *builder) local(variable *thir.Variable) *mir.Place {
	if b.variables[variable] == nil {
		b.variables[variable] = b.Temp(variable.Type)
	}
	return b.variables[variable]
}

// declare schedules the variables of a pattern as they are written. In an or-pattern, the first alternative decides.
func (b *builder) declare(pat *thir.Pat, s *scope) {
	pat.Walk(thir.Visitor{Pat: func(part *thir.Pat) {
		if k, ok := part.Kind.(*thir.BindingPat); ok {
			b.schedule(b.local(k.Variable), s)
		}
	}})
}

// bindLeaves binds a pattern's variables in each of its leaves, and joins those. Nothing moves until the guard holds.
func (b *builder) bindLeaves(matched *outcome, guard *thir.Expr) {
	join := b.NewBlock()
	for _, leaf := range matched.leaves {
		b.Block = leaf.block
		var values []binding
		for _, bound := range leaf.bindings {
			if bound.Mode == thir.ByValue {
				values = append(values, bound)
			} else {
				b.Assign(b.local(bound.Variable), b.address(bound.place, bound.Mode == thir.ByMutRef))
			}
		}
		if guard != nil {
			b.swapBindings(values)
			b.condition(guard, target{block: leaf.resume, depth: len(b.scopes) - 1})
			for _, bound := range leaf.bindings {
				if bound.Mode == thir.ByMutRef { // The guard may have tested the variant since.
					b.noteBorrowed(bound.place)
				}
			}
			b.swapBindings(values)
		}
		for _, bound := range values {
			b.Assign(b.local(bound.Variable), bound.place)
			b.noteMoved(bound.place)
			b.noteInitialized(b.local(bound.Variable))
		}
		b.Goto(join)
	}
	b.Block = join
}

// swapBindings makes variables name the matched places themselves, as they do in a guard. A second call undoes that.
func (b *builder) swapBindings(bindings []binding) {
	for i, bound := range bindings {
		bindings[i].place, b.variables[bound.Variable] = b.variables[bound.Variable], bound.place
	}
}

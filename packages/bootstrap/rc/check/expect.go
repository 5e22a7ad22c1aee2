// This file holds expectations: what the context of an expression says about its type.

package check

import (
	"rc/syntax"
	"rc/types"
)

type expectationKind uint8

const (
	noExpectation  expectationKind = iota
	expectsType                    // The value will be coerced to the type.
	expectsCast                    // The value will be cast to the type.
	expectsUnsized                 // A pointer to the value will be unsized to a pointer to the type.
)

type expectation struct {
	kind expectationKind
	hint *types.Type
}

var anything expectation

func hasType(t *types.Type) expectation { return expectation{expectsType, t} }

// exact returns the type to which the value will be coerced, or nil.
func (want expectation) exact() *types.Type {
	if want.kind != expectsType {
		return nil
	}
	return want.hint
}

// target returns the type to which the first of several branches is coerced.
func (b *body) target(want expectation) *types.Type {
	if want.kind != expectsType {
		return b.infer.NewVar()
	}
	return want.hint
}

// forBranches keeps a bare variable out of branches, where the first one would decide the type of all.
func (b *body) forBranches(want expectation) expectation {
	if want.kind == expectsCast || want.kind == expectsType && b.resolve(want.hint).Kind == types.Var {
		return anything
	}
	return want
}

// forValue expects a value of type t. No value has an unsized type, so that is only a hint.
func (b *body) forValue(t *types.Type) expectation {
	if b.isUnsized(t) {
		return expectation{expectsUnsized, t}
	}
	return hasType(t)
}

// isUnsized reports whether t visibly ends in a slice, str or dyn.
func (b *body) isUnsized(t *types.Type) bool {
	switch {
	case t.IsStruct() && len(t.Def.Children) > 0:
		return b.isUnsized(b.items.TypeOf(t.Def.Children[len(t.Def.Children)-1]).Subst(t.Args))
	case t.Kind == types.Tuple && len(t.Args) > 0:
		return b.isUnsized(t.Args.Last())
	}
	return t.Kind == types.Slice || t.Kind == types.Str || t.Kind == types.Dyn
}

// expectedInputs returns what the inputs of a call would be if its output had the expected type. It binds nothing,
// since the output may yet be coerced.
func (b *body) expectedInputs(at syntax.Node, inputs types.Args, output *types.Type, want expectation) types.Args {
	output = b.resolve(output)
	if want.kind != expectsType {
		return inputs
	}
	hints := b.infer.ResolveArgs(inputs)
	if !output.Has(types.HasVar) || hints.Flags()&types.HasVar == 0 || b.infer.Shallow(want.hint).Kind == types.Var {
		return hints
	}
	b.infer.Probe(func() {
		if !b.infer.Unify(want.hint, output) {
			return
		}
		// An unsized type that is expected behind a pointer must not end up where only a sized one can be.
		for _, input := range hints {
			if input.Has(types.HasVar) && !input.IsVar() {
				b.infer.WellFormed(at, input)
			}
		}
		if b.infer.SolveNew() {
			hints = hints.Map(b.learned)
		}
	})
	return hints
}

// learned fills in the shapes that t's variables have been given, without tying t to any other type variable.
// It must match `expected_input_tys` in rustc's `check_argument_types` (rustc_hir_typeck/src/fn_ctxt/checks.rs), which
// relates the two sides by subtyping, and so leaves their variables distinct.
//
//	fn pair<A, B>(a: A, b: B) -> (A, B) { (a, b) }
//	fn first<T>(p: (T, T)) -> T { p.0 }
//	first(pair(&1u8, &mut 2u8));
//
// The call of pair is expected to give `(?T, ?T)`. If both arguments were expected to be ?T, the second would be coerced
// to `&u8`. rustc makes no such coercion, and so rejects this call.
func (b *body) learned(t *types.Type) *types.Type {
	switch {
	case !t.Has(types.HasVar):
		return t
	case !t.IsVar():
		return t.Map(b.learned)
	case b.infer.Shallow(t).Kind == types.Var:
		return t
	}
	return b.generalize(b.infer.Resolve(t))
}

// generalize replaces each type variable with a new one, except where subtyping demands equal types. It
// imitates `Generalizer::tys` (rustc_infer/src/infer/relate/generalize.rs), but does not know the variance of a struct's
// or enum's parameters, and takes none for invariant.
//
//	fn wrap<W>(x: W) -> W { x }
//	fn take<T: ?Sized>(_: (&T, &T)) {}
//	take(wrap((&[1u8][..], &[2u8])));
//
// ?W becomes `(&?1, &?2)`, not `(&?T, &?T)`. So the second array is not unsized, and rustc rejects this call too.
func (b *body) generalize(t *types.Type) *types.Type {
	switch {
	case t.Kind == types.Var:
		return b.infer.NewVar()
	case !t.Has(types.HasVar) || t.Mutable || t.Kind == types.Dyn || t.Kind == types.Closure:
		return t
	}
	return t.Map(b.generalize)
}

// Normalization: replacing associated types and constants by their values.

package solve

import (
	"slices"

	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/types"
)

// Normalize replaces each projection by its value. One that is ambiguous becomes a variable and an obligation.
// One that only a bound stands behind, such as `T::Item`, is a type in its own right.
func (in *Infer) Normalize(at syntax.Node, t *types.Type) *types.Type {
	in.at = at
	return in.normalize(t)
}

// NormalizeArgs normalizes each type.
func (in *Infer) NormalizeArgs(at syntax.Node, args types.Args) types.Args {
	in.at = at
	return args.Map(in.normalize)
}

// Target returns the Target of a type that may implement a trait, which is Deref or Receiver; or nil.
func (in *Infer) Target(at syntax.Node, trait *defs.Def, t *types.Type) (target *types.Type) {
	if in.evaluate(types.Implements(trait, t)) == no || !in.Try(func() bool {
		target = in.Normalize(at, types.NewProjection(items.MemberType(trait, "Target"), types.Args{t}))
		return in.SolveNew()
	}) {
		return nil
	}
	return in.Resolve(target)
}

// aliasFlags returns the flags of the types that normalization may change.
func (in *Infer) aliasFlags() types.Flags {
	if in.Env.reveal {
		return types.HasAlias | types.HasOpaque
	}
	return types.HasAlias
}

func (in *Infer) normalize(t *types.Type) *types.Type {
	if !t.Has(in.aliasFlags()) {
		return t
	}
	switch t = t.Map(in.normalize); {
	case t.Kind == types.Projection:
		value, result := in.project(in.Resolve(t))
		if result != yes {
			value = in.NewVar()
			in.register(provePredicate, types.Predicate{Def: t.Def, Args: t.Args, Equals: value})
		}
		return value
	case t.Kind == types.Opaque && in.Env.reveal:
		return in.normalizeValue(t, in.Solver.hiddenType(t))
	case t.Kind == types.Unevaluated && !t.Has(types.HasVar):
		return in.Solver.evaluateConst(t)
	}
	return t
}

// normalizeValue normalizes what an alias stands for.
func (in *Infer) normalizeValue(alias, value *types.Type) *types.Type {
	if in.depth++; in.depth > maxDepth {
		syntax.Fail(alias.Def, "the expansion of %s does not end", alias.Def)
	}
	value = in.normalize(value)
	in.depth--
	return value
}

func (s *Solver) hiddenType(opaque *types.Type) *types.Type {
	defer s.suspend()()
	return s.Later.Hidden(opaque.Def).Subst(opaque.Args)
}

// evaluateConst returns a constant's Value, or the constant itself if that depends on a parameter.
func (s *Solver) evaluateConst(constant *types.Type) *types.Type {
	defer s.suspend()()
	args := constant.Args
	if len(args) == 0 {
		args = s.Items.Generics(constant.Def).Identity
	}
	if value := s.Later.Evaluate(types.NewUnevaluated(constant.Def, args)); value != nil {
		return value.Plus(constant.Index)
	}
	return constant
}

// projected is the normalized value of a projection without variables.
type projected struct {
	value  *types.Type
	result answer
}

// project returns the normalized value of a projection whose arguments are resolved and normalized.
func (in *Infer) project(alias *types.Type) (value *types.Type, result answer) {
	if s := in.Solver; !alias.Has(types.HasVar) {
		// The value is found without a look at the impl's bounds, but they can rule out a method.
		if in.owner != nil && in.evaluate(items.TraitOf(alias.Def, alias.Args)) == no {
			return nil, no
		}
		known := compute(s, s.projections, in.query(alias), projecting, s.projectClosed)
		return known.value, known.result
	}
	// Without this memory, a chain of iterator adapters would take exponential time.
	if value = in.done[alias]; value != nil {
		return value, yes
	}
	if in.Try(func() bool { value, result = in.projectFully(alias); return result == yes }) {
		in.markDone(alias, value)
	}
	return value, result
}

func (s *Solver) projectClosed(q query) projected {
	in := s.start(q)
	value, result := in.projectFully(q.goal)
	switch {
	case result != yes:
		return projected{nil, result}
	case !in.SolveNew():
		return projected{nil, no}
	case in.Resolve(value).Has(types.HasVar):
		return projected{nil, maybe}
	}
	return projected{in.Resolve(value), yes}
}

func (in *Infer) projectFully(alias *types.Type) (*types.Type, answer) {
	value, result := in.projectOnce(alias)
	if result != yes || value == alias {
		return value, result
	}
	return in.normalizeValue(alias, value), yes
}

// projectOnce finds what a projection stands for. An equation among the assumptions wins over an impl.
func (in *Infer) projectOnce(alias *types.Type) (*types.Type, answer) {
	goal := items.TraitOf(alias.Def, alias.Args)
	// A where-clause must not decide a variable for which the trait has other candidates.
	if alias.Has(types.HasVar) && goal.Self().Kind != types.Dyn && in.choose(goal).source == ambiguous {
		return nil, maybe
	}
	if in.isOwnOpaque(alias) {
		return types.NewOpaque(alias.Def, alias.Args), yes
	}
	for _, source := range assumptionSources {
		if value, result := in.projectAssumed(source, alias); result != no {
			return value, result
		}
	}
	switch chosen := in.choose(goal); chosen.source {
	case ambiguous:
		return nil, maybe
	case noCandidate:
		return nil, no
	case fromBuiltin:
		return in.projectBuiltin(alias, goal)
	case fromImpl:
		return in.projectImpl(alias, chosen.impl)
	}
	return alias, yes
}

// projectAssumed looks for the one equation from a source that matches a projection.
func (in *Infer) projectAssumed(source source, alias *types.Type) (*types.Type, answer) {
	goal := types.Predicate{Def: alias.Def, Args: alias.Args}
	var matching []types.Predicate
	for _, equation := range in.assumptions(source, goal) {
		if in.would(func() bool { return in.matchAssumption(source, equation, goal) }) {
			matching = append(matching, equation)
		}
	}
	ownArgs := alias.Args[len(alias.Args)-len(alias.Def.Params):]
	switch {
	case len(matching) == 0:
		return nil, no
	case len(matching) > 1 && alias.Has(types.HasVar), slices.ContainsFunc(ownArgs, (*types.Type).IsVar):
		return nil, maybe
	}
	return matching[0].Equals, answerOf(in.matchAssumption(source, matching[0], goal))
}

func (in *Infer) projectImpl(alias *types.Type, impl *items.Impl) (*types.Type, answer) {
	member, args, final := in.implMember(impl, items.Declarer(alias.Def), alias.Args)
	switch {
	case member == nil:
		return nil, no
	case !final && (!in.Env.reveal || alias.Has(types.HasParam)):
		return alias, yes
	case alias.Def.Kind == defs.Opaque:
		return in.projectResult(alias, member, args), yes
	}
	return in.Solver.Items.TypeOf(member).Subst(args), yes
}

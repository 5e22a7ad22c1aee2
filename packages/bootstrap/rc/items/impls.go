// The index of impls, by trait and by the head of the self type.
//
// A body sees only the impls of its crate and of that crate's dependencies. Inference depends on it, since it takes
// the only impl that matches.

package items

import (
	"cmp"
	"maps"
	"slices"

	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// Impl is an impl of a trait.
type Impl struct {
	Def      *defs.Def
	Args     types.Args // The trait's, with Self first.
	Negative bool       // Such an impl is indexed only for an auto trait.
}

type crateIndex struct {
	sees     map[*defs.Crate]bool
	byTrait  map[*defs.Def][]*defs.Def // Inherent impls are under nil.
	inherent map[inherentKey][]*defs.Def
	spread   map[inherentKey][]*defs.Def // Inherent items from all the crates that it sees.
	failure  *syntax.Error               // An impl's trait is unknown, so no list of impls can be trusted.
}

type inherentKey struct {
	head *types.Type
	name string
}

type traitIndex struct {
	crates   int // How many crates it covers.
	blanket  []*Impl
	specific []*Impl
	byHead   map[*types.Type][]*Impl
	failures []crateFailure
}

// crateFailure is an impl that cannot be read. It concerns only the crates that see it.
type crateFailure struct {
	crate *defs.Crate
	err   *syntax.Error
}

// head returns a type without its arguments.
func head(t *types.Type) *types.Type {
	if t.Kind == types.Dyn && t.Principal() != nil {
		t = t.Principal()
	}
	return t.WithArgs(nil)
}

func (t *Table) crateIndex(crate *defs.Crate) *crateIndex {
	if index := t.crates[crate]; index != nil {
		return index
	}
	index := &crateIndex{
		sees:    map[*defs.Crate]bool{crate: true},
		byTrait: map[*defs.Def][]*defs.Def{},
		spread:  map[inherentKey][]*defs.Def{},
	}
	for _, dep := range crate.Deps {
		maps.Copy(index.sees, t.crateIndex(dep).sees)
	}
	index.failure = syntax.Catch(func() {
		for _, def := range crate.Defs {
			if def.Kind != defs.Impl || def.Attrs.Has("rustc_reservation_impl") {
				continue
			}
			var trait *defs.Def
			written := itemKind(def).(*syntax.ImplItem)
			if written.Trait != nil {
				trait = t.Scope(def, nil).trait(written.Trait)
			}
			if !written.Negative || types.IsAutoTrait(trait) {
				index.byTrait[trait] = append(index.byTrait[trait], def)
			}
		}
	})
	t.crates[crate] = index
	return index
}

func (t *Table) traitIndex(trait *defs.Def) *traitIndex {
	index := t.traits[trait]
	if index == nil {
		index = &traitIndex{byHead: map[*types.Type][]*Impl{}}
		t.traits[trait] = index
	}
	for _, crate := range t.Names.Crates()[index.crates:] {
		index.crates++
		err := syntax.Catch(func() {
			for _, def := range t.crateIndex(crate).byTrait[trait] {
				index.add(&Impl{def, t.ImplTrait(def).Args, itemKind(def).(*syntax.ImplItem).Negative})
			}
		})
		if err = cmp.Or(t.crateIndex(crate).failure, err); err != nil {
			index.failures = append(index.failures, crateFailure{crate, err})
		}
	}
	return index
}

func (index *traitIndex) add(impl *Impl) {
	switch self := impl.Args[0]; self.Kind {
	case types.Param, types.Projection, types.Opaque:
		index.blanket = append(index.blanket, impl)
	default:
		index.specific = append(index.specific, impl)
		index.byHead[head(self)] = append(index.byHead[head(self)], impl)
	}
}

// Impls returns the impls whose headers resemble a goal. If from is nil, it searches all crates.
func (t *Table) Impls(goal types.Predicate, from *defs.Crate) (impls []*Impl) {
	index := t.traitIndex(goal.Def)
	for _, failure := range index.failures {
		if from != nil && t.crateIndex(from).sees[failure.crate] || mentions(goal.Key(), failure.crate) {
			panic(failure.err)
		}
	}
	specific := index.specific
	if !goal.Self().IsVar() {
		specific = index.byHead[head(goal.Self())]
	}
	for _, list := range [][]*Impl{index.blanket, specific} {
		for _, impl := range list {
			if slices.EqualFunc(impl.Args, goal.Args, resembles) &&
				(from == nil || t.crateIndex(from).sees[impl.Def.Crate]) {
				impls = append(impls, impl)
			}
		}
	}
	return impls
}

// HasImplForHead reports whether a trait has an impl for all types, or for any that differs from self only in its
// arguments.
func (t *Table) HasImplForHead(trait *defs.Def, self *types.Type) bool {
	index := t.traitIndex(trait)
	return index.blanket != nil || slices.ContainsFunc(index.byHead[head(self)], func(impl *Impl) bool {
		return len(impl.Args[0].Args) == len(self.Args)
	})
}

// mentions reports whether a type names anything from a crate. By the orphan rule, a goal without variables must do
// so to match one of that crate's impls.
func mentions(t *types.Type, crate *defs.Crate) bool {
	return t.Any(func(part *types.Type) bool { return part.Def != nil && part.Def.Crate == crate })
}

// resembles is a quick test that a type in an impl's header must pass to match t.
func resembles(pattern, t *types.Type) bool {
	switch pattern.Kind {
	case types.Param, types.Projection, types.Opaque, types.Unevaluated:
		return true
	}
	switch t.Kind {
	case types.Var:
		return true
	case types.IntVar:
		return pattern.IsInteger()
	case types.FloatVar:
		return pattern.IsFloat()
	}
	return pattern == t || pattern.SameHead(t) && slices.EqualFunc(pattern.Args, t.Args, resembles)
}

// DropImpl returns a type's `impl Drop`, or nil.
func (t *Table) DropImpl(adt *defs.Def) *defs.Def {
	if impls := t.Impls(types.Implements(t.Lang("drop"), t.TypeOf(adt)), nil); len(impls) > 0 {
		return impls[0].Def
	}
	return nil
}

// InherentItems returns the functions and constants with this name in the inherent impls for the head of self.
func (t *Table) InherentItems(self *types.Type, name string, from *defs.Crate) []*defs.Def {
	key := inherentKey{head(self), name}
	if def := key.head.Def; def != nil && !def.Attrs.Has("rustc_has_incoherent_inherent_impls") {
		return slices.Clip(t.inherentIndex(def.Crate)[key])
	}
	// The standard library spreads the impls of primitive types, and of a few others, over its crates.
	index := t.crateIndex(from)
	found, ok := index.spread[key]
	if !ok {
		for _, crate := range t.Names.Crates() {
			if index.sees[crate] {
				found = append(found, t.inherentIndex(crate)[key]...)
			}
		}
		index.spread[key] = found
	}
	return slices.Clip(found)
}

func (t *Table) inherentIndex(crate *defs.Crate) map[inherentKey][]*defs.Def {
	index := t.crateIndex(crate)
	if index.failure != nil {
		panic(index.failure)
	}
	if index.inherent == nil {
		inherent := map[inherentKey][]*defs.Def{}
		for _, impl := range index.byTrait[nil] {
			for _, member := range impl.Children {
				if key := (inherentKey{head(t.TypeOf(impl)), member.Name}); member.Kind != defs.AssocType {
					inherent[key] = append(inherent[key], member)
				}
			}
		}
		index.inherent = inherent
	}
	return index.inherent
}

// What method lookup needs: the traits in scope, and privacy.

package names

import (
	"cmp"
	"slices"

	"rc/defs"
	"rc/syntax"
)

// TraitItems lists the items with this name in the traits that are in scope at a method call or path.
func (r *Resolver) TraitItems(owner *defs.Def, at syntax.Node, name syntax.Ident) (items []*defs.Def) {
	candidates := r.traitItems[name.Name]
	if candidates == nil {
		return nil
	}
	item := r.itemOf(owner)
	m := cmp.Or(r.bodyOf(item).scopes[at], r.details[item.ID].home)
	prelude, context := r.prelude(m.crate), name.Context.ForItems()
	sets := make([]map[*defs.Def]bool, 0, 4)
	for scope := m; scope != nil; scope = r.outerScope(m, &context) {
		m, sets = scope, append(sets, r.traitsIn(scope))
	}
	if prelude != nil && !m.noPrelude {
		sets = append(sets, r.traitsIn(prelude))
	}
	implemented := r.implementedTrait(item)
	for _, candidate := range candidates {
		has := func(set map[*defs.Def]bool) bool { return set[candidate.Parent] }
		if candidate.Parent == implemented || slices.ContainsFunc(sets, has) {
			items = append(items, candidate)
		}
	}
	return items
}

func enclosingImpl(def *defs.Def) *defs.Def {
	for def != nil && def.Kind != defs.Impl {
		def = def.Parent
	}
	return def
}

// implementedTrait returns the trait of the innermost impl around an item, which is in scope without an import.
func (r *Resolver) implementedTrait(def *defs.Def) *defs.Def {
	def = enclosingImpl(def)
	if def == nil || traitOf(def) == nil {
		return nil
	}
	return r.Path(def, traitOf(def)).Def
}

func (r *Resolver) traitsIn(m *module) map[*defs.Def]bool {
	if m.traits == nil {
		m.traits = map[*defs.Def]bool{}
		start := view{m, m.def}
		r.addTraits(m.traits, start, nil, map[view]bool{start: true})
	}
	return m.traits
}

// addTraits adds the traits of a module and of its globs, unless a module on the way there hides their names.
func (r *Resolver) addTraits(set map[*defs.Def]bool, v view, way []*module, seen map[view]bool) {
	for _, e := range v.module.ordered {
		b := r.declared(e, typeSpace)
		hides := func(m *module) bool {
			other := r.declared(m.entries[e.key], typeSpace).def
			return other != nil && other != b.def
		}
		if b.def != nil && b.def.Kind == defs.Trait && v.viewer.IsInside(b.visibleIn) {
			if !slices.ContainsFunc(way, hides) || r.lookup(way[0], e.key, typeSpace, way[0].def).def == b.def {
				r.addTrait(set, b.def)
			}
		}
	}
	for _, glob := range v.module.globs {
		if next, ok := r.through(v, glob, seen); ok {
			r.addTraits(set, next, append(way, v.module), seen)
		}
	}
}

// addTrait adds a trait, and for an alias, the traits that it stands for.
func (r *Resolver) addTrait(set map[*defs.Def]bool, trait *defs.Def) {
	if trait == nil || set[trait] {
		return
	}
	set[trait] = true
	if written, ok := trait.Item().Kind.(*syntax.TraitItem); ok && written.Alias {
		for _, bound := range written.Bounds {
			r.addTrait(set, r.bodyOf(trait).meanings[bound.Trait].Def)
		}
	}
}

// Accessible reports whether a field or method can be used under this name, given the name's hygiene.
func (r *Resolver) Accessible(owner *defs.Def, name syntax.Ident, member *defs.Def) bool {
	if member.VisibleIn == nil {
		return true
	}
	// A member that a `macro` has declared is as accessible to that macro's names as to any other.
	origin := name.Context.ForItems().Expansion()
	if origin == nil || origin == member.Where().Context.ForItems().Expansion() {
		return owner.IsInside(member.VisibleIn)
	}
	return r.writtenIn(r.members(owner.Module()), name).def.IsInside(member.VisibleIn)
}

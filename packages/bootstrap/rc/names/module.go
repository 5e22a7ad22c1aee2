// The names in one module: its items, its imports, and then whatever its globs bring.

package names

import (
	"rc/defs"
	"rc/syntax"
)

type namespace uint8

const (
	typeSpace namespace = iota
	valueSpace
	macroSpace
	namespaces
	labelSpace // Only inside bodies.
)

// module is a module, an enum, or a block with items.
type module struct {
	def                *defs.Def // For a block, the module around it.
	parent             *module
	crate              *crate
	expansion          *syntax.Expansion // The one that produced it.
	isBlock, noPrelude bool
	complete           bool // All macros among its items are expanded.
	entries            map[key]*entry
	ordered            []*entry // Also those named `_`.
	globs              []*importation
	globbed            map[globKey]binding // What searches of the globs have found.
	traits             map[*defs.Def]bool
}

// key is a name with the marks that matter to items.
type key struct {
	name    string
	context syntax.Context
}

type globKey struct {
	key
	space namespace
}

// entry is all that a module declares with one name.
type entry struct {
	key
	items   [namespaces]binding
	imports []*importation
}

// binding is the meaning of a name in one namespace.
type binding struct {
	def       *defs.Def // nil if there is none.
	visibleIn *defs.Def
	blocked   bool // It depends on an import that is being resolved, so the search must not go on to other scopes.
}

func (b binding) ends() bool { return b.def != nil || b.blocked }

// within narrows the visibility to a module, unless it is narrower already.
func (b binding) within(module *defs.Def) binding {
	if module.IsInside(b.visibleIn) {
		b.visibleIn = module
	}
	return b
}

func keyOf(name syntax.Ident) key { return key{name.Name, name.Context.ForItems()} }

// adjust removes the marks of the macros that did not produce the module. It also returns the last one's expansion.
func (m *module) adjust(k key) (_ key, removed *syntax.Expansion) {
	for k.context != 0 && (m.def.Kind == defs.Enum || !m.expansion.IsInside(k.context.Expansion())) {
		removed, k.context = k.context.Expansion(), k.context.Parent()
	}
	return k, removed
}

func (r *Resolver) members(def *defs.Def) *module { return r.details[def.ID].members }

func (m *module) entry(name syntax.Ident) *entry {
	k := keyOf(name)
	e := m.entries[k]
	if e == nil {
		e = &entry{key: k}
		m.ordered = append(m.ordered, e)
		if k.name != "_" {
			put(&m.entries, k, e)
		}
	}
	return e
}

func (r *Resolver) bind(m *module, name syntax.Ident, space namespace, b binding) {
	m.entry(name).items[space] = b
	r.epoch++
}

// finish forgets what imports meant during expansion, since an item may now hide what a glob gave them.
func (m *module) finish() {
	m.complete = true
	for _, glob := range m.globs {
		glob.attempts = attempts{}
	}
	for _, e := range m.ordered {
		for _, imp := range e.imports {
			imp.attempts = attempts{}
		}
	}
}

// declared returns what an entry's item or import means.
func (r *Resolver) declared(e *entry, space namespace) (b binding) {
	if e == nil {
		return b
	}
	b = e.items[space]
	for i := 0; b.def == nil && i < len(e.imports); i++ {
		if imported := r.imported(e.imports[i], space); imported.ends() {
			b = imported
		}
	}
	return b
}

// lookup returns what a name means in a module, if that is visible in all of the viewer. nil views from any crate.
func (r *Resolver) lookup(m *module, k key, space namespace, viewer *defs.Def) binding {
	return r.search(view{m, viewer}, globKey{k, space}, nil)
}

// view is a state of a search through globs, which may form cycles.
type view struct {
	module *module
	viewer *defs.Def
}

// through follows a glob. A name passes only if it is visible both to the viewer and in the glob's own module.
func (r *Resolver) through(v view, glob *importation, seen map[view]bool) (next view, ok bool) {
	if !v.viewer.IsInside(glob.visibleIn) {
		return next, false
	}
	target := r.importedModule(glob)
	if target == nil || r.members(target) == nil {
		return next, false
	}
	for next = (view{r.members(target), v.viewer}); !v.module.def.IsInside(next.viewer); {
		next.viewer = next.viewer.Parent
	}
	ok, seen[next] = !seen[next], true
	return next, ok
}

func (r *Resolver) search(v view, k globKey, seen map[view]bool) binding {
	m := v.module
	b := r.declared(m.entries[k.key], k.space)
	if b.ends() || len(m.globs) == 0 {
		if !v.viewer.IsInside(b.visibleIn) {
			return binding{}
		}
		return b
	}
	if seen != nil {
		return r.searchGlobs(v, k, seen)
	}
	if known, ok := m.globbed[k]; ok && v.viewer == m.def {
		return known
	}
	b = r.searchGlobs(v, k, map[view]bool{v: true})
	if m.complete && r.importing == nil && v.viewer == m.def {
		put(&m.globbed, k, b)
	}
	return b
}

func (r *Resolver) searchGlobs(v view, k globKey, seen map[view]bool) binding {
	for _, glob := range v.module.globs {
		// A glob in the body of a `macro` serves the names in that body.
		if glob.span.Context.ForItems() != k.context {
			continue
		}
		if next, ok := r.through(v, glob, seen); ok {
			adjusted, _ := next.module.adjust(k.key)
			if b := r.search(next, globKey{adjusted, k.space}, seen); b.def != nil {
				return b.within(glob.visibleIn)
			}
		}
	}
	return binding{}
}

// member returns what `parent::name` means, or nil. A valid program needs no check of privacy here.
func (r *Resolver) member(parent *defs.Def, name syntax.Ident, space namespace) *defs.Def {
	switch m := r.members(parent); {
	case m != nil && name.Name == "self":
		return parent
	case m != nil && name.Name == "super" && parent.Parent != nil:
		return parent.Parent.Module()
	case m != nil:
		k, _ := m.adjust(keyOf(name))
		return r.lookup(m, k, space, m.def).def
	case parent.Kind == defs.Trait && space != macroSpace:
		for _, item := range parent.Children {
			if item.Name == name.Name && (item.Kind == defs.AssocType) == (space == typeSpace) {
				return item
			}
		}
	}
	return nil
}

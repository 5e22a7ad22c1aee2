// Imports. Each is resolved when a lookup first meets it, separately for each namespace.
//
//	use E::*; use b::*; use a::*;
//	mod a { pub mod b { pub enum E { V } } }
//
// The result must be that of rustc's `resolve_imports` (rustc_resolve/src/imports.rs), which tries all imports again
// until a round decides nothing more. Here, a lookup of V asks for E, that for b, and that for a. An import that is
// met while it is being resolved gives nothing, and what failed for that reason is tried again in a later epoch.
//
// The order could only matter if a name that was found early is hidden later, by an item or import that a macro makes
// or by a second glob. module.finish starts afresh once a module's macros are expanded, and rustc's `finalize_import`
// rejects an import that is ambiguous. rc does not look for ambiguity, so it relies on the program being valid.

package names

import (
	"slices"

	"rc/defs"
	"rc/syntax"
)

// importation is one leaf of a `use` tree.
type importation struct {
	span                    syntax.Span
	module                  *module
	macros                  *textualScope
	visibleIn               *defs.Def
	path                    []syntax.Segment
	global, glob, typesOnly bool
	attempts
}

type attempts struct {
	source attempt // The module from which it imports.
	names  [namespaces]attempt
}

// attempt memoizes a result. A failure may be due to a cycle or to a macro that is still to be expanded, so it holds
// only until something else is defined or resolved.
type attempt struct {
	result       binding
	active, done bool
	failedIn     int // An epoch.
}

// useTree adds the leaves of a tree. imp has what they share.
func (c *collector) useTree(item *syntax.Item, tree *syntax.UseItem, imp importation) {
	imp.span, imp.glob, imp.global = tree.Span, tree.Glob, imp.global || tree.Prefix.Global
	imp.path = append(slices.Clip(imp.path), tree.Prefix.Segments...)
	switch m := imp.module; {
	case tree.List:
		for _, nested := range tree.Nested {
			c.useTree(item, nested, imp)
		}
		return
	case item.Attrs.Has("prelude_import"):
		m.crate.prelude = &imp
	case tree.Glob:
		m.globs = append(m.globs, &imp)
	default:
		last := len(imp.path) - 1
		name := imp.path[last].Ident
		imp.typesOnly = name.Name == "self" && last > 0
		if imp.typesOnly {
			imp.path, name.Name = imp.path[:last], imp.path[last-1].Name
		}
		if tree.Rename != nil {
			name = *tree.Rename
		}
		e := m.entry(name)
		e.imports = append(e.imports, &imp)
	}
	imp.module.crate.imports = append(imp.module.crate.imports, &imp)
	c.epoch++
}

// fromRoot reports whether the path begins with `::`, which edition 2015 implies.
func (imp *importation) fromRoot() bool {
	return imp.global || len(imp.path) > 0 && imp.path[0].Edition() == 2015
}

// try runs one step of an import, unless its result is known or the step is already running. A blocked result stands
// for rustc's `Undetermined`, as when `single_import_can_define_name` (rustc_resolve/src/ident.rs) holds up a lookup.
func (r *Resolver) try(imp *importation, a *attempt, resolve func() binding) binding {
	switch {
	case a.done:
		return a.result
	case r.importing == imp:
		return binding{} // An import does not see itself, as in `use name::name`.
	case a.active:
		return binding{blocked: true}
	case a.failedIn == r.epoch:
		return a.result
	}
	outer := r.importing
	r.importing, a.active = imp, true
	a.result = resolve()
	r.importing, a.active = outer, false
	a.result.blocked = false
	if a.result.def != nil {
		r.epoch++
	}
	a.done, a.failedIn = a.result.def != nil || outer == nil && imp.module.crate.loaded, r.epoch
	return a.result
}

func (r *Resolver) source(imp *importation) binding {
	return r.try(imp, &imp.source, func() binding {
		count := len(imp.path)
		if !imp.glob {
			count--
		}
		return binding{def: r.modulePath(imp.module, imp.path, count, imp.fromRoot())}
	})
}

// importedModule returns what the path of a glob names, or nil.
func (r *Resolver) importedModule(glob *importation) *defs.Def { return r.source(glob).def }

// imported returns what an import binds in one namespace.
func (r *Resolver) imported(imp *importation, space namespace) binding {
	if imp.typesOnly && space != typeSpace {
		return binding{}
	}
	source := r.source(imp)
	if source.def == nil {
		return source
	}
	return r.try(imp, &imp.names[space], func() binding {
		b := r.importFrom(source.def, imp, space)
		// Even a private `extern crate` can be re-exported.
		if b.def != nil && b.def.Parent == nil {
			b.visibleIn = nil
		}
		return b.within(imp.visibleIn)
	})
}

func (r *Resolver) importFrom(source *defs.Def, imp *importation, space namespace) binding {
	name, m := imp.path[len(imp.path)-1].Ident, r.members(source)
	switch {
	case len(imp.path) == 1:
		return r.first(imp.module, query{name: name, space: space, macros: imp.macros}, imp.fromRoot())
	case isPathKeyword(name.Name) && space != typeSpace:
		return binding{}
	case isPathKeyword(name.Name), m == nil:
		return binding{def: r.member(source, name, space)}
	}
	// Several globs may bring one item, and then the most visible of them counts.
	k, _ := m.adjust(keyOf(name))
	b := r.lookup(m, k, space, imp.visibleIn)
	if viewer := r.writtenIn(imp.module, name).def; b.def == nil && viewer != imp.visibleIn {
		b = r.lookup(m, k, space, viewer)
		if viewer != imp.module.def {
			b.visibleIn = nil
		}
	}
	return b
}

func (r *Resolver) isResolved(imp *importation) bool {
	if imp.glob {
		return r.importedModule(imp) != nil
	}
	for space := range namespaces {
		if r.imported(imp, space).def != nil {
			return true
		}
	}
	return false
}

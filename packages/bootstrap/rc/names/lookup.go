// The first name of a path, apart from variables and generic parameters.

package names

import (
	"slices"
	"strings"

	"rc/defs"
	"rc/syntax"
)

// primitives lets the primitive types be bound like items. These definitions never leave the package.
var primitives = func() map[string]*defs.Def {
	const names = "bool char str f16 f32 f64 f128 i8 i16 i32 i64 i128 isize u8 u16 u32 u64 u128 usize"
	table := map[string]*defs.Def{}
	for _, name := range strings.Fields(names) {
		table[name] = &defs.Def{Kind: defs.TypeAlias, Name: name}
	}
	return table
}()

// query asks for a name in all scopes around some place. The last three fields are only for macros.
type query struct {
	name    syntax.Ident
	space   namespace
	macros  *textualScope
	accept  func(*defs.Def) bool
	patient bool
}

func (q *query) endsAt(b binding) bool {
	return b.blocked || b.def != nil && (q.accept == nil || q.accept(b.def))
}

// outerScope returns the next module to search, or nil. A name from the body of a `macro` goes on, without that mark,
// where the macro was defined.
func (r *Resolver) outerScope(m *module, context *syntax.Context) *module {
	if origin := context.Expansion(); origin != nil && !m.expansion.IsInside(origin) {
		*context = context.Parent()
		return r.macroOf(origin).home
	} else if m.isBlock {
		return m.parent
	}
	return nil
}

// lexical searches `macro_rules!` macros, blocks, the module and the preludes, in that order. It must agree with
// rustc's `resolve_ident_in_scope_set` (rustc_resolve/src/ident.rs).
//
//	use a::line;
//	line!();
//	mod a { define_line!(); }
//
// Until `define_line!` is expanded, the import gives nothing. A patient query stops there, as rustc's does, and so
// does not take the prelude's `line!`. expandAll gives up patience only after a round in which nothing was expanded.
func (r *Resolver) lexical(m *module, q query) binding {
	if q.space == macroSpace && m.crate.textual[q.name.Name] {
		if def := q.macros.find(q.name); q.endsAt(binding{def: def}) {
			return binding{def: def, visibleIn: def.VisibleIn}
		}
	}
	k, user := keyOf(q.name), m.crate
	for scope := m; scope != nil; scope = r.outerScope(m, &k.context) {
		m = scope
		if b := r.lookup(m, k, q.space, m.def); q.endsAt(b) {
			return b
		}
		if q.patient && !m.complete && r.awaitsImport(m.entries[k]) {
			return binding{}
		}
	}
	b := r.inPreludes(user, m.noPrelude, q)
	if b.def == nil && m.crate != user {
		b = r.inPreludes(m.crate, m.noPrelude, q)
	}
	return b
}

func (r *Resolver) awaitsImport(e *entry) bool {
	return e != nil && slices.ContainsFunc(e.imports, func(imp *importation) bool { return !r.isResolved(imp) })
}

func (r *Resolver) inPreludes(c *crate, noPrelude bool, q query) binding {
	k := key{name: q.name.Name}
	if q.space == typeSpace && c.externs[k.name] != nil {
		return binding{def: c.externs[k.name]}
	}
	if q.space == macroSpace {
		for _, used := range slices.Backward(c.macroUse) {
			b := r.lookup(used.root, k, macroSpace, nil)
			if q.endsAt(b) && (used.attrs.List("macro_use") == nil || used.attrs.HasWord("macro_use", k.name)) {
				return b
			}
		}
	}
	if prelude := r.prelude(c); prelude != nil && (!noPrelude || q.space == macroSpace) {
		if b := r.lookup(prelude, k, q.space, prelude.def); b.visibleIn == nil && q.endsAt(b) {
			return b
		}
	}
	if q.space == typeSpace {
		return binding{def: primitives[k.name]}
	}
	return binding{}
}

func (r *Resolver) prelude(c *crate) *module {
	if c.prelude != nil {
		if def := r.importedModule(c.prelude); def != nil {
			return r.members(def)
		}
	}
	return nil
}

// writtenIn returns the module whose private names a name may use: m, or where its `macro` was defined.
func (r *Resolver) writtenIn(m *module, name syntax.Ident) *module {
	for context := name.Context.ForItems(); context != 0; {
		if origin := context.Expansion(); !r.members(m.def).expansion.IsInside(origin) {
			m, context = r.macroOf(origin).home, context.Parent()
		} else {
			break
		}
	}
	return m
}

// dollarCrate returns the root of the crate in whose macro a `$crate` was written. Its last marks are opaque ones and
// before those semi-opaque ones, and the earliest of all these decides.
func (r *Resolver) dollarCrate(context syntax.Context, m *module) *defs.Def {
	context = context.ForLocals()
	for _, transparency := range []syntax.Transparency{syntax.Opaque, syntax.SemiOpaque} {
		for ; context.Transparency() == transparency; context = context.Parent() {
			m = r.macroOf(context.Expansion()).home
		}
	}
	return m.crate.Root
}

// MacroCrate returns what a `$crate` in a crate stands for.
func (r *Resolver) MacroCrate(name syntax.Ident, user *defs.Crate) *defs.Crate {
	return r.dollarCrate(name.Context, r.members(user.Root)).Crate
}

func isPathKeyword(name string) bool {
	return name == "self" || name == "super" || name == "crate" || name == "$crate"
}

// first resolves the first name of a path. After `::` it names a crate, or in edition 2015 an item of the root.
func (r *Resolver) first(m *module, q query, global bool) binding {
	switch name := q.name.Name; {
	case isPathKeyword(name) && q.space != typeSpace:
		return binding{}
	case name == "crate", name == "$crate":
		if name == "crate" {
			q.name.Context = q.name.Context.ForItems()
		}
		return binding{def: r.dollarCrate(q.name.Context, m)}
	case name == "self", name == "super":
		return binding{def: r.member(r.writtenIn(m, q.name).def, q.name, typeSpace)}
	case !global:
		return r.lexical(m, q)
	}
	root := r.members(r.dollarCrate(q.name.Context.ForItems(), m))
	if q.name.Edition() == 2015 || root.crate.externs[q.name.Name] == nil {
		if b := r.lookup(root, key{name: q.name.Name}, q.space, root.def); b.ends() {
			return b
		}
	}
	if q.space != typeSpace {
		return binding{}
	}
	return binding{def: root.crate.externs[q.name.Name]}
}

// modulePath resolves the first segments of a path as a module, enum or trait, or returns nil.
func (r *Resolver) modulePath(m *module, path []syntax.Segment, count int, global bool) *defs.Def {
	if count == 0 {
		return m.crate.Root
	}
	def := r.first(m, query{name: path[0].Ident}, global).def
	for i := 1; i < count && def != nil; i++ {
		def = r.member(def, path[i].Ident, typeSpace)
	}
	return def
}

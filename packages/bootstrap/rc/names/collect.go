// Collecting the items of modules and blocks: each gets its definition, and its name is bound.

package names

import (
	"rc/defs"
	"rc/expand"
	"rc/syntax"
)

// place is all that the meaning of a node depends on during expansion.
type place struct {
	module    *module
	owner     *defs.Def
	macros    *textualScope
	expansion *syntax.Expansion
	directory *directory
	foreign   *syntax.Item // The extern block.
	isMember  bool         // It is directly in a trait or impl, and so binds no name.
	helpers   []string     // The attributes that derive macros have claimed.
}

// slot holds an item or statement.
type slot struct {
	node     syntax.Node // nil once a macro has replaced it.
	at       place
	def      *defs.Def
	attr     int           // The first attribute that may be a macro call.
	after    *textualScope // Stands for the macros that a call defines.
	contents []*slot       // The output of a call, or the items of a module or extern block.
}

// collector collects one crate's modules, one block, or the members of one trait or impl.
type collector struct {
	*Resolver
	calls   []*slot
	modules []*module
}

// collect defines a list's items and expands its macros. The modules that are given are complete after that.
func (r *Resolver) collect(list []syntax.Node, at place, modules ...*module) []*slot {
	c := collector{Resolver: r, modules: modules}
	slots := c.list(list, &at)
	c.expandAll()
	for _, m := range c.modules {
		m.finish()
	}
	return slots
}

// list collects nodes in order, and leaves the macros that they define in the place.
func (c *collector) list(list []syntax.Node, at *place) []*slot {
	slots := make([]*slot, len(list))
	for i, node := range list {
		slots[i] = c.one(node, 0, at)
	}
	return slots
}

func (c *collector) one(node syntax.Node, firstAttr int, at *place) *slot {
	s := &slot{node: node, at: *at, attr: firstAttr}
	if item, isItem := node.(*syntax.Item); s.seekAttr() != nil || syntax.StmtMacro(node) != nil {
		s.after = &textualScope{parent: at.macros, pending: true}
		at.macros, c.calls = s.after, append(c.calls, s)
	} else if isItem {
		c.item(s, item, at)
		item.Tokens = nil
	}
	return s
}

func (r *Resolver) newDef(kind defs.Kind, name string, node syntax.Node, parent *defs.Def) *defs.Def {
	def := &defs.Def{Kind: kind, Name: name, Crate: parent.Crate, Parent: parent, Node: node}
	def.ID = uint32(len(r.details))
	r.details = append(r.details, &details{})
	// A trait's Self shares the node of the trait.
	if node != parent.Node {
		r.defOf[node] = def
	}
	return def
}

// define makes an item's definition, and binds its name in the namespaces.
func (c *collector) define(s *slot, kind defs.Kind, spaces ...namespace) {
	item := s.node.(*syntax.Item)
	s.def = c.newDef(kind, item.Name.Name, item, s.at.owner)
	s.def.Attrs, s.def.Foreign, c.details[s.def.ID].home = item.Attrs, s.at.foreign, s.at.module
	if !s.at.isMember || s.at.owner.Kind == defs.Impl && traitOf(s.at.owner) == nil {
		s.def.VisibleIn = c.visibility(item.Visibility, s.at.module)
	}
	for _, space := range spaces {
		if !s.at.isMember {
			c.bind(s.at.module, item.Name, space, binding{def: s.def, visibleIn: s.def.VisibleIn})
		}
	}
}

func traitOf(impl *defs.Def) *syntax.Path { return impl.Item().Kind.(*syntax.ImplItem).Trait }

func (c *collector) item(s *slot, item *syntax.Item, at *place) {
	switch kind := item.Kind.(type) {
	case *syntax.UseItem:
		visibleIn := c.visibility(item.Visibility, at.module)
		c.useTree(item, kind, importation{module: at.module, macros: at.macros, visibleIn: visibleIn})
	case *syntax.ExternCrateItem:
		c.externCrate(item, at.module.crate.findCrate(kind.Crate), at.module)
	case *syntax.ModItem:
		c.module(s, item, at)
	case *syntax.ForeignItem:
		inside := *at
		inside.foreign = item
		s.contents = c.list(syntax.Nodes(kind.Items), &inside)
	case *syntax.FnItem:
		c.define(s, defs.Fn, valueSpace)
	case *syntax.ConstItem:
		c.define(s, defs.Const, valueSpace)
	case *syntax.StaticItem:
		c.define(s, defs.Static, valueSpace)
	case *syntax.TypeItem:
		c.define(s, at.typeKind(), typeSpace)
	case *syntax.StructItem:
		c.structure(s, item.Name, kind)
	case *syntax.EnumItem:
		c.enum(s, kind)
	case *syntax.TraitItem:
		c.define(s, defs.Trait, typeSpace)
	case *syntax.ImplItem:
		c.define(s, defs.Impl)
	case *syntax.MacroItem:
		if kind.MacroRules {
			c.macroRules(s, item, at)
		} else {
			c.define(s, defs.Macro, macroSpace)
		}
		c.details[s.def.ID].macro = expand.NewMacro(item)
	}
}

func (at *place) typeKind() defs.Kind {
	if at.isMember {
		return defs.AssocType
	} else if at.foreign != nil {
		return defs.ForeignType
	}
	return defs.TypeAlias
}

// visibility returns the module to which something is private, or nil.
func (r *Resolver) visibility(written syntax.Visibility, home *module) *defs.Def {
	if !written.Public {
		return home.def
	} else if written.In == nil {
		return nil
	}
	asGlob := importation{module: home, path: written.In.Segments, glob: true, global: written.In.Global}
	found := r.importedModule(&asGlob)
	if found == nil {
		failUnresolved(written.In)
	}
	return found
}

func (c *collector) externCrate(item *syntax.Item, root *defs.Def, home *module) {
	c.bind(home, item.Name, typeSpace, binding{def: root, visibleIn: c.visibility(item.Visibility, home)})
	if home == home.crate.root {
		home.crate.externs[item.Name.Name] = root
	}
	if item.Attrs.Has("macro_use") {
		home.crate.macroUse = append(home.crate.macroUse, macroUse{c.members(root), item.Attrs})
	}
}

func (c *collector) newModule(s *slot) *module {
	m := s.at.childModule()
	m.def, m.noPrelude = s.def, m.noPrelude || s.def.Attrs.Has("no_implicit_prelude")
	c.details[s.def.ID].members, c.modules = m, append(c.modules, m)
	return m
}

func (at *place) childModule() *module {
	parent := at.module
	return &module{
		def: parent.def, parent: parent, crate: parent.crate, expansion: at.expansion, noPrelude: parent.noPrelude,
	}
}

func (c *collector) module(s *slot, item *syntax.Item, at *place) {
	inside := *at
	inside.directory = at.directory.enter(item, at.module.crate.source.Config)
	if item.Attrs.Has("cfg") {
		s.node = nil
		return
	}
	c.define(s, defs.Module, typeSpace)
	inside.module, inside.owner = c.newModule(s), s.def
	s.contents = c.list(syntax.Nodes(item.Kind.(*syntax.ModItem).Items), &inside)
	if item.Attrs.Has("macro_use") || item.Attrs.Has("macro_escape") {
		at.macros = inside.macros
	}
}

func (c *collector) structure(s *slot, name syntax.Ident, kind *syntax.StructItem) {
	c.define(s, defs.Struct, typeSpace)
	if kind.Union {
		s.def.Kind = defs.Union
	}
	if kind.Shape == syntax.NamedShape {
		return
	}
	// A constructor is only as visible as its most private field.
	constructor := binding{def: s.def, visibleIn: s.def.VisibleIn}
	for _, field := range kind.Fields {
		constructor = constructor.within(c.visibility(field.Visibility, s.at.module))
	}
	c.bind(s.at.module, name, valueSpace, constructor)
}

func (c *collector) enum(s *slot, kind *syntax.EnumItem) {
	c.define(s, defs.Enum, typeSpace)
	members := c.newModule(s)
	for _, variant := range kind.Variants {
		def := c.newDef(defs.Variant, variant.Name.Name, variant, s.def)
		def.Attrs, def.VisibleIn = variant.Attrs, s.def.VisibleIn
		name, bound := syntax.Ident{Name: def.Name}, binding{def: def, visibleIn: def.VisibleIn}
		c.bind(members, name, typeSpace, bound)
		if variant.Shape != syntax.NamedShape {
			c.bind(members, name, valueSpace, bound)
		}
	}
}

func (c *collector) macroRules(s *slot, item *syntax.Item, at *place) {
	c.define(s, defs.Macro)
	crate := at.module.crate
	at.macros, crate.textual[s.def.Name] = &textualScope{parent: at.macros, macro: s.def}, true
	s.def.VisibleIn = crate.Root
	if item.Attrs.Has("macro_export") {
		s.def.VisibleIn = nil
		c.bind(crate.root, item.Name, macroSpace, binding{def: s.def})
	}
	c.epoch++
}

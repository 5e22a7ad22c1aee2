// Package names loads crates and says what each name in them means.
//
// Loading a crate binds the names of its modules' items, expanding their macros until none is left (collect.go,
// macros.go). It then enters each item, expands the macros there, and defines what it finds (interior.go); a block
// goes through the same two steps. Imports are resolved when first needed (module.go, imports.go), and so are the
// paths inside each item (body.go, path.go).
package names

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"rc/defs"
	"rc/expand"
	"rc/syntax"
)

// Resolver holds the loaded crates. It implements defs.Names.
type Resolver struct {
	crates     []*defs.Crate
	lang       map[string]*defs.Def
	traitItems map[string][]*defs.Def // The items of all traits, by name.
	details    []*details             // By Def.ID.
	defOf      map[syntax.Node]*defs.Def
	blocks     map[*syntax.Block]*module // The blocks that have items.
	importing  *importation              // The innermost import that is being resolved.
	epoch      int                       // Counts the events after which a failed import might succeed.

	libraryFeatures map[string]bool // Those that the stability attributes of all crates declare.
}

// details is what only this package knows about a definition.
type details struct {
	home    *module // Where an item is declared.
	members *module // The names inside a module or enum.
	macro   *expand.Macro
	body    *body
}

// Source describes a crate to load.
type Source struct {
	Name, ID string
	Root     *syntax.File
	Config   *expand.Config
	Externs  []Extern
	// Sysroot returns a crate of the standard library, or nil. Without it, `#![no_core]` is implied.
	Sysroot func(name string) *defs.Crate
	// LanguageFeatures lists the unstable features that rustc itself defines.
	LanguageFeatures func() ([]string, error)
}

// Extern is a dependency, with the name by which the crate knows it.
type Extern struct {
	Name  string
	Crate *defs.Crate
}

type crate struct {
	*defs.Crate
	source   Source
	root     *module
	externs  map[string]*defs.Def // The extern prelude.
	macroUse []macroUse
	prelude  *importation
	textual  map[string]bool // The names of its `macro_rules!` macros.
	imports  []*importation
	ordinals map[sibling]int
	loaded   bool
}

// New returns a resolver without crates.
func New() *Resolver {
	return &Resolver{
		lang: map[string]*defs.Def{}, traitItems: map[string][]*defs.Def{}, details: []*details{{}},
		defOf: map[syntax.Node]*defs.Def{}, blocks: map[*syntax.Block]*module{}, epoch: 1,
		libraryFeatures: map[string]bool{},
	}
}

// FromSource loads a text as the crate `test` of edition 2024, without any library.
func FromSource(text string) (*Resolver, *defs.Crate) {
	r, file := New(), syntax.AddFile("test.rs", text)
	return r, r.Load(Source{
		Name: "test", ID: "test", Root: file, Config: expand.NewConfig(2024, nil),
		LanguageFeatures: func() ([]string, error) { return nil, errors.New("Rust's source is not given") },
	})
}

func (r *Resolver) newCrate(source Source, root *syntax.Item) *crate {
	c := &crate{
		Crate: &defs.Crate{Name: source.Name, ID: source.ID, Edition: root.Edition()}, source: source,
		externs: map[string]*defs.Def{}, textual: map[string]bool{}, ordinals: map[sibling]int{},
	}
	c.Root = r.newDef(defs.Module, source.Name, root, &defs.Def{Crate: c.Crate})
	c.Root.Parent, c.Root.Attrs = nil, root.Attrs
	c.root = &module{def: c.Root, crate: c, noPrelude: root.Attrs.Has("no_implicit_prelude")}
	r.details[c.Root.ID] = &details{home: c.root, members: c.root}
	return c
}

// Load parses and expands a crate. If it fails, the other crates stay usable.
func (r *Resolver) Load(source Source) *defs.Crate {
	root := &syntax.Item{Span: syntax.Span{Context: syntax.RootContext(source.Config.Edition)}, Kind: &syntax.ModItem{}}
	p := fileParser(root, source.Root, source.Config)
	inner := p.InnerAttrs()
	features := judgeFeatures(inner, source) // A feature's new syntax would stop the parser with a worse message.
	parseModule(root, inner, p)
	if name, ok := root.Attrs.Value("crate_name"); ok {
		source.Name = name
	}
	c := r.newCrate(source, root)
	for _, extern := range source.Externs {
		c.externs[extern.Name] = c.dependOn(extern.Crate)
	}
	if source.Sysroot != nil && !root.Attrs.Has("no_core") {
		r.injectLibrary(c)
	}
	at := place{module: c.root, owner: c.Root, directory: &directory{path: filepath.Dir(source.Root.Name)}}
	contents := root.Kind.(*syntax.ModItem)
	slots := r.collect(syntax.Nodes(contents.Items), at, c.root)
	c.add(c.Root)
	contents.Items = r.walkInterior(slots)
	r.declareFeatures(root.Attrs)
	r.requireDeclared(features)
	r.publish(c)
	return c.Crate
}

// LoadMacros makes the crate that the users of procedural macros see. It has no code, and so is not among Crates.
func (r *Resolver) LoadMacros(name string, macros []*expand.Macro) *defs.Crate {
	c := r.newCrate(Source{Name: name, ID: name}, &syntax.Item{})
	for _, macro := range macros {
		def := r.newDef(defs.Macro, macro.Item.Name.Name, macro.Item, c.Root)
		r.details[def.ID] = &details{home: c.root, macro: macro}
		r.bind(c.root, macro.Item.Name, macroSpace, binding{def: def})
	}
	return c.Crate
}

func (c *crate) dependOn(other *defs.Crate) *defs.Def {
	if len(other.Defs) > 0 && !slices.Contains(c.Deps, other) {
		c.Deps = append(c.Deps, other)
	}
	return other.Root
}

// findCrate returns the root of the crate that an `extern crate` names.
func (c *crate) findCrate(name syntax.Ident) *defs.Def {
	if name.Name == "self" {
		return c.Root
	}
	for _, extern := range c.source.Externs {
		if extern.Name == name.Name {
			return extern.Crate.Root
		}
	}
	if c.source.Sysroot != nil {
		if found := c.source.Sysroot(name.Name); found != nil {
			return c.dependOn(found)
		}
	}
	syntax.Fail(name, "cannot find the crate `%s`", name.Name)
	return nil
}

// injectLibrary gives a crate `core`, perhaps `std`, and the prelude of its edition.
func (r *Resolver) injectLibrary(c *crate) {
	library := syntax.Ident{Name: "core"}
	c.externs[library.Name] = c.findCrate(library)
	if !c.Root.Attrs.Has("no_std") {
		library.Name = "std"
		c.externs[library.Name] = c.findCrate(library)
	}
	root := c.externs[library.Name]
	if c.Edition == 2015 {
		r.bind(c.root, library, typeSpace, binding{def: root, visibleIn: c.Root})
	}
	path := syntax.NewPath(syntax.Span{}, "self", "prelude", fmt.Sprint("rust_", c.Edition))
	c.prelude = &importation{module: r.members(root), path: path.Segments, glob: true}
}

// publish adds a crate that has loaded to the tables that all crates share.
func (r *Resolver) publish(c *crate) {
	for _, def := range c.Defs {
		if attr := def.Attrs.Find("define_opaque"); attr != nil {
			for _, path := range expand.ListedPaths(attr) {
				res, ok := r.newBodyResolver(def).resolve(path, typeSpace)
				if !ok {
					failUnresolved(path)
				}
				def.Defines = append(def.Defines, res.Def)
			}
		}
	}
	for _, def := range c.Defs {
		def.Lang, _ = def.Attrs.Value("lang")
		if def.Attrs.Has("panic_handler") {
			def.Lang = "panic_impl"
		}
		// A declaration in an extern block only stands in until a later crate defines the item.
		if known := r.lang[def.Lang]; def.Lang != "" && (known == nil || known.Foreign != nil) {
			r.lang[def.Lang] = def
		}
		if def.Kind == defs.Trait {
			for _, item := range def.Children {
				r.traitItems[item.Name] = append(r.traitItems[item.Name], item)
			}
		}
	}
	r.crates, c.ordinals, c.loaded = append(r.crates, c.Crate), nil, true
}

// Crates lists the loaded crates, dependencies first.
func (r *Resolver) Crates() []*defs.Crate { return r.crates }

// Lang returns a lang item, or nil.
func (r *Resolver) Lang(name string) *defs.Def { return r.lang[name] }

// DefOf returns the definition that a node makes, or nil.
func (r *Resolver) DefOf(node syntax.Node) *defs.Def { return r.defOf[node] }

// Main returns a program's main function, or nil.
func (r *Resolver) Main(c *defs.Crate) *defs.Def {
	return r.member(c.Root, syntax.Ident{Name: "main"}, valueSpace)
}

// Find returns what a path such as `a::B` means in a crate's root, or nil. It prefers types to values.
func (r *Resolver) Find(c *defs.Crate, path string) *defs.Def {
	def := c.Root
	for name := range strings.SplitSeq(path, "::") {
		parent := def
		def = r.member(parent, syntax.Ident{Name: name}, typeSpace)
		if def == nil {
			def = r.member(parent, syntax.Ident{Name: name}, valueSpace)
		}
		if def == nil {
			break
		}
	}
	return def
}

// Unresolved resolves all imports, paths and labels of a crate, and returns an error for each that means nothing.
func (r *Resolver) Unresolved(c *defs.Crate) (errors []*syntax.Error) {
	var failed []syntax.Node
	for _, imp := range r.members(c.Root).crate.imports {
		if !r.isResolved(imp) {
			failed = append(failed, &syntax.Path{Span: imp.span, Segments: imp.path})
		}
	}
	for _, def := range c.Defs {
		if r.details[def.ID].home != nil {
			failed = append(failed, r.resolveItem(def).unresolved...)
		}
	}
	for _, node := range failed {
		errors = append(errors, syntax.Catch(func() { failUnresolved(node) }))
	}
	return errors
}

func failUnresolved(node syntax.Node) {
	path, ok := node.(*syntax.Path)
	if !ok {
		syntax.Fail(node, "cannot find what this refers to")
	}
	syntax.Fail(path, "cannot resolve `%s`", path.Names())
}

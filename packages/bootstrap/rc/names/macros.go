// Finding the macro of each call, and the order of expansion.
//
// A call is expanded as soon as its macro is found. That is safe because rustc rejects a program in which a later
// expansion would have changed the choice.

package names

import (
	"cmp"
	"path/filepath"
	"slices"

	"rc/defs"
	"rc/expand"
	"rc/syntax"
)

// maxDepth stops a macro that calls itself without end.
const maxDepth = 10000

// textualScope is the list of the `macro_rules!` macros before some place, the latest first. A call that has not been
// expanded has a pending link, behind which its own macros will be inserted.
type textualScope struct {
	parent  *textualScope
	macro   *defs.Def
	pending bool
}

// macroUse is a `#[macro_use] extern crate`.
type macroUse struct {
	root  *module
	attrs syntax.Attrs
}

func (s *textualScope) find(name syntax.Ident) *defs.Def {
	for ; s != nil; s = s.parent {
		if s.macro != nil && s.macro.Name == name.Name && keyOf(s.macro.Item().Name) == keyOf(name) {
			return s.macro
		}
		for s.parent != nil && s.parent.macro == nil && !s.parent.pending {
			s.parent = s.parent.parent
		}
	}
	return nil
}

// findMacro returns the macro that a path names, or nil. If patient, it does not look past an import of that name
// that cannot be resolved yet.
func (r *Resolver) findMacro(path *syntax.Path, kind expand.Kind, at *place, patient bool) *expand.Macro {
	var def *defs.Def
	name := path.Segments[len(path.Segments)-1].Ident
	switch origin := name.Context.Expansion(); {
	case !path.IsIdent():
		if parent := r.modulePath(at.module, path.Segments, len(path.Segments)-1, path.Global); parent != nil {
			def = r.member(parent, name, macroSpace)
		}
	case kind == expand.FunctionLike && origin != nil && r.macroOf(origin).macro.LocalInner:
		def = r.member(r.dollarCrate(name.Context, at.module), name, macroSpace)
	default:
		serves := func(def *defs.Def) bool { return r.details[def.ID].macro.Serves(kind) }
		def = r.lexical(at.module, query{name, macroSpace, at.macros, serves, patient}).def
	}
	if def == nil {
		return nil
	}
	return r.details[def.ID].macro
}

func (r *Resolver) macroOf(expansion *syntax.Expansion) *details {
	return r.details[r.defOf[expansion.Macro].ID]
}

// site is a macro call together with the place of its output.
type site struct {
	expand.Call
	resolver *Resolver
	at       place
}

func (r *Resolver) newSite(macro *expand.Macro, span syntax.Span, at *place) *site {
	s := &site{resolver: r, at: *at}
	s.at.expansion = &syntax.Expansion{Macro: macro.Item, Call: span, Parent: at.expansion}
	if at.expansion != nil {
		s.at.expansion.Depth = at.expansion.Depth + 1
		if at.expansion.Depth == maxDepth {
			syntax.Fail(span, "the expansion of `%s` does not end", macro.Item.Name.Name)
		}
	}
	s.Call = expand.Call{Macro: macro, Expansion: s.at.expansion, Config: at.module.crate.source.Config, Site: s}
	return s
}

func (s *site) Expand(expr syntax.Expr) syntax.Expr {
	at := s.at
	expr = s.resolver.expandNode(expr, &at)
	if call, ok := expr.(*syntax.MacroCall); ok {
		failUnresolved(call.Path)
	}
	return expr
}

func (s *site) ModulePath() string {
	path := ""
	for def := s.at.module.def; def.Parent != nil; def = def.Parent.Module() {
		path = "::" + def.Name + path
	}
	return s.at.module.crate.Name + path
}

// expandNode expands an expression, pattern or type until it is not a call of a known macro.
// It moves the place into the output.
func (r *Resolver) expandNode(node syntax.Node, at *place) syntax.Node {
	for {
		call, ok := node.(*syntax.MacroCall)
		if !ok {
			return node
		}
		macro := r.findMacro(call.Path, expand.FunctionLike, at, false)
		if macro == nil {
			return call
		}
		site := r.newSite(macro, call.Span, at)
		node, at.expansion = site.One(call), site.Expansion
	}
}

// expandAll expands the collected calls and those in their output, in source order as far as their macros are known.
func (c *collector) expandAll() {
	for patient := true; len(c.calls) > 0; {
		var waiting, stack []*slot
		var missing *syntax.Path
		progress := false
		for len(c.calls)+len(stack) > 0 {
			slices.Reverse(c.calls)
			stack, c.calls = append(stack, c.calls...), c.calls[:0]
			s := stack[len(stack)-1]
			stack = stack[:len(stack)-1]
			if path := c.expand(s, patient); path == nil {
				progress = true
			} else {
				waiting, missing = append(waiting, s), cmp.Or(missing, path)
			}
		}
		if !progress && !patient {
			if attr := waiting[0].seekAttr(); attr != nil && attr.Path == missing {
				expand.FailUnknown(attr)
			}
			failUnresolved(missing)
		}
		c.calls, patient = waiting, progress
	}
}

// seekAttr moves on to the next attribute of an item that is a macro call, and returns it or nil.
func (s *slot) seekAttr() *syntax.Attr {
	for item, ok := s.node.(*syntax.Item); ok && s.attr < len(item.Attrs); s.attr++ {
		if attr := item.Attrs[s.attr]; !expand.IsInert(attr) && !slices.Contains(s.at.helpers, attr.Name()) {
			return attr
		}
	}
	return nil
}

// expand replaces a call with its output, or else returns the path of the macro for which it must wait.
func (c *collector) expand(s *slot, patient bool) (missing *syntax.Path) {
	if attr := s.seekAttr(); attr != nil {
		missing = c.expandAttr(s, attr, patient)
	} else {
		missing = c.expandCall(s, syntax.StmtMacro(s.node), patient)
	}
	if missing == nil {
		s.node, *s.after = nil, textualScope{parent: s.at.macros}
	}
	return missing
}

// output collects what a macro has made for a slot.
func (c *collector) output(s *slot, from *site, list []syntax.Node) {
	from.at.macros = s.at.macros
	if from.Included != "" {
		from.at.directory = &directory{path: filepath.Dir(from.Included)}
	}
	s.contents = append(s.contents, c.list(list, &from.at)...)
	s.at.macros = from.at.macros
}

func (c *collector) expandCall(s *slot, call *syntax.MacroCall, patient bool) (missing *syntax.Path) {
	macro := c.findMacro(call.Path, expand.FunctionLike, &s.at, patient)
	if macro == nil {
		return call.Path
	}
	site := c.newSite(macro, call.Span, &s.at)
	if stmt, ok := s.node.(*syntax.ExprStmt); ok {
		c.output(s, site, site.Stmts(stmt))
	} else {
		c.output(s, site, syntax.Nodes(site.Items(call)))
	}
	return nil
}

// keep collects a slot's item again, now that one more of its attributes is dealt with.
func (c *collector) keep(s *slot) { s.contents = append(s.contents, c.one(s.node, s.attr+1, &s.at)) }

func (c *collector) expandAttr(s *slot, attr *syntax.Attr, patient bool) (missing *syntax.Path) {
	item := s.node.(*syntax.Item)
	switch macro := c.findMacro(attr.Path, expand.Attribute, &s.at, patient); {
	case macro == nil:
		return attr.Path
	case macro.Builtin == "derive", macro.Builtin == "derive_const":
		return c.derive(s, expand.ListedPaths(attr), patient)
	default:
		site := c.newSite(macro, attr.Span, &s.at)
		items, stays := site.Attribute(item, s.attr)
		if stays {
			c.keep(s)
		}
		c.output(s, site, syntax.Nodes(items))
		return nil
	}
}

func (c *collector) derive(s *slot, paths []*syntax.Path, patient bool) (missing *syntax.Path) {
	var sites []*site
	for _, path := range paths {
		macro := c.findMacro(path, expand.Derive, &s.at, patient)
		if macro == nil {
			return path
		}
		sites = append(sites, c.newSite(macro, path.Span, &s.at))
		s.at.helpers = append(slices.Clip(s.at.helpers), macro.Helpers...)
	}
	// Collecting the item drops its tokens, which the macros still need.
	input := *s.node.(*syntax.Item)
	c.keep(s)
	for _, site := range sites {
		c.output(s, site, site.Derive(&input, s.attr, s.at.module.isBlock))
	}
	return nil
}

// The inside of items. One walk in source order expands the macros there, and defines what has no name in a module:
// generic parameters, fields, closures, anonymous constants and `impl Trait`.

package names

import (
	"slices"

	"rc/defs"
	"rc/expand"
	"rc/syntax"
)

type interior struct {
	*Resolver
	visitor   syntax.Visitor
	at        place
	inParams  *defs.Def // The function in whose parameter list the walk is.
	helpers   []string  // The attributes that the derive macros of the innermost item have claimed.
	postponed []slot
	isLate    bool // The walk has reached the postponed expressions.
}

// sibling is what the definitions have in common that ordinals tell apart.
type sibling struct {
	parent *defs.Def
	label  string
}

// walkInterior walks the collected items of a crate's root, and returns them.
func (r *Resolver) walkInterior(slots []*slot) []*syntax.Item {
	w := &interior{Resolver: r}
	w.visitor = w.node
	items := w.items(slots)
	for _, s := range w.postponed {
		w.at, w.isLate = s.at, true
		w.node(s.node)
	}
	return items
}

// add gives a definition its place in the crate's order.
func (c *crate) add(def *defs.Def) {
	c.Defs = append(c.Defs, def)
	if def.Kind != defs.Field {
		key := sibling{def.Parent, def.Label()}
		def.Ordinal = c.ordinals[key]
		c.ordinals[key]++
	}
}

func adopt(list *[]*defs.Def, def *defs.Def) { def.Index, *list = len(*list), append(*list, def) }

func (w *interior) define(kind defs.Kind, name string, node syntax.Node) *defs.Def {
	def := w.newDef(kind, name, node, w.at.owner)
	w.at.module.crate.add(def)
	return def
}

// stmts walks collected slots, and appends the nodes that are left of them.
func (w *interior) stmts(out []syntax.Stmt, slots []*slot) []syntax.Stmt {
	outer := w.at
	for _, s := range slots {
		w.at = s.at
		switch node := s.node.(type) {
		case nil:
			out = w.stmts(out, s.contents)
		case *syntax.Item:
			w.item(s, node)
			out = append(out, node)
		default:
			out = append(out, w.node(node))
		}
	}
	w.at = outer
	return out
}

func (w *interior) items(slots []*slot) []*syntax.Item {
	stmts := w.stmts(nil, slots)
	items := make([]*syntax.Item, len(stmts))
	for i, stmt := range stmts {
		items[i] = stmt.(*syntax.Item)
	}
	return items
}

func (w *interior) item(s *slot, item *syntax.Item) {
	outer := w.helpers
	w.helpers = s.at.helpers
	if s.def != nil {
		w.at.module.crate.add(s.def)
		if w.at.isMember {
			adopt(&w.at.owner.Children, s.def)
		}
		w.at.owner, w.at.isMember, w.at.foreign, w.at.helpers = s.def, false, nil, nil
		w.attrValues(item.Attrs)
	}
	expand.RequireObeyed(item, s.at.foreign != nil)
	w.declareFeatures(item.Attrs)
	switch kind := item.Kind.(type) {
	case *syntax.ModItem:
		kind.Items = w.items(s.contents)
	case *syntax.ForeignItem:
		kind.Items = w.items(s.contents)
	case *syntax.TraitItem:
		adopt(&s.def.Params, w.define(defs.TypeParam, "Self", item))
		kind.Items = w.members(item, kind.Items)
	case *syntax.ImplItem:
		kind.Items = w.members(item, kind.Items)
	case *syntax.FnItem:
		w.function(item, kind)
	default:
		w.visitor.Children(item)
	}
	w.helpers = outer
}

// partAttrs takes the attributes of a generic parameter, variant or field.
func (w *interior) partAttrs(attrs syntax.Attrs) {
	expand.RequireInert(attrs, w.helpers)
	w.declareFeatures(attrs)
}

// attrValues expands the macros in attributes such as `#[link_name = concat!(…)]`.
func (w *interior) attrValues(attrs syntax.Attrs) {
	for _, attr := range attrs {
		if len(attr.Args) < 2 || len(syntax.Unwrap(attr.Args[1:])) == 1 {
			continue
		}
		written := syntax.NewParser(attr.Args[1:], attr.Span, nil).Expr()
		if value, ok := (&site{resolver: w.Resolver, at: w.at}).Expand(written).(*syntax.LitExpr); ok {
			attr.Args = syntax.LexAt("= "+syntax.Quote(value.Text), attr.Span)
		}
	}
}

func (w *interior) members(parent *syntax.Item, items []*syntax.Item) []*syntax.Item {
	w.visitor.Children(parent)
	w.at.isMember = true
	return w.items(w.collect(syntax.Nodes(items), w.at))
}

func (w *interior) function(item *syntax.Item, fn *syntax.FnItem) {
	w.visitor.Generics(&item.Generics)
	outer := w.inParams
	w.inParams = w.at.owner
	for _, param := range fn.Params {
		param.Pat, param.Type = w.node(param.Pat), w.node(param.Type)
	}
	w.inParams = outer
	fn.Result = w.node(fn.Result)
	if fn.Body != nil {
		w.block(fn.Body)
	}
}

func (w *interior) node(node syntax.Node) syntax.Node {
	owner := w.at.owner
	switch node := node.(type) {
	case *syntax.Item:
		return node // It has a slot of its own.
	case *syntax.MacroCall:
		return w.macroCall(node)
	case *expand.Format:
		return w.node(node.Lower())
	case *syntax.Block:
		w.block(node)
		return node
	case *syntax.GenericParam:
		w.partAttrs(node.Attrs)
		w.genericParam(node)
	case *syntax.Variant:
		w.partAttrs(node.Attrs)
		w.at.owner = w.defOf[node]
		w.at.module.crate.add(w.at.owner)
		adopt(&owner.Children, w.at.owner)
	case *syntax.Field:
		w.partAttrs(node.Attrs)
		w.at.owner = w.field(node)
	case *syntax.ImplType:
		if owner == w.inParams { // As in rustc, it comes after any `impl Trait` in its bounds.
			w.visitor.Children(node)
			adopt(&owner.Params, w.define(defs.TypeParam, "", node))
			return node
		}
		w.at.owner = w.define(defs.Opaque, "", node)
	case *syntax.ClosureExpr:
		w.at.owner = w.define(defs.Closure, "", node)
	case *syntax.ConstBlockExpr:
		w.at.owner = w.define(defs.ConstBlock, "", node)
	case *syntax.AnonConst:
		w.at.owner = w.define(defs.AnonConst, "", node)
	}
	w.visitor.Children(node)
	w.at.owner = owner
	return node
}

func (w *interior) macroCall(call *syntax.MacroCall) syntax.Node {
	outer := w.at.expansion
	output := w.expandNode(call, &w.at)
	if unknown, ok := output.(*syntax.MacroCall); !ok {
		output = w.node(output)
	} else if call.Role == syntax.ExprRole && !w.isLate {
		// A later body may still export the macro.
		output = &syntax.ParenExpr{Span: call.Span, Expr: unknown}
		w.postponed = append(w.postponed, slot{node: output, at: w.at})
	} else {
		failUnresolved(unknown.Path)
	}
	w.at.expansion = outer
	return output
}

func (w *interior) genericParam(param *syntax.GenericParam) {
	if param.Kind == syntax.LifetimeParam {
		return
	}
	def := w.define(defs.TypeParam, param.Name.Name, param)
	def.Attrs = param.Attrs
	if param.Kind == syntax.ConstParam {
		def.Kind = defs.ConstParam
	}
	adopt(&def.Parent.Params, def)
}

func (w *interior) field(field *syntax.Field) *defs.Def {
	def := w.define(defs.Field, field.Name.Name, field)
	def.Attrs = field.Attrs
	if def.Parent.Kind != defs.Variant {
		def.VisibleIn = w.visibility(field.Visibility, w.at.module)
	}
	adopt(&def.Parent.Children, def)
	return def
}

func isEmpty(stmt syntax.Stmt) bool {
	written, ok := stmt.(*syntax.ExprStmt)
	return ok && written.Expr == nil
}

func isItem(stmt syntax.Stmt) bool {
	_, ok := stmt.(*syntax.Item)
	return ok
}

func (w *interior) block(block *syntax.Block) {
	if !slices.ContainsFunc(block.Stmts, func(s syntax.Stmt) bool { return isItem(s) || syntax.StmtMacro(s) != nil }) {
		w.visitor.Children(block)
		return
	}
	if block.Tail != nil {
		block.Stmts, block.Tail = append(block.Stmts, &syntax.ExprStmt{Expr: block.Tail}), nil
	}
	inside := w.at
	inside.directory = &directory{path: w.at.directory.path, open: w.at.directory.open}
	inside.module = w.at.childModule()
	inside.module.isBlock = true
	block.SetStmts(w.stmts(block.Stmts[:0], w.collect(block.Stmts, inside, inside.module)))
	block.Stmts = slices.DeleteFunc(block.Stmts, isEmpty)
	if slices.ContainsFunc(block.Stmts, isItem) {
		w.blocks[block] = inside.module
	}
}

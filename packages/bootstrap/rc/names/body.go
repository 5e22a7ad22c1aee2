// Resolving all names in the signature and body of one item.

package names

import (
	"rc/defs"
	"rc/syntax"
)

// body is what the nodes of one item mean.
type body struct {
	meanings   map[syntax.Node]defs.Res    // Of paths and identifier patterns.
	targets    map[syntax.Node]syntax.Expr // Of jumps.
	scopes     map[syntax.Node]*module     // Of the paths and method calls in blocks that have items.
	unresolved []syntax.Node
}

// rib is one thing in scope: a variable, generic parameter or label, a block's items, or the definition of a macro.
type rib struct {
	name   syntax.Ident
	space  namespace
	res    defs.Res
	target syntax.Expr
	block  *module
	macro  *syntax.Item
}

type bodyResolver struct {
	*Resolver
	*body
	visitor      syntax.Visitor
	home, module *module
	self         *defs.Def
	ribs         []rib
	patternStart int // The first rib of the current pattern.
	loop         syntax.Expr
}

func (r *Resolver) newBodyResolver(item *defs.Def) *bodyResolver {
	home := r.details[item.ID].home
	b := &bodyResolver{Resolver: r, home: home, module: home, body: &body{meanings: map[syntax.Node]defs.Res{}}}
	b.visitor = b.node
	b.self = enclosingImpl(item)
	if parent := item.Parent; parent != nil && (parent.Kind == defs.Impl || parent.Kind == defs.Trait) {
		b.declareGenerics(parent)
	}
	b.declareGenerics(item)
	return b
}

func (b *bodyResolver) declareGenerics(item *defs.Def) {
	switch item.Kind {
	case defs.Trait:
		b.self = item.Params[0]
	case defs.Struct, defs.Union, defs.Enum:
		b.self = item
	}
	for _, param := range item.Params {
		if written, ok := param.Node.(*syntax.GenericParam); ok {
			space := typeSpace
			if param.Kind == defs.ConstParam {
				space = valueSpace
			}
			b.ribs = append(b.ribs, rib{name: written.Name, space: space, res: defs.Res{Def: param}})
		}
	}
}

func (r *Resolver) resolveItem(item *defs.Def) *body {
	b := r.newBodyResolver(item)
	switch kind := item.Item().Kind.(type) {
	case *syntax.FnItem:
		b.visitor.Generics(&item.Item().Generics)
		b.signature(kind.Params, kind.Result)
		if kind.Body != nil {
			b.block(kind.Body)
		}
	default:
		b.visitor.Children(item.Node)
	}
	return b.body
}

// itemOf returns the innermost item that is or contains a definition.
func (r *Resolver) itemOf(def *defs.Def) *defs.Def {
	for r.details[def.ID].home == nil {
		def = def.Parent
	}
	return def
}

func (r *Resolver) bodyOf(owner *defs.Def) *body {
	item := r.itemOf(owner)
	if r.details[item.ID].body == nil {
		r.details[item.ID].body = r.resolveItem(item)
	}
	return r.details[item.ID].body
}

func (r *Resolver) meaning(owner *defs.Def, node syntax.Node) defs.Res {
	res, ok := r.bodyOf(owner).meanings[node]
	if !ok {
		failUnresolved(node)
	}
	return res
}

// Path returns the meaning of a path.
func (r *Resolver) Path(owner *defs.Def, path *syntax.Path) defs.Res { return r.meaning(owner, path) }

// Binding returns the variable that a pattern binds, or the constant or constructor that it names.
func (r *Resolver) Binding(owner *defs.Def, pat *syntax.IdentPat) defs.Res {
	return r.meaning(owner, pat)
}

// Target returns the loop or labelled block of a `break` or `continue`.
func (r *Resolver) Target(owner *defs.Def, jump syntax.Expr) syntax.Expr {
	target := r.bodyOf(owner).targets[jump]
	if target == nil {
		failUnresolved(jump)
	}
	return target
}

// put adds to a map that most bodies do not need.
func put[K comparable, V any](table *map[K]V, key K, value V) {
	if *table == nil {
		*table = map[K]V{}
	}
	(*table)[key] = value
}

func (b *bodyResolver) node(node syntax.Node) syntax.Node {
	switch n := node.(type) {
	case nil:
	case *syntax.Item:
		if _, ok := n.Kind.(*syntax.MacroItem); ok {
			b.ribs = append(b.ribs, rib{macro: n})
		}
	case *syntax.Path:
		b.path(n, typeSpace)
	case *syntax.PathExpr:
		b.path(n.Path, valueSpace)
	case *syntax.PathPat:
		b.path(n.Path, valueSpace)
	case *syntax.TupleStructPat:
		b.path(n.Path, valueSpace)
		for _, elem := range n.Elems {
			b.node(elem)
		}
	case *syntax.IdentPat:
		b.meanings[n] = b.binding(n)
		b.node(n.Sub)
	case *syntax.MethodCallExpr:
		b.noteScope(n)
		b.visitor.Children(n)
	case *syntax.LetStmt:
		b.node(n.Type)
		b.node(n.Init)
		if n.Else != nil {
			b.block(n.Else)
		}
		b.pattern(n.Pat)
	case *syntax.LetExpr:
		b.node(n.Value)
		b.pattern(n.Pat)
	case *syntax.BreakExpr:
		b.jump(n, n.Label)
		b.node(n.Value)
	case *syntax.ContinueExpr:
		b.jump(n, n.Label)
	default:
		if !b.scope(node) {
			b.visitor.Children(node)
		}
	}
	return node
}

// scope resolves a node at whose end some names go out of scope, and reports whether it is such a node.
func (b *bodyResolver) scope(node syntax.Node) bool {
	depth, loop := len(b.ribs), b.loop
	switch n := node.(type) {
	case *syntax.Block:
		b.block(n)
	case *syntax.IfExpr:
		b.node(n.Cond)
		b.block(n.Then)
		b.ribs = b.ribs[:depth]
		b.node(n.Else)
	case *syntax.Arm:
		b.pattern(n.Pat)
		b.node(n.Guard)
		b.node(n.Body)
	case *syntax.LoopExpr:
		b.loop = b.label(n.Label, n)
		b.block(n.Body)
	case *syntax.WhileExpr:
		b.loop = b.label(n.Label, n)
		b.visitor.Children(n)
	case *syntax.ForExpr:
		b.node(n.Iter)
		b.pattern(n.Pat)
		b.loop = b.label(n.Label, n)
		b.block(n.Body)
	case *syntax.ClosureExpr:
		b.signature(n.Params, n.Result)
		b.node(n.Body)
	case *syntax.FnType:
		b.signature(n.Params, n.Result)
	default:
		return false
	}
	b.ribs, b.loop = b.ribs[:depth], loop
	return true
}

func (b *bodyResolver) signature(params []*syntax.Param, result syntax.Type) {
	for _, param := range params {
		b.node(param.Type)
	}
	b.node(result)
	for _, param := range params {
		b.pattern(param.Pat)
	}
}

func (b *bodyResolver) block(block *syntax.Block) {
	depth, outer := len(b.ribs), b.module
	if items := b.blocks[block]; items != nil {
		b.ribs, b.module = append(b.ribs, rib{block: items}), items
	}
	b.label(block.Label, block)
	b.visitor.Children(block)
	b.ribs, b.module = b.ribs[:depth], outer
}

func (b *bodyResolver) noteScope(node syntax.Node) {
	if b.module != b.home {
		put(&b.scopes, node, b.module)
	}
}

func (b *bodyResolver) label(label *syntax.Ident, target syntax.Expr) syntax.Expr {
	if label != nil {
		b.ribs = append(b.ribs, rib{name: *label, space: labelSpace, target: target})
	}
	return target
}

func (b *bodyResolver) jump(jump syntax.Expr, label *syntax.Ident) {
	target := b.loop
	if label != nil {
		name := *label
		target = b.findRib(&name, labelSpace).target
	}
	put(&b.targets, jump, target)
	if target == nil {
		b.unresolved = append(b.unresolved, jump)
	}
}

func (b *bodyResolver) pattern(pat syntax.Pat) {
	outer := b.patternStart
	b.patternStart = len(b.ribs)
	b.node(pat)
	b.patternStart = outer
}

func (b *bodyResolver) binding(pat *syntax.IdentPat) defs.Res {
	if !pat.ByRef && !pat.Mutable && pat.Sub == nil {
		res := b.name(pat.Name, valueSpace, false)
		if res.Def != nil && res.Def.Kind != defs.Fn && res.Def.Kind != defs.Static {
			return res
		}
	}
	// A name that occurs twice in a pattern is in two alternatives.
	for _, earlier := range b.ribs[b.patternStart:] {
		if earlier.name.Name == pat.Name.Name && earlier.name.Context.ForLocals() == pat.Name.Context.ForLocals() {
			return earlier.res
		}
	}
	res := defs.Res{Local: &defs.Local{Name: pat.Name}}
	b.ribs = append(b.ribs, rib{name: pat.Name, space: valueSpace, res: res})
	return res
}

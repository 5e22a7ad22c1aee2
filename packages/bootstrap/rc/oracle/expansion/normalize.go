// What the comparison leaves out, because rustc's text loses it or because it has no effect.

package expansion

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"rc/defs"
	"rc/expand"
	"rc/names"
	"rc/syntax"
)

// comparedAttrs are the attributes that change the compiled program.
var comparedAttrs = strings.Fields(`export_name lang link link_name link_section linkage no_mangle repr rustc_intrinsic
	rustc_std_internal_symbol thread_local track_caller used`)

type normalizer struct {
	names    *names.Resolver
	crate    *defs.Crate
	builtins map[string]*expand.Macro
	derived  bool // Inside a derived impl.
}

func newNormalizer(r *names.Resolver, crate *defs.Crate) *normalizer {
	n := &normalizer{names: r, crate: crate, builtins: map[string]*expand.Macro{}}
	for _, def := range r.Crates()[0].Defs {
		if def.Kind == defs.Macro && (def.Name == "format_args" || def.Name == "asm") {
			n.builtins[def.Name] = &expand.Macro{Item: def.Item(), Builtin: def.Name}
		}
	}
	return n
}

// Expand expands the two macros that remain in rustc's text.
func (n *normalizer) Expand(expr syntax.Expr) syntax.Expr {
	written, ok := expr.(*syntax.MacroCall)
	if !ok || n.builtins[written.Path.Segments[0].Name] == nil {
		return expr
	}
	macro := n.builtins[written.Path.Segments[0].Name]
	expansion := &syntax.Expansion{Macro: macro.Item, Call: written.Span}
	return (&expand.Call{Macro: macro, Expansion: expansion, Config: &expand.Config{}, Site: n}).One(written)
}

// ModulePath completes expand.Site.
func (n *normalizer) ModulePath() string { return n.crate.Name }

func (n *normalizer) node(node syntax.Node) syntax.Node {
	node = n.Expand(node)
	switch node := node.(type) {
	case *expand.Format:
		return n.node(node.Lower())
	case *syntax.ParenExpr:
		return n.node(node.Expr)
	case *syntax.PatternType:
		return n.node(node.Base)
	case *syntax.Path:
		n.path(node)
	case *syntax.LitExpr:
		// rustc lays out the condition anew, while rc keeps the spacing of the source.
		if strings.HasPrefix(node.Text, "assertion failed: ") {
			node.Text = layout.Replace(node.Text)
		}
		if node.Kind == syntax.StrLit {
			node.Text = lineBreak.ReplaceAllString(node.Text, " ") // rustc wraps the text of a long `stringify!`.
		}
	case *syntax.Field:
		node.Default = nil // rustc does not print it.
	case *syntax.StructExpr:
		node.Rest = node.Rest && !n.derived // See repair.
	case *syntax.Block:
		node.Stmts = slices.DeleteFunc(node.Stmts, isMacro)
	case *syntax.Item:
		if isMacro(node) {
			return node
		}
		defer func(outer bool) { n.derived = outer }(n.derived)
		n.item(node)
	}
	syntax.Visitor(n.node).Children(node)
	if block, ok := node.(*syntax.Block); ok && n.derived {
		return derivedBlock(block)
	}
	return node
}

// isMacro finds the definitions of macros. Later crates still need them, and only their output is compared.
func isMacro(node syntax.Node) bool {
	item, ok := node.(*syntax.Item)
	if ok {
		_, ok = item.Kind.(*syntax.MacroItem)
	}
	return ok
}

var (
	layout           = strings.NewReplacer(" ", "", "\n", "", ",", "", "(", "", ")", "")
	lineBreak        = regexp.MustCompile(`\n *`)
	numberedVariable = regexp.MustCompile(`let (__[a-z]+_\d+) `)
	numberedName     = regexp.MustCompile(`__[a-z]+_\d+\b`)
)

// renumber names variables such as `__code_7` by their order in an item. A procedural macro takes the numbers from a
// counter, which starts again with each crate in rustc, but not in rc's server.
func renumber(text string) string {
	renamed := map[string]string{}
	for i, match := range numberedVariable.FindAllStringSubmatch(text, -1) {
		renamed[match[1]] = fmt.Sprint("#", i)
	}
	return numberedName.ReplaceAllStringFunc(text, func(name string) string { return cmp.Or(renamed[name], name) })
}

// path spells `$crate` as rustc prints it.
func (n *normalizer) path(path *syntax.Path) {
	if path == nil || len(path.Segments) == 0 || path.Segments[0].Name != "$crate" {
		return
	}
	first := &path.Segments[0]
	if origin := n.names.MacroCrate(first.Ident, n.crate); origin == n.crate {
		first.Name = "crate"
	} else {
		first.Name, path.Global = origin.Name, true
	}
}

func (n *normalizer) item(item *syntax.Item) {
	n.derived = n.derived || item.Attrs.Has("automatically_derived")
	var attrs syntax.Attrs
	for _, attr := range item.Attrs {
		if slices.Contains(comparedAttrs, attr.Name()) {
			args := strings.ReplaceAll(syntax.TokensText(attr.Args), " ", "")
			attrs = append(attrs, &syntax.Attr{Path: attr.Path, Args: syntax.LexAt(args, attr.Span)})
		}
	}
	item.Attrs = attrs
	switch kind := item.Kind.(type) {
	case *syntax.UseItem:
		n.useTree(kind)
	case *syntax.FnItem:
		// The trait fixes the signature, in which rc writes `Self` for the type.
		if n.derived {
			kind.Result = nil
			for _, param := range kind.Params {
				param.Type = nil
			}
		}
	}
}

// useTree also removes the braces around a single import, as rustc's printer does.
func (n *normalizer) useTree(tree *syntax.UseItem) {
	n.path(tree.Prefix)
	for _, nested := range tree.Nested {
		n.useTree(nested)
	}
	if len(tree.Nested) == 1 {
		prefix := tree.Prefix
		*tree = *tree.Nested[0]
		tree.Prefix = &syntax.Path{
			Global: prefix.Global || tree.Prefix.Global, Segments: slices.Concat(prefix.Segments, tree.Prefix.Segments),
		}
	}
}

// derivedBlock removes needless braces, and each `let _: Assert…;` by which rustc checks a bound.
func derivedBlock(block *syntax.Block) syntax.Expr {
	block.Stmts = slices.DeleteFunc(block.Stmts, func(stmt syntax.Stmt) bool {
		let, ok := stmt.(*syntax.LetStmt)
		return ok && let.Init == nil && let.Type != nil
	})
	if len(block.Stmts) > 0 || block.Tail == nil {
		return block
	}
	if inner, ok := block.Tail.(*syntax.Block); ok {
		*block = *inner
		return block
	}
	return block.Tail
}

// Package expand runs macros: declarative, built-in and procedural ones. It also decides `cfg`.
// It expands one call at a time; package names finds the calls and their macros.
package expand

import (
	"strconv"

	"rc/syntax"
)

// Kind is how a macro is called.
type Kind uint8

// The kinds of calls: `m!(…)`, `#[m]` and `#[derive(M)]`.
const (
	FunctionLike Kind = iota
	Attribute
	Derive
)

// Macro is a macro of any sort.
type Macro struct {
	Item         *syntax.Item
	Builtin      string   // The compiler's name for a built-in macro.
	Helpers      []string // The attributes that a derive macro reads.
	LocalInner   bool     // It has `local_inner_macros`: the macros that it calls are in its crate's root.
	transparency syntax.Transparency
	rules        []*rule // Read on first use.
	procedural   *procedural
}

// NewMacro makes the macro that an item defines.
func NewMacro(item *syntax.Item) *Macro {
	m := &Macro{Item: item, transparency: syntax.SemiOpaque}
	m.LocalInner = item.Attrs.HasWord("macro_export", "local_inner_macros")
	switch transparency, _ := item.Attrs.Value("rustc_macro_transparency"); {
	case item.Attrs.Has("rustc_builtin_macro"):
		m.Builtin = item.Name.Name
		if list := item.Attrs.List("rustc_builtin_macro"); len(list) > 0 {
			m.Builtin = list[0].Name
			for _, helper := range list[len(list)-1].List { // As in `(Default, attributes(default))`.
				m.Helpers = append(m.Helpers, helper.Name)
			}
		}
	case transparency == "transparent":
		m.transparency = syntax.Transparent
	case transparency == "opaque", transparency == "" && !item.Kind.(*syntax.MacroItem).MacroRules:
		m.transparency = syntax.Opaque
	}
	return m
}

// Serves reports whether the macro can be called in this way.
func (m *Macro) Serves(kind Kind) bool {
	switch {
	case m.procedural != nil:
		return m.procedural.kind == kind
	case m.Builtin != "":
		return true
	}
	for _, rule := range m.readRules() {
		if rule.kind == kind {
			return true
		}
	}
	return false
}

// Site is the place of a call, as far as built-in macros need it.
type Site interface {
	// Expand expands an expression until it is not itself a macro call.
	Expand(expr syntax.Expr) syntax.Expr
	// ModulePath returns the path of the module.
	ModulePath() string
}

// Call is one use of a macro.
type Call struct {
	Macro     *Macro
	Expansion *syntax.Expansion
	Config    *Config
	Site      Site
	Included  string // Set to the file that an `include!` has read.
}

// Where returns the text of the call.
func (c *Call) Where() syntax.Span { return c.Expansion.Call }

func (c *Call) parser(tokens []syntax.Token) *syntax.Parser {
	return syntax.NewParser(tokens, c.Where(), c.Config)
}

func (c *Call) output(call *syntax.MacroCall) *syntax.Parser {
	switch input := call.Args.Group.Tokens; {
	case c.Macro.procedural != nil:
		return c.parser(c.runProcedural(nil, input))
	case c.Macro.Builtin != "":
		return c.parser(c.builtin(input, call.Role))
	default:
		return c.parser(c.applyRules(FunctionLike, input))
	}
}

// One expands a call for an expression, pattern or type.
func (c *Call) One(call *syntax.MacroCall) (node syntax.Node) {
	p := c.output(call)
	switch call.Role {
	case syntax.PatRole:
		node = p.Pat()
	case syntax.TypeRole:
		node = p.Type()
	default:
		node = p.Expr()
		p.Eat(";")
	}
	p.Finish()
	return node
}

// Items expands a call for items.
func (c *Call) Items(call *syntax.MacroCall) []*syntax.Item { return c.output(call).Items() }

// Stmts expands a call for statements. A semicolon after the call goes to the last of them.
// If there is none, it becomes a statement without an expression, so that the one before is not the block's tail.
func (c *Call) Stmts(call *syntax.ExprStmt) []syntax.Stmt {
	stmts := c.output(syntax.StmtMacro(call)).Stmts()
	if len(stmts) > 0 {
		if last, ok := stmts[len(stmts)-1].(*syntax.ExprStmt); ok {
			last.Semicolon = last.Semicolon || call.Semicolon
		}
	} else if call.Semicolon {
		return []syntax.Stmt{&syntax.ExprStmt{Semicolon: true}}
	}
	return stmts
}

// Attribute expands the item's attribute with this index. It returns new items, and whether the item stays too.
func (c *Call) Attribute(item *syntax.Item, index int) (items []*syntax.Item, stays bool) {
	if c.Macro.procedural == nil {
		tokens, stays := c.builtinAttribute(item)
		return c.parser(tokens).Items(), stays
	}
	var args []syntax.Token
	if written := item.Attrs[index].Args; len(written) == 1 {
		args = written[0].Group.Tokens
	}
	return c.parser(c.runProcedural(args, c.attributeInput(item.Tokens, index))).Items(), false
}

// Derive expands one of the macros that the item's attribute with this index lists.
// The output is items, or in a block, any statements.
func (c *Call) Derive(item *syntax.Item, index int, inBlock bool) []syntax.Node {
	var output []syntax.Token
	switch {
	case c.Macro.Builtin != "":
		return syntax.Nodes(c.builtinDerive(item, index))
	case c.Macro.procedural != nil:
		output = c.runProcedural(nil, c.deriveInput(item, index))
	default:
		output = c.applyRules(Derive, c.deriveInput(item, index))
	}
	if inBlock {
		return c.parser(output).Stmts()
	}
	return syntax.Nodes(c.parser(output).Items())
}

// span returns the span of what a built-in macro writes. Its hygiene is that of a `macro_rules!` in the library.
func (c *Call) span() syntax.Span {
	span := c.Where()
	span.Context = c.Expansion.Mark(0, syntax.SemiOpaque)
	return span
}

// quote turns text into the output of a built-in macro. The text may use `$crate`, and `$0` and so on for the args.
func (c *Call) quote(text string, args ...syntax.Token) []syntax.Token {
	return substitute(syntax.LexAt(text, c.span()), args)
}

func substitute(tokens, args []syntax.Token) []syntax.Token {
	out := tokens[:0]
	for i := 0; i < len(tokens); i++ {
		token := tokens[i]
		if token.Group != nil {
			token.Group.Tokens = substitute(token.Group.Tokens, args)
		} else if token.Is("$") {
			i++
			if tokens[i].Is("crate") {
				token.Kind, token.Text = syntax.IdentToken, "$crate"
			} else {
				index, _ := strconv.Atoi(tokens[i].Text)
				token = args[index]
			}
		}
		out = append(out, token)
	}
	return out
}

func group(span syntax.Span, kind syntax.TokenKind, tokens []syntax.Token) syntax.Token {
	return syntax.Token{Span: span, Kind: kind, Group: &syntax.Group{Tokens: tokens}}
}

// parsed wraps a finished node, so that it can be among a built-in macro's output.
func parsed(specifier string, node syntax.Node) syntax.Token {
	return syntax.Token{Span: node.Where(), Kind: syntax.Fragment, Text: specifier, Group: &syntax.Group{Parsed: node}}
}

func identToken(name syntax.Ident) syntax.Token {
	return syntax.Token{Span: name.Span, Kind: syntax.RawIdentToken, Text: name.Name}
}

// The parser's cursor, and what all parts of the grammar share: lists, names and attributes.

package syntax

import "slices"

// Configuration applies conditional compilation while the parser reads.
type Configuration interface {
	// Configure expands each `cfg_attr` and removes each `cfg` that holds. Any `cfg` that remains disables the node.
	Configure(attrs Attrs) Attrs
	// RequireInert fails for an unknown attribute. It is given those that can be neither macros nor their helpers.
	RequireInert(attrs Attrs)
}

// Cursor is a place in a list of tokens. A copy of it can be used to go back.
type Cursor struct {
	Token *Token  // The next token, or what is left of it after a part such as the first half of `>>` was read.
	rest  []Token // The next token and all later ones.
	last  Span
}

var endToken Token

// NewCursor returns a cursor before the first token.
func NewCursor(tokens []Token) Cursor {
	if len(tokens) == 0 {
		return Cursor{Token: &endToken}
	}
	return Cursor{Token: &tokens[0], rest: tokens}
}

// Next passes one token and returns it.
func (c *Cursor) Next() *Token {
	token := c.Token
	c.last = token.Span
	if len(c.rest) > 1 {
		c.rest = c.rest[1:]
		c.Token = &c.rest[0]
	} else {
		c.Token, c.rest = &endToken, nil
	}
	return token
}

// Peek returns a token after the next.
func (c *Cursor) Peek(ahead int) *Token {
	if ahead < len(c.rest) {
		return &c.rest[ahead]
	}
	return &endToken
}

// AtEnd reports whether no token is left.
func (c *Cursor) AtEnd() bool { return c.Token.Kind == EOF }

// Eat passes the next token if it is this keyword or punctuation.
func (c *Cursor) Eat(text string) bool {
	if !c.Token.Is(text) {
		return false
	}
	c.Next()
	return true
}

// Rest passes all remaining tokens and returns them.
func (c *Cursor) Rest() []Token {
	start := *c
	c.Token, c.rest = &endToken, nil
	return c.TokensSince(start)
}

// TokensSince returns what was read since an earlier place.
func (c *Cursor) TokensSince(start Cursor) []Token {
	tokens := slices.Clip(start.rest[:len(start.rest)-len(c.rest)])
	// Either end may be in the middle of a token such as `>>`.
	if len(tokens) > 0 && start.Token != &tokens[0] {
		tokens = append([]Token{*start.Token}, tokens[1:]...)
	}
	if c.Token != c.Peek(0) && c.Token != start.Token {
		part := c.rest[0]
		part.Text = part.Text[:len(part.Text)-len(c.Token.Text)]
		tokens = append(tokens, part)
	}
	return tokens
}

func (c *Cursor) is(text string) bool { return c.Token.Is(text) }

func (t *Token) startsWith(char byte) bool { return t.Kind == PunctToken && t.Text[0] == char }

// eatChar passes one character of punctuation, even if that is only the start of a token.
func (c *Cursor) eatChar(char byte) bool {
	if !c.Token.startsWith(char) {
		return false
	}
	if len(c.Token.Text) == 1 {
		c.Next()
		return true
	}
	rest := *c.Token
	rest.Lo, rest.Text = rest.Lo+1, rest.Text[1:]
	c.Token, c.last = &rest, Span{c.Token.Lo, rest.Lo, rest.Context}
	return true
}

func (c *Cursor) since(start Span) Span { return start.To(c.last) }

// Expect passes a keyword or punctuation that must come next.
func (c *Cursor) Expect(text string) {
	if !c.Eat(text) {
		c.Expected("`" + text + "`")
	}
}

// Expected fails because of the next token.
func (c *Cursor) Expected(what string) {
	if c.AtEnd() {
		Fail(c.last, "expected %s, but nothing follows", what)
	}
	Fail(c.Token, "expected %s, found `%.40s`", what, TokensText([]Token{*c.Token}))
}

// Finish fails if any token is left.
func (c *Cursor) Finish() {
	if !c.AtEnd() {
		c.Expected("nothing more")
	}
}

// Parser builds syntax trees by recursive descent. Go makes the calls in a composite literal in order, so a node
// often lists its fields as the grammar does, and its span last.
type Parser struct {
	Cursor
	// Disabled, if set, is given the tokens of each node that the configuration disables.
	Disabled func(tokens []Token)
	config   Configuration
	skim     bool // Only the end of the node is wanted, so groups are not entered and the tree is incomplete.
}

// NewParser returns a parser for the tokens that were found at a place. Without a configuration, it ignores `cfg`.
func NewParser(tokens []Token, at Span, config Configuration) *Parser {
	p := &Parser{Cursor: NewCursor(tokens), config: config}
	p.last = at
	return p
}

// inside calls parse for the content of the next token, which must be a group of this kind.
func (p *Parser) inside(kind TokenKind, parse func()) {
	if p.Token.Kind != kind {
		p.Expected("`" + delimiters[kind][0] + "`")
	}
	group := p.Next()
	if p.skim {
		return
	}
	outer := p.Cursor
	p.Cursor = NewCursor(group.Group.Tokens)
	p.last = group.Span
	parse()
	p.Finish()
	p.Cursor = outer
}

// list calls parse for each entry of a group, and reports whether it saw a comma.
func (p *Parser) list(kind TokenKind, parse func()) (comma bool) {
	p.inside(kind, func() {
		for !p.AtEnd() {
			parse()
			if !p.AtEnd() {
				p.Expect(",")
				comma = true
			}
		}
	})
	return comma
}

// angleList calls parse for each entry of `<…>`.
func (p *Parser) angleList(parse func()) {
	for p.eatChar('<'); !p.eatChar('>'); {
		parse()
		if !p.Token.startsWith('>') {
			p.Expect(",")
		}
	}
}

// fragment parses the content of an invisible group.
func (p *Parser) fragment(parse func() Node) Node {
	if p.Token.Group.Parsed != nil {
		return p.Next().Group.Parsed
	}
	var node Node = p.Token
	p.inside(Fragment, func() { node = parse() })
	return node
}

// IsKeyword reports whether the token is a word that its edition reserves.
func (t *Token) IsKeyword() bool {
	if t.Kind != IdentToken {
		return false
	}
	switch t.Text {
	case "_", "$crate", "abstract", "as", "become", "box", "break", "const", "continue", "crate", "do", "else", "enum",
		"extern", "false", "final", "fn", "for", "if", "impl", "in", "let", "loop", "macro", "match", "mod", "move",
		"mut", "override", "priv", "pub", "ref", "return", "self", "Self", "static", "struct", "super", "trait", "true",
		"type", "typeof", "unsafe", "unsized", "use", "virtual", "where", "while", "yield":
		return true
	case "async", "await", "dyn", "try":
		return t.Edition() >= 2018
	case "gen":
		return t.Edition() >= 2024
	}
	return false
}

func (t *Token) isName() bool { return t.IsIdent() && !t.IsKeyword() }

func (t *Token) ident() Ident { return Ident{t.Span, t.Text} }

func (p *Parser) ident() Ident {
	if !p.Token.IsIdent() {
		p.Expected("a name")
	}
	return p.Next().ident()
}

// Attr parses what is between the brackets of an attribute.
func (p *Parser) Attr() (attr *Attr) {
	switch start := p.Token.Span; {
	case p.Token.IsFragment("meta"):
		p.inside(Fragment, func() { attr = p.Attr() })
	case p.Eat("unsafe"):
		p.inside(Parens, func() { attr = p.Attr() })
	default:
		attr = &Attr{Path: p.path(plainPath)}
		args := p.Cursor
		if p.Token.IsDelimited() {
			p.Next()
		} else if p.Eat("=") {
			p.SkipFragment("expr")
		}
		attr.Span, attr.Args = p.since(start), p.TokensSince(args)
	}
	return attr
}

// IsDocAttr reports whether the token is the bracketed part of `#[doc…]`.
func (t *Token) IsDocAttr() bool {
	if t.Kind != Brackets {
		return false
	}
	content := Unwrap(t.Group.Tokens)
	return len(content) > 1 && content[0].Is("doc") && !content[1].Is("::")
}

// attrs parses a run of inner or outer attributes.
func (p *Parser) attrs(inner bool) (attrs Attrs) {
	for {
		switch {
		case p.Token.Kind == DocComment && (p.Token.Text[2] == '!') == inner:
			p.Next()
		case p.is("#") && p.Peek(1).Is("!") == inner:
			p.Next()
			p.Eat("!")
			if p.Token.IsDocAttr() {
				p.Next()
			} else {
				p.inside(Brackets, func() { attrs = append(attrs, p.Attr()) })
			}
		case attrs != nil && p.config != nil:
			return p.config.Configure(attrs)
		default:
			return attrs
		}
	}
}

// InnerAttrs parses the attributes at the start of a file or body.
func (p *Parser) InnerAttrs() Attrs { return p.attrs(true) }

func (p *Parser) disables(attrs Attrs) bool { return p.config != nil && attrs.Has("cfg") }

// ignore is for the attributes that no later phase looks at.
func (p *Parser) ignore(attrs Attrs) {
	if p.config != nil && !p.skim {
		p.config.RequireInert(attrs)
	}
}

// appendEnabled parses attributes and the node after them, and appends that unless they disable it.
func appendEnabled[T any](p *Parser, list *[]T, parse func(Attrs) T) {
	start := p.Cursor
	attrs := p.attrs(false)
	if !p.disables(attrs) {
		node := parse(attrs)
		switch any(node).(type) {
		case *Item, *Variant, *Field, *GenericParam:
		default:
			p.ignore(attrs)
		}
		*list = append(*list, node)
		return
	}
	skimming := p.skim
	p.skim = true
	parse(attrs)
	p.skim = skimming
	if p.Disabled != nil {
		p.Disabled(p.TokensSince(start))
	}
}

// enabledList parses a group of nodes that may have attributes and are separated by commas.
func enabledList[T any](p *Parser, kind TokenKind, parse func(Attrs) T) (list []T) {
	p.list(kind, func() { appendEnabled(p, &list, parse) })
	return list
}

func (p *Parser) atMacroArgs() bool { return p.is("!") && p.Peek(1).IsDelimited() }

func (p *Parser) macroCall(start Span, path *Path, role Role) *MacroCall {
	if !p.atMacroArgs() {
		p.Expected("`!` and the arguments of a macro")
	}
	p.Next()
	args := p.Next()
	return &MacroCall{p.since(start), path, *args, role}
}

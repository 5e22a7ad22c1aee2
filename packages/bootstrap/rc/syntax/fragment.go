// Where the fragments of a macro's input begin and end. These rules must match rustc's: they choose the macro's rule.

package syntax

import "slices"

func (t *Token) isAny(texts ...string) bool { return slices.ContainsFunc(texts, t.Is) }

func (t *Token) isAnyFragment(specifiers ...string) bool {
	return t.Kind == Fragment && slices.Contains(specifiers, t.Text)
}

func (t *Token) beginsSegment() bool {
	return t.isName() || t.isAny("self", "Self", "super", "crate", "$crate")
}

func (t *Token) beginsPath() bool {
	return t.beginsSegment() || t.Is("::") || t.Is("<") || t.Is("<<") || t.IsFragment("path")
}

func (t *Token) beginsExpr() bool {
	return t.Kind == LiteralToken || t.Kind == LifetimeToken || t.IsDelimited() ||
		t.isAnyFragment("expr", "literal", "block") || t.beginsPath() ||
		t.isAny("!", "-", "*", "&", "&&", "|", "||", "..", "...", "..=", "#", "async", "box", "break", "const",
			"continue", "do", "false", "for", "gen", "if", "let", "loop", "match", "move", "return", "static", "true",
			"try", "unsafe", "while", "yield")
}

func (t *Token) beginsType() bool {
	return t.Kind == Parens || t.Kind == Brackets || t.Kind == LifetimeToken || t.IsFragment("ty") || t.beginsPath() ||
		t.isAny("!", "*", "&", "&&", "?", "_", "dyn", "extern", "fn", "for", "impl", "typeof", "unsafe")
}

func (t *Token) beginsLiteral() bool {
	if t.IsFragment("expr") {
		content := NewCursor(t.Group.Tokens)
		content.Eat("-")
		return content.Next().beginsLiteral() && content.AtEnd()
	}
	return t.Kind == LiteralToken || t.IsFragment("literal") || t.Is("-") || t.Is("true") || t.Is("false")
}

// Begins reports whether a fragment may begin with the token. If so, a failure to parse the fragment is an error.
func (t *Token) Begins(specifier string) bool {
	switch specifier {
	case "tt", "item", "stmt":
		return t.Kind != EOF
	case "ident":
		return t.IsIdent() && !t.Is("_")
	case "lifetime":
		return t.Kind == LifetimeToken
	case "literal":
		return t.beginsLiteral()
	case "expr":
		return t.beginsExpr() && !t.Is("let") || t.Is("_")
	case "expr_2021":
		return t.beginsExpr() && !t.Is("let") && !t.Is("const")
	case "ty":
		return t.beginsType()
	case "block":
		return t.Kind == Braces || t.isAnyFragment("block", "stmt", "expr", "literal")
	case "path", "meta":
		return t.IsIdent() || t.Is("::") || t.Kind == Fragment && !t.isAnyFragment("item", "block", "vis")
	case "pat", "pat_param":
		return t.IsIdent() || t.Kind == LiteralToken || t.Kind == Parens || t.Kind == Brackets ||
			t.isAny("&", "&&", "-", "..", "...", "..=", "::", "<", "<<") || specifier == "pat" && t.Is("|") ||
			t.isAnyFragment("expr", "literal", "meta", "pat", "path", "ty")
	case "vis":
		return t.IsIdent() || t.Is(",") || t.Kind == Fragment || t.beginsType()
	}
	Fail(t, "unknown fragment specifier `%s`", specifier)
	return false
}

// SkipFragment passes one fragment and returns its tokens. It does not look inside groups.
func (c *Cursor) SkipFragment(specifier string) []Token {
	start, next := *c, c.Peek(1)
	isOneToken := specifier == "tt" || specifier == "ident" || specifier == "lifetime" || specifier == "block"
	if isOneToken || specifier != "vis" && specifier != "item" && (next.Kind == EOF || next.Is(",")) {
		c.Next()
		return c.TokensSince(start)
	}
	p := Parser{Cursor: start, skim: true}
	switch specifier {
	case "literal":
		p.Eat("-")
		p.Next()
	case "expr", "expr_2021":
		p.Expr()
	case "ty":
		p.Type()
	case "path":
		p.path(typePath)
	case "meta":
		p.Attr()
	case "pat":
		p.Pat()
	case "pat_param":
		p.patWithoutAlternatives()
	case "vis":
		p.visibility()
	case "item":
		p.item(start, p.attrs(false))
	case "stmt":
		p.stmtWithoutSemicolon(start, p.attrs(false))
	}
	*c = p.Cursor
	return c.TokensSince(start)
}

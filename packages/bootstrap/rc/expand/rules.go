// Reading the rules of a declarative macro.

package expand

import (
	"slices"

	"rc/syntax"
)

// rule is `(matcher) => { body }`.
type rule struct {
	kind      Kind
	variables []variable
	matcher   *step
	body      []piece
}

// variable is a `$name:specifier` of a matcher.
type variable struct {
	name      *syntax.Token
	specifier string
	depth     int // How many repetitions are around it.
}

type pieceKind uint8

const (
	tokenPiece    pieceKind = iota
	groupPiece              // `(…)`, `[…]` or `{…}`
	variablePiece           // `$name`
	repeatPiece             // `$(…),*`
	functionPiece           // `${name(…)}`
	docPiece                // Documentation that no declarative macro will see.
)

// piece is a part of a matcher or body.
type piece struct {
	kind      pieceKind
	operator  byte          // A repetition's `*`, `+` or `?`.
	token     *syntax.Token // For a repetition, its separator or nil. For a function, its name.
	children  []piece
	variables []int // The variable itself, or all that a repetition contains.
}

func (m *Macro) readRules() []*rule {
	if m.rules != nil {
		return m.rules
	}
	var rules []*rule
	for c := syntax.NewCursor(m.Item.Kind.(*syntax.MacroItem).Rules); !c.AtEnd(); c.Next() {
		r := &rule{}
		if c.Eat("derive") {
			r.kind = Derive
			c.Next()
		}
		matcher := (&ruleReader{rule: r, inMatcher: true}).pieces(groupContent(&c), true)
		r.matcher = r.compile(matcher, 0, nil)
		c.Expect("=>")
		r.body = (&ruleReader{rule: r}).pieces(groupContent(&c), false)
		rules = append(rules, r)
	}
	m.rules = rules
	return rules
}

func groupContent(c *syntax.Cursor) []syntax.Token {
	if c.Token.Group == nil {
		c.Expected("a group in delimiters")
	}
	return c.Next().Group.Tokens
}

type ruleReader struct {
	*rule
	inMatcher bool
	depth     int
	used      []int // Each use of a variable so far.
}

// pieces reads a list of tokens. isInput says whether they might be the input or definition of another macro.
func (r *ruleReader) pieces(tokens []syntax.Token, isInput bool) []piece {
	pieces := make([]piece, 0, len(tokens))
	afterBang := isInput
	for c := syntax.NewCursor(tokens); !c.AtEnd(); {
		switch token := c.Next(); {
		case token.Is("$") && !c.AtEnd():
			pieces = append(pieces, r.dollar(token, &c, afterBang))
		case token.Kind == syntax.DocComment && r.inMatcher:
		case token.Kind == syntax.DocComment && !isInput:
			pieces = append(pieces, piece{kind: docPiece, children: []piece{{token: token}}})
		case token.Is("#") && c.Token.IsDocAttr() && !isInput:
			pieces = append(pieces, piece{kind: docPiece, children: []piece{{token: token}, r.group(c.Next(), true)}})
		case token.IsDelimited():
			pieces = append(pieces, r.group(token, afterBang))
			afterBang = isInput
		default:
			pieces = append(pieces, piece{token: token})
			afterBang = afterBang || token.Is("!") || token.Is("macro")
		}
	}
	return pieces
}

func (r *ruleReader) group(token *syntax.Token, isInput bool) piece {
	return piece{kind: groupPiece, token: token, children: r.pieces(token.Group.Tokens, isInput)}
}

// dollar reads what follows `$`.
func (r *ruleReader) dollar(sign *syntax.Token, c *syntax.Cursor, isInput bool) piece {
	switch next := c.Token; {
	case next.Kind == syntax.Parens:
		return r.repetition(c, isInput)
	case next.Kind == syntax.Braces:
		content := syntax.NewCursor(groupContent(c))
		return piece{kind: functionPiece, token: content.Next(), children: r.pieces(groupContent(&content), true)}
	case c.Eat("crate"):
		return piece{token: &syntax.Token{Span: sign.To(next.Span), Kind: next.Kind, Joint: next.Joint, Text: "$crate"}}
	case c.Eat("$"):
		return piece{token: sign}
	case r.inMatcher:
		c.Next()
		c.Expect(":")
		r.variables = append(r.variables, variable{next, specifier(c.Next()), r.depth})
		return r.use(len(r.variables)-1, next)
	}
	index := slices.IndexFunc(r.variables, func(v variable) bool {
		return v.name.Text == c.Token.Text && v.name.Context.ForLocals() == c.Token.Context.ForLocals()
	})
	if index < 0 {
		// It belongs to a macro that this one defines.
		return piece{token: sign}
	}
	return r.use(index, &syntax.Token{Span: sign.To(c.Next().Span)})
}

func (r *ruleReader) use(variable int, token *syntax.Token) piece {
	r.used = append(r.used, variable)
	return piece{kind: variablePiece, token: token, variables: r.used[len(r.used)-1:]}
}

// specifier returns the name that the latest edition has for a fragment specifier.
func specifier(token *syntax.Token) string {
	switch {
	case token.Text == "pat" && token.Edition() < 2021:
		return "pat_param"
	case token.Text == "expr" && token.Edition() < 2024:
		return "expr_2021"
	}
	return token.Text
}

func (r *ruleReader) repetition(c *syntax.Cursor, isInput bool) piece {
	start, first := c.Token, len(r.used)
	r.depth++
	repeat := piece{kind: repeatPiece, children: r.pieces(groupContent(c), isInput)}
	r.depth--
	atOperator := func() bool { return c.Token.Is("*") || c.Token.Is("+") || c.Token.Is("?") }
	if !atOperator() {
		repeat.token = c.Next()
	}
	if !atOperator() {
		c.Expected("`*`, `+` or `?`")
	}
	repeat.operator, repeat.variables = c.Next().Text[0], r.used[first:]
	if r.inMatcher && repeat.token == nil && !slices.ContainsFunc(repeat.children, r.needsInput) {
		syntax.Fail(start, "the repetition can match without reading a token")
	}
	return repeat
}

func (r *rule) needsInput(p piece) bool {
	if p.kind == repeatPiece {
		return p.operator == '+'
	}
	return p.kind != variablePiece || r.variables[p.variables[0]].specifier != "vis"
}

// repeatsTokenTrees reports whether a piece is `$($name)*` or `$($name)+` for a variable that matches token trees.
func (r *rule) repeatsTokenTrees(p *piece) bool {
	return p.token == nil && p.operator != '?' && len(p.children) == 1 && p.children[0].kind == variablePiece &&
		r.variables[p.variables[0]].specifier == "tt"
}

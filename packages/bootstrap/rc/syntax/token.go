// Package syntax reads Rust: source files, token trees, the syntax tree and a parser.
package syntax

// Edition is a Rust edition, by its year.
type Edition uint16

// Pos is a byte of a source file. All files share one range of numbers, and 0 means no position.
type Pos uint32

// Context is a hygiene context: the chain of macro expansions that produced a token.
// It also gives the token's edition, which is that of the crate where the token was written.
type Context uint32

// Span is the source text from Lo up to Hi. For a token from a macro's body, that text is in the macro's definition.
type Span struct {
	Lo, Hi  Pos
	Context Context
}

// Where returns the span itself, so that every node that embeds a span is a Node.
func (s Span) Where() Span { return s }

// TokenKind classifies a token tree.
type TokenKind uint8

// The kinds of token trees. Keywords are identifiers, since which words are reserved depends on the edition.
const (
	EOF TokenKind = iota
	IdentToken
	RawIdentToken
	LifetimeToken
	LiteralToken
	PunctToken
	DocComment // One block comment, or a run of line comments.
	Parens
	Brackets
	Braces
	// Fragment is an invisible group around what a macro matched. Its Text is the specifier, such as "expr".
	Fragment
)

// Token is a token tree: one token, or a delimited group.
type Token struct {
	Span
	Kind  TokenKind
	Joint bool // The next token follows without a space.
	Text  string
	Group *Group
}

// Group is the content of a delimited token tree.
type Group struct {
	Tokens []Token
	Parsed Node // What a built-in macro has already made of a Fragment, which then has no tokens.
}

// Ident is a name with its hygiene. A tuple's field is named by its number.
type Ident struct {
	Span
	Name string
}

// Is reports whether the token is this keyword or punctuation.
func (t *Token) Is(text string) bool {
	return t.Text == text && (t.Kind == PunctToken || t.Kind == IdentToken)
}

// IsIdent reports whether the token is an identifier or keyword.
func (t *Token) IsIdent() bool { return t.Kind == IdentToken || t.Kind == RawIdentToken }

// IsFragment reports whether the token is what a macro matched with this specifier.
func (t *Token) IsFragment(specifier string) bool { return t.Kind == Fragment && t.Text == specifier }

// IsDelimited reports whether the token is a group with visible delimiters.
func (t *Token) IsDelimited() bool { return t.Kind == Parens || t.Kind == Brackets || t.Kind == Braces }

// Unwrap removes any invisible groups that enclose all of the tokens.
func Unwrap(tokens []Token) []Token {
	for len(tokens) == 1 && tokens[0].Kind == Fragment {
		tokens = tokens[0].Group.Tokens
	}
	return tokens
}

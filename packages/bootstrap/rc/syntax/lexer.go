// The lexer turns a file into token trees.

package syntax

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

type lexer struct {
	text    string
	at      int
	base    Pos
	context Context
	fixed   *Span   // The span of every token, for text that is in no file.
	stack   []Token // The tokens of all groups that are still open.
}

// Lex reads a file.
func Lex(file *File, edition Edition) []Token {
	l := lexer{text: file.Text, base: file.base, context: RootContext(edition)}
	// A first line such as `#!/bin/sh` is skipped, but `#![…]` is an attribute.
	if strings.HasPrefix(l.text, "#!") {
		l.at = 2
		l.skipSpace()
		isAttribute := l.peek(0) == '['
		l.at = 0
		if !isAttribute {
			l.skipLine()
		}
	}
	return l.all()
}

// LexAt reads generated text, and gives all of its tokens one span.
func LexAt(text string, span Span) []Token {
	l := lexer{text: text, context: span.Context, fixed: &span}
	return l.all()
}

// spareStack saves each lexer from growing a stack of its own.
var spareStack []Token

func (l *lexer) all() []Token {
	l.stack = spareStack
	tokens := l.group(0)
	spareStack = l.stack
	return tokens
}

func (l *lexer) peek(ahead int) byte {
	if l.at+ahead < len(l.text) {
		return l.text[l.at+ahead]
	}
	return 0
}

func (l *lexer) since(start int) Span {
	if l.fixed != nil {
		return *l.fixed
	}
	return Span{l.base + Pos(start), l.base + Pos(l.at), l.context}
}

// group reads up to a closing delimiter, or up to the end if that is 0.
func (l *lexer) group(closing byte) []Token {
	first, opened := len(l.stack), l.at
	for l.skipSpace(); l.peek(0) != closing; {
		start, token := l.at, Token{}
		switch l.peek(0) {
		case '(':
			token.Kind, token.Group = Parens, l.delimited(')')
		case '[':
			token.Kind, token.Group = Brackets, l.delimited(']')
		case '{':
			token.Kind, token.Group = Braces, l.delimited('}')
		case 0, ')', ']', '}':
			Fail(l.since(opened), "the delimiters that follow are not balanced")
		default:
			token.Kind = l.token()
			token.Text = l.text[start:l.at]
			if token.Kind == RawIdentToken || token.Kind == LifetimeToken {
				token.Text = strings.Replace(token.Text, "r#", "", 1)
			}
		}
		end := l.at
		token.Span = l.since(start)
		l.skipSpace()
		token.Joint = l.at == end
		l.stack = append(l.stack, token)
	}
	tokens := slices.Clone(l.stack[first:])
	l.stack = l.stack[:first]
	return tokens
}

func (l *lexer) delimited(closing byte) *Group {
	l.at++
	group := &Group{Tokens: l.group(closing)}
	l.at++
	return group
}

// skipSpace passes white space and plain comments.
func (l *lexer) skipSpace() {
	for l.at < len(l.text) {
		switch c := l.text[l.at]; {
		case c == ' ' || '\t' <= c && c <= '\r':
			l.at++
		case c == '/' && l.peek(1) == '/' && !l.atDocComment():
			l.skipLine()
		case c == '/' && l.peek(1) == '*' && !l.atDocComment():
			l.skipBlockComment()
		case c >= utf8.RuneSelf:
			char, size := utf8.DecodeRuneInString(l.text[l.at:])
			if !unicode.Is(unicode.Pattern_White_Space, char) {
				return
			}
			l.at += size
		default:
			return
		}
	}
}

func (l *lexer) skipLine() {
	if length := strings.IndexByte(l.text[l.at:], '\n'); length >= 0 {
		l.at += length
	} else {
		l.at = len(l.text)
	}
}

func (l *lexer) skipBlockComment() {
	start := l.at
	for l.at += 2; l.peek(0) != '*' || l.peek(1) != '/'; {
		switch {
		case l.at == len(l.text):
			Fail(l.since(start), "the comment has no end")
		case l.peek(0) == '/' && l.peek(1) == '*':
			l.skipBlockComment()
		default:
			l.at++
		}
	}
	l.at += 2
}

// atDocComment recognizes `///`, `//!`, `/**` and `/*!`. Comments that begin with `////`, `/***` or `/**/` are plain.
func (l *lexer) atDocComment() bool {
	style := l.peek(1)
	return l.peek(0) == '/' && (style == '/' || style == '*') &&
		(l.peek(2) == '!' || l.peek(2) == style && l.peek(3) != style && l.peek(3) != '/')
}

// docComment passes a block comment, or consecutive line comments of one kind.
func (l *lexer) docComment() {
	if l.peek(1) == '*' {
		l.skipBlockComment()
		return
	}
	for opening := l.text[l.at : l.at+3]; ; {
		l.skipLine()
		end := l.at
		for l.at++; l.peek(0) == ' '; {
			l.at++
		}
		if !l.atDocComment() || !strings.HasPrefix(l.text[l.at:], opening) {
			l.at = end
			return
		}
	}
}

// token passes anything but a group.
func (l *lexer) token() TokenKind {
	switch c := l.peek(0); {
	case isDigit(c):
		return l.number()
	case isWordByte(c):
		return l.wordOrLiteral()
	case c == '"':
		return l.quoted()
	case c == '\'':
		return l.charOrLifetime()
	case c == '/' && l.atDocComment():
		l.docComment()
		return DocComment
	case c < ' ' || c == '\\' || c == '`':
		Fail(l.since(l.at), "unexpected character %q", c)
	}
	start := l.at
	for l.at++; l.at < len(l.text) && IsOperator(l.text[start:l.at+1]); {
		l.at++
	}
	return PunctToken
}

// IsOperator reports whether several punctuation characters form one token.
func IsOperator(text string) bool {
	switch text {
	case "::", "->", "=>", "<-", "==", "!=", "<=", ">=", "&&", "||", "<<", ">>", "..", "...", "..=",
		"+=", "-=", "*=", "/=", "%=", "^=", "&=", "|=", "<<=", ">>=":
		return true
	}
	return false
}

func isWordByte(c byte) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || c == '_' || isDigit(c) || c >= utf8.RuneSelf
}

func (l *lexer) word() string {
	rest := l.text[l.at:]
	for i, char := range rest {
		if !isWordByte(rest[i]) || char >= utf8.RuneSelf && unicode.Is(unicode.Pattern_White_Space, char) {
			rest = rest[:i]
			break
		}
		if char >= utf8.RuneSelf && !unicode.Is(alwaysNormal, char) {
			Fail(l.since(l.at), "the character %U in an identifier is not supported", char)
		}
	}
	l.at += len(rest)
	return rest
}

func (l *lexer) wordOrLiteral() TokenKind {
	word, next := l.word(), l.peek(0)
	if next != '"' && next != '\'' && next != '#' {
		return IdentToken
	}
	hasCStrings := contexts[l.context].edition >= 2021
	switch {
	case word == "r" && next == '#' && isWordByte(l.peek(1)):
		l.at++
		l.word()
		return RawIdentToken
	case next != '\'' && (word == "r" || word == "br" || word == "cr" && hasCStrings):
		return l.rawString()
	case word == "b" && next != '#', word == "c" && next == '"' && hasCStrings:
		return l.quoted()
	}
	return IdentToken
}

func (l *lexer) quoted() TokenKind {
	start := l.at
	for l.at++; l.peek(0) != l.text[start]; l.at++ {
		if l.at >= len(l.text) {
			Fail(l.since(start), "the literal has no end")
		} else if l.peek(0) == '\\' {
			l.at++
		}
	}
	l.at++
	l.word()
	return LiteralToken
}

func (l *lexer) rawString() TokenKind {
	hashes, rest, _ := strings.Cut(l.text[l.at:], `"`)
	_, rest, closed := strings.Cut(rest, `"`+hashes)
	if !closed {
		Fail(l.since(l.at), "the literal has no end")
	}
	l.at = len(l.text) - len(rest)
	l.word()
	return LiteralToken
}

func (l *lexer) charOrLifetime() TokenKind {
	_, size := utf8.DecodeRuneInString(l.text[l.at+1:])
	if !isWordByte(l.peek(1)) || l.peek(1+size) == '\'' {
		return l.quoted()
	}
	l.at++
	if l.word() == "r" && l.peek(0) == '#' && contexts[l.context].edition >= 2021 {
		l.at++
		l.word()
	}
	return LifetimeToken
}

func (l *lexer) number() TokenKind {
	digits := func() {
		for isDigit(l.peek(0)) || l.peek(0) == '_' {
			l.at++
		}
	}
	digits()
	// The dots of `1..2` and `1.max(2)` are not part of the number.
	if next := l.peek(1); l.peek(0) == '.' && next != '.' && (isDigit(next) || !isWordByte(next)) {
		l.at++
		digits()
	}
	if (l.peek(0) == 'e' || l.peek(0) == 'E') && (l.peek(1) == '+' || l.peek(1) == '-') {
		l.at += 2
	}
	l.word() // The digits after `0x` or of an exponent, and any suffix.
	return LiteralToken
}

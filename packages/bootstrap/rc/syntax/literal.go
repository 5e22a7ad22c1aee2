// The values of literals.

package syntax

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// DecodeLiteral returns the value of a literal token.
func DecodeLiteral(token *Token) *LitExpr {
	literal, text := &LitExpr{Span: token.Span, Kind: StrLit}, token.Text
	if isDigit(text[0]) {
		literal.decodeNumber(text)
		return literal
	}
	open := strings.IndexAny(text, `"'`)
	end := strings.LastIndexByte(text, text[open])
	literal.Text, literal.Suffix = text[open+1:end], strings.TrimLeft(text[end+1:], "#")
	if !strings.Contains(text[:open], "r") && strings.Contains(literal.Text, `\`) {
		literal.Text = unescape(token, literal.Text)
	}
	switch {
	case text[open] == '\'' && utf8.RuneCountInString(literal.Text) != 1:
		Fail(token, "%s is not one character", text)
	case text[0] == '\'':
		char, _ := utf8.DecodeRuneInString(literal.Text)
		literal.Kind, literal.Bits, literal.Text = CharLit, U128(uint64(char)), ""
	case text[open] == '\'':
		literal.Kind, literal.Bits, literal.Text = ByteLit, U128(uint64(literal.Text[0])), ""
	case text[0] == 'b':
		literal.Kind = ByteStrLit
	case text[0] == 'c':
		literal.Kind = CStrLit
	}
	return literal
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// digitValue returns the value of a hexadecimal digit, and 16 for any other byte.
func digitValue(c byte) uint64 {
	if isDigit(c) {
		return uint64(c - '0')
	} else if lower := c | 0x20; 'a' <= lower && lower <= 'f' {
		return uint64(lower-'a') + 10
	}
	return 16
}

// splitRadix separates a number's prefix from the rest.
func splitRadix(text string) (radix uint64, rest string) {
	switch text[:min(2, len(text))] {
	case "0x":
		return 16, text[2:]
	case "0o":
		return 8, text[2:]
	case "0b":
		return 2, text[2:]
	}
	return 10, text
}

func (l *LitExpr) decodeNumber(text string) {
	text = strings.ReplaceAll(text, "_", "")
	radix, rest := splitRadix(text)
	for ; rest != "" && digitValue(rest[0]) < radix; rest = rest[1:] {
		l.Bits = l.Bits.Mul(U128(radix)).Add(U128(digitValue(rest[0])))
	}
	l.Kind, l.Suffix = IntLit, rest
	if rest != "" && strings.Contains(".eEf", rest[:1]) {
		l.Suffix = strings.TrimLeft(rest, "0123456789.eE+-")
		l.Kind, l.Bits, l.Text = FloatLit, Uint128{}, strings.TrimSuffix(text, l.Suffix)
	}
}

// The letters that follow a backslash, and what they stand for.
const escapeLetters, escapedBytes = `nrt0\"'`, "\n\r\t\x00\\\"'"

func unescape(at Node, text string) string {
	hexadecimal := func(digits string) uint64 {
		value, err := strconv.ParseUint(strings.ReplaceAll(digits, "_", ""), 16, 32)
		if err != nil {
			Fail(at, "`%s` in an escape is not hexadecimal", digits)
		}
		return value
	}
	var out []byte
	for {
		plain, rest, _ := strings.Cut(text, `\`)
		out = append(out, plain...)
		if rest == "" {
			return string(out)
		}
		switch simple := strings.IndexByte(escapeLetters, rest[0]); {
		case simple >= 0:
			out, text = append(out, escapedBytes[simple]), rest[1:]
		case rest[0] == '\n':
			text = strings.TrimLeft(rest, " \t\n\r")
		case rest[0] == 'x' && len(rest) >= 3:
			out, text = append(out, byte(hexadecimal(rest[1:3]))), rest[3:]
		case strings.HasPrefix(rest, "u{"):
			digits, after, _ := strings.Cut(rest[2:], "}")
			out, text = utf8.AppendRune(out, rune(hexadecimal(digits))), after
		default:
			Fail(at, "unknown escape `\\%c`", rest[0])
		}
	}
}

// Quote writes a string literal.
func Quote(text string) string {
	out := []byte{'"'}
	for _, char := range text {
		if simple := strings.IndexRune(escapedBytes, char); simple >= 0 {
			out = append(out, '\\', escapeLetters[simple])
		} else if unicode.IsPrint(char) {
			out = utf8.AppendRune(out, char)
		} else {
			out = fmt.Appendf(out, `\u{%x}`, char)
		}
	}
	return string(append(out, '"'))
}

// QuoteBytes writes a byte string literal.
func QuoteBytes(text string) string {
	out := []byte(`b"`)
	for _, c := range []byte(text) {
		if c < ' ' || c > '~' || c == '"' || c == '\\' {
			out = fmt.Appendf(out, `\x%02x`, c)
		} else {
			out = append(out, c)
		}
	}
	return string(append(out, '"'))
}

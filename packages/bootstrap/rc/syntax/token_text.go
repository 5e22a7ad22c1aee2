// Writing tokens as text. The spacing follows rustc's, because `stringify!` shows it to programs.

package syntax

import "strings"

var delimiters = [...][2]string{Parens: {"(", ")"}, Brackets: {"[", "]"}, Braces: {"{", "}"}, Fragment: {}}

// TokensText writes tokens on one line.
func TokensText(tokens []Token) string {
	var out strings.Builder
	writeTokens(&out, tokens)
	return out.String()
}

func writeTokens(out *strings.Builder, tokens []Token) {
	for i := range tokens {
		token := &tokens[i]
		if i > 0 && needsSpace(&tokens[i-1], token) {
			out.WriteByte(' ')
		}
		switch {
		case token.Group != nil:
			content, padding := token.Group.Tokens, ""
			if token.Kind == Braces && len(content) > 0 && content[0].Lo != token.Lo+1 {
				padding = " "
			}
			out.WriteString(delimiters[token.Kind][0] + padding)
			writeTokens(out, content)
			out.WriteString(padding + delimiters[token.Kind][1])
		case token.Kind == RawIdentToken:
			out.WriteString("r#" + token.Text)
		case token.Kind == DocComment:
			out.WriteString(token.Text + "\n")
		default:
			out.WriteString(token.Text)
		}
	}
}

func needsSpace(left, right *Token) bool {
	switch {
	case left.Joint:
		return left.IsIdent() && right.IsIdent()
	case left.Kind == DocComment:
		return false
	case left.Is("."):
		return right.Kind == PunctToken
	case left.Is("$"):
		return !right.IsIdent()
	case left.Is("#"):
		return right.Kind != Brackets
	case right.isAny(",", ";", "."):
		return left.Kind == PunctToken
	case right.Is("!"):
		return !left.isName()
	case right.Kind == Parens:
		return !left.isName() && !left.isAny("fn", "Self", "pub")
	}
	return true
}

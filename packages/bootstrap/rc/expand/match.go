// Matching a declarative macro's input.
//
// A matcher becomes a graph of steps, which is searched with backtracking. rustc follows all paths at once, and rejects
// a call if that is ambiguous. So both find the same match in a valid program.

package expand

import (
	"slices"
	"strings"

	"rc/syntax"
)

type stepKind uint8

const (
	tokenStep    stepKind = iota
	groupStep             // Match a group's content with inner.
	variableStep          // Bind a fragment.
	repeatStep            // Begin a list for each variable of a repetition.
	choiceStep            // Go on with inner, or if that fails, with next.
	restStep              // Bind all remaining token trees at once.
)

// step is a state of the search. The nil step matches the end.
type step struct {
	kind        stepKind
	piece       *piece
	depth       int
	inner, next *step
}

// binding is what a variable has matched: a fragment, or for each repetition around the variable, a level of lists.
type binding struct {
	tokens []syntax.Token // A fragment. In a list that a restStep has matched, each token is an element.
	list   []binding
}

func (b binding) len() int { return len(b.tokens) + len(b.list) }

func (b binding) at(index int) binding {
	if b.list == nil {
		return binding{tokens: b.tokens[index : index+1]}
	}
	return b.list[index]
}

// compile returns steps that match the pieces and then go on with next.
func (r *rule) compile(pieces []piece, depth int, next *step) *step {
	for i := len(pieces) - 1; i >= 0; i-- {
		p := &pieces[i]
		s := &step{piece: p, depth: depth, next: next}
		switch {
		case p.kind == groupPiece:
			s.kind, s.inner = groupStep, r.compile(p.children, depth, nil)
		case p.kind == variablePiece:
			s.kind = variableStep
		case p.kind == repeatPiece && next == nil && r.repeatsTokenTrees(p):
			s.kind = restStep
		case p.kind == repeatPiece:
			s.kind, s.next = repeatStep, r.compileRepetition(p, depth+1, next)
		}
		next = s
	}
	return next
}

func (r *rule) compileRepetition(p *piece, depth int, next *step) *step {
	if p.operator == '?' {
		return &step{kind: choiceStep, inner: r.compile(p.children, depth, next), next: next}
	}
	again := &step{kind: choiceStep, next: next}
	body := r.compile(p.children, depth, again)
	again.inner = body
	if p.token != nil {
		again.inner = &step{kind: tokenStep, piece: p, next: body}
	}
	if p.operator == '+' {
		return body
	}
	return &step{kind: choiceStep, inner: body, next: next}
}

// matcher records the steps that bind something, so that a failed path is easy to undo.
type matcher struct {
	*rule
	trail []capture
}

type capture struct {
	step   *step
	tokens []syntax.Token
}

// applyRules returns the output of the first rule that matches.
func (c *Call) applyRules(kind Kind, input []syntax.Token) []syntax.Token {
	input = docsAsAttrs(input)
	m := matcher{trail: make([]capture, 0, 4)}
	for _, m.rule = range c.Macro.readRules() {
		m.trail = m.trail[:0]
		if m.kind == kind && m.run(m.matcher, syntax.NewCursor(input)) {
			return c.transcribe(m.rule, m.bindings())
		}
	}
	syntax.Fail(c, "no rule of the macro `%s` matches", c.Macro.Item.Name.Name)
	return nil
}

// run reports whether the steps match all of the input.
func (m *matcher) run(s *step, input syntax.Cursor) bool {
	for ; s != nil; s = s.next {
		switch s.kind {
		case tokenStep, groupStep:
			token := input.Next()
			if token.Kind != s.piece.token.Kind || token.Text != s.piece.token.Text ||
				s.kind == groupStep && !m.run(s.inner, syntax.NewCursor(docsAsAttrs(token.Group.Tokens))) {
				return false
			}
		case variableStep:
			specifier := m.variables[s.piece.variables[0]].specifier
			if !input.Token.Begins(specifier) {
				return false
			}
			m.trail = append(m.trail, capture{s, input.SkipFragment(specifier)})
		case repeatStep:
			m.trail = append(m.trail, capture{step: s})
		case choiceStep:
			length := len(m.trail)
			if m.run(s.inner, input) {
				return true
			}
			m.trail = m.trail[:length]
		case restStep:
			if input.AtEnd() && s.piece.operator == '+' {
				return false
			}
			m.trail = append(m.trail, capture{s, input.Rest()})
		}
	}
	return input.AtEnd()
}

// bindings replays the trail of a match. Each capture adds an element to the latest list at its depth.
func (m *matcher) bindings() []binding {
	bindings := make([]binding, len(m.variables))
	for _, captured := range m.trail {
		for _, variable := range captured.step.piece.variables {
			b := &bindings[variable]
			for depth := captured.step.depth; depth > 0; depth-- {
				if depth == 1 {
					b.list = append(b.list, binding{})
				}
				b = &b.list[len(b.list)-1]
			}
			b.tokens = captured.tokens
		}
	}
	return bindings
}

// docsAsAttrs rewrites doc comments as macros see them: as one `#[doc = r"…"]` for each line or block.
func docsAsAttrs(tokens []syntax.Token) []syntax.Token {
	if !slices.ContainsFunc(tokens, func(token syntax.Token) bool { return token.Kind == syntax.DocComment }) {
		return tokens
	}
	var out []syntax.Token
	for _, token := range tokens {
		switch {
		case token.Kind != syntax.DocComment:
			out = append(out, token)
		case token.Text[1] == '*':
			out = appendDocAttr(out, token.Span, strings.TrimSuffix(token.Text, "*/"))
		default:
			for line := range strings.SplitSeq(token.Text, "\n") {
				out = appendDocAttr(out, token.Span, strings.TrimLeft(line, " "))
			}
		}
	}
	return out
}

func appendDocAttr(out []syntax.Token, span syntax.Span, comment string) []syntax.Token {
	out = append(out, syntax.Token{Span: span, Kind: syntax.PunctToken, Joint: true, Text: "#"})
	if comment[2] == '!' {
		out = append(out, syntax.Token{Span: span, Kind: syntax.PunctToken, Joint: true, Text: "!"})
	}
	closing := `"`
	for strings.Contains(comment, closing) {
		closing += "#"
	}
	return append(out, group(span, syntax.Brackets, []syntax.Token{
		{Span: span, Kind: syntax.IdentToken, Text: "doc"},
		{Span: span, Kind: syntax.PunctToken, Text: "="},
		{Span: span, Kind: syntax.LiteralToken, Text: "r" + closing[1:] + `"` + comment[3:] + closing},
	}))
}

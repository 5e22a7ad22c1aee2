// Writing the body of a declarative macro's rule, with its variables replaced.

package expand

import (
	"slices"
	"strconv"

	"rc/syntax"
)

type transcriber struct {
	*Call
	rule           *rule
	bindings       []binding
	rounds         []round        // One for each repetition that is being written, the outermost first.
	before, marked syntax.Context // The context of the last token, without and with the mark.
}

type round struct{ index, count int }

func (c *Call) transcribe(r *rule, bindings []binding) []syntax.Token {
	t := transcriber{Call: c, rule: r, bindings: bindings}
	return t.write(make([]syntax.Token, 0, len(r.body)), r.body)
}

// mark returns a token of the macro's body with the mark of this expansion. Most have the context of the one before.
func (t *transcriber) mark(written *syntax.Token) syntax.Token {
	token := *written
	if token.Context != t.before || t.marked == 0 {
		t.before, t.marked = token.Context, t.Expansion.Mark(token.Context, t.Macro.transparency)
	}
	token.Context = t.marked
	// rustc forgets the spacing of a macro's body. rc needs it for the messages of `assert!`, but not after separators.
	token.Joint = token.Joint && !token.Is(",") && !token.Is(";")
	return token
}

// markDeeply marks a token, and all inside it: a fragment that an outer macro has put into this one's body.
func (t *transcriber) markDeeply(written *syntax.Token) syntax.Token {
	token := t.mark(written)
	if token.Group != nil {
		token.Group = &syntax.Group{Tokens: slices.Clone(token.Group.Tokens)}
		for i := range token.Group.Tokens {
			token.Group.Tokens[i] = t.markDeeply(&token.Group.Tokens[i])
		}
	}
	return token
}

func (t *transcriber) write(out []syntax.Token, pieces []piece) []syntax.Token {
	for i := range pieces {
		switch p := &pieces[i]; p.kind {
		case tokenPiece:
			out = append(out, t.markDeeply(p.token))
		case groupPiece:
			token := t.mark(p.token)
			token.Group = &syntax.Group{Tokens: t.write(make([]syntax.Token, 0, len(p.children)), p.children)}
			out = append(out, token)
		case variablePiece:
			out = append(out, t.variable(p))
		case repeatPiece:
			out = t.repeat(out, p)
		case functionPiece:
			if p.token.Text != "ignore" {
				out = append(out, t.function(p))
			}
		case docPiece:
			if t.Config.KeepDocs {
				out = t.write(out, p.children)
			}
		}
	}
	return out
}

// current returns a variable's binding in this round, and how many levels of lists it still has.
func (t *transcriber) current(variable int) (b binding, depth int) {
	b, depth = t.bindings[variable], t.rule.variables[variable].depth
	for _, round := range t.rounds[:min(depth, len(t.rounds))] {
		b, depth = b.at(round.index), depth-1
	}
	return b, depth
}

func (t *transcriber) variable(p *piece) syntax.Token {
	b, depth := t.current(p.variables[0])
	if depth > 0 {
		syntax.Fail(p.token, "the variable is still repeating at this depth")
	}
	specifier := t.rule.variables[p.variables[0]].specifier
	switch specifier {
	case "tt":
		return b.tokens[0]
	case "ident", "lifetime":
		token := b.tokens[0]
		token.Joint = false
		return token
	case "expr_2021":
		specifier = "expr"
	case "pat_param":
		specifier = "pat"
	}
	// Any other fragment stays one token, which another macro cannot take apart.
	token := t.mark(p.token)
	token.Kind, token.Text = syntax.Fragment, specifier
	if len(b.tokens) == 1 && b.tokens[0].IsFragment(specifier) {
		token.Group = b.tokens[0].Group
	} else {
		token.Group = &syntax.Group{Tokens: b.tokens}
	}
	return token
}

func (t *transcriber) repeat(out []syntax.Token, p *piece) []syntax.Token {
	count := -1
	for _, variable := range p.variables {
		switch b, depth := t.current(variable); {
		case depth == 0:
		case b.list == nil && t.rule.repeatsTokenTrees(p):
			return append(out, b.tokens...)
		case count >= 0 && count != b.len():
			syntax.Fail(t, "the variables of one repetition repeat %d and %d times", count, b.len())
		default:
			count = b.len()
		}
	}
	if count < 0 {
		syntax.Fail(t, "a repetition has no variable that repeats at its depth")
	}
	out = slices.Grow(out, count*len(p.children))
	for index := range count {
		if index > 0 && p.token != nil {
			separator := t.mark(p.token)
			separator.Joint = false
			out = append(out, separator)
		}
		t.rounds = append(t.rounds, round{index, count})
		out = t.write(out, p.children)
		t.rounds = t.rounds[:len(t.rounds)-1]
	}
	return out
}

// function evaluates `${concat(…)}`, `${count($name, depth)}`, `${index(depth)}` or `${len(depth)}`.
func (t *transcriber) function(p *piece) syntax.Token {
	token, outward, number := t.mark(p.token), 0, 0
	if last := len(p.children) - 1; last >= 0 && p.children[last].kind == tokenPiece {
		outward, _ = strconv.Atoi(p.children[last].token.Text)
	}
	switch level := len(t.rounds) - 1 - outward; {
	case token.Text == "concat":
		token.Text = ""
		for _, part := range syntax.ParseMetas(t.write(nil, p.children)) {
			if text := part.Tokens[0].Text; text[0] >= '0' && text[0] <= '9' {
				token.Text += text // A number keeps its leading zeros.
			} else {
				token.Text += part.Name + part.Value
			}
		}
		return token
	case token.Text == "count" && len(p.children) > 0 && p.children[0].kind == variablePiece:
		b, depth := t.current(p.children[0].variables[0])
		number = b.count(depth - outward)
	case token.Text == "index" && level >= 0:
		number = t.rounds[level].index
	case token.Text == "len" && level >= 0:
		number = t.rounds[level].count
	default:
		syntax.Fail(token, "cannot evaluate `${%s(…)}`", token.Text)
	}
	token.Kind, token.Text = syntax.LiteralToken, strconv.Itoa(number)
	return token
}

// count returns the number of elements that are this many levels down.
func (b binding) count(depth int) (total int) {
	if depth <= 1 {
		return b.len()
	}
	for _, element := range b.list {
		total += element.count(depth - 1)
	}
	return total
}

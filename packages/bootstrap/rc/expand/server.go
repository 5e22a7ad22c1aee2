// The client of the program that runs procedural macros. rust/macro_server/wire.rs defines what the two exchange.

package expand

import (
	"bufio"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"rc/syntax"
)

// Server is a connection to the macro server.
type Server struct {
	answers  *bufio.Reader
	requests *bufio.Writer
	greeting []record
}

type procedural struct {
	server *Server
	crate  string
	kind   Kind
}

type record struct {
	tag            byte
	place, context int
	text           string
}

const (
	endTag    = ')'
	kindTags  = "bad"  // By Kind.
	groupTags = "([{0" // By token kind, from Parens on.
)

// Connect reads a server's greeting.
func Connect(answers io.Reader, requests io.Writer) (*Server, error) {
	s := &Server{answers: bufio.NewReader(answers), requests: bufio.NewWriter(requests)}
	for {
		r, err := s.read()
		if err != nil || r.tag == endTag {
			return s, err
		}
		s.greeting = append(s.greeting, r)
	}
}

// Macros returns the macros of a crate.
func (s *Server) Macros(crate string, edition syntax.Edition) (macros []*Macro) {
	span := syntax.Span{Context: syntax.RootContext(edition)}
	for _, r := range s.greeting {
		if words := strings.Fields(r.text); len(words) >= 2 && words[0] == crate {
			macros = append(macros, &Macro{
				Item:       &syntax.Item{Span: span, Name: syntax.Ident{Span: span, Name: words[1]}},
				Helpers:    words[2:],
				procedural: &procedural{s, crate, Kind(strings.IndexByte(kindTags, r.tag))},
			})
		}
	}
	return macros
}

// read reads `TAG PLACE CONTEXT LENGTH TEXT` and its newline.
func (s *Server) read() (record, error) {
	field, err := s.answers.ReadSlice(' ')
	if err != nil {
		return record{}, stopped(err)
	}
	r, length := record{tag: field[0]}, 0
	for _, number := range []*int{&r.place, &r.context, &length} {
		if field, err = s.answers.ReadSlice(' '); err != nil {
			return record{}, stopped(err)
		}
		if *number, err = strconv.Atoi(string(field[:len(field)-1])); err != nil || *number < 0 {
			return record{}, fmt.Errorf("the macro server sent %q for a number", field)
		}
	}
	text := make([]byte, length+1)
	if _, err := io.ReadFull(s.answers, text); err != nil {
		return record{}, stopped(err)
	}
	r.text = string(text[:length])
	return r, nil
}

func stopped(cause error) error { return fmt.Errorf("the macro server stopped: %w", cause) }

// write leaves any error to the Flush that ends the request.
func (s *Server) write(tag byte, span int, text string) {
	fmt.Fprintf(s.requests, "%c %d %d %d %s\n", tag, span, span, len(text), text)
}

// exchange is one request and its answer.
type exchange struct {
	*Server
	call *Call
	sent []syntax.Token // Indexed by the numbers that stand for spans.
}

func (c *Call) runProcedural(args, input []syntax.Token) []syntax.Token {
	e := exchange{Server: c.Macro.procedural.server, call: c}
	// The first three spans are the call site, the mixed site and the definition site.
	for _, transparency := range []syntax.Transparency{syntax.Transparent, syntax.SemiOpaque, syntax.Opaque} {
		site := c.Where()
		site.Context = c.Expansion.Mark(0, transparency)
		e.sent = append(e.sent, syntax.Token{Span: site})
	}
	for _, name := range slices.Sorted(maps.Keys(c.Config.Env)) {
		e.write('e', 0, name+"="+c.Config.Env[name])
	}
	e.write('m', 0, c.Macro.procedural.crate+" "+c.Macro.Item.Name.Name)
	e.send(args)
	e.send(input)
	if err := e.requests.Flush(); err != nil {
		syntax.Fail(c, "%v", stopped(err))
	}
	output := e.receive()
	// The wire loses the spacing that `stringify!` shows. As in rustc, input that comes back untouched keeps it.
	if sameTokens(input, output) {
		return input
	}
	return output
}

func sameTokens(sent, received []syntax.Token) bool {
	return slices.EqualFunc(docsAsAttrs(sent), received, func(a, b syntax.Token) bool {
		return a.Kind == b.Kind && a.Text == b.Text && a.Span == b.Span &&
			(a.Group == nil || sameTokens(a.Group.Tokens, b.Group.Tokens))
	})
}

func (e *exchange) send(tokens []syntax.Token) {
	tokens = docsAsAttrs(tokens)
	for i, token := range tokens {
		span := len(e.sent)
		e.sent = append(e.sent, token)
		switch token.Kind {
		case syntax.IdentToken:
			e.write('i', span, token.Text)
		case syntax.RawIdentToken:
			e.write('r', span, token.Text)
		case syntax.LiteralToken:
			e.write('l', span, token.Text)
		case syntax.LifetimeToken:
			e.write('j', span, "'")
			e.write('i', span, token.Text[1:])
		case syntax.PunctToken:
			// Tokens that a macro has put side by side must not come back as one.
			joint := i+1 < len(tokens) && tokens[i+1].Kind == syntax.PunctToken && tokens[i+1].Lo == token.Hi
			for j := range len(token.Text) {
				if j+1 < len(token.Text) || joint && token.Joint {
					e.write('j', span, token.Text[j:j+1])
				} else {
					e.write('p', span, token.Text[j:])
				}
			}
		default:
			e.write(groupTags[token.Kind-syntax.Parens], span, "")
			e.send(token.Group.Tokens)
		}
	}
	e.write(endTag, 0, "")
}

func (e *exchange) receive() (tokens []syntax.Token) {
	for {
		r, err := e.read()
		if err != nil {
			syntax.Fail(e.call, "%v", err)
		} else if max(r.place, r.context) >= len(e.sent) {
			syntax.Fail(e.call, "the macro server sent an unknown span")
		}
		origin := e.sent[r.place]
		token := syntax.Token{Span: origin.Span, Text: r.text, Joint: r.tag == 'j'}
		token.Context = e.sent[r.context].Context
		switch r.tag {
		case endTag:
			return tokens
		case 'i':
			token.Kind = syntax.IdentToken
		case 'r':
			token.Kind = syntax.RawIdentToken
		case 'l':
			token.Kind = syntax.LiteralToken
		case 'p', 'j':
			token.Kind = syntax.PunctToken
		case '(', '[', '{':
			token = group(token.Span, syntax.Parens+syntax.TokenKind(strings.IndexByte(groupTags, r.tag)), e.receive())
		case '0':
			// An invisible group counts only if it is a fragment that the macro has passed on.
			content := e.receive()
			if origin.Kind != syntax.Fragment {
				tokens = append(tokens, content...)
				continue
			}
			token.Kind, token.Text, token.Group = origin.Kind, origin.Text, &syntax.Group{Tokens: content}
		default:
			syntax.Fail(e.call, "the macro server sent the unknown tag %q", r.tag)
		}
		tokens = appendGlued(tokens, token)
	}
}

// appendGlued puts operators and lifetimes together again.
func appendGlued(tokens []syntax.Token, next syntax.Token) []syntax.Token {
	if len(tokens) == 0 || !tokens[len(tokens)-1].Joint {
		return append(tokens, next)
	}
	last := &tokens[len(tokens)-1]
	if last.Is("'") && next.IsIdent() {
		last.Kind, last.Span = syntax.LifetimeToken, next.Span
	} else if next.Kind != syntax.PunctToken || !syntax.IsOperator(last.Text+next.Text) {
		return append(tokens, next)
	}
	last.Text, last.Joint = last.Text+next.Text, next.Joint
	return tokens
}

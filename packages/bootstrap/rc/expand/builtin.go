// The built-in function-like macros, apart from `format_args!`.

package expand

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"rc/syntax"
)

func (c *Call) builtin(input []syntax.Token, role syntax.Role) []syntax.Token {
	switch name := c.Macro.Builtin; name {
	case "format_args", "const_format_args", "format_args_nl":
		return []syntax.Token{parsed("expr", c.formatArgs(input))}
	case "core_panic", "std_panic":
		return c.byEdition("panic", input)
	case "unreachable":
		return c.byEdition(name, input)
	case "assert":
		return c.assert(input)
	case "cfg":
		return c.quote(strconv.FormatBool(c.Config.firstHolds(c, syntax.ParseMetas(input))))
	case "cfg_select":
		return c.cfgSelect(input)
	case "stringify":
		return c.literal(syntax.StrLit, syntax.TokensText(input))
	case "concat":
		return c.concat(input)
	case "concat_bytes":
		array := c.parser([]syntax.Token{group(c.Where(), syntax.Brackets, input)}).Expr()
		return c.literal(syntax.ByteStrLit, c.bytes(array))
	case "trace_macros", "log_syntax":
		// They only make rustc print something.
		if role == syntax.ExprRole {
			return c.quote("()")
		}
		return nil
	case "env", "option_env":
		return c.env(c.text(c.parser(input).Expr()))
	case "file":
		return c.literal(syntax.StrLit, c.position().File)
	case "line":
		return c.quote(strconv.Itoa(c.position().Line) + "u32")
	case "column":
		return c.quote(strconv.Itoa(c.position().Column) + "u32")
	case "module_path":
		return c.literal(syntax.StrLit, c.Site.ModulePath())
	case "include", "include_str", "include_bytes":
		return c.include(c.text(c.parser(input).Expr()))
	case "pattern_type":
		return c.patternType(input)
	case "asm", "naked_asm":
		return []syntax.Token{parsed("expr", &syntax.UnsupportedExpr{Span: c.span(), What: "inline assembly"})}
	case "compile_error":
		syntax.Fail(c, "%s", c.text(c.parser(input).Expr()))
	}
	c.unsupported()
	return nil
}

func (c *Call) unsupported() {
	syntax.Fail(c, "this use of the macro `%s` is not supported", c.Macro.Item.Name.Name)
}

func (c *Call) position() syntax.Position { return c.Where().CallSite().Lo.Position() }

func (c *Call) literal(kind syntax.LitKind, text string) []syntax.Token {
	return []syntax.Token{parsed("literal", &syntax.LitExpr{Span: c.span(), Kind: kind, Text: text})}
}

// text returns the value of an argument that must expand to a string literal.
func (c *Call) text(arg syntax.Expr) string {
	literal, ok := c.Site.Expand(arg).(*syntax.LitExpr)
	if !ok || literal.Kind != syntax.StrLit {
		syntax.Fail(arg, "expected a string literal")
	}
	return literal.Text
}

// panicEdition chooses between the two forms of `panic!`. The edition is that of the first caller that is not a
// library macro with `edition_panic`, such as `debug_assert!`.
func (c *Call) panicEdition() string {
	span := c.Where()
	for span.FromExpansion() &&
		span.Context.Expansion().Macro.Attrs.HasWord("allow_internal_unstable", "edition_panic") {
		span = span.Context.Expansion().Call
	}
	if span.Edition() >= 2021 {
		return "2021"
	}
	return "2015"
}

func (c *Call) byEdition(name string, input []syntax.Token) []syntax.Token {
	path := syntax.NewPath(c.span(), "$crate", "panic", name+"_"+c.panicEdition())
	call := &syntax.MacroCall{Span: path.Span, Path: path, Args: group(path.Span, syntax.Parens, input)}
	return []syntax.Token{parsed("expr", call)}
}

func (c *Call) assert(input []syntax.Token) []syntax.Token {
	p := c.parser(input)
	start := p.Cursor
	condition := parsed("expr", p.Expr())
	written := p.TokensSince(start)
	p.Eat(",")
	switch {
	case p.AtEnd():
		message := c.literal(syntax.StrLit, "assertion failed: "+syntax.TokensText(written))
		return c.quote("if !$0 { $crate::panicking::panic($1) }", condition, message[0])
	case c.panicEdition() == "2021":
		return c.quote("if !$0 { $1 }", condition, c.byEdition("panic", p.Rest())[0])
	}
	// Older editions use whichever `panic!` is in scope.
	name := identToken(syntax.Ident{Span: c.Where(), Name: "panic"})
	return c.quote("if !$0 { $1!$2 }", condition, name, group(c.Where(), syntax.Parens, p.Rest()))
}

func (c *Call) cfgSelect(input []syntax.Token) []syntax.Token {
	for p := c.parser(input); !p.AtEnd(); p.Eat(",") {
		chosen := p.Eat("_") || c.Config.firstHolds(c, syntax.ParseMetas(p.SkipFragment("meta")))
		var body []syntax.Token
		p.Expect("=>")
		if p.Token.Kind == syntax.Braces {
			body = p.Next().Group.Tokens
		} else {
			body = p.SkipFragment("expr")
		}
		if chosen {
			return body
		}
	}
	syntax.Fail(c, "no condition of this `cfg_select!` holds")
	return nil
}

func (c *Call) concat(input []syntax.Token) []syntax.Token {
	var text strings.Builder
	for p := c.parser(input); !p.AtEnd(); p.Eat(",") {
		arg := c.Site.Expand(p.Expr())
		if negated, ok := arg.(*syntax.UnaryExpr); ok && negated.Op == syntax.Neg {
			text.WriteByte('-')
			arg = negated.Operand
		}
		switch literal, ok := arg.(*syntax.LitExpr); {
		case !ok:
			syntax.Fail(arg, "expected a literal")
		case literal.Kind == syntax.BoolLit:
			text.WriteString(strconv.FormatBool(!literal.Bits.IsZero()))
		case literal.Kind == syntax.IntLit:
			text.WriteString(literal.Bits.String())
		case literal.Kind == syntax.CharLit:
			text.WriteRune(rune(literal.Bits.Lo))
		default:
			text.WriteString(literal.Text)
		}
	}
	return c.literal(syntax.StrLit, text.String())
}

// bytes returns the value of an argument of `concat_bytes!`.
func (c *Call) bytes(arg syntax.Expr) (text string) {
	switch arg := c.Site.Expand(arg).(type) {
	case *syntax.LitExpr:
		if arg.Kind == syntax.ByteStrLit {
			return arg.Text
		}
		return string([]byte{byte(arg.Bits.Lo)})
	case *syntax.ArrayExpr:
		for _, elem := range arg.Elems {
			text += c.bytes(elem)
		}
		return text
	case *syntax.RepeatExpr:
		if count, ok := arg.Len.Value.(*syntax.LitExpr); ok {
			return strings.Repeat(c.bytes(arg.Elem), int(count.Bits.Lo))
		}
	}
	syntax.Fail(arg, "expected literal bytes")
	return ""
}

// env sees only the crate's own variables, so that the output does not depend on rc's environment.
func (c *Call) env(name string) []syntax.Token {
	value, isSet := c.Config.Env[name]
	switch optional := c.Macro.Builtin == "option_env"; {
	case optional && isSet:
		return c.quote("$crate::option::Option::Some($0)", c.literal(syntax.StrLit, value)...)
	case optional:
		return c.quote("$crate::option::Option::None::<&'static str>")
	case !isSet:
		syntax.Fail(c, "the crate's environment has no variable %s", name)
	}
	return c.literal(syntax.StrLit, value)
}

func (c *Call) include(path string) []syntax.Token {
	if !filepath.IsAbs(path) {
		path = filepath.Join(filepath.Dir(c.position().File), path)
	}
	switch text := ReadFile(c, path); c.Macro.Builtin {
	case "include_str":
		return c.literal(syntax.StrLit, text)
	case "include_bytes":
		return c.literal(syntax.ByteStrLit, text)
	default:
		c.Included = path
		return syntax.Lex(syntax.AddFile(path, text), c.Config.Edition)
	}
}

// ReadFile reads a file that the source names at some place.
func ReadFile(at syntax.Node, path string) string {
	text, err := os.ReadFile(path)
	if err != nil {
		syntax.Fail(at, "%v", err)
	}
	return string(text)
}

func (c *Call) patternType(input []syntax.Token) []syntax.Token {
	p := c.parser(input)
	result := &syntax.PatternType{Span: c.span(), Base: p.Type()}
	p.Expect("is")
	result.NotNull = p.Eat("!")
	if result.NotNull {
		p.Expect("null")
	} else {
		result.Ranges = validRanges(p.Pat())
	}
	return []syntax.Token{parsed("ty", result)}
}

func validRanges(pat syntax.Pat) (ranges []syntax.ValidRange) {
	constant := func(end syntax.Expr) *syntax.AnonConst {
		if end == nil {
			return nil
		}
		return &syntax.AnonConst{Span: end.Where(), Value: end}
	}
	switch pat := pat.(type) {
	case *syntax.RangePat:
		return []syntax.ValidRange{{Lo: constant(pat.Lo), Hi: constant(pat.Hi), Inclusive: pat.Inclusive}}
	case *syntax.OrPat:
		for _, alternative := range pat.Alternatives {
			ranges = append(ranges, validRanges(alternative)...)
		}
	default:
		syntax.Fail(pat, "expected a range")
	}
	return ranges
}

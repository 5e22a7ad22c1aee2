// Reading the input of `format_args!`.

package expand

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"rc/syntax"
)

// Format is a call of `format_args!` that has been read. It stays in this form until its parent is known not to be
// another such call, into which it would be merged.
type Format struct {
	syntax.Span
	literal syntax.Span
	parts   []formatPart
	args    []*formatArg
	isConst bool // No argument was written.
}

type formatArg struct {
	name  string
	value syntax.Expr
}

// formatPart is text, or a placeholder if it has an argument.
type formatPart struct {
	text        string
	arg         *formatArg
	constructor string // The function of `core::fmt::rt::Argument` for the placeholder's trait.
	flags       uint32
	counts      [2]formatCount // The width and the precision.
}

type formatCount struct {
	value int
	arg   *formatArg
}

// The flags of `core::fmt::FormattingOptions`. The fill character is below them, and the alignment above.
const (
	plusFlag uint32 = 1 << (21 + iota)
	minusFlag
	alternateFlag
	zeroFlag
	lowerHexFlag
	upperHexFlag
	widthFlag
	precisionFlag
	alignmentUnit
	defaultFlags = 3*alignmentUnit | ' '
)

var formatTraits = map[string]struct {
	constructor string
	flag        uint32
}{
	"": {"new_display", 0}, "?": {"new_debug", 0}, "x?": {"new_debug", lowerHexFlag}, "X?": {"new_debug", upperHexFlag},
	"x": {"new_lower_hex", 0}, "X": {"new_upper_hex", 0}, "o": {"new_octal", 0}, "b": {"new_binary", 0},
	"e": {"new_lower_exp", 0}, "E": {"new_upper_exp", 0}, "p": {"new_pointer", 0},
}

func (c *Call) formatArgs(input []syntax.Token) *Format {
	p := c.parser(input)
	template := c.Site.Expand(p.Expr())
	f := &Format{Span: c.span(), literal: template.Where()}
	for p.Eat(",") && !p.AtEnd() {
		arg := &formatArg{}
		if p.Token.IsIdent() && p.Peek(1).Is("=") {
			arg.name = p.Next().Text
			p.Next()
		}
		arg.value, f.args = p.Expr(), append(f.args, arg)
		inner := peel(&arg.value)
		*inner = c.Site.Expand(*inner)
	}
	p.Finish()
	reader := formatReader{Format: f, rest: c.text(template)}
	if c.Macro.Builtin == "format_args_nl" {
		reader.rest += "\n"
	}
	for reader.rest != "" {
		f.parts = append(f.parts, reader.part())
	}
	f.isConst = len(f.args) == 0
	return f
}

// peel returns the expression inside any parentheses and borrows.
func peel(expr *syntax.Expr) *syntax.Expr {
	switch outer := (*expr).(type) {
	case *syntax.ParenExpr:
		return peel(&outer.Expr)
	case *syntax.BorrowExpr:
		if !outer.Raw {
			return peel(&outer.Operand)
		}
	}
	return expr
}

type formatReader struct {
	*Format
	rest string
	next int // The argument of the next `{}`.
}

func (r *formatReader) eat(text string) (found bool) {
	r.rest, found = strings.CutPrefix(r.rest, text)
	return found
}

func (r *formatReader) take(accept func(rune) bool) string {
	before := r.rest
	r.rest = strings.TrimLeftFunc(before, accept)
	return before[:len(before)-len(r.rest)]
}

func (r *formatReader) word() string {
	if digits := r.take(unicode.IsDigit); digits != "" {
		return digits
	}
	return r.take(func(char rune) bool { return char == '_' || unicode.In(char, unicode.L, unicode.N, unicode.M) })
}

func (r *formatReader) part() formatPart {
	switch {
	case r.eat("{{"):
		return formatPart{text: "{"}
	case r.eat("}}"):
		return formatPart{text: "}"}
	case r.eat("{"):
		return r.placeholder()
	case r.eat("}"):
		syntax.Fail(r.literal, "the format string has an unmatched `}`")
	}
	return formatPart{text: r.take(func(char rune) bool { return char != '{' && char != '}' })}
}

func (r *formatReader) placeholder() formatPart {
	part := formatPart{flags: defaultFlags}
	if name := r.word(); name != "" {
		part.arg = r.argument(name)
	}
	r.take(unicode.IsSpace)
	if r.eat(":") {
		r.options(&part)
	}
	// A precision of `.*` takes its argument first.
	if part.arg == nil {
		part.arg = r.nextArgument()
	}
	name, rest, closed := strings.Cut(r.rest, "}")
	trait, known := formatTraits[strings.TrimSpace(name)]
	if !closed || !known {
		syntax.Fail(r.literal, "the format string has an invalid placeholder")
	}
	r.rest, part.constructor, part.flags = rest, trait.constructor, part.flags|trait.flag
	return part
}

func (r *formatReader) options(part *formatPart) {
	const alignments = "<>^"
	fill, size := utf8.DecodeRuneInString(r.rest)
	if strings.IndexAny(r.rest[size:], alignments) != 0 {
		fill, size = ' ', 0
	}
	if strings.IndexAny(r.rest[size:], alignments) == 0 {
		part.flags = uint32(fill) | uint32(strings.IndexByte(alignments, r.rest[size]))*alignmentUnit
		r.rest = r.rest[size+1:]
	}
	set := func(flag uint32, present bool) {
		if present {
			part.flags |= flag
		}
	}
	set(plusFlag, r.eat("+"))
	set(minusFlag, r.eat("-"))
	set(alternateFlag, r.eat("#"))
	set(zeroFlag, !strings.HasPrefix(r.rest, "0$") && r.eat("0"))
	set(widthFlag, r.count(&part.counts[0]))
	set(precisionFlag, r.eat(".") && r.count(&part.counts[1]))
}

func (r *formatReader) count(count *formatCount) bool {
	before := r.rest
	word := r.word()
	switch value, err := strconv.Atoi(word); {
	case r.eat("*"):
		count.arg = r.nextArgument()
	case r.eat("$"):
		count.arg = r.argument(word)
	case err == nil:
		count.value = value
	default:
		r.rest = before
		return false
	}
	return true
}

func (r *formatReader) nextArgument() *formatArg {
	r.next++
	return r.argument(strconv.Itoa(r.next - 1))
}

// argument finds an argument by its number or name. An unknown name is a variable, with the hygiene of the string.
func (r *formatReader) argument(name string) *formatArg {
	index, err := strconv.Atoi(name)
	if err != nil {
		index = slices.IndexFunc(r.args, func(arg *formatArg) bool { return arg.name == name })
	}
	if index >= len(r.args) {
		syntax.Fail(r.literal, "the format string has no argument %d", index)
	} else if index < 0 {
		index, r.args = len(r.args), append(r.args, &formatArg{name, pathExpr(r.literal, name)})
	}
	return r.args[index]
}

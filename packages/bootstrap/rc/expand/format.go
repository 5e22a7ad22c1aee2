// Lowering `format_args!` to calls of `core::fmt`. The comment on `core::fmt::Arguments` defines the template's bytes.

package expand

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"
	"strconv"
	"unicode/utf8"

	"rc/syntax"
)

// The first byte of a part of a template. The bits for the precision follow those for the width.
const (
	longText        = 0x80
	placeholderByte = 0xC0
	hasFlags        = 1 << 0
	hasCount        = 1 << 1
	hasPosition     = 1 << 3
	countIsArgument = 1 << 4
)

// simplify merges nested calls and literal arguments into the text, as rustc does. `Arguments::as_str` shows that.
func (f *Format) simplify() {
	for i := 0; i < len(f.parts); i++ {
		part := f.parts[i]
		if part.constructor != "new_display" && part.constructor != "new_debug" {
			continue
		}
		switch inner := (*peel(&part.arg.value)).(type) {
		case *Format:
			if index := slices.Index(f.args, part.arg); f.uses(part.arg) == 1 {
				f.args = slices.Replace(f.args, index, index+1, inner.args...)
				f.parts = slices.Replace(f.parts, i, i+1, inner.parts...)
				i--
			}
		case *syntax.LitExpr:
			if text, ok := displayed(inner); ok && part.constructor == "new_display" && part.flags == defaultFlags {
				f.parts[i] = formatPart{text: text}
				if f.uses(part.arg) == 0 {
					f.args = slices.DeleteFunc(f.args, func(arg *formatArg) bool { return arg == part.arg })
				}
			}
		}
	}
}

func (f *Format) uses(arg *formatArg) (count int) {
	for _, part := range f.parts {
		if part.arg == arg || part.counts[0].arg == arg || part.counts[1].arg == arg {
			count++
		}
	}
	return count
}

// displayed returns the text of a string, or of an integer that fits its type.
func displayed(literal *syntax.LitExpr) (string, bool) {
	if literal.Kind != syntax.IntLit {
		return literal.Text, literal.Kind == syntax.StrLit
	}
	suffix := cmp.Or(literal.Suffix, "i32")
	bits, err := strconv.Atoi(suffix[1:])
	if err != nil {
		bits = 64 // usize or isize
	}
	if suffix[0] == 'i' {
		bits--
	}
	return literal.Bits.String(), literal.Bits.Shr(uint(bits)).IsZero()
}

// template collects the bytes, and the distinct uses of arguments to which they refer.
type template struct {
	bytes []byte
	uses  []formatUse
	next  int
}

type formatUse struct {
	arg         *formatArg
	constructor string
}

func (t *template) position(use formatUse) int {
	if !slices.Contains(t.uses, use) {
		t.uses = append(t.uses, use)
	}
	return slices.Index(t.uses, use)
}

func (t *template) number(n int) { t.bytes = binary.LittleEndian.AppendUint16(t.bytes, uint16(n)) }

func (t *template) text(text string) {
	for text != "" {
		length := min(len(text), math.MaxUint16)
		for length < len(text) && !utf8.RuneStart(text[length]) {
			length--
		}
		t.bytes = append(t.bytes, byte(min(length, longText)))
		if length >= longText {
			t.number(length)
		}
		t.bytes, text = append(t.bytes, text[:length]...), text[length:]
	}
}

func (t *template) placeholder(part formatPart) {
	head, position := len(t.bytes), t.position(formatUse{part.arg, part.constructor})
	t.bytes = append(t.bytes, placeholderByte)
	if part.flags != defaultFlags {
		t.bytes[head] |= hasFlags
		t.bytes = binary.LittleEndian.AppendUint32(t.bytes, part.flags)
	}
	for i, count := range part.counts {
		if count.arg != nil {
			t.bytes[head] |= (hasCount | countIsArgument) << i
			t.number(t.position(formatUse{count.arg, "from_usize"}))
		} else if count.value != 0 {
			t.bytes[head] |= hasCount << i
			t.number(count.value)
		}
	}
	if position != t.next {
		t.bytes[head] |= hasPosition
		t.number(position)
	}
	t.next = position + 1
}

// Lower returns `Arguments::from_str("text")`, or else:
//
//	{
//	    super let args = (&a, &b);
//	    super let args = [Argument::new_display(args.0), Argument::new_debug(args.1)];
//	    unsafe { Arguments::new(b"template", &args) }
//	}
func (f *Format) Lower() syntax.Expr {
	f.simplify()
	t, text := template{}, ""
	for _, part := range f.parts {
		text += part.text
		if part.arg != nil {
			t.text(text)
			t.placeholder(part)
			text = ""
		}
	}
	if t.bytes == nil {
		constructor := "from_str_nonconst"
		if f.isConst {
			constructor = "from_str"
		}
		return f.construct(constructor, &syntax.LitExpr{Span: f.literal, Kind: syntax.StrLit, Text: text})
	}
	t.text(text)
	bytes := &syntax.LitExpr{Span: f.Span, Kind: syntax.ByteStrLit, Text: string(t.bytes) + "\x00"}
	call := f.construct("new", bytes, &syntax.BorrowExpr{Span: f.Span, Operand: pathExpr(f.Span, argsVariable)})
	tail := &syntax.Block{Span: f.Span, Unsafe: true, Tail: call}
	return &syntax.Block{Span: f.Span, Stmts: f.bind(t.uses), Tail: tail}
}

const argsVariable = "args"

func (f *Format) construct(name string, args ...syntax.Expr) syntax.Expr {
	return &syntax.CallExpr{Span: f.Span, Callee: pathExpr(f.Span, "$crate", "fmt", "Arguments", name), Args: args}
}

func (f *Format) bind(uses []formatUse) (stmts []syntax.Stmt) {
	borrows, arguments := &syntax.TupleExpr{Span: f.Span}, &syntax.ArrayExpr{Span: f.Span}
	for _, arg := range f.args {
		borrows.Elems = append(borrows.Elems, &syntax.BorrowExpr{Span: f.Span, Operand: arg.value})
	}
	for _, use := range uses {
		field := syntax.Ident{Span: f.Span, Name: strconv.Itoa(slices.Index(f.args, use.arg))}
		arguments.Elems = append(arguments.Elems, &syntax.CallExpr{
			Span:   f.Span,
			Callee: pathExpr(f.Span, "$crate", "fmt", "rt", "Argument", use.constructor),
			Args:   []syntax.Expr{&syntax.FieldExpr{Span: f.Span, Base: pathExpr(f.Span, argsVariable), Name: field}},
		})
	}
	for _, value := range []syntax.Expr{borrows, arguments} {
		pat := &syntax.IdentPat{Span: f.Span, Name: syntax.Ident{Span: f.Span, Name: argsVariable}}
		stmts = append(stmts, &syntax.LetStmt{Span: f.Span, Super: true, Pat: pat, Init: value})
	}
	return stmts
}

func pathExpr(span syntax.Span, names ...string) syntax.Expr {
	return &syntax.PathExpr{Span: span, Path: syntax.NewPath(span, names...)}
}

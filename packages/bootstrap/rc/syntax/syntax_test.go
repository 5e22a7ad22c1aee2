package syntax_test

import (
	"math/big"
	"strings"
	"testing"

	"rc/syntax"
	"rc/syntax/printer"
)

func lex(text string, edition syntax.Edition) []syntax.Token {
	return syntax.Lex(syntax.AddFile("a.rs", text), edition)
}

// reprint returns the printed statements, or the error.
func reprint(text string, edition syntax.Edition) string {
	var printed []string
	if failure := syntax.Catch(func() {
		for _, stmt := range syntax.NewParser(lex(text, edition), syntax.Span{}, nil).Stmts() {
			printed = append(printed, printer.Print(stmt))
		}
	}); failure != nil {
		return failure.Span.String() + ": " + failure.Message
	}
	return strings.Join(printed, " ")
}

func TestAmbiguousSyntaxIsReadAsInRustc(t *testing.T) {
	for source, want := range map[string]string{
		"a = b += c || d && e == f | g ^ h & i":           "a = (b += (c || (d && (e == (f | (g ^ (h & i)))))));",
		"a << b - c - d * -e as T":                        "a << ((b - c) - (d * ((-e) as T)));",
		"&&raw const *a?.0.1":                             "&(&raw const (*a?.0.1));",
		"{ a } - 1":                                       "{ a }; -1;",
		"match a {}.b() - 1":                              "(match a { }).b() - 1;",
		"for a in 1.. { S { b } }":                        "for a in (1..) { S { b: b } };",
		"if let A | B = c && d {} else {}":                "if let (A | B) = c && d { } else { };",
		"let a: V<V<u8>>= <<T>::A as B>::c":               "let a: V::<V::<u8>> = <<T>::A as B>::c;",
		"let [a @ .., -1..=2, (b), (..)];":                "let [a @ .., (-1..=2), b, (..,)];",
		"type A = dyn Fn(B) -> C + 'a;":                   "type A = (dyn Fn::<(B,), Output = C> + 'a);",
		"struct S(pub (A, B), pub(crate) C);":             "struct S(pub (A, B), pub(in crate) C);",
		"impl<T> const A for T { fn f(&'a mut self); }":   "impl<T> A for T { fn f(self: &'a mut Self); }",
		"/** a */ #[unsafe(no_mangle)] extern fn r#fn();": `#[no_mangle] extern "C" fn r#fn();`,
		"union /* a /* b */ */ = 1.max(2.)":               "union = 1.max(2.0);",
		`(0x1f32, 1_0f32, 1e-3, b'\xff', '\u{61}')`:       `(7986, 10f32, 1e-3, b'\xff', 'a');`,
		"(r#\"\\\"\"#, \"a\\\n  b\", c\"é\")":             `("\\\"", "ab", c"\xc3\xa9");`,
	} {
		if got := reprint(source, 2024); got != want {
			t.Errorf("%s\n got %s\nwant %s", source, got, want)
		} else if again := reprint(got, 2024); again != got {
			t.Errorf("%s changes to %s when it is read again", got, again)
		}
	}
}

func TestEdition2015KeepsItsSyntax(t *testing.T) {
	got := reprint("trait T { fn f(M<A, B>, &(A + B)); } let async: dyn = try!(a);", 2015)
	if want := "trait T { fn f(_: M::<A, B>, _: &(dyn A + B)); } let r#async: r#dyn = r#try!(a);"; got != want {
		t.Errorf("got %s", got)
	}
}

func TestBadSyntaxIsReportedWithItsPosition(t *testing.T) {
	for source, want := range map[string]string{
		"\n'é' b": "a.rs:2:5: expected `;`, found `b`",
		"a +":     "a.rs:1:3: expected an expression, but nothing follows",
		"(a]":     "a.rs:1:2: the delimiters that follow are not balanced",
		`"a\`:     "a.rs:1:1: the literal has no end",
		"e\u0301": "a.rs:1:1: the character U+0301 in an identifier is not supported",
		"/* a":    "a.rs:1:1: the comment has no end",
		`"\q"`:    "a.rs:1:1: unknown escape `\\q`",
	} {
		if got := reprint(source, 2024); got != want {
			t.Errorf("%q: got %s, want %s", source, got, want)
		}
	}
}

func TestWideArithmeticWraps(t *testing.T) {
	values := []syntax.Uint128{{}, {Lo: 0x80}, {Lo: 1<<64 - 1}, {Hi: 1 << 63}, {Hi: 5, Lo: 7}, syntax.I128(-1)}
	for _, a := range values {
		for _, b := range values {
			shift := uint(b.Lo % 128)
			for name, agrees := range map[string]bool{
				"Sub":        a.Sub(b) == syntax.FromBig(new(big.Int).Sub(a.Big(), b.Big())),
				"Mul":        a.Mul(b) == syntax.FromBig(new(big.Int).Mul(a.Big(), b.Big())),
				"Shl":        a.Shl(shift) == syntax.FromBig(new(big.Int).Lsh(a.Big(), shift)),
				"Shr":        a.Shr(shift) == syntax.FromBig(new(big.Int).Rsh(a.Big(), shift)),
				"CmpSigned":  a.CmpSigned(b) == a.SignedBig().Cmp(b.SignedBig()),
				"SignExtend": a.SignExtend(8) == syntax.I128(int64(int8(a.Lo))),
			} {
				if !agrees {
					t.Errorf("%s is wrong for %s and %s", name, a, b)
				}
			}
		}
	}
}

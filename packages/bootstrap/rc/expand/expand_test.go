package expand_test

import (
	"io"
	"strings"
	"testing"

	"rc/expand"
	"rc/names"
	"rc/syntax"
	"rc/syntax/printer"
)

// expanded returns the printed statements of a function's body, apart from macros' definitions, or else the error.
func expanded(body string, procedural ...*expand.Macro) (text string) {
	source := "fn f() {" + body + "\n;}"
	for _, name := range strings.Fields(`assert cfg_select concat concat_bytes format_args line stringify derive Clone
		CoercePointee Copy Debug Default PartialEq`) {
		source += "#[rustc_builtin_macro] macro " + name + "() {}"
	}
	if failure := syntax.Catch(func() {
		r := names.New()
		crate := r.Load(names.Source{
			Name: "a", Root: syntax.AddFile("a.rs", source), Config: expand.NewConfig(2024, []string{"on", `k="v"`}),
			Externs: []names.Extern{{Name: "p", Crate: r.LoadMacros("p", procedural)}},
		})
		for _, stmt := range r.Find(crate, "f").Item().Kind.(*syntax.FnItem).Body.Stmts {
			if printed := printer.Print(stmt); !strings.HasPrefix(printed, "macro") {
				text += printed
			}
		}
	}); failure != nil {
		return failure.Message
	}
	return text
}

func TestDeclarativeMacrosMatchAndRepeatAsInRustc(t *testing.T) {
	for _, c := range []struct{ rules, input, want string }{
		{"($e:expr) => { $e * 2 }", "1 + 1", "(1 + 1) * 2;"},
		{"($($a:expr),* $(,)?) => { [$($a),*] }", "1, 2,", "[1, 2];"},
		{"($($a:ident [$($b:tt)*])*) => { $($($a($b);)*)* }", "f[1 2] g[] h[3]", "f(1);f(2);h(3);"},
		{"($(a)* a b) => { 1 }", "a a b", "1;"},
		{"(V<$t:ty>) => { 0 as $t }", "V<V<u8>>", "0 as V::<u8>;"},
		{"(@ 1) => { token }; (@ $l:literal) => { opaque }; ($e:expr) => { m!(@ $e) }", "1", "opaque;"},
		{"($p:pat_param) => { one }; ($p:pat) => { many }", "A | B", "many;"},
		{"($(#[doc = $d:literal])*) => { [$($d),*] }", "/// a\n/// b\n", `[" a", " b"];`},
		{"($($a:ident)*) => { [${count($a)}, $(${ignore($a)} ${index()}),*] }", "a b", "[2, 0, 1];"},
		{"($n:literal) => { ${concat(E, $n)} }", "0042", "E0042;"},
		{"($v:vis $n:ident) => { macro_rules! $n { ($x:ident) => { $v struct $x; } } $n!(S); }", "n", "struct S;"},
		{"() => { line!() }\n\n", "", "3u32;"},
		{"() => {}; (a) => { { { b } m!(); } }", "a", "{ { b }; };"},
		{"($($a:ident)*; $b:ident) => { stringify!($($a,)* $b $(,$a)*) }", "a; b", `"a, b, a";`},
		{"(a) => {}", "b", "no rule of the macro `m` matches"},
		{"() => { m!(); }", "", "the expansion of `m` does not end"},
		{"($($(a)?)*) => {}", "", "the repetition can match without reading a token"},
	} {
		if got := expanded("macro_rules! m {" + c.rules + "} m!(" + c.input + ")"); got != c.want {
			t.Errorf("%s\n got %s\nwant %s", c.rules, got, c.want)
		}
	}
}

func TestBuiltinMacrosAndConditionsWriteWhatRustcDoes(t *testing.T) {
	for _, c := range []struct{ source, part string }{
		{`[#[cfg(all(on, k = "v"))] 1, #[cfg(k)] 2, #[cfg_attr(on, cfg(not(true)))] 3]`, "[1];"},
		{"cfg_select! { off => { a } any(off, on) => chosen, _ => { c } }", "chosen;"},
		{"concat!(-1, 'a', true, stringify!(b+c, d))", `"-1atrueb+c, d"`},
		{`concat_bytes!(b"a", [98; 2])`, `b"abb"`},
		{"assert!(a < b)", `if (!(a < b)) { $crate::panicking::panic("assertion failed: a < b") }`},
		{`format_args!("{{a}}")`, `from_str("{a}")`},
		{`format_args!("{}{}", 1, format_args!("{}", "a"))`, `from_str_nonconst("1a")`},
		{`format_args!("a{b}{b}")`, `b"\x01a\xc0\xc8\x00\x00\x00"`},
		{`format_args!("{:*>+5.*}", a, b)`, `b"\xe7*\x00 8\x05\x00\x01\x00\x00"`},
		{`format_args!("{:.*x}", a, b)`, "new_lower_hex(args.1), $crate::fmt::rt::Argument::from_usize(args.0)"},
		{`format_args!("{}")`, "the format string has no argument 0"},
		{"#[derive(Copy)] struct S<T: I = u8>(T::A);", "for S::<T> where T::A: $crate::marker::Copy"},
		{"#[derive(Clone, Copy)] struct S(u8);", "{ *self }"},
		{"#[derive(Clone, Copy)] struct S<T>(T);", "S($crate::clone::Clone::clone(&self.0))"},
		{"#[derive(PartialEq)] struct S(A, u8);", "(self.1 == other.1) && (self.0 == other.0)"},
		{"#[derive(PartialEq)] struct S(A, *const u8);", "(self.1 == other.1) && (self.0 == other.0)"},
		{"#[derive(Default)] struct S { a: A = 1, b: B }", "S { b: $crate::default::Default::default(), .. }"},
		{"#[derive(Debug)] struct S { r#in: A }", `debug_struct_field1_finish(f, "S", "in", &(&self.r#in))`},
		{"#[derive(CoercePointee)] struct S<T>(*mut T);", "CoerceUnsized::<S::<__S>> for S::<T>"},
	} {
		if got := expanded(c.source); !strings.Contains(got, c.part) {
			t.Errorf("%s\ngives %s\nwithout %s", c.source, got, c.part)
		}
	}
}

func TestProceduralDerivesGetConfiguredInputAndReturnWholeTokens(t *testing.T) {
	const end = ") 0 0 0 \n"
	const answer = "i 0 0 3 use\nj 0 0 1 :\np 0 0 1 :\ni 0 0 1 x\np 0 0 1 ;\n" + end
	var requests strings.Builder
	server, err := expand.Connect(strings.NewReader("d 0 0 5 p D h\n"+end+answer), &requests)
	if err != nil {
		t.Fatal(err)
	}
	const source = "#[derive(p::D)] #[h] enum E { #[cfg(off)] A, #[cfg_attr(on, h)] B }"
	if got := expanded(source, server.Macros("p", 2024)...); !strings.HasSuffix(got, "enum E { B }use ::x;") {
		t.Errorf("the output is %s", got)
	}
	var sent []string
	for line := range strings.Lines(requests.String()) {
		sent = append(sent, strings.Fields(line)[4:]...)
	}
	if got := strings.Join(sent, " "); got != "p D # h enum E # h B" {
		t.Errorf("the request has %s", got)
	}
	if got := expanded(source, server.Macros("p", 2024)...); got != "the macro server stopped: EOF" {
		t.Errorf("a server that has ended gives %s", got)
	}
}

func TestInputThatAProceduralMacroReturnsUntouchedKeepsItsSpacing(t *testing.T) {
	const end = ") 0 0 0 \n"
	const call = "i 3 3 9 stringify\np 4 4 1 !\n( 5 5 0 \ni 6 6 1 a\np 7 7 1 +\n"
	for last, want := range map[string]string{"i 8 8 1 b\n": `"a+b";`, "i 8 8 1 c\n": `"a + c";`} {
		server, err := expand.Connect(strings.NewReader("b 0 0 3 p m\n"+end+call+last+end+end), io.Discard)
		if err != nil {
			t.Fatal(err)
		}
		if got := expanded("p::m!(stringify!(a+b))", server.Macros("p", 2024)...); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

package llvm_test

import (
	"regexp"
	"strings"
	"testing"

	"rc/driver"
	"rc/llvm"
	"rc/minicore"
)

// generate exports the source's first item, and returns all that it reaches.
func generate(t *testing.T, source string) *llvm.Program {
	names, crate := minicore.Load(t, "#[unsafe(no_mangle)] "+source)
	generator := driver.Connect(names).Generator
	return generator.Program(nil, generator.Roots(crate))
}

func compile(t *testing.T, source string) string {
	return string(llvm.Module(generate(t, source).Symbols))
}

func TestCodeMeansWhatTheSourceSays(t *testing.T) {
	for _, test := range []struct{ name, source, has, lacks string }{
		{"signed division", "fn f(a: i32, b: i32) -> i32 { a / b }", "sdiv i32", "udiv"},
		{"a masked shift", "fn f(a: u64, b: u64) -> u64 { a >> b }", `and i64 %\w+, 63`, "ashr"},
		{"a saturating cast", "fn f(a: f32) -> u8 { a as u8 }", "fptoui.sat", "alloca"},
		{"NaN differs from itself", "fn f(a: f64) -> bool { a != a }", "fcmp une", "icmp"},
		{"a borrowed local", "fn f(a: u8) -> u8 { *&a }", "alloca", "memcpy"},
		{"an empty constant", "fn f() -> &'static [u32; 0] { &[] }", `inttoptr \(i64 4 `, "constant"},
		{"a cyclic static", "static S: L = L(&S); struct L(&'static L);", `<\{ptr @_test.S`, "constant"},
		{
			"a branch on a constant",
			`fn f() { g::<true>() } fn g<const B: bool>() { if !B { dead() } else { live() } }
			fn dead() {} fn live() {}`,
			"define .*live", "dead",
		},
		{"a loop keeps its label", "fn f() { loop { f() } }", `br label %b\d\nb\d:\ncall`, "could not"},
		{
			"a check that is switched off",
			"fn f() { if off() { dead() } } fn off() -> bool { on() && false } fn on() -> bool { true } fn dead() {}",
			"define .*test.f", "call",
		},
		{
			"a fixed answer with an effect",
			"fn f() -> bool { g() } static mut S: u8 = 0; fn g() -> bool { unsafe { S = 1 }; true }",
			"call i8 @_test.g", "could not",
		},
		{
			"a misaligned field is moved before it is dropped",
			`fn f(p: &mut P) { p.1 = D(1) } #[repr(packed)] struct P(u8, D); struct D(u64);
			impl Drop for D { fn drop(&mut self) {} }`,
			`drop_glue\S*\(ptr %s`, "could not",
		},
		{
			"a transmute between sizes",
			"fn f(a: u8) -> u32 { unsafe { core::mem::transmute(a) } }",
			"could not compile test::f: cannot transmute", "ret i32",
		},
	} {
		if text := compile(t, test.source); !regexp.MustCompile(test.has).MatchString(text) ||
			strings.Contains(text, test.lacks) {
			t.Errorf("%s: want %q and no %q in\n%s", test.name, test.has, test.lacks, text)
		}
	}
}

func TestCFunctionsGetTheirArgumentsWhereSystemVPutsThem(t *testing.T) {
	const structs = "struct Mixed(f32, u8, f64); struct Big([u64; 3]); #[repr(packed)] struct Odd(u8, u16);"
	for signature, want := range map[string]string{
		"(_: bool, _: i16) -> u32":              "i32(i8 zeroext, i16 signext)",
		"(_: Mixed) -> Mixed":                   "{i64, double}({i64, double})",
		"(_: Big) -> Big":                       "void(ptr sret([24 x i8]), ptr byval([24 x i8]) align 8)",
		"(_: Odd)":                              "void(ptr byval([3 x i8]) align 8)",
		"(_: u128, _: u128, _: u128, _: Mixed)": "void(i128, i128, i128, ptr byval([16 x i8]) align 8)",
	} {
		text := compile(t, `extern "C" fn f`+signature+" { loop {} }"+structs)
		if !strings.Contains(regexp.MustCompile(` [@%][\w.]+`).ReplaceAllString(text, ""), want) {
			t.Errorf("%s: want %s in\n%s", signature, want, text)
		}
	}
}

func TestATypeThatCTakesByAddressIsNotPassedByValue(t *testing.T) {
	const list = " #[rustc_pass_indirectly_in_non_rustic_abis] struct List([u64; 3]);"
	for abi, refused := range map[string]bool{"C": true, "Rust": false} {
		text := compile(t, `extern "`+abi+`" fn f(_: List) {}`+list)
		if strings.Contains(text, "is not supported in a C signature") != refused {
			t.Errorf("with the ABI %s, got\n%s", abi, text)
		}
	}
}

func TestTheSameSourceGivesTheSameText(t *testing.T) {
	const source = `fn f() -> &'static (dyn T + Send + Sync) { for _ in (0..3u8).map(|n| n + 1) {} &"text" }
		trait T { fn m(&self) {} } impl T for &str {}`
	if text := compile(t, source); text != compile(t, source) || strings.Contains(text, "could not compile") {
		t.Errorf("the text has a trap, or differs between two runs:\n%s", text)
	}
}

func TestInliningKeepsTheMeaningAndDropsUnusedFunctions(t *testing.T) {
	for _, test := range []struct{ name, source, has, lacks string }{
		{
			"arguments and results",
			"fn f(a: u8, b: u8) -> u8 { g(g(b, a), 7) } fn g(a: u8, b: u8) -> u8 { a - b }",
			`%3 = sub i8 %a2, %a1\n%4 = sub i8 %3, 7\nret i8 %4`, "test.g",
		},
		{
			"a constant with commas",
			`fn f() -> &'static u8 { g(const { &S.1 }, 2) } static S: (u8, u8) = (0, 1);
fn g(a: &u8, _: u8) -> &u8 { a }`,
			`ret ptr getelementptr \(i8, ptr @_test.S\S+, i64 1\)\n`, "test.g",
		},
		{"a slot stays out of a loop", "fn f() { loop { g(1) } } fn g(a: u8) { &a; }", `\{\n%s\d = alloca`, "test.g"},
		{"recursion", "fn f() { g() } fn g() { h() } fn h() { g(); g() }", "define .*test.g", "could not"},
		{"an address", "fn f() -> fn() { g(); g } fn g() {}", "define .*test.g", "call"},
		{"the C ABI", `fn f() { g([1; 3]) } extern "C" fn g(_: [u64; 3]) {}`, "call .*byval", "could not"},
		{
			"equal functions",
			"fn f() -> [fn() -> u8; 3] { [a, b, c] } fn a() -> u8 { 1 } fn b() -> u8 { 1 } fn c() -> u8 { 2 }",
			"define .*test.c", "test.b",
		},
	} {
		text := string(llvm.Module(generate(t, test.source).Inlined().Symbols))
		if !regexp.MustCompile(test.has).MatchString(text) || strings.Contains(text, test.lacks) {
			t.Errorf("%s: want %q and no %q in\n%s", test.name, test.has, test.lacks, text)
		}
	}
}

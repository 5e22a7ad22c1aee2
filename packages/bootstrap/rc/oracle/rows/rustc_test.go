package rows

import (
	"strings"
	"testing"
)

func TestRustcsTypesLoseOnlyLifetimesAndModules(t *testing.T) {
	for text, want := range map[string]string{
		"&'{erased} mut [T/#0; 3_usize]":                          "&mut [T; 3]",
		"*const (a::B<'{erased}, u8>, !)":                         "*const (B<u8>, !)",
		"(impl Fn(A, B) -> C/#3, (i8,))":                          "(impl, (i8))",
		"<a::B<'_> as fmt::Debug>::fmt::Inner":                    "Inner",
		"FnDef(DefId(0:1 ~ c[ab12]::{impl#3}::f), [-1_i8, true])": "c::f<-1, true>",

		`Binder { value: unsafe extern "C" fn(&'^0 u8, ...) -> i32, bound_vars: [] }`: "unsafe extern fn(&u8) -> i32",

		"Alias(AliasTy { args: [T/#0], kind: Projection { def_id: DefId(0:1 ~ c[ab12]::A::B) }, .. })": "c::A::B<T>",

		"dyn [Binder { value: Trait(a::Z<u8>) }, Binder { value: AutoTrait(DefId(0:1 ~ c[0]::S)) }] + 'a": "dyn S + Z",
	} {
		if got := reduceType(text); got != want {
			t.Errorf("%s became %s, want %s", text, got, want)
		}
	}
}

// constant is the part that matters of the dump of `const C: u32 = '\n' as u32;`.
const constant = `DefId(0:3 ~ c[ab12]::C):
Thir {
  exprs: [
    Expr {
      kind: Literal {
        lit: Spanned {
          node: Char(
            '\n',
          ),
        },
      },
      ty: char,
      span: c.rs:1:16: 1:20 (#0),
    },
    Expr {
      kind: Cast {
        source: e0,
      },
      ty: u32,
      span: c.rs:1:16: 1:27 (#0),
    },
  ],
}
`

func TestADumpBecomesRowsAndATruncatedOneIsRefused(t *testing.T) {
	noSource := func(string) string { return "" }
	items, err := Reduce(strings.NewReader(constant), noSource)
	var text strings.Builder
	want := "c::C\tc.rs:1:16\nliteral\t10\tchar\tc.rs:1:16\t\ncast\t\tu32\tc.rs:1:16\t\n"
	if err != nil || Write(&text, items) != nil || text.String() != want {
		t.Errorf("got %q (%v), want %q", &text, err, want)
	}
	if _, err := Reduce(strings.NewReader(constant+"DefId(0:4 ~ c[ab12]::D):\n"), noSource); err == nil {
		t.Error("a name without a body was accepted")
	}
}

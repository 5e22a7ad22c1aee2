package rows

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"rc/defs"
	"rc/driver"
	"rc/minicore"
	"rc/oracle/tally"
	"rc/syntax"
	"rc/thir"
)

func typed(t *testing.T, statements string) *thir.Body {
	names, crate := minicore.Load(t, "fn g<T>() {} fn f(a: u8, b: u8, r: &u8, m: &mut u8) { "+statements+" }")
	return driver.Connect(names).Typed(minicore.Find(crate, "f"))
}

func TestEveryDifferenceThatMattersIsReported(t *testing.T) {
	for _, c := range []struct{ rustc, rc, want string }{
		{"let x = r;", "let y = &*r;", ""},
		{"m;", "&mut *m;", "differs: rc adds deref"},
		{"a;", "b;", "differs: the details of variable"},
		{"1u8;", "1u16;", "differs: the type of literal"},
		{"1;", "2;", "differs: the details of literal"},
		{"g::<u8>();", "g::<i8>();", "differs: the details of call test::g"},
		{"let x: *const u8 = r;", "let x = r;", "differs: rc lacks deref"},
		{"|| a;", "move || a;", "differs: the details of capture"},
		{"a; b;", "a;", "differs: rustc has variable, rc has nothing"},
	} {
		var stored strings.Builder
		_ = Write(&stored, []*Item{newItem("test::f", printer{}.body(typed(t, c.rustc)))})
		theirs, err := Read(stored.String())
		ours, result := typed(t, c.rc), Comparison{Findings: tally.Tally{}}
		result.Run(theirs, []*defs.Def{ours.Def}, true,
			func(*defs.Def) (*thir.Body, *syntax.Error) { return ours, nil })
		got := strings.Join(slices.Sorted(maps.Keys(result.Findings)), "; ")
		if err != nil || got != c.want || (result.Agreeing == 1) != (c.want == "") {
			t.Errorf("%s against %s: %q with %d agreeing (%v), want %q",
				c.rc, c.rustc, got, result.Agreeing, err, c.want)
		}
	}
}

func TestBodiesThatFailOrAreMissingCountAgainstRc(t *testing.T) {
	result := Comparison{Findings: tally.Tally{}}
	result.Run([]*Item{{Key: "test::f"}, {Key: "test::h"}}, []*defs.Def{typed(t, "").Def}, true,
		func(*defs.Def) (*thir.Body, *syntax.Error) { return nil, &syntax.Error{Message: "no"} })
	if result.Failing != 1 || result.Missing != 1 || result.Total() != 2 {
		t.Errorf("got %+v", result)
	}
}

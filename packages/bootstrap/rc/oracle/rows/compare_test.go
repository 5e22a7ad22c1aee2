package rows

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"rc/defs"
	"rc/driver"
	"rc/items"
	"rc/minicore"
	"rc/oracle/tally"
	"rc/syntax"
	"rc/thir"
)

func typed(t *testing.T, statements string) (*thir.Body, *items.Table) {
	names, crate := minicore.Load(t, "fn g<T>() {} fn f(a: u8, b: u8, r: &u8, m: &mut u8) { "+statements+" }")
	phases := driver.Connect(names)
	return phases.Typed(minicore.Find(crate, "f")), phases.Items
}

// compare takes one body as rustc's and another as rc's. It also returns the causes of the findings.
func compare(t *testing.T, rustc, rc string) (Comparison, string) {
	var stored strings.Builder
	body, table := typed(t, rustc)
	_ = Write(&stored, []*Item{newItem("test::f", newPrinter(table).body(body))})
	theirs, err := Read(stored.String())
	if err != nil {
		t.Fatal(err)
	}
	body, table = typed(t, rc)
	result := Comparison{Findings: tally.Tally{}, Items: table}
	result.Run(theirs, []*defs.Def{body.Def}, true, func(*defs.Def) (*thir.Body, *syntax.Error) { return body, nil })
	return result, strings.Join(slices.Sorted(maps.Keys(result.Findings)), "; ")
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
		{
			"trait T: Iterator<Item = u8> {} let x: &dyn T;", "trait T: Iterator<Item = i8> {} let x: &dyn T;",
			"differs: the type of binding",
		},
		{"a; b;", "a;", "differs: rustc has variable, rc has nothing"},
	} {
		if result, got := compare(t, c.rustc, c.rc); got != c.want || (result.Agreeing == 1) != (c.want == "") {
			t.Errorf("%s against %s: %q with %d agreeing, want %q", c.rc, c.rustc, got, result.Agreeing, c.want)
		}
	}
}

func TestAHarmlessDifferenceHidesNoOther(t *testing.T) {
	for rc, want := range map[string]string{
		"|| { &*r; }; a;":      "",
		"|| { &*r; }; b;":      "differs: the details of variable",
		"|| { &*r; };":         "differs: rustc has variable, rc has nothing",
		"move || { &*r; }; a;": "differs: the details of capture",
	} {
		result, got := compare(t, "|| { r; }; a;", rc)
		if got != want || result.Agreeing != 0 || (result.Harmless == 2) != (want == "") {
			t.Errorf("%s: got %+v, want %q", rc, result, want)
		}
	}
}

func TestBodiesThatFailOrAreMissingCountAgainstRc(t *testing.T) {
	body, table := typed(t, "")
	result := Comparison{Findings: tally.Tally{}, Items: table}
	result.Run([]*Item{{Key: "test::f"}, {Key: "test::h"}}, []*defs.Def{body.Def}, true,
		func(*defs.Def) (*thir.Body, *syntax.Error) { return nil, &syntax.Error{Message: "no"} })
	if result.Failing != 1 || result.Missing != 1 || result.Total() != 2 {
		t.Errorf("got %+v", result)
	}
}

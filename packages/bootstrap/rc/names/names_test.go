package names

import (
	"fmt"
	"strings"
	"testing"

	"rc/defs"
	"rc/syntax"
)

// meanings describes the paths, method calls and jumps in the function f. A variable or loop is shown by its line.
func meanings(source string) string {
	var found []string
	line := func(node syntax.Node) string { return fmt.Sprint("line ", node.Where().Lo.Position().Line) }
	describe := func(res defs.Res) string {
		if res.Local != nil {
			return line(res.Local.Name)
		} else if res.Def != nil {
			return res.Def.String()
		}
		return res.Primitive
	}
	if failure := syntax.Catch(func() {
		r, crate := FromSource(source)
		f := r.Find(crate, "f")
		syntax.Walk(f.Node, func(node syntax.Node) bool {
			switch n := node.(type) {
			case *syntax.PathExpr:
				found = append(found, describe(r.Path(f, n.Path))+strings.Repeat("::_", r.Path(f, n.Path).Rest))
			case *syntax.MethodCallExpr:
				found = append(found, fmt.Sprint(r.TraitItems(f, n, n.Method.Ident)))
			case *syntax.BreakExpr:
				found = append(found, line(r.Target(f, n)))
			}
			return true
		})
	}); failure != nil {
		return failure.Message
	}
	return strings.ReplaceAll(strings.Join(found, ", "), "test::", "")
}

func TestNamesMeanWhatTheyDoInRustc(t *testing.T) {
	for _, c := range []struct{ rule, source, want string }{
		{"globs may form cycles",
			"mod a { pub use crate::b::*; } mod b { pub use crate::a::*; pub fn x() {} } use a::*; fn f() { x }",
			"b::x"},
		{"a glob skips private names",
			"mod a { fn x() {} } mod b { pub fn x() {} } use {a::*, b::*}; fn f() { x }", "b::x"},
		{"an import hides a glob only in its own namespace",
			"mod a { pub mod x {} } mod b { pub fn x() {} } use {a::x, b::*}; fn f() { x }", "b::x"},
		{"imports may come in any order",
			"use E::*; use b::*; use a::*; mod a { pub mod b { pub enum E { V } } } fn f() { V; E::g }",
			"a::b::E::V, a::b::E::_"},
		{"a cycle of imports is an error", "use a as b; use b as a; fn f() { a }", "cannot resolve `a`"},
		{"a module does not hide a primitive", "mod u8 { pub fn g() {} } fn f() { u8::g; u8::MAX }", "u8::g, u8::_"},
		{"a variable begins after its value",
			"fn f(x: u8) {\nlet x = x; x; { x; fn x() {} } }", "line 1, line 2, f::x"},
		{"alternatives bind one variable", "fn f() { let ((x, 0) |\n(0, x)); x }", "line 1"},
		{"a constant is no binding", "const C: u8 = 0; fn f() { let C; C }", "C"},
		{"else does not see the condition", "fn f(x: u8) {\nif let x = 0 { x } else { x } }", "line 2, line 1"},
		{"variables are hygienic",
			"fn f(x: u8) { macro_rules! m { ($e:expr) => { x;\nlet x; $e } }\nlet x; m!(x); }", "line 1, line 3"},
		{"labels are hygienic",
			"macro_rules! m { ($e:expr) => { 'a: loop { $e } } }\nfn f() { 'a: loop { m!(break 'a) } }", "line 2"},
		{"macro sees the items at its definition",
			"mod a { fn x() {} pub macro m($e:expr) { x; $e } } fn x() {} fn f() { a::m!(x); }", "a::x, x"},
		{"a call waits for its macro",
			`a::m!(); macro_rules! n { () => { macro_rules! m { () => { fn f() { f } } } pub(crate) use m; } }
			mod a { n!(); }`, "f"},
		{"a later body may export a macro",
			"fn f() { m!() } fn g() { #[macro_export] macro_rules! m { () => { $crate::g } } }", "g"},
		{"an unknown macro is an error", "fn f() { m!() }", "cannot resolve `m`"},
		{"traits come into scope by imports and aliases",
			"mod a { pub trait T { fn g(); } pub trait U = T; } fn f() { 1.g(); { use a::U as _; 1.g() } }",
			"[], [a::T::g]"},
	} {
		if got := meanings(c.source); got != c.want {
			t.Errorf("%s: got %s, want %s", c.rule, got, c.want)
		}
	}
}

func TestDefinitionsHaveDistinctPathsInSourceOrder(t *testing.T) {
	_, crate := FromSource("impl A {} impl A { fn f<T>(_: impl B) -> impl B { || [0; 1]; || { struct S(u8); } } }")
	got := strings.ReplaceAll(fmt.Sprint(crate.Defs), "test::{impl#1}::", "")
	want := "[test test::{impl#0} test::{impl#1} f f::T f::{type#0} f::{opaque#0} f::{closure#0} " +
		"f::{closure#0}::{constant#0} f::{closure#1} f::{closure#1}::S f::{closure#1}::S::0]"
	if got != want {
		t.Errorf("got %s", got)
	}
}

func TestPrivateFieldsAreHiddenOutsideTheirModule(t *testing.T) {
	r, crate := FromSource("mod a { pub struct S { hidden: u8, pub(super) open: u8 } } fn f() {}")
	for name, want := range map[string]bool{"hidden": false, "open": true} {
		if r.Accessible(r.Find(crate, "f"), syntax.Ident{Name: name}, r.Find(crate, "a::S").Child(name)) != want {
			t.Errorf("access to %s should be %v", name, want)
		}
	}
}

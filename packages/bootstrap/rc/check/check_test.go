package check

import (
	"fmt"
	"strings"
	"testing"

	"rc/defs"
	"rc/items"
	"rc/minicore"
	"rc/solve"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// declarations is what all the examples share.
const declarations = `
	#![feature(arbitrary_self_types)]
	use core::{boxed::Box, ops::*};
	fn boxed<T>(_: T) -> Box<T> { loop {} }
	fn any<T>() -> T { loop {} }
	fn one() -> u8 { 1 }
	trait Name { fn name(&self) -> u8 { 1 } }
	struct S { a: u8 }
	impl Name for S {}
	impl S { fn name(&self) -> u16 { 2 } fn change(&mut self) {} }
	struct Smart<T>(T);
	impl<T: Send> Smart<(T,)> { fn name(&self) {} }
	impl<T> Name for (T,) {}
	impl<T> Deref for Smart<T> { type Target = T; fn deref(&self) -> &T { &self.0 } }
	impl<T> DerefMut for Smart<T> { fn deref_mut(&mut self) -> &mut T { &mut self.0 } }
`

// withoutConstants is a types.Later for examples whose types have only literal constants.
type withoutConstants struct{ *Checker }

func (*withoutConstants) Evaluate(*types.Type) *types.Type { return nil }

// load compiles statements as the body of the function `example`.
func load(t *testing.T, statements string) (*Checker, *defs.Crate) {
	names, crate := minicore.Load(t, declarations+"fn example() { "+statements+" }")
	later := &withoutConstants{}
	later.Checker = New(solve.New(items.New(names), later))
	return later.Checker, crate
}

// walkAll checks and visits every body of an example.
func walkAll(t *testing.T, statements string, visitor thir.Visitor) {
	checker, crate := load(t, statements)
	for _, def := range crate.Defs {
		if HasBody(def) && def.Kind != defs.AnonConst {
			if failure := syntax.Catch(func() { checker.Body(def).Walk(visitor) }); failure != nil {
				t.Fatalf("%s: %s", def, failure)
			}
		}
	}
}

var inferenceExamples = []struct{ rule, statements, typeOfX string }{
	{"numbers fall back", `let x = (1, 2.0);`, "(i32, f64)"},
	{"a later use decides", `let x = 1; let _: u8 = x + 2;`, "u8"},
	{"a cast does not decide a variable", `let x = 1; x as u8;`, "i32"},
	{"a cast that can coerce infers", `let x = &1u8 as *const _;`, "*const u8"},
	{"a diverging value falls back", `let x = return;`, "!"},
	{"a diverging branch takes any type", `let x = if true { return; } else { 1u8 };`, "u8"},
	{"an unread place does not diverge", `let p: *const ! = any(); let x = unsafe { let _ = *p; };`, "()"},
	{"break gives a loop its type", `let x = 'a: loop { while true { break 'a 1u8 } };`, "u8"},
	{"the expected result reaches arguments", `let x: Option<&[_]> = Some(&[1u8]);`, "Option<&[u8]>"},
	{"an unsized result is only a hint", `let _: Box<[u8]> = boxed({ let x = [1]; x });`, "[u8; 1]"},
	{"a sized variable unsizes", `let mut x; loop { let _: &dyn Name = &x; x = S { a: 1 }; }`, "S"},
	{"earlier branches are coerced again", `let x = if true { &[1u8] } else { any::<&[u8]>() };`, "&[u8]"},
	{"different functions become pointers", `let x = [one, || 2];`, "[fn() -> u8; 2]"},
	{"a result binds no lifetime", `impl<T> Name for fn() -> T {} let x = any::<fn() -> &'static S>().name();`, "u8"},
	{"a method can need Send", `let x = Smart((1u8,)).name();`, "()"},
	{"a parameter is not Send", `fn f<T>(t: T) { let x = Smart((t,)).name(); }`, "u8"},
	{"unless a bound says so", `fn f<T: Send>(t: T) { let x = Smart((t,)).name(); }`, "()"},
	{"Send is not hidden", `fn f(p: *const S) -> impl Sized { move || p } let x = Smart((f(any()),)).name();`, "u8"},
	{"closures come last", `fn f<T>(_: impl Fn(T) -> u8, _: T) {} f(|x| x.a, S { a: 1 });`, "S"},
	{"dyn gives a closure its signature", `let _: &dyn Fn(S) -> u8 = &|x| x.a;`, "S"},
	{"so do its supertraits", `trait F: Fn(S) -> u8 {} impl<T: Fn(S) -> u8> F for T {} let _: &dyn F = &|x| x.a;`, "S"},
	{"an opaque type gives a closure its signature", `fn f() -> impl Fn(S) -> u8 { |x| x.a }`, "S"},
	{"an inherent method comes first", `let x = S { a: 1 }.name();`, "u16"},
	{"a bound gives a parameter its methods", `fn f<T: Into<u64>>(t: T) { let x = t.into(); }`, "u64"},
	{"an earlier step comes first", `impl Name for Smart<S> {} let x = Smart(S { a: 1 }).name();`, "u8"},
	{"a method whose result does not exist is skipped", `
		impl<T> Smart<T> { fn name(&self) -> <T as IntoIterator>::IntoIter where T: Iterator { loop {} } }
		let x = Smart(S { a: 1 }).name();`, "u16"},
	{"a receiver need not dereference", `
		struct P; impl Receiver for P { type Target = S; } impl S { fn through(self: P) -> i8 { 1 } }
		let x = P.through();`, "i8"},
	{"a private method is skipped", `
		mod m { impl<T> crate::Smart<T> { fn name(&self) {} } }
		let x = Smart(S { a: 1 }).name();`, "u16"},
	{"an unstable method comes last", `
		trait Mine { fn experiment(&self) -> u8; }
		impl Mine for Option<S> {}
		let x = (None::<S>.experiment(), None::<u8>.experiment());`, "(u8, ())"},
	{"an impl that cannot hold is skipped", `
		impl<T: Copy> Smart<T> { fn name(&self) {} }
		let x = Smart(S { a: 1 }).name();`, "u16"},
	{"a Deref impl that is not used infers nothing", `
		struct W<T>(T);
		impl Name for W<u32> {}
		impl Deref for W<()> { type Target = S; }
		let x = W(any()); x.name();`, "W<u32>"},
	{"a supertrait of dyn gives a closure its signature", `
		trait Sub: Fn(S) -> u8 {}
		impl<F: Fn(S) -> u8> Sub for F {}
		let _: &dyn Sub = &|x| x.a;`, "S"},
	{"bounds of a written type infer", `
		struct Pair<I: Iterator<Item = T>, T>(I, T);
		let x = any::<Pair<Range<u8>, _>>().1;`, "u8"},
	{"a shared reference wins in patterns", `let (Some(x),) = &(&mut Some(1u8),) else { return };`, "&u8"},
	{"the rest of an array is an array", `let [_, x @ .., _] = &mut [0u8; 5];`, "&mut [u8; 3]"},
	{"fields after the rest count from the end", `let (_, .., x) = (1, 2, 3, 'c');`, "char"},
	{"assignments destructure", `let x; (S { a: x }, _) = (any(), 1);`, "u8"},
	{"for iterates", `for x in (0..3u8).map(|n| n == 1) {}`, "bool"},
	{"the question mark unwraps", `fn f() -> Option<()> { let x = Some('c')?; None }`, "char"},
}

func TestVariablesGetTheTypesThatRustcInfers(t *testing.T) {
	for _, example := range inferenceExamples {
		t.Run(example.rule, func(t *testing.T) {
			var got string
			walkAll(t, example.statements, thir.Visitor{Pat: func(p *thir.Pat) {
				if binding, ok := p.Kind.(*thir.BindingPat); ok && binding.Variable.Name.Name == "x" {
					got = binding.Variable.Type.String()
				}
			}})
			if got != example.typeOfX {
				t.Errorf("x has the type %s, want %s", got, example.typeOfX)
			}
		})
	}
}

// outline names the nodes of an expression, parents first. A call is shown by its callee.
func outline(e *thir.Expr) string {
	var words []string
	e.Walk(thir.Visitor{Expr: func(e *thir.Expr) {
		switch e.Kind.(type) {
		case *thir.Call:
		case *thir.FnItem:
			words = append(words, e.Type.Def.Name)
		default:
			words = append(words, strings.TrimPrefix(fmt.Sprintf("%T", e.Kind), "*thir."))
		}
	}})
	return strings.Join(words, " ")
}

func TestImplicitStepsAreSpelledOut(t *testing.T) {
	for _, example := range []struct{ statements, last string }{
		{`let s: Smart<S>; s.a;`, "Field Deref deref Borrow Var"},
		{`let s: Smart<S>; s.a += 1;`, "AssignOp Field Deref deref_mut Borrow Var Literal"},
		{`let s: Smart<[S; 1]>; s[0].change();`, "change Borrow Index Deref deref_mut Borrow Var Literal"},
		{`let s: Smart<S>; let S { ref mut a } = *s;`, "Deref deref_mut Borrow Var"},
		{`let s: &mut S; S::change(s);`, "change Borrow Deref Var"},
		{`let s: &mut S; drop(s);`, "drop Var"},
		{`let s: &S; let _: &dyn Name = s;`, "Coerce Borrow Deref Var"},
		{`let f: &mut dyn FnMut(u8); f(1);`, "call_mut Borrow Deref Var Tuple Literal"},
		{`let s: S; let f = || s; f();`, "call_once Var Tuple"},
		{`let mut n = 0; let f = Smart(|| n = 1); f();`, "call_mut Borrow Deref deref_mut Borrow Var Tuple"},
		{`let a: &[u8]; let i = any(); a[i];`, "Index Deref Var Var"},
		{`impl PartialEq for *const S {} let p: *const S; let r: &S; p == r;`, "eq Borrow Var Borrow Borrow Deref Var"},
		{`impl PartialEq for S {} let s: S; s != s;`, "ne Borrow Var Borrow Var"},
		{`Some(-1 < 2);`, "Adt Binary Literal Literal"},
	} {
		checker, crate := load(t, example.statements)
		stmts := checker.Body(minicore.Find(crate, "example")).Value.Kind.(*thir.Block).Stmts
		if got := outline(stmts[len(stmts)-1].Value); got != example.last {
			t.Errorf("%s\ngot  %s\nwant %s", example.statements, got, example.last)
		}
	}
}

func TestBodiesThatCannotBeTypedAreReportedEveryTime(t *testing.T) {
	for _, example := range []struct{ statements, message string }{
		{`let _: u8 = true;`, "mismatched types: expected `u8`, found `bool`"},
		{`let _ = None;`, "cannot infer the type"},
		{`any().name();`, "the type must be known at this point"},
		{`one().name();`, "no method or associated item `name` applies to `u8`"},
		{`one(1);`, "expected 0 arguments, found 1"},
		{`S {};`, "the field `a` has no value"},
		{`any::<S>() as u8;`, "cannot cast `S` to `u8`"},
		{`one() = 1;`, "expected a tuple struct or tuple variant"},
		{`macro m($T:ident $a:ident) { struct $T { a: u8, $a: u16 } } m!(T a); any::<T>().a;`, "only by hygiene"},
		{`impl Name for fn(&'static u8) {} any::<fn(&u8)>().name();`, "depends on lifetimes"},
		{`impl<T> Smart<fn(T)> { fn f(&self) {} } any::<Smart<fn(&u8)>>().f();`, "depends on lifetimes"},
		{`async {};`, "is not supported"},
	} {
		checker, crate := load(t, example.statements)
		for range 2 {
			failure := syntax.Catch(func() { checker.Body(minicore.Find(crate, "example")) })
			if failure == nil || !strings.Contains(failure.Message, example.message) {
				t.Errorf("%s\ngot  %v\nwant %s", example.statements, failure, example.message)
			}
		}
	}
}

func TestAPanicInIndexPointsAtTheBrackets(t *testing.T) {
	checker, crate := load(t, `impl core::ops::Index<u8> for S { type Output = (); } let s: S; s[0];`)
	stmts := checker.Body(minicore.Find(crate, "example")).Value.Kind.(*thir.Block).Stmts
	place := stmts[len(stmts)-1].Value
	if call := place.Kind.(*thir.Deref).Operand; call.Lo != place.Lo+1 {
		t.Errorf("the expression is at %s, and its call at %s", place.Span, call.Span)
	}
}

package items

import (
	"fmt"
	"strings"
	"testing"

	"rc/defs"
	"rc/minicore"
	"rc/syntax"
	"rc/types"
)

// expect compares what a question gives for the definition `it` in each source.
func expect(t *testing.T, ask func(*Table, *defs.Def) any, cases map[string]string) {
	t.Helper()
	for source, want := range cases {
		names, crate := minicore.Load(t, source)
		var got any
		if err := syntax.Catch(func() { got = ask(New(names), minicore.Find(crate, "it")) }); err != nil {
			got = err.Message
		}
		if list, ok := got.([]types.Predicate); ok {
			var texts []string
			for _, p := range list {
				texts = append(texts, p.String())
			}
			got = strings.Join(texts, "; ")
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%s\n got %v\nwant %s", source, got, want)
		}
	}
}

func TestANestedImplTraitIsNumberedFirst(t *testing.T) {
	expect(t, func(table *Table, def *defs.Def) any { return table.Signature(def).Args[0].Index }, map[string]string{
		"fn it(_: impl Iterator<Item = impl Copy>) {}": "1",
	})
}

func TestWrittenTypesMeanWhatTheyDoInRustc(t *testing.T) {
	expect(t, func(table *Table, def *defs.Def) any { return table.Signature(def) }, map[string]string{
		"struct S<A, B = [A; 2]>(A, B); fn it(_: S<u8>) {}":               "fn(S<u8, [u8; 2]>)",
		"type P<'a, T> = &'a (T, T); fn it(_: P<u8>) {}":                  "fn(&(u8, u8))",
		"struct S<const N: i8>; fn it<const M: i8>(_: S<M>, _: S<-1>) {}": "fn(S<M>, S<-1>)",
		"fn it<T: From<T::Item> + Iterator>(_: T::Item) {}":               "fn(<T as Iterator>::Item)",
		"fn it<F>(_: F::Output) where F: Fn(u8) {}":                       "fn(<F as FnOnce<(u8,)>>::Output)",
		"trait T: Iterator { fn it(_: Self::Item); }":                     "fn(<Self as Iterator>::Item)",
		"fn it(_: &(dyn Sync + Fn() -> ! + Send + Sync)) {}":              "fn(&dyn Fn<()> + Output = ! + Send + Sync)",
		"trait T: Iterator<Item = u8> {} fn it(_: &dyn T<Item = u8>) {}":  "fn(&dyn T)",
		"enum E<T> { it(T, *mut Self) }":                                  "fn(T, *mut E<T>) -> E<T>",
		`unsafe extern "C" { fn it(_: u8, ...); }`:                        `unsafe extern "C" fn(u8, ...)`,
	})
}

func TestBadSignaturesAreReportedAndNotGuessed(t *testing.T) {
	expect(t, func(table *Table, def *defs.Def) any { return table.TypeOf(def) }, map[string]string{
		"type it = Option;":           "a type is left out in a signature",
		"type it = Option<it>;":       "the signature of test::it depends on itself",
		"type it = Option<u8, u8>;":   "too many generic arguments for core::option::Option",
		"type it<T: Copy> = T::Item;": "no bound of `T` has an associated type `Item`",
	})
}

func TestBodiesMayAssumeImplicitAndImpliedBounds(t *testing.T) {
	assumed := func(table *Table, def *defs.Def) any { return table.Elaborate(table.Predicates(def)) }
	expect(t, assumed, map[string]string{
		"fn it<A, B>() where B: ?Sized {}":                  "A: Sized",
		"trait T: Copy { fn it(); }":                        "Self: Copy; Self: T; Self: Clone; Self: Sized",
		"trait T = Send; fn it<A: T>() {}":                  "A: Sized; A: T; A: Send",
		"trait T: Iterator<Item: Send> {} fn it<A: T>() {}": "A: Sized; A: T; A: Iterator; <A as Iterator>::Item: Send",
	})
}

func TestAnAsyncFunctionReturnsAFutureOfItsWrittenResult(t *testing.T) {
	const future = `#[lang = "future_trait"] trait Future { #[lang = "future_output"] type Output; }`
	expect(t, func(table *Table, def *defs.Def) any {
		bounds := table.DeclaredBounds(table.Signature(def).Result().Def)
		return fmt.Sprint(bounds[0].Def.Name, " of ", bounds[1].Equals)
	}, map[string]string{
		future + "async fn it<T>(a: T) -> T { a }": "Future of T",
		future + "trait T { async fn it(); }":      "Future of ()",
	})
}

func TestReprAttributesAddUp(t *testing.T) {
	expect(t, func(table *Table, def *defs.Def) any { return table.Repr(def) }, map[string]string{
		"#[repr(C, u8)] #[repr(align(0x10))] enum it { A }": fmt.Sprint(Repr{C: true, Int: types.U8, Align: 16}),
		"#[repr(packed, C)] struct it;":                     fmt.Sprint(Repr{C: true, Pack: 1}),
	})
}

func TestALibraryDoesNotSeeTheImplsOfItsUsers(t *testing.T) {
	names, crate := minicore.Load(t, "struct S; impl PartialEq<S> for u8 {}")
	table := New(names)
	goal := types.Implements(table.Lang("eq"), types.U8, types.Intern(types.Type{Kind: types.Var}))
	inCore, inUser := table.Impls(goal, goal.Def.Crate), table.Impls(goal, crate)
	if len(inCore) != 1 || len(inUser) != 2 {
		t.Errorf("core sees %d impls and its user %d, want 1 and 2", len(inCore), len(inUser))
	}
}

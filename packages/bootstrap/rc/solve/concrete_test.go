package solve

import (
	"fmt"
	"testing"

	"rc/defs"
	"rc/minicore"
	"rc/syntax"
	"rc/types"
)

func loadType(t *testing.T, source, written string) (*Solver, *types.Type, func(string) *defs.Def) {
	s, crate := load(t, source+" type Subject = "+written+";")
	find := func(name string) *defs.Def { return minicore.Find(crate, name) }
	return s, s.Normalize(nil, s.Items.TypeOf(find("Subject"))), find
}

func TestCallsReachTheMostSpecificImpl(t *testing.T) {
	const source = `trait A { fn f(&self) {} }
		impl<T: ?Sized> A for T { default fn f(&self) {} }
		impl<T> A for Option<T> { default fn f(&self) {} }
		impl<T: Copy> A for Option<T> { default fn f(&self) {} }
		impl A for Option<u8> {}
		impl<F: Fn() -> R, R> A for (F,) { fn f(&self) {} }
		impl<T> A for [T] { default fn f(&self) {} }
		impl<T: core::marker::Freeze> A for [T] { fn f(&self) {} }`
	for self, want := range map[string]string{
		"u8":                           "test::{impl#0}::f u8",
		"Option<&mut u8>":              "test::{impl#1}::f &mut u8",
		"Option<i8>":                   "test::{impl#2}::f i8",
		"Option<u8>":                   "test::{impl#2}::f u8",
		"(fn() -> u8,)":                "test::{impl#4}::f fn() -> u8, u8",
		"[core::cell::UnsafeCell<u8>]": "test::{impl#5}::f UnsafeCell<u8>",
		"[(u8, &u8)]":                  "test::{impl#6}::f (u8, &u8)",
		"dyn A":                        "test::A::f dyn A",
	} {
		s, subject, find := loadType(t, source, self)
		got := s.Resolve(find("A").Children[0], types.Args{subject})
		if fmt.Sprint(got.Def, got.Args) != want || (got.Kind == Virtual) != (subject.Kind == types.Dyn) {
			t.Errorf("%s: got %v, want %s", self, got, want)
		}
	}
}

func TestAChoiceThatRestsOnLifetimesIsRefused(t *testing.T) {
	s, self, find := loadType(t, "trait A { fn f() {} } impl A for fn(&u8) {} impl A for fn(&'static u8) {}", "fn(&u8)")
	err := syntax.Catch(func() { s.Resolve(find("f"), types.Args{self}) })
	if err == nil || err.Message != "no single impl proves `fn(&u8): A`" {
		t.Errorf("got %v", err)
	}
}

func TestAnImplForSendTypesServesNoOthers(t *testing.T) {
	const source = `trait Through {} impl<T: ?Sized + Send> Through for T {}
		trait A { fn f(); }
		impl<T: ?Sized> A for T { default fn f() {} }
		impl<T: ?Sized + Through> A for T { fn f() {} }
		struct List<T>(Option<Own<List<T>>>, T);
		struct Own<T>(*const T); unsafe impl<T: Send> Send for Own<T> {}
		struct Only<T>(T); unsafe impl Send for Only<u8> {}`
	for self, want := range map[string]bool{
		"List<u8>": true, "Only<u8>": true, "fn(*const u8)": true, "dyn Sync + Send": true,
		"List<*const u8>": false, "Only<i8>": false, "core::marker::PhantomData<*const u8>": false, "dyn Sync": false,
	} {
		s, subject, find := loadType(t, source, self)
		got := s.Resolve(find("A").Children[0], types.Args{subject}).Def
		if (got.String() == "test::{impl#2}::f") != want {
			t.Errorf("%s: got %s", self, got)
		}
	}
}

func TestValuesAreCopiedAndDroppedAsTheirPartsDemand(t *testing.T) {
	const source = "use core::{cell::*, mem::*}; struct D; impl Drop for D {} struct Tail<T: ?Sized>(u8, T);"
	type properties struct{ copy, unsized, drop, cell bool }
	for written, want := range map[string]properties{
		"(u8, &D, fn())":            {copy: true},
		"(u8, &mut u8)":             {},
		"Option<[D; 1]>":            {drop: true},
		"([D; 0], ManuallyDrop<D>)": {},
		"Tail<Tail<[D]>>":           {unsized: true, drop: true},
		"Tail<UnsafeCell<u8>>":      {cell: true},
		"&UnsafeCell<u8>":           {copy: true},
		"dyn Send":                  {unsized: true, drop: true, cell: true},
	} {
		s, of, _ := loadType(t, source, written)
		got := properties{s.IsCopy(nil, of), !s.IsSized(nil, of), s.NeedsDrop(nil, of), !s.IsFreeze(nil, of)}
		if got != want {
			t.Errorf("%s: got %+v, want %+v", written, got, want)
		}
	}
}

func TestConcreteProjectionsHaveValues(t *testing.T) {
	const source = `use core::{marker::*, ptr::*}; struct Tail<T: ?Sized>(u8, T); #[repr(i8)] enum E { A }
		trait G { type Of<T>; type Usual = u8; } impl<S> G for (S,) { type Of<T> = (S, T); }`
	for written, want := range map[string]string{
		"<Tail<str> as Pointee>::Metadata":      "usize",
		"<dyn Send as Pointee>::Metadata":       "DynMetadata<dyn Send>",
		"<E as DiscriminantKind>::Discriminant": "i8",
		"<(i8,) as G>::Of<<(i8,) as G>::Usual>": "(i8, u8)",
	} {
		if _, got, _ := loadType(t, source, written); got.String() != want {
			t.Errorf("%s: got %s, want %s", written, got, want)
		}
	}
}

func TestImplTraitInATraitIsWhatTheImplReturns(t *testing.T) {
	s, self, find := loadType(t, `trait A { fn f<T>() -> Option<impl Copy>; }
		impl<S> A for (S,) { fn f<T>() -> Option<fn(S, T)> {} }`, "(u8,)")
	got := s.Signature(nil, types.NewFnDef(find("A").Children[0], types.Args{self, types.I8})).Result()
	if got.String() != "Option<fn(u8, i8)>" {
		t.Errorf("got %s", got)
	}
}

func TestDiscriminantsCountOnFromWrittenOnes(t *testing.T) {
	s, enum, _ := loadType(t, "#[repr(i8)] enum E { A = -1, B, C = 7, D }", "E")
	if got := fmt.Sprint(s.Discriminants(enum.Def)); got != "[255 0 7 8]" {
		t.Errorf("got %s", got)
	}
}

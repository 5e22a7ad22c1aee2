package mono_test

import (
	"fmt"
	"slices"
	"testing"

	"rc/driver"
	"rc/minicore"
	"rc/mir"
	"rc/mono"
	"rc/types"
)

// load returns a program, and a function that finds its types and function items by name.
func load(t *testing.T, source string) (*mono.Program, func(name string) *types.Type) {
	names, crate := minicore.Load(t, source)
	p := driver.Connect(names)
	return p.Program, func(name string) *types.Type { return p.Items.TypeOf(minicore.Find(crate, name)) }
}

func TestTypeNamesAreSpelledAsRustcDoes(t *testing.T) {
	for source, want := range map[string]string{
		"mod m { pub struct S<T, A = u8>(T, A); } type X = m::S<(i8,)>;": "test::m::S<(i8,)>",
		"struct S<'a>(&'a u8); type X = *const [S<'static>; 2];":         "*const [test::S<'_>; 2]",

		"type X = dyn Iterator<Item = u8> + Send;": "dyn core::iter::Iterator<Item = u8> + core::marker::Send",
		"type X = dyn Fn(u8) -> bool;":             "dyn core::ops::Fn(u8) -> bool",

		"trait T { fn f(); } impl T for u8 { fn f() { struct X; } }": "<u8 as test::T>::f::X",
	} {
		if p, find := load(t, source); p.TypeName(find("X")) != want {
			t.Errorf("got %s, want %s", p.TypeName(find("X")), want)
		}
	}
}

func TestTypesThatDifferOnlyInLifetimesNeverShareATypeId(t *testing.T) {
	for written, refused := range map[string]bool{
		"fn(&u8)": true, "Option<fn() -> S<'static>>": true, "dyn T<'static>": true, "dyn Fn(&u8)": true,
		"fn(u8)": false, "&'static S<'static>": false, "&'static dyn Fn(u8)": false,
	} {
		p, find := load(t, `#[rustc_intrinsic] fn type_id<T: ?Sized>() -> u128;
			struct S<'a>(&'a u8); trait T<'a> {} type X = `+written+";")
		failure := driver.Guard(func() { p.TypeConstant(p.Resolve(find("type_id").Def, types.Args{find("X")})) })
		if (failure != nil) != refused {
			t.Errorf("%s: got %v", written, failure)
		}
	}
}

func TestATypeNameThatDependsOnLifetimesIsRefused(t *testing.T) {
	for written, refused := range map[string]bool{"Option<fn(&u8)>": true, "dyn Fn(&u8)": true, "&fn(u8)": false} {
		p, find := load(t, "type X = "+written+";")
		if failure := driver.Guard(func() { p.TypeName(find("X")) }); (failure != nil) != refused {
			t.Errorf("%s: got %v", written, failure)
		}
	}
}

func TestAConstructorIsNotNamedLikeItsStruct(t *testing.T) {
	p, find := load(t, "struct S(u8);")
	if got := p.TypeName(types.NewFnDef(find("S").Def, nil)); got != "test::S::{{constructor}}" {
		t.Errorf("got %s", got)
	}
}

func TestVirtualCallsAndUpcastsReachTheRightImpl(t *testing.T) {
	p, find := load(t, `
		trait Get<T> { fn sized(self) where Self: Sized {} fn get(&self) {} fn never(&self) where u8: Both {} }
		trait Both: Get<u8> + Get<i8> {}
		impl<T> Get<T> for () {}
		impl Both for () {}
		type Thin = *const (); type Wide = *const dyn Both; type Super = *const dyn Get<i8>;`)
	target := func(vtable *mono.Vtable, slot int) any {
		pointers := p.VtableMemory(vtable).Pointers
		return pointers[slices.IndexFunc(pointers, func(p mono.Pointer) bool { return p.Offset == 8*slot })].Target
	}
	get, vtable := find("get").Def, p.Unsize(find("Thin"), find("Wide")).Vtable
	for _, arg := range []*types.Type{types.U8, types.I8} {
		virtual := p.Resolve(get, types.Args{find("Wide").Elem(), arg})
		if got := target(vtable, virtual.Slot); got != p.Resolve(get, types.Args{types.Unit, arg}) {
			t.Errorf("a virtual call of Get<%s>::get runs %v", arg, got)
		}
	}
	if target(vtable, p.Unsize(find("Wide"), find("Super")).Slot) != p.Unsize(find("Thin"), find("Super")).Vtable {
		t.Error("an upcast does not give the supertrait's vtable")
	}
}

func TestDropGlueKeepsRustsOrder(t *testing.T) {
	const noisy = "struct N<const I: u8>; impl<const I: u8> Drop for N<I> { fn drop(&mut self) {} }"
	for source, want := range map[string]string{
		"struct X(N<1>, u8, N<2>); impl Drop for X { fn drop(&mut self) {} }": "[impl N<1> N<2>]",
		"type X = core::boxed::Box<N<1>, N<2>>;":                              "[N<1> impl N<2>]",
		"type X = (core::mem::ManuallyDrop<N<1>>, N<2>);":                     "[N<2>]",
	} {
		p, find := load(t, noisy+source)
		body, steps := p.Body(p.DropGlue(find("X"))), []any{}
		for _, stmt := range body.Blocks[0].Stmts {
			switch stmt := stmt.(type) {
			case *mir.Call:
				steps = append(steps, "impl")
			case *mir.Drop:
				steps = append(steps, body.TypeOf(stmt.Place))
			}
		}
		if fmt.Sprint(steps) != want {
			t.Errorf("%s: got %v, want %s", source, steps, want)
		}
	}
}

func TestSymbolsDependOnTypesAndNotOnTheOrderOfWork(t *testing.T) {
	symbol := func(before, alias string) string {
		p, find := load(t, before+"fn f<T>() {} mod m { pub struct S; } struct S; type A = S; type B = m::S;")
		return p.Symbol(p.Resolve(find("f").Def, types.Args{find(alias)}))
	}
	if a := symbol("", "A"); a != symbol("struct Other;", "A") || a == symbol("", "B") {
		t.Errorf("%s is not both stable and unique", a)
	}
}

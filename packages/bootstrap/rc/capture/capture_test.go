package capture_test

import (
	"testing"

	"rc/capture"
	"rc/driver"
	"rc/minicore"
	"rc/syntax"
	"rc/types"
)

const declarations = `
use core::boxed::Box;
struct Owned;
struct Pair(u8, Owned);
struct Guard(u8, Owned);
impl Drop for Guard { fn drop(&mut self) {} }
#[repr(packed)] struct Packed(u8, u32);
`

func TestClosuresHaveTheKindAndFieldsThatRustcGivesThem(t *testing.T) {
	for _, c := range []struct {
		edition           syntax.Edition
		variable, closure string
		kind              types.ClosureKind
		fields            string
	}{
		{2021, "Pair", "|| x.0", types.Fn, "&u8,"},
		{2018, "Pair", "|| x.0", types.Fn, "&Pair,"},
		{2021, "Pair", "|| { drop(x.1); x.0 = 1 }", types.FnOnce, "&mut u8, Owned"},
		{2021, "Pair", "|| { x.0 = 1; &x; }", types.FnMut, "&mut Pair,"},
		{2021, "Pair", "|| { let Pair(_, _) = x; }", types.Fn, ""},
		{2021, "Pair", "|| Pair { 0: 1, ..x }", types.FnOnce, "Owned,"},
		{2021, "Pair", "|| { move || x.0 += 1; }", types.Fn, "&u8,"},
		{2021, "&Pair", "|| x.0", types.Fn, "&Pair,"},
		{2021, "&mut Pair", "|| x.0 = 1", types.FnMut, "&mut u8,"},
		{2021, "&mut Pair", "move || x.0 = 1", types.FnMut, "&mut Pair,"},
		{2021, "*mut Pair", "|| unsafe { (*x).0 = 1 }", types.Fn, "&*mut Pair,"},
		{2021, "Box<Pair>", "|| (*x).0", types.Fn, "&u8,"},
		{2021, "Box<Pair>", "|| (*x).1", types.FnOnce, "Box<Pair>,"},
		{2021, "Guard", "move || x.0", types.Fn, "u8,"},
		{2021, "Guard", "move || { &x.1; }", types.Fn, "Guard,"},
		{2021, "Packed", "|| x.1", types.Fn, "&Packed,"},
		{2021, "[Pair; 2]", "|| x[0].0 = 1", types.FnMut, "&mut [Pair; 2],"},
		{2021, "Option<Pair>", "|| match x { Some(Pair(_, a)) => {} _ => {} }", types.FnOnce, "Option<Pair>,"},
	} {
		source := "fn tested(mut x: " + c.variable + ", fields: (" + c.fields + ")) { " + c.closure + "; }"
		names, crate := minicore.LoadEdition(t, c.edition, declarations+source)
		item := driver.Connect(names).Typed(minicore.Find(crate, "tested"))
		closure := item.Nested[len(item.Nested)-1]
		if fields := capture.FieldTypes(closure).Key(); closure.Kind != c.kind || fields != item.Params[1].Type {
			t.Errorf("%s: the closure has the kind %d and the fields %v", source, closure.Kind, fields)
		}
	}
}

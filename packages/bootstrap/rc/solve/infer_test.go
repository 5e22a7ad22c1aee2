package solve

import (
	"strings"
	"testing"

	"rc/defs"
	"rc/items"
	"rc/minicore"
	"rc/syntax"
	"rc/types"
)

func load(t *testing.T, source string) (*Solver, *defs.Crate) {
	names, crate := minicore.Load(t, source)
	return New(items.New(names), nil), crate
}

// call infers the arguments of `goal` from its bounds alone, as if `caller` called it. A parameter that the caller
// also has is passed on, one named N is an integer literal, and the others are unknown.
func call(t *testing.T, source string) string {
	s, crate := load(t, source+" mod last { fn caller() {} }")
	caller, goal := minicore.Find(crate, "caller"), minicore.Find(crate, "goal")
	in := s.Infer(caller)
	args := s.Items.Generics(goal).Identity.Map(func(param *types.Type) *types.Type {
		switch {
		case s.Items.TypeOf(caller).Contains(param):
			return param
		case param.Name == "N":
			return in.NewIntVar()
		}
		return in.NewVar()
	})
	if err := syntax.Catch(func() { in.RequirePredicates(goal, goal, args); in.Solve() }); err != nil {
		return err.Message
	}
	return in.ResolveArgs(args).String()
}

func TestBoundsInferExactlyWhatTheyDoInRustc(t *testing.T) {
	const prelude = "trait A<X> {} trait No {} struct S<T>(T); "
	for _, c := range []struct{ rule, source, want string }{
		{"an unknown Self is ambiguous", "impl A<u8> for u8 {} fn goal<X: A<u8>>() {}", "?0"},
		{"an integer as Self is not", "impl A<u8> for u16 {} impl A<u8> for () {} fn goal<N: A<u8>>() {}", "u16"},
		{"a single impl binds", "impl A<u8> for () {} fn goal<X>() where (): A<X> {}", "u8"},
		{"two impls do not", "impl A<u8> for () {} impl A<i8> for () {} fn goal<X>() where (): A<X> {}", "?0"},
		{"a single impl is not tested first",
			"impl<T: No> A<u8> for T {} fn goal<X>() where (): A<X> {}", "`(): No` does not hold"},
		{"of several, those that cannot hold are dropped",
			"impl<T: No> A<u8> for T {} impl A<i8> for () {} fn goal<X>() where (): A<X> {}", "i8"},
		{"a where-clause beats an impl", "fn caller<T: Into<u8>>() {} fn goal<T: Into<X>, X>() {}", "T, u8"},
		{"a global where-clause does not",
			"fn caller() where u32: From<u8> {} fn goal<X>() where u32: From<X> {}", "?0"},
		{"a lifetime makes a clause local",
			"fn caller<'a>() where u32: From<&'a u8> {} fn goal<X>() where u32: From<X> {}", "&u8"},
		{"clauses that differ in lifetimes are one",
			"fn caller<'a, 'b, T: A<&'a u8> + A<&'b u8>>() {} fn goal<T: A<X>, X>() {}", "T, &u8"},
		{"a supertrait without the lifetime is global",
			"trait L<'a>: From<u8> {} fn caller<'a>() where u32: L<'a> {} fn goal<X>() where u32: From<X> {}", "?0"},
		{"bounds that normalize to the same are one",
			"trait B: A<Self::Y> { type Y; } trait C { type Z: B<Y = u8> + A<u8>; } " +
				"fn caller<T: C>() {} fn goal<T: C<Z: A<X>>, X>() {}", "T, u8"},
		{"a growing goal is ambiguous",
			"impl<T, X> A<S<X>> for S<T> where S<S<T>>: A<X> {} impl<T> A<u8> for S<T> {} " +
				"fn goal<X, Y>() where S<X>: A<Y> {}", "?0, ?1"},
		{"an alias has its bounds",
			"fn caller<T: IntoIterator<Item = u8>>() {} fn goal<T: IntoIterator<IntoIter: Iterator<Item = X>>, X>() {}",
			"T, u8"},
		{"a projection without a value is rigid",
			"fn caller<T: Iterator>() {} fn goal<T: IntoIterator<Item = X>, X>() {}", "T, <T as Iterator>::Item"},
		{"a where-clause does not guess Self",
			"fn caller<T: Iterator<Item = u8>>() {} fn goal<X: Iterator<Item = Y>, Y>() {}", "?0, ?1"},
		{"an object has its supertraits", "fn goal<X, Y>() where dyn Fn(u8) -> i8: FnOnce(X) -> Y {}", "u8, i8"},
		{"a later goal wakes an earlier one",
			"fn goal<X: Fn() -> Y, Y>() where fn(fn() -> u8): Fn(X) {}", "fn() -> u8, u8"},
		{"a struct unsizes by its last field",
			"struct D<T: ?Sized>(u8, T); fn goal<X>() where D<[i8; 2]>: core::marker::Unsize<D<[X]>> {}", "i8"},
	} {
		if got := call(t, prelude+c.source); got != c.want {
			t.Errorf("%s: got %s, want %s", c.rule, got, c.want)
		}
	}
}

func TestLongChainsOfAdaptersDoNotTakeExponentialTime(t *testing.T) {
	chain := strings.Repeat("core::iter::Map<", 50) + "core::ops::Range<N>" + strings.Repeat(", fn(N) -> N>", 50)
	if got := call(t, "fn goal<N, X>() where "+chain+": IntoIterator<Item = X> {}"); got != "{integer}, {integer}" {
		t.Errorf("got %s", got)
	}
}

func TestFailedAttemptsLeaveNoTrace(t *testing.T) {
	s, crate := load(t, "fn f() {}")
	f := minicore.Find(crate, "f")
	in := s.Infer(f)
	v := in.NewVar()
	if in.Unify(types.NewTuple(v, v), types.NewTuple(types.U8, types.I8)) || in.Unify(v, types.NewSlice(v)) {
		t.Error("unified types that cannot be equal")
	}
	in.Probe(func() { in.Require(f, s.sized(v)); in.Unify(v, types.StrType) })
	if in.Resolve(v) != v || len(in.Pending()) > 0 {
		t.Errorf("the variable is %s, and %d obligations are pending", in.Resolve(v), len(in.Pending()))
	}
}

func TestOnlyASizedVariableUnsizesToAnObject(t *testing.T) {
	s, crate := load(t, "fn f(_: &dyn Fn()) {}")
	f := minicore.Find(crate, "f")
	in := s.Infer(f)
	from, to := types.NewRef(in.NewVar(), false), s.Items.Signature(f).Params()[0]
	before := in.CoerceUnsized(f, from, to)
	in.Require(f, s.sized(from.Elem()))
	if after := in.CoerceUnsized(f, from, to); before || !after {
		t.Errorf("unsizes without the bound: %t; with it: %t", before, after)
	}
}

func TestTheBoundsOfAnOpaqueTypeDefineThoseInsideIt(t *testing.T) {
	s, crate := load(t, "fn f<T>(_: fn() -> T) -> impl Fn() -> impl Sized {}")
	f := minicore.Find(crate, "f")
	in, signature := s.Infer(f), s.Items.Signature(f)
	in.Unify(in.OpenOpaques(f, signature.Result()), signature.Params()[0])
	in.Solve()
	var hidden types.Args
	for _, def := range crate.Defs {
		if def.Kind == defs.Opaque {
			hidden = append(hidden, in.Hidden()[def])
		}
	}
	if hidden.String() != "fn() -> T, T" {
		t.Errorf("the hidden types are %s", hidden)
	}
}

package types

import (
	"testing"

	"rc/syntax"
)

func TestEqualTypesStayIdenticalWhileTheTableGrows(t *testing.T) {
	var arrays Args
	for n := range uint64(10000) {
		arrays = append(arrays, NewArray(U8, NewUsize(n)))
	}
	for n, array := range arrays {
		if array != NewArray(U8, NewUsize(uint64(n))) || array.Len().Bits.Lo != uint64(n) {
			t.Fatalf("array %d is %s, or was interned twice", n, array)
		}
	}
}

func TestSubstitutionReachesEveryParameter(t *testing.T) {
	elem, length := NewParam(0, "T"), NewParam(1, "N")
	for want, generic := range map[string]*Type{
		"&mut [u8; 3]":              NewRef(NewArray(elem, length), true),
		"&[u8; 3]":                  NewRef(NewArray(elem, length), false),
		"(*const [u8],)":            NewTuple(NewPtr(NewSlice(elem), false)),
		"unsafe fn(u8, bool) -> u8": NewFnPtr(Args{elem, BoolType}, elem).WithUnsafe(true),
		"-1":                        NewValue(I8, syntax.Uint128{Hi: 1, Lo: 0xfff}),
	} {
		if got := generic.Subst(Args{U8, NewUsize(3)}); got.String() != want || got.Has(HasParam) {
			t.Errorf("got %s with flags %b, want %s", got, got.Flags, want)
		}
	}
}

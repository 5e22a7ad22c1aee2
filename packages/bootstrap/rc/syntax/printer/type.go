// Paths, types and patterns.

package printer

import "rc/syntax"

func pathForm(part any) seq {
	switch n := part.(type) {
	case *syntax.Path:
		if n.Self == nil {
			return seq{when(n.Global, "::"), join(n.Segments, "::")}
		}
		trait := when(n.TraitLen > 0, " as ", when(n.Global, "::"), join(n.Segments[:n.TraitLen], "::"))
		return seq{"<", n.Self, trait, ">::", join(n.Segments[n.TraitLen:], "::")}
	case syntax.Segment:
		return seq{n.Ident, after("::", n.Args)}
	case *syntax.GenericArgs:
		return seq{"<", commasThen(n.Args, commas(n.Constraints)), ">"}
	case *syntax.Constraint:
		return seq{n.Segment, after(" = ", n.Equals), when(n.Equals == nil, ": ", join(n.Bounds, " + "))}
	case *syntax.Lifetime:
		return seq{n.Name}
	case *syntax.AnonConst:
		return seq{n.Value}
	case *syntax.Bound:
		return seq{after("", n.Lifetime), binder(n.Binder), when(n.Maybe, "?"), after("", n.Trait)}
	case *syntax.MacroCall:
		return seq{n.Path, "!", syntax.TokensText([]syntax.Token{n.Args})}
	}
	return nil
}

func binder(params []*syntax.GenericParam) seq {
	return when(len(params) > 0, "for<", commas(params), "> ")
}

func bounds(list []*syntax.Bound) seq { return when(len(list) > 0, ": ", join(list, " + ")) }

func abi(name string) seq { return when(name != "", "extern ", syntax.Quote(name), " ") }

func pointerKind(mutable bool) seq { return seq{when(mutable, "mut "), when(!mutable, "const ")} }

func typeForm(part any) seq {
	switch n := part.(type) {
	case *syntax.PathType:
		return seq{n.Path}
	case *syntax.RefType:
		return seq{"&", when(n.Lifetime != nil, n.Lifetime, " "), when(n.Mutable, "mut "), n.Elem}
	case *syntax.PtrType:
		return seq{"*", pointerKind(n.Mutable), n.Elem}
	case *syntax.SliceType:
		return seq{"[", n.Elem, "]"}
	case *syntax.ArrayType:
		return seq{"[", n.Elem, "; ", n.Len, "]"}
	case *syntax.TupleType:
		return tuple(n.Elems)
	case *syntax.FnType:
		keywords := seq{when(n.Unsafe, "unsafe "), abi(n.ABI), "fn"}
		return seq{binder(n.Binder), keywords, signature(n.Params, n.Variadic, n.Result)}
	case *syntax.DynType:
		return parenthesize(len(n.Bounds) > 1, "dyn ", join(n.Bounds, " + "))
	case *syntax.ImplType:
		if n.Output != nil {
			return seq{n.Output}
		}
		return parenthesize(len(n.Bounds) > 1, "impl ", join(n.Bounds, " + "))
	case *syntax.NeverType:
		return seq{"!"}
	case *syntax.InferType, *syntax.WildPat, *syntax.UnderscoreExpr:
		return seq{"_"}
	case *syntax.PatternType:
		return seq{"pattern_type!(", n.Base, " is ", when(n.NotNull, "!null"), join(n.Ranges, " | "), ")"}
	case syntax.ValidRange:
		return seq{after("", n.Lo), "..", when(n.Inclusive, "="), after("", n.Hi)}
	}
	return nil
}

func signature(params []*syntax.Param, variadic bool, result syntax.Type) seq {
	return seq{"(", commasThen(params, when(variadic, "...")), ")", after(" -> ", result)}
}

func patForm(part any) seq {
	switch n := part.(type) {
	case *syntax.RestPat:
		return seq{".."}
	case *syntax.IdentPat:
		return seq{when(n.ByRef, "ref "), when(n.Mutable, "mut "), n.Name, after(" @ ", n.Sub)}
	case *syntax.LitPat:
		return seq{n.Value}
	case *syntax.RangePat:
		return seq{"(", n.Lo, "..", when(n.Inclusive, "="), n.Hi, ")"}
	case *syntax.PathPat:
		return seq{n.Path}
	case *syntax.TuplePat:
		return tuple(n.Elems)
	case *syntax.TupleStructPat:
		return seq{n.Path, "(", commas(n.Elems), ")"}
	case *syntax.StructPat:
		return seq{n.Path, " ", braces(commasThen(n.Fields, when(n.Rest, "..")))}
	case *syntax.PatField:
		return seq{n.Name, ": ", n.Pat}
	case *syntax.SlicePat:
		return seq{"[", commas(n.Elems), "]"}
	case *syntax.RefPat:
		binding, isBinding := n.Sub.(*syntax.IdentPat)
		return seq{"&", when(n.Mutable, "mut "), parenthesize(isBinding && binding.Mutable, n.Sub)}
	case *syntax.BoxPat:
		return seq{"box ", n.Sub}
	case *syntax.OrPat:
		return seq{"(", join(n.Alternatives, " | "), ")"}
	}
	return nil
}

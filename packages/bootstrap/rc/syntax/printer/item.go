// Items and their parts.

package printer

import (
	"cmp"

	"rc/syntax"
)

func itemForm(part any) seq {
	switch n := part.(type) {
	case *syntax.Item:
		return seq{n.Attrs, n.Visibility, when(n.Default, "default "), itemKind(n)}
	case syntax.Attrs:
		return seq{join(n, "")}
	case *syntax.Attr:
		return seq{"#[", n.Path, when(len(n.Args) > 1, " "), syntax.TokensText(n.Args), "] "}
	case syntax.Visibility:
		return when(n.Public, "pub", when(n.In != nil, "(in ", n.In, ")"), " ")
	case *syntax.UseItem:
		separator := when((n.Glob || n.List) && len(n.Prefix.Segments) > 0, "::")
		list := when(n.List, "{", commas(n.Nested), "}")
		return seq{n.Prefix, separator, when(n.Glob, "*"), list, after(" as ", n.Rename)}
	case *syntax.Param:
		return seq{n.Pat, after(": ", n.Type)}
	case *syntax.GenericParam:
		name := seq{when(n.Type != nil, "const "), n.Name, after(": ", n.Type)}
		return seq{name, bounds(n.Bounds), after(" = ", n.Default)}
	case *syntax.WhereClause:
		return seq{binder(n.Binder), n.Subject, ": ", join(n.Bounds, " + ")}
	case *syntax.Variant:
		return seq{n.Name, fields(n.Shape, n.Fields), after(" = ", n.Discriminant)}
	}
	return nil
}

func fields(shape syntax.Shape, list []*syntax.Field) seq {
	var parts []seq
	for _, field := range list {
		name := when(shape == syntax.NamedShape, field.Name, ": ")
		parts = append(parts, seq{field.Visibility, name, field.Type, after(" = ", field.Default)})
	}
	if shape == syntax.NamedShape {
		return seq{" ", braces(commas(parts))}
	}
	return when(shape == syntax.TupleShape, "(", commas(parts), ")")
}

func members(items []*syntax.Item) seq { return seq{" ", braces(join(items, " "))} }

func itemKind(item *syntax.Item) seq {
	params := when(len(item.Generics.Params) > 0, "<", commas(item.Generics.Params), ">")
	name, where := seq{item.Name, params}, when(len(item.Generics.Where) > 0, " where ", commas(item.Generics.Where))
	switch n := item.Kind.(type) {
	case *syntax.ExternCrateItem:
		return seq{"extern crate ", n.Crate, " as ", name, ";"}
	case *syntax.UseItem:
		return seq{"use ", n, ";"}
	case *syntax.ModItem:
		return seq{"mod ", name, members(n.Items)}
	case *syntax.ForeignItem:
		return seq{"unsafe extern ", syntax.Quote(cmp.Or(n.ABI, "Rust")), members(n.Items)}
	case *syntax.FnItem:
		return seq{
			when(n.Const, "const "), when(n.Async, "async "), when(n.Unsafe, "unsafe "), when(n.Safe, "safe "),
			abi(n.ABI), "fn ", name, signature(n.Params, n.Variadic, n.Result), where,
			after(" ", n.Body), when(n.Body == nil, ";"),
		}
	case *syntax.ConstItem:
		return seq{"const ", name, ": ", n.Type, after(" = ", n.Value), where, ";"}
	case *syntax.StaticItem:
		return seq{"static ", when(n.Mutable, "mut "), name, ": ", n.Type, after(" = ", n.Value), ";"}
	case *syntax.TypeItem:
		return seq{"type ", name, bounds(n.Bounds), where, after(" = ", n.Type), ";"}
	case *syntax.StructItem:
		if n.Shape != syntax.NamedShape {
			return seq{"struct ", name, fields(n.Shape, n.Fields), where, ";"}
		}
		return seq{when(n.Union, "union "), when(!n.Union, "struct "), name, where, fields(n.Shape, n.Fields)}
	case *syntax.EnumItem:
		return seq{"enum ", name, where, " ", braces(commas(n.Variants))}
	case *syntax.TraitItem:
		if n.Alias {
			return seq{"trait ", name, " = ", join(n.Bounds, " + "), where, ";"}
		}
		keywords := seq{when(n.Unsafe, "unsafe "), when(n.Auto, "auto "), "trait "}
		return seq{keywords, name, bounds(n.Bounds), where, members(n.Items)}
	case *syntax.ImplItem:
		trait := when(n.Trait != nil, when(n.Negative, "!"), n.Trait, " for ")
		return seq{when(n.Unsafe, "unsafe "), "impl", params, " ", trait, n.Self, where, members(n.Items)}
	case *syntax.MacroItem:
		return seq{"macro", when(n.MacroRules, "_rules!"), " ", name, " { ", syntax.TokensText(n.Rules), " }"}
	case *syntax.MacroCall:
		return seq{n, when(n.Args.Kind != syntax.Braces, ";")}
	}
	return nil
}

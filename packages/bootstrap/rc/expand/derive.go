// The built-in derive macros: which impls they write, and with which bounds.

package expand

import (
	"slices"
	"strings"

	"rc/syntax"
)

// deriver writes impls for one type. In the text of its methods, `$0` is the name of the type.
type deriver struct {
	*Call
	item                    *syntax.Item
	variants                []*syntax.Variant // A struct counts as one variant.
	isEnum, isUnion, packed bool
}

func variantsOf(item *syntax.Item) []*syntax.Variant {
	switch kind := item.Kind.(type) {
	case *syntax.EnumItem:
		return kind.Variants
	case *syntax.StructItem:
		return []*syntax.Variant{{Name: item.Name, Shape: kind.Shape, Fields: kind.Fields}}
	}
	syntax.Fail(item, "`derive` needs a struct, enum or union")
	return nil
}

func (c *Call) builtinDerive(item *syntax.Item, index int) []*syntax.Item {
	kind, isStruct := item.Kind.(*syntax.StructItem)
	d := &deriver{c, item, variantsOf(item), !isStruct, isStruct && kind.Union, item.Attrs.HasWord("repr", "packed")}
	switch c.Macro.Builtin {
	case "Copy":
		return d.impl("marker::Copy", "", "marker::Copy")
	case "Clone":
		return d.deriveClone(item.Attrs[:index+1])
	case "Debug":
		return d.reading("fmt::Debug", "fmt(&self, f: &mut $crate::fmt::Formatter) -> $crate::fmt::Result", d.debug())
	case "Default":
		return d.deriveDefault()
	case "Hash":
		return d.reading("hash::Hash", "hash<__H: $crate::hash::Hasher>(&self, state: &mut __H)", d.hash())
	case "PartialEq":
		marker := d.impl("marker::StructuralPartialEq", "")
		return append(marker, d.reading("cmp::PartialEq", "eq(&self, other: &Self) -> bool", d.equal())...)
	case "Eq":
		return d.reading("cmp::Eq", "assert_fields_are_eq(&self)", "")
	case "PartialOrd":
		const signature = "partial_cmp(&self, other: &Self) -> $crate::option::Option<$crate::cmp::Ordering>"
		return d.reading("cmp::PartialOrd", signature, d.partialCompare())
	case "Ord":
		body := d.compare("$crate::cmp::Ord::cmp", "$crate::cmp::Ordering::Equal", true)
		return d.reading("cmp::Ord", "cmp(&self, other: &Self) -> $crate::cmp::Ordering", body)
	case "CoercePointee":
		return []*syntax.Item{d.coercion("ops::DispatchFromDyn"), d.coercion("ops::CoerceUnsized")}
	case "ConstParamTy":
		return d.impl("marker::ConstParamTy_", "", "cmp::Eq", "marker::ConstParamTy_")
	}
	c.unsupported()
	return nil
}

func method(signature, body string) string { return "#[inline] fn " + signature + " {" + body + "}" }

// reading writes an impl whose method reads the fields. Those of a packed struct must be copied for that.
func (d *deriver) reading(trait, signature, body string) []*syntax.Item {
	if d.packed {
		return d.impl(trait, method(signature, body), trait, "marker::Copy")
	}
	return d.impl(trait, method(signature, body), trait)
}

// deriveClone copies a union, and a type without type parameters for which these attributes derive Copy.
func (d *deriver) deriveClone(attrs syntax.Attrs) []*syntax.Item {
	const signature = "clone(&self) -> Self"
	isCopy := func(path *syntax.Path) bool { return path.Segments[len(path.Segments)-1].Name == "Copy" }
	derivesCopy := func(attr *syntax.Attr) bool {
		return isDerive(attr) && slices.ContainsFunc(ListedPaths(attr), isCopy)
	}
	hasTypeParams := slices.ContainsFunc(d.item.Generics.Params, isTypeParam)
	if !d.isUnion && (hasTypeParams || !slices.ContainsFunc(attrs, derivesCopy)) {
		return d.reading("clone::Clone", signature, d.clone())
	}
	marker := d.impl("clone::TrivialClone", "", "marker::Copy", "clone::TrivialClone")
	marker[0].Kind.(*syntax.ImplItem).Unsafe = true
	return append(marker, d.impl("clone::Clone", method(signature, "*self"), "marker::Copy", "clone::Clone")...)
}

func isTypeParam(param *syntax.GenericParam) bool { return param.Kind == syntax.TypeParam }

func (d *deriver) deriveDefault() []*syntax.Item {
	const trait, signature = "default::Default", "default() -> Self"
	index := slices.IndexFunc(d.variants, func(v *syntax.Variant) bool { return !d.isEnum || v.Attrs.Has("default") })
	if index < 0 {
		syntax.Fail(d, "no variant has `#[default]`")
	}
	variant := d.variants[index]
	body := d.build(variant, func(i int) string {
		if variant.Fields[i].Default != nil {
			return ""
		}
		return "$crate::default::Default::default()"
	})
	if d.isEnum {
		return d.impl(trait, method(signature, strings.Replace(body, "$0", "Self", 1)))
	} else if variant.Shape == syntax.UnitShape {
		body += "{}"
	}
	return d.impl(trait, method(signature, body), trait)
}

// coercion writes `impl<T: Unsize<__S>, __S> Trait<Name<__S>> for Name<T>`, where __S has the bounds of the pointee T.
func (d *deriver) coercion(trait string) *syntax.Item {
	params := d.item.Generics.Params
	index := slices.IndexFunc(params, func(param *syntax.GenericParam) bool { return param.Attrs.Has("pointee") })
	index = max(index, slices.IndexFunc(params, isTypeParam))
	if index < 0 {
		syntax.Fail(d, "the type has no parameter for its pointee")
	}
	source, target := d.impl(trait, "")[0], d.impl(trait, "")[0]
	pointee := target.Generics.Params[index]
	pointee.Name.Name = "__S"
	syntax.Walk(target, func(node syntax.Node) bool {
		if path, ok := node.(*syntax.Path); ok && path.Segments[0].Name == params[index].Name.Name {
			path.Segments[0].Ident = pointee.Name
		}
		return true
	})
	unsize := d.parser(d.quote("impl $crate::marker::Unsize<$0>", identToken(pointee.Name))).Type().(*syntax.ImplType)
	generics, segments := &source.Generics, source.Kind.(*syntax.ImplItem).Trait.Segments
	generics.Params[index].Bounds = append(generics.Params[index].Bounds, unsize.Bounds...)
	generics.Params, generics.Where = append(generics.Params, pointee), append(generics.Where, target.Generics.Where...)
	segments[len(segments)-1].Args = &syntax.GenericArgs{Args: []syntax.GenericArg{target.Kind.(*syntax.ImplItem).Self}}
	return source
}

// impl writes an impl of one of core's traits. Each type parameter gets the bounds, and so does each type of the form
// `T::Name` in a field.
func (d *deriver) impl(trait, members string, bounds ...string) []*syntax.Item {
	text := "#[automatically_derived] impl $crate::" + trait + " for $0 {" + members + "}"
	items := d.parser(d.quote(text, identToken(d.item.Name))).Items()
	if len(d.item.Generics.Params)+len(d.item.Generics.Where) == 0 {
		return items
	}
	// No node may occur twice in a tree, so the generics come from a second parse.
	fresh := d.parser(d.item.Tokens).Items()[0]
	args := &syntax.GenericArgs{}
	for _, param := range fresh.Generics.Params {
		var arg syntax.GenericArg = &syntax.Lifetime{Ident: param.Name}
		if param.Kind != syntax.LifetimeParam {
			arg = &syntax.PathType{Span: param.Span, Path: syntax.NewPath(param.Name.Span, param.Name.Name)}
		}
		args.Args, param.Default = append(args.Args, arg), nil
		param.Attrs = slices.DeleteFunc(param.Attrs, func(attr *syntax.Attr) bool { return attr.Name() == "pointee" })
		if isTypeParam(param) {
			param.Bounds = append(d.bounds(bounds), param.Bounds...)
		}
	}
	if len(bounds) > 0 {
		for _, projection := range projectionsIn(fresh) {
			clause := &syntax.WhereClause{Span: d.span(), Subject: projection, Bounds: d.bounds(bounds)}
			fresh.Generics.Where = append(fresh.Generics.Where, clause)
		}
	}
	items[0].Generics = fresh.Generics
	items[0].Kind.(*syntax.ImplItem).Self.(*syntax.PathType).Path.Segments[0].Args = args
	return items
}

func (d *deriver) bounds(traits []string) (bounds []*syntax.Bound) {
	for _, trait := range traits {
		module, name, _ := strings.Cut(trait, "::")
		bounds = append(bounds, &syntax.Bound{Span: d.span(), Trait: syntax.NewPath(d.span(), "$crate", module, name)})
	}
	return bounds
}

func projectionsIn(item *syntax.Item) (found []syntax.Type) {
	enter := func(node syntax.Node) bool {
		if named, ok := node.(*syntax.PathType); ok && named.Path.Self == nil && len(named.Path.Segments) > 1 {
			for _, param := range item.Generics.Params {
				if param.Name.Name == named.Path.Segments[0].Name {
					found = append(found, named)
					return false
				}
			}
		}
		return true
	}
	for _, variant := range variantsOf(item) {
		for _, field := range variant.Fields {
			syntax.Walk(field.Type, enter)
		}
	}
	return found
}

// The bodies of derived methods. They have the shape of rustc's, so that the typed trees can be compared.

package expand

import (
	"fmt"
	"slices"
	"strings"

	"rc/syntax"
)

const (
	selfTag  = "let __self_discr = $crate::intrinsics::discriminant_value(self);"
	bothTags = selfTag + "let __arg1_discr = $crate::intrinsics::discriminant_value(other);"
)

// eachField writes something for each field of a variant.
func eachField(v *syntax.Variant, write func(i int) string) []string {
	texts := make([]string, len(v.Fields))
	for i := range texts {
		texts[i] = write(i)
	}
	return texts
}

// build writes an expression or pattern for a variant. A field whose value is "" takes its default.
func (d *deriver) build(v *syntax.Variant, value func(i int) string) string {
	path, values := "$0 ", eachField(v, value)
	if d.isEnum {
		path += "::r#" + v.Name.Name
	}
	switch v.Shape {
	case syntax.UnitShape:
		return path
	case syntax.TupleShape:
		return path + "(" + strings.Join(values, ",") + ")"
	}
	fields, rest := "", ""
	for i, value := range values {
		if value == "" {
			rest = ".."
		} else {
			fields += "r#" + v.Fields[i].Name.Name + ": " + value + ","
		}
	}
	return path + "{" + fields + rest + "}"
}

// field writes a reference to a field of `self` or `other`.
func (d *deriver) field(owner string, v *syntax.Variant, i int) string {
	name := v.Fields[i].Name.Name
	if v.Shape == syntax.NamedShape {
		name = "r#" + name
	}
	switch {
	case d.isEnum && owner == "self":
		return fmt.Sprint("__self_", i)
	case d.isEnum:
		return fmt.Sprint("__arg1_", i)
	case d.packed:
		return "&({" + owner + "." + name + "})"
	}
	return "&" + owner + "." + name
}

// match writes the body for each variant of the owners. If there is an otherwise, it stands for all variants without
// fields, and for owners whose variants differ.
func (d *deriver) match(body func(*syntax.Variant) string, otherwise string, owners ...string) string {
	switch {
	case len(d.variants) == 0:
		return "match *self {}"
	case !d.isEnum, len(d.variants) == 1 && !d.hasFields():
		return body(d.variants[0])
	}
	var arms []string
	for _, v := range d.variants {
		if len(v.Fields) > 0 || otherwise == "" {
			var pats []string
			for _, owner := range owners {
				pats = append(pats, d.build(v, func(i int) string { return d.field(owner, v, i) }))
			}
			arms = append(arms, "("+strings.Join(pats, ",")+") => "+body(v))
		}
	}
	if len(arms) < len(d.variants) || len(owners) > 1 && len(d.variants) > 1 {
		arms = append(arms, "_ => "+otherwise)
	}
	return "match (" + strings.Join(owners, ",") + ") {" + strings.Join(arms, ",") + "}"
}

func (d *deriver) hasFields() bool {
	return slices.ContainsFunc(d.variants, func(v *syntax.Variant) bool { return len(v.Fields) > 0 })
}

// whenFieldless writes the last arm for two values with equal tags, which only variants without fields can reach.
func (d *deriver) whenFieldless(result string) string {
	if slices.ContainsFunc(d.variants, func(v *syntax.Variant) bool { return len(v.Fields) == 0 }) {
		return result
	}
	return "unsafe { $crate::intrinsics::unreachable() }"
}

func (d *deriver) clone() string {
	return d.match(func(v *syntax.Variant) string {
		return d.build(v, func(i int) string { return "$crate::clone::Clone::clone(" + d.field("self", v, i) + ")" })
	}, "", "self")
}

func (d *deriver) hash() string {
	feed := func(value string) string { return "$crate::hash::Hash::hash(" + value + ", state)" }
	fields := d.match(func(v *syntax.Variant) string {
		return "{" + strings.Join(eachField(v, func(i int) string { return feed(d.field("self", v, i)) }), ";") + "}"
	}, "{}", "self")
	switch {
	case len(d.variants) <= 1:
		return fields
	case !d.hasFields():
		return selfTag + feed("&__self_discr")
	}
	return selfTag + feed("&__self_discr") + ";" + fields
}

func (d *deriver) equal() string {
	fields := d.match(d.equalFields, d.whenFieldless("true"), "self", "other")
	switch {
	case len(d.variants) <= 1:
		return fields
	case !d.hasFields():
		return bothTags + "__self_discr == __arg1_discr"
	}
	return bothTags + "__self_discr == __arg1_discr && " + fields
}

// equalFields compares scalars first, as rustc does.
func (d *deriver) equalFields(v *syntax.Variant) string {
	if len(v.Fields) == 0 {
		return "true"
	}
	var scalars, others []string
	for i, field := range v.Fields {
		test := strings.ReplaceAll(d.field("self", v, i)+" == "+d.field("other", v, i), "&", "")
		if looksScalar(field.Type) {
			scalars = append(scalars, test)
		} else {
			others = append(others, test)
		}
	}
	return strings.Join(append(scalars, others...), " && ")
}

var scalarNames = strings.Fields("bool char f16 f32 f64 f128 i8 i16 i32 i64 i128 u8 u16 u32 u64 u128")

func looksScalar(written syntax.Type) bool {
	switch written := written.(type) {
	case *syntax.RefType:
		return looksScalar(written.Elem)
	case *syntax.PtrType:
		return looksScalar(written.Elem)
	case *syntax.TupleType:
		return len(written.Elems) == 0
	case *syntax.PathType:
		return written.Path.IsIdent() && slices.Contains(scalarNames, written.Path.Segments[0].Name)
	}
	return false
}

// partialCompare begins with the tags only if more than two variants have fields, with a wide gap among them.
func (d *deriver) partialCompare() string {
	count, last, hasGap := 0, 0, false
	for i, v := range d.variants {
		if len(v.Fields) > 0 {
			count, last, hasGap = count+1, i, hasGap || count > 0 && i-last > 2
		}
	}
	const equal = "$crate::option::Option::Some($crate::cmp::Ordering::Equal)"
	return d.compare("$crate::cmp::PartialOrd::partial_cmp", equal, count > 2 && hasGap)
}

func (d *deriver) compare(function, equal string, tagsFirst bool) string {
	chain := func(steps ...string) string {
		if len(steps) == 0 {
			return equal
		}
		last := len(steps) - 1
		text := steps[last]
		for _, step := range slices.Backward(steps[:last]) {
			text = "match " + step + " {" + equal + " => " + text + ", cmp => cmp}"
		}
		return text
	}
	fields := func(v *syntax.Variant) string {
		return chain(eachField(v, func(i int) string {
			return function + "(" + d.field("self", v, i) + "," + d.field("other", v, i) + ")"
		})...)
	}
	switch tags := function + "(&__self_discr, &__arg1_discr)"; {
	case len(d.variants) <= 1:
		return d.match(fields, "", "self", "other")
	case !d.hasFields():
		return bothTags + tags
	case tagsFirst:
		return bothTags + chain(tags, d.match(fields, d.whenFieldless(equal), "self", "other"))
	default:
		return bothTags + d.match(fields, tags, "self", "other")
	}
}

const formatter = "$crate::fmt::Formatter::"

func (d *deriver) debug() string {
	if len(d.variants) > 1 && !d.hasFields() {
		name := func(v *syntax.Variant) string { return syntax.Quote(v.Name.Name) }
		return formatter + "write_str(f, " + d.match(name, "", "self") + ")"
	}
	return d.match(d.debugVariant, "", "self")
}

func (d *deriver) debugVariant(v *syntax.Variant) string {
	const mostSeparateFields = 5
	name, count := syntax.Quote(v.Name.Name), len(v.Fields)
	if count == 0 {
		return formatter + "write_str(f, " + name + ")"
	}
	names := eachField(v, func(i int) string { return syntax.Quote(v.Fields[i].Name.Name) })
	values := eachField(v, func(i int) string { return d.field("self", v, i) })
	// The last field may be unsized, and then only a reference to it can become a trait object.
	values[count-1] = "&" + values[count-1]
	list := "let values: &[&dyn $crate::fmt::Debug] = &[" + strings.Join(values, ",") + "];"
	switch {
	case v.Shape == syntax.TupleShape && count <= mostSeparateFields:
		return fmt.Sprintf("%sdebug_tuple_field%d_finish(f, %s, %s)", formatter, count, name, strings.Join(values, ","))
	case v.Shape == syntax.TupleShape:
		return fmt.Sprintf("{%s %sdebug_tuple_fields_finish(f, %s, values)}", list, formatter, name)
	case count <= mostSeparateFields:
		pairs := eachField(v, func(i int) string { return names[i] + "," + values[i] })
		return fmt.Sprintf("%sdebug_struct_field%d_finish(f, %s, %s)", formatter, count, name, strings.Join(pairs, ","))
	}
	list = "let names: &'static _ = &[" + strings.Join(names, ",") + "];" + list
	return fmt.Sprintf("{%s %sdebug_struct_fields_finish(f, %s, names, values)}", list, formatter, name)
}

// The text of core::any::type_name. It follows rustc's, because programs cut names out of it.

package mono

import (
	"cmp"
	"strings"

	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// TypeName returns a type's name with full paths.
func (p *Program) TypeName(t *types.Type) string {
	// rustc writes `&'_ T` if a function pointer or trait object binds the lifetime, and otherwise `&T`.
	isReference := func(part *types.Type) bool { return part.Kind == types.Ref }
	if (t.Kind == types.FnPtr || t.Kind == types.Dyn) && t.Any(isReference) {
		syntax.Fail(syntax.Span{}, "the name of `%s` depends on lifetimes, which is not supported", t)
	}
	switch t.Kind {
	case types.Adt, types.Foreign:
		return p.pathName(t.Def, t.Args)
	case types.FnDef:
		return p.pathName(t.Def, t.Args) + when(t.Def.Kind != defs.Fn, "::{{constructor}}")
	case types.Closure:
		return p.pathName(t.Def, t.ParentArgs())
	case types.Ref:
		return "&" + when(t.Mutable, "mut ") + p.TypeName(t.Elem())
	case types.Ptr:
		return "*" + cmp.Or(when(t.Mutable, "mut "), "const ") + p.TypeName(t.Elem())
	case types.Slice, types.Array:
		return "[" + p.listName(t.Args, "; ") + "]"
	case types.Tuple:
		return "(" + p.listName(t.Args, ", ") + when(len(t.Args) == 1, ",") + ")"
	case types.FnPtr:
		return when(t.Unsafe, "unsafe ") + when(t.Name != "", `extern "`+t.Name+`" `) +
			"fn(" + p.listName(t.Params(), ", ") + when(t.Variadic, ", ...") + ")" + p.resultName(t.Result())
	case types.Dyn:
		return p.objectName(t)
	case types.Param:
		return "_"
	}
	return t.String()
}

func when(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

func (p *Program) resultName(t *types.Type) string {
	return when(t != types.Unit, " -> "+p.TypeName(t))
}

func (p *Program) listName(list types.Args, separator string) string {
	names := make([]string, len(list))
	for i, t := range list {
		names[i] = p.TypeName(t)
	}
	return strings.Join(names, separator)
}

func (p *Program) objectName(t *types.Type) string {
	var traits, bindings []string
	for _, part := range t.Args {
		if part.Kind == types.DynBinding {
			bindings = append(bindings, part.Def.Name+" = "+p.TypeName(part.Args.Last()))
		}
	}
	for _, part := range t.Args {
		switch {
		case part.Kind == types.DynBinding:
		case isCallTrait(part.Def):
			params, result := p.listName(part.Args[0].Args, ", "), p.resultName(t.Args[1].Args.Last())
			traits = append(traits, p.pathName(part.Def, nil)+"("+params+")"+result)
		default:
			traits = append(traits, p.pathName(part.Def, part.WithSelf(t).Args, bindings...))
		}
		bindings = nil
	}
	return "dyn " + strings.Join(traits, " + ")
}

// pathName returns the path of a definition. An item inside a generic function has no arguments for that function.
func (p *Program) pathName(def *defs.Def, args types.Args, bindings ...string) string {
	if def.Parent == nil {
		return def.Crate.Name
	}
	if def.Kind == defs.Impl {
		return p.implName(def, args)
	}
	inherited := args[:max(0, len(args)-len(def.Params))]
	parent := p.pathName(def.Parent, inherited)
	if def.Parent.Kind == defs.Trait && len(args) > 0 {
		parent = "<" + p.TypeName(args[0]) + " as " + parent + ">"
	}
	own := append(p.argumentNames(def, args), bindings...)
	name := cmp.Or(def.Name, when(def.Kind == defs.Closure, "{{closure}}"), "{{constant}}")
	return parent + "::" + name + when(len(own) > 0, "<"+strings.Join(own, ", ")+">")
}

func (p *Program) implName(impl *defs.Def, args types.Args) string {
	self, trait := p.items.TypeOf(impl), p.items.ImplTrait(impl)
	if len(args) > 0 {
		self, trait = self.Subst(args), trait.Subst(args)
	}
	if trait.Def == nil {
		return p.TypeName(self)
	}
	return "<" + p.TypeName(self) + " as " + p.pathName(trait.Def, trait.Args) + ">"
}

// argumentNames lists a definition's own arguments, without Self and without final ones that equal their defaults.
func (p *Program) argumentNames(def *defs.Def, args types.Args) (names []string) {
	if item := def.Item(); item != nil && def.Kind != defs.Fn {
		for _, param := range item.Generics.Params {
			if param.Kind == syntax.LifetimeParam {
				names = append(names, "'_")
			}
		}
	}
	if len(args) == 0 {
		return names
	}
	own := args[len(args)-len(def.Params):]
	for len(own) > 0 {
		value := p.items.Default(def.Params[len(own)-1])
		if value == nil || value.Subst(args) != own.Last() {
			break
		}
		own = own[:len(own)-1]
	}
	for i, arg := range own {
		if i > 0 || def.Kind != defs.Trait {
			names = append(names, p.TypeName(arg))
		}
	}
	return names
}

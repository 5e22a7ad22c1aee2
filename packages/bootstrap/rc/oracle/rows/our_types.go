// This file prints rc's types in the form that rustc_types.go gives.

package rows

import (
	"fmt"
	"slices"
	"strings"

	"rc/defs"
	"rc/items"
	"rc/types"
)

// pathOf returns the named parts of a definition's path.
func pathOf(def *defs.Def) string {
	switch {
	case def.Parent == nil:
		return def.Crate.Name
	case def.Name == "":
		return pathOf(def.Parent)
	}
	return pathOf(def.Parent) + "::" + def.Name
}

// printer turns rc's trees into nodes.
type printer struct {
	table *items.Table
	texts map[*types.Type]string
}

func newPrinter(table *items.Table) printer { return printer{table, map[*types.Type]string{}} }

func (p printer) types(list types.Args) (texts []string) {
	for _, t := range list {
		texts = append(texts, p.typ(t))
	}
	return texts
}

func (p printer) typ(t *types.Type) string {
	if p.texts[t] == "" {
		p.texts[t] = typeText(t, p.types(slices.Concat(t.Args, p.impliedBindings(t))))
	}
	return p.texts[t]
}

// impliedBindings returns the associated types that a trait object's supertraits fix. rustc stores them in the type,
// and rc derives them when it needs them.
func (p printer) impliedBindings(t *types.Type) (implied types.Args) {
	if t.Kind != types.Dyn {
		return nil
	}
	for _, bound := range p.table.ObjectBounds(t) {
		part := types.Predicate{Def: bound.Def, Args: bound.Args[1:], Equals: bound.Equals}.Key()
		mentionsSelf := part.Any(func(inner *types.Type) bool { return inner == t })
		if bound.Equals != nil && bound.Self() == t && !mentionsSelf && !slices.Contains(t.Args, part) {
			implied = append(implied, part)
		}
	}
	return implied
}

func typeText(t *types.Type, args []string) string {
	switch t.Kind {
	case types.Adt, types.Foreign:
		return applied(t.Def.Name, args)
	case types.FnDef, types.Projection, types.Opaque:
		return applied(pathOf(t.Def), args)
	case types.Ref:
		return "&" + when(t.Mutable, "mut ") + args[0]
	case types.Ptr:
		return "*" + when(t.Mutable, "mut ") + when(!t.Mutable, "const ") + args[0]
	case types.Slice, types.Array:
		return "[" + strings.Join(args, "; ") + "]"
	case types.Tuple:
		return tuple(args)
	case types.FnPtr:
		return signature(t.Unsafe, t.Name != "", args[:len(args)-1], args[len(args)-1])
	case types.Dyn:
		return dyn(args)
	case types.DynTrait:
		return t.Def.Name
	case types.DynBinding:
		return t.Def.Name + " = " + args[len(args)-1]
	case types.Closure:
		return "{Closure}"
	case types.Pattern:
		return "{pattern_type}"
	case types.Unevaluated:
		return "{UnevaluatedConst}"
	case types.Param:
		if t.Name == "" || wordLength(t.Name) < len(t.Name) {
			return "impl"
		}
	case types.Value:
		// rustc prints the variant. With explicit discriminants, this shows a difference where there is none.
		if of := t.Args[0]; of.IsEnum() && t.Bits.Lo < uint64(len(of.Def.Children)) {
			return of.Def.Children[t.Bits.Lo].Name
		}
	}
	return fmt.Sprint(t)
}

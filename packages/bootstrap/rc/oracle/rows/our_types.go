// This file prints rc's types in the form that rustc_types.go gives.

package rows

import (
	"fmt"
	"strings"

	"rc/defs"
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

// printer turns rc's trees into nodes. It remembers the text of each type.
type printer map[*types.Type]string

func (p printer) types(list types.Args) (texts []string) {
	for _, t := range list {
		texts = append(texts, p.typ(t))
	}
	return texts
}

func (p printer) typ(t *types.Type) string {
	if p[t] == "" {
		p[t] = typeText(t, p.types(t.Args))
	}
	return p[t]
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

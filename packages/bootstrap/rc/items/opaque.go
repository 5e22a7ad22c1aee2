// Opaque types: where each is declared, and which bodies may give its hidden type.

package items

import (
	"slices"

	"rc/defs"
	"rc/types"
)

// Declarer returns the function, alias or associated type in which an opaque type is written, and any other
// definition itself.
func Declarer(def *defs.Def) *defs.Def {
	for def.Kind == defs.Opaque {
		def = def.Parent
	}
	return def
}

// alias returns an associated or opaque type with its own parameters as arguments.
// `impl Trait` in the result of a trait's method is an associated type without a name.
func (t *Table) alias(def *defs.Def) *types.Type {
	if Declarer(def).Parent.Kind == defs.Trait {
		return types.NewProjection(def, t.Generics(def).Identity)
	}
	return types.NewOpaque(def, t.Generics(def).Identity)
}

// TraitOf returns the trait predicate on which a projection, or the use of any member of a trait, rests.
func TraitOf(member *defs.Def, args types.Args) types.Predicate {
	trait := Declarer(member).Parent
	return types.Implements(trait, slices.Clip(args[:len(trait.Params)])...)
}

// MayDefine reports whether a body may give an opaque type's hidden type.
func MayDefine(body, opaque *defs.Def) bool {
	declarer := Declarer(opaque)
	switch declarer.Kind {
	case defs.AssocType:
		return body.Parent == declarer.Parent && body.Kind != defs.AssocType
	case defs.TypeAlias:
		return declarer.Parent == body || slices.Contains(body.Defines, declarer)
	}
	return body == declarer
}

// Definers returns the bodies that may give an opaque type's hidden type.
func (t *Table) Definers(opaque *defs.Def) []*defs.Def { return t.definers.get(opaque, findDefiners) }

func findDefiners(opaque *defs.Def) (bodies []*defs.Def) {
	if declarer := Declarer(opaque); declarer.Kind == defs.Fn {
		return []*defs.Def{declarer}
	}
	for _, def := range opaque.Crate.Defs {
		if HasValue(def) && MayDefine(def, opaque) {
			bodies = append(bodies, def)
		}
	}
	return bodies
}

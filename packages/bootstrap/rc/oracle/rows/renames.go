// This file allows for rustc's habit of calling a type by the name under which its crate exports it.

package rows

import (
	"unicode"

	"rc/defs"
	"rc/syntax"
)

// Renames holds the pair {New, Old} for each `pub use Old as New` of a capitalized name.
type Renames map[[2]string]bool

// FindRenames collects those in a crate's direct and indirect dependencies.
func FindRenames(crate *defs.Crate) Renames {
	r, seen := Renames{}, map[*defs.Crate]bool{}
	var visit func([]*defs.Crate)
	visit = func(deps []*defs.Crate) {
		for _, dep := range deps {
			if !seen[dep] {
				seen[dep] = true
				r.add(dep.Root.Item().Kind)
				visit(dep.Deps)
			}
		}
	}
	visit(crate.Deps)
	return r
}

func (r Renames) add(kind syntax.ItemKind) {
	switch k := kind.(type) {
	case *syntax.ModItem:
		for _, item := range k.Items {
			if _, isUse := item.Kind.(*syntax.UseItem); !isUse || item.Visibility.Public {
				r.add(item.Kind)
			}
		}
	case *syntax.UseItem:
		if k.Rename != nil && unicode.IsUpper(rune(k.Rename.Name[0])) {
			r[[2]string{k.Rename.Name, k.Prefix.Segments[len(k.Prefix.Segments)-1].Name}] = true
		}
		for _, nested := range k.Nested {
			r.add(nested)
		}
	}
}

func (r Renames) agree(theirs, ours Fact) bool {
	return theirs.Kind == ours.Kind && r.sameText(theirs.Type, ours.Type) && r.sameText(theirs.Detail, ours.Detail)
}

func (r Renames) sameText(theirs, ours string) bool {
	for theirs != ours && theirs != "" && ours != "" {
		a, b := theirs[:max(1, wordLength(theirs))], ours[:max(1, wordLength(ours))]
		if a != b && !r[[2]string{a, b}] {
			return false
		}
		theirs, ours = theirs[len(a):], ours[len(b):]
	}
	return theirs == ours
}

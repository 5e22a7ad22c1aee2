// This file knows which unstable features a crate enables, and which an item needs.

package check

import (
	"slices"

	"rc/defs"
	"rc/syntax"
)

// refusedFeatures change the meaning of code that rc would otherwise accept.
// Neither the standard library nor rustc enables any.
var refusedFeatures = []string{
	"generic_const_exprs",
	"inherent_associated_types",
	"min_generic_const_args",
	"negative_bounds",
	"new_range",
	"non_lifetime_binders",
	"pin_ergonomics",
	"reborrow",
	"ref_pat_eat_one_layer_2024",
	"ref_pat_eat_one_layer_2024_structural",
	"type_changing_struct_update",
}

// featuresOf returns the features that a crate enables, and fails if rc must refuse one.
func (c *Checker) featuresOf(crate *defs.Crate) map[string]bool {
	if enabled := c.features[crate]; enabled != nil {
		return enabled
	}
	if attr := crate.Root.Attrs.Find("rustc_never_type_options"); attr != nil {
		syntax.Fail(attr, "`rustc_never_type_options` is not supported")
	}
	enabled := map[string]bool{}
	for _, feature := range crate.Root.Attrs.List("feature") {
		if slices.Contains(refusedFeatures, feature.Name) {
			syntax.Fail(feature.Tokens[0], "the feature `%s` is not supported", feature.Name)
		}
		enabled[feature.Name] = true
	}
	c.features[crate] = enabled
	return enabled
}

// isUnstable reports whether an item of another crate needs a feature that this crate has not enabled.
func (b *body) isUnstable(item *defs.Def) bool {
	if item.Crate == b.root.Crate {
		return false
	}
	feature := featureOf(item)
	return feature != "" && !b.enabled[feature]
}

// featureOf returns the feature that an item needs or inherits, or "" if it is stable.
func featureOf(item *defs.Def) string {
	for def := item; def != nil && !def.Attrs.Has("stable"); def = def.Parent {
		for _, entry := range def.Attrs.List("unstable") {
			if entry.Name == "feature" {
				return entry.Value
			}
		}
	}
	return ""
}

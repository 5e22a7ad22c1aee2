// This file knows which unstable features a crate enables, and which an item needs.

package check

import "rc/defs"

// featuresOf returns the features that a crate enables.
func (c *Checker) featuresOf(crate *defs.Crate) map[string]bool {
	if enabled := c.features[crate]; enabled != nil {
		return enabled
	}
	enabled := map[string]bool{}
	for _, feature := range crate.Root.Attrs.List("feature") {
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

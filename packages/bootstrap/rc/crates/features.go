// Which names are features of the language, according to the source that is being compiled.

package crates

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
)

const featureTable = "compiler/rustc_feature/src/unstable.rs"

// featureRow matches the start of `(unstable, never_type, "1.13.0", Some(35121)),`.
var featureRow = regexp.MustCompile(`(?m)^\s*\(\s*\w+,\s*(\w+),`)

// readLanguageFeatures lists the unstable features of the language. They come from the source, so that a later
// release's new ones are known without a change to rc.
func readLanguageFeatures(sourceDir string) (features []string, _ error) {
	path := filepath.Join(sourceDir, featureTable)
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	for _, row := range featureRow.FindAllSubmatch(text, -1) {
		features = append(features, string(row[1]))
	}
	if !slices.Contains(features, "rustc_attrs") { // It will never be stable.
		return nil, fmt.Errorf("%s has a form that crates/features.go cannot read", path)
	}
	return features, nil
}

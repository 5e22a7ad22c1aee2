// Package tally groups findings, so that the most frequent cause is fixed first.
package tally

import (
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// Tally holds the examples of each cause.
type Tally map[string][]string

// Add notes one finding.
func (t Tally) Add(cause, example string) { t[cause] = append(t[cause], example) }

// Print lists the most frequent causes, each with examples that are spread evenly over its findings.
func (t Tally) Print(w io.Writer, maxCauses, maxExamples int) {
	causes := slices.Sorted(maps.Keys(t))
	slices.SortStableFunc(causes, func(a, b string) int { return len(t[b]) - len(t[a]) })
	for _, cause := range causes[:min(maxCauses, len(causes))] {
		fmt.Fprintf(w, "%6d %s\n", len(t[cause]), cause)
		shown := min(maxExamples, len(t[cause]))
		for i := range shown {
			fmt.Fprintf(w, "         %s\n", strings.ReplaceAll(t[cause][i*len(t[cause])/shown], "\n", "\n           "))
		}
	}
	if len(causes) > maxCauses {
		fmt.Fprintf(w, "       and %d rarer causes\n", len(causes)-maxCauses)
	}
}

// Shorten cuts text to a number of characters.
func Shorten(text string, limit int) string {
	if characters := []rune(text); len(characters) > limit {
		return string(characters[:limit]) + "…"
	}
	return text
}

var particulars = regexp.MustCompile("`[^`]*`|\\S+\\.rs:\\d+:\\d+:?|\\S*(::|[<>&*#?])\\S*|\\b[iuf](\\d+|size)\\b")

// Cause removes names, types and positions from a message, so that messages of one kind fall together.
func Cause(message string) string {
	first, _, _ := strings.Cut(message, "\n")
	return Shorten(strings.Join(slices.Compact(strings.Fields(particulars.ReplaceAllString(first, "_"))), " "), 140)
}

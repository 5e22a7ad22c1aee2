// This file reads the list of the tests that are known not to pass.

package suite

import (
	"fmt"
	"regexp"
	"strings"

	"rc/oracle/tally"
)

// Reasons explains why tests do not pass. The head of oracle/reasons.txt defines the format.
type Reasons []reason

type reason struct {
	text    string
	pattern *regexp.Regexp
}

// ParseReasons reads a list.
func ParseReasons(list string) (reasons Reasons, _ error) {
	heading := ""
	for line := range strings.Lines(list) {
		switch text := strings.TrimSpace(line); {
		case text == "" || line[0] == '#':
		case line[0] != ' ':
			heading = text
		default:
			pattern, err := regexp.Compile(text)
			if err != nil {
				return nil, err
			}
			reasons = append(reasons, reason{heading, pattern})
		}
	}
	return reasons, nil
}

// Find returns the first reason that fits a result, or "".
func (reasons Reasons) Find(name string, result Result) string {
	for _, reason := range reasons {
		if reason.pattern.MatchString(fmt.Sprintf("%s %s: %s", name, result.Status, result.Message)) {
			return reason.text
		}
	}
	return ""
}

// Failures groups the tests that did not pass by their reasons, or else by their messages.
func (r *Results) Failures(names []string, reasons Reasons) (failures tally.Tally, unexplained int) {
	failures = tally.Tally{}
	for _, name := range names {
		result := r.latest[name]
		if result.Status == Passed || result.Status == NotRun {
			continue
		}
		cause := reasons.Find(name, result)
		if cause == "" {
			ending, _, _ := strings.Cut(result.Message, ";")
			cause = "unexplained: " + tally.Cause(ending)
			unexplained++
		}
		failures.Add(string(result.Status)+": "+cause, name+"\n"+result.Message)
	}
	return failures, unexplained
}

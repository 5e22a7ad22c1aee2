// Package suite runs test programs that rc has compiled, and keeps their results.
package suite

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"

	"rc/oracle/tally"
)

// Status says how a test ended.
type Status string

// The statuses. A test that reaches a trap counts as not compiled.
const (
	NotRun      Status = ""
	Passed      Status = "passes"
	NotCompiled Status = "does not compile"
	Wrong       Status = "runs wrongly"
	Omitted     Status = "needs what we cut"
)

// Result is the outcome of one test.
type Result struct {
	Status  Status
	Message string
}

// Results is a log with a line for each run of a test. The last line counts, and several processes may append.
type Results struct {
	path   string
	latest map[string]Result
}

// Open reads a log, which need not exist.
func Open(path string) (*Results, error) {
	text, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	r := &Results{path, map[string]Result{}}
	for line := range strings.SplitSeq(string(text), "\n") {
		if columns := strings.Split(line, "\t"); len(columns) == 3 {
			r.latest[columns[0]] = Result{Status(columns[1]), columns[2]}
		}
	}
	return r, nil
}

// Add records a result.
func (r *Results) Add(name string, result Result) error {
	result.Message = tally.Shorten(strings.Join(strings.Fields(result.Message), " "), 400)
	r.latest[name] = result
	log, err := os.OpenFile(r.path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(log, "%s\t%s\t%s\n", name, result.Status, result.Message)
	return errors.Join(err, log.Close())
}

// Selection says which tests to run. By default, these are the ones that have never run.
type Selection struct {
	Filter *regexp.Regexp // Matches the name, or the last status and message.
	Failed bool           // Those that failed the last time.
	All    bool
	Sample int // At most so many, spread over the suite; 0 for no limit.
}

// Select returns the chosen names, sorted.
func (r *Results) Select(names []string, s Selection) (chosen []string) {
	rank := map[string]string{}
	for _, name := range names {
		last := r.latest[name]
		wanted := last.Status == NotRun
		if s.Failed {
			wanted = last.Status == NotCompiled || last.Status == Wrong
		}
		if (wanted || s.All) && (s.Filter == nil || s.Filter.MatchString(name) ||
			s.Filter.MatchString(fmt.Sprintf(" %s: %s", last.Status, last.Message))) {
			chosen, rank[name] = append(chosen, name), fmt.Sprintf("%x", sha256.Sum256([]byte(name)))
		}
	}
	if 0 < s.Sample && s.Sample < len(chosen) {
		slices.SortFunc(chosen, func(a, b string) int { return strings.Compare(rank[a], rank[b]) })
		chosen = chosen[:s.Sample]
	}
	slices.Sort(chosen)
	return chosen
}

// Count returns how many of the tests have a status.
func (r *Results) Count(names []string, status Status) (count int) {
	for _, name := range names {
		if r.latest[name].Status == status {
			count++
		}
	}
	return count
}

// Others counts the tests that did not pass, in one line.
func (r *Results) Others(names []string) string {
	return fmt.Sprintf("%d do not compile, %d run wrongly, %d need what we cut, %d have not run",
		r.Count(names, NotCompiled), r.Count(names, Wrong), r.Count(names, Omitted), r.Count(names, NotRun))
}

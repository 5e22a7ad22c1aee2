// Failures: catching them, and listing them by frequency.

package driver

import (
	"fmt"
	"io"
	"path"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"rc/syntax"
)

// Guard runs work and returns its failure, or nil. A fault in rc itself becomes a failure too, so that it costs only
// one body.
func Guard(work func()) (failure *syntax.Error) {
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case *syntax.Error:
			failure = cause
		default:
			failure = &syntax.Error{Message: fmt.Sprintf("internal error: %v (at %s)", cause, panicOrigin())}
		}
	}()
	work()
	return nil
}

// panicOrigin names the innermost calls at the point where the current panic was first raised.
func panicOrigin() string {
	const shown = 4
	callers := make([]uintptr, 256)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	var places []string
	for frame, more := frames.Next(); more; frame, more = frames.Next() {
		if frame.Function == "runtime.gopanic" {
			places = nil
		} else if strings.HasPrefix(frame.Function, "rc/") && len(places) < shown {
			directory, file := path.Split(frame.File)
			places = append(places, fmt.Sprintf("%s/%s:%d", path.Base(directory), file, frame.Line))
		}
	}
	return strings.Join(places, ", ")
}

// Failure is something that rc could not compile.
type Failure struct {
	Name string // Of the definition or instance.
	syntax.Error
}

func (f Failure) String() string { return fmt.Sprintf("%s: %s: %s", f.Span, f.Name, f.Message) }

// newFailure gives an error that has no position that of the definition in which it occurred.
func newFailure(name string, in syntax.Node, cause *syntax.Error) Failure {
	failure := Failure{name, *cause}
	if failure.Span.Lo == 0 {
		failure.Span = in.Where()
	}
	return failure
}

// particulars matches what differs between failures of one kind.
var particulars = regexp.MustCompile("`[^`]*`|[ \\[][0-9]+")

// Report lists failures by kind, the most frequent first, with up to the given number of positions for each.
func Report(out io.Writer, failures []Failure, examples int) {
	var kinds []string
	groups := map[string][]Failure{}
	for _, failure := range failures {
		kind := particulars.ReplaceAllString(failure.Message, "…")
		if groups[kind] == nil {
			kinds = append(kinds, kind)
		}
		groups[kind] = append(groups[kind], failure)
	}
	slices.SortStableFunc(kinds, func(a, b string) int { return len(groups[b]) - len(groups[a]) })
	for _, kind := range kinds {
		fmt.Fprintf(out, "%d times: %s\n", len(groups[kind]), kind)
		shown := map[syntax.Pos]bool{}
		for _, failure := range groups[kind] {
			if len(shown) < examples && !shown[failure.Span.Lo] {
				shown[failure.Span.Lo] = true
				fmt.Fprintf(out, "    %s\n", failure)
			}
		}
	}
}

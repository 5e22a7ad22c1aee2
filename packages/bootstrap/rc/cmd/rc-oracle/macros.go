// The command that compares rc's build of the procedural macros with rustc's.

package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"

	"rc/oracle/macros"
	"rc/oracle/tally"
	"rc/stage0"
)

func (w *workspace) compareMacros(list, _ string) error {
	theirs, err := w.builder.Build(w.builder.Find(stage0.MacroServer))
	if err != nil {
		return err
	}
	ours := w.path("objects", stage0.MacroServer)
	if _, err := filter(nil, w.rc("build", "-o", ours, stage0.MacroServer)...); err != nil {
		return err
	}
	requests, err := w.macroRequests(theirs, cmp.Or(list, "all"))
	if err != nil {
		return err
	}
	expected, theirErr := filter(requests, theirs)
	actual, ourErr := filter(requests, ours)
	result, findings := count{}, tally.Tally{}
	for _, call := range macros.Compare(requests, expected, actual) {
		result.total++
		if call.Equal {
			result.passed++
		} else {
			findings.Add(call.Macro, fmt.Sprint("request ", result.total))
		}
	}
	fmt.Println("calls with equal tokens:", result)
	err = errors.Join(theirErr, ourErr, w.show("macros", findings))
	if list == "" {
		err = errors.Join(err, w.record("macros", "calls", result))
	}
	if len(findings) > 0 {
		return errors.Join(err, fmt.Errorf("the requests are in %s", w.path("oracle", requestLog)))
	}
	return err
}

const requestLog = "macro-requests"

// macroRequests expands some crates, and returns all that rc has sent to the server.
func (w *workspace) macroRequests(server, list string) ([]byte, error) {
	specs, err := w.choose(list)
	log := w.path("oracle", requestLog)
	if err := errors.Join(err, os.WriteFile(log, nil, 0o644)); err != nil {
		return nil, err
	}
	// tee writes to its standard output first, so a request is in the log before it is answered.
	w.session.Loader.MacroServer = []string{"sh", "-c", `tee /dev/fd/3 3>&1 >"$0" | "$1"`, log, server}
	for _, spec := range specs {
		if _, err := w.load(spec); err != nil {
			return nil, err
		}
	}
	return os.ReadFile(log)
}

// filter runs a command on some input, and returns its output even if it fails.
func filter(input []byte, command ...string) ([]byte, error) {
	process := exec.Command(command[0], command[1:]...)
	process.Stdin, process.Stderr = bytes.NewReader(input), os.Stderr
	output, err := process.Output()
	if err != nil {
		err = fmt.Errorf("%s: %w", command[0], err)
	}
	return output, err
}

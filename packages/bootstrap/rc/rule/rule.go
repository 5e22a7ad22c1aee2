// Package rule decides whether a file must be made again, as make does.
package rule

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// Rule makes one file with one command. Beside the output are OUTPUT.d, in which the compiler lists the sources that
// it read, and OUTPUT.command, which records the last successful command and serves as a lock.
type Rule struct {
	Output      string
	Directory   string
	Environment []string
	Arguments   []string
	Inputs      []string              // In addition to those in OUTPUT.d.
	Keep        bool                  // Any finished output will do, however old.
	Run         func(*exec.Cmd) error // nil if the command writes the output by itself.
}

// Update runs the rule unless its output is current. Several processes may do so at once.
func (r Rule) Update() error {
	if err := os.MkdirAll(filepath.Dir(r.Output), 0o755); err != nil {
		return err
	}
	record, err := os.OpenFile(r.Output+".command", os.O_RDWR|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	defer record.Close()
	if err := syscall.Flock(int(record.Fd()), syscall.LOCK_EX); err != nil {
		return err
	}
	text := strings.Join(slices.Concat(r.Environment, r.Arguments), "\n")
	if r.isCurrent(text) {
		return nil
	}
	if err := record.Truncate(0); err != nil {
		return err
	}
	command := exec.Command(r.Arguments[0], r.Arguments[1:]...)
	command.Dir, command.Env, command.Stderr = r.Directory, append(os.Environ(), r.Environment...), os.Stderr
	if r.Run == nil {
		r.Run = (*exec.Cmd).Run
	}
	if err := r.Run(command); err != nil {
		return fmt.Errorf("cannot make %s: %w", r.Output, err)
	}
	used := command.ProcessState.UserTime() + command.ProcessState.SystemTime()
	fmt.Fprintf(os.Stderr, "made %s in %.1f s of CPU time\n", filepath.Base(r.Output), used.Seconds())
	_, err = record.WriteString(text)
	return err
}

func (r Rule) isCurrent(command string) bool {
	last, _ := os.ReadFile(r.Output + ".command")
	output, err := os.Stat(r.Output)
	if err != nil || len(last) == 0 {
		return false
	}
	if r.Keep {
		return true
	}
	sources, err := os.ReadFile(r.Output + ".d")
	if err != nil || string(last) != command {
		return false
	}
	inputs := slices.Clone(r.Inputs)
	for line := range strings.Lines(string(sources)) {
		if source, found := strings.CutSuffix(line, ":\n"); found {
			inputs = append(inputs, strings.ReplaceAll(source, `\ `, " "))
		}
	}
	return !slices.ContainsFunc(inputs, func(path string) bool {
		if !filepath.IsAbs(path) {
			path = filepath.Join(r.Directory, path)
		}
		input, err := os.Stat(path)
		return err != nil || input.ModTime().After(output.ModTime())
	})
}

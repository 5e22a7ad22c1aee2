// This file decides whether a file must be made again, as make does.

package model

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// rule makes one file with one command. Beside the output are OUTPUT.d, in which the compiler lists the sources that
// it read, and OUTPUT.command, which records the last successful command and serves as a lock.
type rule struct {
	output      string
	directory   string
	environment []string
	arguments   []string
	inputs      []string              // In addition to those in OUTPUT.d.
	keep        bool                  // Any finished output will do, however old.
	run         func(*exec.Cmd) error // nil if the command writes the output by itself.
}

// update runs the rule unless its output is current. Several processes may do so at once.
func (r rule) update() error {
	if err := os.MkdirAll(filepath.Dir(r.output), 0o755); err != nil {
		return err
	}
	record, err := os.OpenFile(r.output+".command", os.O_RDWR|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	defer record.Close()
	if err := syscall.Flock(int(record.Fd()), syscall.LOCK_EX); err != nil {
		return err
	}
	text := strings.Join(slices.Concat(r.environment, r.arguments), "\n")
	if r.isCurrent(text) {
		return nil
	}
	if err := record.Truncate(0); err != nil {
		return err
	}
	command := exec.Command(r.arguments[0], r.arguments[1:]...)
	command.Dir, command.Env, command.Stderr = r.directory, append(os.Environ(), r.environment...), os.Stderr
	if r.run == nil {
		r.run = (*exec.Cmd).Run
	}
	if err := r.run(command); err != nil {
		return fmt.Errorf("cannot make %s: %w", r.output, err)
	}
	used := command.ProcessState.UserTime() + command.ProcessState.SystemTime()
	fmt.Fprintf(os.Stderr, "made %s in %.1f s of CPU time\n", filepath.Base(r.output), used.Seconds())
	_, err = record.WriteString(text)
	return err
}

func (r rule) isCurrent(command string) bool {
	last, _ := os.ReadFile(r.output + ".command")
	output, err := os.Stat(r.output)
	if err != nil || len(last) == 0 {
		return false
	}
	if r.keep {
		return true
	}
	sources, err := os.ReadFile(r.output + ".d")
	if err != nil || string(last) != command {
		return false
	}
	inputs := slices.Clone(r.inputs)
	for line := range strings.Lines(string(sources)) {
		if source, found := strings.CutSuffix(line, ":\n"); found {
			inputs = append(inputs, strings.ReplaceAll(source, `\ `, " "))
		}
	}
	return !slices.ContainsFunc(inputs, func(path string) bool {
		if !filepath.IsAbs(path) {
			path = filepath.Join(r.directory, path)
		}
		input, err := os.Stat(path)
		return err != nil || input.ModTime().After(output.ModTime())
	})
}

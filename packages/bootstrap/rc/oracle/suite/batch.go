// This file talks to `rc batch`, which loads the standard library once for many programs.

package suite

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"time"
)

// Batch is a running compiler. If a program crashes or stalls it, another is started for the next.
type Batch struct {
	Command  []string
	process  *exec.Cmd
	requests io.Writer
	answers  *bufio.Reader
	messages bytes.Buffer
}

// memoryLimit is an option of prlimit: 6 GiB.
const memoryLimit = "--data=6442450944"

func (b *Batch) start() error {
	b.messages.Reset()
	process := exec.Command("prlimit", append([]string{memoryLimit}, b.Command...)...)
	process.Stderr, process.WaitDelay = &b.messages, time.Second
	requests, inputErr := process.StdinPipe()
	answers, outputErr := process.StdoutPipe()
	if err := errors.Join(inputErr, outputErr, process.Start()); err != nil {
		return err
	}
	b.process, b.requests, b.answers = process, requests, bufio.NewReader(answers)
	return nil
}

// Close ends the compiler.
func (b *Batch) Close() {
	if b.process != nil {
		_ = b.process.Process.Kill()
		_ = b.process.Wait()
		b.process = nil
	}
}

// Compile builds a program, and returns the first of its functions that became a trap, if any.
func (b *Batch) Compile(test Test, output string) (trap string, err error) {
	if b.process == nil {
		if err := b.start(); err != nil {
			return "", err
		}
	}
	process := b.process.Process
	timer := time.AfterFunc(2*patience, func() { _ = process.Kill() })
	fmt.Fprintf(b.requests, "%s\t%d\t%s\n", test.Path, test.Edition, output)
	answer, err := b.answers.ReadString('\n')
	if inTime := timer.Stop(); !inTime {
		b.Close()
		return "", errors.New("rc did not finish")
	}
	if err != nil {
		b.Close()
		first, _, _ := strings.Cut(b.messages.String(), "\n")
		return "", fmt.Errorf("rc crashed: %s", first)
	}
	status, message, _ := strings.Cut(strings.TrimSpace(answer), "\t")
	if status != "ok" {
		return "", errors.New(message)
	}
	return message, nil
}

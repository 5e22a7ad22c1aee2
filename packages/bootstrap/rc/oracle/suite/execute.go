// This file runs a program that may be miscompiled.

package suite

import (
	"cmp"
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"time"
)

// limits are options of prlimit: 20 s of CPU time, 4 GiB of memory, files of 16 MiB, and no core dump.
var limits = []string{"--cpu=20", "--data=4294967296", "--fsize=16777216", "--core=0"}

// patience ends a program that waits forever.
const patience = 2 * time.Minute

// Execute runs a program, given by its absolute path, with limits and in an empty directory. The error says how it
// failed. No child of the program is left running.
func Execute(program string, arguments ...string) (stdout, stderr string, err error) {
	directory, err := os.MkdirTemp("", "rc-test-")
	if err != nil {
		return "", "", err
	}
	defer os.RemoveAll(directory)
	output, outputErr := os.Create(filepath.Join(directory, ".stdout"))
	defer output.Close()
	messages, messagesErr := os.Create(filepath.Join(directory, ".stderr"))
	defer messages.Close()
	if err := errors.Join(outputErr, messagesErr); err != nil {
		return "", "", err
	}

	deadline, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	command := exec.CommandContext(deadline, "prlimit", slices.Concat(limits, []string{program}, arguments)...)
	command.Dir, command.Stdout, command.Stderr = directory, output, messages
	command.Env = []string{
		"PATH=/usr/bin:/bin", "HOME=" + directory, "TMPDIR=" + directory, "RUST_TEST_TMPDIR=" + directory,
	}
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	err = command.Run()
	if command.Process != nil {
		_ = syscall.Kill(-command.Process.Pid, syscall.SIGKILL) // Usually the group is already empty.
	}
	printed, outputErr := os.ReadFile(output.Name())
	said, messagesErr := os.ReadFile(messages.Name())
	return string(printed), string(said), cmp.Or(err, outputErr, messagesErr)
}

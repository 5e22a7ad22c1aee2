// Package output compares the files that two builds of rustc write.
package output

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// Pair is the first rustc and the model, with the standard library that both use.
type Pair struct{ First, Model, Sysroot string }

// ErrRefused means that there are no files to compare.
var ErrRefused = errors.New("both compilers fail with the same messages")

// Compare fails unless both compilers accept these arguments, print the same warnings and write the same files.
func (p Pair) Compare(arguments ...string) error {
	scratch, err := os.MkdirTemp("", "rc-output-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	first, model := filepath.Join(scratch, "first"), filepath.Join(scratch, "model")
	theirs, theirErr := p.compile(p.Model, model, arguments)
	ours, ourErr := p.compile(p.First, first, arguments)
	switch {
	case theirErr != nil && ourErr != nil && bytes.Equal(ours, theirs):
		return fmt.Errorf("%w; %s", ErrRefused, ours)
	case theirErr != nil:
		return fmt.Errorf("the model fails: %w; %s", theirErr, theirs)
	case ourErr != nil:
		return fmt.Errorf("the first rustc fails: %w; %s", ourErr, ours)
	case !bytes.Equal(ours, theirs):
		return fmt.Errorf("the warnings differ; %s", ours)
	}
	_, _, err = CompareFiles(first, model, "*")
	return err
}

// compile limits the CPU time, in case the compiler is miscompiled.
func (p Pair) compile(rustc, directory string, arguments []string) (messages []byte, _ error) {
	words := []string{"--cpu=300", "--core=0", rustc, "--sysroot=" + p.Sysroot, "--out-dir=" + directory}
	command := exec.Command("prlimit", slices.Concat(words, []string{"-Ccodegen-units=1"}, arguments)...)
	command.Env = append(os.Environ(), "RUSTC_BOOTSTRAP=1", "RUSTC_ICE=0")
	return command.CombinedOutput()
}

// CompareFiles counts the files that match a pattern in either directory. It fails unless there are some, all equal.
func CompareFiles(first, model, pattern string) (equal, total int, err error) {
	inFirst, _ := fs.Glob(os.DirFS(first), pattern)
	inModel, _ := fs.Glob(os.DirFS(model), pattern)
	names := slices.Compact(slices.Sorted(slices.Values(append(inFirst, inModel...))))
	if len(names) == 0 {
		return 0, 0, errors.New("neither compiler wrote a file")
	}
	for _, name := range names {
		ours, ourErr := os.ReadFile(filepath.Join(first, name))
		theirs, theirErr := os.ReadFile(filepath.Join(model, name))
		if ourErr == nil && theirErr == nil && bytes.Equal(ours, theirs) {
			equal++
		} else {
			err = errors.Join(err, fmt.Errorf("the files differ; %s", name), ourErr, theirErr)
		}
	}
	return equal, len(names), err
}

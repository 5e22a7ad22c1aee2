// Running opt, llc and ld.lld.

package driver

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"rc/llvm"
)

// Tools says how LLVM IR becomes an executable.
type Tools struct {
	LLVM     string // The directory of the three programs, or "" to search the PATH.
	Cache    string // The directory of objects, each named by the hash of its IR and options.
	Optimize bool
	Libc     string   // The directory of the C library and crt1.o.
	Libgcc   string   // The directory of libgcc.a and crtbegin.o.
	Loader   string   // The dynamic loader, or "" for a static executable.
	Link     []string // More arguments for the linker.
}

// FindLibraries fills in the paths that are not set: as on Debian for glibc, and as in our images for musl.
func (t *Tools) FindLibraries(musl bool) {
	if musl {
		t.Libc = cmp.Or(t.Libc, "/usr/lib")
	} else {
		t.Libc = cmp.Or(t.Libc, "/usr/lib/x86_64-linux-gnu")
		t.Loader = cmp.Or(t.Loader, "/lib64/ld-linux-x86-64.so.2")
	}
	if found, _ := filepath.Glob("/usr/lib/gcc/x86_64-*linux*/*/libgcc.a"); len(found) > 0 {
		t.Libgcc = cmp.Or(t.Libgcc, filepath.Dir(found[len(found)-1]))
	}
}

// passes lists the commands that turn IR into an object. Each reads the output of the one before.
func (t *Tools) passes() [][]string {
	llc := []string{"llc", "-filetype=obj", "-relocation-model=static", "-fast-isel"}
	if !t.Optimize {
		return [][]string{append(llc, "-O0")}
	}
	return [][]string{{"opt", "-passes=sroa,early-cse,simplifycfg"}, append(llc, "-O1")}
}

// compile returns the path of an object that defines these symbols.
func (t *Tools) compile(symbols []*llvm.Symbol) (string, error) {
	text := fmt.Appendf(llvm.Module(symbols), "; %s\n", t.passes())
	stem := filepath.Join(t.Cache, fmt.Sprintf("%x", sha256.Sum256(text)))
	if _, err := os.Stat(stem + ".o"); err == nil {
		return stem + ".o", nil
	}
	data, err := text, os.MkdirAll(t.Cache, 0o777)
	if err != nil {
		return "", err
	}
	for _, command := range t.passes() {
		if data, err = t.run(data, command); err != nil {
			err = fmt.Errorf("%w\nIts input is in %s.ll", err, stem)
			return "", errors.Join(err, os.WriteFile(stem+".ll", text, 0o666))
		}
	}
	unfinished := fmt.Sprintf("%s.%d", stem, os.Getpid())
	if err := os.WriteFile(unfinished, data, 0o666); err != nil {
		return "", err
	}
	return stem + ".o", os.Rename(unfinished, stem+".o")
}

func (t *Tools) link(program *llvm.Program, objects []string, output string) error {
	command := []string{"ld.lld", "-o", output, "--threads=1", "--eh-frame-hdr", "-L", t.Libc, "-L", t.Libgcc}
	if t.Loader == "" {
		command = append(command, "-static")
	} else {
		command = append(command, "--dynamic-linker", t.Loader)
	}
	for _, name := range slices.Sorted(maps.Keys(program.Exports)) {
		command = append(command, fmt.Sprintf(`--defsym="%s"=%s`, name, program.Exports[name].Name))
	}
	before := []string{"-l:crt1.o", "-l:crti.o", "-l:crtbegin.o"}
	after := []string{"--as-needed", "-lm", "-lc", "-lgcc", "-l:crtend.o", "-l:crtn.o"}
	_, err := t.run(nil, slices.Concat(command, before, objects, t.Link, after))
	return err
}

func (t *Tools) run(input []byte, command []string) ([]byte, error) {
	var messages bytes.Buffer
	process := exec.Command(filepath.Join(t.LLVM, command[0]), command[1:]...)
	process.Stdin, process.Stderr = bytes.NewReader(input), &messages
	output, err := process.Output()
	if err != nil {
		return nil, fmt.Errorf("%s failed (%w)\n%s", command[0], err, bytes.TrimSpace(messages.Bytes()))
	}
	return output, nil
}

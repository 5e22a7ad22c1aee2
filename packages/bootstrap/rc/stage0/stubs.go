// Stand-ins for curl, libgit2 and SQLite. Like core/rust-build's offline-cargo, ours builds only vendored crates.

package stage0

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	bindings = []string{
		"vendor/curl-sys-*/lib.rs", "vendor/libgit2-sys-*/lib.rs", "vendor/libsqlite3-sys-*/bindgen-bindings/*[0-9].rs",
	}
	boundFunction = regexp.MustCompile(`pub fn ((?:curl|git|sqlite3)_\w*)`)
)

// stubs returns the directory of the one library that has them all.
func (t *Toolchain) stubs() string { return t.path("build/stubs") }

func (t *Toolchain) buildStubs() error {
	var stubs []string
	for _, pattern := range bindings {
		files, _ := fs.Glob(os.DirFS(t.Source), pattern)
		for _, file := range files {
			text, err := os.ReadFile(filepath.Join(t.Source, file))
			if err != nil {
				return err
			}
			for _, match := range boundFunction.FindAllStringSubmatch(string(text), -1) {
				stubs = append(stubs, fmt.Sprintf("long %s(void) { return %s; }\n", match[1], stubResult(match[1])))
			}
		}
	}
	slices.Sort(stubs)
	if err := os.MkdirAll(t.stubs(), 0o755); err != nil {
		return err
	}
	command := exec.Command("sh", "-c", "gcc -c -fPIC -xc - -o stubs.o && ar rcs libsqlite3.a stubs.o")
	text := `static char *version[99] = { 0, "0.0.0" };` + strings.Join(slices.Compact(stubs), "")
	command.Dir, command.Stdin, command.Stderr = t.stubs(), strings.NewReader(text), os.Stderr
	return command.Run()
}

// stubResult lets each library start, and git find no repository.
func stubResult(function string) string {
	switch {
	case function == "curl_version_info", function == "curl_easy_init", function == "curl_multi_init":
		return "(long)version"
	case strings.HasPrefix(function, "git_libgit2_"), function == "git_error_last":
	case strings.HasPrefix(function, "git_"):
		return "-1"
	}
	return "0"
}

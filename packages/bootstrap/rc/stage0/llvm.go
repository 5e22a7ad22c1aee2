// This file does the work of rustc_llvm's build script: it compiles rustc's C++ wrapper around LLVM.

package stage0

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"

	"rc/rule"
)

// LLVMFiles compiles the wrapper into libllvm-wrapper.a. It returns the files to link into rustc, and the directory in
// which the loader finds LLVM's library and those that it needs.
func LLVMFiles(source, output string) (files []string, libraries string, _ error) {
	printed, err := exec.Command("llvm-config", "--libdir", "--cxxflags").Output()
	if err != nil {
		return nil, "", fmt.Errorf("llvm-config: %w", err)
	}
	libraries, flags, _ := strings.Cut(string(printed), "\n")
	for _, name := range []string{"CoverageMappingWrapper", "Linker", "PassWrapper", "RustWrapper", "SymbolWrapper"} {
		file, object := "compiler/rustc_llvm/llvm-wrapper/"+name+".cpp", filepath.Join(output, name+".o")
		r := rule.Rule{Output: object, Directory: source, Inputs: []string{file}}
		r.Arguments = append([]string{
			"g++", "-c", file, "-o", object, "-MMD", "-MP", "-MF", object + ".d",
			"-w", "-fPIC", "-DNDEBUG", "-DLLVM_COMPONENT_X86",
		}, strings.Fields(flags)...)
		if err := r.Update(); err != nil {
			return nil, "", err
		}
		files = append(files, object)
	}
	archive := rule.Rule{Output: filepath.Join(output, "libllvm-wrapper.a"), Inputs: files}
	archive.Arguments = append([]string{"sh", "-c", `ar rcs "$0" "$@" && : >"$0.d"`, archive.Output}, files...)
	if err := archive.Update(); err != nil {
		return nil, "", err
	}
	library, err := filepath.EvalSymlinks(filepath.Join(libraries, "libLLVM.so"))
	return []string{archive.Output, library}, filepath.Dir(library), err
}

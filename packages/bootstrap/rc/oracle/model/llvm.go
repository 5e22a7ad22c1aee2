// This file does the work of rustc_llvm's build script: it compiles rustc's C++ wrapper around LLVM.

package model

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"

	"rc/crates"
)

// compiler is the ID of rustc's own program in the crate list.
const compiler = "rustc_main"

// linkLLVM adds the wrapper and LLVM to the command that links rustc.
func (b *Builder) linkLLVM(program *crates.Spec, link *rule) error {
	if program.ID != compiler {
		return nil
	}
	printed, err := exec.Command("llvm-config", "--libdir", "--cxxflags").Output()
	if err != nil {
		return fmt.Errorf("llvm-config: %w", err)
	}
	libraries, flags, _ := strings.Cut(string(printed), "\n")
	for _, name := range []string{"CoverageMappingWrapper", "Linker", "PassWrapper", "RustWrapper", "SymbolWrapper"} {
		source, object := "compiler/rustc_llvm/llvm-wrapper/"+name+".cpp", filepath.Join(b.Output, "lib", name+".o")
		r := rule{output: object, directory: b.Source, inputs: []string{source}, keep: b.Keep}
		r.arguments = append([]string{
			"g++", "-c", source, "-o", object, "-MMD", "-MP", "-MF", object + ".d",
			"-w", "-fPIC", "-DNDEBUG", "-DLLVM_COMPONENT_X86",
		}, strings.Fields(flags)...)
		if err := r.update(); err != nil {
			return err
		}
		link.inputs = append(link.inputs, object)
		link.arguments = append(link.arguments, "-Clink-arg="+object)
	}
	// The library's real directory also has those that it needs.
	library, err := filepath.EvalSymlinks(filepath.Join(libraries, "libLLVM.so"))
	for _, argument := range []string{library, "-lstdc++", "-Wl,--disable-new-dtags,-rpath," + filepath.Dir(library)} {
		link.arguments = append(link.arguments, "-Clink-arg="+argument)
	}
	return err
}

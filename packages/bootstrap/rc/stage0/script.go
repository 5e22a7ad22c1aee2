// Build scripts: what cargo would tell them, and what they tell rustc.

package stage0

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"rc/crates"
	"rc/rule"
)

func isScript(crate *crates.Spec) bool { return strings.HasPrefix(crate.Name, "build_script_") }

// runScript runs a compiled build script, and adds its directives to the compilation of its crate.
func (t *Toolchain) runScript(script *crates.Spec, compilation *rule.Rule) error {
	program := t.product(script, t.path("build"))
	directory := program + ".out"
	r := rule.Rule{
		Output: program + ".txt", Directory: filepath.Join(t.Source, script.Env["CARGO_MANIFEST_DIR"]),
		Arguments: []string{program}, Inputs: []string{program},
		Environment: append(t.environment(script),
			"OUT_DIR="+directory, "RUSTC="+t.path("bin/rustc"), "HOST="+t.Target, "TARGET="+t.Target,
			"PROFILE=debug", "OPT_LEVEL=0", "DEBUG=false", "NUM_JOBS=1", "CARGO_ENCODED_RUSTFLAGS=",
			"SQLITE3_LIB_DIR="+t.stubs(), "SQLITE3_NO_PKG_CONFIG=1"),
	}
	r.Run = func(command *exec.Cmd) error {
		cfgs, err := exec.Command(t.path("bin/rustc"), "--print=cfg", "-O").Output()
		if err := errors.Join(err, os.MkdirAll(directory, 0o755)); err != nil {
			return fmt.Errorf("cannot prepare the build script: %w", err)
		}
		command.Env = append(command.Env, cfgVariables(append(strings.Fields(string(cfgs)), script.Cfgs...))...)
		printed, err := command.Output()
		return errors.Join(err, os.WriteFile(r.Output, printed, 0o644), os.WriteFile(r.Output+".d", nil, 0o644))
	}
	if err := r.Update(); err != nil {
		return err
	}
	printed, err := os.ReadFile(r.Output)
	compilation.Inputs = append(compilation.Inputs, r.Output)
	compilation.Environment = append(compilation.Environment, "OUT_DIR="+directory)
	applyDirectives(string(printed), compilation)
	return err
}

// cfgVariables turns options such as `unix` and `feature="std"` into the variables that a build script reads.
func cfgVariables(cfgs []string) (variables []string) {
	values := map[string][]string{}
	for _, cfg := range cfgs {
		name, value, _ := strings.Cut(strings.ReplaceAll(cfg, `"`, ""), "=")
		if values[name] = append(values[name], value); name == "feature" {
			variables = append(variables, "CARGO_FEATURE_"+strings.ToUpper(strings.ReplaceAll(value, "-", "_"))+"=1")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		variables = append(variables, "CARGO_CFG_"+strings.ToUpper(name)+"="+strings.Join(values[name], ","))
	}
	return variables
}

var directiveOptions = map[string]string{"rustc-cfg": "--cfg=", "rustc-link-lib": "-l", "rustc-link-search": "-L"}

func applyDirectives(printed string, compilation *rule.Rule) {
	for line := range strings.SplitSeq(printed, "\n") {
		directive, found := strings.CutPrefix(line, "cargo:")
		switch name, value, _ := strings.Cut(strings.TrimPrefix(directive, ":"), "="); {
		case !found:
		case name == "rustc-env":
			compilation.Environment = append(compilation.Environment, value)
		case directiveOptions[name] != "":
			compilation.Arguments = append(compilation.Arguments, directiveOptions[name]+value)
		}
	}
}

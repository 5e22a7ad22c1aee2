package stage0

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"rc/crates"
	"rc/rule"
)

func readTable(t *testing.T, file string) []*crates.Spec {
	table, err := crates.ReadTable(file)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

func TestEachCrateIsBuiltOnceAndAfterItsDependencies(t *testing.T) {
	for _, file := range []string{"std.tsv", "cargo.tsv"} {
		table, toolchain, made := readTable(t, file), &Toolchain{}, map[string]bool{}
		isMissing := func(crate *crates.Spec) bool { return !made[toolchain.product(crate, "")] }
		built, err := toolchain.each(table, func(crate *crates.Spec, deps []*crates.Spec) error {
			if !isMissing(crate) || slices.ContainsFunc(deps, isMissing) {
				return errors.New(crate.ID + " is out of order")
			}
			made[toolchain.product(crate, "")] = true
			return nil
		})
		if built != len(table) || err != nil {
			t.Errorf("%s: %d of %d crates; %v", file, built, len(table), err)
		}
	}
}

func TestAFailureStopsOnlyTheCratesThatDependOnIt(t *testing.T) {
	table := []*crates.Spec{{ID: "bad"}, {ID: "user", Deps: []crates.Dep{{ID: "bad"}}}, {ID: "other"}}
	built, err := (&Toolchain{Jobs: 2}).each(table, func(crate *crates.Spec, _ []*crates.Spec) error {
		return map[string]error{"bad": errors.ErrUnsupported}[crate.ID]
	})
	if built != 1 || err != errors.ErrUnsupported {
		t.Errorf("%d crates are built; %v", built, err)
	}
}

func TestABuildScriptSeesCargosVariables(t *testing.T) {
	script := &crates.Spec{Env: map[string]string{"CARGO_PKG_VERSION": "1.2.3+spec-4.5", "CARGO_MANIFEST_DIR": "a"}}
	got := append((&Toolchain{Source: "/source"}).environment(script),
		cfgVariables([]string{"unix", `feature="a-b"`, `target_feature="sse"`, `target_feature="sse2"`})...)
	for _, want := range strings.Fields(`CARGO_MANIFEST_DIR=/source/a CARGO_PKG_VERSION_PATCH=3 CARGO_PKG_VERSION_PRE=
		CARGO_CFG_UNIX= CARGO_FEATURE_A_B=1 CARGO_CFG_TARGET_FEATURE=sse,sse2`) {
		if !slices.Contains(got, want) {
			t.Errorf("%s is not in %s", want, got)
		}
	}
}

func TestABuildScriptsDirectivesReachRustc(t *testing.T) {
	var r rule.Rule
	applyDirectives("cargo:rustc-cfg=a=\"b\"\nrustc-cfg=c\ncargo::rustc-link-lib=static=d\ncargo:rustc-env=E=f\n", &r)
	if got := strings.Join(append(r.Environment, r.Arguments...), " "); got != `E=f --cfg=a="b" -lstatic=d` {
		t.Errorf("got %s", got)
	}
}

func TestAMovedToolchainFindsItsSysrootAndLinksDynamically(t *testing.T) {
	parent, err := filepath.EvalSymlinks(t.TempDir())
	built, moved := &Toolchain{Rustc: parent + "/built/echo", Output: parent + "/built"}, parent+"/moved"
	err = errors.Join(err, built.writeWrapper(), os.Symlink("/bin/echo", built.Rustc), os.Rename(built.Output, moved))
	if err != nil {
		t.Fatal(err)
	}
	for given, want := range map[string]string{"a": "a --sysroot=" + moved, "--sysroot=b": "--sysroot=b"} {
		got, err := exec.Command(moved+"/bin/rustc", given).Output()
		if string(got) != want+" -Ctarget-feature=-crt-static\n" || err != nil {
			t.Errorf("%s: got %q, %v", given, got, err)
		}
	}
}

func TestCargoNeedsNoCLibraryFromTheMachine(t *testing.T) {
	for _, crate := range readTable(t, "cargo.tsv") {
		if strings.HasSuffix(crate.ID, "-sys-script") && crate.ID != "libsqlite3-sys-script" {
			t.Errorf("%s looks for a library that has no stubs", crate.ID)
		}
	}
}

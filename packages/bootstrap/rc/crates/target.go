// What the target tells a crate.

package crates

import (
	"strings"

	"rc/expand"
)

// targetOptions leaves out reliable f16 and f128, so that the library chooses its portable code.
const targetOptions = `unix panic="abort" fmt_debug="full" relocation_model="pic" target_abi="" target_arch="x86_64"
	target_endian="little" target_family="unix" target_object_format="elf" target_os="linux" target_pointer_width="64"
	target_thread_local target_vendor="unknown"
	target_feature="fxsr" target_feature="sse" target_feature="sse2" target_feature="x87"`

func (spec *Spec) config(libc string) *expand.Config {
	options := append(strings.Fields(targetOptions), "target_env="+libc)
	for _, ability := range []string{"", "_load_store", "_primitive_alignment"} {
		for _, size := range []string{"", "=8", "=16", "=32", "=64", "=ptr"} {
			options = append(options, "target_has_atomic"+ability+size)
		}
	}
	if spec.Test {
		options = append(options, "test")
	}
	config := expand.NewConfig(spec.Edition, append(options, spec.Cfgs...))
	config.Env = map[string]string{}
	for name, value := range spec.Env {
		config.Env[name] = strings.ReplaceAll(value, "$TARGET", "x86_64-unknown-linux-"+libc)
	}
	return config
}

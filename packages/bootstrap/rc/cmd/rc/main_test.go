package main

import (
	"os"
	"strings"
	"testing"

	"rc/minicore"
)

func TestAFailedCommandSaysWhy(t *testing.T) {
	t.Setenv("RC_WORK", "")
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"crates.tsv": "core\tcore\tlib\t2024\tcore.rs\t-\t-\t-\napp\tapp\tbin\t2024\tapp.rs\t-\tcore\t-\n",
		"core.rs":    minicore.Source,
		"app.rs":     "#![no_std] #![no_main] #[unsafe(no_mangle)] fn wrong() -> u8 { true }",
	} {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for line, want := range map[string]string{
		"check app":                        "-source DIRECTORY",
		"check -source . -crates none app": "cannot read the crate table",
		"check -source . app":              "1 failed",
		"check -source . app absent":       `contains "absent"`,
		"build -source . core":             "no function `main`",
		"build -source . app":              "-traps FILE\napp::wrong",
	} {
		if err := parse(strings.Fields(line)).run(); err == nil || !strings.Contains(describe(err), want) {
			t.Errorf("rc %s: got %v, want %q", line, err, want)
		}
	}
}
